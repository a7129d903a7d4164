/** Every kind of input file reaches its command in another form than it was written in, and gives the result of the clean file. */

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from 'vitest';
import { stringify } from 'yaml';
import { COMMAND } from '../command.ts';
import { packedOnWindows } from '../model/saved-forms.ts';
import { example, folder } from './folder.ts';

const { path: cwd, finality, written, remove } = folder();
afterAll(remove);

const STRICT = example('strict');
const textOf = (name: string): string => readFileSync(new URL(`../../examples/${name}`, import.meta.url), 'utf8');
const asYaml = (json: string): string => stringify({ $schema: 'a.json', ...JSON.parse(json) });
const saved = (name: string, json: string): string => written(`${name}.YAML.gz`, packedOnWindows(asYaml(json)));
const JOURNAL = textOf('journals/crashed-refund.trace.ndjson');
const AT = ['--at', '2026-12-21T03:00:00Z'];

test.each(['workflows/order-payment-shipment.workflow.json', 'a2a/purchase.task.json'])(
  '%s is known by its format, also on standard input',
  (name) => {
    const clean = finality(['sim', written('a.json', textOf(name)), '--trace', '3']);
    expect(clean.code, clean.err).toBe(0);
    expect(finality(['sim', '-', '--trace', '3'], asYaml(textOf(name)))).toEqual(clean);
  },
);

test('a composite, a draft, a scenario, a failure, a record and a policy', () => {
  const [scenario] = JSON.parse(finality(['list', 'scenarios', '--json']).out);
  const act = saved('act', readFileSync(STRICT, 'utf8'));
  const draft = saved('draft', JSON.stringify({ extends: 'reference' }));
  const faults = saved('faults', JSON.stringify(scenario));
  const clean = finality(['sim', STRICT, '--faults', scenario.name, '--trace', '1']);
  const other = finality(['sim', act, '--draft', draft, '--faults', faults, '--trace', '1']);
  expect([other.code, other.out], other.err).toEqual([0, clean.out]);

  const workflow = saved('order', textOf('workflows/order-payment-shipment.workflow.json'));
  expect(finality(['sim', workflow, '--draft', 'saga-reference+M-84', '--runs', '20', '--workers', '1']).code).toBe(1);
  const [failure = ''] = readdirSync(join(cwd, '.finality/failures')).filter((name) => name.endsWith('.json'));
  const replayed = finality([
    'replay',
    saved('failure', readFileSync(join(cwd, '.finality/failures', failure), 'utf8')),
  ]);
  expect([replayed.code, replayed.out], replayed.err).toEqual([1, expect.stringContaining('STILL FAILS')]);

  finality(['lint', act, '--events', 'lint.ndjson']);
  finality(['gate', 'lint.ndjson', '--write-policy', 'policy.json']);
  const record = written('lint.ndjson.gz', packedOnWindows(readFileSync(join(cwd, 'lint.ndjson'), 'utf8')));
  const gate = finality(['gate', record, '--policy', saved('policy', readFileSync(join(cwd, 'policy.json'), 'utf8'))]);
  expect(gate.code, gate.out + gate.err).toBe(0);
});

test('a journal as a packed array with ISO times', () => {
  const lines = JOURNAL.trimEnd()
    .split('\n')
    .map((line) => JSON.parse(line, (key, value) => (key === 'at' ? new Date(value) : value)));
  const clean = finality(['saga', written('journal', JOURNAL), ...AT]);
  expect(clean.code).toBe(1);
  expect(finality(['saga', written('journal', packedOnWindows(JSON.stringify(lines, null, 2))), ...AT])).toEqual(clean);
});

test('a journal in microseconds is never fine, and both commands name the unit', () => {
  const file = written('micro', JOURNAL.replace(/("at":\d+)/g, '$01000'));
  expect(finality(['saga', file, '--at', '2026-12-21T02:10:05Z'])).toMatchObject({
    code: 2,
    out: expect.stringContaining('microseconds'),
  });
  expect(finality(['check', file]).err).toContain('microseconds');
});

test.each([['check'], ['saga', '--json']])('%s ends with a remedy when open sagas outgrow the heap', (...command) => {
  const steps = Array.from({ length: 16 }, (_, step) => ({ step: `s${step}` }));
  const started = (seq: number) => ({
    seq,
    at: 0,
    type: 'saga.started',
    composite: `S${seq}`,
    party: 'w',
    role: 'coordinator',
    steps,
  });
  const lines = [
    { format: 'composite-finality/trace', version: 1 },
    ...Array.from({ length: 50_000 }, (_, seq) => started(seq)),
  ];
  const file = written('open', lines.map((line) => JSON.stringify(line)).join('\n'));
  const args = ['--max-old-space-size=64', ...COMMAND, ...command, file];
  const { status, stderr } = spawnSync(process.execPath, args, { cwd, encoding: 'utf8' });
  expect([status, stderr]).toEqual([65, expect.stringContaining('--max-old-space-size=128')]);
});
