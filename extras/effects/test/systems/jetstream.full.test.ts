/** NATS follows the clock, so a redelivery after half a minute is seen, and takes no time. */
import { expect, test } from 'vitest';
import { sizeOf } from '../../../../test/search.ts';
import { failedIn, only, tester } from '../tested.ts';
import { repaired, shopAndWallet } from './systems.ts';

const { tested } = tester();

const clerk = { run: 'node jetstream.mjs clerk', env: { REDIS_URL: 'redis://shop-db:6379' } };
const FILE = shopAndWallet('jetstream', { services: { clerk, bus: { kind: 'nats' } } });

test('a consumer that debits again when its acknowledgement is overdue fails', async () => {
  const { result, text } = await tested({ ...FILE, ...only('reply-lost') }, { jobs: 1, failFast: true });
  expect(failedIn(result), text).toEqual(['EFFECT-INVARIANT.money']);
  expect(
    result.cases.flatMap(({ reasons = [] }) => reasons),
    text,
  ).toMatchObject([{ code: 'edge/carried-out-twice', facts: { edge: 'wallet>wallet-db' } }]);
});

test('its twin passes', async () => {
  const faults = sizeOf({ sample: only('request-lost', 'reply-lost'), whole: {} });
  const { exitCode, result, text } = await tested({ ...repaired(FILE), ...faults }, { jobs: 1 });
  expect([exitCode, result.search?.time?.mode], text).toEqual([0, 'virtual']);
});
