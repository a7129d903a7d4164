/** Checks whether our machines can follow a schedule of the registry, step by step. */

import type { Observation } from '../../../model/observation.ts';
import type { RegistryStep } from '../../../scripts/explored-differences.ts';
import type { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { type Successor, successorsOf } from '../../../sims/model-checker/successors/successors.ts';

/**
 * `refusedAt`: the first step (from 1) that is impossible on every path. Null if all steps are possible; `states` are
 * then the states at the end.
 */
export interface Followed {
  readonly refusedAt: number | null;
  readonly ends: readonly Int32Array[];
}

/**
 * Steps that do not count may happen between two steps of the schedule: prepares that are sent, messages without
 * effect, timers that are armed. One of our steps may be several of the schedule (the last vote together with COMMIT);
 * it must then show them in order and count as that many.
 */
export function follow(
  space: StateSpace,
  schedule: readonly RegistryStep[],
  nameOf: (place: number) => string,
): Followed {
  const start = space.initial;
  /** By number of completed steps. */
  const reached = Array.from({ length: schedule.length + 1 }, () => new Map<string, Int32Array>());
  reached[0]?.set(start.join(), start);
  let farthest = 0;
  for (const [done, states] of reached.entries()) {
    if (states.size > 0) farthest = done;
    for (const state of states.values()) {
      for (const step of successorsOf(space, state)) {
        const length = lengthOf(space, step);
        const wanted = schedule.slice(done, done + length);
        if (wanted.length < length || !showsAll(space, step, wanted, nameOf)) continue;
        reached[done + length]?.set(step.next.join(), step.next);
      }
    }
  }
  if (farthest < schedule.length) return { refusedAt: farthest + 1, ends: [] };
  return { refusedAt: null, ends: [...(reached.at(-1)?.values() ?? [])] };
}

const lengthOf = ({ assembly }: StateSpace, { observations }: Successor): number =>
  assembly.observer?.countRegistrySteps(
    observations.map(({ id, child, composite }) => ({ id, isAboutChild: child !== null, composite })),
    false,
  ) ?? 0;

function showsAll(
  space: StateSpace,
  { observations }: Successor,
  wanted: readonly RegistryStep[],
  nameOf: (place: number) => string,
): boolean {
  const { observer } = space.assembly;
  let next = 0;
  for (const { id, child, composite } of observations) {
    const seen = observer?.observation(id, 0, child === null ? undefined : nameOf(child), composite);
    const step = wanted[next];
    if (seen !== undefined && step !== undefined && isSuch(seen, step)) next++;
  }
  return next === wanted.length;
}

function isSuch(seen: Observation, { party, type, shows: members }: RegistryStep): boolean {
  if (seen.party !== party || seen.type !== type) return false;
  return Object.entries(members ?? {}).every(([name, value]) => (seen as Record<string, unknown>)[name] === value);
}
