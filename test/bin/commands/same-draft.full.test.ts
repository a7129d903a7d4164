/** What the commands say of drafts that drop an assumption, add a sweeper, or are compared under given faults. */
import { afterAll, describe, expect, test } from 'vitest';
import { harmOf, pattern } from '../../sentences.ts';
import { folder } from '../folder.ts';

const { finality, remove } = folder();
afterAll(remove);
const run = (command: string) => finality(command.split(' '));

describe.each([
  'verify --children 2 --runs 0 --liveness --no-proofs',
  'verify --children 2 --runs 0 --no-proofs',
  'verify --children 2 --runs 0',
  'prove',
])('%s', (command) => {
  test('fails closure without A7', () => {
    const { code, out } = run(`${command} --allow coordinator-crash --draft reference+A7=off`);
    expect(out).toMatch(pattern`^FAIL +${harmOf('composite/never-decided')}`);
    expect(code).toBe(1);
  });

  test('passes it if a sweeper takes the place of A7', () => {
    const { code, out } = run(
      `${command} --allow coordinator-crash --draft reference+A7=off+abort_writers=and_sweeper`,
    );
    expect(code, out).toBe(0);
  });

  test('fails it if a child may never reach the log', () => {
    const { code, out } = run(`${command} --allow unreachable --draft reference+A6_scope=global`);
    expect(out).toMatch(pattern`^FAIL +${harmOf('T2')}\s+\(T2`);
    expect(code).toBe(1);
  });
});

test.each([
  ['--allow coordinator-crash --liveness --without A7', 'Theorem 2 (closure)', 0],
  ['--draft reference+decision_trust=relay --allow none', 'I1', 2],
  ['--draft reference+coordinator=rogue --allow rogue', 'NoSplit', 2],
  ['--draft reference+ehc_check=before_cas --allow revocation --log-access split', 'CUR', 2],
])('verify %s shows the run of %s, which it excuses, and exits with %i', (options, property, exitCode) => {
  const { code, out } = run(`verify --children 2 --runs 0 ${options}`);
  expect(out.split(`Note     ${property} fails in this run`)[1]).toMatch(/^.*\n(.*\n)?[ >] +1 {2}\w/);
  expect(out).toMatch(/^Model +the built-in example, with the children pay and book/m);
  expect([code, out.includes(`[violated-unclaimed:${property}]`)]).toEqual([exitCode, exitCode === 2]);
});

describe('compare --allow', () => {
  const compare = (rest: string) => run(`compare ${rest} --workers 1 --max-states 50000 --verbose`);

  test('finds what the named fault shows, and nothing without it', () => {
    expect(compare('reference reference+M-25 --allow log-outage').out).toMatch(/^T1 .*BROKEN$/m);
    expect(compare('reference reference+M-25 --allow none').code).toBe(0);
  });

  test('keeps the third child that the fault needs', () => {
    expect(compare('reference reference+contained=existential --allow stop').out).toMatch(/^COVER .*BROKEN$/m);
  });

  test('sees a dropped assumption', () => {
    expect(compare('reference reference+A7=off --allow none').out).toMatch(/^T2 .*BROKEN$/m);
  });

  test('takes the faults of sagas', () => {
    const { code, out } = compare('saga-reference saga-reference+journal_order=after --allow restarts');
    expect([code, out]).toEqual([1, expect.stringContaining('the allowed faults')]);
  });

  test.each(['reference published --allow flood', 'gate-reference gate-published --allow none'])(
    'refuses %s',
    (rest) => {
      expect(compare(rest)).toMatchObject({ code: 64, err: expect.stringContaining('--allow') });
    },
  );
});

test("a chart has the provider's timer only if the draft starts it", () => {
  expect(run('draft show reference --chart child').out).toContain('TIMER.reservation');
  expect(run('draft show reference --chart child').out).not.toContain('TIMER.provider');
  expect(run('draft show published --chart child').out).toContain('TIMER.provider / DROPPED');
});

test('the replay of a run that never ends fails again', () => {
  const { out } = run('verify --draft reference+A6_scope=global --liveness --children 1 --runs 0 --json');
  const { replay } = JSON.parse(out).failures[0];
  expect(run(replay.replace('finality ', '').replaceAll("'", '')).code).toBe(1);
});
