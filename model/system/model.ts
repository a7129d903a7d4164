/**
 * A system of any shape as the open engine takes it: parties that react to events, a network, what happens by itself,
 * and conditions. `defineSystem`, `defineProtocol` and drafts are all translated to this.
 */
import type { ComputedMachine } from '../machine/hidden-state.ts';
import { MachineRefused, type MachineTable } from '../machine/table.ts';
import type { Role } from '../names.ts';
import type { ObservationBody } from '../observation.ts';

/** Plain data. A message from a machine has the id of its sender in `from`. */
export interface PartyEvent {
  readonly type: string;
  readonly [field: string]: unknown;
}

/** An observation for the monitors and the trace. `child`: the place in `Judging.children` of the one it is about. */
export interface Said {
  readonly role: Role;
  readonly party?: string;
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
       * It is a timer of XState: if it runs already, both starts fire. Such timers fire in the order of their lengths if one
       * step starts them.
       */
      readonly stacks?: true;
      /** `timer` is only what reports call it, so no `disarm` reaches it. */
      readonly isNameless?: true;
    }
  | { readonly type: 'disarm'; readonly timer: string }
  | ({ readonly type: 'observe' } & Said);

export interface Reaction<State> {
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
  /** What a crash inside the step may leave, with the messages that have gone out. */
  readonly torn?: readonly Reaction<State>[];
  /** Of the last in `torn`: the message is used up, and the party is as a crash before the step would have left it. */
  readonly leavesNoTrace?: true;
}

/** What conditions and schedules see of a state. */
export interface StateView {
  /** `PREPARED.HOLD` */
  readonly name: string;
  readonly value: unknown;
  readonly context: Readonly<Record<string, unknown>>;
  /** For a party that keeps track of its own crashes. */
  readonly isDown?: boolean;
  /** The machine has stopped with an error. */
  readonly hasFailed?: boolean;
  /** The context in other orders of its Sets and keys, if it stands for such. */
  readonly reordered?: () => readonly StateView['context'][];
  /** The context with the objects that the machine itself has made, if it has objects. */
  readonly originals?: () => StateView['context'];
  /** While its start is still to come: what conditions see instead, unless it is down. */
  readonly started?: () => StateView;
  hasTag(tag: string): boolean;
  matches(state: unknown): boolean;
}

/** Pure functions. The engine calls each once for a state and an event, and keeps the answer. */
export interface Behaviour<State = unknown> {
  start(): Reaction<State>;
  /** Undefined if the state does not take the event. */
  react(state: State, event: PartyEvent): Reaction<State> | undefined;
  /** Whether a message waits for another state. Absent: none does. */
  defers?(state: State, event: PartyEvent): boolean;
  /** What is left after a crash, which also ends all timers. Absent: the state stays. */
  crash?(state: State): Reaction<State>;
  restart?(state: State): Reaction<State>;
  /** Equal states, and only those, have equal keys. */
  key(state: State): string;
  view(state: State): StateView;
  /** The state with ids of parties replaced, for symmetry. Absent if states contain none. */
  renamed?(state: State, names: ReadonlyMap<string, string>): State;
  /** If the states are the numbers of this table, pages draw its chart. */
  readonly table?: MachineTable;
  /** A sample of its reactions so far, if they run code of the author. */
  computed?(): ComputedMachine;
  /** Its states and transitions by name, each with whether a reaction so far has come to it. */
  coverage?(): Readonly<Record<'states' | 'transitions', ReadonlyMap<string, boolean>>>;
}

/**
 * What it means if a party stays in a state for ever. `idle`: it is a server between two requests. `unknown`: its machine has no
 * states that tell.
 */
export type Rest = 'finished' | 'idle' | 'waiting' | 'unknown';

export interface Ends {
  restOf(view: StateView): Rest;
  /** False if `restOf` is always `unknown`. */
  readonly isKnown: boolean;
  /** Where this holds, the party has finished, whatever `restOf` says. */
  readonly isProper?: PartyCondition;
}

export interface Party {
  /** `acceptor 2`, or the name of the role if it has one party. */
  readonly id: string;
  readonly role: string;
  readonly behaviour: Behaviour;
  /** The party tells of itself by `observe`. Absent: the engine writes a line for each of its steps. */
  readonly speaks?: true;
  /** The party on whose machine it runs, so that no partition parts them. */
  readonly host?: string;
  /** A message that it does not take waits for a state that does. */
  readonly letsMessagesWait?: boolean;
  /** It only gets calls, and changes no run. Observers stand behind all other parties. */
  readonly isObserver?: true;
  /** For the check of deadlocks. */
  readonly ends?: Ends;
}

export interface PartyView extends StateView {
  readonly id: string;
  /** False from a crash to the restart. */
  readonly isUp: boolean;
}

/** The parties by role. */
export type World = Readonly<Record<string, readonly PartyView[]>>;
export type Condition = (world: World) => boolean;

/** The party to which something is about to happen. `index`: its place in its role, from 0. */
export interface Self extends PartyView {
  readonly index: number;
}
export type PartyCondition = (world: World, self: Self) => boolean;

/** Something that may happen to a party at any moment at which it is up and takes the event. */
export interface Happening {
  readonly name: string;
  readonly party: string;
  /** `crash`: the party goes down and restarts later. `stop`: it stays down. */
  readonly what: PartyEvent | 'crash' | 'stop';
  /** Its place in `Model.faults`. A fault never has to happen; anything else does, if it stays possible. */
  readonly fault?: number;
  readonly when?: PartyCondition;
  /** In a simulated run: the ms that an event waits once it is possible. */
  readonly after?: number;
  /** The invoked promise that it ends. A promise has to end, but in no particular way, and not before any timer. */
  readonly ends?: string;
}

export interface Fault {
  readonly name: string;
  /** How often it may strike in one run, at all parties together. Absent: any number of times. */
  readonly times?: number;
}

export interface Network {
  readonly order: 'none' | 'fifo';
  readonly loses: boolean;
  /** On a FIFO link only the newest message that has arrived may arrive again. */
  readonly repeats: boolean;
  /** On a FIFO link that repeats, older messages may too. */
  readonly redelivers?: boolean;
  /** A timer fires only when no message can arrive and nothing is about to happen by itself. */
  readonly timely: boolean;
  /** A search lets a sender wait at so many equal messages in flight, or so many on a FIFO link. */
  readonly capacity: number;
  /** The user has not chosen the capacity, so no verdict may rest on it. */
  readonly isCapacityAssumed?: boolean;
  /** How often the parties may be split into two sides. */
  readonly partitions: number;
}

export const usualCapacity = (order: Network['order']): number => (order === 'fifo' ? 4 : 2);

/** Without an order there is no older message, so `redelivers` means the same as `repeats`. */
export const repeatsOf = (
  order: Network['order'],
  repeats: boolean,
  redelivers = false,
): Pick<Network, 'repeats' | 'redelivers'> => ({
  repeats: repeats || redelivers,
  ...(redelivers && order === 'fifo' && { redelivers }),
});

export type Claim = {
  readonly id: string;
  readonly rule: string;
  /** The id of the observer whose tag it is about. */
  readonly observer?: string;
  /** It is not exercised until that observer has been told an event. */
  readonly needsEvent?: boolean;
} & (
  | { readonly kind: 'always' | 'sometimes'; readonly holds: Condition }
  | { readonly kind: 'leadsTo'; readonly from: Condition; readonly holds: Condition; readonly within?: number }
);

/** Parties that can change places together: a child and its leg. `child`: as in `Said`. */
export interface Member {
  readonly parties: readonly string[];
  readonly child?: number;
}

/** A message takes from 0 to `latency` ms, and a timer is short or long by up to the share `drift`. */
export interface Time {
  readonly latency: number;
  readonly drift: number;
}

/** A handler that no step has triggered. */
export interface IdleHandler {
  readonly role: string;
  /** `waiting on ACCEPT` */
  readonly name: string;
  readonly event: string;
  /** What the author has forgotten, if its event never occurs at all. */
  readonly mistake: string | undefined;
}

export interface Model {
  readonly name: string;
  readonly parties: readonly Party[];
  readonly happenings: readonly Happening[];
  readonly faults: readonly Fault[];
  readonly network: Network;
  /** States outside it are not explored, and a simulated run ends there. */
  readonly within?: Condition;
  readonly claims: readonly Claim[];
  /** Lists of members that are interchangeable. The engine tests that they are. */
  readonly symmetric: readonly (readonly Member[])[];
  /** Timers that a campaign must see fire. */
  readonly countedTimers?: readonly string[];
  /** Absent: nothing is assumed of delays. */
  readonly time?: Time;
  /** A new model of the same definition, with or without the order of Sets and keys. */
  readonly remade?: (keepsOrder: boolean) => Model;
  /** What the steps so far have shown that a verdict does not cover. */
  readonly warnings?: () => readonly string[];
  /** Going by the steps so far, and without those that the author has marked. */
  readonly idleHandlers?: () => readonly IdleHandler[];
  /** The same system with one more fault each. A model is undefined if the system is refused under that fault. */
  readonly withFurtherFaults?: () => readonly { readonly fault: string; readonly model: () => Model | undefined }[];
  /** The same system, in which the events of these handlers may come at any time. Undefined if that one is refused. */
  readonly withEventsOf?: (handlers: readonly IdleHandler[]) => Model | undefined;
  /** The texts and numbers that the author has written. */
  readonly literals?: () => readonly unknown[];
  /** Why a condition cannot see what it asks for, going by the steps so far. `isPartial`: there may be other steps. */
  readonly blindSpot?: (isPartial?: boolean) => string | undefined;
}

/** The author's mistake, found while the system runs. The message names role, state and event, and what to do. */
export class SystemRefused extends MachineRefused {}

/** A party has more states, or there are more messages, than a system within its bounds is taken to have. */
export class GrowsWithoutEnd extends SystemRefused {}

/** Parties that are declared symmetric differ in a way that only a search without symmetry covers. */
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
export const idsOf = (role: string, { count }: { readonly count?: number | undefined }): readonly string[] =>
  count === undefined ? [role] : Array.from({ length: count }, (_, index) => `${role} ${index + 1}`);
