/** What a built-in party of the open engine keeps, what can happen to it, and how it is joined to the others. */
import type { Fold } from '../../../model/composite/coordinator.ts';
import type { MachineKind } from '../../../model/composite/machines.ts';
import type { PromiseStatus } from '../../../model/composite/promise-status.ts';
import type { ChartState } from '../../../model/machine/chart-states.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import type { Group, LogAccess, LogReply, Message } from '../../../model/outputs.ts';
import type { PartyEvent, PartyOutput } from '../../../model/system/model.ts';
import type { Assembly, Outcome, Spontaneous } from '../../../sims/model-checker/assembly.ts';
import type { Futures, Inbox } from './inbox.ts';
import type { Steps } from './steps.ts';

/** `request`: it has not reached the log. `sent`: the log, or its client, owes the answer. */
export interface Pending {
  readonly access: LogAccess;
  readonly stage: 'request' | 'sent' | 'write' | 'reply';
  readonly reply?: LogReply;
  readonly outcome?: Outcome;
}

export interface State {
  readonly chart: ChartState;
  readonly waiting: readonly number[];
  readonly pending: Pending | null;
  readonly isDown: boolean;
  /** Of a child. */
  readonly promise: PromiseStatus;
  /** What has happened to it for good: `started`, `revoked`, `stopped`, `gone`. */
  readonly marks: readonly string[];
  /** Of a head: the group and the tags of each leg, sorted. */
  readonly legs: readonly string[];
  /** Of a leg: how often its coordinator has crashed, if that matters. */
  readonly crashes: number;
  /** Of the operator: the child that its last act is about. */
  readonly about: string | null;
}

/** The events of a party that are not its chart's. Their types begin with `$`. */
export type Stimulus =
  | { readonly type: '$take'; readonly event: EventObject; readonly isOrder?: true }
  | {
      readonly type: '$happen';
      readonly what: Pick<Spontaneous, 'event' | 'eventOnceRevoked' | 'effect'>;
      readonly about?: string;
    }
  | { readonly type: '$mark'; readonly mark: 'gone' | 'revoked' }
  /** A message between a leg and its child that has a field `from`, which would look like the name of a sender. */
  | { readonly type: '$arrive'; readonly message: Message }
  /** For a leg: its coordinator has crashed, or restarts. */
  | { readonly type: '$host'; readonly isDown: boolean }
  | { readonly type: '$timer'; readonly timer: string }
  | { readonly type: '$deliver'; readonly message: number; readonly hearing: number }
  | { readonly type: '$lose'; readonly message: number }
  | { readonly type: '$access'; readonly access: LogAccess; readonly outcome: Outcome; readonly way: number }
  | { readonly type: '$go on' }
  | { readonly type: '$answer'; readonly reply: LogReply | 'later'; readonly isAtOnce?: true }
  | { readonly type: typeof ANSWER; readonly value: string }
  | { readonly type: '$tags'; readonly before: string; readonly after: string; readonly isOrder: boolean }
  | { readonly type: '$settle'; readonly depth: number };

export interface PartyWiring {
  readonly kind: Exclude<MachineKind, 'log'>;
  readonly id: string;
  readonly steps: Steps;
  /** The other charts of its role, whose names a property may use too. */
  readonly siblings: readonly Steps[];
  /** How observations name it. */
  readonly party: string | undefined;
  readonly group: Group;
  /** The place of a child in the act, by the id of the child or of its leg. */
  readonly placeOf: (id: string) => number | undefined;
  /** Where `send` goes: from a leg to its child, from a child to its legs. `inbox` is theirs. */
  readonly link: { readonly to: readonly string[]; readonly inbox: Inbox } | undefined;
  readonly inbox: Inbox | undefined;
  /** Undefined if no message may be forgotten. */
  readonly futures: (crashes: number) => Futures | undefined;
  readonly head: string;
  readonly legs: readonly { readonly id: string; readonly group: Group; readonly text: string }[];
  readonly folds: readonly Fold[];
  readonly toldTo: (order: string) => readonly Group[];
  readonly timers: ReadonlyMap<string, number>;
  /** Outputs for a message that names its receiver. */
  readonly addressed: (to: string, event: PartyEvent) => readonly PartyOutput[];
  /** Whether an access has only one way to go, so that it needs no step of its own. */
  readonly isAtOnce: (access: LogAccess) => boolean;
  readonly client: string | undefined;
  readonly isSplit: boolean;
  /** As `Assembly.edited`. */
  readonly edited: NonNullable<Assembly['edited']>;
  /** Of a child whose chart is a draft's own: it gets a retry as the first message, so it must treat the two alike. */
  readonly checksRetries: boolean;
  /** Up to how many crashes of its coordinator a leg counts. */
  readonly countsCrashes: number;
  /** `search`: a message stays. `ends`: the same, and one that is never taken is still observed. `run`: it is used up. */
  readonly mode: 'search' | 'ends' | 'run';
}

export const LOG = 'log';

export const call = (to: string, event: object): PartyOutput => ({
  type: 'send',
  to,
  event: event as PartyEvent,
  isCall: true,
});
export const unknownOf = ({ operation }: LogAccess): LogReply =>
  operation === 'read' ? 'READ.unknown' : 'CAS.unknown';
export const legText = (group: Group, { tags }: ChartState): string => [group, ...[...tags].sort()].join('|');

/** What a client of the log is told when its caller has stopped waiting. */
export const ABANDONED = 'the end of its caller';
/** What a client of the log has found. Schedules show it, so it has words for a name. */
export const ANSWER = 'the answer';
