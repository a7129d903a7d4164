/** A bad system file names the line and the remedy, and starts nothing. */

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import * as fc from 'fast-check';
import { afterAll, expect, test } from 'vitest';
import { systemFile, systemOf } from '../../../../../extras/production/conformance/system/target.ts';
import { readDocument } from '../../../../../model/files/document.ts';
import { runConformance } from '../../../../../runs/library/conformance.ts';
import { seedOr } from '../../../../../test/search.ts';
import { demoFile } from './systems.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-system-'));
afterAll(() => rmSync(folder, { recursive: true }));

const manual = readFileSync(new URL('../../../../../docs/extras/production/test-system.md', import.meta.url), 'utf8');
const RIGHT = /```yaml\n(.*?)```/s.exec(manual)?.[1] ?? '';

test.each([
  ['the manual', RIGHT],
  ...['node', 'postgres', 'etcd'].map((name) => [name, readFileSync(demoFile(name), 'utf8')]),
])('the file of %s is accepted', (_, text) => {
  const file = systemFile('shop.system.yaml');
  expect(file && readDocument(Buffer.from(text), file.kind)).toMatchObject({ ok: true });
});

test.each([
  ['--port {port} --data', '--data', /line 9: Nothing says where it listens/, /Write \{port\}/],
  ['{log.url}', '{log}', /line 4: \{log\} stands for nothing here/, /\{log\.url\}/],
  ['read_ledger.py {data}', 'read_ledger.py {port}', /line 10: \{port\} stands for nothing/, /\{data\}, \{db\.port\}/],
  ['builtin:log-server', 'builtin:log', /line 6: There is no built-in program "log"/, /log-server/],
  ['  hotel:', '  log:', /line 1[34]: The name "log" is taken/, /another/],
  ['  hotel:', '  ../up:', /line 1[34]: This is no name/, /a letter/],
  [/ {2}hotel:.*(?=stores:)/s, '', /line [78]: The file has 1 sinks/, /2 to 8/],
  ['Mallory', 'ACME', /line 12: It alters nothing/, /another value/],
  [/\{db\.port\}/g, '5432', /line 1[89]: No process is led to this store/, /\{db\.port\}/],
  ['    probe: python3 read_bookings.py {db.port}\n', '', /line 14: The field "probe" is missing/, /Write a value/],
  ['{log.url}', '{log.ulr}', /line 4: .*the nearest known name is "log\.url"/, /\{log\.url\}/],
  ['builtin:log-server', 'builtin:logserver', /line 6: .*the nearest known name is "log-server"/, /log-server/],
  ['    ready:', '    redy:', /line 20: Unknown field "redy"/, /nearest known name is "ready"/],
  ['version: 1', 'version: 1\nlimits: { ttlMs: 0 }', /line 3: /, /./],
])('with %s as "%s" it is refused', async (right, wrong, reason, remedy) => {
  const path = join(folder, 'shop.system.yaml');
  writeFileSync(path, RIGHT.replace(right, wrong));
  await expect(runConformance('system', path)).rejects.toMatchObject({
    exitCode: 65,
    problems: [{ reason: expect.stringMatching(reason), remedy: expect.stringMatching(remedy) }],
  });
});

const read = (text: string) => {
  const file = systemFile('shop.system.yaml');
  return readDocument(Buffer.from(text), file?.kind ?? expect.unreachable());
};

test('a sink that is called __proto__ is refused, not left out', () => {
  const text = readFileSync(demoFile('node'), 'utf8').replace(/"hotel": (\{.*?\n {4}\})/s, '"__proto__": $1, $&');
  expect(read(text)).toMatchObject({ ok: false });
});

test.each([
  [
    'altered: { to:',
    'altered: { too:',
    'line 12 of the system file: "too" is added to the act; the nearest known name is "to"',
  ],
  ['"room {id}"', '"room {Id}"', 'line 16 of the system file: {Id} stays as it is; the nearest known name is "id"'],
  [
    '--data {data}',
    `--data $\{data}`,
    `line 9 of the system file: $\{data} is a variable of the shell; the placeholder is {data}`,
  ],
])('with %s as %s it opens with a warning', (right, wrong, warning) => {
  const target = read(RIGHT.replace(right, () => wrong));
  expect(target.ok && systemOf(target.value).warnings).toEqual([warning]);
});

/** Every use of a name that must be known: a field, a placeholder, a built-in program, a store, an altered member. */
const USES = /(?<=^ *)(?!bank|hotel)\w+(?=:)|(?<=\{)[\w.]+(?=\})|(?<=builtin:)[\w-]+|(?<=altered: \{ )\w+/gm;

test('no use of a name can be renamed without a refusal or a warning', async () => {
  const uses = [...RIGHT.matchAll(USES)];
  expect(uses.length).toBeGreaterThan(35);
  await fc.assert(
    fc.property(fc.stringMatching(/^x[a-z]{1,6}$/), (name) => {
      for (const { 0: use, index } of uses) {
        const target = read(RIGHT.slice(0, index) + name + RIGHT.slice(index + use.length));
        expect(target.ok ? systemOf(target.value).warnings : target.problems, use).not.toEqual([]);
      }
    }),
    { seed: seedOr(1), numRuns: 5 },
  );
});

test('an unknown built-in system names the known ones', async () => {
  await expect(runConformance('system', 'builtin:demo')).rejects.toMatchObject({
    exitCode: 64,
    problems: [{ remedy: expect.stringContaining('builtin:postgres+releasesByTimer') }],
  });
});
