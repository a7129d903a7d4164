/** What a run records. The verdict and its explanation are pure functions of these events. */
import type { FaultName } from '../../../search/faults.ts';
import type { Kind } from '../database/statements.ts';
import type { Verb } from '../file/spec.ts';

/** Why the mock turns a request away. */
export type Failure =
  | 'declined'
  | 'not_found'
  | 'wrong_state'
  | 'already_exists'
  | 'key_reused'
  | 'key_in_use'
  | 'wrong_amount'
  | 'wrong_balance'
  | 'internal';

/** A call that no request or start is waiting for: it came after the answer, or from the command that repairs. */
export type Phase = 'background' | 'recover';

/** A hold, an effect that stands, or one that was voided or undone. */
export type State = 'held' | 'stands' | 'gone';

/** One thing in the world, such as a payment, gets a new state. */
export interface Change {
  readonly effect: string;
  /** The value of the field `same`: the order that it is for. */
  readonly subject: string;
  readonly id: string;
  readonly to: State;
  /** What this change holds, takes or gives back, if the file counts amounts. */
  readonly amount?: number | undefined;
  readonly currency?: string | undefined;
  /** Only a part is given back, so the thing keeps its state. */
  readonly isPart?: true;
}

/** What a caller can conclude from a reply. `busy`: not now; `unknown`: it may or may not have happened. */
export type Heard = 'ok' | 'refused' | 'busy' | 'unknown';

interface Timed {
  /** When it was recorded. Only the order of such times counts. What a verdict adds at the end has none. */
  at?: number;
}

/** Recorded when the request is let through, and completed when it is answered. */
export interface CallEvent extends Timed {
  readonly type: 'call';
  /** When the program sent it. It may have been held since. */
  sentAt?: number;
  /** When it was carried out. */
  doneAt?: number;
  /** When its answer passed the harness, or its connection broke. */
  endedAt?: number;
  /** Of a statement. `tables`: for Redis, its keys. */
  readonly access?: {
    readonly kind: Kind;
    readonly tables: readonly string[];
    readonly connection: number | undefined;
    readonly isInTransaction: boolean;
  };
  /** A request with another key or payload than the order's usual one. */
  readonly isVaried?: boolean;
  readonly from: string;
  readonly to: string;
  /** Method and path. */
  readonly label: string;
  readonly effect: string | null;
  readonly verb: Verb | null;
  readonly subject: string;
  readonly key: string | null;
  /** The header or field that looks like a key, if the request has none where the service takes it. */
  readonly otherKey?: string | undefined;
  readonly phase?: Phase | undefined;
  /** Counts the starts of the program. */
  readonly life: number;
  readonly fault: FaultName | null;
  changes: readonly Change[];
  /** The answer is the one that was stored under the key. */
  isReplay: boolean;
  heard: Heard;
  /** The reply in a few words; empty if the fault says it. */
  reply: string;
  failure?: Failure | undefined;
  /** A success that is not the last word: the provider has not decided yet, or its search is behind. */
  caveat?: 'undecided' | 'stale' | undefined;
  /** It only prepares a page, on which the customer pays after the program's answer. */
  readonly isPage?: boolean;
  /** It has found a lock taken, which never expires, or which the harness then lets expire. */
  lock?: 'lasts' | 'lapses';
  /** It goes to the program's database or Redis. */
  readonly isStatement?: true;
  /** The text of an answer, which a report shows only if it is untrue or was likely not understood. */
  text?: string;
  /** Of a server's answer that counts as a success only by its status: a digest of each thing that it says, with a sign for it. */
  shape?: ReadonlyMap<string, object>;
  /** Of a server's answer to the client. */
  status?: number;
  /** What that answer has named, if it is the success of a first request. */
  id?: string | undefined;
  /** The text and the Location of that answer, if it is done or pending. No report has it. */
  shown?: string;
  /** What the text of that answer mentions, if it is an error. */
  demands?: 'key' | 'signature' | undefined;
  readonly isQuoted?: boolean;
}

export type Event = Timed &
  (
    | CallEvent
    /** A request that was on its way has arrived, or one that was pending is decided. */
    | { readonly type: 'late'; readonly call: CallEvent; readonly changes: readonly Change[] }
    | {
        readonly type: 'note';
        readonly kind: 'crash' | 'restart' | 'other';
        readonly party: string;
        /** The job that begins here. */
        readonly job?: string;
        /** Of a step of the clock. */
        readonly passedMs?: number;
        readonly text: string;
      }
  );

export const PROGRAM = 'program';
export const CLIENT = 'client';
export const NO_REPLY = 'no reply';
export const HUNG_UP = 'the caller had hung up';

export const changesIn = (event: Event): readonly Change[] => (event.type === 'note' ? [] : event.changes);

export const callsIn = (events: readonly Event[]): readonly CallEvent[] =>
  events.filter((event) => event.type === 'call');

export const isDelivery = ({ from, to }: CallEvent): boolean => to === PROGRAM && from !== CLIENT;

/** Every repeat of a request whose error was stored gets that error, so no program can be asked to know its outcome. */
export const staysUnknown = (events: readonly Event[]): boolean =>
  callsIn(events).some(({ failure }) => failure === 'internal');

export function heardFrom(status: number): Heard {
  if (status >= 200 && status < 300) return 'ok';
  if ([408, 409, 423, 425, 429].includes(status)) return 'busy';
  return status >= 400 && status < 500 ? 'refused' : 'unknown';
}
