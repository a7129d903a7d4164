/** The four claims as fast-check properties, which runs/fast-check/claims.ts defines. Beside each is a planted bug that must break it. */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { CLAIMS, draftWithBug, propertyOf } from '../runs/fast-check/claims.ts';
import { checkWithoutThrowing } from '../runs/fast-check/details.ts';
import { byLevel } from './level.ts';

const SAMPLE = { numRuns: byLevel({ run: 500, full: 20_000 }) };
const UNTIL_CAUGHT = { numRuns: 20_000 };

for (const claim of Object.values(CLAIMS)) {
  describe(`${claim.name}: ${claim.statement}`, () => {
    const under = (draft: string) => propertyOf(claim.modelUnder(draft), [claim]);

    test(`holds for ${claim.reference}`, () => fc.assert(under(claim.reference), SAMPLE));

    test(`fails for ${draftWithBug(claim)}`, async () => {
      const { errorInstance } = await checkWithoutThrowing(under(draftWithBug(claim)), UNTIL_CAUGHT);
      expect(String(errorInstance)).toContain(`${claim.property} is violated`);
    });
  });
}

/** All tests have one seed, so these are the first runs of the samples above. */
describe('The sample', () => {
  const having = (fields: object) => expect.objectContaining(fields);

  test('of composites has crashes, expired timers, partitions, commits and aborts', async () => {
    const { plans, run } = CLAIMS.atomicity.modelUnder('reference');
    const observed = (await fc.sample(plans, { numRuns: 200 })).flatMap((plan) => run(plan).trace);
    expect(observed).toContainEqual(having({ type: 'crashed', role: 'coordinator' }));
    expect(observed).toContainEqual(having({ type: 'crashed', role: 'child' }));
    expect(observed).toContainEqual(having({ type: 'timer.fired', timer: 'reservation' }));
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'cut off from the other parties' }));
    expect(observed).toContainEqual(having({ type: 'receipt', state: 'EFFECTUATED' }));
    expect(observed).toContainEqual(having({ type: 'receipt', state: 'ABORTED' }));
  });

  test('of tasks has crashes, expired timers, partitions, cancels and compensations', async () => {
    const { plans, run } = CLAIMS.budgetIsKept.modelUnder('gate-reference');
    const observed = (await fc.sample(plans, { numRuns: 200 })).flatMap((plan) => run(plan).trace);
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'delegator is down' }));
    expect(observed).toContainEqual(having({ type: 'timer.fired', timer: 'deadline' }));
    expect(observed).toContainEqual(having({ type: 'fault', fault: 'neither side reaches the other' }));
    expect(observed).toContainEqual(having({ type: 'task.status', status: 'canceled' }));
    expect(observed).toContainEqual(having({ type: 'compensation.requested' }));
  });
});
