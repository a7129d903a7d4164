/** What is new in the files of 35caa7e3. package/test/released/stored.slow.test.ts opens its records, its shards and its policies. */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, symlinkSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { folder } from '../../bin/folder.ts';
import { unpack } from '../stored.ts';

const { path, finality, remove } = folder();
unpack('35caa7e3', path);
/** The stored hooks import libsql. */
symlinkSync(resolve('node_modules'), join(path, 'node_modules'));
afterAll(remove);

test.each([
  ['report records', 0, '5 of 5 runs held'],
  ['report broken --format html', 0, 'HOOK-RELEASE'],
  ['gate records --policy policy.json', 2, 'is of finality 0.11.0'],
  ['gate broken --policy policy-broken.json --baseline baseline.json', 2, 'is of finality 0.11.0'],
  ['check traces/incident.trace.ndjson --trust relay', 1, 'T1'],
  ['saga traces/crashed-refund.trace.ndjson --at 2026-12-21T03:00:00Z', 1, 'order-4711 needs a person'],
  ['replay failures/T1-7e42330c38.json', 1, 'STILL FAILS'],
  ['replay failures/GATE-RELEASE-7dd2764acf.json --draft documents/my-gate.ts', 1, 'STILL FAILS'],
  ['replay failures/SAGA-SUCCESS-8ea0670c72.json', 1, 'STILL FAILS'],
  ['replay failures/once-1fd0834c9f.json --draft documents/payment.ts', 1, 'STILL FAILS'],
  ['replay failures/once-d339f5ffe1.json --draft documents/payment.ts', 1, 'STILL FAILS'],
  ['test sink hooks:module:documents/late-hold.ts --schedule failures/hooks-d6950ffb79.json', 1, 'HOOK-RELEASE'],
  ['test sink builtin:reference+releasesByTimer --schedule failures/sink-a17f0d60e3.json', 1, 'NO-TIMEOUT-RELEASE'],
  ['test effects documents/shop/shop.effects.json --schedule failures/SAGA-DOUBLE-e5f0e0cbc0.json', 1, 'SAGA-DOUBLE'],
])('%s gives its result', (line, exitCode, seen) => {
  const { code, out, err } = finality(line.split(' '));
  expect([code, (out + err).replace(/\s+/g, ' ')]).toEqual([exitCode, expect.stringContaining(seen)]);
});

test('the failure of a party still fails', () => {
  const store = join(path, '.finality', 'failures');
  mkdirSync(store, { recursive: true });
  cpSync(join(path, 'documents'), path, { recursive: true });
  cpSync(join(path, 'failures', 'party-4fc7006918.json'), join(store, 'party-4fc7006918.json'));
  expect(finality(['replay', 'party-4fc7006918'])).toMatchObject({
    code: 1,
    out: expect.stringContaining('STILL FAILS'),
  });
});

test('the independent checker proves the claims from the stored tables', () => {
  const checker = ['--import', 'tsx', 'checker/main.ts', join(path, 'tables.json')];
  const { status, stdout } = spawnSync(process.execPath, checker, { encoding: 'utf8' });
  expect([status, stdout]).toEqual([0, expect.stringContaining('T1: proved')]);
});
