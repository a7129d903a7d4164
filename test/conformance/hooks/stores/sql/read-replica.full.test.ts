/** The URL for reads leads to a real replica, which starts at its first use, and shares the clock and the end of its primary. */

import { once } from 'node:events';
import { readdirSync, readlinkSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { ENGINES } from '../../../../../conformance/harness/stores/server.ts';
import { parseServerUrl } from '../../../../../conformance/harness/stores/server-url.ts';
import { ServerSite } from '../../../../../conformance/hooks/stores/server-site.ts';
import { copyForEachCase } from '../../../../../conformance/hooks/stores/sql/sources.ts';
import { undefinedIfThrows } from '../../../../../conformance/io/launch/tree.ts';
import { callWithTimeout } from '../../../../../conformance/kit/hooks/wire.ts';

const USER = {
  record() {},
  framesAt: () => undefined,
  watchProcesses: () => () => false,
  beforeFault() {},
  namesOfOrders: () => [],
};
const DAY_MS = 86_400_000;

const processesIn = (folder: string) =>
  readdirSync('/proc').filter((pid) => undefinedIfThrows(() => readlinkSync(`/proc/${pid}/cwd`))?.startsWith(folder));

describe.each(['postgres', 'mysql'] as const)('%s', (kind) => {
  const engine = ENGINES[kind];
  async function rowsAt(url: string | undefined, sql: string) {
    const { accounts, database } = parseServerUrl(url ?? '', 'the URL', engine);
    const link = await engine.connect(accounts[0] as never, database);
    return link.rows(sql).finally(() => link.close());
  }
  const setUp = async (url: string) => void (await rowsAt(url, 'create table holds (id int)'));
  const countAt = async (url: string | undefined) => (await rowsAt(url, 'select id from holds')).length;

  test('the replica starts at its first use, follows the clock, refuses writes, and stops with its primary', async () => {
    const site = new ServerSite({ hasClock: true });
    const servers = () => readdirSync(site.folder).filter((name) => name.startsWith('site-')).length;
    const store = await copyForEachCase({ kind }).open({
      user: USER,
      locks: new Set(),
      setUp,
      siteWithClock: () => site,
    });
    try {
      await rowsAt(store.url, 'insert into holds values (1)');
      await store.readReplica?.catchUp();
      expect([servers(), store.readReplica?.isUsed]).toEqual([1, false]);
      expect(await countAt(store.readUrl)).toBe(1);
      expect(servers()).toBe(2);
      await expect(rowsAt(store.readUrl, 'insert into holds values (2)')).rejects.toThrow(/read-only/);

      site.followers?.clock.advance(30 * DAY_MS);
      await site.followers?.rest(() => false);
      const [{ now } = {}] = await rowsAt(store.directReadUrl, 'select now() as now');
      expect(Math.round((Number(now) - Date.now()) / DAY_MS)).toBe(30);
      await rowsAt(store.url, 'insert into holds values (2)');
      expect(await countAt(store.readUrl)).toBe(2);
      site.followers?.clock.reset();
      await rowsAt(store.url, 'insert into holds values (3)');
      expect(await countAt(store.readUrl)).toBe(3);

      await store.close();
      expect(processesIn(site.folder)).toEqual([]);
    } finally {
      site.end();
    }
  });

  test('the lag of one case does not reach a case that runs beside it, nor the next one', async () => {
    const source = copyForEachCase({ kind });
    const open = () => source.open({ user: USER, locks: new Set(), setUp, siteWithClock: undefined });
    try {
      const stores = [await open(), await open()];
      const counts = () => Promise.all(stores.map(({ readUrl }) => countAt(readUrl)));
      expect(await counts()).toEqual([0, 0]);
      await stores[0]?.readReplica?.beginLag();
      for (const { url } of stores) await rowsAt(url, 'insert into holds values (1)');
      expect(await counts()).toEqual([0, 1]);
      await stores[0]?.close();
      stores[0] = await open();
      await rowsAt(stores[0].url, 'insert into holds values (1), (2)');
      expect(await counts()).toEqual([2, 1]);
      for (const store of stores) await store.close();
    } finally {
      await source.end?.();
    }
  });
});

test('the time in which a replica starts does not count against the timeout of a call', async () => {
  let isStarting = true;
  async function send(_hook: unknown, _call: unknown, timeout: AbortSignal) {
    await sleep(400);
    const wasAborted = timeout.aborted;
    isStarting = false;
    await once(timeout, 'abort');
    return { outcome: wasAborted ? 'unknown' : 'done' } as const;
  }
  expect(await callWithTimeout(send, 'post', {} as never, 100, () => isStarting)).toEqual({ outcome: 'done' });
});
