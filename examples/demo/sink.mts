/** The kit around four functions, with its journal in the data folder. */
import { join } from 'node:path';
import { openJournal, type Sink, type SinkHooks, sinkUnderTest } from 'composite-finality/sink';
import { warn } from '../coordinator/rpc.ts';

/** How much longer than its promise the kit asks a provider to hold. */
export const GRACE_MS = 3_600_000;

/** `test system` names the log and the keys. In production call `createSink` with your own: docs/extras/production/sidecar.md. */
export async function sinkOf(sinkId: string, hooks: SinkHooks, data: string): Promise<Sink> {
  const journal = await openJournal(`sqlite:${join(data, 'journal.db')}`);
  const sink = await sinkUnderTest({ sinkId, hooks, journal, retryMs: 200, graceMs: GRACE_MS }, 'system');
  void sink.failed.then((error) => {
    warn(`error: the journal has failed: ${error.message}`);
    process.exit(1);
  });
  return sink;
}
