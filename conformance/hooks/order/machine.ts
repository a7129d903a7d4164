/**
 * The states of one order, and the calls and jobs that can meet each state. The suite derives its attempts from this machine:
 *
 * 1. The suite interrupts each transition that a call or a job makes, unless `../plan/left-out.ts` has a reason against that.
 * 2. The shortest path to the state of that transition prepares a new order for each attempt.
 * 3. A call that is possible both before and after that transition can also come during it, and is a *rival*.
 *
 * For example, `post` takes a held order to `posted`. Its rivals are `post`, `lookUp` and `reserve`, but not `release`, which the kit never
 * sends once it has begun to post. The network may delay or duplicate any call, so a late `reserve` can meet an order that has ended.
 */
import { createMachine } from 'xstate';
import { getShortestPaths } from 'xstate/graph';
import type { HookName, Hooks } from '../../kit/sink/hooks.ts';

const STATES = {
  new: { reserve: 'held', release: 'overtaken', 'lost reply to reserve': 'maybe held', 'lack of funds': 'poor' },
  posted: { post: 'posted', lookUp: 'posted', reserve: 'posted', job: 'posted', reversal: 'reversing' },
  held: {
    post: 'posted',
    release: 'released',
    lookUp: 'absent',
    reserve: 'held',
    job: 'held',
    'lost reply to post': 'maybe posted',
    expiry: 'expired',
  },
  'maybe held': { release: 'released' },
  'maybe posted': { lookUp: 'posted' },
  released: { release: 'released', reserve: 'released', job: 'released' },
  /** The release has come before any hold. */
  overtaken: { reserve: 'overtaken', release: 'overtaken' },
  /** A post was lost on its way, and the kit has looked the key up. */
  absent: { post: 'posted', lookUp: 'absent', reserve: 'absent' },
  /** The account has less than the amount. */
  poor: { reserve: 'refused', release: 'overtaken' },
  refused: { reserve: 'refused', release: 'overtaken' },
  /** The time of the hold is over, so a job may give its money back. */
  expired: { post: 'posted', release: 'released', job: 'expired' },
  /** A reversal, such as a refund, is a further order without a hold. The driver sends its `post` to the hook `reverse`. */
  reversing: { post: 'reversed', lookUp: 'reversal absent', 'lost reply to post': 'maybe reversed' },
  'reversal absent': { post: 'reversed', lookUp: 'reversal absent' },
  'maybe reversed': { lookUp: 'reversed' },
  reversed: { post: 'reversed', lookUp: 'reversed', job: 'reversed' },
} as const;

export type OrderMachineState = keyof typeof STATES;
export type OrderEvent = { [Name in OrderMachineState]: keyof (typeof STATES)[Name] }[OrderMachineState];

/** The state in which each hook does its main work. */
const USUAL = { reserve: 'new', post: 'held', release: 'held', lookUp: 'maybe posted', reverse: 'reversing' } as const;
/** A call mostly runs the same code in these states as in its usual one. */
const RARE: readonly OrderMachineState[] = ['absent', 'poor', 'refused', 'reversal absent'];

/** XState serves only to find the shortest paths. The first step of each path is the start of the machine, which is no event. */
const machine = createMachine({
  types: {} as { events: { type: OrderEvent } },
  initial: 'new',
  states: Object.fromEntries(Object.entries(STATES).map(([name, on]) => [name, { on }])),
});

const PATHS = new Map(
  getShortestPaths(machine).map(({ state, steps }) => [state.value, steps.slice(1).map(({ event }) => event.type)]),
);

/** Returns the fewest events that bring a new order into this state. */
export const pathTo = (state: OrderMachineState): readonly OrderEvent[] => PATHS.get(state) ?? [];

const HOOKS: readonly string[] = ['reserve', 'post', 'release', 'lookUp'];
export const isCall = (event: string): event is HookName => HOOKS.includes(event);

const nextStates = (state: OrderMachineState): Readonly<Partial<Record<OrderEvent, OrderMachineState>>> =>
  STATES[state];
const callsIn = (state: OrderMachineState): readonly HookName[] => Object.keys(STATES[state]).filter(isCall);

export interface Transition {
  readonly state: OrderMachineState;
  readonly next: OrderMachineState;
  /** The events that bring a new order into `state`. */
  readonly path: readonly OrderEvent[];
  readonly call: HookName;
  /** The hook that gets the call. */
  readonly hook: keyof Hooks;
  /** A rival that does not change the state is a duplicate, or only asks. */
  readonly rivals: readonly { readonly call: HookName; readonly changesState: boolean }[];
  /** The call repeats work that is done, so the kit does not wait for its response. */
  readonly isDuplicate: boolean;
  /** The call is a duplicate, or its state is rare. */
  readonly isRare: boolean;
}

export function transitionIn(state: OrderMachineState, call: HookName): Transition {
  const [path, next] = [pathTo(state), nextStates(state)[call] ?? state];
  const hook = call === 'post' && path.includes('reversal') ? 'reverse' : call;
  const isDuplicate = next === state && call !== 'lookUp';
  const rivals = callsIn(state)
    .filter((rival) => callsIn(next).includes(rival))
    .map((rival) => ({ call: rival, changesState: rival !== 'lookUp' && nextStates(state)[rival] !== state }));
  return { state, next, path, call, hook, rivals, isDuplicate, isRare: isDuplicate || RARE.includes(state) };
}

export const transitionsIn = (state: OrderMachineState): readonly Transition[] =>
  callsIn(state).map((call) => transitionIn(state, call));

export const ALL_TRANSITIONS: readonly Transition[] = (Object.keys(STATES) as OrderMachineState[]).flatMap(
  transitionsIn,
);

export const usualTransitionOf = (hook: keyof Hooks): Transition =>
  transitionIn(USUAL[hook], hook === 'reverse' ? 'post' : hook);

/** Returns the transitions by this hook, with the usual one first. Those of a reversal count only for `reverse`. */
export function transitionsBy(hook: keyof Hooks): readonly Transition[] {
  const others = ALL_TRANSITIONS.filter(({ state }) => state !== USUAL[hook]);
  const isByHook = (each: Transition) => each.hook === hook && each.path.includes('reversal') === (hook === 'reverse');
  return [usualTransitionOf(hook), ...others.filter(isByHook)];
}

/** Returns the calls that can meet the job which runs for an order in this state. */
export const rivalsOfJobIn = (state: OrderMachineState): readonly HookName[] =>
  'job' in STATES[state] ? callsIn(state) : [];
