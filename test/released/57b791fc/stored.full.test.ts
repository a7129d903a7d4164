/** What grew in the files of 57b791fc. package/test/released/stored.slow.test.ts opens its records, its shards and its policy. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, readdirSync, readFileSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { inRepository } from '../installed.ts';
import { keysOfValue } from '../json-keys.ts';
import { unpack } from '../stored.ts';

/** A git repository with the stored files. What the tests write goes to `new/`. */
function project() {
  const made = folder();
  unpack('57b791fc', made.path);
  mkdirSync(join(made.path, 'new'));
  symlinkSync(inRepository('node_modules'), join(made.path, 'node_modules'));
  const alias = { 'composite-finality': inRepository('index.ts') };
  made.written('vitest.config.mjs', `export default ${JSON.stringify({ resolve: { alias } })};`);
  made.written('.gitignore', '.finality\nnode_modules\nnew\n');
  execFileSync('git', ['init', '--quiet'], { cwd: made.path });
  afterAll(made.remove);
  return { ...made, run: (line: string) => made.finality(line.split(' ')) };
}

const { path, run } = project();
const textOf = (name: string) => readFileSync(join(path, name), 'utf8');
const keysOf = (json: string) => [...keysOfValue(JSON.parse(json))];

const INVOICE = 'sim documents/invoice-strict.composite.json';
const SHOP = 'test effects documents/shop.effects.yaml --real-time --jobs 1';

test.each([
  [`${INVOICE} --plan plans/slow-commit.json`, 0, 'ABORT'],
  [`${INVOICE} --plan plans/lost-commit.yaml --draft reference+M-17`, 1, 'T1'],
  ['sim documents/purchase.task.json --plan plans/cancel.json', 0, 'cancel'],
  ['replay failures/atomicity-21c907a48a.json --draft documents/observed-commit-stale-vote.ts', 1, 'STILL FAILS'],
  ['learn documents/compose.yml', 0, 'kind: redis'],
])('%s gives its result', (line, exitCode, seen) => {
  const { code, out, err } = run(line);
  expect([code, out], err).toEqual([exitCode, expect.stringContaining(seen)]);
});

test('the failure at a call between two services still fails', () => {
  vi.stubEnv('BUG', '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  const { code, out } = run(`${SHOP} --schedule failures/EFFECT-INVARIANT-c26294ae09.json`);
  expect([code, out.replace(/\s+/g, ' ')]).toEqual([1, expect.stringContaining('began as 100, and ended as 90')]);
});

test('the logs of four parties still fail, and the result has all its keys', () => {
  const logs = readdirSync(join(path, 'logs')).map((name) => `logs/${name}`);
  const { code, out } = run(`check ${logs.join(' ')} --system documents/two-phase-refinement.ts --complete --json`);
  expect([code, keysOf(out)]).toEqual([1, expect.arrayContaining(keysOf(textOf('json/logs-broken.json')))]);
});

/** The gate would also judge the failures that the tests above have left. */
const gated = project();

test('the gate reads the records, and asks for runs of this release', () => {
  const { code, out } = gated.run(
    'gate --policy policy.json records/shop-held.events.ndjson records/suite-held.events.ndjson',
  );
  expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.7.0')]);
});

test('the policy and the baseline fit new runs of the system and of the suite in vitest', () => {
  const exitCodeOfSuite = (variables: object) =>
    spawnSync(process.execPath, ['node_modules/vitest/vitest.mjs', 'run'], {
      cwd: gated.path,
      env: { ...process.env, ...variables },
    }).status;
  const edited = (name: string, from: string, to: string) =>
    gated.written(`new/${name}`, textOf(name).replaceAll(from, to));

  const shop = gated.run(`${SHOP} --only reply-lost --depth 1 --json --events new/shop`);
  expect([shop.code, keysOf(shop.out)]).toEqual([0, expect.arrayContaining(keysOf(textOf('json/shop-held.json')))]);
  expect(exitCodeOfSuite({ EVENTS: 'new/held' })).toBe(0);
  expect(gated.run('gate new/shop new/held --policy policy.json')).toMatchObject({ code: 0 });

  expect(exitCodeOfSuite({ EVENTS: 'new/broken', BUG: '1' })).toBe(1);
  const gate = 'gate new/shop new/broken --policy policy.json --baseline';
  expect(gated.run(`${gate} baseline.json`)).toMatchObject({ code: 0 });
  const ofAnotherBug = edited('baseline.json', '"release hooks/', '"post hooks/');
  expect(gated.run(`${gate} ${ofAnotherBug}`)).toMatchObject({ code: 1 });
});
