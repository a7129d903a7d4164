/** `finality compare` as an author meets it, with few states: what is found must not depend on how many there are. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import type { ComparisonResult } from '../../../properties/results/result.ts';
import { COMMAND } from '../../command.ts';

let cwd = '';
beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-compare-'));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

const run = (command: string, ...args: readonly string[]) =>
  spawnSync(command, args, { cwd, encoding: 'utf8', maxBuffer: 2 ** 26, env: { ...process.env, NO_COLOR: '1' } });
const finality = (...args: readonly string[]) => run(process.execPath, ...COMMAND, ...args);

describe('finality compare', () => {
  it('shows what a change breaks, by the shortest schedule, up to the step where the drafts part', () => {
    const { status, stdout } = finality('compare', 'reference', 'reference+M-17', '--max-states', '200', '--json');
    expect(status).toBe(1);
    const { properties, schedules } = JSON.parse(stdout) as ComparisonResult;
    const i2w = properties.find(({ property }) => property === 'I2w');
    expect(i2w).toMatchObject({ change: 'broken', verdicts: [{ steps: null }, { verdict: 'violated', steps: 2 }] });
    expect(schedules.find(({ property }) => property === 'I2w')).toMatchObject({
      falls: 1,
      setting: 'nothing goes wrong',
      schedule: [
        { text: 'child 1 reads the log: EMPTY' },
        { text: 'child 1 answers PREPARED' },
        { text: 'child 1: reservation timer expires' },
        { text: 'child 1 RELEASES its reservation' },
      ],
      parting: { common: 3, instead: ['child 1 reads the log: EMPTY', 'child 1 tries to write ABORT'] },
    });
    const kept = finality('report', 'latest', '--format', 'annotations');
    expect(kept.stdout, 'the worst harm first').toMatch(/^::error title=violated%3A T1::/);
    expect(finality('report', 'latest', '--format', 'junit').stdout).toMatch(/name="I2w falls[^>]*>\s*<failure/);
  });

  it('compares a file with itself as git has it, calls a repair none of our business, and says what it has not seen', () => {
    const draft = (value: string) =>
      writeFileSync(join(cwd, 'mine.json'), `{ "extends": "reference", "switches": { "decision_trust": "${value}" } }`);
    draft('relay');
    for (const args of [
      ['init', '-q'],
      ['add', '.'],
      ['-c', 'user.name=a', '-c', 'user.email=a@b', 'commit', '-qm', 'a'],
    ])
      expect(run('git', ...args).status).toBe(0);
    draft('reread');
    const { status, stdout } = finality(
      'compare',
      './mine.json@HEAD',
      './mine.json',
      '--max-states',
      '300',
      '--verbose',
    );
    expect(stdout).toMatch(/^reference\+decision_trust=relay and reference: 2 children/m);
    expect(stdout).toMatch(/I2 +violated in 5 steps \(not claimed\) +undecided +undecided/);
    expect(stdout).toMatch(/^Incomplete +\d+ of \d+ searches did not finish/m);
    expect(stdout).toMatch(/^Undecided +\d+ properties\. The search stopped at --max-states\.$/m);
    expect(status).toBe(2);
    expect(finality('draft', 'show', './mine.json@HEAD~7').status).toBe(65);
  });
});
