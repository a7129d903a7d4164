/**
 * A RUN while it goes on. Its file gets a line for every piece of work that is done, at once, so that a kill costs at most the line that
 * was being written. Once the run has ended, the file is replaced by the whole record.
 */

import { closeSync, existsSync, ftruncateSync, lstatSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { hostname } from 'node:os';
import { dirname } from 'node:path';
import { wallTime } from '../../conformance/io/clock.ts';
import {
  type Build,
  Chain,
  type Check,
  envelopeJson,
  headerLine,
  INTERRUPTED_LINE,
  type Report,
  type RunEnvelope,
  type RunHeader,
  type RunRecord,
  type RunUnit,
  recordOf,
  runLines,
  type Shard,
  unitLine,
} from '../../reports/index.ts';
import type { Classified, PlanKind } from '../../reports/policy/plan-members.ts';
import { isWarningCheck } from '../../reports/remarks.ts';
import type { Journal } from '../../sims/run/campaign/journal.ts';
import { makeFolder, readBytes, STDIN, systemReason, writeWhole } from '../files.ts';
import { asked, isAsItWas } from '../fingerprints/asked-files.ts';
import { folderInRepository } from '../fingerprints/repository.ts';
import { isFolder, nameOfFile, type TargetFiles } from '../fingerprints/target-files.ts';
import { codeAt } from '../fingerprints/work-tree.ts';
import { badInput } from '../input-error.ts';
import { isStoppedByHand } from '../interrupt.ts';
import { notice } from '../notices.ts';
import { VERSION } from '../version.ts';
import { Gating, KEEPS_ITS_VERDICT, type Ruling, type WrittenRun } from './gating.ts';
import { currentJob, isGated } from './job.ts';
import { nameOf, newRecord } from './new-record.ts';
import {
  keepDisplaced,
  killedRun,
  removeInterruptedShortRuns,
  removeNeverBegun,
  removeRefused,
  settled,
} from './other-records.ts';
import { envelopePath, RUNS } from './run-folders.ts';
import { hasItsOwnRecord, isRecorded } from './started-command.ts';

export interface RunPlace {
  /** Where the record goes; absent: under `.finality/runs`, named after what was asked. */
  readonly events?: string;
  /** Go on with a run that was killed. */
  readonly resume?: boolean;
  /** Whether the record, failures and logs are kept under `.finality`. A command keeps them; the library does not. */
  readonly store?: boolean;
}

/** `files`: all that the command names and that can change, also folders; findings point to the first file. */
export function headerOf<Kind extends PlanKind, Plan extends object | null>(
  kind: Kind,
  files: readonly string[],
  plan: Classified<Kind, Plan>,
  shard: Shard | null = null,
  build: Build = 'files',
): RunHeader {
  /** What came from standard input cannot be looked at again. */
  if (files.includes(STDIN))
    return headerOf<Kind, Plan>(
      kind,
      files.filter((path) => path !== STDIN),
      plan,
      shard,
      'unknown',
    );
  const digests = asked(files);
  const first = [...files, ...digests.map(({ path }) => path)].find((path) => !isFolder(path));
  const artifact = first === undefined ? null : nameOfFile(first);
  const folder = folderInRepository();
  return { kind, release: VERSION, job: currentJob(), folder, artifact, files: digests, build, plan, shard };
}

/** `program`: those of the `files` that stand for the tested program. `otherwise`: its build if there is none. */
export function headerOfTest<Plan extends object>(
  { files, program }: TargetFiles,
  plan: Classified<'conformance', Plan>,
  shard: Shard | null,
  otherwise: Build = 'unknown',
): RunHeader {
  const header = headerOf<'conformance', Plan>(
    'conformance',
    files,
    plan,
    shard,
    program.length > 0 ? 'files' : otherwise,
  );
  return { ...header, program: [...new Set(program.map(nameOfFile))] };
}

export class OpenRun implements Journal {
  readonly header: RunHeader;
  readonly isStored: boolean;
  private file: string;
  private readonly isNamed: boolean;
  private readonly startedAt = wallTime();
  private readonly durations: Record<string, number> = {};
  private readonly units: Map<string, unknown>;
  private chain: Chain;
  private descriptor: number | undefined;
  private reason: string | undefined;
  /** The whole record, once it is written. */
  private whole: RunRecord | undefined;
  private readonly gating = new Gating();

  /** `known`: units that others did, on the code that `begun` names. */
  constructor(begun: RunHeader, { events, resume = false, store = true }: RunPlace, known?: readonly RunUnit[]) {
    const needsCode = known === undefined && (store || events !== undefined);
    const header: RunHeader = { ...begun, code: needsCode ? codeAt() : begun.code, isGated: isGated() || undefined };
    this.header = header;
    this.isStored = store;
    this.isNamed = events !== undefined;
    this.file = events ?? '';
    const before = resume ? killedRun(header, events) : undefined;
    this.units = new Map((before?.units ?? known ?? []).map(({ key, value }) => [key, value]));
    this.chain = new Chain(before?.lastDigest ?? headerLine(header));
    if (!store && !this.isNamed) return;
    /** A device or pipe gets the record alone. */
    const there = events !== undefined && existsSync(events) ? lstatSync(events) : undefined;
    if (there !== undefined && !there.isFile() && !there.isDirectory()) return;
    try {
      if (before !== undefined) this.goOn(before.path);
      else this.begin();
    } catch (error) {
      const reason = `cannot write ${events ?? 'below .finality'}: ${systemReason(error)}`;
      /** A file that was named is needed, and its absence should not be learned after hours. */
      if (this.isNamed) throw badInput(`the record of this run is not kept: ${reason}`);
      this.cannotWrite(reason);
    }
    removeRefused(hasItsOwnRecord());
  }

  /** Where the record is; it may get another name at its end. */
  get path(): string {
    return this.file;
  }

  /** False if `--events` named a file for the record and it could not be written. */
  get isKept(): boolean {
    return !this.isNamed || this.reason === undefined;
  }

  get isWritten(): boolean {
    return this.file !== '' && this.reason === undefined;
  }

  /** What a CI gate that follows means for the exit code. `part`: the checks of one failed test of a suite. */
  ruling(part?: readonly Check[]): Ruling {
    const hasResult = part !== undefined || this.whole !== undefined;
    return this.isWritten && hasResult ? this.gating.rule(this.written, part) : KEEPS_ITS_VERDICT;
  }

  private get written(): WrittenRun {
    return { header: this.header, record: this.whole, storedPath: this.isNamed ? undefined : this.file };
  }

  /** For a run that cannot know whether it will come to its end. Until then it counts as missing, and a whole run replaces it. */
  mayBeCutShort(): void {
    this.append(() => INTERRUPTED_LINE);
    this.close();
  }

  recalled(key: string): unknown {
    return this.units.get(key);
  }

  keep(key: string, value: unknown): void {
    if (this.header.shard !== null) this.units.set(key, value);
    this.append(() => unitLine({ key, value }, this.chain));
  }

  /** With its result. A run that was interrupted keeps the file as it is, so that `--resume` can go on with it. */
  end(report: Report & { readonly interrupted?: boolean }, exitCode: number, plan = this.header.plan): RunRecord {
    const record = recordOf({ ...this.header, plan, build: this.buildNow() }, report, exitCode);
    if (report.interrupted === true) {
      if (isStoppedByHand()) this.append(() => INTERRUPTED_LINE);
      this.close();
    } else this.write(record);
    return record;
  }

  /** One part of several: all that it did, for `merge`, and what already counts against the whole. */
  endPart(report: Report, exitCode: number): readonly Check[] {
    const units = [...this.units].map(([key, value]) => ({ key, value }));
    const record = recordOf({ ...this.header, build: this.buildNow() }, report, exitCode);
    const checks = record.checks.filter(
      (check) =>
        check.required && (check.verdict === 'violated' || check.errorOf !== undefined || isWarningCheck(check)),
    );
    this.write({ ...record, units, checks, end: { conclusion: 'part', exitCode } });
    return checks;
  }

  close(): void {
    if (this.descriptor !== undefined) closeSync(this.descriptor);
    this.descriptor = undefined;
  }

  /** A record of files that changed on the way is of neither build. */
  private buildNow(): Build {
    const { files, build } = this.header;
    return files.every(isAsItWas) ? build : 'changed';
  }

  private append(line: () => string): void {
    if (this.descriptor === undefined) return;
    try {
      writeFileSync(this.descriptor, `${line()}\n`);
    } catch (error) {
      this.cannotWrite(`cannot write ${this.file}: ${systemReason(error)}`);
    }
  }

  private write(record: RunRecord): void {
    this.close();
    if (this.file === '') return;
    const text = `${runLines(record).join('\n')}\n`;
    const written = writeWhole(this.file, text);
    if (!written.ok) {
      this.cannotWrite(written.problems[0]?.reason ?? '');
      return;
    }
    this.reason = undefined;
    this.whole = record;
    isRecorded(() => this.ruling());
    if (this.isStored) {
      removeNeverBegun(record);
      removeInterruptedShortRuns(record);
    }
    if (!lstatSync(this.file).isFile()) return;
    if (!this.isNamed) this.file = settled(this.file, this.header, text);
    this.gating.ended(this.written);
    writeWhole(envelopePath(this.file), envelopeJson(this.envelope));
  }

  /** Of one case, in real ms. */
  took(name: string, ms: number): void {
    this.durations[name] = Math.round(ms);
  }

  get envelope(): RunEnvelope {
    const { startedAt, durations } = this;
    const known = Object.keys(durations).length === 0 ? {} : { durations };
    return { startedAt, endedAt: wallTime(), host: hostname(), runtime: process.version, ...known };
  }

  private begin(): void {
    if (this.isNamed) {
      makeFolder(dirname(this.file));
      keepDisplaced(this.file);
      /** Not into the same file: the process that began it may still be writing. */
      rmSync(this.file, { force: true });
      this.descriptor = openSync(this.file, 'w');
    } else {
      const { path, descriptor } = newRecord(nameOf(this.header));
      this.file = path;
      this.descriptor = descriptor;
      if (!path.startsWith(RUNS))
        notice(`${RUNS} cannot be written by this user, so the record of this run goes to ${path}`);
    }
    writeFileSync(this.descriptor, `${headerLine(this.header)}\n`);
  }

  /** Behind the last whole line: half a line before a new one would spoil both. */
  private goOn(path: string): void {
    this.file = path;
    const bytes = readBytes(path, Number.MAX_SAFE_INTEGER);
    const end = bytes.ok ? bytes.value.lastIndexOf(0x0a) + 1 : 0;
    this.descriptor = openSync(path, 'r+');
    ftruncateSync(this.descriptor, end);
    closeSync(this.descriptor);
    this.descriptor = openSync(path, 'a');
  }

  /** Said once: the verdict does not depend on it. */
  private cannotWrite(reason: string): void {
    this.close();
    if (this.reason === undefined) notice(`the record of this run is not kept: ${reason}`);
    this.reason = reason;
  }
}
