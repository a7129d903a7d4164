/** What grew in the files of e59c3cc5. package/test/released/stored.slow.test.ts opens its records, its shards and its policy. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { accepting } from '../accepting.ts';
import { projectOf, TSC, VITEST } from '../installed.ts';

/** The files of the tree that the records name. The other documents are inputs of the shards. */
const COMMITTED = [
  'hotel.task.json',
  'invoice-strict.composite.json',
  'outbox.ts',
  'schema.sql',
  'shop.effects.yaml',
  'shop.py',
  'silent-abort.ts',
  'stock.cjs',
  'wallet.effects.yaml',
  'wallet.py',
];

const { path, written, git, textOf, expectResult, expectKeysOf, expectExitOfNode } = projectOf('e59c3cc5', COMMITTED);

beforeEach(() => {
  written('.git/info/exclude', '/*\n!/documents\n/documents/*\n!/documents/setting.txt\n');
  written('documents/setting.txt', 'untracked\n');
  /** The gate would also judge the failures that an earlier test has left. */
  rmSync(join(path, '.finality'), { recursive: true, force: true });
  /** The records are of the job "monday". */
  vi.stubEnv('FINALITY_JOB', 'tuesday');
});
afterEach(() => void vi.unstubAllEnvs());

const WALLET = 'test sink hooks:documents/wallet.effects.yaml --case hooks-plain';

test.each([
  ['report records', '4 of 6 runs held'],
  ['report pending', 'HOOK-RESERVE'],
  ['test effects documents/shop.effects.yaml --only reply-lost --depth 1 --jobs 1 --real-time', 'held'],
])('%s gives its result', (line, seen) => void expectResult(line, 0, seen));

test('the gate reads which code the records have tested, and asks for runs of this release', () => {
  expect(textOf('records/suite-held.events.ndjson')).toContain(git('rev-parse HEAD^{tree}'));
  const records = ['wallet-held', 'suite-held', 'compare-accepted'].map((name) => `records/${name}.events.ndjson`);
  const gate = `gate ${records.join(' ')} --policy policy.json`;
  expect(expectResult(gate, 2, '0.8.0')).not.toContain('setting.txt');
  written('documents/setting.txt', 'changed\n');
  expectResult(gate, 2, 'setting.txt');
});

test('the ledger of an effects file still shows the bug', () => {
  vi.stubEnv('BUG', '1');
  expectResult(WALLET, 1, 'HOOK-RELEASE');
});

test('the draft of the delegation gate still fails, and the result has all its keys', () => {
  const compare = 'compare gate-reference documents/outbox.ts --on documents/hotel.task.json --workers 1 --json';
  expectKeysOf('compare-broken', expectResult(compare, 1, 'GATE-RELEASE'), ['lostProofs']);
});

test('the policy and the baseline fit new runs, whose results have all their keys', () => {
  const compare = 'compare reference documents/silent-abort.ts --allow none --accept CLOSE --workers 1 --json';
  expectKeysOf('compare-accepted', expectResult(`${compare} --events new/compare`, 0, 'proved'));
  /** The stored wallet does not check the secret of its caller. */
  expectResult(`${WALLET} --accept-warnings obeys-any-caller --events new/wallet`, 0, 'held');
  written('new/policy.json', accepting(textOf('policy.json'), ['obeys-any-caller']));
  const gate = 'gate --policy new/policy.json new/wallet new/compare';
  expectExitOfNode(VITEST, 0, { EVENTS: 'new/held' });
  expectKeysOf('decision', expectResult(`${gate} new/held --json`, 0, 'yes'));
  expectExitOfNode(VITEST, 1, { EVENTS: 'new/broken', BUG: '1' });
  expectResult(`${gate} new/broken --baseline baseline.json`, 0, 'accepted by the baseline');
});

test('a program in CommonJS compiles against the built package, and runs the stored schedules', () => {
  expectExitOfNode(`${TSC} --outDir new program.cts`, 0);
  expectExitOfNode('new/program.cjs', 0);
});

test.each([
  ['replay failures/commits-124698da55.json --draft documents/never-aborts.ts', 'STILL FAILS'],
  ['test effects documents/sqlite.effects.yaml --schedule failures/SAGA-DOUBLE-d9b6be5d07.json', 'SAGA-DOUBLE'],
])('%s still fails', (line, seen) => void expectResult(line, 1, seen));
