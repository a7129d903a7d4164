/** Holds that expire: only if the fault is named, harmless to the reference, and fatal to an orchestrator that does not ask. */
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { type PlannedStep, type SagaPlan, sagaPlanOf } from '../../../../extras/sagas/model/plan.ts';
import { fitsTheEngines } from '../../../../extras/sagas/system/assembly.ts';
import { NO_SAGA_FAULTS, SAGA_BOUNDS, sagaBoundsFrom } from '../../../../extras/sagas/system/bounds.ts';
import { verifyingSaga } from '../../../../extras/sagas/system/verification.ts';
import { readWorkflowDocument } from '../../../../model/saga/workflow-document.ts';
import { planOf, sagaDraft } from './fixture.ts';

function documentOf(example: string) {
  const read = readWorkflowDocument(readFileSync(`examples/workflows/${example}.workflow.json`));
  if (!read.ok) throw new Error(JSON.stringify(read.problems));
  return read.value;
}

function violatedIn(draft: string, plan: SagaPlan, lapses = 1) {
  const limits = { mostStates: 100_000, mostBytes: Number.POSITIVE_INFINITY, closure: false };
  const slices = verifyingSaga(sagaDraft(draft), plan, { ...NO_SAGA_FAULTS, lapses }, limits);
  let slice = slices.next();
  while (slice.done !== true) slice = slices.next();
  const { bounded, properties } = slice.value.result;
  expect(bounded).toBeNull();
  return properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);
}

const booking = planOf('seat-booking');
const [seat, payment] = booking.steps as [PlannedStep, PlannedStep];

test('the plan and the bounds say nothing of holds unless the fault is named', () => {
  expect(JSON.stringify(sagaPlanOf(documentOf('seat-booking')))).not.toContain('holdExpires');
  expect(SAGA_BOUNDS).not.toHaveProperty('lapses');
  expect(sagaBoundsFrom('lapses=2')).toEqual({ ok: true, value: { ...NO_SAGA_FAULTS, lapses: 2 } });
});

test('the fault is refused for a workflow without a hold', () => {
  expect(sagaPlanOf(documentOf('procurement'), { holdsExpire: true })).toMatchObject({
    ok: false,
    problems: [{ pointer: '/steps', reason: expect.stringContaining('"tentative"') }],
  });
});

test('an orchestrator that does not ask for its hold fails only if the hold can expire', () => {
  expect(violatedIn('saga-reference', booking)).toEqual([]);
  expect(violatedIn('saga-reference+PR-07', booking)).toEqual(['SAGA-SUCCESS', 'SAGA-INVARIANT']);
  expect(violatedIn('saga-reference+PR-07', booking, 0)).toEqual([]);
});

test.each([
  ['has no status', { notFound: 'none' }],
  ['says "not found" only provisionally', { notFound: 'provisional' }],
  ['has no inverse', { hasInverse: false }],
  ['is another organization', { isRemoteTask: true, closures: ['discharged'] }],
  ['is a composite', { closures: ['contained'] }],
] as const)('the reference holds if the provider of the hold %s', (_, change) => {
  expect(violatedIn('saga-reference', { ...booking, invariants: [], steps: [{ ...seat, ...change }] })).toEqual([]);
});

test('a chain that is too long for the engines is known before they run', () => {
  const chainOf = (length: number, first = payment) => ({
    ...booking,
    steps: Array.from({ length }, (_, index) =>
      index === 0 ? { ...first, step: 's0', after: [] } : { ...payment, step: `s${index}`, after: [`s${index - 1}`] },
    ),
  });
  expect([chainOf(7), chainOf(8), chainOf(6, seat), chainOf(7, seat)].map(fitsTheEngines)).toEqual([
    true,
    false,
    true,
    false,
  ]);
});
