/**
 * The four claims as fast-check properties. fast-check draws a plan of crashes, timers, partitions and outages of the log. The XState
 * machines of `model/` run under it, and a monitor of `properties/` checks the run. Beside each claim is a mutant that must break it.
 */
import { compositeModel, taskModel } from 'composite-finality/fast-check';
import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { byLevel } from './level.ts';

/** One transaction that pays, books and notifies. */
const invoice = (draft: string) => compositeModel('examples/invoice-strict.composite.json', { draft });
/** A purchase that one agent hands to another, with a budget. */
const purchase = (draft: string) => taskModel('examples/a2a/purchase.task.json', { draft });

const SAMPLE = { numRuns: byLevel({ run: 500, full: 20_000 }) };
const UNTIL_CAUGHT = { numRuns: 20_000 };

describe('Theorem 1: no child posts while another has lost its reservation', () => {
  function atomicity(draft: string) {
    const { plans, run } = invoice(draft);
    return fc.property(plans, (plan) => run(plan).assertHolds('T1'));
  }

  test('holds for the reference', () => fc.assert(atomicity('reference'), SAMPLE));

  test('fails if a timer releases without asking the log', () => {
    const { errorInstance } = fc.check(atomicity('reference+M-17'), UNTIL_CAUGHT);
    expect(String(errorInstance)).toContain('T1 is violated');
  });
});

describe('Closure: once the faults end, either all children post or none does', () => {
  function closure(draft: string) {
    const { plans, run } = invoice(draft);
    return fc.property(plans, (plan) => run(plan).assertHolds('T2'));
  }

  test('holds for the reference', () => fc.assert(closure('reference'), SAMPLE));

  test('fails if a child never writes ABORT', () => {
    const { errorInstance } = fc.check(closure('reference+M-19'), UNTIL_CAUGHT);
    expect(String(errorInstance)).toContain('T2 is violated');
  });
});

describe('No release on a timeout: a timer only asks the log, and the answer decides', () => {
  function noReleaseOnTimeout(draft: string) {
    const { plans, run } = invoice(draft);
    return fc.property(plans, (plan) => run(plan).assertHolds('NO-TIMEOUT-RELEASE'));
  }

  test('holds for the reference', () => fc.assert(noReleaseOnTimeout('reference'), SAMPLE));

  test('fails if a child releases when the log stays silent', () => {
    const { errorInstance } = fc.check(noReleaseOnTimeout('reference+M-25'), UNTIL_CAUGHT);
    expect(String(errorInstance)).toContain('NO-TIMEOUT-RELEASE is violated');
  });
});

describe("The gate's rule: a canceled task keeps its budget until it is compensated or written off", () => {
  function budgetIsKept(draft: string) {
    const { plans, run } = purchase(draft);
    return fc.property(plans, (plan) => run(plan).assertHolds('GATE-RELEASE'));
  }

  test('holds for the reference', () => fc.assert(budgetIsKept('gate-reference'), SAMPLE));

  test('fails if the delegator frees the budget on a timeout', () => {
    const { errorInstance } = fc.check(budgetIsKept('gate-reference+M-63'), UNTIL_CAUGHT);
    expect(String(errorInstance)).toContain('GATE-RELEASE is violated');
  });
});

/** All tests have one seed, so these are the first runs of the samples above. */
describe('The sample', () => {
  const having = (fields: object) => expect.objectContaining(fields);

  test('of composites has crashes, expired timers, partitions, commits and aborts', () => {
    const { plans, run } = invoice('reference');
    const observed = fc.sample(plans, 200).flatMap((plan) => run(plan).trace);
    expect(observed).toContainEqual(having({ type: 'crashed', role: 'coordinator' }));
    expect(observed).toContainEqual(having({ type: 'crashed', role: 'child' }));
    expect(observed).toContainEqual(having({ type: 'timer.fired', timer: 'reservation' }));
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'cut off from the other parties' }));
    expect(observed).toContainEqual(having({ type: 'receipt', state: 'EFFECTUATED' }));
    expect(observed).toContainEqual(having({ type: 'receipt', state: 'ABORTED' }));
  });

  test('of tasks has crashes, expired timers, partitions, cancels and compensations', () => {
    const { plans, run } = purchase('gate-reference');
    const observed = fc.sample(plans, 200).flatMap((plan) => run(plan).trace);
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'delegator is down' }));
    expect(observed).toContainEqual(having({ type: 'timer.fired', timer: 'deadline' }));
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'neither side reaches the other' }));
    expect(observed).toContainEqual(having({ type: 'task.status', status: 'canceled' }));
    expect(observed).toContainEqual(having({ type: 'compensation.requested' }));
  });
});
