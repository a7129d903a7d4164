/** What grew in the files of 1078917f. package/test/released/stored.slow.test.ts opens its records, its shards and its policy. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { projectOf, TSC, VITEST } from '../installed.ts';

/** The files of the tree that the records name. The other documents are inputs of the shards. */
const COMMITTED = [
  'adapter.cjs',
  'adapter.effects.yaml',
  'bank.mjs',
  'crashed-refund.trace.ndjson',
  'invoice-strict.composite.json',
  'reminder.ts',
  'seats.effects.yaml',
  'seats.mjs',
  'wallet.cjs',
];

const { path, written, git, textOf, expectResult, expectKeysOf, expectExitOfNode, useFastCheck } = projectOf(
  '1078917f',
  COMMITTED,
);
const remove = (name: string) => rmSync(join(path, name), { recursive: true, force: true });

beforeEach(() => {
  written('.git/info/exclude', '/*\n');
  /** The gate would also judge the failures that an earlier test has left. */
  remove('.finality');
  /** The records are of the job "monday". */
  vi.stubEnv('FINALITY_JOB', 'tuesday');
});
afterEach(() => void vi.unstubAllEnvs());

const SEATS = 'test effects documents/seats.effects.yaml';
const CHECK = 'check documents/crashed-refund.trace.ndjson';
const INVOICE = 'documents/invoice-strict.composite.json';

test.each([
  ['report records', '8 of 8 runs held'],
  ['report broken/adapter.events.ndjson', 'HOOK-POST'],
  ['report broken/seats.events.ndjson', 'EFFECT-PROMISE'],
  ['report records/compare.events.ndjson --format markdown', 'TIMER.reminder'],
])('%s gives its result', (line, seen) => void expectResult(line, 0, seen));

test('the gate reads the records, and asks for runs of this release', () => {
  expect(textOf('records/adapter.events.ndjson')).toContain(git('rev-parse HEAD^{tree}'));
  expectResult('gate records --policy policy.json', 2, '0.9.0');
});

test('the failure of EFFECT-PROMISE passes without the bug, and still fails with it', () => {
  expectResult(`${SEATS} --schedule failures`, 0, 'held');
  vi.stubEnv('BUG', '1');
  expectResult(`${SEATS} --schedule failures`, 1, 'EFFECT-PROMISE');
});

test('the policy and the baseline fit new runs, whose results have all their keys', () => {
  const into = (name: string) => `--events new/${name}.events.ndjson`;
  const verify = `verify ${INVOICE} --children 2 --allow log-outage --runs 200 --json`;
  const compare = 'compare reference documents/reminder.ts --allow log-outage --workers 1 --json';
  const gate = 'gate new --policy policy.json';

  expectResult(`test sink hooks:documents/adapter.effects.yaml --case hooks-plain ${into('file')}`, 0, 'held');
  expectResult(`${SEATS} --only time-passes --depth 1 --jobs 1 ${into('seats')}`, 0, 'held');
  expectKeysOf('verify', expectResult(`${verify} ${into('verify')}`, 0, '"proved"'));
  expectKeysOf('compare', expectResult(`${compare} ${into('compare')}`, 0, '"repairs"'));
  expectResult(`${CHECK} --trust reread --require SAGA-KEY ${into('check')}`, 0, 'held');
  expectResult(`lint ${INVOICE} ${into('lint')}`, 0, 'accepted');
  expectExitOfNode(VITEST, 0, { EVENTS: 'new' });
  expectKeysOf('decision', expectResult(`${gate} --json`, 0, 'yes'));

  /** The baseline accepts the bug behind `provider`, in the test runner as well as in the gate. */
  remove('new/adapter.events.ndjson');
  remove('new/adapter.envelope.json');
  expectExitOfNode(VITEST, 0, {
    EVENTS: 'new',
    BUG: '1',
    FINALITY_GATE_POLICY: join(path, 'policy.json'),
    FINALITY_GATE_BASELINE: join(path, 'baseline.json'),
  });
  expectResult(`${gate} --baseline baseline.json`, 0, 'accepted by the baseline');

  /** The policy still requires the options that it was written with. */
  remove('new/check.events.ndjson');
  remove('new/check.envelope.json');
  expectResult(`${CHECK} --trust relay ${into('check')}`, 0, 'held');
  expectResult(`${gate} --baseline baseline.json`, 1, 'weaker');
});

test('a program compiles against the built package, and runs the stored schedules', () => {
  useFastCheck('4.11.0');
  expectExitOfNode(`${TSC} --outDir built program.mts`, 0);
  expectExitOfNode('built/program.mjs', 0);
});
