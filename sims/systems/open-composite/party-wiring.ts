/**
 * Declares the state and the internal events of a built-in party (head, leg, child or operator), and the `PartyWiring` by which `model.ts` connects
 * it to the others. `party.ts` implements the behaviour.
 */
import type { Fold } from '../../../model/composite/coordinator.ts';
import type { MachineKind } from '../../../model/composite/machines.ts';
import type { PromiseStatus } from '../../../model/composite/promise-status.ts';
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { ChildGroup, CompositeMessage, LogAccess, LogReply } from '../../../model/outputs.ts';
import type { PartyEvent, PartyOutput } from '../../../model/system/model.ts';
import type { AccessOutcome, Assembly, SpontaneousEvent } from '../../model-checker/assembly.ts';
import type { FutureEffectsKey, Inbox } from './inbox.ts';
import type { ChartStepper } from './steps.ts';

/**
 * An access to the log that is under way. At `request` it has not reached the log, and at `sent` the log or its client has yet to answer. At `write`
 * the second half of a CAS is due, and at `reply` the answer is on its way back.
 */
export interface PendingLogAccess {
  readonly access: LogAccess;
  readonly stage: 'request' | 'sent' | 'write' | 'reply';
  readonly reply?: LogReply;
  readonly outcome?: AccessOutcome;
}

export interface BuiltInPartyState {
  readonly chart: ChartState;
  /** The numbers of the messages that wait in the party's inbox. */
  readonly waiting: readonly number[];
  readonly pending: PendingLogAccess | null;
  readonly isDown: boolean;
  /** For a child, how far its promise has got. */
  readonly promise: PromiseStatus;
  /** What has happened to the party permanently: `started`, `revoked`, `stopped` or `gone`. */
  readonly marks: readonly string[];
  /** For a head, the `legGroupAndTags` of each leg, sorted. */
  readonly legs: readonly string[];
  /** For a leg, how often its coordinator has crashed, up to `maxCountedCrashes`. */
  readonly crashes: number;
  /** For the operator, the child that its last act is about. */
  readonly about: string | null;
}

/**
 * The events of a party that are not its chart's. `$take` passes an event to the chart, and `$happen` is a spontaneous event or fault. `$tags` tells
 * a head that a leg has changed, and `$settle` lets the head check its folds. `$access`, `$go on` and `$answer` take an access to the log through its
 * stages.
 */
export type BuiltInPartyInput =
  | { readonly type: '$take'; readonly event: EventObject; readonly isOrder?: true }
  | {
      readonly type: '$happen';
      readonly what: Pick<SpontaneousEvent, 'event' | 'eventOnceRevoked' | 'effect'>;
      readonly about?: string;
    }
  | { readonly type: '$mark'; readonly mark: 'gone' | 'revoked' }
  /** Wraps a message between a leg and its child that has a field `from`, which would look like the name of a sender. */
  | { readonly type: '$arrive'; readonly message: CompositeMessage }
  /** Tells a leg that its coordinator has crashed, or restarts. */
  | { readonly type: '$host'; readonly isDown: boolean }
  | { readonly type: '$timer'; readonly timer: string }
  /** `hearing` is an index among the events as which the message may arrive. `way`, below, is the same for an access at the log. */
  | { readonly type: '$deliver'; readonly message: number; readonly hearing: number }
  | { readonly type: '$lose'; readonly message: number }
  | { readonly type: '$access'; readonly access: LogAccess; readonly outcome: AccessOutcome; readonly way: number }
  | { readonly type: '$go on' }
  | { readonly type: '$answer'; readonly reply: LogReply | 'later'; readonly isAtOnce?: true }
  | { readonly type: typeof ANSWER; readonly value: string }
  | { readonly type: '$tags'; readonly before: string; readonly after: string; readonly isOrder: boolean }
  | { readonly type: '$settle'; readonly depth: number };

export interface PartyWiring {
  readonly kind: Exclude<MachineKind, 'log'>;
  readonly id: string;
  readonly stepper: ChartStepper;
  /** The charts of all parties of its role, whose state names and tags a property may use too. */
  readonly siblings: readonly ChartStepper[];
  /** The party's name in observations. Only the parts of a second coordinator have one. */
  readonly party: string | undefined;
  readonly group: ChildGroup;
  /** Returns the index of a child in the act, given the id of the child or of its leg. */
  readonly childIndexOf: (id: string) => number | undefined;
  /** Where a plain `send` goes: from a leg to its child, and from a child to its legs. `inbox` is that of the receivers. */
  readonly link: { readonly to: readonly string[]; readonly inbox: Inbox } | undefined;
  readonly inbox: Inbox | undefined;
  /** Returns what decides whether a waiting message still matters, or undefined if no message may be dropped. */
  readonly futureEffectsKey: (crashes: number) => FutureEffectsKey | undefined;
  readonly head: string;
  readonly legs: readonly { readonly id: string; readonly group: ChildGroup; readonly text: string }[];
  /** The conditions on all legs that a head can wait for, such as "every child has voted yes". */
  readonly folds: readonly Fold[];
  /** Returns the groups of children whose legs get an order of the head. */
  readonly recipientsOf: (order: string) => readonly ChildGroup[];
  readonly timers: ReadonlyMap<string, number>;
  /** Returns the outputs for a message that names its receiver. */
  readonly addressed: (to: string, event: PartyEvent) => readonly PartyOutput[];
  /** Says whether an access has only one possible outcome, so that it needs no step of its own. */
  readonly needsNoStepOfItsOwn: (access: LogAccess) => boolean;
  /** The id of the party's log client, if the draft has that role. */
  readonly client: string | undefined;
  /** True if the request and the reply of an access are separate steps. */
  readonly splitsLogAccess: boolean;
  /** The kinds of chart that the draft's file has edited. */
  readonly edited: NonNullable<Assembly['edited']>;
  /** True for an edited child that gets a retry as if it were the first message. Its chart is then checked to treat the two alike. */
  readonly checksRetries: boolean;
  /** The most crashes of its coordinator that a leg counts. */
  readonly maxCountedCrashes: number;
  /** In `search` a delivered message stays in the inbox. So it does in `ends`, where one that is never taken is still observed. In a `run` it is used up. */
  readonly mode: 'search' | 'ends' | 'run';
}

export const LOG = 'log';

export const sameStepCall = (to: string, event: object): PartyOutput => ({
  type: 'send',
  to,
  event: event as PartyEvent,
  isCall: true,
});
export const unknownReplyTo = ({ operation }: LogAccess): LogReply =>
  operation === 'read' ? 'READ.unknown' : 'CAS.unknown';
export const legGroupAndTags = (group: ChildGroup, { tags }: ChartState): string =>
  [group, ...[...tags].sort()].join('|');

/** The type of the event that a log client gets when its caller has stopped waiting. */
export const ABANDONED = 'the end of its caller';
/** The type of the event with a log client's result. Schedules show it, so it is plain words. */
export const ANSWER = 'the answer';
