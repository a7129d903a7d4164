/** Delegated tasks on the command line: real processes, exit codes, files that are left behind. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { CampaignResult } from '../../../properties/results/result.ts';
import { COMMAND } from '../../command.ts';

const PURCHASE = fileURLToPath(new URL('../../../examples/a2a/purchase.task.json', import.meta.url));
let cwd = '';

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-tasks-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function finality(...args: readonly string[]) {
  const env = { ...process.env, NO_COLOR: '1' };
  const result = spawnSync(process.execPath, [...COMMAND, ...args], { cwd, encoding: 'utf8', maxBuffer: 2 ** 26, env });
  return { code: result.status, out: result.stdout, err: result.stderr };
}

describe('finality sim of a delegated task', () => {
  it('shows the order that stands after a clean cancel, and replays it with the rule back in place', () => {
    const { code, out } = finality('sim', PURCHASE, '--runs', '600', '--draft', 'gate-reference+M-62', '--json');
    expect(code).toBe(1);
    const leak = (JSON.parse(out) as CampaignResult).failures.find(({ property }) => property === 'GATE-LEAK');
    expect(leak?.schedule.map(({ text }) => text)).toEqual([
      'organization COMMITS an effect',
      'delegator CANCELS the task',
      'organization ends the task: canceled',
      'delegator learns that the task is canceled',
    ]);
    const fixed = finality('replay', leak?.id ?? '', '--draft', 'gate-reference');
    expect([fixed.code, fixed.out.split(' ')[0]]).toEqual([0, 'FIXED']);
  });

  it('refuses what would do nothing', () => {
    const { code, err } = finality('sim', PURCHASE, '--despite-lint');
    expect([code, err]).toEqual([64, expect.stringContaining('--despite-lint would do nothing')]);
    expect(finality('sim', PURCHASE, '--draft', 'gate-reference+M-17').code).toBe(64);
    expect(finality('sim', 'nowhere.task.json').code).toBe(65);
  });
});
