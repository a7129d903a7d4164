/** A log that is restored from a backup keeps its identity, and lacks its last decisions. */
import { copyFileSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { PATIENCE_MS, site } from './fixtures.ts';
import type { Party } from './party.ts';

const eventually = (check: () => unknown) => vi.waitFor(check, PATIENCE_MS);
const lossesOf = ({ alerts }: Party) => alerts.filter(({ reasonCode }) => reasonCode === 'LOG_LOSS');

/** The bank has paid, and the hotel was down when the commit came. All are stopped, and the log is as it was before the decision. */
async function afterRestore() {
  const here = site();
  const log = await here.logServer();
  const [bank, hotel] = await Promise.all([here.sidecar('bank', log.url), here.sidecar('hotel', log.url)]);
  const { composite, register, messages } = await here.order('trip', { bank: {}, hotel: {} });
  expect(await bank.call('sink.prepare', messages[0])).toMatchObject({ decision: 'PREPARED' });
  expect(await hotel.call('sink.prepare', messages[1])).toMatchObject({ decision: 'PREPARED' });
  await log.stop('SIGTERM');
  copyFileSync(here.path('log.sqlite'), here.path('backup.sqlite'));
  await log.start();
  /** The hotel's journal is put back below, as if the commit had never reached it. */
  await hotel.stop('SIGTERM');
  const kept = ['hotel.sqlite', 'hotel.books'];
  for (const name of kept) copyFileSync(here.path(name), here.path(`${name}.kept`));
  await hotel.start();
  const coordinator = await here.coordinator(log.url);
  await coordinator.call('coordinator.effectuate', composite);
  await eventually(async () =>
    expect(await coordinator.call('coordinator.receipt', register)).toMatchObject({ state: 'EFFECTUATED' }),
  );
  await Promise.all([bank, hotel, coordinator].map((party) => party.stop('SIGTERM')));
  await log.stop('SIGTERM');
  for (const name of kept) copyFileSync(here.path(`${name}.kept`), here.path(name));
  copyFileSync(here.path('backup.sqlite'), here.path('log.sqlite'));
  await log.start();
  expect(await log.call('log.read', register)).toMatchObject({ value: 'EMPTY' });
  return { here, log, bank, hotel, coordinator, register, toHotel: messages[1] };
}

test('in the order of the manual, the coordinator writes its decision back, and each sink obeys it', async () => {
  const { here, log, bank, hotel, coordinator, register, toHotel } = await afterRestore();
  const comparisons = () => coordinator.output.split('the log was compared with the recent decisions').length;
  const before = comparisons();
  await coordinator.start();
  await eventually(() => expect(comparisons()).toBe(before + 1));
  expect(await log.call('log.read', register)).toMatchObject({ value: 'COMMIT' });
  expect(lossesOf(coordinator)).toMatchObject([{ compositeId: 'trip' }]);
  await Promise.all([bank.start(), hotel.start()]);
  await hotel.call('sink.abort', toHotel);
  await eventually(() => expect(here.count('hotel', 'paid')).toBe(1));
  expect([here.count('hotel', 'released'), here.count('bank', 'paid'), lossesOf(bank)]).toEqual([0, 1, []]);
});

test('a sink that starts first alerts and writes no COMMIT, and the coordinator reports the split', async () => {
  const { log, bank, coordinator, register } = await afterRestore();
  await bank.start();
  await eventually(() => expect(lossesOf(bank)).toMatchObject([{ compositeId: 'trip' }]));
  expect(await log.call('log.read', register)).toMatchObject({ value: 'EMPTY' });
  await log.call('log.cas', { ...register, value: 'ABORT', writer: 'hotel' });
  await coordinator.start();
  await eventually(() =>
    expect(lossesOf(coordinator)).toMatchObject([{ message: expect.stringContaining('now says ABORT') }]),
  );
  expect(JSON.stringify(await coordinator.call('coordinator.list'))).toContain('LOG_LOSS');
});
