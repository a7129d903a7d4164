/**
 * A protocol of one's own: a coordinator, what it remembers of each participant, and the participants, each as a small XState chart; what
 * happens by itself; and what must never be true. A file exports one as its default, and `sim`, `verify`, `replay` and `mutate` take it.
 */
import { warningOfSurplusData, warningOfSurplusStrings, withoutSurplus } from '../../../../model/machine/surplus.ts';
import type { Part } from './parts.ts';

/** An output of a chart: a message, an order, an alarm clock. */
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

/** What may happen at any moment in which the chart does not ignore the event. */
export interface Happening {
  /** For people: `replay --full` shows it, and what `verify` says of a protocol that goes on for ever. */
  readonly name: string;
  readonly to: Part;
  readonly event: string;
  /** It waits for this, or for all of these together. */
  readonly when?: OfParticipants | readonly OfParticipants[];
  /** `when` is meant to read the state of another party, as a failure detector does. */
  readonly readsOthers?: true;
  /** Of an event in a simulated run: the ms that it waits once it is possible; absent: 20. Mishaps and `verify` do not wait. */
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
  /** Of the format of protocol files; absent means 1. */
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
  readonly events: readonly Happening[];
  /** What may happen beside it. `verify` lets all of them happen; a simulated run has some of them. */
  readonly faults?: readonly Happening[];
  /** Messages may get lost, so that only a repeat brings them through. Absent: each one arrives in the end. */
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
export const defineProtocol = withoutSurplus(
  'defineProtocol',
  (definition: ProtocolDefinition): ProtocolDefinition => definition,
);

/** A message to the other side: from what is remembered of a participant to the participant, or back. It arrives as an event of that name. */
export const send = warningOfSurplusData(
  'send',
  (message: string): Action => ({ type: 'send', params: { message: { type: message } } }),
);
/** From the coordinator to what it remembers of each participant, at once. */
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
/** A quorum: so many participants or more. */
export const atLeast = warningOfSurplusStrings(
  'atLeast',
  (least: number, tag: string) => ({ of: 'at least', least, tag }) as const,
);
