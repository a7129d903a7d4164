/** `finality mutate` at the command line: what it prints, and its exit codes. */
import { spawnSync } from 'node:child_process';
import { describe, expect, it } from 'vitest';
import { COMMAND } from '../../command.ts';

const args = (...more: readonly string[]) => [...COMMAND, 'mutate', '--workers', '1', ...more];
const env = { ...process.env, NO_COLOR: '1' };
const finality = (...more: readonly string[]) => spawnSync(process.execPath, args(...more), { encoding: 'utf8', env });

describe('finality mutate', () => {
  it('prints the shortest schedule of every property that falls, and is green where every mutation is noticed', () => {
    const { status, stdout } = finality('--only', 'M-13,M-17');
    expect(stdout).toMatch(/^ +M-13 +3 +prepare accepted again after RELEASED$/m);
    expect(stdout).toMatch(/^ +M-17 +8 +8 +2 +2 +2 +x +timer releases without consulting the log$/m);
    expect(status).toBe(0);
  });

  it('is not green where not every schedule was seen', () => {
    const { status, stdout } = finality('--only', 'M-17', '--max-states', '30');
    expect(stdout).toMatch(/Not whole\n +M-17: every schedule of up to \d steps/);
    expect(status).toBe(2);
  });
});
