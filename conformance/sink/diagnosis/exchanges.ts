/**
 * Records the exchanges of a trial, in order, and links each to the events of the trace that show it. If the trace has no event for
 * something unusual, such as a webhook or a refusal, a note is added. Notes are for the report. Their role `engine` says that the harness wrote them. A note
 * has the type `fault`, whose field of that name holds the text. `ServedResponse` is what the mock log or provider does with a call: a result, an error, or `silence`.
 */

import type { ServedResponse } from '../../harness/process/wire/peer.ts';
import type { Recorder } from '../../harness/runner/recorder.ts';
import { isObject } from '../../io/values.ts';
import type { RpcOutcome } from '../../kit/contract/contract.ts';
import { isDefinite } from '../../kit/contract/errors.ts';
import {
  type ErrorKind,
  type ExchangeFields,
  type ExchangeOf,
  type LogAccess,
  NEVER_ANSWERED,
  type Outcomes,
  type Position,
  type ProviderCall,
  positionOf,
  type SinkExchange,
  type SinkRequest,
} from './exchange.ts';
import {
  type ClassifiedResponse,
  describeError,
  isNoReply,
  readLogResult,
  readProviderResult,
} from './read-response.ts';

/** The driver writes an event for each of these requests right before it sends the request. */
const TRACED_REQUESTS: readonly string[] = ['sink.prepare', 'sink.commit', 'sink.abort'];

const fieldsOf = (value: unknown): ExchangeFields => (isObject(value) ? value : {});
const errorKind = (isDefiniteError: boolean): ErrorKind => (isDefiniteError ? 'definite' : 'indefinite');

/** Whether `candidate` is a prepare for the composite and child of the exchange. An id that the exchange lacks matches any. */
const isPrepareOf = ({ compositeId, childId }: SinkExchange, candidate: SinkExchange): boolean =>
  candidate.method === 'sink.prepare' &&
  (compositeId ?? candidate.compositeId) === candidate.compositeId &&
  (childId ?? candidate.childId) === candidate.childId;

export class Exchanges {
  readonly all: SinkExchange[] = [];
  private nextIndex = 0;
  /** For each reservation, key and handle, the ids of the last call that named it together with a child. */
  private readonly owners = new Map<string, Pick<SinkExchange, 'compositeId' | 'childId' | 'handleId'>>();
  /** The `registerId` in the log's first result, by the id and digest of a composite. */
  private readonly firstRegisterIds = new Map<string, string | undefined>();
  /** The first prepare, by the id of a composite. */
  private readonly firstPrepares = new Map<string | undefined, SinkRequest>();
  private readonly recorder: Recorder;
  private readonly nowMs: () => number;

  constructor(recorder: Recorder, nowMs: () => number) {
    this.recorder = recorder;
    this.nowMs = nowMs;
  }

  /** Records a request to the sink. Returns the function that records its response. */
  asked(method: string, params: object): (response: RpcOutcome<unknown>) => void {
    const request = this.begin('request', method, params);
    this.all.push(request);
    this.linkRequestToTrace(request);
    return (response) => {
      if (response.kind === 'answered') {
        const result = fieldsOf(response.result);
        const state = result.decision ?? result.state;
        this.end(request, { outcome: state, text: `${state} ${result.reasonCode ?? ''}`.trim() }, result);
      } else if (response.kind === 'error') {
        const text = `an error (${response.reasonCode ?? response.code})`;
        this.end(request, { outcome: errorKind(response.definite), text });
      }
    };
  }

  /** Records a call of the sink, and the response that `serve` gives to it. A response of the kind `silence` is never sent. */
  served(
    method: string,
    params: unknown,
    serve: () => ServedResponse | Promise<ServedResponse>,
  ): ServedResponse | Promise<ServedResponse> {
    const call = this.beginCallOfSink(method, fieldsOf(params));
    this.all.push(call);
    const recordResponse = (response: ServedResponse): void => {
      if (call.kind === 'log') this.endLogAccess(call, response);
      else if (call.kind === 'provider') this.endProviderCall(call, response);
    };
    const served = serve();
    if (served instanceof Promise) {
      this.addNote(call, `calls ${method}, and the answer is delayed`);
      void served.then(recordResponse, () => {});
    } else recordResponse(served);
    return served;
  }

  private linkRequestToTrace(request: SinkRequest): void {
    const { method, params } = request;
    if (TRACED_REQUESTS.includes(method)) request.events.push(this.recorder.trace.length - 1);
    else if (method === 'world.event') this.addNote(request, `gets the webhook ${params.type}`);
    else if (method === 'fault.set') this.addNote(request, `has its consume store ${params.consumeStore}`);
    else if (method === 'shutdown') this.addNote(request, 'is shut down');
    else if (method === 'sink.stage' && this.replacesAct(request)) this.addNote(request, 'has another act staged');
    if (method === 'sink.prepare') this.noteIfTwin(request);
  }

  private noteIfTwin(prepare: SinkRequest): void {
    const first = this.firstPrepares.get(prepare.compositeId) ?? prepare;
    this.firstPrepares.set(prepare.compositeId, first);
    if (first.childId !== prepare.childId && first.params.compositeDigest !== prepare.params.compositeDigest)
      this.addNote(prepare, 'is in a twin: a composite with the same id and another digest');
  }

  /** Whether `stage` brings a new act for a child that has had a prepare. The harness stages the same act as the same object. */
  private replacesAct(stage: SinkRequest): boolean {
    const previous = this.all.findLast(
      (each) =>
        each !== stage &&
        each.method === stage.method &&
        each.childId === stage.childId &&
        each.compositeId === stage.compositeId,
    );
    if (previous === undefined || previous.params.act === stage.params.act) return false;
    return this.all.some((each) => isPrepareOf(stage, each));
  }

  private takePosition(): Position {
    return positionOf(this.nextIndex++);
  }

  private beginCallOfSink(method: string, params: ExchangeFields): SinkExchange {
    if (method === 'alert') return this.begin('alert', method, params);
    return method.startsWith('log.') ? this.begin('log', method, params) : this.begin('provider', method, params);
  }

  private begin<Kind extends keyof Outcomes>(kind: Kind, method: string, params: ExchangeFields): ExchangeOf<Kind> {
    const handleId = params.handleId ?? params.handle?.handleId;
    const names: string[] = [];
    if (params.reservationId !== undefined) names.push(`reservation ${params.reservationId}`);
    if (params.idempotencyKey !== undefined) names.push(`key ${params.idempotencyKey}`);
    if (handleId !== undefined) names.push(`handle ${handleId}`);
    const namesChild = params.childId !== undefined;
    const owner = namesChild ? undefined : names.map((name) => this.owners.get(name)).find(Boolean);
    const exchange: ExchangeOf<Kind> = {
      kind,
      method,
      params,
      compositeId: params.compositeId ?? owner?.compositeId,
      childId: params.childId ?? owner?.childId,
      handleId: owner?.handleId ?? handleId,
      began: this.takePosition(),
      ended: NEVER_ANSWERED,
      beganAtMs: this.nowMs(),
      endedAtMs: Number.POSITIVE_INFINITY,
      outcome: undefined,
      result: {},
      responseText: 'no answer',
      events: [],
    };
    if (namesChild) for (const name of names) this.owners.set(name, exchange);
    return exchange;
  }

  private end<Kind extends keyof Outcomes>(
    exchange: ExchangeOf<Kind>,
    reading: ClassifiedResponse<Kind>,
    result: ExchangeFields = {},
  ): void {
    exchange.ended = this.takePosition();
    exchange.endedAtMs = this.nowMs();
    exchange.outcome = reading.outcome;
    exchange.responseText = reading.text;
    exchange.result = result;
  }

  /** The log has just written an event for its response. That event shows an error or an ordinary value well enough. */
  private endLogAccess(access: LogAccess, served: ServedResponse): void {
    if (served.kind === 'silence') return;
    const reading: ClassifiedResponse<'log'> =
      served.kind === 'error'
        ? { outcome: errorKind(isDefinite(served.error)), text: describeError(served.error) }
        : readLogResult(access.method, served.result, this.firstRegisterId(access, served.result));
    this.end(access, reading, served.kind === 'error' ? {} : served.result);
    const lastEvent = this.recorder.trace.at(-1);
    const isInTrace = served.kind === 'error' || reading.isOrdinary;
    if (isInTrace && lastEvent !== undefined) access.events.push(lastEvent.seq);
    else this.noteResponse(access);
  }

  /** If the provider has acted and its reply is lost, it has just written a `fault` event. Other failures need a note. */
  private endProviderCall(call: ProviderCall, served: ServedResponse): void {
    if (served.kind === 'silence') return;
    const reading: ClassifiedResponse<'provider'> =
      served.kind === 'error'
        ? { outcome: errorKind(isDefinite(served.error)), text: describeError(served.error) }
        : readProviderResult(served.result);
    this.end(call, reading, served.kind === 'error' ? {} : served.result);
    const lastEvent = this.recorder.trace.at(-1);
    const isLost = served.kind === 'error' && isNoReply(served.error);
    if (isLost && lastEvent?.role === 'child' && lastEvent.type === 'fault') call.events.push(lastEvent.seq);
    else if (!reading.isOrdinary) this.noteResponse(call);
  }

  private firstRegisterId({ params }: LogAccess, { registerId }: ExchangeFields): string | undefined {
    const composite = `${params.compositeId}\n${params.compositeDigest}`;
    if (!this.firstRegisterIds.has(composite)) this.firstRegisterIds.set(composite, registerId);
    return this.firstRegisterIds.get(composite);
  }

  private noteResponse(call: SinkExchange): void {
    this.addNote(call, `calls ${call.method}, and gets ${call.responseText}`);
  }

  /** An event needs a child. The note of a call that names none goes to the child that was prepared last. */
  private addNote(exchange: SinkExchange, text: string): void {
    const about = exchange.childId === undefined ? this.all.findLast((each) => isPrepareOf(exchange, each)) : exchange;
    if (about?.compositeId === undefined || about.childId === undefined) return;
    const { compositeId, childId } = about;
    exchange.events.push(this.recorder.trace.length);
    this.recorder.record(this.nowMs(), 'engine', { compositeId, childId }, { type: 'fault', fault: text });
  }
}
