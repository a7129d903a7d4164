/** Selected faults against a real program. */
import { execSync } from 'node:child_process';
import { mkdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test, vi } from 'vitest';
import { script, tester } from './tested.ts';

const { tested, folder } = tester();

test('a fault of the power that is selected is named', async () => {
  const { result } = await tested(script(''), { only: 'power-cut-before-sync', powerLoss: true });
  expect(result.unseen).toContain('all faults but power-cut-before-sync');
});

test('a program is contained although the PATH has no nsenter', async () => {
  const tools = join(folder, 'tools');
  mkdirSync(tools);
  symlinkSync(execSync('command -v curl', { encoding: 'utf8' }).trim(), join(tools, 'curl'));
  vi.stubEnv('PATH', tools);
  const { exitCode, text } = await tested(script('')).finally(vi.unstubAllEnvs);
  expect(exitCode, text).toBe(0);
});

test('only the selected faults are played, and a pass names that, and keeps general limits for --verbose', async () => {
  const { result, text } = await tested(script('', { without: [], recover: 'true' }), { only: 'reply-lost, down' });
  expect(result.search?.levels[1]?.ran).toBe(2);
  expect(result.unseen.filter((line) => text.includes(line))).toEqual(['all faults but reply-lost, down']);
  expect(result.search?.notSeen?.slice(0, 2)).toEqual([
    { code: 'selected-faults', facts: { faults: 'reply-lost, down' }, isGeneral: false },
    { code: 'long-timers', facts: { clock: '2d' }, isGeneral: true },
  ]);
});
