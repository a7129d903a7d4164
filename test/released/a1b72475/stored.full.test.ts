/** What grew in the files of a1b72475. package/test/released/stored.slow.test.ts opens its records, its shards and its policy. */
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { projectOf, VITEST } from '../installed.ts';

/** The files of the tree that the records name. The other documents are inputs of the shards. */
const COMMITTED = [
  'cards.cjs',
  'east/seats.effects.yaml',
  'invoice-strict.composite.json',
  'precommit-posts-on-timeout.ts',
  'precommit.ts',
  'restart.ts',
  'seats.cjs',
  'seats.effects.yaml',
  'west/seats.effects.yaml',
];

const { path, written, git, textOf, expectResult, expectKeysOf, expectExitOfNode } = projectOf('a1b72475', COMMITTED);
const remove = (name: string) => rmSync(join(path, name), { recursive: true, force: true });

beforeEach(() => {
  written('.git/info/exclude', '/*\n');
  /** The gate would also judge the failures that an earlier test has left. */
  remove('.finality');
  /** The records are of the job "monday". */
  vi.stubEnv('FINALITY_JOB', 'tuesday');
});
afterEach(() => void vi.unstubAllEnvs());

test.each([
  ['report records', '3 of 3 runs held'],
  ['report records/compare.events.ndjson --format markdown', 'another party tries to write COMMIT'],
  ['report broken', 'hooks-many-orders'],
  ['report folders', 'HOOK-RELEASE'],
])('%s gives its result', (line, seen) => void expectResult(line, 0, seen));

test('the gate reads the records, and asks for runs of this release', () => {
  expect(textOf('records/cards.events.ndjson')).toContain(git('rev-parse HEAD^{tree}'));
  expectResult('gate records --policy policy.json', 2, '0.10.0');
});

test('the messages that a draft adds are known in a trace, and replay in a failure', () => {
  expect(expectResult('check traces/precommit.trace.ndjson', 0, 'held')).not.toContain('message.');
  const draft = '--draft documents/precommit-posts-on-timeout.ts';
  expectResult(`replay failures/T1-1c4ac57f75.json ${draft}`, 1, 'STILL FAILS');
  const sim = 'sim documents/invoice-strict.composite.json --draft documents/precommit.ts --faults none --trace 1';
  expectResult(sim, 0, '"type":"message.received"');
});

test('the policy and the baseline fit new runs, whose results have all their keys', () => {
  const compare = 'compare documents/restart.ts reference --allow log-outage --workers 1';
  const into = (name: string) => `--events new/${name}.events.ndjson`;
  const removeRecord = (name: string) => ['events.ndjson', 'envelope.json'].map((end) => remove(`new/${name}.${end}`));
  const seats = 'test sink hooks:documents/seats.effects.yaml --case hooks-plain hooks-many-orders';
  const gate = 'gate new --policy policy.json';

  const compared = expectResult(`${compare} --sink builtin:reference --json ${into('compare')}`, 0, '"vectors"');
  expectKeysOf('compare', compared);
  expectResult(`${seats} ${into('seats')}`, 0, 'held');
  expectExitOfNode(VITEST, 0, { EVENTS: 'new' });
  expectResult(gate, 0, 'yes:');

  /** The baseline accepts the lookup that reads one page, in the test runner as well as in the gate. */
  removeRecord('cards');
  expectExitOfNode(VITEST, 0, {
    EVENTS: 'new',
    BUG: '1',
    FINALITY_GATE_POLICY: join(path, 'policy.json'),
    FINALITY_GATE_BASELINE: join(path, 'baseline.json'),
  });
  expectResult(`${gate} --baseline baseline.json`, 0, 'accepted by the baseline');

  /** The policy still asks for the sink of the comparison. */
  removeRecord('compare');
  expectResult(`${compare} --vectors ${into('compare')}`, 0, 'Test vectors');
  expectResult(`${gate} --baseline baseline.json`, 2, 'no:');
});

test('an entry of the baseline excuses its own folder, and no other', () => {
  function testIn(name: string, { hasBug }: { readonly hasBug: boolean }): void {
    const command = join(path, 'node_modules/composite-finality/dist/bin/finality.js');
    const line = `test sink hooks:seats.effects.yaml --case hooks-overtaking --events ../../both/${name}.events.ndjson`;
    expectExitOfNode(`${command} ${line}`, hasBug ? 1 : 0, hasBug ? { BUG: '1' } : {}, `documents/${name}`);
    remove(`documents/${name}/.finality`);
  }
  const gate = 'gate both --policy folders-policy.json --baseline baseline.json';

  testIn('east', { hasBug: true });
  testIn('west', { hasBug: false });
  expectResult(gate, 0, 'accepted by the baseline');
  testIn('west', { hasBug: true });
  expectResult(gate, 1, 'no:');
});
