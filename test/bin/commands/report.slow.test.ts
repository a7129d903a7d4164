/** `finality report` as a pipeline meets it: kept runs in, files out. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { RUN_FORMATS } from '../../../reports/formats/index.ts';
import { junit } from '../../../reports/formats/junit.ts';
import { runLines } from '../../../reports/run/lines.ts';
import type { RunRecord } from '../../../reports/run/record.ts';
import { COMMAND } from '../../command.ts';
import { readJunit } from '../../reports/formats/readers.ts';
import { SAMPLES } from '../../reports/formats/runs.ts';

let cwd = '';

beforeAll(() => {
  cwd = mkdtempSync(join(tmpdir(), 'finality-report-'));
  mkdirSync(join(cwd, '.finality', 'runs'), { recursive: true });
  const kept = `${runLines(SAMPLES.sink as RunRecord).join('\n')}\n`;
  writeFileSync(join(cwd, '.finality', 'runs', 'sink.events.ndjson'), kept);
  const held = `${runLines(SAMPLES.held as RunRecord).join('\n')}\n`;
  writeFileSync(join(cwd, 'torn.ndjson'), held.slice(0, held.lastIndexOf('"exitCode"')));
});
afterAll(() => rmSync(cwd, { recursive: true, force: true }));

function report(...args: readonly string[]) {
  const env = { ...process.env, NO_COLOR: '1' };
  const { status, stdout, stderr } = spawnSync(process.execPath, [...COMMAND, 'report', ...args], {
    cwd,
    env,
    encoding: 'utf8',
  });
  return { code: status, out: stdout, err: stderr };
}

describe('finality report', () => {
  it('--help names every format and shows examples', () => {
    const { code, out } = report('--help');
    expect(code).toBe(0);
    for (const format of RUN_FORMATS) expect(out).toMatch(new RegExp(`^  ${format} +\\w`, 'm'));
    expect(out).toContain('Examples:');
  });

  it('prints the latest run, and exits 0 although that run failed', () => {
    const { code, out } = report();
    expect(code).toBe(0);
    expect(out).toMatch(/^FAIL .*\(CEF-TIM-06\)$/m);
    expect(out).toMatch(/^violated: 1 failed, 1 passed, 1 error \(3\)$/m);
  });

  it('writes a file, and prints nothing then', () => {
    const { code, out } = report('sink', '--format', 'junit', '--output', 'ci/sink.xml');
    expect([code, out]).toEqual([0, '']);
    expect(readJunit(readFileSync(join(cwd, 'ci', 'sink.xml'), 'utf8'))).toMatchObject({ violated: 1, unjudged: 1 });
  });

  it.each([[['job']], [['job/a.ndjson', 'job/b.ndjson', 'job/a.ndjson']]])(
    'has all runs of %j in one file',
    (names) => {
      mkdirSync(join(cwd, 'job'), { recursive: true });
      for (const [name, run] of Object.entries({ a: SAMPLES.sink, b: SAMPLES.held }))
        writeFileSync(join(cwd, 'job', `${name}.ndjson`), `${runLines(run as RunRecord).join('\n')}\n`);
      const { code, out } = report(...names, '--format', 'junit');
      const passed = 1 + readJunit(junit(SAMPLES.held as RunRecord)).passed;
      expect([code, readJunit(out)]).toMatchObject([0, { violated: 1, unjudged: 1, passed }]);
    },
  );

  it('knows the text of clauses for code scanning', () => {
    const { out } = report('sink', '--format', 'sarif');
    const [rule] = JSON.parse(out).runs[0].tool.driver.rules;
    expect(rule.help.text).toMatch(/^CEF-TIM-06: \w.{20,}/);
  });

  it('takes a run whose last line is torn for one that never ended', () => {
    const { code, out } = report('torn.ndjson', '--format', 'annotations');
    expect(code).toBe(0);
    expect(out).toMatch(/^::error .*the run has no end/);
  });

  it.each([
    [65, ['nowhere']],
    [65, ['sink', '--output', '.']],
    [64, ['sink', '--output', join('.finality', 'runs', 'sink.events.ndjson')]],
  ])('exits %i with a sentence for %j', (expected, args) => {
    const { code, out, err } = report(...args);
    expect([code, out]).toEqual([expected, '']);
    expect(err).toMatch(/\w{3,}/);
    expect(err).not.toMatch(/\n {4}at /);
  });
});
