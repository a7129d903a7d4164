/** A system of one's own: any roles, each an XState machine; a network; faults; and properties as functions. */
import type { AnyStateMachine, ContextFrom, EventFromLogic, InputFrom, SnapshotFrom } from 'xstate';

/** A party as a property sees it. */
export type PartyState<Machine extends AnyStateMachine> = Pick<
  SnapshotFrom<Machine>,
  'context' | 'value' | 'hasTag' | 'matches'
> & {
  /** `acceptor 2`, or the name of a role without a `count`. */
  readonly id: string;
  /** False from a crash to the restart. */
  readonly isUp: boolean;
};

type Machines = Readonly<Record<string, AnyStateMachine>>;

/** The parties of each role. */
export type SystemState<Roles extends Machines> = {
  readonly [Role in keyof Roles]: readonly PartyState<Roles[Role]>[];
};

/** The party to which an event is about to happen. `index` counts from 0. */
type Self<Machine extends AnyStateMachine> = PartyState<Machine> & { readonly index: number };

/** An event, or an event that waits for a condition on all parties, as a failure detector does. */
type Happens<Machine extends AnyStateMachine, State> =
  | EventFromLogic<Machine>
  | { readonly event: EventFromLogic<Machine>; when(state: State, self: Self<Machine>): boolean };

export interface RoleDefinition<Machine extends AnyStateMachine = AnyStateMachine, State = never> {
  readonly machine: Machine;
  /** Its parties are `role 1`, `role 2`, and so on. Absent: one party, with the name of the role. */
  readonly count?: number;
  /** The input of a party's machine. `index` counts from 0. */
  readonly input?: (index: number, id: string) => InputFrom<Machine>;
  /** Its parties are interchangeable, so a search need not try each order of them. The engine tests that they are. */
  readonly symmetric?: boolean;
  /** What survives a crash: these fields of the context, `$state` for the state, or `true` for all. Absent: nothing. */
  readonly durable?: true | readonly ((keyof ContextFrom<Machine> & string) | '$state')[];
  /** Fields that the context may lack. Absent: those that an action assigns, unless they look misspelt. */
  readonly optional?: readonly (keyof ContextFrom<Machine> & string)[];
  /** False: it may crash between any two actions of a step. True: a step is one transaction, with an outbox for its messages. */
  readonly atomic?: boolean;
  /** A message for which the state has no transition is dropped, or waits for a state that has one. */
  readonly unhandled?: 'drop' | 'wait';
  /** How invoked promises may end, by `src`, `id` or state. Absent: without an output, or with some error. */
  readonly invokes?: Readonly<
    Record<string, { readonly outputs?: readonly unknown[]; readonly errors?: readonly unknown[] }>
  >;
  /** Events that happen by themselves. One that stays possible does happen. */
  readonly spontaneous?: readonly Happens<Machine, State>[];
  /** Events that may happen, and never have to. */
  readonly faults?: readonly Happens<Machine, State>[];
}

/** It can be called like its condition, which is also what lets TypeScript infer the state inside `defineSystem`. */
export type SystemProperty<State = never> = {
  (state: State): boolean;
  readonly kind: 'always' | 'sometimes' | 'leadsTo';
  readonly from?: (state: State) => boolean;
  readonly rule?: string;
  readonly within?: number;
};

export interface SystemDefinition<Roles extends Machines = Machines> {
  /** Absent: that of the file. */
  readonly name?: string;
  readonly roles: { readonly [Role in keyof Roles]: RoleDefinition<Roles[Role], NoInfer<SystemState<Roles>>> };
  /** Absent: every message arrives once, in any order. */
  readonly network?: {
    /** `fifo`: messages from one party to another keep their order. */
    readonly order?: 'none' | 'fifo';
    readonly loses?: boolean;
    /** A message may arrive again, any number of times. On a FIFO link, only until the next one has arrived. */
    readonly repeats?: boolean;
    /** Like `repeats`, but on a FIFO link older messages may arrive again too. */
    readonly redelivers?: boolean;
    /** Timers are never early: one fires only when no message can arrive and nothing is about to happen by itself. */
    readonly timely?: boolean;
    /** In `verify` a sender waits at so many equal messages in flight (default 2), or so many on a FIFO link (4). */
    readonly capacity?: number;
  };
  /** A message takes from 0 to `latency` ms, and a timer is short or long by up to the share `drift`. Absent: any delays. */
  readonly time?: { readonly latency: number; readonly drift?: number };
  /** Sets, Maps and keys keep the order in which they were filled. Absent: they do if the first steps show that it matters. */
  readonly ordered?: true;
  /** How often each may strike in one run. A party restarts after a `crash`, and stays down after a `stop`. */
  readonly faults?: {
    readonly crash?: { readonly [Role in keyof NoInfer<Roles>]?: number };
    readonly stop?: { readonly [Role in keyof NoInfer<Roles>]?: number };
    readonly partition?: number;
  };
  /** Bounds the system: states outside it are left out. */
  readonly within?: (state: NoInfer<SystemState<Roles>>) => boolean;
  readonly properties: Readonly<Record<string, SystemProperty<NoInfer<SystemState<Roles>>>>>;
}

/** Keeps a definition checked where it is written. */
export const defineSystem = <Roles extends Machines>(definition: SystemDefinition<Roles>): SystemDefinition<Roles> =>
  definition;

type Holds<State> = (state: State) => boolean;

const ANYWHERE = (): boolean => true;

function property<State>(
  holds: Holds<State>,
  said: Pick<SystemProperty<State>, 'kind' | 'from' | 'within'>,
  rule: string | undefined,
): SystemProperty<State> {
  if (typeof holds !== 'function') throw new TypeError(`${said.kind}() takes a function first, and then its rule`);
  const made = Object.assign((state: State) => holds(state), said, rule === undefined ? {} : { rule });
  /** The author's own functions, by which a policy knows the property. */
  return Object.defineProperty(made, 'conditions', {
    value: [said.from, holds, ...[said.within ?? []].flat()].filter((each) => each !== ANYWHERE),
  });
}

/** It holds in every state. `rule` says so in a sentence, for reports. */
export function always<State>(holds: Holds<State>, rule?: string): SystemProperty<State> {
  return property(holds, { kind: 'always' }, rule);
}

/** It holds in some state of some schedule. This shows that the other properties do not hold for lack of action. */
export function sometimes<State>(holds: Holds<State>, rule?: string): SystemProperty<State> {
  return property(holds, { kind: 'sometimes' }, rule);
}

/** Under `time`: after at most so many ms, whatever faults strike. */
interface Deadline {
  readonly within?: number;
}

/** Whenever `from` holds, `to` holds then or later, once faults have ended. */
export function leadsTo<State>(
  from: Holds<State>,
  to: Holds<State>,
  rule?: string | Deadline,
  deadline: Deadline = {},
): SystemProperty<State> {
  if (typeof rule === 'object') return leadsTo(from, to, undefined, rule);
  const { within } = deadline;
  const isDeadline = Object.keys(deadline).join() === 'within' && Number.isSafeInteger(within) && Number(within) >= 0;
  if (typeof rule === 'number' || (!isDeadline && JSON.stringify(deadline) !== '{}'))
    throw new TypeError('the deadline of leadsTo() is { within: 1200 }, in whole ms');
  return property(to, { kind: 'leadsTo', from, ...(within !== undefined && { within }) }, rule);
}

/** From every state it comes to hold, once faults have ended. */
export function eventually<State>(
  holds: Holds<State>,
  rule?: string | Deadline,
  deadline?: Deadline,
): SystemProperty<State> {
  return leadsTo(ANYWHERE, holds, rule, deadline);
}
