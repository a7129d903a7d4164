/**
 * The `Evidence` is what a run shows about one effect of one order: the program's calls for it, the client's requests, and what came
 * between them. The `why-*.ts` files ask it questions such as "was there a lookup between these two calls?".
 *
 * A call's `failure` is the reason for which the mock has refused it: `key_reused` means that its idempotency key had come with another payload. A note's
 * `passedMs` is the length of a step of the clock.
 */

import { isCreating, isRead, isReverting } from '../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  isFault,
  NO_REPLY,
  PROGRAM,
} from '../../../conformance/harness/events/events.ts';
import type { FaultName } from '../../../conformance/harness/search/faults.ts';
import { isCallByProgram, isRestart } from '../history/calls.ts';
import { advise, type FailureAdvice } from './reasons.ts';

export interface EvidenceContext {
  /** The calls for this effect and order. */
  readonly events: readonly Event[];
  /** The whole run. */
  readonly all: readonly Event[];
  /** The name of the order. It is null if the program has only one. */
  readonly order: string | null;
  /** The provider of the effect, and where it takes an idempotency key. It is undefined if the effect is in the program's own store. */
  readonly service:
    | { readonly name: string; readonly key?: string | undefined; readonly preset?: string | undefined }
    | undefined;
  /** What the program said, as a clause: "the program reported failure". */
  readonly said: string;
  /** Only for a server: the fault that its client has injected. */
  readonly client?: { readonly fault: FaultName | null };
  /** What is expected comes from the program's own list after `recover`, and not from a response. */
  readonly isRecovered?: boolean;
  /** These two fields say what the file has already, so that no fix asks for it. */
  readonly wasPending?: boolean;
  readonly hasWorkerOrWebhook?: boolean;
}

export class Evidence {
  readonly context: EvidenceContext;
  /** The calls for this effect that are no lookups, whether they took effect or not. */
  readonly writes: readonly CallEvent[];
  /** The writes that changed something, at once or late, in the order in which they were sent. */
  readonly effectiveWrites: readonly CallEvent[];
  /** The client's requests for this order. */
  readonly requests: readonly CallEvent[];
  readonly clientFault: FaultName | null;
  readonly service: string;
  /** For the text of a fix: the safe way to go on after a call whose outcome is unknown. */
  readonly safeRetryText: string;

  constructor(context: EvidenceContext) {
    const { events, all, order, client, service } = context;
    const effectiveLate = events.flatMap((event) =>
      event.type === 'late' && event.changes.length > 0 ? [event.call] : [],
    );
    this.context = context;
    this.writes = callsIn(events).filter(({ verb }) => !isRead(verb));
    this.effectiveWrites = this.writes.filter((call) => call.changes.length > 0 || effectiveLate.includes(call));
    this.requests = callsIn(all).filter(({ from, subject }) => from === CLIENT && subject === order);
    this.clientFault = client?.fault ?? null;
    this.service = service?.name ?? 'its store';
    this.safeRetryText = service?.key === undefined ? 'look it up' : 'send it again under its key';
  }

  get isFaultless(): boolean {
    return this.clientFault === null && !this.context.all.some((event) => isFault(event) || isNoteOfHarness(event));
  }

  /** Returns the position of the event in the whole run. Undefined counts as before all events. */
  indexOf(event: Event | undefined): number {
    return event === undefined ? -1 : this.context.all.indexOf(event);
  }

  /** Returns the program's calls between two events that are for this order or name none. Without `to`, it returns all up to the end. */
  callsBetween(from: Event | undefined, to?: Event): readonly CallEvent[] {
    const { order } = this.context;
    const mayBeForOrder = ({ subject }: CallEvent) => order === null || subject === order || subject === '';
    return callsIn(this.eventsBetween(from, to)).filter((call) => isCallByProgram(call) && mayBeForOrder(call));
  }

  /** Returns the last call between the two that reads the effect of `from`. */
  lookupBetween(from: CallEvent, to?: CallEvent): CallEvent | undefined {
    return this.callsBetween(from, to).findLast(({ verb, effect }) => isRead(verb) && effect === from.effect);
  }

  /** Returns the latest request that was sent before the call. */
  requestBefore(call: CallEvent): CallEvent | undefined {
    return this.requests.findLast((request) => this.indexOf(request) < this.indexOf(call));
  }

  /** Whether the program was restarted after the event. For a server, only a restart before the client's last request counts. */
  isRestartedAfter(event: Event | undefined): boolean {
    return this.eventsBetween(event, this.requests.at(-1)).some(isRestart);
  }

  /** Names what gave the program a second chance to finish its work after this call: a restart, or the client's retry. */
  restartOrRetryAfter(call: CallEvent | undefined): string | undefined {
    if (this.isRestartedAfter(call)) return 'the restart';
    const request = call && this.requestBefore(call);
    const isRepeated = this.requests.some(
      (other) => other.verb === request?.verb && this.indexOf(other) > this.indexOf(call),
    );
    return isRepeated && request?.outcome !== 'ok' ? "the client's repeat" : undefined;
  }

  /**
   * Returns advice if the call was refused, or got a stored response (`isReplay`), because an earlier call had its idempotency key. That earlier call was for
   * another step or another order, or had another payload. The result is undefined for a proper retry.
   */
  adviceOnReusedKey(call: CallEvent | undefined): FailureAdvice | undefined {
    if (call === undefined || (call.failure !== 'key_reused' && !call.isReplay)) return undefined;
    const firstWithKey = callsIn(this.context.all).find(({ to, key }) => to === call.to && key === call.key) ?? call;
    const facts = { call: call.label, other: firstWithKey.label, reply: call.reply };
    const isOtherStep = firstWithKey.effect !== call.effect || firstWithKey.verb !== call.verb;
    if (isOtherStep) return advise('key/shared-by-steps', facts);
    const isOtherOrder = this.context.order !== null && firstWithKey.subject !== call.subject;
    if (isOtherOrder) return advise('key/shared-by-orders', facts);
    return call.isReplay ? undefined : advise('key/payload-changed', facts);
  }

  private eventsBetween(from: Event | undefined, to: Event | undefined): readonly Event[] {
    return this.context.all.slice(this.indexOf(from) + 1, to === undefined ? undefined : this.indexOf(to));
  }
}

/** For a run that fails as a whole, returns the advice on the last call that was refused because its key had been used before. */
export function adviceOnReusedKeyIn(all: readonly Event[]): FailureAdvice | undefined {
  const call = callsIn(all).findLast(({ failure }) => failure === 'key_reused');
  return new Evidence({
    events: [],
    all,
    order: call?.subject ?? null,
    service: undefined,
    said: '',
  }).adviceOnReusedKey(call);
}

/**
 * Whether the event is a note of another party than the program, and tells of more than a wait. Such a note means that something has interfered with the run.
 */
const isNoteOfHarness = (event: Event): boolean =>
  event.type === 'note' && event.party !== PROGRAM && event.passedMs === undefined && event.isEndOfWait !== true;

/** Whether the call is an `abort` or an `undo`. */
export const isAbortOrUndo = ({ verb }: CallEvent): boolean => isReverting(verb);
/** Whether the call is a `do` or a `prepare`. */
export const isDoOrPrepare = ({ verb }: CallEvent): boolean => isCreating(verb);

export const requestText = (request: CallEvent | undefined): string =>
  request === undefined || request.verb === 'do' ? 'the request' : `the ${request.verb}`;

/** Says what became of a call, to complete "the call was …": "answered 500", or "left without an answer". */
export const replyTextOf = (call: CallEvent | undefined): string =>
  call === undefined || call.reply === '' || call.reply === NO_REPLY ? 'left without an answer' : call.reply;
