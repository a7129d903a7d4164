/** A log whose store is slow, waits, or loses a node: the parties use what is left, and make nothing worse. */
import { setTimeout as sleep } from 'node:timers/promises';
import pg from 'pg';
import { expect, onTestFinished, test, vi } from 'vitest';
import { openDecisionLog } from '../../../../extras/production/log/open-log.ts';
import { openJournal } from '../../../../extras/production/sink/index.ts';
import { served } from '../../../../test/conformance/hooks/opened.ts';
import { Servers } from '../conformance/log/servers.ts';
import { scene } from '../kit/scene.ts';
import { etcdCluster, PATIENCE_MS, postgres } from './fixtures.ts';
import { Link } from './link.ts';
import type { EtcdNode } from './stores.ts';

const WRITER = { name: 'one', role: 'coordinator' } as const;
const trip = (name: string | number) => ({ compositeId: `trip-${name}`, compositeDigest: 'd' });
const soon = <T>(work: () => Promise<T>): Promise<T> => vi.waitFor(work, PATIENCE_MS);

async function opened(url: string, timeoutMs = PATIENCE_MS) {
  const log = await soon(() => openDecisionLog(url, { timeoutMs }));
  onTestFinished(() => log.close?.());
  return log;
}

test('while the standby is away, few writes wait at the server, over all restarts, and none is shown', async () => {
  const database = await postgres();
  const reader = await opened(database.url);
  await database.setStandbyAway(true);
  await soon(async () =>
    expect(await database.sql('SHOW synchronous_standby_names')).toEqual([{ synchronous_standby_names: 'standby' }]),
  );
  await sleep(500);
  const registers = Array.from({ length: 100 }, (_, index) => trip(index));
  for (let life = 0; life < 5; life++) {
    const log = await soon(() => openDecisionLog(database.url, { timeoutMs: 300 }));
    const writes = registers.slice(20 * life, 20 * life + 20).map((register) => log.write(register, 'COMMIT', WRITER));
    expect((await Promise.allSettled(writes)).filter(({ status }) => status === 'fulfilled')).toEqual([]);
    await log.close?.();
  }
  expect((await database.sessions()).waiting).toSatisfy((waiting: number) => waiting > 0 && waiting <= 16);
  for (const register of registers) expect(await reader.read(register)).toEqual({ value: 'EMPTY' });
  await database.setStandbyAway(false);
  expect(await reader.write(trip('later'), 'COMMIT', WRITER)).toEqual({ outcome: 'won' });
});

test('a call that is given up does not go on waiting for a lock on the table', async () => {
  const database = await postgres();
  const log = await opened(database.url, 300);
  const other = new pg.Client(database.url).on('error', () => {});
  await other.connect();
  await other.query('BEGIN; LOCK TABLE finality_log_decisions');
  await expect(log.read(trip(1))).rejects.toThrow('timeout');
  await expect(log.write(trip(1), 'COMMIT', WRITER)).rejects.toThrow('timeout');
  await soon(async () => expect((await database.sessions()).waiting).toBe(0));
  await other.end();
});

test('many parties that write at once all get their turn, with any characters in their names', async () => {
  const { url } = await postgres();
  const logs = await Promise.all([1, 2, 3, 4].map(() => opened(url)));
  const registers = Array.from({ length: 100 }, (_, index) => trip(`${index}'; \\' $1 -- "é`));
  const races = registers.map((register) => Promise.all(logs.map((log) => log.write(register, 'COMMIT', WRITER))));
  for (const written of await Promise.all(races))
    expect(written.filter(({ outcome }) => outcome === 'won')).toHaveLength(1);
});

test('of three etcd nodes, any one may die or fall silent', async () => {
  const cluster = await etcdCluster();
  const [first, second] = cluster.nodes as [EtcdNode, EtcdNode];
  const log = await opened(cluster.url, 2_000);
  await soon(() => log.write(trip(1), 'COMMIT', WRITER));
  await cluster.killNode(first);
  expect(await soon(() => log.read(trip(1)))).toMatchObject({ value: 'COMMIT' });
  await cluster.startNode(first);
  second.process?.kill('SIGSTOP');
  await soon(() => log.write(trip(2), 'ABORT', WRITER));
  expect(await soon(() => log.read(trip(2)))).toMatchObject({ value: 'ABORT' });
});

test('an endpoint that leads to another log is neither read nor written', async () => {
  const [own, other] = [await postgres(), await postgres()];
  const link = new Link(own.port);
  onTestFinished(() => link.close());
  await opened(other.url);
  const log = await opened(
    `postgres://finality@127.0.0.1:${(await link.open()).port},127.0.0.1:${other.port}/postgres`,
  );
  await log.write(trip(1), 'COMMIT', WRITER);
  Object.assign(link, { isDown: true }).cut();
  await expect(log.read(trip(1))).rejects.toThrow('emptied or replaced');
  for (const _ of [own, other]) await expect(log.write(trip(1), 'ABORT', WRITER)).rejects.toThrow();
  link.isDown = false;
  expect(await log.read(trip(1))).toMatchObject({ value: 'COMMIT' });
  expect(await other.sql("SELECT id FROM finality_log_decisions WHERE id LIKE 'trip%'")).toEqual([]);
});

test('a standby is no log and no journal, although it has their tables', async () => {
  const [primary, servers] = [await postgres(), new Servers()];
  onTestFinished(() => servers.end());
  await opened(primary.url);
  await (await openJournal(primary.url)).close?.();
  const standby = await servers.running(await servers.standbyOf({ url: primary.url, start: '' }));
  await soon(() => expect(openDecisionLog(standby.url)).rejects.toThrow('read-only standby'));
  await expect(openJournal(standby.url)).rejects.toThrow('read-only standby');
});

test('a slow log server gets the whole timeout, whatever its Keep-Alive says', async () => {
  let delayMs = 0;
  const log = await served((_, response) => {
    const answer = '{"result":{"value":"EMPTY","registerId":"one"}}';
    setTimeout(
      () => response.writeHead(200, { connection: 'keep-alive', 'keep-alive': 'timeout=2' }).end(answer),
      delayMs,
    );
  });
  const { prepared } = await scene(() => ({ log, timeoutMs: PATIENCE_MS }));
  await prepared();
  delayMs = 1_500;
  await prepared();
});

test('a slow store gets the whole timeout too', async () => {
  const database = await postgres();
  const link = new Link(database.port);
  onTestFinished(() => link.close());
  const log = database.urlOf('finality', (await link.open()).port);
  const { prepared } = await scene(() => ({ log, timeoutMs: PATIENCE_MS }));
  await prepared();
  link.delayMs = 5_500;
  await prepared();
});
