/**
 * Decides whether a test fails its CI job by itself, or exits with 0 because `finality gate` follows. Commands and
 * suites in test runners both ask here. A gate follows if the test is given its policy or its baseline.
 *
 * | Situation | A failed test |
 * | --- | --- |
 * | No gate follows | keeps its verdict |
 * | A gate follows | passes if the policy and the baseline accept it, and is refused otherwise |
 * | The same, in the Action, and only a baseline in the test's own folder accepts it | is left to a later gate with that baseline |
 *
 * The policy may also refuse a test that has passed. In our GitHub Action, a record that is refused or left to the gate is
 * *deposited*: copied into the Action's folder of *verdicts* (`verdicts.ts`).
 */
import { randomUUID } from 'node:crypto';
import { realpathSync } from 'node:fs';
import { dirname } from 'node:path';
import {
  baselineSchema,
  type Check,
  EMPTY_BASELINE,
  headerLine,
  policySchema,
  type RunHeader,
  type RunRecord,
  runLines,
  sanitizedLine,
} from '../../reports/index.ts';
import type { PolicyEntry } from '../../reports/policy/policy.ts';
import {
  objectionsToPart as objectionsToChecks,
  objectionsToRun,
  type Terms,
} from '../../reports/policy/single-run.ts';
import { InputError } from '../input-error.ts';
import { jsonFrom } from '../inputs/documents.ts';
import { baselinesIn } from './folder-baselines.ts';
import { type GateFiles, gateFiles } from './job.ts';
import { recordNameOf } from './new-record.ts';
import { copyRecordForAction, isInGitHubAction } from './verdicts.ts';

/** A run whose record is on disk. */
export interface WrittenRun {
  readonly header: RunHeader;
  /** Undefined until the run has ended. */
  readonly record: RunRecord | undefined;
}

export type GateEffectOnExitCode =
  | { readonly kind: 'keeps its verdict' | 'accepted by the baseline' | 'left to the gate' }
  | { readonly kind: 'refused'; readonly why: string; readonly isUnreadable?: true };

export const NO_GATE_EFFECT: GateEffectOnExitCode = { kind: 'keeps its verdict' };

export class Gating {
  private readonly id = randomUUID().slice(0, 8);
  /** True once a deposit was tried, whether or not it has worked. */
  private needsDeposit = false;

  /**
   * Returns the ruling, and deposits the record if the ruling needs that. `failedTest` has the checks of one failed
   * test of a suite. Without it, the ruling is about the whole run, which has ended.
   */
  rule(run: WrittenRun, failedTest?: readonly Check[]): GateEffectOnExitCode {
    const files = gateFiles();
    if (files === undefined) return NO_GATE_EFFECT;
    const hasFailed = failedTest !== undefined || run.record?.end?.exitCode !== 0;
    return this.ruleByTerms(files, run, hasFailed, failedTest);
  }

  /**
   * Call it when the run has ended. If a failed test has deposited an unfinished record, the complete one replaces it.
   */
  ended(run: WrittenRun): void {
    if (this.needsDeposit) this.deposit(run);
  }

  /** The *terms* are the policy and the baseline, and an *objection* is a reason why they refuse the run. */
  private ruleByTerms(
    files: GateFiles,
    run: WrittenRun,
    hasFailed: boolean,
    failedTest?: readonly Check[],
  ): GateEffectOnExitCode {
    const terms = termsFrom(files);
    if (terms instanceof InputError) {
      /** A later command of the job may still write the file, so a pass stays a pass. */
      if (!hasFailed) return NO_GATE_EFFECT;
      this.deposit(run);
      return {
        kind: 'refused',
        why: `The policy or the baseline cannot be read: ${sanitizedLine(terms.message)}`,
        isUnreadable: true,
      };
    }
    const objectionsUnder = (given: Terms): readonly string[] =>
      failedTest === undefined && run.record !== undefined
        ? objectionsToRun(run.record, given)
        : objectionsToChecks(run.header, failedTest ?? [], given);
    const [objection] = objectionsUnder(terms);
    if (objection === undefined) return hasFailed ? { kind: 'accepted by the baseline' } : NO_GATE_EFFECT;
    // In a monorepo, the policy may lie at the root while the test runs in `shop/`, whose own baseline accepts the failure. A later
    // command in the Action may run a gate with that baseline. The deposited record fails the Action unless such a gate accepts it.
    const mayHaveOwnGate =
      isInGitHubAction() &&
      !isInWorkingFolder(files.policy) &&
      baselinesIn('.').some((baseline) => objectionsUnder({ ...terms, baseline }).length === 0);
    const isDeposited = this.deposit(run);
    if (isDeposited && mayHaveOwnGate) return { kind: 'left to the gate' };
    return { kind: 'refused', why: `The CI gate will refuse this run: ${sanitizedLine(objection)}` };
  }

  /** Puts the record where the Action will find it, and returns whether that has worked. */
  private deposit({ header, record }: WrittenRun): boolean {
    this.needsDeposit = true;
    const name = `${recordNameOf(header)}.${this.id}`;
    const text = `${(record === undefined ? [headerLine(header)] : runLines(record)).join('\n')}\n`;
    return copyRecordForAction(name, text);
  }
}

const isInWorkingFolder = (file: string | undefined): boolean =>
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

/**
 * The runs that the policy demands (its `evidence`), as far as they apply to this test. One that names no folder may mean another program with the same
 * command, so it applies only if the policy lies in the working folder.
 */
const evidenceForThisFolder = (policy: string): readonly PolicyEntry[] =>
  jsonFrom(policy, policySchema).evidence.filter(
    ({ facts }) => facts.folder !== undefined || isInWorkingFolder(policy),
  );
