/**
 * How effects and reservations are seen in a trial: at the world that the harness plays, by a probe, or by the sink's
 * own report. With that every answer of the sink is judged (`response-monitor.ts`).
 */

import type { IssuedChild } from '../../harness/played/issuer.ts';
import type { World } from '../../harness/played/world.ts';
import type { Incarnations } from '../../harness/process/incarnations.ts';
import type { SinkMethod, SinkMethods, SinkParams, SinkResult } from '../../kit/contract/sink-methods.ts';
import type { Moment, ResponseMonitor } from '../response-monitor.ts';
import type { TraceWriter, Visibility } from '../trace-writer.ts';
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
  private readonly sink: Incarnations<SinkMethods>;
  private readonly world: World;
  private readonly traceWriter: TraceWriter;
  /** What the sink's clock shows; null if it is not driven. */
  private readonly sinkTime: () => number | null;
  private readonly monitor: ResponseMonitor;
  /** Undefined if the sink calls `world.*`, or if nothing can be seen. */
  private seen: EffectPoller | undefined;

  constructor(
    sink: Incarnations<SinkMethods>,
    world: World,
    traceWriter: TraceWriter,
    sinkTime: () => number | null,
    monitor: ResponseMonitor,
  ) {
    this.monitor = monitor;
    this.sink = sink;
    this.world = world;
    this.traceWriter = traceWriter;
    this.sinkTime = sinkTime;
  }

  /** Once, if the sink does not call `world.*`. Returns how many ms it may take until an effect can be seen. */
  async open({ probe, dataDir, responseTimeoutMs }: ProbeOptions): Promise<number> {
    if (this.isWorld || this.seen !== undefined) return 0;
    const eyes = await (probe === undefined ? ownReport(this.sink) : openProbe(probe, dataDir, responseTimeoutMs));
    if (eyes === undefined) return 0;
    this.seen = new EffectPoller(eyes, this.world, this.traceWriter);
    return eyes.settleMs;
  }

  private get isWorld(): boolean {
    return this.sink.introduction.capabilities.world === true;
  }

  /** By what effects and reservations are seen; null if they are not. */
  get name(): string | null {
    return this.isWorld ? 'the world' : (this.seen?.source.name ?? null);
  }

  get claim(): EffectSource['claim'] {
    return this.seen?.source.claim;
  }

  /** When a reservation can be seen; one in a ledger of the sink's own never can. */
  get reservations(): Visibility {
    if (this.seen !== undefined) return 'later';
    return this.sink.introduction.capabilities.reservesAt === 'sink' ? 'never' : 'at once';
  }

  /** Undefined if there is nothing to wait for: the world has seen everything already. */
  observe(): Promise<void> | undefined {
    return this.sink.isDown || this.seen === undefined ? undefined : this.lookWith(this.seen);
  }

  private async lookWith(seen: EffectPoller): Promise<void> {
    const claims = this.monitor.pending;
    await seen.settled();
    this.monitor.seen(this.moment(true), claims);
  }

  /** An answer of the sink, in the moment in which its line arrives. */
  onResponse<M extends SinkMethod>(method: M, params: SinkParams<M>, result: SinkResult<M>): void {
    if (method !== 'initialize') this.monitor.heard(method, params, result, this.moment(this.isWorld));
  }

  /** `isSettled`: what has taken effect by now can be seen. */
  private moment(isSettled: boolean): Moment {
    const { sink, world, traceWriter } = this;
    return {
      sinkId: sink.introduction.sinkId,
      sinkTime: this.sinkTime(),
      trace: traceWriter.recorder.trace,
      /** The states are those of a child that promises; a sink that cannot prepare has others. */
      isAtRest:
        this.sinkTime() !== null &&
        this.seen === undefined &&
        sink.openCalls === 0 &&
        sink.introduction.capabilities.prepare !== false,
      effects: (compositeId, childId) =>
        isSettled ? world.effectsOf(compositeId, childId).map(({ actDigest }) => actDigest) : null,
      childOf: (compositeId, childId): IssuedChild | undefined => traceWriter.childOf(compositeId, childId),
      isRefusedForGood: (child) => traceWriter.isRefusedForGood(child),
    };
  }

  async end(): Promise<void> {
    await this.seen?.source.end();
  }
}
