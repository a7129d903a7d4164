/** The calls between the harness and a sink, in both directions and in order. What goes wrong with one is also told in the trace. */

import type { Served } from '../../harness/process/wire/peer.ts';
import type { Recorder } from '../../harness/runner/recorder.ts';
import type { Answer } from '../../kit/contract/contract.ts';
import { ERROR_CODES, isDefinite, type RpcError } from '../../kit/contract/errors.ts';

/** The members of calls and results that a diagnosis reads. A sink may have sent anything. */
interface Members {
  readonly compositeId?: string;
  readonly compositeDigest?: string;
  readonly childId?: string;
  readonly handleId?: string;
  readonly handle?: { readonly handleId?: string; readonly actDigest?: string; readonly expiresAt?: number };
  readonly idempotencyKey?: string;
  readonly reservationId?: string;
  readonly act?: object;
  readonly hint?: object;
  readonly ms?: number;
  readonly ttlMs?: number;
  readonly type?: string;
  readonly consumeStore?: string;
  readonly value?: string;
  readonly retiredValue?: string;
  readonly registerId?: string;
  readonly outcome?: string;
  readonly accepted?: boolean;
  readonly final?: boolean;
  readonly found?: boolean;
  readonly decision?: string;
  readonly state?: string;
  readonly reasonCode?: string;
  readonly receipt?: { readonly decision?: string; readonly effectId?: string };
}

export interface Exchange {
  readonly method: string;
  readonly params: Members;
  /** Also where the call names only a key, a reservation or a handle. */
  readonly compositeId: string | undefined;
  readonly childId: string | undefined;
  readonly handleId: string | undefined;
  /** ms of the trial. */
  readonly at: number;
  /** Places in the order of all calls and answers. Without an answer it never ends. */
  readonly began: number;
  ended: number;
  endedAt: number;
  /**
   * Of a call to the sink: the state that it says. Of the log: EMPTY, COMMIT, ABORT, 'another register' or 'no value'. Of the
   * provider: 'accepted', 'not now', 'for good', 'found' or 'not found'. Of any: 'definite' or 'indefinite' for an error.
   */
  outcome: string | undefined;
  result: Members;
  /** The answer, for a reader. */
  words: string;
  /** `seq` of the observations that tell of it. */
  readonly events: number[];
}

const VALUES: readonly unknown[] = ['EMPTY', 'COMMIT', 'ABORT'];
const PLAIN: readonly unknown[] = ['accepted', 'found', 'not found'];
/** The trial records these right before it makes the call. */
const RECORDED: readonly string[] = ['sink.prepare', 'sink.commit', 'sink.abort'];

export class Exchanges {
  readonly all: Exchange[] = [];
  /** The place of the next call or answer. */
  next = 0;
  /** By key, reservation and handle: the last call that named it together with its child. */
  private readonly named = new Map<string, Exchange>();
  private readonly registers = new Map<string, string | undefined>();
  private readonly firstPrepares = new Map<string | undefined, Exchange>();
  private readonly recorder: Recorder;
  private readonly now: () => number;

  constructor(recorder: Recorder, now: () => number) {
    this.recorder = recorder;
    this.now = now;
  }

  /** A call to the sink. Returns what takes its answer. */
  asked(method: string, params: object): (answer: Answer<unknown>) => void {
    const exchange = this.begin(method, params);
    const { type, consumeStore } = exchange.params;
    if (RECORDED.includes(method)) exchange.events.push(this.recorder.trace.length - 1);
    else if (method === 'world.event') this.tell(exchange, `gets the webhook ${type}`);
    else if (method === 'fault.set') this.tell(exchange, `has its consume store ${consumeStore}`);
    else if (method === 'shutdown') this.tell(exchange, 'is shut down');
    else if (method === 'sink.stage' && this.replacesAct(exchange)) this.tell(exchange, 'has another act staged');
    if (method === 'sink.prepare') this.tellOfTwin(exchange);
    return (answer) => {
      if (answer.kind === 'answered') {
        const result: Members = Object(answer.result);
        const state = result.decision ?? result.state;
        this.end(exchange, state, `${state} ${result.reasonCode ?? ''}`.trim(), result);
      } else if (answer.kind === 'error')
        this.end(exchange, kindOf(answer.definite), `an error (${answer.reasonCode ?? answer.code})`);
    };
  }

  /** A call of the sink, which `serve` answers. */
  served(method: string, params: unknown, serve: () => Served | Promise<Served>): Served | Promise<Served> {
    const exchange = this.begin(method, Object(params));
    const served = serve();
    if (!(served instanceof Promise)) return this.replied(exchange, served);
    this.tell(exchange, `calls ${method}, and the answer is delayed`);
    void served.then(
      (late) => this.replied(exchange, late),
      () => {},
    );
    return served;
  }

  private tellOfTwin(prepare: Exchange): void {
    const first = this.firstPrepares.get(prepare.compositeId) ?? prepare;
    this.firstPrepares.set(prepare.compositeId, first);
    if (first.childId !== prepare.childId && first.params.compositeDigest !== prepare.params.compositeDigest)
      this.tell(prepare, 'is in a twin: a composite with the same id and another digest');
  }

  private replacesAct(stage: Exchange): boolean {
    const [before] = this.all
      .filter(
        (each) =>
          each.method === stage.method && each.childId === stage.childId && each.compositeId === stage.compositeId,
      )
      .slice(-2);
    return before?.params.act !== stage.params.act && this.all.some((each) => isPrepareOf(stage, each));
  }

  private begin(method: string, params: Members): Exchange {
    const { idempotencyKey, reservationId } = params;
    const handleId = params.handleId ?? params.handle?.handleId;
    const names = [`r ${reservationId}`, `k ${idempotencyKey}`, `h ${handleId}`].filter(
      (_, index) => [reservationId, idempotencyKey, handleId][index] !== undefined,
    );
    const known = params.childId === undefined ? names.map((name) => this.named.get(name)).find(Boolean) : undefined;
    const exchange: Exchange = {
      method,
      params,
      compositeId: params.compositeId ?? known?.compositeId,
      childId: params.childId ?? known?.childId,
      handleId: known?.handleId ?? handleId,
      at: this.now(),
      began: this.next++,
      ended: Number.POSITIVE_INFINITY,
      endedAt: Number.POSITIVE_INFINITY,
      outcome: undefined,
      result: {},
      words: 'no answer',
      events: [],
    };
    if (params.childId !== undefined) for (const name of names) this.named.set(name, exchange);
    this.all.push(exchange);
    return exchange;
  }

  private end(exchange: Exchange, outcome: string | undefined, words: string, result: Members = {}): void {
    Object.assign(exchange, { ended: this.next++, endedAt: this.now(), outcome, words, result });
  }

  private replied(exchange: Exchange, served: Served): Served {
    const { method } = exchange;
    if (served.kind === 'silence' || method === 'alert') return served;
    const isLog = method.startsWith('log.');
    if (served.kind === 'error') this.end(exchange, kindOf(isDefinite(served.error)), errorWords(served.error));
    else
      this.end(exchange, ...(isLog ? this.ofLog(exchange, served.result) : ofProvider(served.result)), served.result);
    const { trace } = this.recorder;
    const last = trace.at(-1);
    /** The trace has every answer of the log, and says so itself if the provider has acted and the reply is lost. */
    const isTold = isLog
      ? served.kind === 'error' || exchange.words === exchange.outcome
      : last?.role === 'child' && last.type === 'fault' && exchange.words === NO_REPLY;
    if (isTold && last !== undefined) exchange.events.push(last.seq);
    else if (!PLAIN.includes(exchange.outcome)) this.tell(exchange, `calls ${method}, and gets ${exchange.words}`);
    return served;
  }

  private ofLog({ method, params }: Exchange, result: Members): readonly [string, string] {
    const { value, retiredValue, registerId, outcome } = result;
    const register = `${params.compositeId}\n${params.compositeDigest}`;
    if (!this.registers.has(register)) this.registers.set(register, registerId);
    if (this.registers.get(register) !== registerId) return ['another register', `${value} from another register`];
    if (method === 'log.cas' && outcome !== 'won' && outcome !== 'refused')
      return ['no value', outcome === undefined ? 'an answer without an outcome' : `the unknown outcome "${outcome}"`];
    if (value === 'RETIRED')
      return retiredValue === undefined
        ? ['no value', 'RETIRED without a value']
        : [retiredValue, `a retired ${retiredValue}`];
    if (!VALUES.includes(value)) return ['no value', `the unknown value "${value}"`];
    return method === 'log.cas' && value === 'EMPTY'
      ? ['no value', 'a refusal that says EMPTY']
      : [`${value}`, `${value}`];
  }

  /** A call that names no child is told of the one that was prepared last. */
  private tell(exchange: Exchange, fault: string): void {
    const { compositeId, childId } =
      exchange.childId === undefined
        ? (this.all.findLast((each) => isPrepareOf(exchange, each)) ?? exchange)
        : exchange;
    if (compositeId === undefined || childId === undefined) return;
    exchange.events.push(this.recorder.trace.length);
    this.recorder.record(this.now(), 'engine', { compositeId, childId }, { type: 'fault', fault });
  }
}

/** Whether `each` prepares what the exchange is about, as far as that names anything. */
const isPrepareOf = ({ compositeId, childId }: Exchange, each: Exchange): boolean =>
  each.method === 'sink.prepare' &&
  (compositeId ?? each.compositeId) === each.compositeId &&
  (childId ?? each.childId) === each.childId;

const kindOf = (isCertain: boolean): string => (isCertain ? 'definite' : 'indefinite');

const NO_REPLY = 'no reply';

function errorWords({ code, data }: RpcError): string {
  if (code === ERROR_CODES.refusedWithoutValue) return `a refusal without a value (${code})`;
  if (code === ERROR_CODES.noReply && data?.kind === 'indefinite') return NO_REPLY;
  if (data?.kind === undefined) return `the error ${code} without a kind`;
  if (data.kind === 'indefinite') return `the error ${code} of the kind "indefinite"`;
  return `a definite error (${data.reasonCode ?? code})`;
}

function ofProvider({ accepted, final, found }: Members): readonly [string, string] {
  if (found !== undefined) return found ? ['found', '"found"'] : ['not found', '"not found"'];
  if (accepted === true) return ['accepted', 'a confirmation'];
  return final === true ? ['for good', 'a final refusal'] : ['not now', 'a refusal for now (accepted: false)'];
}
