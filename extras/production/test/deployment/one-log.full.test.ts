/** All parties of a composite obey one log, or nothing is paid. */
import { describe, expect, test, vi } from 'vitest';
import { PATIENCE_MS, postgres, site } from './fixtures.ts';

test('a role with a schema of its name uses the table that exists', async () => {
  const [here, database] = [site(), await postgres()];
  await here.logServer(database.url);
  await database.sql(
    'CREATE ROLE hotel LOGIN; CREATE SCHEMA AUTHORIZATION hotel; GRANT SELECT, INSERT ON finality_log_decisions TO hotel',
  );
  await Promise.all([here.sidecar('bank', database.url), here.sidecar('hotel', database.urlOf('hotel'))]);
  const coordinator = await here.coordinator(database.url);
  const { composite, register } = await here.order('trip', { bank: {}, hotel: {} });
  await coordinator.call('coordinator.effectuate', composite);
  await vi.waitFor(
    async () => expect(await coordinator.call('coordinator.receipt', register)).toMatchObject({ state: 'EFFECTUATED' }),
    PATIENCE_MS,
  );
  const logs = await database.sql("SELECT schemaname FROM pg_tables WHERE tablename = 'finality_log_decisions'");
  expect(logs).toEqual([{ schemaname: 'public' }]);
});

describe.each(['a log server', 'its store'])('a coordinator that reaches its log through %s', (way) => {
  test('aborts and alerts if a sink has promised under another log', async () => {
    const here = site();
    const store = way === 'its store' ? (await postgres()).url : undefined;
    const [log, other] = await Promise.all([here.logServer(store), here.logServer('sqlite:other.sqlite', 'other')]);
    await Promise.all([here.sidecar('bank', log.url), here.sidecar('hotel', other.url)]);
    const coordinator = await here.coordinator(store ?? log.url);
    const { composite, register } = await here.order('trip', { bank: {}, hotel: { ttlMs: 1_000 } });
    await coordinator.call('coordinator.effectuate', composite);
    await vi.waitFor(
      () => expect(here.count('bank', 'released') + here.count('hotel', 'released')).toBe(2),
      PATIENCE_MS,
    );
    expect(await coordinator.call('coordinator.receipt', register)).toMatchObject({ reasonCode: 'ANOTHER_LOG' });
    expect(here.count('bank', 'paid') + here.count('hotel', 'paid')).toBe(0);
    expect(coordinator.alerts).toMatchObject([
      { compositeId: 'trip', reasonCode: 'ANOTHER_LOG', message: expect.stringContaining('hotel') },
    ]);
  });
});
