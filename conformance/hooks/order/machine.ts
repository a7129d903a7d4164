/**
 * The states of one order, and the calls and jobs that can meet each state. The suite derives its attempts from this machine:
 *
 * 1. Each transition by a call or a job has a *victim*, which the suite interrupts.
 * 2. The shortest path to the state of that transition prepares a new order for each attempt.
 * 3. A call that is possible both before and after the victim can also come during it, and is a *rival*.
 *
 * For example, `post` takes a held order to `posted`. Its rivals are `post`, `lookUp` and `reserve`, but not `release`, which the kit never
 * sends once it has begun to post. The network may delay or duplicate any call, so a late `reserve` can meet an order that has ended.
 */
import { createMachine } from 'xstate';
import { getShortestPaths } from 'xstate/graph';
import type { HookName } from '../../kit/sink/hooks.ts';

const STATES = {
  new: { reserve: 'held', release: 'overtaken', 'lost reply to reserve': 'maybe held', 'lack of funds': 'poor' },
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
  posted: { post: 'posted', lookUp: 'posted', reserve: 'posted', job: 'posted' },
  released: { release: 'released', reserve: 'released', job: 'released' },
  /** The release has come before any hold. */
  overtaken: { release: 'overtaken', reserve: 'overtaken' },
  /** A post was lost on its way, and the kit has looked the key up. */
  absent: { post: 'posted', lookUp: 'absent', reserve: 'absent' },
  /** The account has less than the amount. */
  poor: { reserve: 'refused', release: 'overtaken' },
  refused: { reserve: 'refused', release: 'overtaken' },
  /** The time of the hold is over, so a job may give its money back. */
  expired: { post: 'posted', release: 'released', job: 'expired' },
} as const;

export type State = keyof typeof STATES;
export type Event = { [Name in State]: keyof (typeof STATES)[Name] }[State];

/** A payment exists in these states, and a lookup is mainly there to find it. */
const PAID: readonly State[] = ['maybe posted', 'posted'];
/** A call mostly runs the same code in these states as in `new` or `held`. */
const RARE: readonly State[] = ['absent', 'poor', 'refused'];

const machine = createMachine({
  types: {} as { events: { type: Event } },
  initial: 'new',
  states: Object.fromEntries(Object.entries(STATES).map(([name, on]) => [name, { on }])),
});

const PATHS = new Map(
  getShortestPaths(machine).map(({ state, steps }) => [state.value, steps.slice(1).map(({ event }) => event.type)]),
);

const HOOKS: readonly string[] = ['reserve', 'post', 'release', 'lookUp'];
export const isCall = (event: string): event is HookName => HOOKS.includes(event);

const nextStates = (state: State): Readonly<Partial<Record<Event, State>>> => STATES[state];
const callsIn = (state: State): readonly HookName[] => Object.keys(STATES[state]).filter(isCall);

interface Rival {
  readonly call: HookName;
  /** The call would take the order to another state. Otherwise it is a duplicate, or only asks. */
  readonly changesState: boolean;
}

export interface Transition {
  readonly state: State;
  /** The events that bring a new order into that state. */
  readonly path: readonly Event[];
  readonly call: HookName;
  readonly rivals: readonly Rival[];
  /** The call repeats work that is done, so the kit does not wait for its response. */
  readonly isDuplicate: boolean;
  /** The call is a duplicate, or its state is rare. */
  readonly isRare: boolean;
}

function rivalsBetween(state: State, next: State): readonly Rival[] {
  return callsIn(state)
    .filter((call) => callsIn(next).includes(call))
    .map((call) => ({ call, changesState: call !== 'lookUp' && nextStates(state)[call] !== state }));
}

export function transitionsIn(state: State): readonly Transition[] {
  return callsIn(state).map((call) => {
    const next = nextStates(state)[call] ?? state;
    const isDuplicate = next === state && call !== 'lookUp';
    const [path, rivals] = [PATHS.get(state) ?? [], rivalsBetween(state, next)];
    return { state, path, call, rivals, isDuplicate, isRare: isDuplicate || RARE.includes(state) };
  });
}

const ALL = (Object.keys(STATES) as State[]).flatMap(transitionsIn);

/** Lower ranks come first. A release mostly ends a hold, and a lookup mostly finds a payment. */
function rankOf({ call, state }: Transition): number {
  const isUsual = (call === 'release' && state === 'held') || (call === 'lookUp' && PAID.includes(state));
  return isUsual ? 0 : 1;
}

/** Returns the transitions by this call, with the *usual* one first. */
export const transitionsBy = (call: HookName): readonly Transition[] =>
  ALL.filter((each) => each.call === call).toSorted((one, other) => rankOf(one) - rankOf(other));

/** Returns the calls that can meet the job which runs for an order in this state. */
export const rivalsOfJobIn = (state: State): readonly HookName[] => ('job' in STATES[state] ? callsIn(state) : []);
