/** A timeline shows the state of each party's machine beside the events. This file reads those states from a path. */
import type { PartyState, StatesAfterStep } from '../../run/timeline/party-states.ts';
import type { StateVector } from '../state/state-vector.ts';
import type { PathStates, PathStep } from './path.ts';

/**
 * Returns the states of the parties of one composite, at the beginning and after each step. In each element, `to` is the
 * number of observations in the trace up to that moment.
 */
export function partyStatesAlong(
  states: PathStates,
  steps: readonly PathStep[],
  composite: number,
): readonly StatesAfterStep[] {
  // The trace begins with one prologue for each composite.
  let observationCount = states.space.machines.compositeCount;
  return states.vectors.map((state, index) => {
    observationCount += steps[index - 1]?.observations.length ?? 0;
    return { to: observationCount, parties: partyStatesIn(states, state, composite) };
  });
}

function partyStatesIn({ space, nameOf }: PathStates, state: StateVector, composite: number): readonly PartyState[] {
  const { machines } = space;
  const { partyNames, sharedRegister } = space.assembly;
  const global = space.globalStateIn(state);
  const coordinators = global.heads
    .filter((_, head) => machines.compositeOfHead(head) === composite)
    .map((head, index) => ({
      party: index === 0 ? 'coordinator' : (partyNames?.second ?? 'second coordinator'),
      table: machines.head,
      state: head.state,
    }));
  // Two composites that wrongly share one register of the log keep it in the state of the first.
  const register = global.composites[sharedRegister === true ? 0 : composite];
  const log = { party: 'log', table: machines.log, state: register?.log ?? 0 };
  const operator =
    machines.operator === undefined ? [] : [{ party: 'operator', table: machines.operator, state: global.operator }];
  const children = space.localStatesIn(state).flatMap((local, index): readonly PartyState[] => {
    if (machines.compositeOfKind(local.kind) !== composite) return [];
    const child = { party: partyNames?.child ?? nameOf(index), table: machines.child, state: local.child };
    // A leg is shown only in a system where it is a party of its own.
    if (partyNames?.leg === undefined) return [child];
    return [child, { party: partyNames.leg, table: machines.leg, state: local.legs[0] ?? 0 }];
  });
  return [...coordinators, log, ...operator, ...children];
}
