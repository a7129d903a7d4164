/** No name in a trace or journal is dropped in silence. test/renamed/ searches for those that are. */
import { readFileSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { check } from '../../../../extras/incidents/library/check.ts';
import { workflowRulesOf } from '../../../../extras/incidents/recovery/workflow-rules.ts';
import { workflowSchema } from '../../../../model/saga/workflow-document.ts';
import { ENDED, journalOf, lines, seen } from '../recovery/journal-words.ts';
import { HEADER } from './words.ts';

const child = (type: string, party: string, more: object = {}) => ({ type, party, role: 'child', ...more });
const manager = (type: string, more: object = {}) => ({ type, party: 'manager', role: 'coordinator', ...more });
const ISSUED = manager('composite.issued', { joinRule: 'ALL_REQUIRED', children: [{ child: 'pay', required: true }] });
const WON = manager('log.answered', { operation: 'cas', outcome: 'won', value: 'COMMIT' });
const RIGHT = [ISSUED, child('prepared', 'pay'), WON, child('posted', 'pay')];
const STARTED = manager('saga.started', { steps: [{ step: 'pay' }] });

const checked = (all: readonly object[], header = HEADER) =>
  check([header, ...all.map((line, seq) => ({ seq, at: seq, composite: 'C17', ...line }))], { trust: 'relay' });

test('a release by "Pay" is no pass for "pay"', async () => {
  const before = [ISSUED, child('prepared', 'pay'), child('timer.fired', 'pay', { timer: 'reservation' })];
  const { exitCode, text } = await checked([...before, child('dropped', 'Pay')]);
  expect([exitCode, text.replace(/\s+/g, ' ')]).toEqual([
    2,
    expect.stringContaining(
      'line 5: the child "Pay" is not listed in composite.issued; the nearest known name is "pay"',
    ),
  ]);
});

test.each([
  ['child', 'Pay', 'pay', manager('decision.sent', { child: 'Pay', value: 'COMMIT' })],
  ['composite', 'c17', 'C17', child('dropped', 'pay', { composite: 'c17' })],
  ['party', 'manger', 'manager', { ...WON, party: 'manger', outcome: 'refused' }],
  ['field', 'is_foreign', 'foreign', child('decision.received', 'pay', { value: 'COMMIT', is_foreign: true })],
  ['timer', 'reservaton', 'reservation', child('timer.fired', 'pay', { timer: 'reservaton' })],
  ['state', 'RELEASE', 'RELEASED', child('child.receipt', 'pay', { state: 'RELEASE' })],
  ['code', 'ef_047', 'EF-047', manager('alert', { code: 'ef_047' })],
  ['act', 'Release', 'release', child('operator.act', 'pay', { value: 'Release' })],
  ['type', 'step.committed', expect.any(String), child('step.committed', 'pay')],
  ['line of the type', 'released', null, { type: 'released', party: 'bank', role: 'world' }],
])('the %s "%s" is named, and the trace is no pass', async (kind, name, nearest, line) => {
  const { exitCode, result } = await checked([...RIGHT, line]);
  expect([exitCode, result.unknownNames]).toMatchObject([
    2,
    [{ kind, name, nearest, line: 6, mayChangeVerdict: true }],
  ]);
});

test.each([
  ['field', 'tenant', manager('crashed', { tenant: 'north' })],
  ['timer', 'heartbeat', manager('timer.fired', { timer: 'heartbeat' })],
  ['child', 'late', child('rejected', 'late', { code: 'LATE_PREPARE', handleUsable: false })],
])('the %s "%s" gets a warning', async (kind, name, line) => {
  const { exitCode, text } = await checked([...RIGHT, line]);
  expect([exitCode, text]).toEqual([0, expect.stringMatching(new RegExp(`Note +line 6: the ${kind} "${name}"`))]);
});

test('a flag under another name is no pass, unless the recorder writes it on other lines too', async () => {
  const flagged = RIGHT.with(3, child('posted', 'pay', { altered: true }));
  expect((await checked(flagged)).result.unknownNames).toMatchObject([{ nearest: 'changed', mayChangeVerdict: true }]);
  const { exitCode, result } = await checked([...flagged, manager('crashed', { altered: true })]);
  expect([exitCode, result.unknownNames]).toMatchObject([0, [{ name: 'altered', mayChangeVerdict: false }]]);
});

test.each(['manager-2', 'managerB', 'resolver'])('%s is a second coordinator', async (party) => {
  const { exitCode, result } = await checked([...RIGHT, { ...manager('crashed'), party }]);
  expect([exitCode, result.unknownNames]).toEqual([0, undefined]);
});

test.each([
  [[STARTED, manager('step.called', { child: 'Pay', key: 'k' })], 3],
  [[STARTED, child('step.committed', 'Pay')], 3],
  [[{ ...STARTED, steps: [{ step: 'pay' }, { step: 'ship', after: ['Pay'] }] }], 2],
  [[{ ...STARTED, invariants: [{ stands: ['Pay'], without: [] }] }], 2],
])('the step "Pay" is named in %j', async (all, line) => {
  const { result } = await checked([...all, child('crashed', 'bank')]);
  expect(result.unknownNames).toMatchObject([{ kind: 'step', name: 'Pay', nearest: 'pay', line }]);
});

test('an unlisted step that only reads gets a warning, and one with an effect is no pass', async () => {
  const read = [
    STARTED,
    manager('step.called', { child: 'quote', key: 'k' }),
    manager('step.answered', { child: 'quote', outcome: 'ok' }),
  ];
  const graveIn = async (all: readonly object[]) =>
    (await checked(all)).result.unknownNames?.map((each) => each.mayChangeVerdict);
  expect(await graveIn(read)).toEqual([false]);
  expect(await graveIn([...read, child('step.committed', 'quote')])).toContain(true);
  expect(await graveIn([...read.slice(0, 2), child('step.committed', 'quote'), ...read.slice(2)])).toContain(true);
});

test('a misspelt member of the header is no pass, however many harmless names come first', async () => {
  const harmless = Object.fromEntries(Array.from({ length: 150 }, (_, index) => [`x${index}`, 1]));
  const { exitCode, result } = await checked(
    RIGHT,
    JSON.stringify({ ...JSON.parse(HEADER), ...harmless, compelte: true }),
  );
  expect([exitCode, result.unknownNames?.[0]]).toMatchObject([2, { name: 'compelte', nearest: 'complete', line: 1 }]);
});

describe('a journal', () => {
  const text = journalOf([...lines(), ...ENDED]);
  const file = new URL('../../../../examples/workflows/order-payment-shipment.workflow.json', import.meta.url);
  const workflows = [workflowRulesOf(workflowSchema.parse(JSON.parse(readFileSync(file, 'utf8'))))];
  const namesIn = (changed: string) => seen([changed], { workflows }).journal.unknownNames;

  test('has no unknown name as it is shipped', () => expect(namesIn(text)).toBeUndefined());

  test.each([
    ['"child":"order","key":"cancel', '"child":"Order","key":"cancel', 'step', 'order'],
    ['"deadline"', '"dead_line"', 'field', 'deadline'],
    [
      '"workflow":"order-payment-shipment"',
      '"workflow":"order-payment-shipmnet"',
      'workflow',
      'order-payment-shipment',
    ],
  ])('with %s as %s has one', (from, to, kind, nearest) => {
    expect(namesIn(text.replace(from, to))).toMatchObject([
      { file: 'journal-1', kind, nearest, mayChangeVerdict: true },
    ]);
  });

  test('of plain entries names a misspelt member, and none that the orchestrator has for itself', () => {
    const entry = { saga: 'S', at: 1, entry: 'intent', step: 'pay', kye: 'k', attempt: 1 };
    expect(namesIn(`${JSON.stringify(entry)}\n`)).toMatchObject([{ name: 'kye', nearest: 'key', line: 1 }]);
  });
});
