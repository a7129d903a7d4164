/**
 * Children that are not interchangeable multiply the number of states, since each may be in the middle of some work. This bound lets only a
 * few children be *busy* at the same time. Unlike a reduction it can hide a violation that needs more busy children. Every violation that the
 * search finds is still a run of the whole system.
 *
 * A child is busy unless its local state is a *resting* one. It rests at its start, directly after any order, and wherever a fault-free
 * execution from a resting state first changes what the head sees of it, or ends. The assembly gives these executions as `faultFreeSchedules`.
 */
import type { BusyChildrenBound } from '../assembly.ts';
import { FIRST_CHILD_FIELD, globalIdIn, localIdsIn, type StateVector } from '../state/state-vector.ts';
import type { FollowUp } from '../successors/follow-ups.ts';
import type { Machines } from '../successors/machines.ts';
import { StateSpace } from '../successors/state-space.ts';

/** Returns whether a state of this space has more busy children than its assembly allows. */
export function hasTooManyBusyChildren(space: StateSpace): (state: StateVector) => boolean {
  const { busyChildren: bound, observer: _, ...withoutMonitors } = space.assembly;
  if (bound === undefined) return () => false;
  // The resting states are computed in a separate state space, since the tables of a space record which transitions its search has taken.
  const resting = restingStates(new StateSpace(withoutMonitors, space.reductions), bound);
  const isBusyById: boolean[] = [];
  return (state) => {
    let busy = 0;
    for (let field = FIRST_CHILD_FIELD; field < state.length; field++) {
      const localId = state[field] as number;
      isBusyById[localId] ??= !resting.has(portableKeyOfLocal(space, localId));
      if (isBusyById[localId]) busy++;
    }
    return busy > bound.most;
  };
}

/** Returns a key for a local state. Unlike an id, the key is the same in every state space of one system. The monitors' memory is left out. */
function portableKeyOfLocal({ locals, machines }: StateSpace, localId: number): string {
  const { kind, legs, child, toChild, toLeg, timers } = locals.get(localId);
  const messages = [machines.toChild.messagesOf(toChild), machines.toLeg.messagesOf(toLeg)].map((list) =>
    list.map((message) => JSON.stringify(message)).sort(),
  );
  return JSON.stringify([
    kind,
    legs.map((leg) => machines.leg.keys[leg]),
    machines.child.keys[child],
    messages,
    timers,
  ]);
}

function restingStates(
  space: StateSpace,
  { faultFreeSchedules: usualCourses }: BusyChildrenBound,
): ReadonlySet<string> {
  const globalId = globalIdIn(space.initial);
  const orders = ordersOf(space.machines);
  const resting = new Set(localIdsIn(space.initial));
  // The loop also visits the states that it adds.
  for (const localId of resting) {
    for (const order of orders) {
      const step = space.afterFollowUp(order, globalId, localId);
      if (step !== undefined) resting.add(space.localIdAfter(step));
    }
    for (const delayOf of usualCourses) resting.add(nextRestingState(space, localId, delayOf));
  }
  return new Set([...resting].map((localId) => portableKeyOfLocal(space, localId)));
}

/** Returns all orders that the head or the operator can give. One order may reach every child, and must not make all of them busy. */
function ordersOf({ head, operator, leg, followUps }: Machines): readonly FollowUp[] {
  // `toCompleteTable` computes every row of a table. The third element of a row has its outputs, and the output `tell` gives an order.
  const rows = [head, operator].flatMap((table) => table?.toCompleteTable().rows ?? []);
  const outputs = rows.flatMap(([, , outputsOfRow]) => outputsOfRow);
  const orders = new Set(outputs.flatMap((output) => (output.type === 'tell' ? [output.order] : [])));
  return [...orders].map((order) => followUps.order(0, leg.event({ type: order })));
}

/**
 * Follows one fault-free execution of a child, which always takes the action with the least `delayOf`. It stops once the head can see a
 * change, or no action leads to a new state. `start` and the result are ids of local states.
 */
function nextRestingState(space: StateSpace, start: number, delayOf: (action: string) => number): number {
  const passed = new Set([start]);
  let localId = start;
  while (space.triggers.areLocalsAlike(start, localId)) {
    const next = space
      .actionsOfChild(globalIdIn(space.initial), localId)
      .filter(({ isFault }) => !isFault)
      .toSorted((a, b) => delayOf(a.name) - delayOf(b.name))
      .flatMap(({ results }) => results.map((step) => space.localIdAfter(step)))
      .find((each) => !passed.has(each));
    if (next === undefined) break;
    passed.add(next);
    localId = next;
  }
  return localId;
}
