/**
 * Whether a child has promised, by what it has observed. The engines need that to tell when the children must close a
 * composite without the coordinator (A7), and when COMMIT is proven. A tag would say it only if the author remembered the tag.
 */
import type { ClosedMachine } from '../machine/closed-machine.ts';
import type { Output } from '../outputs.ts';
import { NOTHING_TO_POST } from './coordinator.ts';

export const PROMISED = 'promised';

/** `kept`: the promise is open, or the child has posted. `ended`: it has promised and will not post. */
export type PromiseStatus = 'none' | 'kept' | 'ended' | 'read only';

export function promiseStatusAfter(before: PromiseStatus, outputs: readonly Output[]): PromiseStatus {
  let status = before;
  for (const output of outputs) {
    if (output.type !== 'observe') continue;
    const { observation } = output;
    if (observation.type === 'prepared') status = observation.readOnly === true ? 'read only' : 'kept';
    else if (observation.type === 'posted') status = 'kept';
    else if (status === 'kept' && ['released', 'dropped', 'cannot.post'].includes(observation.type)) status = 'ended';
  }
  return status;
}

/** For each state of a child's table, the statuses with which it can be reached. */
function statusesIn({ states, alphabet, rows }: ClosedMachine): readonly ReadonlySet<PromiseStatus>[] {
  const statuses = states.map((_, state) => new Set<PromiseStatus>(state === 0 ? ['none'] : []));
  for (let hasGrown = true; hasGrown; ) {
    hasGrown = false;
    for (const [row, next, outputs] of rows) {
      const reached = statuses[next] as Set<PromiseStatus>;
      const { size } = reached;
      for (const status of statuses[Math.floor(row / alphabet.length)] ?? [])
        reached.add(promiseStatusAfter(status, outputs));
      hasGrown ||= reached.size > size;
    }
  }
  return statuses;
}

/** The tags that say whether a child has voted, where every path to a state agrees. Elsewhere the author's tags stay. */
export function withObservedPromises(table: ClosedMachine): ClosedMachine {
  const statuses = statusesIn(table);
  const states = table.states.map((state, number) => {
    const [status, ...others] = statuses[number] ?? [];
    if (others.length > 0 || status === 'ended') return state;
    const kept = state.tags.filter((tag) => tag !== PROMISED && tag !== NOTHING_TO_POST);
    const observed = status === 'kept' ? [PROMISED] : status === 'read only' ? [NOTHING_TO_POST] : [];
    const isTagged = observed.every((tag) => state.tags.includes(tag));
    return isTagged && kept.length + observed.length === state.tags.length
      ? state
      : { ...state, tags: [...observed, ...kept] };
  });
  return { ...table, states };
}
