/** The example of three services on PostgreSQL and RabbitMQ. Its search has hundreds of schedules, so only `.ci/search` runs them all. */
import { readFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { expect, test } from 'vitest';
import { parse } from 'yaml';
import { sizeOf } from '../../../../test/search.ts';
import { failedIn, flat, only, tester } from '../tested.ts';

const { tested } = tester();

const folder = fileURLToPath(new URL('../../../../examples/shop', import.meta.url));
const SHOP = { ...parse(readFileSync(`${folder}/shop.effects.yaml`, 'utf8')), cwd: folder, passEnv: undefined };

test('the wrong shop takes the money twice when a message is delivered again', async () => {
  const { result, text } = await tested(
    { ...SHOP, env: { STYLE: 'wrong' }, ...only('request-lost') },
    { jobs: 1, failFast: true },
  );
  expect(failedIn(result)).toEqual(['EFFECT-INVARIANT.money']);
  expect(result.cases.flatMap(({ reasons = [] }) => reasons)).toMatchObject([{ code: 'edge/carried-out-twice' }]);
  expect(flat(text)).toContain('let payment record that key');
});

test('the right shop passes', async () => {
  const { result } = await tested(
    { ...SHOP, ...sizeOf({ sample: only('request-lost', 'restart'), whole: {} }) },
    { jobs: 1 },
  );
  expect(result.cases.filter(({ verdict }) => verdict.verdict !== 'passed')).toEqual([]);
  expect(result.search?.time).toMatchObject({ mode: 'virtual' });
});
