/**
 * Predicts the gate's objections from one run alone, so that a test can tell at once whether the baseline accepts its failure. Whether a run
 * is large enough, and whether an entry of the baseline is stale, depends on the other runs, so only the gate decides those two questions.
 */
import type { Check } from '../check.ts';
import type { RunHeader, RunRecord } from '../run/index.ts';
import { type Baseline, entriesFor, isEntryForCheck, isExpired } from './baseline.ts';
import { hasOnlyKnownBugs } from './known-bugs.ts';
import { placeOf } from './place.ts';
import { matchesEntry, type PolicyEntry } from './policy.ts';
import { entryWithoutDemands, reasonsForRun } from './run-verdict.ts';
import { shortfalls } from './shortfalls.ts';

export interface Terms {
  /** The entries of the policy that may be about this test. */
  readonly evidence: readonly PolicyEntry[];
  readonly baseline: Baseline;
  /** The date, written as 2027-01-31. */
  readonly today: string;
}

/** The reasons for which the gate will refuse this run, whatever the other runs are. */
export function objectionsToRun(record: RunRecord, terms: Terms): readonly string[] {
  if (record.end?.conclusion === 'part') return objectionsToPart(record.header, record.checks, terms);
  const run = { path: 'the record', record, changed: [], absent: [] };
  const met = terms.evidence.filter((entry) => matchesEntry(entry, record) && shortfalls(entry, run).length === 0);
  const reasons = [entryWithoutDemands(run), ...met].flatMap((entry) => reasonsForRun(entry, run, terms));
  return reasons.flatMap(({ answer, why }) => (answer === 'yes' ? [] : why));
}

/** Returns the objections to a shard, or to one test of a suite. A failure that the whole run may still excuse is no objection yet. */
export function objectionsToPart(header: RunHeader, checks: readonly Check[], terms: Terms): readonly string[] {
  const valid = entriesFor(placeOf(header), terms.baseline).filter((entry) => !isExpired(entry, terms.today));
  function mayBeAccepted(check: Check): boolean {
    const entries = valid.filter(({ subject }) => subject === check.subject);
    if (check.verdict !== 'violated' || entries.length === 0) return false;
    /** A search does not count if it finds only what a case has found, and that case may be in another part. */
    if (check.suite === 'schedules') return true;
    return hasOnlyKnownBugs(entries, check, header) ?? entries.some((entry) => isEntryForCheck(entry, check));
  }
  return checks
    .filter((check) => check.required && check.verdict !== 'held' && !mayBeAccepted(check))
    .map(({ name, verdict, why }) => `${name} is ${verdict}: ${why}`);
}
