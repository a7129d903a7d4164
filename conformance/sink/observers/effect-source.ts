/**
 * Who else saw what took effect, where the sink does not call `world.*`: a probe of the real system, or, for want of
 * anything better, the sink's own `sink.effects`. What they see is put into the world, so that a case looks at one
 * place.
 */

import type { IssuedChild } from '../../harness/played/issuer.ts';
import type { TraceListener } from '../../harness/played/service.ts';
import type { World } from '../../harness/played/world.ts';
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
  /** For the report. */
  readonly name: string;
  /** What the real system may take until an effect can be seen. */
  readonly settleMs: number;
  effects(): Promise<readonly SeenEffect[]>;
  reservations(): Promise<readonly SeenReservation[]>;
  /** Whether a third party gets what is reserved for this child; undefined where it cannot try. */
  claim?(child: IssuedChild): Promise<boolean>;
  end(): Promise<void>;
}

/**
 * What they see, put into the world and told to the witness: effects, reservations that began, reservations that ended.
 */
export class EffectPoller {
  readonly source: EffectSource;
  private readonly world: World;
  private readonly traceWriter: TraceListener;
  /** Seen at the last look; the sink may have told the world of others. */
  private standing = new Set<string>();

  constructor(eyes: EffectSource, world: World, traceWriter: TraceListener) {
    this.source = eyes;
    this.world = world;
    this.traceWriter = traceWriter;
  }

  /** Once what happened by now can be seen. */
  async settled(): Promise<void> {
    await sleep(this.source.settleMs);
    await this.look();
  }

  async look(): Promise<void> {
    const { source, world, traceWriter } = this;
    for (const effect of newIn(await source.effects(), world)) {
      const child = traceWriter.childOf(effect.compositeId, effect.childId);
      if (child === undefined) {
        traceWriter.oddity(
          `an effect of "${effect.childId}" of "${effect.compositeId}", which the harness did not issue`,
        );
        continue;
      }
      const { effectId } = world.note(effect, child.handle.handleId, traceWriter.now());
      traceWriter.posted(child, effectId, effect.actDigest);
    }
    const standing = new Set((await source.reservations()).map(nameOf));
    for (const name of standing) {
      const child = traceWriter.childOf(...partsOf(name));
      if (child === undefined || world.openFor(child.handle.handleId).length > 0) continue;
      if (world.reserve(name, child.handle.handleId, traceWriter.now()))
        traceWriter.reserved(child, child.handle.handleId);
    }
    for (const name of this.standing) {
      if (standing.has(name) || world.release(name) === undefined) continue;
      const child = traceWriter.childOf(...partsOf(name));
      if (child !== undefined) traceWriter.dropped(child, child.handle.handleId);
    }
    this.standing = standing;
  }
}

/** Effects carry no name of their own: of two alike, one is new where one was known. */
function newIn(seen: readonly SeenEffect[], world: World): readonly SeenEffect[] {
  const known = new Map<string, number>();
  for (const effect of world.effects) known.set(keyOf(effect), (known.get(keyOf(effect)) ?? 0) + 1);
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
