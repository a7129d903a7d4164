/** The kinds of files that 54ba82cd added. package/test/released/stored.slow.test.ts opens its records, its shards and its policy. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { causeOf, pattern } from '../../sentences.ts';
import { keysOfValue } from '../json-keys.ts';
import { unpack } from '../stored.ts';

const { path, finality, remove } = folder();
unpack('54ba82cd', path);
afterAll(remove);

const run = (line: string, ...more: readonly string[]) => finality([...line.split(' '), ...more]);

const BANK = '--system documents/payment.ts --as bank';
const GATE = 'gate --policy policy.json';

test.each([
  [
    `test party ${BANK} --schedule failures/party-4fc7006918.json`,
    ['stdio:python3 documents/bank-forgets.py'],
    'taken = 10',
  ],
  ['replay failures/fresh-3e2a810c99.json --draft documents/stale.ts', [], 'fresh is violated'],
  [
    'test sink --power-loss --schedule failures/hooks-75c8f967c4.json',
    ['hooks:stdio:python3 documents/books.py lazy'],
    causeOf('power/file-not-synced', { file: 'books.txt' }),
  ],
  [
    'test effects documents/payout.effects.yaml --power-loss --yes-sandbox --schedule failures/SAGA-DOUBLE-0d9ff1f055.json',
    [],
    'loses power just before the sync',
  ],
  [
    'test effects documents/loses.effects.yaml --yes-sandbox --schedule failures/SAGA-SUCCESS-9e38034286.json',
    [],
    'worker is killed',
  ],
])('%s still fails', (line, target, seen) => {
  const { code, out, err } = run(line, ...target);
  expect([code, out.replace(/\s+/g, ' ')], err).toEqual([1, expect.stringMatching(pattern`${seen}`)]);
});

test('the gate reads the records, and asks for runs of this release', () => {
  const { code, out } = run(GATE, ...['party', 'proof', 'worker'].map((name) => `records/${name}-held.events.ndjson`));
  expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.5.0')]);
});

test('a file with "eventually" passes', () => {
  expect(run('test effects documents/seats.effects.yaml --depth 1 --only repeat --yes-sandbox')).toMatchObject({
    code: 0,
  });
});

test('the policy accepts new runs, whose results have all their keys', () => {
  const ran = (name: string, line: string, ...target: readonly string[]) => {
    const { code, out } = run(`${line} --json --events ${name}`, ...target);
    const stored = JSON.parse(readFileSync(join(path, `json/${name}.json`), 'utf8'));
    const keysNow = keysOfValue(JSON.parse(out));
    return { code, keysGone: keysOfValue(stored).filter((key) => !keysNow.includes(key)) };
  };
  const passed = { code: 0, keysGone: [] };
  expect(ran('log-broken', 'check documents/bank-forgets.ndjson --system documents/payment.ts')).toEqual({
    ...passed,
    code: 1,
  });
  expect(ran('party-held', `test party ${BANK} --runs 2 --power-loss`, 'stdio:python3 documents/bank.py')).toEqual(
    passed,
  );
  expect(ran('proof-held', 'prove documents/trip.ts')).toEqual(passed);
  const worker = 'test effects documents/worker.effects.yaml --depth 1 --only kill-before,rival --yes-sandbox';
  expect(ran('worker-held', worker)).toEqual(passed);
  expect(run(GATE, 'party-held', 'proof-held', 'worker-held')).toMatchObject({ code: 0 });
});
