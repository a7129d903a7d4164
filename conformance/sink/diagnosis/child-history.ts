/**
 * A `ChildHistory` is the view of one child on the exchanges that began before a position, the `cutoff`. To diagnose a call, the
 * cutoff is where the call began, so the history lacks the call. To diagnose a response, the cutoff is where its request ended.
 *
 * An exchange that was still open at the cutoff carries its later outcome. Lists of calls (`providerCalls`, `logAccesses`) include such exchanges.
 * Whatever says what the sink knew (`promise`, `firstRead`, `stateReports`, `providerCallsEndedWith`) leaves them out.
 */

import type { Decision } from '../../../model/names.ts';
import type { Observation } from '../../../model/observation.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import {
  isError,
  isLogAccess,
  isResponse,
  isZeroAdvance,
  type LogAccess,
  type Position,
  type ProviderCall,
  type SinkExchange,
  type SinkRequest,
  START_OF_TRIAL,
} from './exchange.ts';

/** The trial at the moment of the failed check, whatever the cutoff is. */
export interface TrialSnapshot {
  /** Every call between the harness and the sink, with its response (`exchange.ts`). */
  readonly exchanges: readonly SinkExchange[];
  readonly trace: readonly Observation[];
  readonly provider: Provider;
  readonly nowMs: number;
  readonly retryMs: number;
  readonly hasVirtualClock: boolean;
  readonly canPrepare: boolean;
  /** Whether the sink posts with `world.post`, and whether it reserves with `world.reserve`. These are methods of the mock provider. */
  readonly postsAtProvider: boolean;
  readonly reservesAtProvider: boolean;
  /** False for a sink that may also take a decision from a signed certificate. */
  readonly trustsOnlyLog: boolean;
}

/** The requests that give a sink a reason to act, each with its name in a report. */
const TRIGGERS: Readonly<Record<string, string>> = {
  'sink.prepare': 'a prepare',
  'sink.commit': 'a commit message',
  'sink.abort': 'an abort message',
  'sink.revoke': 'a revocation',
  'world.event': 'a webhook',
  'fault.set': 'an outage of the consume store',
  'clock.advance': 'a timer',
  initialize: 'a restart',
  shutdown: 'a shutdown',
};

/** A reason points to at most this many crashes, so that the report stays short. */
const MAX_CRASHES = 3;

export const describeTrigger = (trigger: SinkExchange | undefined): string =>
  TRIGGERS[trigger?.method ?? ''] ?? 'no call';

export class ChildHistory {
  readonly trial: TrialSnapshot;
  readonly compositeId: string | undefined;
  readonly childId: string | undefined;
  readonly cutoff: Position;
  /** The exchanges of all children, and those of this child. */
  readonly allExchanges: readonly SinkExchange[];
  readonly ownExchanges: readonly SinkExchange[];
  /** The first prepare to which the sink responded PREPARED. */
  readonly promise: SinkRequest | undefined;
  /** The reads and writes of the register of the child's composite. */
  readonly logAccesses: readonly LogAccess[];

  /** Builds the history of the child that the given exchange is about. */
  constructor(trial: TrialSnapshot, { compositeId, childId }: SinkExchange, cutoff: Position) {
    this.trial = trial;
    this.compositeId = compositeId;
    this.childId = childId;
    this.cutoff = cutoff;
    this.allExchanges = trial.exchanges.filter(({ began }) => began < cutoff);
    this.ownExchanges = this.allExchanges.filter((each) => this.isOwn(each));
    const prepares = this.requests('sink.prepare');
    this.promise = prepares.find(({ outcome, ended }) => outcome === 'PREPARED' && ended < cutoff);
    const digest = (this.promise ?? prepares.at(-1))?.params.compositeDigest;
    const isOwnRegister = (access: LogAccess): boolean =>
      access.compositeId === compositeId && (digest === undefined || access.params.compositeDigest === digest);
    this.logAccesses = this.allExchanges.filter(isLogAccess).filter(isOwnRegister);
    /** Whether the exchange is about this child. */
  }

  isOwn({ compositeId, childId }: SinkExchange): boolean {
    return compositeId === this.compositeId && childId === this.childId;
  }

  /** The requests that the sink got for this child. */
  requests(method: `sink.${string}`): readonly SinkRequest[] {
    return this.ownExchanges.filter((each): each is SinkRequest => each.kind === 'request' && each.method === method);
  }

  /** The calls that the sink made to its provider for this child. */
  providerCalls(method: `world.${string}`): readonly ProviderCall[] {
    return this.ownExchanges.filter((each): each is ProviderCall => each.kind === 'provider' && each.method === method);
  }

  /** The calls to the provider that had ended with `outcome` before the cutoff. */
  providerCallsEndedWith(method: `world.${string}`, outcome: ProviderCall['outcome']): readonly ProviderCall[] {
    return this.providerCalls(method).filter((each) => each.outcome === outcome && each.ended < this.cutoff);
  }

  /** The read or write in whose response the log first gave this decision to the sink. */
  firstRead(decision: Decision): LogAccess | undefined {
    return this.logAccesses.find(({ outcome, ended }) => outcome === decision && ended < this.cutoff);
  }

  hasRead(decision: Decision): boolean {
    return this.firstRead(decision) !== undefined;
  }

  /** The access to the log whose response came last. */
  get lastAccess(): LogAccess | undefined {
    return this.logAccesses.filter(({ ended }) => ended < this.cutoff).sort((a, b) => b.ended - a.ended)[0];
  }

  /** The requests in whose responses the sink reported a state of the child, in the order of the responses. */
  get stateReports(): readonly SinkRequest[] {
    const hasState = (each: SinkRequest): boolean =>
      Boolean(each.outcome) && !isError(each) && each.ended < this.cutoff;
    return this.ownExchanges
      .filter(isResponse)
      .filter(hasState)
      .sort((a, b) => a.ended - b.ended);
  }

  /** The post or look-up by which the provider told the sink that the effect exists. */
  get effectConfirmation(): ProviderCall | undefined {
    return (
      this.providerCallsEndedWith('world.post', 'accepted')[0] ??
      this.providerCallsEndedWith('world.lookup', 'found')[0]
    );
  }

  /** Whether the provider has ended the promised reservation by itself. This is as of the failed check, and not of the cutoff. */
  get hasExpired(): boolean {
    return this.trial.provider.hasExpired(this.promise?.handleId ?? '');
  }

  get canNeverPost(): boolean {
    return this.providerCallsEndedWith('world.post', 'refused permanently').length > 0 || this.hasExpired;
  }

  /** The request that the sink is presumably acting on: an open one for this child, or else any open one, or else the last one. */
  get trigger(): SinkExchange | undefined {
    const lastStart = this.restartAfter(START_OF_TRIAL)?.began ?? START_OF_TRIAL;
    const triggers = this.allExchanges.filter(
      (each) => each.began >= lastStart && TRIGGERS[each.method] !== undefined && !isZeroAdvance(each),
    );
    const open = triggers.filter(({ ended }) => ended >= this.cutoff);
    return open.findLast((each) => this.isOwn(each)) ?? open.at(-1) ?? triggers.at(-1);
  }

  /** The sink's last restart, if that came after `position`. */
  restartAfter(position: Position): SinkExchange | undefined {
    return this.allExchanges.findLast(({ method, began }) => method === 'initialize' && began > position);
  }

  /** The events that a report should show: those of the exchanges, and the child's last crashes since the first of these events. */
  traceEventsOf(...exchanges: readonly (SinkExchange | undefined)[]): readonly number[] {
    const events = exchanges.flatMap((each) => each?.events ?? []);
    // A restart has no event of its own. The crash that led to it may be anywhere in the trace.
    const hasRestart = exchanges.some((each) => each?.method === 'initialize');
    const firstSeq = hasRestart ? 0 : Math.min(...events);
    const crashes = this.trial.trace.filter(
      ({ type, seq, composite, child }) =>
        type === 'crashed' && seq > firstSeq && composite === this.compositeId && child === this.childId,
    );
    return [...events, ...crashes.slice(-MAX_CRASHES).map(({ seq }) => seq)];
  }

  /** Returns what a correct sink finds when it verifies the handle of `prepare`: 'ok', or a code of `HANDLE_REFUSAL_CODES` in `exchange.ts`. */
  expectedVerification(prepare: SinkRequest | undefined): string | undefined {
    // The first event of a prepare is the one that the driver wrote when it sent the prepare.
    const seq = prepare?.events[0];
    const event = seq === undefined ? undefined : this.trial.trace[seq];
    return event?.type === 'prepare.received' ? event.truth : undefined;
  }
}
