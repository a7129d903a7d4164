/**
 * Declares `GateInput`, the input of every step of the decision, and sorts the given runs into those that count and those that are set aside. It
 * also drops the records that a complete run has replaced: those of merged shards (`part`), and of killed runs.
 */

import type { Check } from '../check.ts';
import { type Job, planKeyOf, type RecordWithPath, type RunRecord } from '../run/index.ts';
import type { Baseline } from './baseline.ts';
import type { PolicyEntry } from './policy.ts';
import { isRefusedCommand } from './refused-commands.ts';
import { type InspectedRun, type RunStanding, standingOf } from './standing.ts';

/** The baseline, and the date by which its excuses expire. */
export interface DatedBaseline {
  readonly baseline: Baseline;
  /** The date is written as 2027-01-31. */
  readonly today: string;
}

/** A run that cannot prove a pass of the present code. Its standing says why not. */
export interface DisqualifiedRun {
  readonly run: InspectedRun;
  readonly standing: Exclude<RunStanding, { readonly kind: 'counts' }>;
}

/** Everything that the steps of the decision read. */
export interface GateInput extends DatedBaseline {
  readonly entries: readonly PolicyEntry[];
  /** The runs that can prove a pass of the present code. */
  readonly validRuns: readonly InspectedRun[];
  readonly disqualifiedRuns: readonly DisqualifiedRun[];
}

export const isViolated = ({ verdict }: Check): boolean => verdict === 'violated';
export const isShard = ({ end }: RunRecord): boolean => end?.conclusion === 'part';
const hasSamePlan = (a: RunRecord, b: RunRecord): boolean => planKeyOf(a.header) === planKeyOf(b.header);
export const isSameBuild = (a: RunRecord, b: RunRecord): boolean =>
  a.header.folder === b.header.folder && JSON.stringify(a.header.files) === JSON.stringify(b.header.files);

/** A run is in neither list if a complete run has replaced it. */
export function sortedByStanding(
  given: readonly InspectedRun[],
  job: Job | null,
): Pick<GateInput, 'validRuns' | 'disqualifiedRuns'> {
  const current: InspectedRun[] = [];
  const setAside: DisqualifiedRun[] = [];
  for (const run of given.filter((each) => !isRefusedCommand(each))) {
    const standing = standingOf(run, job);
    if (standing.kind === 'counts') current.push(run);
    else setAside.push({ run, standing });
  }
  return {
    validRuns: current.filter((run) => !isFinishedByAnother(run, current) && !isMerged(run, current)),
    disqualifiedRuns: setAside.filter(({ run }) => !isMerged(run, current)),
  };
}

/**
 * Whether this run was killed, and another run has finished the same plan. The same plan gives the same result, except
 * in a test of a real program (the kind `conformance`), where the killed run may have seen a failure of its own.
 */
function isFinishedByAnother({ record }: InspectedRun, runs: readonly InspectedRun[]): boolean {
  if (record.end !== null || record.header.kind === 'conformance') return false;
  return runs.some((other) => other.record.end !== null && hasSamePlan(other.record, record));
}

const violationsOf = ({ checks }: RunRecord): readonly string[] =>
  checks.filter(isViolated).map(({ suite, subject, name }) => JSON.stringify([suite, subject, name]));

/** Whether no violation is lost if the record `whole` replaces the record `part`. */
export const hasViolationsOf = (whole: RunRecord, part: RunRecord): boolean =>
  new Set(violationsOf(part)).isSubsetOf(new Set(violationsOf(whole)));

/** Whether this is a shard, and one of `runs` is the complete run, with all violations of the shard. */
export function isMerged({ record: shard }: RecordWithPath, runs: readonly RecordWithPath[]): boolean {
  if (!isShard(shard)) return false;
  return runs.some(({ record }) => {
    const isComplete = record.end !== null && !isShard(record);
    return isComplete && hasSamePlan(record, shard) && isSameBuild(record, shard) && hasViolationsOf(record, shard);
  });
}
