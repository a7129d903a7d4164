/** Whether a test fails its job by itself, or exits with 0 because a CI gate follows. Commands and suites in test runners both ask here. */
import { randomUUID } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  baselineSchema,
  type Check,
  EMPTY_BASELINE,
  headerLine,
  oneLine,
  policySchema,
  type RunHeader,
  type RunRecord,
  runLines,
} from '../../reports/index.ts';
import type { PolicyEntry } from '../../reports/policy/policy.ts';
import { objectionsToPart, objectionsToRun, type Terms } from '../../reports/policy/single-run.ts';
import { InputError } from '../input-error.ts';
import { jsonFrom } from '../inputs/documents.ts';
import { notice } from '../notices.ts';
import { baselinesIn } from './folder-baselines.ts';
import { currentJob, type GateFiles, gateFiles, isGated } from './job.ts';
import { nameOf } from './new-record.ts';
import { leavePending } from './pending.ts';
import { isInAction, leaveVerdict } from './verdicts.ts';

/** A run whose record is on disk. */
export interface WrittenRun {
  readonly header: RunHeader;
  /** Undefined until the run has ended. */
  readonly record: RunRecord | undefined;
  /** Of the record in the store. Undefined if `--events` has named a file. */
  readonly storedPath: string | undefined;
}

export type Ruling =
  | { readonly kind: 'keeps its verdict' | 'accepted by the baseline' | 'left to the gate' }
  | { readonly kind: 'refused'; readonly why: string; readonly isUnreadable?: true };

export const KEEPS_ITS_VERDICT: Ruling = { kind: 'keeps its verdict' };

export class Gating {
  private readonly id = randomUUID().slice(0, 8);
  private isLeft = false;

  /** `part`: the checks of one failed test of a suite. Without it, the ruling is about the whole run, which has ended. */
  rule(run: WrittenRun, part?: readonly Check[]): Ruling {
    if (!isGated()) return KEEPS_ITS_VERDICT;
    const hasFailed = part !== undefined || run.record?.end?.exitCode !== 0;
    const files = gateFiles();
    if (files !== undefined) return this.ruleByTerms(files, run, hasFailed, part);
    if (!hasFailed) return KEEPS_ITS_VERDICT;
    const isLeft = this.leave(run);
    const couldNotRun = (part ?? run.record?.checks ?? []).some(({ errorOf }) => errorOf !== undefined);
    return isLeft && !couldNotRun ? { kind: 'left to the gate' } : KEEPS_ITS_VERDICT;
  }

  /** A suite leaves an unfinished record at its first failure. The whole record replaces it. */
  ended(run: WrittenRun): void {
    if (this.isLeft) this.leave(run);
  }

  private ruleByTerms(files: GateFiles, run: WrittenRun, hasFailed: boolean, part?: readonly Check[]): Ruling {
    const terms = termsFrom(files);
    if (terms instanceof InputError) {
      /** A later line of the job may still write the file, so a pass stays a pass. */
      if (!hasFailed) return KEEPS_ITS_VERDICT;
      this.leave(run);
      return {
        kind: 'refused',
        why: `The policy or the baseline cannot be read: ${oneLine(terms.message)}`,
        isUnreadable: true,
      };
    }
    const objectionsUnder = (given: Terms): readonly string[] =>
      part === undefined && run.record !== undefined
        ? objectionsToRun(run.record, given)
        : objectionsToPart(run.header, part ?? [], given);
    const [objection] = objectionsUnder(terms);
    if (objection === undefined) return hasFailed ? { kind: 'accepted by the baseline' } : KEEPS_ITS_VERDICT;
    /** The lines of the action may gate another service with its own baseline. The action fails unless that gate says yes. */
    const mayHaveOwnGate =
      isInAction() &&
      !isHere(files.policy) &&
      baselinesIn('.').some((baseline) => objectionsUnder({ ...terms, baseline }).length === 0);
    if (this.leave(run) && mayHaveOwnGate) return { kind: 'left to the gate' };
    return { kind: 'refused', why: `The CI gate will refuse this run: ${oneLine(objection)}` };
  }

  /** Puts the record where a gate will find it, and returns whether that has worked. */
  private leave({ header, record, storedPath }: WrittenRun): boolean {
    this.isLeft = true;
    const name = `${nameOf(header)}.${this.id}`;
    const text = `${(record === undefined ? [headerLine(header)] : runLines(record)).join('\n')}\n`;
    if (gateFiles() !== undefined) return leaveVerdict(name, text);
    const isLinked = currentJob() === null && storedPath !== undefined;
    const obstacle = leavePending(name, isLinked ? { linkTo: storedPath } : { text });
    if (obstacle !== undefined) notice(`FINALITY_GATED: this test fails by itself, since ${obstacle}`);
    return obstacle === undefined;
  }
}

const isHere = (file: string | undefined): boolean =>
  file !== undefined && realpathSync(dirname(file)) === process.cwd();

function termsFrom({ policy, baseline }: GateFiles): Terms | InputError {
  try {
    return {
      evidence: policy === undefined ? [] : evidenceForThisFolder(policy),
      baseline: baseline === undefined ? EMPTY_BASELINE : jsonFrom(baseline, baselineSchema),
      today: new Date().toISOString().slice(0, 10),
    };
  } catch (error) {
    if (error instanceof InputError) return error;
    throw error;
  }
}

/** An entry that names no folder may mean another program with the same command, unless the policy lies beside this test. */
const evidenceForThisFolder = (policy: string): readonly PolicyEntry[] =>
  jsonFrom(policy, policySchema).evidence.filter(({ facts }) => facts.folder !== undefined || isHere(policy));
