/** One gate for two services whose tests have the same name. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../../command.ts';
import { KNOWN } from '../../known.ts';
import { folder } from '../folder.ts';

const { path, remove } = folder();
afterAll(remove);

const finality = (where: string, args: readonly string[], env = {}) =>
  spawnSync(process.execPath, [...COMMAND, ...args], {
    cwd: join(path, where),
    encoding: 'utf8',
    env: { ...process.env, ...env },
  });
const gate = (...args: readonly string[]) =>
  finality('.', ['gate', 'cards/.finality/runs', 'refunds/.finality/runs', ...args]);
const judge = (...args: readonly string[]) => gate('--policy', 'policy.json', '--baseline', 'baseline.json', ...args);
const read = (name: string) => JSON.parse(readFileSync(join(path, name), 'utf8'));
const write = (name: string, content: object) => writeFileSync(join(path, name), JSON.stringify(content));

function testService(name: string, hasBug: boolean, env = {}) {
  rmSync(join(path, name, '.finality'), { recursive: true, force: true });
  const hooks = readFileSync(join(path, 'hooks.ts'), 'utf8');
  writeFileSync(join(path, name, 'hooks.ts'), hasBug ? hooks.replace(/.*if \(!hold\) run\(.*'released'.*/, '') : hooks);
  return finality(name, ['test', 'sink', 'hooks:module:hooks.ts', '--case', 'hooks-overtaking'], env);
}

test('a baseline excuses a failure only in the folder for which it was written', KNOWN, () => {
  for (const name of ['.git', 'cards', 'refunds']) mkdirSync(join(path, name), { recursive: true });
  finality('.', ['init', 'hooks', 'typescript', '--module']);
  expect([testService('cards', false).status, testService('refunds', true).status]).toEqual([0, 1]);
  gate('--write-policy', 'policy.json');
  const terms = { reason: 'not yet', owner: 'refunds', expires: '2056-12-31' };
  expect(
    judge('--update-baseline', ...Object.entries(terms).flatMap(([name, value]) => [`--${name}`, value])).status,
  ).toBe(0);
  const baseline = read('baseline.json');

  const gated = testService('cards', true, { FINALITY_GATE_BASELINE: join(path, 'baseline.json') });
  expect(gated.status, 'the test itself').toBe(1);
  expect(judge()).toMatchObject({ status: 1, stdout: expect.stringContaining('only in the folder refunds') });

  write('baseline.json', {
    ...baseline,
    accepted: baseline.accepted.map((entry: object) => ({ ...entry, folder: undefined })),
  });
  expect(judge()).toMatchObject({ status: 0, stdout: expect.stringContaining('excuses it in cards, refunds') });
  expect(judge('--update-baseline')).toMatchObject({ status: 0, stdout: expect.not.stringContaining('warning') });
  const parts = baseline.accepted.flatMap((entry: object) =>
    ['cards', 'refunds'].map((name) => ({ ...entry, ...terms, folder: name })),
  );
  expect(read('baseline.json').accepted).toEqual(parts);

  testService('cards', false);
  expect(judge()).toMatchObject({ status: 1, stdout: expect.stringContaining('holds again in cards') });
});
