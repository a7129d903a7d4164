/** A workflow in which every step builds on the 16 before it has about 2^62 paths. Code that walks each of them never ends. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { TraceCheck } from '../../../../extras/incidents/trace-checker/trace-check.ts';
import { lintWorkflow } from '../../../../extras/sagas/lint/index.ts';
import { sagaPlanOf } from '../../../../extras/sagas/model/plan.ts';
import {
  readWorkflowDocument,
  type WorkflowDocument,
  type WorkflowStep,
} from '../../../../model/saga/workflow-document.ts';
import { entry, journalOf, lines, seen } from '../../../incidents/test/recovery/journal-words.ts';
import { ran, sagaDraft } from './fixture.ts';

const NAMES = Array.from({ length: 64 }, (_, index) => `s${index}`);
const afterOf = (index: number): string[] => NAMES.slice(Math.max(0, index - 16), index);

const read = readWorkflowDocument(readFileSync('examples/workflows/order-payment-shipment.workflow.json'));
if (!read.ok) throw new Error(JSON.stringify(read.problems));
const example = read.value;

/** The first and the last step have an effect; the others are of this class. */
function ladderOf(between: WorkflowStep['class'], first: readonly string[] = []): WorkflowDocument {
  const write = example.steps[0] as WorkflowStep;
  const steps = NAMES.map((step, index) => ({
    ...write,
    step,
    class: index % 63 === 0 ? write.class : between,
    after: index === 0 ? [...first] : afterOf(index),
  }));
  return { ...example, steps, invariants: [] };
}

test.each([
  ['a ladder', [], []],
  ['a ladder that is closed to a cycle', ['s62'], ['s0']],
])('%s of reads is planned', (_name, first, after) => {
  expect(sagaPlanOf(ladderOf('read-only', first))).toMatchObject({
    value: {
      steps: [
        { step: 's0', after },
        { step: 's63', after: ['s0'] },
      ],
    },
  });
});

test('it is simulated', () => {
  const plan = sagaPlanOf(ladderOf('read-only'));
  if (!plan.ok) throw new Error(JSON.stringify(plan.problems));
  expect(ran(sagaDraft('saga-reference'), plan.value, 1).exercised).toContain('SAGA-SUCCESS');
});

test('the lint finds a cycle through all of it', () => {
  const cycles = (first: readonly string[]) =>
    lintWorkflow(ladderOf('irreversible', first)).filter(({ rule }) => rule === 'dependency-graph');
  expect([cycles([]).length, cycles(['s63']).length]).toEqual([0, 64]);
});

test('the monitors and the recovery view go through its journal', () => {
  const steps = NAMES.map((step, index) => ({ step, after: afterOf(index) }));
  const events: (readonly [string, object])[] = [
    ['saga.started', { workflow: 'ladder', steps }],
    ...NAMES.flatMap((child) => [
      ['step.called', { child, key: child }] as const,
      ['step.committed', { child, key: child, role: 'child', party: child }] as const,
      ['step.answered', { child, outcome: 'ok' }] as const,
    ]),
    ['inverse.called', { child: 's62', key: 'undo' }],
  ];
  const journal = journalOf([lines()[0] as string, ...events.map(([type, members], seq) => entry(seq, type, members))]);
  expect(seen([journal]).sagas[0]?.steps).toHaveLength(64);
  const check = new TraceCheck();
  check.write(new TextEncoder().encode(journal));
  const result = check.end('ladder');
  if (!result.ok) throw new Error(JSON.stringify(result.problems));
  expect(result.value.composites[0]?.properties).toContainEqual(
    expect.objectContaining({ property: 'SAGA-ORDER', verdict: 'violated' }),
  );
});
