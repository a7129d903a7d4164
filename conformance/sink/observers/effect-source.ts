/**
 * An `EffectSource` reports the effects of a sink that does not call the mock provider. The source is a probe of the real system or, failing that,
 * the sink itself. `effect-observer.ts` runs an `EffectPoller`, which copies these reports into the mock provider and the trace. So a case looks in
 * one place, whatever the sink. `provider.note` adds an effect that was seen, and `provider.openFor` returns the open reservations of a handle.
 */

import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import type { Provider } from '../../harness/simulated/provider.ts';
import type { TraceListener } from '../../harness/simulated/service.ts';
import { sleep } from '../../io/clock.ts';

export interface SeenEffect {
  readonly compositeId: string;
  readonly childId: string;
  readonly actDigest: string;
}

export interface SeenReservation {
  readonly compositeId: string;
  readonly childId: string;
}

export interface EffectSource {
  /** The report prints this name. */
  readonly name: string;
  /** How long the real system may take until an effect can be seen. */
  readonly settleMs: number;
  effects(): Promise<readonly SeenEffect[]>;
  reservations(): Promise<readonly SeenReservation[]>;
  /** Tries to take what is reserved for the child, as a third party would, and returns whether that worked. Not every source can. */
  claim?(child: IssuedChild): Promise<boolean>;
  end(): Promise<void>;
}

/** Copies new effects, new reservations and ended reservations from a source into the mock provider and into the trace. */
export class EffectPoller {
  readonly source: EffectSource;
  private readonly provider: Provider;
  private readonly traceWriter: TraceListener;
  /** The reservations that the source listed at the last poll, by `nameOf`. */
  private listed = new Set<string>();

  constructor(source: EffectSource, provider: Provider, traceWriter: TraceListener) {
    this.source = source;
    this.provider = provider;
    this.traceWriter = traceWriter;
  }

  /** Waits until the real system shows all that has happened so far, and polls then. */
  async pollWhenSettled(): Promise<void> {
    await sleep(this.source.settleMs);
    await this.poll();
  }

  private async poll(): Promise<void> {
    const { source, provider, traceWriter } = this;
    // Effects come first, so that a reservation that has ended in a post is not recorded as dropped.
    for (const effect of newEffects(await source.effects(), provider)) {
      const child = traceWriter.childOf(effect.compositeId, effect.childId);
      if (child === undefined) {
        this.reportUnissued('an effect', effect.compositeId, effect.childId);
        continue;
      }
      const { effectId } = provider.addReportedEffect(effect, child.handle.handleId, traceWriter.now());
      traceWriter.posted(child, effectId, effect.actDigest);
    }
    const listed = new Set((await source.reservations()).map(nameOf));
    for (const name of listed) {
      const child = traceWriter.childOf(...partsOf(name));
      if (child === undefined && !this.listed.has(name)) this.reportUnissued('a reservation', ...partsOf(name));
      if (child === undefined || provider.openFor(child.handle.handleId).length > 0) continue;
      if (provider.reserve(name, child.handle.handleId, traceWriter.now()))
        traceWriter.reserved(child, child.handle.handleId);
    }
    // A reservation that is not listed any more has ended. `dropped` records that it has ended without a post.
    for (const name of this.listed) {
      if (listed.has(name) || provider.release(name) === undefined) continue;
      const child = traceWriter.childOf(...partsOf(name));
      if (child !== undefined) traceWriter.dropped(child, child.handle.handleId);
    }
    this.listed = listed;
  }

  private reportUnissued(what: string, compositeId: string, childId: string): void {
    this.traceWriter.reportUnissued(`${what} of "${childId}" of "${compositeId}"`, compositeId, 'real system');
  }
}

/**
 * Returns the effects that the mock provider does not have yet. Effects have no id, so equal ones are counted: two seen and one known
 * gives one.
 */
function newEffects(seen: readonly SeenEffect[], provider: Provider): readonly SeenEffect[] {
  const known = new Map<string, number>();
  for (const effect of provider.effects) known.set(keyOf(effect), (known.get(keyOf(effect)) ?? 0) + 1);
  return seen.filter((effect) => {
    const left = known.get(keyOf(effect)) ?? 0;
    known.set(keyOf(effect), left - 1);
    return left <= 0;
  });
}

const keyOf = ({ compositeId, childId, actDigest }: SeenEffect): string =>
  JSON.stringify([compositeId, childId, actDigest]);
const nameOf = ({ compositeId, childId }: SeenReservation): string => JSON.stringify([compositeId, childId]);
const partsOf = (name: string): [string, string] => JSON.parse(name) as [string, string];
