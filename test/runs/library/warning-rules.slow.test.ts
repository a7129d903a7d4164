/** `failOnWarnings` and `acceptWarnings` on real programs: under a test runner, in the command, in shards and in the CI gate. */
import { copyFileSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from 'vitest';
import { type DescribeOptions, describeConformance } from '../../../index.ts';
import { folder } from '../../bin/folder.ts';
import { processorWith } from '../../conformance/hooks/processor.ts';

let project: ReturnType<typeof folder>;
beforeEach(() => {
  project = folder();
});
afterEach(() => project.remove());

/** Runs only the test of one case, as `-t` does, on hooks whose balance goes wrong after many orders. */
async function underRunner(options: Partial<DescribeOptions>) {
  const { createHooks, ledger } = processorWith('ledger reads one page');
  const bodies: ((context: object) => Promise<void>)[] = [];
  describeConformance('hooks', createHooks, {
    ...options,
    ledger,
    describe: (_, body) => body(),
    it: (name, body) => name.includes('hooks-many-orders:') && bodies.push(body),
  });
  const [notes, failures] = [[], []] as [string[], string[]];
  for (const body of bodies)
    await body({ diagnostic: (text: string) => notes.push(text) }).catch((error: Error) =>
      failures.push(error.message),
    );
  return { notes, failures };
}

test('a test runner prints a warning in the test that finds it, and fails that test unless the warning is accepted', async () => {
  const warning = (suffix: string) => [
    expect.stringMatching(`^Warning: after 110 .*Expected free.*\\[balance-after-many-orders${suffix}\\]$`),
  ];
  expect(await underRunner({ failOnWarnings: false })).toEqual({ notes: warning(''), failures: [] });
  expect(await underRunner({})).toEqual({
    notes: warning(''),
    failures: [expect.stringContaining('acceptWarnings: ["balance-after-many-orders"]')],
  });
  expect(await underRunner({ acceptWarnings: ['balance-after-many-orders'] })).toEqual({
    notes: warning(', accepted'),
    failures: [],
  });
});

/** Tests the starter of a sink, which first prints a line that is no message. */
function testNoisySink(...flags: readonly string[]) {
  copyFileSync('starters/sink.py', join(project.path, 'sink.py'));
  project.written('noisy.sh', 'echo starting; exec python3 sink.py');
  const cases = ['--case', 'timer-log-empty', 'post-reply-lost'];
  return project.finality(['test', 'sink', 'stdio:sh noisy.sh', ...cases, ...flags]);
}

test('the command exits with 2 for a warning, also in a shard and after a merge of shards', () => {
  expect(testNoisySink('--no-fail-on-warnings')).toMatchObject({
    code: 0,
    out: expect.stringMatching(/held: .*; 1 warning\n$/),
  });
  expect(testNoisySink()).toMatchObject({
    code: 2,
    out: expect.stringMatching(/--accept-warnings\s+outside-contract/),
  });
  const shown = expect.stringContaining('[outside-contract]');
  expect(testNoisySink('--no-fail-on-warnings', '--shard', '1/2')).toMatchObject({ code: 0, out: shown });
  for (const part of [1, 2]) {
    const shard = testNoisySink('--shard', `${part}/2`, '--events', `${part}.events.ndjson`);
    expect(shard).toMatchObject({ code: 2, out: shown });
  }
  const merged = project.finality(['runs', 'merge', '1.events.ndjson', '2.events.ndjson']);
  expect(merged).toMatchObject({ code: 2, out: expect.stringContaining('[outside-contract]') });
});

test('the CI gate refuses a run that passes in spite of warnings, or accepts a further warning', () => {
  const gateAfter = (gateFlag: string, ...flags: readonly string[]) => {
    rmSync(join(project.path, '.finality'), { recursive: true, force: true });
    testNoisySink(...flags);
    return project.finality(['gate', '.finality/runs', gateFlag, 'policy.json']);
  };
  const strict = ['--accept-warnings', 'outside-contract'];
  gateAfter('--write-policy', ...strict);
  const { effort } = JSON.parse(readFileSync(join(project.path, 'policy.json'), 'utf8')).evidence[0];
  expect(effort).toMatchObject({ acceptedWarnings: ['outside-contract'] });
  expect(gateAfter('--policy', ...strict).code).toBe(0);
  expect(gateAfter('--policy', '--no-fail-on-warnings')).toMatchObject({
    code: 2,
    out: expect.stringContaining('--no-fail-on-warnings'),
  });
  expect(gateAfter('--policy', ...strict, 'books-not-seen')).toMatchObject({
    code: 1,
    out: expect.stringContaining('books-not-seen'),
  });
  expect(gateAfter('--policy')).toMatchObject({
    code: 2,
    out: expect.stringContaining('outside-contract'),
  });
});

test('the fields of an effects file count, and only an accepted warning needs a new policy', () => {
  copyFileSync('test/released/a1b72475/stored/documents/seats.cjs', join(project.path, 'seats.cjs'));
  function resultWith(fields: object) {
    rmSync(join(project.path, '.finality'), { recursive: true, force: true });
    const file = {
      format: 'composite-finality/effects',
      version: 3,
      services: { hooks: { run: 'stdio:node seats.cjs' } },
    };
    const ledger = {
      open: { run: 'node seats.cjs open {dir} {account} {funds}' },
      balance: { run: 'node seats.cjs balance {dir} {account}' },
    };
    project.written('hooks.effects.json', JSON.stringify({ ...file, ledger, ...fields }));
    const { out, err } = project.finality([
      'test',
      'sink',
      'hooks:hooks.effects.json',
      '--case',
      'hooks-plain',
      '--json',
    ]);
    return out === '' ? err : JSON.parse(out);
  }
  expect(resultWith({}).conclusion).toBe('held');
  project.finality(['gate', '.finality/runs', '--write-policy', 'policy.json']);
  resultWith({ failOnWarnings: true, acceptWarnings: ['late-hold'] });
  expect(project.finality(['gate', '.finality/runs', '--policy', 'policy.json']).code).toBe(0);
  const { warningRules } = resultWith({ acceptWarnings: ['books-not-seen'] });
  expect(warningRules).toEqual({ fails: true, accepted: ['books-not-seen'] });
  expect(project.finality(['gate', '.finality/runs', '--policy', 'policy.json']).code).toBe(1);
  expect(resultWith({ acceptWarnings: ['late-hld'] })).toContain('late-hold');
});
