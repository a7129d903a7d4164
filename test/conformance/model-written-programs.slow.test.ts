/**
 * Each model-written fault is caught by the case that has been seen to catch it. The right designs of a batch
 * share the cases among them; `npm run pages:programs` plays every case on each.
 */
import { describe, expect, test } from 'vitest';
import { BATCHES, brokenIn, casesOn, isBlamed, resultsOf, UNCERTAIN } from './model-written-programs.ts';

describe.each(BATCHES)('$name', (batch) => {
  const [first, caughtBy] = [resultsOf(batch, 'first-run.json'), resultsOf(batch, 'caught-by.json')];
  const faults = batch.faulty.filter(({ variant }) => UNCERTAIN[`${batch.name}/${variant}`] === undefined);

  /** Many of them are races in real time, which a busy machine may hide in one run. A right design gets no second run. */
  test.concurrent.each(faults)(
    'the fault $variant is caught within three runs',
    { retry: 2 },
    async ({ variant, what }) => {
      const caught = caughtBy[variant] ?? {};
      const cases = await casesOn(batch, variant, { only: Object.keys(caught) });
      const clauses = Object.values(caught).flat();
      expect(
        cases.flatMap(brokenIn).filter((clause) => clauses.includes(clause)),
        what,
      ).not.toEqual([]);
    },
  );

  test.concurrent.each(batch.right)('the design $variant is not blamed', async (design) => {
    const { role, right } = batch;
    const share = role.cases.filter((_, index) => right[index % right.length] === design).map(({ id }) => id);
    const blamedOnce = Object.keys(first[design.variant] ?? {});
    const cases = await casesOn(batch, design.variant, { only: [...share, ...blamedOnce] });
    expect(cases.filter(isBlamed).map(({ id, failed, verdict }) => [id, failed, verdict])).toEqual([]);
    expect(caughtBy[design.variant]).toEqual({});
  });
});
