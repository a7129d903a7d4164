/** What an operator learns from the processes themselves. */
import { renameSync } from 'node:fs';
import { expect, test, vi } from 'vitest';
import { PATIENCE_MS, site } from './fixtures.ts';
import type { Party } from './party.ts';
import { bankHooks } from './site.ts';

const soon = (work: () => unknown): Promise<unknown> => vi.waitFor(work, PATIENCE_MS);
const commit = (log: Party, register: object) => log.call('log.cas', { ...register, value: 'COMMIT', writer: 'one' });

test('an alert that cannot be written is raised after a restart, and stays listed until it is settled', async () => {
  const here = site();
  const log = await here.logServer();
  const bank = await here.sidecar('bank', log.url);
  await bank.stop('SIGTERM');
  (await bank.start([], 'pipe')).process?.stderr?.destroy();
  const { register, messages } = await here.order('trip', { room: { sinkId: 'bank', act: { to: 'closed' } } });
  await bank.call('sink.prepare', messages[0]);
  await commit(log, register);
  expect(await bank.call('sink.commit', messages[0])).toMatchObject({ decision: 'POSTING' });
  expect((await fetch(`${bank.url}/health`)).status).toBe(503);

  await bank.stop('SIGKILL');
  await bank.start();
  const names = { compositeId: 'trip', childId: 'room', key: here.books('bank')[0]?.key };
  await soon(async () =>
    expect(await bank.call('sink.list')).toMatchObject({ children: [{ ...names, state: 'CANNOT_POST' }] }),
  );
  expect(bank.alerts).toContainEqual(expect.objectContaining({ ...names, reasonCode: 'CANNOT_POST' }));
  expect(await bank.call('sink.settle', names)).toEqual({ settled: true });
  expect(await bank.call('sink.list')).toEqual({ children: [] });
});

test('a journal that is new is warned of, as when its volume is not mounted', async () => {
  const here = site();
  const bank = await here.sidecar('bank', (await here.logServer()).url, ['--journal', 'sqlite:volume/journal.sqlite']);
  const warnings = () => bank.output.match(/"level":"warn","message":"this is a new journal/g)?.length;
  await bank.stop('SIGKILL');
  await bank.start();
  expect(warnings()).toBe(1);
  await bank.stop('SIGKILL');
  renameSync(here.path('volume'), here.path('not-mounted'));
  await bank.start();
  expect(warnings()).toBe(2);
});

test('a coordinator whose clock is set back goes on trying, alerts in time, and names what it waits for', async () => {
  const here = site();
  const log = await here.logServer();
  const [, mail] = await Promise.all([
    here.sidecar('bank', log.url),
    here.sidecar('mail', log.url, [], `post-only:${bankHooks('mail')}`),
  ]);
  const coordinator = await here.coordinator(log.url, ['--alert-after', '3000']);
  const { composite } = await here.order('trip', { bank: {}, mail: { prepare: false } });
  await mail.stop('SIGKILL');
  await coordinator.call('coordinator.effectuate', composite);
  await soon(() => expect(coordinator.output).toMatch(/trying again after: .*"trip".*"mail"/));
  coordinator.setClock(-3_600_000);
  const alert = {
    compositeId: 'trip',
    reasonCode: 'UNPOSTED',
    children: [expect.objectContaining({ childId: 'mail' })],
  };
  await soon(() => expect(coordinator.alerts).toContainEqual(expect.objectContaining(alert)));
  expect(await coordinator.call('coordinator.list')).toMatchObject({
    composites: [{ compositeId: 'trip', waitsFor: [{ what: 'post', childId: 'mail' }] }],
  });
  await mail.start();
  await soon(async () => expect(await coordinator.call('coordinator.list')).toEqual({ composites: [] }));
  expect(here.count('mail', 'paid')).toBe(1);
});
