/** Every shard of a tree search plays the schedules from which its own grow, so a merge has several runs of those. */
import type { WorkJournal } from '../../../../sims/run/campaign/journal.ts';
import { playedSchema } from './tree.ts';

export interface Shard {
  readonly units: readonly { readonly key: string; readonly value: unknown }[];
}

const hasFailed = (value: unknown): boolean => (playedSchema.safeParse(value).data?.broken.length ?? 0) > 0;

const scheduleOf = (key: string): string => key.replace(/^play \w+ of /, '');

/**
 * The journal of all shards, in which a run that has failed outranks the same play of a luckier shard. So do the other plays of its
 * schedule in its shard, since they have led to it.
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
