/** Settings and faults that no server of Debian or conda-forge can show. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { NotJudged } from '../../../../../conformance/io/could-not-run.ts';
import { requireProxyTraffic } from '../../../../../extras/production/conformance/log/cases/fault-cases.ts';
import { TcpProxy } from '../../../../../extras/production/conformance/tcp-proxy.ts';
import { mysqlSettings } from '../../../../../extras/production/log/mysql-settings.ts';
import { syncSetting } from '../../../../../extras/production/log/nats.ts';
import { durabilitySettingsIn } from '../../../../../extras/production/log/postgres-settings.ts';
import { examined } from './judged.ts';

async function answering<T>(status: number, body: object, work: (port: number) => Promise<T>): Promise<T> {
  const server = createServer((_, response) => response.writeHead(status).end(JSON.stringify(body)));
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return work((server.address() as AddressInfo).port).finally(() => server.close().closeAllConnections());
}

test.each([
  [
    { server_id: 'A', config: { sync_always: true } },
    { name: 'sync_interval', value: 'always' },
  ],
  [
    { server_id: 'A', config: { sync_interval: 120e9 } },
    expect.objectContaining({ value: '120 s', risk: expect.any(String) }),
  ],
  [
    { server_id: 'B', config: { sync_always: true } },
    expect.objectContaining({ unread: 'the monitor is of another server' }),
  ],
])('NATS 2.10 whose monitoring port says %j', async (jsz, expected) => {
  expect(await answering(200, jsz, (port) => syncSetting('2.10.1', 'A', `http://127.0.0.1:${port}`))).toEqual(expected);
});

test('NATS 2.10 without a monitoring port is not known, and not wrong', async () => {
  const setting = await syncSetting('2.10.1', 'A', undefined);
  expect([setting.risk, setting.unread]).toEqual([undefined, 'clients are not shown it']);
});

test('the reason of an error of etcd 3.6 is shown', async () => {
  const error = { code: 7, message: 'etcdserver: permission denied' };
  const { start } = await answering(403, error, (port) => examined(`etcd://127.0.0.1:${port}`));
  expect(start).toBe('BAD etcd answers 403: etcdserver: permission denied');
});

test.each([
  ['10000', '1'],
  ['86400000', '0'],
])('a semi-synchronous replica with a timeout of %s ms counts as %s asynchronous', async (timeout, value) => {
  const shown = Object.entries({
    Slaves_connected: '1',
    Rpl_semi_sync_master_status: 'ON',
    Rpl_semi_sync_master_clients: '1',
    rpl_semi_sync_master_wait_point: 'AFTER_SYNC',
    rpl_semi_sync_master_timeout: timeout,
  }).map(([name, each]) => ({ Variable_name: name, Value: each }));
  expect((await mysqlSettings(async () => shown)).at(-1)).toMatchObject({ name: 'asynchronous replicas', value });
});

test('a network fault is not judged if the client went past the proxy', () =>
  answering(200, {}, async (port) => {
    const proxy = new TcpProxy({ host: '127.0.0.1', port });
    const ask = (at: number) => async () => void (await (await fetch(`http://127.0.0.1:${at}`)).text());
    await expect(requireProxyTraffic(proxy, ask(port))).rejects.toThrow(NotJudged);
    await expect(requireProxyTraffic(proxy, ask((await proxy.open()).port))).resolves.toBeUndefined();
    proxy.close();
  }));

test.each([
  ['ANY 1 (a, b)', ['quorum', 'quorum'], '1'],
  ['any 1 (a, b)', ['quorum'], '1'],
  ['ANY 1 (*)', ['hidden', 'hidden', 'hidden'], '2'],
  ['FIRST 1 (a, b)', ['sync', 'potential'], '1'],
  ['a, b', ['sync'], '1'],
  ['2 (a, b)', ['sync', 'async'], '1'],
  ['ANY 2 (a, b)', ['quorum', 'quorum'], '0'],
  ['"a, b"', ['sync'], '0'],
  ['', ['hidden'], '1'],
  ['', [], '0'],
])('under synchronous_standby_names = %j, of the standbys %j a commit does not wait for %s', (names, states, value) => {
  const standbys = durabilitySettingsIn({ fsync: 'on', pages: 'on', commit: 'on', names, states, away: 0 }).at(-1);
  expect([standbys?.value, standbys?.risk === undefined]).toEqual([value, value === '0']);
});
