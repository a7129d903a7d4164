/** The simulator's own `foldHolds` is the oracle of what a proof takes a fold to mean. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { type Fold, foldHolds } from '../../../model/composite/coordinator.ts';
import type { ChildPattern } from '../../../sims/prover/problem.ts';
import { conditionOf } from '../../../sims/systems/composite/proved/conditions.ts';

const tags = fc.subarray(['voted', 'cannot', 'ended'] as const as ['voted', 'cannot', 'ended']);
const count = fc.constantFrom(0, 1, 2, 3, Number.MAX_SAFE_INTEGER);
const folds: fc.Arbitrary<Fold> = fc.record(
  {
    event: fc.constant({ type: 'FOLD.any' }),
    tags,
    quantifier: fc.record({ kind: fc.constantFrom('all', 'some', 'at_least', 'fewer_than'), except: fc.nat(1), count }),
    over: fc.constant('preparing'),
    needs: tags,
    least: fc.record({ tags, count }),
    optionalTags: tags,
  },
  { requiredKeys: ['event', 'tags', 'quantifier'] },
);
const legs = (minLength: number, maxLength: number) =>
  fc.array(
    tags.map((each) => new Set<string>(each)),
    { minLength, maxLength },
  );

test('a fold implies its condition for any number of children, and an exact condition implies its fold', async () => {
  await fc.assert(
    fc.property(
      folds,
      fc.record({ preparing: legs(1, 6), unprepared: legs(0, 2), optional: legs(0, 1) }),
      (fold, children) => {
        const exists = ({ groups, tags: wanted, lacksTags }: ChildPattern) =>
          groups.flatMap((group) => children[group]).some((own) => wanted.some((tag) => own.has(tag)) === !lacksTags);
        const { none, some, isExact } = conditionOf(fold);
        const holds = foldHolds(fold, children);
        if (holds || isExact) expect(!none.some(exists) && some.every(exists)).toBe(holds);
      },
    ),
    { numRuns: 5_000 },
  );
});
