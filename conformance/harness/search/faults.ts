/**
 * The vocabulary of faults, and schedules of them. A fault is one row of a table. Saved schedules contain the names, so those never change.
 *
 * | Table | The fault happens to | Who carries it out |
 * | --- | --- | --- |
 * | `CALL_FAULTS`, `STATEMENT_FAULTS`, `CALLEE_FAULTS` | a call that the program makes: to a provider such as Stripe, to a database, or to its own service | `executor.ts`, from the fields of the row |
 * | `CLIENT_FAULTS`, `FLOW_FAULTS`, `DELIVERY_FAULTS`, `BUYER_FAULTS` | a request or webhook that the program gets | the client of `test effects`, by the name |
 * | `TIME_FAULTS`, `SYNC_FAULTS` | the clock, or the power | the scheduler, or `../power/` |
 *
 * A role with a generator picks rows by `alias`. `test effects` tries all of `FAULT_NAMES` on a program that the user describes in an
 * *effects file*. The comments on the rows are also its manual, so they use that file's words: an *order* is one purchase, a *key* is an
 * idempotency key, and a request may `do` or `undo` an effect, or `prepare` a *hold* that it will `commit` or `abort`.
 */
import * as z from 'zod';

/** What a search knows of a fault. */
export interface FaultKind {
  /** What happens to the call, as a clause for reports: "the reply was 502, after the effect". */
  readonly text: string;
  /** It ends the target's process. The walks favour a kill soon after another fault, also after another kill. */
  readonly kills?: true;
  /** How often it is drawn, relative to the others at a call; the default is 1. Give less to a fault that is slow to run. */
  readonly weight?: number;
  /**
   * `test effects` cannot try all pairs of faults. At a call that the run without faults makes too, it tries a second fault only if its row
   * has this field: in every such pair, or only at a retry of the call that the first fault has hit.
   */
  readonly inPairs?: 'always' | 'at a retry';
}

/** What happens to a call that the program under test makes. `OwnReply` names further responses that only one protocol has. */
export interface CallFault<OwnReply extends string = never> extends FaultKind {
  /** When the request takes effect. A `refusal` is a definite answer without an effect. */
  readonly effect: 'now' | 'late' | 'never' | 'refusal';
  /** What is held back for a while. */
  readonly delay?: 'request' | 'reply';
  /** What the caller gets: the `true` response, half of it, or none. A number is an error in place of the true answer, which each protocol says in its own way. */
  readonly reply: 'true' | 'cut' | 'none' | number | OwnReply;
  /** It hits the retries too, and counts as one fault. */
  readonly lasts?: true;
  /** `test effects` also tries it at calls that only read. */
  readonly atReads?: true;
}

export interface ClientFault extends FaultKind {
  /** The program has two requests open at once. */
  readonly isConcurrent?: true;
}

export const NO_FAULT: CallFault = { effect: 'now', reply: 'true', text: '' };

// These let a row name a flag without its value.
const kills = true;
const lasts = true;
const atReads = true;
const inPairs = 'always';

/** The faults that only some providers have. The fields of a row say only what the connection does. The provider's mock does the rest. */
const QUIRK_FAULTS = {
  /**
   * The request takes effect and gets 500, and so does every repeat under its key. A correct program keeps the key, and
   * leaves the order open.
   */
  'error-stored': { effect: 'now', reply: 'true', text: 'an error was stored under its key' },
  /**
   * The request takes effect, and the reply is lost. Repeats under its key get 409 for a while. A correct program asks
   * again later.
   */
  'key-busy': { effect: 'now', reply: 'none', text: 'the reply was lost, and the key stays in use for a while' },
  /**
   * The request takes effect, and the program is killed. For a while, a `list` with `"lags": true` does not show the
   * effect. A correct program does not take an empty search for proof.
   */
  'search-lags': {
    effect: 'now',
    reply: 'none',
    kills,
    text: 'the caller was killed before the reply, and the search is behind',
  },
  /**
   * The request takes effect, and the program is killed. The provider forgets all keys, as many do after a day. A
   * correct program looks an old request up before it repeats it.
   */
  'key-forgotten': {
    effect: 'now',
    reply: 'none',
    kills,
    text: 'the caller was killed before the reply, and its key was forgotten',
  },
  /**
   * The request gets a 200 with the status `pending`, and succeeds later. A correct program waits for a final status.
   */
  pending: { effect: 'now', reply: 'true', text: 'it is pending, and will succeed' },
  /** The request gets a 200 with the status `pending`, and fails later. */
  'pending-fails': { effect: 'now', reply: 'true', text: 'it is pending, and will fail' },
  /**
   * The request gets a 200 with the status `requires_action`, as for 3-D Secure, and the customer never acts. A correct
   * program does not count it as paid.
   */
  'needs-action': { effect: 'now', reply: 'true', text: 'it waits for the customer, who never acts' },
  /**
   * An undo gets a 200 with the status `pending`, and fails later. A correct program waits, and then tries again or
   * tells a person.
   */
  'refund-fails': { effect: 'now', reply: 'true', text: 'it was accepted, and will fail' },
  /**
   * The hold has expired when its commit arrives, which gets `wrong_state`. A correct program undoes the rest of the
   * order.
   */
  'hold-expired': { effect: 'now', reply: 'true', text: 'the hold had expired' },
  /** The task keeps working for a while. A cancel gets "canceled", and the effect remains. */
  'task-stalls': { effect: 'now', reply: 'true', text: 'its task stalls, and a cancel will leave the effect' },
  /** After its first response, the agent drops all calls for a while. */
  'falls-silent': { effect: 'now', reply: 'true', text: 'the agent then falls silent' },
  /** At any cancel, the agent responds with "canceled", and the effect remains. */
  'cancel-leaves': { effect: 'now', reply: 'true', text: 'the task was canceled, and its effect stays' },
} as const satisfies Readonly<Record<string, CallFault>>;
export type ProviderFault = keyof typeof QUIRK_FAULTS;
export const PROVIDER_FAULTS = Object.keys(QUIRK_FAULTS) as readonly ProviderFault[];

/** `test effects` tries these in this order, at each call that they fit. The faults that break most programs come first. */
export const CALL_FAULTS = {
  /** The call takes effect, and the caller's process group gets SIGKILL at once. */
  'kill-after': { effect: 'now', reply: 'none', kills, inPairs, text: 'the caller was killed before the reply' },
  /** The call takes effect. The caller gets the status, the headers, half the body, and a closed connection. */
  'reply-cut': { effect: 'now', reply: 'cut', atReads, text: 'the reply was cut after its headers' },
  /** The call takes effect, and the connection is closed without a reply, also at every retry. */
  deaf: { effect: 'now', reply: 'none', lasts, inPairs, text: 'the reply was lost, as on every retry' },
  /** The call takes effect, and the connection is closed without a reply. */
  'reply-lost': { effect: 'now', reply: 'none', text: 'the reply was lost' },
  /** The call takes effect, and gets 500. */
  'error-after': { effect: 'now', reply: 500, text: 'the reply was 500' },
  /** The call takes effect, and gets 504. */
  'gateway-timeout': { effect: 'now', reply: 504, text: 'the reply was 504' },
  /**
   * The call has no effect, and gets a refusal, such as a declined card. This is injected only at a `do`, `prepare` or
   * `commit` whose key the provider has not seen.
   */
  refused: { effect: 'refusal', reply: 'true', inPairs, text: 'it was declined' },
  /**
   * The connection is closed, and the call takes effect only after the program's last exit, or after `lateMs`. Until
   * then, a lookup does not find its effect.
   */
  late: { effect: 'late', reply: 'none', text: 'the connection broke, and the request is still on its way' },
  /** The call has no effect, and gets 503, as does every retry. */
  down: { effect: 'never', reply: 503, lasts, atReads, inPairs, text: 'the reply was 503, as on every retry' },
  /** The call has no effect, and the caller's process group gets SIGKILL at once. */
  'kill-before': {
    effect: 'never',
    reply: 'none',
    kills,
    atReads,
    text: 'the caller was killed before the request arrived',
  },
  /** The call takes effect, and the caller's process group gets SIGKILL after 400 ms without a reply. */
  'kill-later': {
    effect: 'now',
    delay: 'reply',
    reply: 'none',
    kills,
    text: 'the caller was killed while it waited for the reply',
  },
  /** The call has no effect, and the connection is closed. */
  'request-lost': { effect: 'never', reply: 'none', atReads, text: 'the request was lost' },
  /** The call has no effect, and gets 503. */
  'error-before': { effect: 'never', reply: 503, atReads, text: 'the reply was 503' },
  /**
   * The call has no effect, and gets 429 with `Retry-After: 1`. If the call is a retry, the 429 does not show that
   * the earlier try had no effect, although programs often assume so.
   */
  throttled: { effect: 'never', reply: 429, atReads, inPairs: 'at a retry', text: 'the reply was 429' },
  /** The call takes effect, and the reply comes after 2 s. */
  'reply-slow': { effect: 'now', delay: 'reply', reply: 'true', text: 'the reply was slow' },
  ...QUIRK_FAULTS,
} as const satisfies Readonly<Record<string, CallFault>>;

/** This adds the rows that only the roles with a generator use. */
const ALL_CALL_FAULTS = {
  ...CALL_FAULTS,
  'kill-at-reply': { effect: 'now', reply: 'true', kills, text: 'the caller was killed at the reply' },
  'kill-late': { effect: 'late', reply: 'none', kills, text: 'the caller was killed, and its request is on its way' },
  'request-slow': { effect: 'now', delay: 'request', reply: 'true', text: 'the call arrived late' },
  partition: { effect: 'never', reply: 'none', lasts, text: 'the request was lost, as on every retry' },
} as const satisfies Readonly<Record<string, CallFault>>;
export type CommonFault = keyof typeof ALL_CALL_FAULTS;

/** A row of the vocabulary, with the words and the weight that it has in one role. */
export function alias(name: CommonFault, text: string = ALL_CALL_FAULTS[name].text, weight = 1): CallFault {
  return { ...ALL_CALL_FAULTS[name], text, weight };
}

/** What a client, or its supervisor, does to the program under test. */
export const CLIENT_FAULTS = {
  /** The client sends the request twice at once, and again while the provider is being called. */
  overlap: { inPairs, isConcurrent: true, text: 'the same request is sent several times at once' },
  /** The client repeats the request after its response. */
  repeat: { text: 'the request is repeated after its answer' },
  /** The client sends the request together with the first request of another order. */
  'overlap-other': { isConcurrent: true, text: 'a request for another order is sent at the same time' },
  /** The client sends commit and abort at once. */
  race: { isConcurrent: true, text: 'commit and abort are sent at the same time' },
  /** The client sends an abort after the commit, or a commit after the abort. */
  opposite: { text: 'commit is followed by abort, or abort by commit' },
  /** The client uses the key of the first request again, with the first number of the body raised by one. */
  'other-payload': { text: 'the key is used again with another payload' },
  /** The client repeats a commit, abort or undo under a new key. */
  'new-key': { text: 'the request is repeated under a new key' },
  /** The client repeats the first request after the commit, abort or undo. */
  'repeat-late': { text: 'the first request arrives again after the last one' },
  /**
   * The client holds back the prepare, or an action, until its abort or undo has been answered. This needs
   * an abort or undo that names `{order}`, needs no id, and has no `after`.
   */
  overtaken: { text: 'the request is held on its way, and arrives after its undo was answered' },
  /** The client closes the connection during the request (over MCP it cancels), and repeats the request. */
  'hang-up': { text: 'the client gives up on the request, and repeats it' },
  /** The server is killed after its response and is started again, and the client repeats the request. */
  restart: { kills, inPairs, text: 'the program is killed after its answer, and the request is repeated' },
  /** The server is killed during the request and is started again, and the client repeats the request. */
  'kill-during': { kills, text: 'the program is killed during the request, and the request is repeated' },
  /** A script gets SIGKILL after all its work, just before its outcome is known, and is run again. */
  'kill-at-exit': { kills, text: 'the program is killed just before it exits' },
} as const satisfies Readonly<Record<string, ClientFault>>;

/** What happens to a webhook that a provider sends to the program under test. */
const DELIVERY_FAULTS = {
  /** The event arrives in time, and again at the end, or after a later action. */
  'webhook-twice': { inPairs, text: 'it will be sent again' },
  /** The event arrives after all later events and requests of the order, as if it was lost and sent again. */
  'webhook-late': { inPairs, text: 'it was late' },
  /**
   * The event arrives before the response to the request that caused it. That response waits up to 500 ms for the
   * handler.
   */
  'webhook-early': { text: 'it came before the answer to its request' },
  /** The event arrives twice at once. */
  'webhook-overlap': { isConcurrent: true, text: 'it came twice at once' },
  /** The event arrives at the same moment as the client's next request. */
  'webhook-with-request': { isConcurrent: true, text: 'it came together with a request' },
  /** The event is handled, but the program is killed and its response is lost. The event comes again. */
  'kill-before-ack': { kills, text: 'the program was killed, and its answer did not arrive' },
  /** The event is acknowledged, and the program is killed at once. */
  'kill-after-ack': { kills, text: 'the program was killed right after its answer' },
} as const satisfies Readonly<Record<string, ClientFault>>;
export type DeliveryFaultName = keyof typeof DELIVERY_FAULTS;
export const DELIVERY_FAULT_NAMES = Object.keys(DELIVERY_FAULTS) as readonly DeliveryFaultName[];

/** How a second request meets the one under test. The name of the point says which request that is. */
const FLOW_FAULTS = {
  /** The second request is sent after the response to the first. */
  followed: { inPairs, text: 'a second request follows this one' },
  /**
   * The second request is sent while one call or SQL statement of the first is paused. The paused one goes on when the
   * second has been answered, or is blocked: a store says so, or it takes `limits.rivalMs` longer than it does alone.
   */
  rival: { isConcurrent: true, text: 'this call is paused while a second request runs' },
  /** The second request is sent at the same moment as the first. */
  together: { isConcurrent: true, text: 'a second request is sent at the same moment' },
} as const satisfies Readonly<Record<string, ClientFault>>;

/** At a statement to a database, beside `kill-after` and `reply-lost`. */
const STATEMENT_FAULTS = {
  'serialization-failure': { effect: 'never', reply: 'true', text: 'its transaction failed with a conflict' },
} as const satisfies Readonly<Record<string, CallFault>>;

/** At a call to one of the user's own services, or at a broker's delivery. The client has a fault of this name too. */
const CALLEE_FAULTS = {
  restart: { effect: 'now', reply: 'true', text: 'the callee was restarted' },
} as const satisfies Readonly<Record<string, CallFault>>;

export type MessageFault = CallFaultName | keyof typeof STATEMENT_FAULTS | keyof typeof CALLEE_FAULTS;
/** All that can happen to a message of the program, in any protocol. */
export const MESSAGE_FAULTS: Readonly<Record<MessageFault, CallFault>> = {
  ...CALL_FAULTS,
  ...STATEMENT_FAULTS,
  ...CALLEE_FAULTS,
};

/** After the payment on a provider's page. */
const BUYER_FAULTS = {
  'never-returns': { text: 'the buyer has paid, and never comes back to the shop' },
} as const satisfies Readonly<Record<string, ClientFault>>;

/** The name of its point says what waits meanwhile. */
const TIME_FAULTS = { 'time-passes': { text: 'time passed' } } as const satisfies Readonly<Record<string, FaultKind>>;

export interface SyncFault extends FaultKind {
  readonly side: 'before' | 'after';
  /** A seeded part of what was not synced has reached the disk. */
  readonly isTorn?: true;
}

/** At a sync in the data folder, only with `--power-loss`. So they are not among `FAULT_NAMES`. */
export const SYNC_FAULTS = {
  /** The power is cut just before one sync of the target. */
  'power-cut-before-sync': { text: 'the power was cut just before the sync', kills: true, side: 'before' },
  /** The power is cut during a sync, and a part of the writes has reached the disk. */
  'power-cut-amid-sync': {
    text: 'the power was cut during the sync, and a part of the writes had reached the disk',
    kills: true,
    side: 'before',
    isTorn: true,
    weight: 2,
  },
  /** The power is cut just after one sync of the target. */
  'power-cut-after-sync': { text: 'the power was cut just after the sync', kills: true, side: 'after' },
} as const satisfies Readonly<Record<string, SyncFault>>;

export type SyncFaultName = keyof typeof SYNC_FAULTS;
export const SYNC_FAULT_NAMES = Object.keys(SYNC_FAULTS) as readonly SyncFaultName[];

export type FlowFaultName = keyof typeof FLOW_FAULTS;
export type CallFaultName = keyof typeof CALL_FAULTS;
export type ClientFaultName = keyof typeof CLIENT_FAULTS;
export type FaultName =
  | CallFaultName
  | ClientFaultName
  | DeliveryFaultName
  | FlowFaultName
  | SyncFaultName
  | keyof typeof BUYER_FAULTS
  | keyof typeof TIME_FAULTS
  | keyof typeof STATEMENT_FAULTS;

export const CALL_FAULT_NAMES = Object.keys(CALL_FAULTS) as readonly CallFaultName[];
/** The order is that in which `test effects` tries and reports faults. The schemas of its files list the names in this order too. */
export const FAULT_NAMES: readonly FaultName[] = [
  ...(Object.keys(FLOW_FAULTS) as FlowFaultName[]),
  ...(Object.keys(CLIENT_FAULTS) as ClientFaultName[]).filter((name) => name !== 'kill-at-exit'),
  'time-passes',
  ...CALL_FAULT_NAMES,
  ...DELIVERY_FAULT_NAMES,
  'never-returns',
  'serialization-failure',
  'kill-at-exit',
];

const ROWS: Readonly<Record<FaultName, Partial<CallFault> & ClientFault>> = {
  ...CALL_FAULTS,
  ...DELIVERY_FAULTS,
  ...CLIENT_FAULTS,
  ...FLOW_FAULTS,
  ...BUYER_FAULTS,
  ...STATEMENT_FAULTS,
  ...TIME_FAULTS,
  ...SYNC_FAULTS,
};
export const faultNamed = (name: FaultName): (typeof ROWS)[FaultName] => ROWS[name];

export const faultNameSchema = z.enum([...FAULT_NAMES, ...SYNC_FAULT_NAMES]);

export const injectionSchema = z.strictObject({
  at: z.string().max(1_024).describe('The call, and after # which time it is made, counted from 1.'),
  fault: faultNameSchema,
  ms: z.int().min(1).optional().describe('Of time-passes: how much.'),
});

/** One fault at one point of a run. `Name` is a parameter because a role with a generator has its own names of faults. */
export interface Injection<Name extends string = FaultName> {
  readonly at: string;
  readonly fault: Name;
  readonly ms?: number | undefined;
}
export type FaultSchedule<Name extends string = FaultName> = readonly Injection<Name>[];

/** Returns a text such as "reply-lost at post#1, then kill at post#2". It is also the key of the schedule, and leaves out `ms`. */
export const scheduleText = (schedule: FaultSchedule<string>): string =>
  schedule.length === 0 ? 'no fault' : schedule.map(({ at, fault }) => `${fault} at ${at}`).join(', then ');
