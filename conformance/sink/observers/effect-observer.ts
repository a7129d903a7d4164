/**
 * Observes the effects and reservations of a sink. If the sink calls the mock provider (the methods `world.*`), they are seen at once. Otherwise an
 * `EffectSource`, such as a probe, is polled. The driver calls `open` at each start, `onResponse` at each response, and `observe` after each request.
 * The observer passes each response on to the response monitor, with a snapshot of what can be seen in that moment.
 */

import type { Incarnations } from '../../harness/process/incarnations.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import type { SinkMethod, SinkMethods, SinkParams, SinkResult } from '../../kit/contract/sink-methods.ts';
import type { ResponseMonitor, ResponseSnapshot } from '../response-monitor.ts';
import type { ReservationVisibility, TraceWriter } from '../trace-writer.ts';
import { EffectPoller, type EffectSource } from './effect-source.ts';
import { ownReport } from './own-report.ts';
import { openProbe } from './probe.ts';

export interface ProbeOptions {
  /** A command that looks at the real system. */
  readonly probe?: string;
  readonly dataDir: string;
  readonly responseTimeoutMs: number;
}

export class EffectObserver {
  /** The connection to the sink's current process. Its `introduction` is the response to `initialize`. */
  private readonly sink: Incarnations<SinkMethods>;
  private readonly provider: Provider;
  private readonly traceWriter: TraceWriter;
  /** The sink's virtual time, or null in real time. */
  private readonly sinkTime: () => number | null;
  private readonly monitor: ResponseMonitor;
  /** Undefined if the sink calls `world.*`, or if nothing can be seen. */
  private poller: EffectPoller | undefined;

  constructor(
    sink: Incarnations<SinkMethods>,
    provider: Provider,
    traceWriter: TraceWriter,
    sinkTime: () => number | null,
    monitor: ResponseMonitor,
  ) {
    this.monitor = monitor;
    this.sink = sink;
    this.provider = provider;
    this.traceWriter = traceWriter;
    this.sinkTime = sinkTime;
  }

  /**
   * Chooses the source at the first start: the probe if there is one, or else the sink itself. Returns how many ms an effect takes to
   * show.
   */
  async open({ probe, dataDir, responseTimeoutMs }: ProbeOptions): Promise<number> {
    if (this.callsMockProvider || this.poller !== undefined) return 0;
    const source = await (probe === undefined ? ownReport(this.sink) : openProbe(probe, dataDir, responseTimeoutMs));
    if (source === undefined) return 0;
    this.poller = new EffectPoller(source, this.provider, this.traceWriter);
    return source.settleMs;
  }

  private get callsMockProvider(): boolean {
    return this.sink.introduction.capabilities.world === true;
  }

  /** The name of what observes the effects, for the report. It is null if nothing does. */
  get name(): string | null {
    return this.callsMockProvider ? 'the world' : (this.poller?.source.name ?? null);
  }

  /** The probe's function that tries to take what a child has reserved, if the probe has one. */
  get tryTakingReserved(): EffectSource['claim'] {
    return this.poller?.source.claim;
  }

  /** When a reservation can be seen. A poller may show any reservation. Without one, a reservation in the sink's own ledger stays unseen. */
  get reservationVisibility(): ReservationVisibility {
    if (this.poller !== undefined) return 'later';
    return this.sink.introduction.capabilities.reservesAt === 'sink' ? 'never' : 'at once';
  }

  /** Polls the source, if there is one and the sink is running. Otherwise there is nothing to wait for. */
  observe(): Promise<void> | undefined {
    return this.sink.isDown || this.poller === undefined ? undefined : this.poll(this.poller);
  }

  private async poll(poller: EffectPoller): Promise<void> {
    const checkReportedEffects = this.monitor.beginPoll();
    await poller.pollWhenSettled();
    checkReportedEffects(this.snapshot(true));
  }

  /** The driver calls this in the moment in which a response arrives. */
  onResponse<M extends SinkMethod>(method: M, params: SinkParams<M>, result: SinkResult<M>): void {
    if (method !== 'initialize') this.monitor.onResponse(method, params, result, this.snapshot(this.callsMockProvider));
  }

  /** `areEffectsVisible` is true if the mock provider has every effect that the sink has made so far. */
  private snapshot(areEffectsVisible: boolean): ResponseSnapshot {
    const { sink, provider, traceWriter } = this;
    return {
      sinkId: sink.introduction.sinkId,
      sinkTime: this.sinkTime(),
      trace: traceWriter.recorder.trace,
      /** The rules for states describe a sink that can prepare, so no other sink counts as at rest. */
      isAtRest:
        this.sinkTime() !== null &&
        this.poller === undefined &&
        sink.openCalls === 0 &&
        sink.introduction.capabilities.prepare !== false,
      effects: (compositeId, childId) =>
        areEffectsVisible ? provider.effectsOf(compositeId, childId).map(({ actDigest }) => actDigest) : null,
      childOf: (compositeId, childId): IssuedChild | undefined => traceWriter.childOf(compositeId, childId),
      isRefusedPermanently: (child) => traceWriter.isRefusedPermanently(child),
    };
  }

  async end(): Promise<void> {
    await this.poller?.source.end();
  }
}
