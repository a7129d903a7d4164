/** A kit as in production, among parties in memory. It is closed when its test ends. */
import { expect, onTestFinished, vi } from 'vitest';
import { type Alert, createSink, type Row, type SinkClock, type SinkOptions } from '../../sink/index.ts';
import { KEYS, MemoryLog, Provider, ped, SINK_ID, storeOver } from './parties.ts';

/** Its time stands still, and none of its timers fires. */
export const STILL: SinkClock = { now: () => 1_000, at: () => () => {} };

/** A kit that starts again on the same rows finds the same decisions. */
const decisionsByRows = new WeakMap<object, MemoryLog['decided']>();

export async function scene(
  given: (provider: Provider) => Partial<SinkOptions> = () => ({}),
  rows = new Map<string, Row>(),
) {
  const [provider, log, alerts, issue] = [new Provider(), new MemoryLog(), [] as Alert[], ped()];
  for (const decision of decisionsByRows.get(rows) ?? []) log.decided.set(...decision);
  decisionsByRows.set(rows, log.decided);
  const usual = { sinkId: SINK_ID, hooks: provider, log, keys: KEYS, journal: storeOver(rows), retryMs: 5 };
  const sink = await createSink({ ...usual, alert: (alert) => void alerts.push(alert), ...given(provider) });
  onTestFinished(sink.close);
  const prepared = async (child = issue()) => {
    await sink.handle('sink.stage', child);
    expect(await sink.handle('sink.prepare', child)).toMatchObject({ decision: 'PREPARED' });
    return child;
  };
  const commit = (child: { readonly compositeId: string }) => {
    log.decided.set(child.compositeId, 'COMMIT');
    return sink.handle('sink.commit', child);
  };
  const reaches = (child: object, state: string) =>
    vi.waitFor(async () => expect(await sink.handle('sink.status', child)).toMatchObject({ state }), 20_000);
  return { sink, provider, log, alerts, issue, prepared, commit, reaches };
}
