import { spawnSync } from 'node:child_process';
import { readdirSync } from 'node:fs';
import { expect, it } from 'vitest';
import { runNamedCommand } from '../../scripts/run-named.ts';
import { fullRows } from '../level.ts';

const npmRun = (...args: string[]) => spawnSync('npm', ['run', '-s', ...args], { encoding: 'utf8' });

it('hands each argument to the command as it is, and returns its exit code', () => {
  const commands = new Map([['same', 'test']]);
  expect(runNamedCommand('bench', commands, ['same', 'a $b; c', '=', 'a $b; c'])).toBe(0);
  expect(runNamedCommand('bench', commands, ['same', 'a $b; c', '=', 'a ; c'])).toBe(1);
});

it.each([
  ['bench', 'bench'],
  ['generate', 'scripts/generate'],
])('npm run %s refuses an unknown name, and offers every program of %s', (script, folder) => {
  const { status, stderr } = npmRun(script, '--', 'misspelt');
  const programs = readdirSync(folder).filter((file) => file.endsWith('.ts') && file !== 'run.ts');
  expect(status).toBe(64);
  expect(stderr).toContain('"misspelt" is not known');
  expect(programs.length).toBeGreaterThan(10);
  expect(programs.filter((file) => !stderr.includes(`  ${file.replace('.ts', '')}\n`))).toEqual([]);
});

it.each(fullRows<[string[], string]>([[['trial', 'saga/nothing'], 'matches no program']]))(
  'npm run generate -- %s is refused',
  (args, message) => {
    const { status, stderr } = npmRun('generate', '--', ...args);
    expect([status, stderr]).toEqual([1, expect.stringContaining(message)]);
  },
);
