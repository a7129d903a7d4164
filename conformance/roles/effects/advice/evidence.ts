/** What a run shows about one effect of one order: its calls, the client's requests, and what came between them. */
import type { FaultName } from '../../../search/faults.ts';
import { isFirst, isInverse, isRead } from '../file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  isFault,
  isRestart,
  NO_REPLY,
  PROGRAM,
} from '../history/events.ts';
import { type Advice, advise } from './reasons.ts';

export interface Context {
  /** The calls for this effect and order. */
  readonly events: readonly Event[];
  /** The whole run. */
  readonly all: readonly Event[];
  /** Null if the program has only one. */
  readonly order: string | null;
  /** The service of the effect, and where it takes a key; undefined if the effect is in the program's own store. */
  readonly service:
    | { readonly name: string; readonly key?: string | undefined; readonly preset?: string | undefined }
    | undefined;
  /** What the program said, as a clause: "the program reported failure". */
  readonly said: string;
  /** Only for a program that serves. */
  readonly client?: { readonly fault: FaultName | null };
  /** The claim is what the program lists after "recover". */
  readonly isRecovered?: boolean;
}

export class Evidence {
  readonly context: Context;
  readonly writes: readonly CallEvent[];
  /** The calls that changed something, in the order in which they were sent. */
  readonly effective: readonly CallEvent[];
  /** The client's requests for this order. */
  readonly requests: readonly CallEvent[];
  readonly clientFault: FaultName | null;
  readonly service: string;
  /** The safe way to take up a call whose outcome is unknown. */
  readonly resume: string;

  constructor(context: Context) {
    const { events, all, order, client, service } = context;
    const late = events.flatMap((event) => (event.type === 'late' && event.changes.length > 0 ? [event.call] : []));
    this.context = context;
    this.writes = callsIn(events).filter(({ verb }) => !isRead(verb));
    this.effective = this.writes.filter((call) => call.changes.length > 0 || late.includes(call));
    this.requests = callsIn(all).filter(({ from, subject }) => from === CLIENT && subject === order);
    this.clientFault = client?.fault ?? null;
    this.service = service?.name ?? 'its store';
    this.resume = service?.key === undefined ? 'look it up' : 'send it again under its key';
  }

  get isFaultless(): boolean {
    return this.clientFault === null && !this.context.all.some((event) => isFault(event) || isInjected(event));
  }

  indexOf(event: Event | undefined): number {
    return event === undefined ? -1 : this.context.all.indexOf(event);
  }

  /** The program's calls for this order between two events; without `to`, up to the end. */
  callsBetween(from: Event | undefined, to?: Event): readonly CallEvent[] {
    const { all, order } = this.context;
    return callsIn(all.slice(this.indexOf(from) + 1, to === undefined ? undefined : this.indexOf(to))).filter(
      (call) => call.from === PROGRAM && (order === null || call.subject === order || call.subject === ''),
    );
  }

  lookupBetween(from: CallEvent, to?: CallEvent): CallEvent | undefined {
    return this.callsBetween(from, to).findLast(({ verb, effect }) => isRead(verb) && effect === from.effect);
  }

  /** The latest request that was sent before the call. */
  requestBefore(call: CallEvent): CallEvent | undefined {
    return this.requests.findLast((request) => this.indexOf(request) < this.indexOf(call));
  }

  /** Whether the program was started again after the event, and before it said what it is held to. */
  isRestartedAfter(event: Event | undefined): boolean {
    const last = this.requests.at(-1);
    return this.context.all
      .slice(this.indexOf(event) + 1, last === undefined ? undefined : this.indexOf(last))
      .some(isRestart);
  }

  /** What had another chance to finish the work after this call: a restart, or the client's repeat of its request. */
  chanceAfter(call: CallEvent | undefined): string | undefined {
    if (this.isRestartedAfter(call)) return 'the restart';
    const request = call && this.requestBefore(call);
    const isRepeated = this.requests.some(
      (other) => other.verb === request?.verb && this.indexOf(other) > this.indexOf(call),
    );
    return isRepeated && request?.outcome !== 'ok' ? "the client's repeat" : undefined;
  }

  /** Why a call was turned away, or answered from memory, because of its key. */
  keyClash(call: CallEvent | undefined): Advice | undefined {
    if (call === undefined || (call.failure !== 'key_reused' && !call.isReplay)) return undefined;
    const owner = callsIn(this.context.all).find(({ to, key }) => to === call.to && key === call.key) ?? call;
    const facts = { call: call.label, other: owner.label, reply: call.reply };
    if (owner.effect !== call.effect || owner.verb !== call.verb) return advise('key/shared-by-steps', facts);
    if (this.context.order !== null && owner.subject !== call.subject) return advise('key/shared-by-orders', facts);
    return call.isReplay ? undefined : advise('key/payload-changed', facts);
  }
}

/** For a run that fails as a whole: why its last call that was turned away for its key was. */
export function keyClashIn(all: readonly Event[]): Advice | undefined {
  const call = callsIn(all).findLast(({ failure }) => failure === 'key_reused');
  return new Evidence({ events: [], all, order: call?.subject ?? null, service: undefined, said: '' }).keyClash(call);
}

const isInjected = (event: Event): boolean => event.type === 'note' && event.party !== PROGRAM;

export const undoes = ({ verb }: CallEvent): boolean => isInverse(verb);
export const begins = ({ verb }: CallEvent): boolean => isFirst(verb);

export const requestText = (request: CallEvent | undefined): string =>
  request === undefined || request.verb === 'do' ? 'the request' : `the ${request.verb}`;

/** As it follows "was". */
export const replyOf = (call: CallEvent | undefined): string =>
  call === undefined || call.reply === '' || call.reply === NO_REPLY ? 'left without an answer' : call.reply;
