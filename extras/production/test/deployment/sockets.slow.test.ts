/** What running parties listen on, as the kernel lists it. */
import { execFileSync } from 'node:child_process';
import { expect, test, vi } from 'vitest';
import { etcdCluster, PATIENCE_MS, postgres, site } from './fixtures.ts';
import type { Party } from './party.ts';

/** TCP, UDP and sockets in the file system. */
function listeningSockets({ process }: Party): readonly string[] {
  const lines = execFileSync('ss', ['-Hlnp', '--tcp', '--udp', '--unix'], { encoding: 'utf8' }).split('\n');
  return lines.filter((line) => line.includes(`pid=${process?.pid},`)).map((line) => line.split(/\s+/)[4] ?? '');
}

const STORES = {
  async 'PostgreSQL, by its socket'() {
    const { folder, port } = await postgres();
    return `postgresql://finality@/postgres?host=${folder}&port=${port}`;
  },
  etcd: async () => (await etcdCluster()).url,
};

test.each(Object.entries(STORES))('with a log in %s, each party listens on its own port only', async (_, start) => {
  const [here, store] = [site(), await start()];
  const log = await here.logServer(store);
  const bank = await here.sidecar('bank', store);
  const coordinator = await here.coordinator(store);
  await coordinator.call('coordinator.effectuate', (await here.order('trip', { bank: {} })).composite);
  await vi.waitFor(() => expect(here.count('bank', 'paid')).toBe(1), PATIENCE_MS);

  const ownPort = ({ url }: Party) => new URL(url).host;
  const lockOfTheJournal = expect.stringContaining('bank.sqlite.writers/');
  expect(listeningSockets(log)).toEqual([ownPort(log)]);
  expect(listeningSockets(coordinator).toSorted()).toEqual([
    expect.stringContaining('joins/writers'),
    ownPort(coordinator),
  ]);
  expect(listeningSockets(bank).toSorted()).toEqual([lockOfTheJournal, ownPort(bank)]);
});
