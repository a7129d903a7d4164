/** What grew in the files of 170d170e. package/test/released/stored.slow.test.ts opens its records, its shards and its policies. */
import { spawn } from 'node:child_process';
import { cpSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, onTestFinished, test, vi } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { accepting } from '../accepting.ts';
import { keysOfValue } from '../json-keys.ts';
import { unpack } from '../stored.ts';

const { path, finality, written, remove } = folder();
unpack('170d170e', path);
cpSync(join(path, 'failures'), join(path, '.finality', 'failures'), { recursive: true });
afterAll(remove);

/** The stored files name this port. */
beforeAll(async () => {
  const redis = spawn('redis-server', ['--port', '26417', '--bind', '127.0.0.1', '--save', ''], { cwd: path });
  await new Promise((resolve, reject) => {
    redis.stdout.on('data', (text) => String(text).includes('Ready to accept') && resolve(undefined));
    redis.on('error', reject).on('close', () => reject(new Error('Redis did not start on port 26417')));
  });
  return () => void redis.kill();
});

const run = (line: string) => finality(line.split(' '));

test.each([
  ['NO-DEADLOCK-a5bd0cf6e9 --draft documents/philosophers-left-first.ts+seats=2', 'NO-DEADLOCK'],
  ['SAGA-DOUBLE-0a0a291ae9', 'charge took effect twice'],
  ['SAGA-DOUBLE-d9b6be5d07', 'credit took effect twice'],
  ['SAGA-DOUBLE-dc3e1615e3', 'event took effect twice'],
  ['EFFECT-ALL-OR-NONE-ae7ade169a', 'only some of its branches'],
])('%s still fails', (failure, seen) => {
  const { code, out, err } = run(`replay ${failure}`);
  expect([code, out.replace(/\s+/g, ' ')], err).toEqual([1, expect.stringContaining(seen)]);
});

test('the gate reads the records, and asks for runs of this release', () => {
  const { code, out } = run('gate --policy policy.json records/deadlock-held.events.ndjson');
  expect([code, out]).toEqual([2, expect.stringContaining('is of finality 0.6.0')]);
});

test('the policy accepts new runs, whose results have all their keys', () => {
  const commands = {
    'deadlock-warned': 'verify documents/philosophers-left-first.ts --set seats=2 --accept-warnings deadlock',
    'deadlock-held': 'verify documents/philosophers.ts --deadlock --set seats=2',
    'outbox-held': 'test effects documents/outbox.effects.yaml --only reply-lost --depth 1 --jobs 1 --yes-sandbox',
  };
  for (const [name, command] of Object.entries(commands)) {
    const { code, out } = run(`${command} --json --events ${name}`);
    const keysThen = keysOfValue(JSON.parse(readFileSync(join(path, `json/${name}.json`), 'utf8')));
    expect([code, keysOfValue(JSON.parse(out))], name).toEqual([0, expect.arrayContaining([...keysThen])]);
  }
  expect(run('gate --policy policy.json deadlock-held outbox-held')).toMatchObject({ code: 0 });
});

/** The hooks follow the upgrade step for the spelling of `lookup`. */
written('documents/cards.mjs', readFileSync(join(path, 'documents/cards.mjs'), 'utf8').replace('lookUp:', 'lookup:'));
/** The stored hooks never sync their file, and the stored test has no ledger. */
const HOOKS = 'test sink hooks:module:documents/cards.mjs --no-power-loss --accept-warnings books-not-seen';
written('upgraded.json', accepting(readFileSync(join(path, 'policy-hooks.json'), 'utf8'), ['books-not-seen']));
const GATE_OF_HOOKS = 'gate --policy upgraded.json --today 2027-01-01';

test('the policy for hooks accepts a new run', () => {
  expect(run(`${HOOKS} --seed 1 --runs 8 --events hooks-held`)).toMatchObject({ code: 0 });
  expect(run(`${GATE_OF_HOOKS} hooks-held`)).toMatchObject({ code: 0 });
});

test('hooks with a known bug still fail their saved schedule, and the baseline accepts that bug', () => {
  vi.stubEnv('VARIANT', 'no-mark');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(run(`${HOOKS} --schedule failures/hooks-d6950ffb79.json`)).toMatchObject({ code: 1 });
  expect(run(`${HOOKS} --seed 1 --runs 8 --events hooks-broken`)).toMatchObject({ code: 1 });
  expect(run(`${GATE_OF_HOOKS} hooks-broken`)).toMatchObject({ code: 1 });
  expect(run(`${GATE_OF_HOOKS} --baseline baseline-hooks.json hooks-broken`)).toMatchObject({ code: 0 });
});
