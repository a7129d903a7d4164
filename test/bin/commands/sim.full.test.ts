/** `finality sim` and `replay` as a person or a pipeline meets them: real processes, real files, exit codes. */
import { spawnSync } from 'node:child_process';
import { mkdirSync, openSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, describe, expect, it } from 'vitest';
import { COMMAND } from '../../command.ts';
import { harmOf, pattern } from '../../sentences.ts';
import { example, folder } from '../folder.ts';

const strict = example('strict');
const mitigation = example('mail-mitigation');
const mail = example('mail');
const { path: cwd, finality, remove } = folder();
afterAll(remove);

describe('finality sim and replay', () => {
  it('holds the reference, prints its seed, and repeats itself byte for byte', () => {
    const args = ['sim', strict, '--runs', '6000', '--seed', 'cli'];
    const once = finality([...args, '--workers', '1']);
    const twice = finality([...args, '--workers', '2']);
    expect(once.code).toBe(0);
    expect(once.out).toContain('of seed cli');
    expect(once.out).toBe(twice.out);
  });

  it('is inconclusive, not green, where something required was not exercised', () => {
    const { code, out } = finality(['sim', strict, '--runs', '50', '--faults', 'none', '--workers', '1']);
    expect(code).toBe(2);
    expect(out).toMatch(/^NOT JUDGED .*^inconclusive: .*\d not judged/ms);
  });

  it('finds a mutation, saves the failure, replays it as STILL FAILS, and as FIXED with the rule back', () => {
    const junit = join(cwd, 'out', 'junit.xml');
    const events = join(cwd, 'out', 'events.ndjson');
    mkdirSync(join(cwd, 'out'));
    const { code, out } = finality([
      'sim',
      strict,
      '--runs',
      '200',
      '--draft',
      'reference+M-47',
      '--workers',
      '1',
      '--junit',
      junit,
      '--events',
      events,
      '--json',
    ]);
    expect(code).toBe(1);
    const result = JSON.parse(out);
    const failure = result.failures.find((each: { readonly property: string }) => each.property === 'DUP');
    expect(failure.steps).toBeLessThanOrEqual(9);
    expect(readFileSync(junit, 'utf8')).toContain('<failure');
    expect(
      readFileSync(events, 'utf8')
        .trim()
        .split('\n')
        .map((line) => JSON.parse(line))
        .at(-1),
    ).toMatchObject({ exitCode: 1 });
    expect(readdirSync(join(cwd, '.finality', 'failures')).every((name) => name.endsWith('.json'))).toBe(true);

    const again = finality(['replay', failure.id]);
    expect(again.code).toBe(1);
    expect(again.out).toContain('STILL FAILS');
    const fixed = finality(['replay', failure.id, '--draft', 'reference']);
    expect(fixed.code).toBe(0);
    expect(fixed.out).toContain('FIXED');
    const trace = finality(['replay', failure.id, '--trace']);
    const report = join(cwd, 'check.xml');
    const checked = finality(['check', '-', '--junit', report], trace.out);
    expect(readFileSync(report, 'utf8')).toContain('<failure');
    expect(checked.code).toBe(1);
    expect(checked.out).toMatch(pattern`(^|\n)FAIL +${harmOf('DUP')}\s+\(DUP\b`);
  });

  it('keeps its exit code where the reader of its output has gone', () => {
    const command = [
      process.execPath,
      ...COMMAND,
      'sim',
      strict,
      '--runs',
      '200',
      '--draft',
      'reference+M-47',
      '--workers',
      '1',
      '--json',
    ];
    const quoted = command.map((part) => `'${part}'`).join(' ');
    const result = spawnSync('bash', ['-c', `set -o pipefail; ${quoted} | true`], { cwd, encoding: 'utf8' });
    expect(result.status).toBe(1);
  });

  it('shows its violations even where the failures cannot be saved', () => {
    const report = join(strict, 'junit.xml');
    const { code, out, err } = finality([
      'sim',
      strict,
      '--runs',
      '200',
      '--draft',
      'reference+M-47',
      '--workers',
      '1',
      '--junit',
      report,
    ]);
    expect(code).toBe(1);
    expect(out).toMatch(pattern`(^|\n)FAIL +${harmOf('DUP')}\s+\(DUP\b`);
    expect(err).toContain('cannot write');
  });

  it('never takes a good result for one that is not where it was asked for', () => {
    const full = openSync('/dev/full', 'w');
    const run = ['sim', strict, '--runs', '200', '--workers', '1'];
    const { status, stderr } = spawnSync(process.execPath, [...COMMAND, ...run], {
      cwd,
      stdio: ['ignore', full, 'pipe'],
    });
    expect([status, String(stderr)]).toEqual([65, expect.stringContaining('standard output: the disk is full')]);
    expect(finality([...run, '--junit', join(strict, 'junit.xml')]).code).toBe(65);
  });

  it('holds a mutation to what its draft promises: M-28 does not excuse itself', () => {
    expect(finality(['sim', strict, '--runs', '30', '--draft', 'reference+M-28', '--workers', '1']).code).toBe(1);
  });

  it('simulates a document that claims mitigation under that profile and says so', () => {
    const { code, out, err } = finality(['sim', mitigation, '--runs', '4000', '--json']);
    expect(code).toBe(0);
    expect(JSON.parse(out)).toMatchObject({ draft: 'reference+profile=mitigation_cdl' });
    expect(err).toContain('no prevention is claimed');
    const quiet = finality(['sim', mitigation, '--runs', '200', '--draft', 'reference+profile=mitigation_nocdl']);
    expect(quiet.err).not.toContain('no prevention is claimed');
    const trace = finality(['sim', mitigation, '--trace', '3']);
    expect(finality(['check', '-'], trace.out).code).toBe(0);
  });

  it.each([['lint'], ['sim'], ['verify'], ['export', 'promela']])(
    'a document that the lint refuses is a violation for `%s` too, in the same words',
    (...command) => {
      const { code, out, err } = finality([...command, mail]);
      expect(code).toBe(1);
      expect(out + err).toContain(finality(['lint', mail]).out);
    },
  );

  it('refuses to simulate what the lint refuses', () => {
    const junit = join(cwd, 'refused.xml');
    const { code, out, err } = finality(['sim', mail, '--runs', '10', '--junit', junit]);
    expect(code).toBe(1);
    expect(out).toContain('CEF-PRE-13');
    expect(err).toContain('nothing was simulated');
    expect(readFileSync(junit, 'utf8')).toContain('<failure');
    expect(JSON.parse(finality(['sim', mail, '--json']).out)).toMatchObject({ kind: 'lint', conclusion: 'violated' });
  });
});
