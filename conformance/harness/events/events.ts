/**
 * The events that a history records. There are three types:
 * - a `CallEvent` is a request to the program, or a call of the program to a provider or a database, with its response;
 * - a `LateEvent` is the moment at which an earlier call takes effect after all;
 * - a `NoteEvent` is anything else, such as a kill, a restart or a step of the clock.
 */

import type { FaultName } from '../../harness/search/faults.ts';
import type { Verb } from '../effects-file/spec.ts';
import type { Money } from './money.ts';

/** One value in a message. The name is empty for a part of a path, or an argument of a command. */
export type Field = readonly [name: string, value: string];

/**
 * The parties that every run may have. Providers and stores go by their names.
 * A request of the client or a webhook always goes `to` PROGRAM. With several services, its `receiver` says which one has got it.
 */
export const PROGRAM = 'program';
export const CLIENT = 'client';
export const CLOCK = 'clock';

/** The `reply` of a request to which no response came. */
export const NO_REPLY = 'no reply';
/** The `reply` of a call whose caller had closed the connection when the response was ready. */
export const HUNG_UP = 'the caller had hung up';

/** Why the mock of a provider has refused a call. */
export type ProviderFailure =
  | 'declined'
  | 'not_found'
  | 'wrong_state'
  | 'already_exists'
  | 'key_reused'
  | 'key_in_use'
  | 'wrong_amount'
  | 'wrong_balance'
  | 'internal';

/** A call that no request is waiting for was made in the background, or by the file's `recover` command. */
export type Phase = 'background' | 'recover';

/** The state of an effect, in the words of the effects file: it is held, it is applied (`stands`), or it is reverted (`gone`). */
export type EffectState = 'held' | 'stands' | 'gone';

/** One resource, such as a payment, gets a new state. It has an amount if the file counts amounts. */
export interface EffectChange extends Money {
  readonly effect: string;
  /** The order that the resource is for. */
  readonly subject: string;
  readonly id: string;
  readonly to: EffectState;
  /** Only a part is refunded, so the resource keeps its state. */
  readonly isPart?: true;
  /** The resource is what a partial capture has left of a hold, and so is no second effect. */
  readonly isRest?: true;
}

/** What a caller can conclude from a response. `busy` means "not now", and after `unknown` it may or may not have happened. */
export type CallOutcome = 'ok' | 'refused' | 'busy' | 'unknown';

/** `upkeep` is a statement that changes no data, such as `BEGIN`, or what a database driver or a connection pool sends on its own. */
export type StatementKind = 'upkeep' | 'read' | 'write' | 'commit';

/** What a statement does to one branch of a distributed transaction. */
export interface Branch {
  /** A digest of the branch's transaction id (xid). */
  readonly id: string;
  /** Only in XA: a digest of the part of its xid that all branches of its transaction share. */
  readonly transaction?: string;
  readonly step: 'start' | 'prepare' | 'commit' | 'rollback';
}

/**
 * What one service of a system sends to another, or exchanges with a broker. A `read` is a GET or a HEAD, and a `call` any other
 * request.
 */
export type MessageSort = 'read' | 'call' | 'publish' | 'deliver' | 'ack';

/** What a statement does to its database. */
export interface Access {
  readonly isRedis?: true;
  readonly kind: StatementKind;
  /** The tables that the statement names; for Redis, the keys. */
  readonly tables: readonly string[];
  /** The databases that those tables are in, if the server has several. Undefined for the first database. */
  readonly databases?: readonly string[] | undefined;
  readonly connection: number | undefined;
  readonly isInTransaction: boolean;
  readonly branch?: Branch;
  /** All that it writes, if it does nothing but add, change or remove items: it calls no function or script, and fires no trigger. */
  readonly plainWrites?: readonly PlainWrite[] | undefined;
}

export interface PlainWrite {
  /** A table, or the exact key in Redis. */
  readonly collection: string;
  /** `receives`: the item has been removed from another collection by the same command. `clears`: all items are removed. */
  readonly verb: 'adds' | 'receives' | 'changes' | 'removes' | 'clears';
}

/** What a database or Redis has responded to a statement. */
export interface StatementResponse {
  /** In a few words, for a report: `UPDATE 1`, `nil`, `error 23505`. Code reads the other fields. */
  readonly text: string;
  /**
   * - `ok`: the OK of MySQL, or the OK or 1 of Redis.
   * - `nothing`: the nil or 0 of Redis.
   * - `value`: the result of a SELECT, or any other value from Redis.
   * - `lost`: a fault kept the response from the program. Only `rowCount` and `wasError` are used then.
   */
  readonly kind: 'ok' | 'nothing' | 'value' | 'error' | 'lost' | 'other';
  /** How many rows were selected or changed, if the server says so. */
  readonly rowCount?: number;
  /** Its only value is null, 0 or false, as from a function that has found nothing to do. */
  readonly isBlank?: boolean;
  /** A digest of the first row that it has returned. */
  readonly firstRow?: string;
  /** The response that was lost was an error. */
  readonly wasError?: boolean;
}

/** Whether the database says that the statement has inserted, updated or deleted rows. */
export const reportsChangedRows = ({ kind, rowCount = 0 }: StatementResponse): boolean =>
  kind !== 'value' && rowCount > 0;

/** Whether the statement has given rows back. The database does not say what a write with such a response has changed, as with `RETURNING`. */
export const hasReturnedRows = ({ kind, rowCount, isBlank }: StatementResponse): boolean =>
  kind === 'value' && rowCount !== 0 && isBlank !== true;

/** Whether a call of the program could have got a fault. */
export interface Exposure {
  /** The id of its fault point. It has none if it came while the harness was injecting no faults. */
  readonly point: string | undefined;
  /** The user has excluded every fault that applies to it. */
  readonly isExcluded: boolean;
}

interface Recorded {
  /** When the event was recorded. Such times serve only to order the events, so only compare them. A note that a report adds at the end has none. */
  at?: number;
  /** What the program's clock showed then, in ms since 1970. */
  clockMs?: number;
  /** True for a poll, or a job that found nothing to do, while the clock was being advanced. Reports leave such events out. */
  isIdle?: true;
}

/**
 * A request of the client, a webhook, or a call or statement of the program. It is recorded when the harness lets it through.
 * The fields that are not `readonly` are filled in as it is carried out and gets its response.
 *
 * There are five sorts of call. They share one type, because most checks read all calls alike. A call sets the fields of `CallBase` and
 * those of its own sort. It leaves the others undefined, and `isReplay` false.
 *
 * | Sort                                    | Told by              | Its fields                                              |
 * | --------------------------------------- | -------------------- | ------------------------------------------------------- |
 * | a request or webhook to the program     | `to === PROGRAM`     | `ProgramRequestFields`                                  |
 * | a statement to a database or Redis      | `isStatement`        | `StatementFields`; for Redis also some `MessageFields`  |
 * | a message between the user's services   | `sort`               | `MessageFields`                                         |
 * | bytes at a port of an unknown protocol  | `exchange`           | `PortFields`                                            |
 * | a call to a provider                    | none of these        | `ProviderCallFields`                                    |
 */
export interface CallEvent
  extends CallBase,
    ProviderCallFields,
    StatementFields,
    MessageFields,
    PortFields,
    ProgramRequestFields {}

interface CallBase extends Recorded {
  readonly type: 'call';
  /** An instance of one of the user's services, the client, or a provider that sends a webhook. */
  readonly from: string;
  readonly to: string;
  /** Only in a system: the instance that has got it, if it goes to one of the user's services. */
  receiver?: string | undefined;
  /** Only of the program's own calls: the name that all calls of this kind share, by which a fault is scheduled for one of them. */
  readonly place?: string;
  /** The method and path, or the text of a statement without its values. */
  readonly label: string;
  /** The effect or the action that the call is for. */
  readonly effect: string | null;
  readonly verb: Verb | null;
  /** The order that the call is for; empty if that is not known. */
  readonly subject: string;
  /** Its idempotency key. */
  readonly key: string | null;
  /** The header or field that looks like a key, if the request has none where the service takes it. */
  readonly otherKey?: string | undefined;
  readonly phase?: Phase | undefined;
  readonly isOfWorker?: boolean;
  /** Which start of its instance it belongs to, counted from 1. */
  readonly incarnation: number;
  readonly fault: FaultName | null;
  readonly exposure?: Exposure;

  /** When the program sent it. This is before `at` if the harness has paused the call. */
  sentAt?: number;
  /** When the call was carried out. */
  doneAt?: number;
  /** When its response passed the harness, or its connection broke. */
  endedAt?: number;

  changes: readonly EffectChange[];
  outcome: CallOutcome;
  /** The response in a few words. It is empty if the fault tells what happened. */
  reply: string;
  /** The body of the response. A report shows it only if it is untrue, or was likely not understood. */
  text?: string;
}

interface ProviderCallFields {
  /** The response is the one that was stored under the key. */
  isReplay: boolean;
  failure?: ProviderFailure | undefined;
  /** The success is not final: the provider has not decided yet, or its search is behind. */
  caveat?: 'undecided' | 'stale' | undefined;
  /** True if the call only prepares a payment page, on which the customer pays after the program's response. */
  readonly isPage?: boolean;
}

interface StatementFields {
  readonly isStatement?: true;
  readonly access?: Access;
  /** The literals of its SQL that name a state, such as `'paid'`. Its label has `?` in their place. */
  readonly states?: string | undefined;
  /** Set once the server has responded. */
  response?: StatementResponse;
  /** Its process sends it also while it has no work: to poll, to wait for a job, or as a heartbeat. Such a statement gets no fault. */
  readonly isRoutine?: boolean;
  /** It has found a lock taken. The lock `lasts` if it never expires, and `lapses` if the harness then lets it expire. */
  lock?: 'lasts' | 'lapses';
}

/** A broker's delivery is recorded `from` its consumer, which has asked for it, `to` the broker. */
interface MessageFields {
  readonly sort?: MessageSort;
  /** What it says beyond its label, also of a command to Redis. It may hold secrets, so a report has only `shownValues`. */
  readonly fields?: readonly Field[] | undefined;
  /** The commands that a script of Redis calls, as its source spells them. */
  readonly scriptCalls?: readonly string[] | undefined;

  /** Of an acknowledgement: some queue of its broker has a route for dead letters. */
  readonly hasDeadLetterRoute?: boolean;
}

/**
 * The harness cannot parse an unknown protocol, so it sorts the messages at such a port by their bytes:
 * - `order`: the program sends the id of an order.
 * - `shared`: the program sends another id of this run.
 * - `push`: the server sends the id of an order unasked.
 * - `sequel`: the program sends its next message after one with the order's id.
 * - `size`: any other message, which is known only by its size.
 */
export type ExchangeKind = 'order' | 'shared' | 'push' | 'sequel' | 'size';

interface PortFields {
  /** What the bytes have to do with the order. */
  readonly exchange?: ExchangeKind;
}

interface ProgramRequestFields {
  /** Set if the client repeats an order's request with a change: under another idempotency `key`, or with another `payload`. */
  readonly variation?: 'key' | 'payload' | undefined;
  /** The type of a webhook's event, such as `payment_intent.succeeded`. */
  readonly eventType?: string;
  /** Of a webhook: what it announces. `{ effect: 'pay', isOfHold: true }` says that `pay` is on hold, and nothing of a later commit. */
  readonly news?: { readonly effect: string; readonly isOfHold: boolean };
  status?: number;
  /** Like `reply`, without an id or a body. */
  briefReply?: string;
  /** The id that a successful `do` or `prepare` has returned. */
  id?: string | undefined;
  /**
   * Set if the effects file has no matcher for this response, so that only its status says that it is a success. A report uses this to
   * suggest a matcher. It has an entry for each part of the response: the key is a digest of that part, and the value a matcher for it.
   * A *matcher* is a pattern in the effects file that tells what a response means, for example by the value of its field `status`.
   */
  shape?: Readonly<Record<string, object>>;
  /** What the customer is shown: the body and the Location of a response that is done or pending. Reports never print it. */
  shown?: string;
  /** Set if the body of an error mentions an idempotency key or a signature, which the request has likely lacked. */
  demands?: 'key' | 'signature' | undefined;
  /** A report must print this response, although it usually leaves out that of a success. */
  readonly isQuoted?: boolean;
}

/** A request that was on its way has arrived, or one that was pending is decided. */
export interface LateEvent extends Recorded {
  readonly type: 'late';
  readonly call: CallEvent;
  readonly changes: readonly EffectChange[];
}

/** An event that involves no call, such as "the program is killed". Code reads the fields, and never the text. */
export interface NoteEvent extends Recorded {
  readonly type: 'note';
  readonly kind: 'crash' | 'restart' | 'other';
  readonly party: string;
  readonly isOfWorker?: boolean;
  /** The words that follow the name of the party, such as "is killed". */
  readonly text: string;
  /** The same as a whole clause in the past tense, such as "the program was killed", for the text of a cause. */
  readonly retold?: string;
  /** A provider lets a hold or a page expire. */
  readonly isExpiry?: true;
  /** The note tells of a fault that belongs to no call of the program, such as a request that the client sends too early. */
  readonly isInjection?: true;
  /** The note says that the harness has given up waiting for a missing effect. */
  readonly isEndOfWait?: true;
  /** The note tells what the program's books had at the end of the run. */
  readonly isBookReading?: true;
  /** The job that begins here. */
  readonly job?: string;
  /** The length of the step, if the note is about a step of the clock. */
  readonly passedMs?: number;
  /** Of the fault `time-passes`: how much time passed in the steps of the clock that follow. */
  delayMs?: number;
  /** When that delay was over. */
  endedAt?: number;
}

export type Event = CallEvent | LateEvent | NoteEvent;

export const changesIn = (event: Event): readonly EffectChange[] => (event.type === 'note' ? [] : event.changes);

export const callsIn = (events: readonly Event[]): readonly CallEvent[] =>
  events.filter((event) => event.type === 'call');

/** The default fields of a `CallEvent`, before anything is known of the call. */
export const BLANK_CALL = {
  type: 'call',
  effect: null,
  verb: null,
  subject: '',
  key: null,
  fault: null,
  changes: [],
  isReplay: false,
  outcome: 'unknown',
  reply: '',
} as const;

export const isCrash = (event: Event): boolean => event.type === 'note' && event.kind === 'crash';

export const isFault = (event: Event): boolean => (event.type === 'call' ? event.fault !== null : isCrash(event));

/** The caller cannot tell from the response whether the call took effect. */
export const isUnclear = ({ outcome }: CallEvent): boolean => outcome === 'unknown' || outcome === 'busy';

/** The client's requests for one order. */
export const requestsFor = (order: string | null, events: readonly Event[]): readonly CallEvent[] =>
  callsIn(events).filter(({ from, subject }) => from === CLIENT && subject === order);

/** A stretch of a run, between two times such as those of `Recorded.at`. */
export interface Span {
  readonly from: number;
  readonly to: number;
}
