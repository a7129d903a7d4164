/**
 * A run while it goes on, with its record. The calls come in this order:
 *
 * 1. The constructor creates the record's file, or reopens that of a killed run.
 * 2. `keep` appends each finished unit of work at once, so that a kill costs at most the line that was being written.
 * 3. `end`, or `endShard` for a shard, replaces the file by the complete record. A run that has failed with an error
 *    calls only `close`, and leaves its record unfinished.
 * 4. `ruling` says what a CI gate means for the exit code.
 *
 * The *envelope* is a file beside the record, with the times and the host of the run.
 */

import { existsSync, lstatSync, rmSync } from 'node:fs';
import { hostname } from 'node:os';
import { wallTime } from '../../conformance/io/clock.ts';
import { checksOf } from '../../reports/checks.ts';
import {
  type Build,
  type Check,
  envelopeJson,
  headerLine,
  INTERRUPTED_LINE,
  type Report,
  type RunHeader,
  type RunRecord,
  type RunTimings,
  type RunUnit,
  recordOf,
  runLines,
  UnitDigestChain,
  unitLine,
} from '../../reports/index.ts';
import { isViolated } from '../../reports/policy/gate.ts';
import { isWarningCheck } from '../../reports/remarks.ts';
import { factsOfReport } from '../../reports/run/about.ts';
import { checkLine } from '../../reports/run/lines.ts';
import type { WorkJournal } from '../../sims/run/campaign/journal.ts';
import { fileErrorText, writeAtomically } from '../files.ts';
import { hasUnchangedDigest } from '../fingerprints/asked-files.ts';
import { repositoryStateAt } from '../fingerprints/work-tree.ts';
import { badInput } from '../input-error.ts';
import { wasInterruptedByCtrlC } from '../interrupt.ts';
import { type GateEffectOnExitCode, Gating, NO_GATE_EFFECT, type WrittenRun } from './gating.ts';
import { isGated } from './job.ts';
import {
  removeInterruptedShortRuns,
  removePlaceholders,
  removeRunsThatLackedProgram,
  renameCompleteRecord,
} from './other-records.ts';
import { RecordFile } from './record-file.ts';
import { type KilledRun, prepareResume } from './resume.ts';
import { envelopePath } from './run-folders.ts';
import { handOverPlaceholder, setGateEffect } from './started-command.ts';
import { idOfTestRun } from './test-run.ts';

export interface RunPlace {
  /** Where the record goes; absent: under `.finality/runs`, named after what was asked. */
  readonly events?: string;
  /** Go on with a run that was killed. */
  readonly resume?: boolean;
  /** Whether the record, failures and logs are kept under `.finality`. A command keeps them; the library does not. */
  readonly store?: boolean;
}

function isDeviceOrPipe(path: string): boolean {
  if (!existsSync(path)) return false;
  const stats = lstatSync(path);
  return !stats.isFile() && !stats.isDirectory();
}

export class OpenRun implements WorkJournal {
  readonly header: RunHeader;
  /** The option `store`. */
  readonly isStored: boolean;
  private readonly file: RecordFile;
  private readonly startedAt = wallTime();
  private readonly durations: Record<string, number> = {};
  /** By key: the units that were done before this run began. A shard adds its own, since its record must list them. */
  private readonly units: Map<string, unknown>;
  /** Gives each line a digest that covers the lines before it. */
  private readonly chain: UnitDigestChain;
  /** The complete record, once it is on disk. */
  private complete: RunRecord | undefined;
  /** Is set for a suite in a test runner. */
  private testRun: string | undefined;
  private readonly gating = new Gating();

  /** `mergedUnits`: the work of shards that this run only merges. The header then keeps the state of their code. */
  constructor(given: RunHeader, { events, resume = false, store = true }: RunPlace, mergedUnits?: readonly RunUnit[]) {
    const hasRecord = store || events !== undefined;
    const code = hasRecord && mergedUnits === undefined ? repositoryStateAt() : given.code;
    this.header = { ...given, code, isGated: isGated() || undefined };
    this.isStored = store;
    this.file = new RecordFile(events);
    const killed = resume ? prepareResume(this.header, events) : undefined;
    this.units = new Map((killed?.units ?? mergedUnits ?? []).map(({ key, value }) => [key, value]));
    this.chain = new UnitDigestChain(headerLine(killed?.header ?? this.header));
    /** A device or pipe cannot be rewritten, so it gets only the complete record, at the end. */
    const appendsLines = events === undefined ? store : !isDeviceOrPipe(events);
    if (appendsLines) this.openFile(killed);
  }

  private openFile(killed: KilledRun | undefined): void {
    const { file } = this;
    const chosenPath = file.isChosen ? file.path : undefined;
    try {
      if (killed === undefined) file.begin(this.header);
      else
        file.resume(killed.path, [
          headerLine(killed.header),
          ...killed.units.map((unit) => unitLine(unit, this.chain)),
        ]);
    } catch (error) {
      const reason = `cannot write ${chosenPath ?? 'below .finality'}: ${fileErrorText(error)}`;
      /** The user needs a file that they have chosen, and should not learn of its absence after hours. */
      if (file.isChosen) throw badInput(`the record of this run is not kept: ${reason}`);
      file.fail(reason);
    }
    removePlaceholders(handOverPlaceholder());
  }

  /** Where the record is, or empty if it has no file. It may get another name at its end. */
  get path(): string {
    return this.file.path;
  }

  /** False if `--events` has chosen a file for the record, and that could not be written. */
  get isKept(): boolean {
    return !this.file.isChosen || !this.file.hasFailed;
  }

  /** True if the record has a file, and no write to it has failed. */
  get isWritten(): boolean {
    return this.file.path !== '' && !this.file.hasFailed;
  }

  /** What a CI gate that follows means for the exit code. A suite in a test runner asks about each `failedTest`. */
  ruling(failedTest?: readonly Check[]): GateEffectOnExitCode {
    const hasResult = failedTest !== undefined || this.complete !== undefined;
    return this.isWritten && hasResult ? this.gating.rule(this.written, failedTest) : NO_GATE_EFFECT;
  }

  private get written(): WrittenRun {
    return { header: this.header, record: this.complete };
  }

  /**
   * Marks the record as interrupted and stops appending, for a suite in a test runner, which cannot know whether it will reach `end`. If it
   * does not, the record counts as missing, and a later complete run removes it.
   */
  markInterruptedUntilEnd(): void {
    this.file.append(() => INTERRUPTED_LINE);
    this.close();
    this.joinTestRun();
    this.writeEnvelope();
  }

  /** Lets `report latest` show this record together with the others of the test runner's run. */
  joinTestRun(): void {
    this.testRun = idOfTestRun();
  }

  private writeEnvelope(): void {
    const { path } = this.file;
    if (this.isWritten && !isDeviceOrPipe(path)) writeAtomically(envelopePath(path), envelopeJson(this.envelope));
  }

  /** Puts what has been checked so far into the record of a run that has called `markInterruptedUntilEnd`. The record still has no end. */
  keepChecksSoFar(report: Report): void {
    const { file, header } = this;
    if (file.path === '' || isDeviceOrPipe(file.path)) return;
    const lines = runLines({ header, units: [], about: factsOfReport(report), checks: checksOf(report), end: null });
    file.replace(`${[...lines, INTERRUPTED_LINE].join('\n')}\n`);
    this.writeEnvelope();
  }

  /** The result of a unit that need not be done again, or undefined. */
  recalled(key: string): unknown {
    return this.units.get(key);
  }

  keep(key: string, value: unknown): void {
    if (this.header.shard !== null) this.units.set(key, value);
    this.file.append(() => unitLine({ key, value }, this.chain));
  }

  /**
   * Ends the run with its result. An interrupted run keeps its unfinished file, so that `--resume` can go on with it.
   * That file gets the violations so far, which the gate must name.
   */
  end(report: Report & { readonly interrupted?: boolean }, exitCode: number, plan = this.header.plan): RunRecord {
    const record = recordOf({ ...this.header, plan, build: this.buildNow() }, report, exitCode);
    if (report.interrupted === true) {
      for (const check of record.checks.filter(isViolated)) this.file.append(() => checkLine(check));
      if (wasInterruptedByCtrlC()) this.file.append(() => INTERRUPTED_LINE);
      this.close();
    } else this.writeComplete(record);
    return record;
  }

  /**
   * Ends a shard. Its record has all its units, for the merge, and the checks that count against the whole run already.
   */
  endShard(report: Report, exitCode: number): readonly Check[] {
    const units = [...this.units].map(([key, value]) => ({ key, value }));
    const record = recordOf({ ...this.header, build: this.buildNow() }, report, exitCode);
    const checks = record.checks.filter(
      (check) =>
        check.required && (check.verdict === 'violated' || check.errorOf !== undefined || isWarningCheck(check)),
    );
    this.writeComplete({ ...record, units, checks, end: { conclusion: 'part', exitCode } });
    return checks;
  }

  close(): void {
    this.file.close();
  }

  /** What the record is evidence for. If a file has changed during the run, that is neither the old nor the new build. */
  private buildNow(): Build {
    const { files, build } = this.header;
    return files.every(hasUnchangedDigest) ? build : 'changed';
  }

  /** Older records are removed only once this one is on disk. The gate and the envelope get the file's final name. */
  private writeComplete(record: RunRecord): void {
    const { file } = this;
    file.close();
    if (file.path === '') return;
    const text = `${runLines(record).join('\n')}\n`;
    if (!file.replace(text)) return;
    this.complete = record;
    setGateEffect(() => this.ruling());
    if (this.isStored) {
      removeRunsThatLackedProgram(record);
      removeInterruptedShortRuns(record);
    }
    const isRegularFile = lstatSync(file.path).isFile();
    if (!isRegularFile) return;
    rmSync(envelopePath(file.path), { force: true });
    if (!file.isChosen) file.path = renameCompleteRecord(file.path, { ...record, header: this.header }, text);
    this.gating.ended(this.written);
    this.writeEnvelope();
  }

  /** Notes for the envelope how long one case has taken, in real ms. */
  noteCaseDuration(name: string, ms: number): void {
    this.durations[name] = Math.round(ms);
  }

  get envelope(): RunTimings {
    const { startedAt, durations, testRun } = this;
    const known = Object.keys(durations).length === 0 ? {} : { durations };
    return {
      startedAt,
      endedAt: wallTime(),
      host: hostname(),
      runtime: process.version,
      ...known,
      ...(testRun && { testRun }),
    };
  }
}
