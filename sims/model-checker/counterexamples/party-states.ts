/** Where the parties stand along a path that a search has found. */
import type { PartyState, StatesAfterStep } from '../../run/timeline/party-states.ts';
import type { StateSpace } from '../successors/state-space.ts';

/** A path as states; the children keep their places. */
export interface PathStates {
  readonly rows: StateSpace;
  /** The initial state, then the state after each step. */
  readonly states: readonly Int32Array[];
  readonly nameOf: (place: number) => string;
}

/** `steps`: what each step showed. `act`: which of two composites. */
export function standingsOf(
  path: PathStates,
  steps: readonly { readonly said: readonly unknown[] }[],
  act: number,
): readonly StatesAfterStep[] {
  let to = path.rows.reactions.composites;
  return path.states.map((state, index) => {
    to += steps[index - 1]?.said.length ?? 0;
    return { to, parties: standingIn(path, state, act) };
  });
}

function standingIn({ rows, nameOf }: PathStates, state: Int32Array, act: number): readonly PartyState[] {
  const { reactions } = rows;
  const { operator, composites, assembly } = reactions;
  const { called, sharedRegister } = assembly;
  const whole = rows.wholeOf(state[0] as number);
  const heads = composites === 1 ? whole.heads : whole.heads.slice(act, act + 1);
  const register = whole.composites[sharedRegister === true ? 0 : act];
  return [
    ...heads.map((head, which) => ({
      party: which === 0 ? 'coordinator' : (called?.second ?? 'second coordinator'),
      table: reactions.head,
      state: head.state,
    })),
    { party: 'log', table: reactions.log, state: register?.log ?? 0 },
    ...(operator === undefined ? [] : [{ party: 'operator', table: operator, state: whole.operator }]),
    ...[...state.slice(1)].flatMap((number, place): readonly PartyState[] => {
      const tuple = rows.tupleOf(number);
      if (reactions.compositeOf(tuple.kind) !== act) return [];
      const child = { party: called?.child ?? nameOf(place), table: reactions.child, state: tuple.child };
      if (called?.leg === undefined) return [child];
      return [child, { party: called.leg, table: reactions.leg, state: tuple.legs[0] ?? 0 }];
    }),
  ];
}
