/**
 * A `SinkExchange` is one call between the harness and a sink, in either direction, together with its response.
 * It lies on two scales. `began` and `ended` are positions, which tell what came first. `beganAtMs` and `endedAtMs` are times,
 * which tell how long something took. Times cannot give the order, because a virtual clock stands still during many calls.
 */
import type { ChildState, Decision } from '../../../model/names.ts';

/** An index in the sequence of all calls and responses of a trial. The brand keeps a time from being passed as a position. */
export type Position = number & { readonly brand: 'Position' };
export const positionOf = (index: number): Position => index as Position;
/** The position of the sink's first `initialize`. Every other call and every response comes after it. */
export const START_OF_TRIAL = positionOf(0);
/** A position after every response that has come. */
export const AFTER_ALL_RESPONSES = positionOf(Number.MAX_SAFE_INTEGER);
/** The end of an exchange that has no response. It lies even after `AFTER_ALL_RESPONSES`. */
export const NEVER_ANSWERED = positionOf(Number.POSITIVE_INFINITY);

/** The fields of params and results that a diagnosis reads. They are not validated, since a wrong sink may send anything. */
export interface ExchangeFields {
  readonly compositeId?: string;
  readonly compositeDigest?: string;
  readonly childId?: string;
  readonly handleId?: string;
  readonly handle?: { readonly handleId?: string; readonly actDigest?: string };
  readonly idempotencyKey?: string;
  readonly reservationId?: string;
  readonly act?: object;
  readonly hint?: object;
  readonly ms?: number;
  readonly ttlMs?: number;
  readonly type?: string;
  readonly consumeStore?: string;
  readonly value?: string;
  readonly retiredValue?: Decision;
  readonly registerId?: string;
  readonly outcome?: string;
  readonly accepted?: boolean;
  readonly final?: boolean;
  readonly found?: boolean;
  readonly decision?: ChildState;
  readonly state?: ChildState;
  readonly reasonCode?: string;
  readonly receipt?: { readonly decision?: string; readonly effectId?: string };
}

/** After a definite error, nothing has happened. After an indefinite one, the call may have taken effect. */
export type ErrorKind = 'definite' | 'indefinite';

/** How each kind of exchange can end. */
export interface Outcomes {
  /** The harness calls the sink, which reports the state of the child. */
  readonly request: ChildState | ErrorKind;
  /** The sink reads or writes the log. 'another register' and 'no value' are responses that it must not trust. */
  readonly log: 'EMPTY' | Decision | 'another register' | 'no value' | ErrorKind;
  /** The sink calls its provider. 'found' and 'not found' are the results of a look-up. */
  readonly provider: 'accepted' | 'refused for now' | 'refused permanently' | 'found' | 'not found' | ErrorKind;
  /** The sink alerts an operator, and gets no response. */
  readonly alert: never;
}

export interface ExchangeOf<Kind extends keyof Outcomes> {
  readonly kind: Kind;
  readonly method: string;
  readonly params: ExchangeFields;
  /** If the call names only a key, a reservation or a handle, these ids are those of an earlier call that named it too. */
  readonly compositeId: string | undefined;
  readonly childId: string | undefined;
  readonly handleId: string | undefined;
  readonly began: Position;
  ended: Position;
  /** Times are in ms of the trial's clock. */
  readonly beganAtMs: number;
  endedAtMs: number;
  /** Undefined if there is no response, or if a response of the sink has no state. */
  outcome: Outcomes[Kind] | undefined;
  result: ExchangeFields;
  /** The response as a report prints it, such as "REJECTED EF-041" or "a final refusal". */
  responseText: string;
  /** The indices (`seq`) of the events in the trace that show this exchange. */
  readonly events: number[];
}

export type SinkRequest = ExchangeOf<'request'>;
export type LogAccess = ExchangeOf<'log'>;
export type ProviderCall = ExchangeOf<'provider'>;
export type SinkExchange = SinkRequest | LogAccess | ProviderCall | ExchangeOf<'alert'>;

export const isLogAccess = (exchange: SinkExchange): exchange is LogAccess =>
  exchange.kind === 'log' && (exchange.method === 'log.read' || exchange.method === 'log.cas');

/** Whether the sink has responded to a `sink.*` request with a state or an error. */
export const isResponse = (exchange: SinkExchange): exchange is SinkRequest =>
  exchange.kind === 'request' && exchange.method.startsWith('sink.') && exchange.outcome !== undefined;

export const isCommitOrAbort = ({ method }: SinkExchange): boolean =>
  method === 'sink.commit' || method === 'sink.abort';
export const isError = ({ outcome }: SinkExchange): boolean => outcome === 'definite' || outcome === 'indefinite';
export const gaveDecision = ({ outcome }: LogAccess): boolean => outcome === 'COMMIT' || outcome === 'ABORT';

/** In an open state the child has promised, and has not posted or released yet. */
export const reportsOpenState = ({ outcome }: SinkRequest): boolean =>
  outcome === 'PREPARED' || outcome === 'HOLD' || outcome === 'POSTING';
export const reportsFinalState = ({ outcome }: SinkRequest): boolean =>
  outcome === 'EFFECTUATED' || outcome === 'RELEASED' || outcome === 'CANNOT_POST';

/** The harness advances the clock by 0 ms only to wait for the sink's background work. That gives the sink no new reason to act. */
export const isZeroAdvance = ({ params }: SinkExchange): boolean => params.ms === 0;

/** The codes with which a sink refuses a handle. */
export const HANDLE_REFUSAL_CODES = {
  wrongDigest: 'EF-023',
  invalidHandle: 'EF-040',
  staleHandle: 'EF-041',
  consumeStoreDown: 'EF-081',
} as const;
