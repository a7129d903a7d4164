/** The log is a real PostgreSQL with two standbys, and its primary dies under a running sidecar. */
import pg from 'pg';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDecisionLog } from '../../../../extras/production/log/open-log.ts';
import { portOf, Servers } from '../conformance/log/servers.ts';
import { PATIENCE_MS, postgres, site } from './fixtures.ts';

const TTL_MS = 600_000;
const eventually = (check: () => unknown) => vi.waitFor(check, { timeout: PATIENCE_MS, interval: 100 });

test('a sidecar promises only if each commit waits for every standby, and posts after a failover', async () => {
  const [here, primary, servers] = [site(), await postgres(), new Servers()];
  onTestFinished(() => servers.end());
  const standby = async () => servers.running(await servers.standbyOf({ url: primary.url, start: '' }));
  const [first, second] = [await standby(), await standby()];
  const url = `postgres://finality@127.0.0.1:${primary.port},127.0.0.1:${portOf(first)},127.0.0.1:${portOf(second)}/postgres`;
  const log = await openDecisionLog(url);
  onTestFinished(() => log.close?.());
  async function waitFor(count: number): Promise<void> {
    await primary.sql(`ALTER SYSTEM SET synchronous_standby_names = 'ANY ${count} (*)'`);
    await primary.sql('SELECT pg_reload_conf()');
    const quorum = "SELECT count(*)::int FROM pg_stat_replication WHERE sync_state = 'quorum'";
    await eventually(async () => expect(await primary.sql(quorum)).toEqual([{ count: 2 }]));
  }

  await waitFor(1);
  const bank = await here.sidecar('bank', url);
  const { register, messages } = await here.order('trip', { bank: { ttlMs: TTL_MS } });
  expect(await bank.call('sink.prepare', messages[0])).toMatchObject({
    error: { message: expect.stringContaining('asynchronous standbys is 1') },
  });
  await waitFor(2);
  await eventually(async () =>
    expect(await bank.call('sink.prepare', messages[0])).toMatchObject({ decision: 'PREPARED' }),
  );

  /** The coordinator dies after its COMMIT, and tells the sink nothing. The promise is due while there is no primary. */
  expect(await log.write(register, 'COMMIT', { name: 'one', role: 'coordinator' })).toEqual({ outcome: 'won' });
  await primary.shutDown('immediate');
  bank.setClock(2 * TTL_MS);
  await eventually(() => expect(bank.alerts.map(({ reasonCode }) => reasonCode)).toContain('EF-048'));
  expect(here.books('bank').map(({ what }) => what)).toEqual(['held']);

  const promoted = new pg.Client(second.url);
  await promoted.connect();
  await promoted.query('SELECT pg_promote()').finally(() => promoted.end());
  await eventually(() => expect(here.count('bank', 'paid')).toBe(1));
  expect(here.books('bank').map(({ what }) => what)).toEqual(['held', 'paid']);
});
