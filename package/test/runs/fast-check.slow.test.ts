/** `composite-finality/fast-check`, as a user's test drives it. */
import { readFileSync } from 'node:fs';
import { compositeSchedules, type Schedule, sagaSchedules, taskSchedules } from 'composite-finality/fast-check';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { closure, noReleaseOnTimeout, theorem1 } from '../../../examples/fast-check/properties.ts';
import { defineDraft } from '../../../model/composite/draft-definition.ts';
import { checkWithoutThrowing } from '../../../runs/fast-check/details.ts';

const INVOICE = 'examples/invoice-strict.composite.json';
const PURCHASE = 'examples/a2a/purchase.task.json';
const ORDER = 'examples/workflows/order-payment-shipment.workflow.json';

const choicesOf = ({ tape }: Schedule): number =>
  Object.values(tape)
    .flat()
    .filter((choice) => choice !== 0).length;

async function counterexampleOf<Found extends Schedule>(property: fc.Property<[Found]>): Promise<Found> {
  const [found] = (await checkWithoutThrowing(property, { numRuns: 1000 })).counterexample ?? [];
  if (found === undefined) throw new Error('the property held');
  return found;
}

describe.each([
  ['Theorem 1', theorem1, 'M-17', 'T1'],
  ['closure', closure, 'M-19', 'T2'],
  ['no release on a timeout', noReleaseOnTimeout, 'M-25', 'NO-TIMEOUT-RELEASE'],
] as const)('the example: %s', (_name, property, mutation, monitor) => {
  test('is green on the reference', () => fc.assert(property('reference'), { numRuns: 200 }));

  test(`is red on ${mutation}, with a short schedule that the reference survives`, async () => {
    const schedule = await counterexampleOf(property(`reference+${mutation}`));
    expect(choicesOf(schedule)).toBeLessThanOrEqual(6);
    expect(String(schedule)).toMatch(new RegExp(`<- violates .*${monitor}`));
    expect(String(schedule).split('\n').length).toBeLessThan(40);
    expect(schedule.play('reference').violations).toEqual([]);
  });
});

test('a task shrinks to a readable schedule, which fast-check prints', async () => {
  const property = fc.property(taskSchedules(PURCHASE, { draft: 'gate-reference+M-62' }), (schedule) =>
    schedule.play().assertHolds('GATE-LEAK'),
  );
  await expect(async () => fc.assert(property)).rejects.toThrow(
    /delegator .*CANCELS the task.*<- violates .*GATE-LEAK/s,
  );
  expect(choicesOf(await counterexampleOf(property))).toBeLessThanOrEqual(4);
});

test('a saga that was drawn under the reference fails under another draft, and the error shows that run', async () => {
  const schedules = sagaSchedules(ORDER);
  const draft = 'saga-reference+M-80';
  const schedule = await counterexampleOf(
    fc.property(schedules, (each) => each.play(draft).assertHolds('SAGA-UNKNOWN')),
  );
  expect(choicesOf(schedule)).toBeLessThanOrEqual(3);
  schedule.play().assertHolds();
  expect(() => schedule.play(draft).assertHolds()).toThrow(/is violated under saga-reference\+M-80.*<- violates/s);
});

describe('a failure is played again', () => {
  const schedules = compositeSchedules(INVOICE, { draft: 'reference+M-17' });
  const property = fc.property(schedules, (schedule) => schedule.play().assertHolds('I2'));

  test("from fast-check's seed and path", async () => {
    const { seed, counterexamplePath, counterexample } = await checkWithoutThrowing(property);
    const again = await checkWithoutThrowing(property, { seed, path: counterexamplePath ?? '', endOnFailure: true });
    expect(again.failed).toBe(true);
    expect(String(again.counterexample)).toBe(String(counterexample));
  });

  test('from its JSON', async () => {
    const found = await counterexampleOf(property);
    expect(schedules.of(JSON.parse(JSON.stringify(found))).play().trace).toEqual(found.play().trace);
  });
});

test('a document and a draft may be values', async () => {
  const draft = defineDraft({ extends: 'reference', rules: { commitRequires: 'all_votes_but_one' } });
  const schedules = compositeSchedules(JSON.parse(readFileSync(INVOICE, 'utf8')), { draft });
  const found = await counterexampleOf(fc.property(schedules, (schedule) => schedule.play().assertHolds('NoSplit')));
  expect(found.play('reference').violations).toEqual([]);
});

test('the empty tape has no fault', () => {
  const { trace, violations, quiet } = compositeSchedules(INVOICE).of({ scenario: 'everything', tape: {} }).play();
  expect({ violations, quiet }).toEqual({ violations: [], quiet: true });
  expect(trace.filter(({ type }) => type === 'fault' || type === 'crashed')).toEqual([]);
});

test('a name that is unknown is an error, and never a property that holds', () => {
  const schedules = taskSchedules(PURCHASE);
  const run = schedules.of({ scenario: 'cancel-race', tape: {} }).play();
  // @ts-expect-error T1 is a property of composites.
  expect(() => run.assertHolds('T1')).toThrow('gate-reference has no property T1');
  expect(() => schedules.of({ scenario: 'calm', tape: {} })).toThrow('no scenario calm; use cancel-race');
  expect(() => schedules.of({ scenario: 'cancel-race', tape: { log: [1] } })).toThrow('no site "log"');
  expect(() => sagaSchedules(PURCHASE)).toThrow('is a delegated task, not a saga');
});
