/**
 * Derives from a child's observations whether it has promised, which means that it has voted yes. The engines read that
 * from the child's tag `promised`, for two questions: whether every child has voted, so that a COMMIT is justified; and
 * whether some child will write a decision if the coordinator is gone. The author of a draft file may forget the tag on
 * a new state, so it is set here from what the child has reported in the trace.
 */
import { type CompleteTable, stateOfRow } from '../machine/complete-table.ts';
import type { Output } from '../outputs.ts';
import { NOTHING_TO_POST } from './coordinator.ts';

export const PROMISED = 'promised';

/**
 * `kept`: the child has promised and still has its reservation, or it has posted. `ended`: it has promised, and will
 * not post. `read only`: it has voted that it has nothing to post.
 */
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

/** For each state of a child's table, the statuses with which it can be reached. State 0 is the initial one. */
function statusesIn(table: CompleteTable): readonly ReadonlySet<PromiseStatus>[] {
  const statuses = table.states.map((_, state) => new Set<PromiseStatus>(state === 0 ? ['none'] : []));
  for (let hasGrown = true; hasGrown;) {
    hasGrown = false;
    for (const [row, next, outputs] of table.rows) {
      const reached = statuses[next] as Set<PromiseStatus>;
      const { size } = reached;
      for (const status of statuses[stateOfRow(table, row)] ?? []) reached.add(promiseStatusAfter(status, outputs));
      hasGrown ||= reached.size > size;
    }
  }
  return statuses;
}

/** Corrects the tags of each state that all paths reach with the same status. Elsewhere the author's tags stay. */
export function withObservedPromises(table: CompleteTable): CompleteTable {
  const statuses = statusesIn(table);
  const states = table.states.map((state, number) => {
    const [status, ...otherStatuses] = statuses[number] ?? [];
    // A child whose promise has ended did vote yes, but holds nothing. Either tagging is right, so the author's stays.
    if (otherStatuses.length > 0 || status === 'ended') return state;
    const otherTags = state.tags.filter((tag) => tag !== PROMISED && tag !== NOTHING_TO_POST);
    const dueTags = status === 'kept' ? [PROMISED] : status === 'read only' ? [NOTHING_TO_POST] : [];
    const hasDueTags = dueTags.every((tag) => state.tags.includes(tag));
    const hasNoWrongTag = otherTags.length + dueTags.length === state.tags.length;
    return hasDueTags && hasNoWrongTag ? state : { ...state, tags: [...dueTags, ...otherTags] };
  });
  return { ...table, states };
}
