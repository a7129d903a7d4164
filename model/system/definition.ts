/**
 * The types and functions with which a user defines a system: roles that are XState machines, a network, faults, and
 * properties. JavaScript would silently drop an argument too many, so these functions check for such *surplus*
 * arguments. `refusingSurplusArguments` makes a function throw on them, and `withWarning` attaches a warning to a result.
 */

import type { AnyStateMachine, ContextFrom, EventFromLogic, InputFrom, SnapshotFrom } from 'xstate';
import { callLineText, refusingSurplusArguments, surplusArguments, withWarning } from '../machine/surplus.ts';
import { buildWithParameters, type ParameterValues } from './parameters.ts';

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

/** An event, or an event that waits for a condition. `readsOthers` says that this may read other parties, as a failure detector does. */
type InternalEventDefinition<Machine extends AnyStateMachine, State> =
  | EventFromLogic<Machine>
  | {
      readonly event: EventFromLogic<Machine>;
      when(state: State, self: Self<Machine>): boolean;
      readonly readsOthers?: true;
    };

/** `More` has the further arguments of `input`. */
export interface RoleDefinition<
  Machine extends AnyStateMachine = AnyStateMachine,
  State = never,
  More extends readonly unknown[] = [],
> {
  /** The XState machine that each party of this role runs. */
  readonly machine: Machine;
  /** The number of parties. Their ids are `acceptor 1`, `acceptor 2`, and so on. By default there is one party, whose id is the name of the role. */
  readonly count?: number;
  /** `(index, id) => input` gives the input of each party's machine, which is how a party learns its own id. `index` counts from 0. */
  readonly input?: (index: number, id: string, ...more: More) => InputFrom<Machine>;
  /** `true` says that the parties are interchangeable, so `verify` need not try each order of them. The engine tests that they are. */
  readonly symmetric?: boolean;
  /** What survives a crash: a list of fields of the context, with `'$state'` for the current state, or `true` for everything. By default nothing survives. */
  readonly durable?: true | readonly ((keyof ContextFrom<Machine> & string) | '$state')[];
  /** The fields that the context may lack. By default these are the fields that an action assigns, unless they look misspelt. */
  readonly optional?: readonly (keyof ContextFrom<Machine> & string)[];
  /**
   * `false`: a party may crash between any two actions of a step. `true`: a step is one transaction, with an outbox for its
   * messages. The default is like `true`, but a step that both writes a durable field and sends gets a warning.
   */
  readonly atomic?: boolean;
  /** `'drop'`, the default, drops a message for which the state has no transition. With `'wait'` it waits for a state that has one. */
  readonly unhandled?: 'drop' | 'wait';
  /**
   * How each invoked promise may end, as in `{ charge: { outputs: ['ok', 'declined'], errors: [{ code: 503 }] } }`. By default
   * it resolves without an output, or rejects with some error.
   */
  readonly invokes?: Readonly<
    Record<string, { readonly outputs?: readonly unknown[]; readonly errors?: readonly unknown[] }>
  >;
  /** Events that happen by themselves, such as `[{ type: 'VOTE' }]`. One that stays possible does happen in the end. */
  readonly spontaneous?: readonly InternalEventDefinition<Machine, State>[];
  /** Events that may happen, and never have to, such as `[{ type: 'REFUSE' }]`. */
  readonly faults?: readonly InternalEventDefinition<Machine, State>[];
  /**
   * The states in which a party may stay for ever without being in a deadlock, as in `['idle', 'done.paid']`, or a condition
   * `(self) => …` for them. Final states always count.
   */
  readonly ends?: readonly string[] | ((self: NoInfer<Self<Machine>>) => boolean);
}

/**
 * A property can be called like its condition, which is also what lets TypeScript infer the state inside
 * `defineSystem`.
 */
export type SystemProperty<State = never> = {
  (state: State): boolean;
  readonly kind: 'always' | 'sometimes' | 'leadsTo';
  readonly from?: (state: State) => boolean;
  readonly rule?: string;
  readonly within?: number;
};

export interface SystemDefinition<Roles extends Machines = Machines> {
  /** The name of the system in reports. By default it is that of the file. */
  readonly name?: string;
  /** The roles, by their names. */
  readonly roles: { readonly [Role in keyof Roles]: RoleDefinition<Roles[Role], NoInfer<SystemState<Roles>>> };
  /** What the network may do. By default every message arrives exactly once, in any order and after any delay. */
  readonly network?: {
    /** With `'fifo'`, the messages from one party to another keep their order. The default is `'none'`. */
    readonly order?: 'none' | 'fifo';
    /** With `true`, any message may be lost. */
    readonly loses?: boolean;
    /** With `true`, a message may arrive again, any number of times. On a FIFO link only the newest one does, as in 1, 2, 2. */
    readonly repeats?: boolean;
    /** This is like `repeats`, but on a FIFO link an older message may arrive again too, as in 1, 2, 1. */
    readonly redelivers?: boolean;
    /** With `true`, a timer fires only when no message can arrive and no spontaneous event is possible. By default it may fire at any moment. */
    readonly timely?: boolean;
    /**
     * This keeps `verify` finite. A sender blocks while so many equal messages are in flight (default 2), or so many messages on
     * one FIFO link (default 4). It also limits the number of equal delayed events.
     */
    readonly capacity?: number;
  };
  /**
   * With `{ latency, drift }`, a message takes from 0 to `latency` ms, and a timer is early or late by at most the share `drift`.
   * By default durations are not modelled.
   */
  readonly time?: { readonly latency: number; readonly drift?: number };
  /** With `true`, Sets, Maps and objects keep the order in which they were filled. By default they do only if the first steps show that it matters. */
  readonly ordered?: true;
  /** The crashes and partitions that one run may have. By default it has none. */
  readonly faults?: {
    /** `{ bank: 2 }` allows up to two crashes among the parties of that role. Each crash is followed by a restart. */
    readonly crash?: { readonly [Role in keyof NoInfer<Roles>]?: number };
    /** This is like `crash`, but the party stays down. */
    readonly stop?: { readonly [Role in keyof NoInfer<Roles>]?: number };
    /** How often the parties may be split into two sides. Each partition heals in the end. */
    readonly partition?: number;
  };
  /** A condition on all parties that bounds the system. States in which it is false are left out. */
  readonly within?: (state: NoInfer<SystemState<Roles>>) => boolean;
  /** The events whose handlers are never triggered on purpose, by role, as in `{ bank: ['RESTART'] }`. */
  readonly unreachable?: { readonly [Role in keyof NoInfer<Roles>]?: readonly string[] };
  /** XState machines that see messages and steps, by their names. They must never reach the tag `violated`, and must always leave the tag `pending`. */
  readonly observers?: Readonly<Record<string, AnyStateMachine>>;
  /** The properties to check, by their names. */
  readonly properties: Readonly<Record<string, SystemProperty<NoInfer<SystemState<Roles>>>>>;
}

/**
 * Defines a system of your own: XState machines as roles, the faults that they meet, and the properties to check. Export the result as
 * the default of a file, and give that file to `finality verify` or `finality sim`.
 *
 * @example
 * const machine = createMachine({ initial: 'working', states: { working: { after: { 1000: 'done' } }, done: {} } });
 * export default defineSystem({
 *   roles: { worker: { machine } },
 *   faults: { crash: { worker: 1 } },
 *   properties: { ends: eventually(({ worker }) => worker.every((each) => each.matches('done')), 'the work ends') },
 * });
 */
export const defineSystem = refusingSurplusArguments(
  'defineSystem',
  <Roles extends Machines>(definition: SystemDefinition<Roles>): SystemDefinition<Roles> => definition,
);

/** A parameter whose default is `3` or `true` may have any number or boolean. */
type Widened<Defaults> = { readonly [Name in keyof Defaults]: Defaults[Name] extends boolean ? boolean : number };

/** A system with parameters, which `--set nodes=4` changes. `build` gets their values, and returns what `defineSystem` returns. */
export const withParameters = refusingSurplusArguments(
  'withParameters',
  <Defaults extends ParameterValues, Definition extends { readonly roles: object }>(
    defaults: Defaults,
    build: (values: Widened<Defaults>) => Definition,
  ): Definition => buildWithParameters(defaults, build as (values: ParameterValues) => Definition) as Definition,
);

type Holds<State> = (state: State) => boolean;

const ANYWHERE = (): boolean => true;

function property<State>(
  holds: Holds<State>,
  fields: Pick<SystemProperty<State>, 'kind' | 'from' | 'within'>,
  rule: string | undefined,
): SystemProperty<State> {
  if (typeof holds !== 'function') throw new TypeError(`${fields.kind}() takes a function first, and then its rule`);
  const made = Object.assign((state: State) => holds(state), fields, rule === undefined ? {} : { rule });
  // A CI policy stores a digest of each property, to notice if someone weakens it (`runs/fingerprints/closure.ts`).
  // That digest must cover the author's functions and not our wrapper, so they are kept in the field `conditions`.
  return Object.defineProperty(made, 'conditions', {
    value: [fields.from, holds, ...[fields.within ?? []].flat()].filter((each) => each !== ANYWHERE),
  });
}

/**
 * Makes the property for `always` and `sometimes`. If a caller passes several conditions, all must hold, and several
 * texts are joined into one rule. Both get a warning, since the types allow neither.
 */
function stateProperty<State>(kind: 'always' | 'sometimes', given: readonly unknown[]): SystemProperty<State> {
  const first = given[0] as Holds<State>;
  const rest = surplusArguments(given, 1);
  const further = rest.filter((each) => typeof each === 'function') as Holds<State>[];
  const texts = rest.filter((each) => typeof each === 'string');
  if (typeof first !== 'function' || further.length + texts.length < rest.length)
    throw new TypeError(`${kind}() takes a function first, and then its rule as a text`);
  const all: Holds<State> = (state) => further.reduce((answer, holds) => answer && holds(state), first(state));
  const made = property(further.length === 0 ? first : all, { kind }, texts.length === 0 ? undefined : texts.join(' '));
  if (further.length === 0 && texts.length <= 1) return made;
  const call = `${kind}()${callLineText(kind === 'always' ? always : sometimes)}`;
  const surplus = further.length === 0 ? 'texts, which are joined' : 'conditions, which must all hold';
  return withWarning(made, `${call} is given several ${surplus}: write them as one`);
}

/** The condition must hold in every state. `rule` says so in a sentence, for reports. */
export function always<State>(holds: Holds<State>, rule?: string): SystemProperty<State>;
export function always<State>(...given: readonly unknown[]): SystemProperty<State> {
  return stateProperty('always', given);
}

/**
 * The condition must hold in some state of some schedule. This shows that the other properties do not hold merely
 * because nothing happens.
 */
export function sometimes<State>(holds: Holds<State>, rule?: string): SystemProperty<State>;
export function sometimes<State>(...given: readonly unknown[]): SystemProperty<State> {
  return stateProperty('sometimes', given);
}

/** In a system with `time`, the condition must come to hold within so many ms, whatever faults happen. */
interface Deadline {
  readonly within?: number;
}

/** Makes the property for `leadsTo` and `eventually`. `optional` has the rule and the deadline, in any order. */
function progressProperty<State>(
  from: Holds<State>,
  to: Holds<State>,
  optional: readonly unknown[],
): SystemProperty<State> {
  // No argument is skipped here. The call only removes `undefined` and `null`.
  const rest = surplusArguments(optional, 0);
  if (typeof from !== 'function' || rest.some((each) => typeof each === 'function'))
    throw new TypeError('leadsTo() takes two functions and eventually() one, and then the rule as a text');
  const texts = rest.filter((each) => typeof each === 'string');
  const [deadline = {}, ...others] = rest.filter((each) => typeof each !== 'string');
  const { within } = deadline as Deadline;
  const isDeadline =
    Object.keys(Object(deadline)).join() === 'within' && Number.isSafeInteger(within) && Number(within) >= 0;
  if (others.length > 0 || (!isDeadline && JSON.stringify(deadline) !== '{}'))
    throw new TypeError('the deadline of leadsTo() is { within: 1200 }, in whole ms');
  const rule = texts.length === 0 ? undefined : texts.join(' ');
  return property(to, { kind: 'leadsTo', from, ...(within !== undefined && { within }) }, rule);
}

type RuleAndDeadline = [rule?: string | Deadline | undefined, deadline?: Deadline | undefined];

/** Whenever `from` holds, `to` holds then or later, once faults have ended. */
export function leadsTo<State>(from: Holds<State>, to: Holds<State>, ...rest: RuleAndDeadline): SystemProperty<State> {
  return progressProperty(from, to, rest);
}

/** From every state, the condition must come to hold once faults have ended. */
export function eventually<State>(holds: Holds<State>, ...rest: RuleAndDeadline): SystemProperty<State> {
  return progressProperty(ANYWHERE, holds, rest);
}
