/**
 * Reads the reservations and effects of the sinks through the user's probes, and hands each reading to its `WatchedComposite`. run-schedule.ts and network.ts
 * call `readSink`. The readings of one sink are queued, so that an older one never follows a newer one.
 */

import { CouldNotRun } from '../../../../conformance/io/could-not-run.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { nearestNameAdvice } from '../../../../model/nearest-name.ts';
import { probeFailureOf, type Sink } from './deployment.ts';
import type { WatchedComposite } from './watched-composite.ts';

export class Probes {
  /** The error of the latest reading that failed. A probe may fail while a store is down. */
  failure: CouldNotRun | undefined;
  private readonly composites: readonly WatchedComposite[];
  private readonly now: () => number;
  private readonly queues = new Map<Sink, Promise<boolean>>();

  constructor(composites: readonly WatchedComposite[], now: () => number) {
    this.composites = composites;
    this.now = now;
  }

  /** Reads one sink, and returns false if its probe has failed. */
  readSink(sink: Sink): Promise<boolean> {
    const look = Promise.resolve(this.queues.get(sink))
      .then(() => this.read(sink))
      .then(
        () => true,
        (error: Error) => {
          this.failure = probeFailureOf(sink.name, error);
          return false;
        },
      );
    this.queues.set(sink, look);
    return look;
  }

  /** Reservations come first: one that becomes an effect between the two questions is then in both lists, not in none. */
  private async read({ name, reader }: Sink): Promise<void> {
    const began = this.now();
    const promised = this.composites.filter((each) => each.child(name)?.end === 'promised');
    const { reservations } = await reader.ask('probe.reservations', {});
    const { effects } = await reader.ask('probe.effects', {});
    for (const composite of this.composites) {
      const stray = [...reservations, ...effects].find(
        ({ compositeId, childId }) =>
          compositeId === composite.register.compositeId && composite.child(childId) === undefined,
      );
      if (stray !== undefined) {
        const nearest = nearestNameAdvice(
          stray.childId,
          composite.children.map(({ sink }) => sink.name),
        );
        throw new CouldNotRun(
          'adapter',
          `the probe lists the child "${excerpt(stray.childId)}", which is no sink: ${nearest}`,
          { step: 'probe', fix: 'list each child under the childId with which it was staged' },
        );
      }
      const child = composite.child(name);
      const isOwn = ({ compositeId, childId }: (typeof reservations)[number]) =>
        compositeId === composite.register.compositeId && childId === name;
      const digests = effects.filter(isOwn).map(({ actDigest }) => actDigest);
      const reading = {
        began,
        wasPromised: promised.includes(composite),
        isReserved: reservations.some(isOwn),
        digests,
      };
      if (child !== undefined) composite.recordProbeReading(child, reading);
    }
  }
}
