/** Every shard of a tree search plays the schedules from which its own grow, so a merge has several runs of those. */
import type { Journal } from '../../sims/run/journal.ts';
import { playedSchema } from './tree.ts';

export interface Shard {
  readonly units: readonly { readonly key: string; readonly value: unknown }[];
}

const hasFailed = (value: unknown): boolean => (playedSchema.safeParse(value).data?.broken.length ?? 0) > 0;

/** The journal of all shards, in which a run that has failed outranks the same play of a luckier shard. */
export function withFailuresOf(shards: readonly Shard[], journal: Journal): Journal {
  const failing = shards.flatMap(({ units }) => units).filter(({ value }) => hasFailed(value));
  const failures = new Map(failing.map(({ key, value }) => [key, value]));
  return {
    recalled: (key) => failures.get(key) ?? journal.recalled(key),
    keep: (key, value) => journal.keep(key, value),
  };
}
