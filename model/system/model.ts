/**
 * The interface between a system and the generic engine (`sims/generic/`), which simulates and model-checks
 * it. Start at `Model`: parties that react to events, a network, events that happen by themselves, and properties. What
 * a user writes with `defineSystem` or `defineProtocol`, or as a draft with roles of its own, is translated to this.
 */

import type { ComputedMachine } from '../machine/hidden-state.ts';
import { MachineRefused, type MachineTable } from '../machine/table.ts';
import type { ModelNote } from '../model-note.ts';
import type { Role } from '../names.ts';
import type { ObservationBody } from '../observation.ts';

/** Plain data. A message from a machine has the id of its sender in `from`. */
export interface PartyEvent {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** A line that a party writes to the trace, where the monitors of the built-in protocol read it. */
export interface PartyObservation {
  readonly role: Role;
  readonly party?: string;
  /** In a draft of the built-in two-phase commit: the index of the child (the participant) that the line is about. */
  readonly child?: number;
  readonly body: ObservationBody;
}

export type PartyOutput =
  /** `isCall`: the receiver reacts within this step, before the next output; a party that is down misses it. */
  | { readonly type: 'send'; readonly to: string; readonly event: PartyEvent; readonly isCall?: true }
  /** A timer that runs already starts again. With `resumes` it keeps the deadline of its first start in the run. */
  | {
      readonly type: 'arm';
      readonly timer: string;
      readonly ms: number;
      readonly event: PartyEvent;
      readonly resumes?: true;
      /**
       * It is a timer of XState: if it runs already, both starts fire. Such timers fire in the order of their lengths
       * if one step starts them.
       */
      readonly stacks?: true;
      /**
       * The machine has given this timer no id, as in `raise(event, { delay })`, so no `disarm` can cancel it. `timer`
       * is then a label for reports, which is made from the event.
       */
      readonly isNameless?: true;
    }
  | { readonly type: 'disarm'; readonly timer: string }
  | ({ readonly type: 'observe' } & PartyObservation);

/** The result of one step of a party. */
export interface BehaviourReaction<State> {
  readonly state: State;
  readonly outputs: readonly PartyOutput[];
  /** The invoked promises for which it has stopped waiting. */
  readonly abandons?: readonly string[];
  /** The promises that it has started and still waits for, by the ids of their actors. Absent if there are none. */
  readonly invokes?: readonly { readonly id: string; readonly input: unknown }[];
  /** The machine is in a final state of its top level, and takes no more events. */
  readonly isDone?: true;
  /** The machine stops with an error, which ends all its timers. */
  readonly fails?: true;
  /**
   * The other results of this step if the party crashes in the middle of it. If a step saves a field and then sends a
   * message, one such result has the field saved and the message unsent.
   */
  readonly torn?: readonly BehaviourReaction<State>[];
  /** This marks the result in `torn` in which the party has consumed the message, but has saved and sent nothing. */
  readonly leavesNoTrace?: true;
}

/** The state of one party, as properties and reports see it. */
export interface StateView {
  /** The dotted path of the state, such as `PREPARED.HOLD`. */
  readonly name: string;
  /** XState's state value. */
  readonly value: unknown;
  readonly context: Readonly<Record<string, unknown>>;
  /** Only a party that keeps track of its own crashes sets this. */
  readonly isDown?: boolean;
  /** The machine has stopped with an error. */
  readonly hasFailed?: boolean;
  /**
   * The engine sorts Sets, Maps and keys, so one state stands for all their orders. This gives the context in other
   * orders, to test that a property does not depend on the order.
   */
  readonly reordered?: () => readonly StateView['context'][];
  /**
   * `context` is a frozen copy. This gives the context with the objects that the machine itself has made, to test that
   * a property does not depend on their identity.
   */
  readonly originals?: () => StateView['context'];
  /**
   * If a crash can interrupt a party's initial entry actions, they are a step of their own. Until that step, this gives
   * the state after it, which properties see instead unless the party is down.
   */
  readonly started?: () => StateView;
  hasTag(tag: string): boolean;
  matches(state: unknown): boolean;
}

/** How one party behaves, as pure functions. The engine calls each once for a state and an event, and caches that. */
export interface Behaviour<State = unknown> {
  start(): BehaviourReaction<State>;
  /** Returns undefined if the state does not take the event. */
  react(state: State, event: PartyEvent): BehaviourReaction<State> | undefined;
  /** Whether a message must wait for another state. Without this method, none does. */
  defers?(state: State, event: PartyEvent): boolean;
  /** Returns what is left after a crash, which also ends all timers. Without this method, the state stays. */
  crash?(state: State): BehaviourReaction<State>;
  restart?(state: State): BehaviourReaction<State>;
  /** Equal states, and only those, have equal keys. */
  key(state: State): string;
  view(state: State): StateView;
  /** The state with ids of parties replaced, for symmetry. Absent if states contain none. */
  renamed?(state: State, names: ReadonlyMap<string, string>): State;
  /** The transition table whose state numbers are the states, if there is one. HTML reports draw it. */
  readonly table?: MachineTable;
  /** A sample of the steps so far that run the author's code. They are repeated, to test that this code is pure. */
  computed?(): ComputedMachine;
  /** The states and transitions by name, each with whether a reaction so far has reached it. */
  coverage?(): Readonly<Record<'states' | 'transitions', ReadonlyMap<string, boolean>>>;
}

/**
 * What it means if a party stays in a state for ever. `idle`: it is a server between two requests. `unknown`: its
 * machine has no states that tell.
 */
export type RestingStatus = 'finished' | 'idle' | 'waiting' | 'unknown';

/** Tells a party that may stay in its state for ever from one that is in a deadlock. */
export interface DeadlockCriteria {
  restOf(view: StateView): RestingStatus;
  /** False if `restOf` is always `unknown`. */
  readonly isKnown: boolean;
  /** Where this holds, the party has finished, whatever `restOf` says. */
  readonly isProper?: PartyCondition;
}

export interface ModelledParty {
  /** `acceptor 2`, or the name of the role if it has one party. */
  readonly id: string;
  readonly role: string;
  readonly behaviour: Behaviour;
  /** The party writes its own lines to the trace, by `observe`. Otherwise the engine writes one for each step. */
  readonly speaks?: true;
  /** The id of a party on the same computer. No network partition separates the two. */
  readonly host?: string;
  /** A message that it does not take waits for a state that does. */
  readonly letsMessagesWait?: boolean;
  /** The party only watches the others, and has no influence on a run. Observers come last in `Model.parties`. */
  readonly isObserver?: true;
  /** Says in which states the party may stay for ever, for the check of deadlocks. */
  readonly ends?: DeadlockCriteria;
}

export interface PartyView extends StateView {
  readonly id: string;
  /** False from a crash to the restart. */
  readonly isUp: boolean;
}

/** The global state that a condition sees: the parties of each role. */
export type GlobalStateView = Readonly<Record<string, readonly PartyView[]>>;
export type StateCondition = (world: GlobalStateView) => boolean;

/** The party to which something is about to happen. `index`: its place in its role, from 0. */
export interface Self extends PartyView {
  readonly index: number;
}
export type PartyCondition = (world: GlobalStateView, self: Self) => boolean;

/**
 * An event that no party sends, such as a crash or a spontaneous vote. It may happen at any moment at which its party
 * is up and takes the event.
 */
export interface InternalEvent {
  readonly name: string;
  readonly party: string;
  /** `crash`: the party goes down and restarts later. `stop`: it stays down. */
  readonly what: PartyEvent | 'crash' | 'stop';
  /**
   * If this is a fault, its index in `Model.faults`. A fault never has to happen. Any other event does, if it stays
   * possible.
   */
  readonly fault?: number;
  readonly when?: PartyCondition;
  /** In a simulated run: the ms that an event waits once it is possible. */
  readonly after?: number;
  /**
   * The invoked promise that this event resolves or rejects. One of the events that end a promise has to come, but no
   * particular one. The promise may take any time, so even on a `timely` network timers may fire first.
   */
  readonly ends?: string;
}

export interface ModelFault {
  readonly name: string;
  /** How often it may happen in one run, at all parties together. Absent: any number of times. */
  readonly times?: number;
}

export interface ModelNetwork {
  readonly order: 'none' | 'fifo';
  readonly loses: boolean;
  /** On a FIFO link only the newest message that has arrived may arrive again. */
  readonly repeats: boolean;
  /** On a FIFO link that repeats, older messages may too. */
  readonly redelivers?: boolean;
  /** A timer fires only when no message can arrive and nothing is about to happen by itself. */
  readonly timely: boolean;
  /**
   * A search allows at most this many equal messages in flight, or this many messages on one FIFO link. A sender of one
   * more message has to wait for room, or the message is dropped.
   */
  readonly capacity: number;
  /**
   * The capacity is the default, and not a bound that the user has chosen. So if a search reaches the capacity, further
   * searches try larger ones, and the seeded runs that cross-check the search have no such limit.
   */
  readonly isCapacityAssumed?: boolean;
  /** How often the parties may be split into two sides. */
  readonly partitions: number;
}

/** The default of `capacity`. */
export const defaultNetworkCapacity = (order: ModelNetwork['order']): number => (order === 'fifo' ? 4 : 2);

/** Without an order there is no older message, so `redelivers` means the same as `repeats`. */
export const repeatsOf = (
  order: ModelNetwork['order'],
  repeats: boolean,
  redelivers = false,
): Pick<ModelNetwork, 'repeats' | 'redelivers'> => ({
  repeats: repeats || redelivers,
  ...(redelivers && order === 'fifo' && { redelivers }),
});

/** A property to check. `rule` says it in a sentence, and `within` is a deadline in ms. */
export type ModelProperty = {
  readonly id: string;
  readonly rule: string;
  /** The id of the observer whose tag it is about. */
  readonly observer?: string;
  /**
   * The property counts as exercised only once the machine of that observer has received a message or a step to watch.
   */
  readonly needsEvent?: boolean;
} & (
  | { readonly kind: 'always' | 'sometimes'; readonly holds: StateCondition }
  | {
      readonly kind: 'leadsTo';
      readonly from: StateCondition;
      readonly holds: StateCondition;
      readonly within?: number;
    }
);

/**
 * One of several interchangeable units, for the symmetry reduction. It is usually one party. In the built-in two-phase
 * commit it is a child together with the coordinator's machine for that child, and `child` is the index of that child.
 */
export interface SymmetryUnit {
  readonly parties: readonly string[];
  readonly child?: number;
}

/** A message takes from 0 to `latency` ms, and a timer is short or long by up to the share `drift`. */
export interface Time {
  readonly latency: number;
  readonly drift: number;
}

/** A handler that no step has triggered. */
export interface UntriggeredHandler {
  readonly role: string;
  /** The state and the event, as in `waiting on ACCEPT`. */
  readonly name: string;
  readonly event: string;
  /** What the author has forgotten, if its event never occurs at all. */
  readonly mistake: string | undefined;
}

export interface Model {
  readonly name: string;
  readonly parties: readonly ModelledParty[];
  /** The events that no party sends. */
  readonly happenings: readonly InternalEvent[];
  readonly faults: readonly ModelFault[];
  readonly network: ModelNetwork;
  /** A bound: states in which this is false are not explored, and a simulated run ends there. */
  readonly within?: StateCondition;
  /** The properties to check. */
  readonly claims: readonly ModelProperty[];
  /** Each list has units that are interchangeable. The engine tests that they are. */
  readonly symmetric: readonly (readonly SymmetryUnit[])[];
  /** The timers whose firing a simulation counts like a fault, so that it notices if one never fires in any run. */
  readonly countedTimers?: readonly string[];
  /** If this is absent, nothing is assumed about delays. */
  readonly time?: Time;
  /** Makes a new model of the same definition. `keepsOrder` says whether the order of Sets, Maps and keys counts. */
  readonly remade?: (keepsOrder: boolean) => Model;
  /** What the steps so far have shown that a verdict does not cover. */
  readonly warnings?: () => readonly ModelNote[];
  /** The handlers that no step so far has triggered, except those that the author has listed as `unreachable`. */
  readonly idleHandlers?: () => readonly UntriggeredHandler[];
  /** The same system with one more fault each. A model is undefined if the system is refused under that fault. */
  readonly withFurtherFaults?: () => readonly { readonly fault: string; readonly model: () => Model | undefined }[];
  /** The same system, in which the events of these handlers may come at any time. Undefined if that one is refused. */
  readonly withEventsOf?: (handlers: readonly UntriggeredHandler[]) => Model | undefined;
  /** The strings and numbers in the author's definition. They serve as trial values when a condition is tested. */
  readonly literals?: () => readonly unknown[];
  /**
   * Explains a mistake in any of the author's conditions that the steps so far have shown, or returns undefined. For
   * example, a condition tests for a state that every step leaves again at once, or reads a field that no step assigns.
   * `isPartial` says that only some schedules were seen, so that a step may yet end in such a state.
   */
  readonly blindSpot?: (isPartial?: boolean) => string | undefined;
}

/** The author's mistake, found while the system runs. The message names role, state and event, and what to do. */
export class SystemRefused extends MachineRefused {}

/** A party has more states, or there are more messages, than a system within its bounds is taken to have. */
export class GrowsWithoutEnd extends SystemRefused {}

/**
 * Parties that are declared symmetric are not fully interchangeable, for example because an observer tells them apart,
 * or because a step sends to them in an order that matters. The search then starts again without symmetry, and warns.
 */
export class PartlySymmetric extends SystemRefused {}

/** States that differ only in the order of a Set, a Map or keys were taken for one, and some code tells them apart. */
export class OrderMatters extends SystemRefused {
  constructor(where: string) {
    super(
      `${where}: this depends on the order of a Set, a Map or keys: sort them there, or give the system or draft \`ordered: true\``,
    );
  }
}

/** The names of the parties of a role. */
export const partyIdsOfRole = (role: string, { count }: { readonly count?: number | undefined }): readonly string[] =>
  count === undefined ? [role] : Array.from({ length: count }, (_, index) => `${role} ${index + 1}`);
