/**
 * Merges the journals of shards for `search.ts`. A *shard* is the share of a search that one machine runs, and its journal stores each run under a key such as
 * `play 0 of SCHEDULE`, which `tree-search.ts` makes. Every shard also runs the shorter schedules from which its own grow. So a merge has several runs of those
 * schedules, and a failure in one shard must not be hidden by a pass in another.
 */
import type { WorkJournal } from '../../../../sims/run/campaign/journal.ts';
import { searchedRunSchema } from './tree.ts';

export interface Shard {
  readonly units: readonly { readonly key: string; readonly value: unknown }[];
}

const hasFailed = (value: unknown): boolean => (searchedRunSchema.safeParse(value).data?.broken.length ?? 0) > 0;

const scheduleOf = (key: string): string => key.replace(/^play \w+ of /, '');

/**
 * Wraps the journal of all shards, so that a run that has failed wins over a passing run with the same key. The other runs of its schedule in the same shard
 * win too, since they have led to the failure.
 */
export function withFailuresOf(shards: readonly Shard[], journal: WorkJournal): WorkJournal {
  const ofFailedSchedules = shards.flatMap(({ units }) => {
    const failed = new Set(units.filter(({ value }) => hasFailed(value)).map(({ key }) => scheduleOf(key)));
    return units.filter(({ key }) => failed.has(scheduleOf(key)));
  });
  const failing = ofFailedSchedules.filter(({ value }) => hasFailed(value));
  const outranking = new Map([...ofFailedSchedules, ...failing].map(({ key, value }) => [key, value]));
  return {
    recalled: (key) => outranking.get(key) ?? journal.recalled(key),
    keep: (key, value) => journal.keep(key, value),
  };
}
