/**
 * The types and helpers with which a user defines a protocol: a coordinator, its memory of each participant, and the participants, each as a small
 * XState chart, with the events that happen by themselves and the properties. A file exports one as its default, and `sim`, `verify`, `replay` and
 * `mutate` take it. The wrappers around the helpers only detect surplus arguments. `definition-schema.ts` must agree with the types.
 */
import {
  refusingSurplusArguments,
  warningOfSurplusData,
  warningOfSurplusStrings,
} from '../../../../model/machine/surplus.ts';
import type { Part } from './parts.ts';

/** An output of a chart: a message, an order to the memories, or the start or stop of a timer. */
export interface Action {
  readonly type: string;
  readonly params: Readonly<Record<string, unknown>>;
}

export interface Transition {
  readonly target?: string;
  readonly actions?: Action | readonly Action[];
}

/** A state as XState has it. Tags are what properties and conditions look for. */
export interface ChartState {
  readonly tags?: string | readonly string[];
  readonly entry?: Action | readonly Action[];
  readonly exit?: Action | readonly Action[];
  readonly on?: Readonly<Record<string, string | Transition | readonly Transition[]>>;
  readonly initial?: string;
  readonly states?: Readonly<Record<string, ChartState>>;
}

export interface Chart extends ChartState {
  readonly initial: string;
  readonly states: Readonly<Record<string, ChartState>>;
}

/** Something that is true of the states of a protocol at one moment. */
export type Condition = { readonly of: 'coordinator'; readonly tag: string } | OfParticipants;

/** Counts participants that are in a state with this tag, or whose `memory` is in one. */
export type OfParticipants =
  | { readonly of: 'every' | 'some' | 'no'; readonly tag: string }
  | { readonly of: 'at least'; readonly least: number; readonly tag: string };

/** An event that no party sends. It may happen at any moment at which its chart does not ignore it. */
export interface ProtocolEvent {
  /** The name that `replay --full` shows, and that `verify` uses for a protocol that goes on for ever. */
  readonly name: string;
  readonly to: Part;
  readonly event: string;
  /** The event waits for this condition, or for all of these together. */
  readonly when?: OfParticipants | readonly OfParticipants[];
  /** `when` is meant to read the state of another party, as a failure detector does. */
  readonly readsOthers?: true;
  /** In a simulated run, the ms that the event waits once it is possible. The default is 20. Faults and `verify` do not wait. */
  readonly after?: number;
}

/** What must hold of a protocol, as conditions: something that is never true, or something that is true in the end. */
export type ProtocolProperty = {
  readonly id: string;
  /** The rule in one sentence. */
  readonly rule: string;
} & (
  | {
      /** These never hold at the same moment. The property counts as exercised once the first of them holds. */
      readonly never: readonly Condition[];
    }
  | {
      /** All of these hold once nothing more happens. */
      readonly finally: readonly Condition[];
    }
);

export interface ProtocolDefinition {
  /** The version of the format of protocol files. The default is 1. */
  readonly version?: 1;
  readonly name: string;
  /** How many participants there are unless `--children` says otherwise. */
  readonly participants: number;
  /** What schedules and pages call the parties. Absent: "coordinator", "participant 1", and so on. */
  readonly names?: { readonly coordinator?: string; readonly participants?: readonly string[] };
  readonly coordinator: Chart;
  readonly memory: Chart;
  readonly participant: Chart;
  /** What happens if nothing goes wrong. */
  readonly events: readonly ProtocolEvent[];
  /** The faults that may happen too. `verify` tries all of them, and a simulated run has some. */
  readonly faults?: readonly ProtocolEvent[];
  /** If set, messages may get lost, so that only a retry brings them through. Otherwise each one eventually arrives. */
  readonly losesMessages?: true;
  /** Timers of the coordinator and of participants, each with the ms after which its event `TIMER.name` arrives. */
  readonly timers?: Readonly<Record<string, number>>;
  /** The events whose handlers are never triggered on purpose, by chart, as in `{ participant: ['TIMER.ttl'] }`. */
  readonly unreachable?: { readonly [Chart in Part]?: readonly string[] };
  readonly properties: readonly ProtocolProperty[];
}

/**
 * Defines a protocol of one coordinator and any number of equal participants, which `finality prove` can prove for every number.
 * `memory` is what the coordinator remembers of one participant. `examples/protocols/two-phase-commit.ts` is a larger example.
 *
 * @example
 * export default defineProtocol({
 *   name: 'announcement',
 *   participants: 2,
 *   coordinator: { initial: 'open', states: { open: { on: { COMMIT: { target: 'decided', actions: tell('COMMIT') } } }, decided: {} } },
 *   memory: { initial: 'known', states: { known: { on: { COMMIT: { actions: send('commit') } } } } },
 *   participant: { initial: 'waiting', states: { waiting: { on: { commit: 'committed' } }, committed: { tags: 'done' } } },
 *   events: [{ name: 'the coordinator commits', to: 'coordinator', event: 'COMMIT' }],
 *   properties: [{ id: 'END', rule: 'in the end every participant has committed', finally: [every('done')] }],
 * });
 */
export const defineProtocol = refusingSurplusArguments(
  'defineProtocol',
  (definition: ProtocolDefinition): ProtocolDefinition => definition,
);

/** Sends a message from a memory to its participant, or back. It arrives as an event of that name. */
export const send = warningOfSurplusData(
  'send',
  (message: string): Action => ({ type: 'send', params: { message: { type: message } } }),
);
/** Gives an event from the coordinator to its memory of each participant, at once. */
export const tell = warningOfSurplusData('tell', (order: string): Action => ({ type: 'tell', params: { order } }));
export const startTimer = warningOfSurplusData(
  'startTimer',
  (timer: string): Action => ({ type: 'arm', params: { timer, mode: 'start' } }),
);
export const stopTimer = warningOfSurplusData(
  'stopTimer',
  (timer: string): Action => ({ type: 'disarm', params: { timer } }),
);

export const coordinatorIs = warningOfSurplusStrings(
  'coordinatorIs',
  (tag: string): Condition => ({ of: 'coordinator', tag }),
);
export const every = warningOfSurplusStrings('every', (tag: string) => ({ of: 'every', tag }) as const);
export const some = warningOfSurplusStrings('some', (tag: string) => ({ of: 'some', tag }) as const);
export const no = warningOfSurplusStrings('no', (tag: string) => ({ of: 'no', tag }) as const);
/** Holds if at least this many participants have the tag, as for a quorum. */
export const atLeast = warningOfSurplusStrings(
  'atLeast',
  (least: number, tag: string) => ({ of: 'at least', least, tag }) as const,
);
