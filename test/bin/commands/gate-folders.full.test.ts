/** Which files a record is about: the same command may start another program in another folder. */
import { spawnSync } from 'node:child_process';
import { appendFileSync, cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { COMMAND } from '../../command.ts';
import { folder } from '../folder.ts';

const { path, remove } = folder();
afterAll(remove);

const finality = (where: string, ...args: readonly string[]) =>
  spawnSync(process.execPath, [...COMMAND, ...args], { cwd: join(path, where), encoding: 'utf8' });

test('a run of `python3 -m sink` counts for its own sink.py, and for no other', () => {
  for (const name of ['a', 'b'])
    cpSync(new URL('../../../starters/sink.py', import.meta.url), join(path, name, 'sink.py'));
  mkdirSync(join(path, '.git'));
  expect(finality('b', 'test', 'sink', 'stdio:python3 -m sink', '--case', 'timer-log-empty').status).toBe(0);
  finality('b', 'gate', 'latest', '--write-policy', '../a/policy.json');
  const gateInA = () => finality('a', 'gate', '../b/.finality/runs', '--policy', 'policy.json');
  expect(gateInA().status, 'both programs are the same').toBe(0);

  appendFileSync(join(path, 'a', 'sink.py'), 'raise SystemExit(1)\n');
  expect(gateInA()).toMatchObject({ status: 2, stdout: expect.stringContaining('another sink.py') });
  expect(finality('.', 'gate', 'b/.finality/runs', '--policy', 'a/policy.json').status).toBe(2);

  const policy = JSON.parse(readFileSync(join(path, 'a', 'policy.json'), 'utf8'));
  policy.evidence[0].facts.folder = 'b';
  writeFileSync(join(path, 'a', 'policy.json'), JSON.stringify(policy));
  expect(gateInA().status, 'the policy means the program of b').toBe(0);
});
