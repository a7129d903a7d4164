/** Sketches of small systems, as plain data: a hub and two nodes. `machines.ts` and `search.ts` each give them a meaning. */
import * as fc from 'fast-check';

export const STATES = ['a', 'b', 'c'] as const;
export const NODES = ['node 1', 'node 2'] as const;

const COMMON = ['save', 'save', 'erase', 'note', 'send', 'reply', 'renew', 'plain'] as const;
/** `join` puts the sender into a Set. `tellJoined` walks through that Set, and `tellInTurn` names both nodes. */
const OF_HUB = [...COMMON, 'join', 'join', 'tellJoined', 'tellJoined', 'tellInTurn'] as const;
export type Action = (typeof OF_HUB)[number];

/** `saved` survives a crash, and `noted` does not. */
export interface Seen {
  readonly state: string;
  readonly saved: boolean;
  readonly noted: boolean;
}

/** The hub comes first. Only `firstSaved` and `secondSaved` tell the nodes apart. */
export const CONDITIONS = {
  anywhere: () => true,
  hubSaved: ([hub]: readonly Seen[]) => hub?.saved === true,
  hubInB: ([hub]: readonly Seen[]) => hub?.state === 'b',
  hubInC: ([hub]: readonly Seen[]) => hub?.state === 'c',
  someSaved: ([, ...nodes]: readonly Seen[]) => nodes.some(({ saved }) => saved),
  allSaved: ([, ...nodes]: readonly Seen[]) => nodes.every(({ saved }) => saved),
  allMoved: ([, ...nodes]: readonly Seen[]) => nodes.every(({ state }) => state !== 'a'),
  savedInB: ([, ...nodes]: readonly Seen[]) => nodes.some(({ state, saved }) => state === 'b' && saved),
  someNoted: ([, ...nodes]: readonly Seen[]) => nodes.some(({ noted }) => noted),
  agree: ([, first, second]: readonly Seen[]) => first?.saved === second?.saved,
  firstSaved: ([, first]: readonly Seen[]) => first?.saved === true,
  secondSaved: ([, , second]: readonly Seen[]) => second?.saved === true,
};
export type ConditionName = keyof typeof CONDITIONS;

export const conditionsFor = (isSymmetric: boolean) =>
  (Object.keys(CONDITIONS) as ConditionName[]).slice(0, isSymmetric ? -2 : undefined);

const rarely = <Value>(arbitrary: fc.Arbitrary<Value>, odds: number) =>
  fc.oneof({ arbitrary: fc.constant(undefined), weight: odds }, { arbitrary, weight: 1 });

function roleOf(names: readonly Action[]) {
  const actions = fc.array(fc.constantFrom(...names), { maxLength: 3 });
  const guard = rarely(fc.constantFrom('saved' as const, 'noted' as const), 5);
  const transition = fc.record({ target: fc.constantFrom(undefined, ...STATES), guard, actions });
  const onwardTo = (target: 'b' | 'c') => fc.record({ target: fc.constant(target), guard, actions });
  const often = fc.option(transition, { nil: undefined, freq: 3 });
  const stateOf = (GO: fc.Arbitrary<Transition | undefined>) =>
    fc.record({
      GO,
      M: often,
      N: often,
      /** The timer that `renew` starts anew. */
      T: rarely(transition, 1),
      after: rarely(transition, 6),
      done: rarely(transition, 6),
    });
  return fc.record({
    states: fc.record({
      a: stateOf(onwardTo('b')),
      b: stateOf(rarely(onwardTo('c'), 1)),
      c: stateOf(rarely(transition, 5)),
    }),
    keepsState: fc.boolean(),
  });
}

export interface Transition {
  readonly target: (typeof STATES)[number] | undefined;
  readonly guard: 'saved' | 'noted' | undefined;
  readonly actions: readonly Action[];
}

export const sketches = fc.noBias(
  fc.record({
    hub: roleOf(OF_HUB),
    node: roleOf(COMMON),
    isSymmetric: fc.boolean(),
    order: fc.constantFrom('none' as const, 'fifo' as const),
    loses: fc.constantFrom(false, false, false, true),
    /** It strikes once, also inside a step. */
    fault: fc.option(
      fc.record({
        kind: fc.constantFrom('crash' as const, 'stop' as const),
        role: fc.constantFrom('hub' as const, 'node' as const),
      }),
      { nil: undefined, freq: 4 },
    ),
  }),
);
export type Sketch = typeof sketches extends fc.Arbitrary<infer Value> ? Value : never;
export type Trigger = keyof Sketch['hub']['states']['a'];
