/** Uses the sink's own lists (`sink.effects`, `sink.reservations`) as the source of its effects, if they can be seen in no other way. */

import type { Incarnations } from '../../harness/process/incarnations.ts';
import type { SinkMethods } from '../../kit/contract/sink-methods.ts';
import type { EffectSource } from './effect-source.ts';

/** Returns undefined if the sink does not respond to `sink.effects` with a result. */
export async function ownReport(sink: Incarnations<SinkMethods>): Promise<EffectSource | undefined> {
  const first = await sink.ask('sink.effects', {});
  if (first.kind !== 'answered') return undefined;
  return {
    name: 'its own report',
    settleMs: 0,
    effects: async () => (await sink.mustAnswer('sink.effects', {})).effects,
    reservations: async () => (await sink.mustAnswer('sink.reservations', {})).reservations,
    end: () => Promise.resolve(),
  };
}
