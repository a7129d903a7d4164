/** What grew in the files of e59c3cc5. ../stored.slow.test.ts opens its records, its shards and its policy. */
import { execFileSync, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, beforeAll, beforeEach, expect, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { unpack } from '../stored.ts';
import { inRepository, keysOfValue } from '../surface.ts';

const { path, finality, written, remove } = folder();
const built = folder();
const run = (line: string) => finality(line.split(' '));
const git = (line: string) => execFileSync('git', line.split(' '), { cwd: path, encoding: 'utf8' }).trim();
const textOf = (name: string) => readFileSync(join(path, name), 'utf8');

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

function installPackage(): void {
  execFileSync(process.execPath, ['scripts/build.mjs', join(built.path, 'dist')], { cwd: inRepository('') });
  cpSync(inRepository('package.json'), join(built.path, 'package.json'));
  symlinkSync(inRepository('node_modules'), join(built.path, 'node_modules'));
  mkdirSync(join(path, 'node_modules'));
  symlinkSync(built.path, join(path, 'node_modules/composite-finality'));
  for (const name of ['vitest', 'fast-check', 'typescript', '@types', 'pg', 'xstate'])
    symlinkSync(inRepository(`node_modules/${name}`), join(path, 'node_modules', name));
  written('vitest.config.mjs', 'export default { test: { server: { deps: { external: [/\\/dist\\//] } } } };');
}

beforeAll(() => {
  unpack('e59c3cc5', path);
  mkdirSync(join(path, 'new'));
  installPackage();
  git('init --quiet');
  git(`add suite.test.mjs ${COMMITTED.map((name) => `documents/${name}`).join(' ')}`);
  git('-c user.name=test -c user.email=test@example.invalid commit --quiet --message release');
  written('.git/info/exclude', '/*\n!/documents\n/documents/*\n!/documents/setting.txt\n');
});
beforeEach(() => {
  written('documents/setting.txt', 'untracked\n');
  /** The gate would also judge the failures that an earlier test has left. */
  rmSync(join(path, '.finality'), { recursive: true, force: true });
  /** The records are of the job "monday". */
  vi.stubEnv('FINALITY_JOB', 'tuesday');
});
afterEach(() => void vi.unstubAllEnvs());
afterAll(() => {
  remove();
  built.remove();
});

/** Returns what the command has printed. */
function expectResult(line: string, exitCode: number, seen: string): string {
  const { code, out, err } = run(line);
  expect([code, (out + err).replace(/\s+/g, ' ')]).toEqual([exitCode, expect.stringContaining(seen)]);
  return out;
}

function expectKeysOf(name: string, printed: string): void {
  const present = keysOfValue(JSON.parse(printed));
  expect(keysOfValue(JSON.parse(textOf(`json/${name}.json`))).filter((key) => !present.includes(key))).toEqual([]);
}

function expectExitOfNode(line: string, exitCode: number, variables: NodeJS.ProcessEnv = {}): void {
  const env = { ...process.env, ...variables };
  const { status, stdout, stderr } = spawnSync(process.execPath, line.split(' '), { cwd: path, env, encoding: 'utf8' });
  expect(status, stdout + stderr).toBe(exitCode);
}

const WALLET = 'test sink hooks:documents/wallet.effects.yaml --case hooks-plain';
const VITEST = 'node_modules/vitest/vitest.mjs run';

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
  expectKeysOf('compare-broken', expectResult(compare, 1, 'GATE-RELEASE'));
});

test('the policy and the baseline fit new runs, whose results have all their keys', () => {
  const compare = 'compare reference documents/silent-abort.ts --allow none --accept CLOSE --workers 1 --json';
  expectKeysOf('compare-accepted', expectResult(`${compare} --events new/compare`, 0, 'proved'));
  expectResult(`${WALLET} --events new/wallet`, 0, 'held');
  const gate = 'gate --policy policy.json new/wallet new/compare';
  expectExitOfNode(VITEST, 0, { EVENTS: 'new/held' });
  expectKeysOf('decision', expectResult(`${gate} new/held --json`, 0, 'yes'));
  expectExitOfNode(VITEST, 1, { EVENTS: 'new/broken', BUG: '1' });
  expectResult(`${gate} new/broken --baseline baseline.json`, 0, 'accepted by the baseline');
});

test('a program in CommonJS compiles against the built package, and runs the stored schedules', () => {
  const options = '--strict --skipLibCheck --module node16 --target es2023 --types node --outDir new';
  expectExitOfNode(`node_modules/typescript/bin/tsc ${options} program.cts`, 0);
  expectExitOfNode('new/program.cjs', 0);
});

test.each([
  ['replay failures/commits-124698da55.json --draft documents/never-aborts.ts', 'STILL FAILS'],
  ['test effects documents/sqlite.effects.yaml --schedule failures/SAGA-DOUBLE-d9b6be5d07.json', 'SAGA-DOUBLE'],
])('%s still fails', (line, seen) => void expectResult(line, 1, seen));
