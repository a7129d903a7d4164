import { describe, expect, it } from 'vitest';
import { SAGA_MUTATIONS, type WorkflowExample } from '../../../../extras/sagas/model/mutations.ts';
import { NO_SAGA_FAULTS, SAGA_BOUNDS, type SagaBounds } from '../../../../extras/sagas/system/bounds.ts';
import { verifyingSaga } from '../../../../extras/sagas/system/verification.ts';
import type { VerificationOutput } from '../../../../sims/model-checker/verification-result.ts';
import { sampleOf } from '../../../../test/search.ts';
import { planOf, sagaDraft } from './fixture.ts';

const OPTIONS = { mostStates: 500_000, mostBytes: Number.POSITIVE_INFINITY };

/** What must be able to go wrong before a mutation shows. The fewer, the sooner it is found. */
const NEEDED: Readonly<Record<string, Partial<SagaBounds>>> = {
  'M-82': { restarts: 1 },
  'M-87': { restarts: 1 },
  'M-93': { breakers: 1 },
  'M-94': { migrations: 1 },
  'M-95': { releases: 1 },
  'M-96': { changes: 1 },
  'PR-01': { errors: 1 },
  'PR-02': { errors: 1 },
  'PR-03': { errors: 1 },
  'PR-04': { errors: 1 },
  'PR-05': { expiries: 1 },
  'PR-06': { bounces: 1 },
  'PR-07': { lapses: 1 },
};

/** Every schedule of the first two steps of an example, or of the second one alone. */
function verified(
  draft: string,
  example: WorkflowExample = 'order-payment-shipment',
  closure = false,
  bounds: SagaBounds = SAGA_BOUNDS,
  from: 0 | 1 = 0,
) {
  const plan = planOf(example);
  const small = { ...plan, steps: plan.steps.slice(from, 2) };
  const slices = verifyingSaga(sagaDraft(draft), small, bounds, { ...OPTIONS, closure });
  for (let slice = slices.next(); ; slice = slices.next()) if (slice.done === true) return slice.value.result;
}

const fallenIn = ({ properties }: VerificationOutput['result']) =>
  properties.filter(({ verdict }) => verdict === 'violated').map(({ property }) => property);

describe('every schedule of a saga', () => {
  it.each(sampleOf(['order-payment-shipment', 'access-revocation', 'procurement'] as const, 3))(
    'keeps every property of the reference, and %s comes to an end',
    (example) => {
      const { bounded, properties } = verified('saga-reference', example, true);
      expect(bounded).toBeNull();
      expect(properties.filter(({ required, verdict }) => required && verdict !== 'held')).toEqual([]);
    },
  );

  /** The two steps of access-revocation run side by side, and with errors at both they have more than 500,000 states. */
  const WITH_FAULTY_PROVIDERS = [
    ['order-payment-shipment', 'two steps', 0, 1],
    ['procurement', 'two steps', 0, 1],
    ['access-revocation', 'two steps without errors', 0, 0],
    ['access-revocation', 'the step whose keys expire', 1, 1],
  ] as const;

  it.each(sampleOf(WITH_FAULTY_PROVIDERS, 4, 3))(
    'keeps every property of the reference at providers that have faults: %s, %s',
    (example, _, from, errors) => {
      const result = verified(
        'saga-reference',
        example,
        false,
        { ...NO_SAGA_FAULTS, errors, bounces: 1, expiries: 1 },
        from,
      );
      expect([result.bounded, fallenIn(result)]).toEqual([null, []]);
    },
  );

  /** `mutants.full.test.ts` finds each of them in seeded runs. */
  it.each(sampleOf(SAGA_MUTATIONS, 5))('shows $id', ({ id, example, caughtBy }) => {
    const bounds = { ...NO_SAGA_FAULTS, cancellations: 1, ...NEEDED[id] };
    const result = verified(`saga-reference+${id}`, example, false, bounds);
    expect(result.bounded).toBeNull();
    expect(fallenIn(result)).toEqual(expect.arrayContaining([...caughtBy]));
  });

  it('finds the leak of a timeout that counts as a failure in five steps, as the registry says', () => {
    const { failures } = verified('saga-reference+M-80');
    expect(failures.find(({ property }) => property === 'SAGA-LEAK')?.steps).toBe(5);
  });
});
