/** Reuse of a process loses no finding and adds none, also where the process remembers earlier orders. */
import { expect, it } from 'vitest';
import { searchRows } from '../../../test/search.ts';
import { bothWays, kiosk } from './reuse.ts';
import { tester } from './tested.ts';

const files = tester();

it('one process serves the schedules that do not kill it', async () => {
  const { fresh, reused } = await bothWays(files, kiosk('right', 'repeat', 'refused', 'reply-lost', 'kill-after'));
  expect(reused.seen, reused.text).toEqual(fresh.seen);
  expect([fresh.seen.exitCode, fresh.starts, reused.starts]).toEqual([0, 6, 2]);
});

it('a call that an old process happens to make while a rival is prepared becomes no fault point', async () => {
  const file = { ...kiosk('', 'rival'), env: { STYLE: 'reads-once', AT: '3' }, given: [{ call: 'POST /visit' }] };
  const { fresh, reused } = await bothWays(files, file);
  expect(fresh.seen.exitCode).toBe(0);
  expect(reused.seen, reused.text).toEqual(fresh.seen);
});

it.each<readonly [string, object, number]>([
  ['the stock runs out', kiosk('sells-out', 'repeat'), 1],
  ...['2', '3', '4'].map(
    (STOCK) =>
      [
        `a stock of ${STOCK} is gone before a long outage`,
        { ...kiosk('', 'down'), env: { STYLE: 'gives-up', STOCK } },
        1,
      ] as const,
  ),
  ['an error stops it for good', kiosk('breaker', 'refused', 'error-before', 'reply-lost', 'error-after'), 1],
  ['only its first request fills a cache', kiosk('cold-cache', 'error-before', 'repeat'), 1],
  ['only its first requests race', kiosk('lazy-locks', 'overlap', 'repeat'), 1],
  ['it calls the provider for earlier orders', kiosk('reconciles', 'refused', 'reply-lost', 'repeat'), 0],
  ...searchRows([['it gets every fault', kiosk('right'), 0]] as const),
])('the verdict is that of fresh processes if %s', async (_, file, exitCode) => {
  const { fresh, reused } = await bothWays(files, file);
  expect(fresh.seen.exitCode).toBe(exitCode);
  expect(reused.seen, reused.text).toEqual(fresh.seen);
});
