/**
 * The tests of one role's model-written programs. Each fault is caught by the case that has been seen to catch it. The
 * right designs share the cases among them; `npm run generate -- caught-programs` plays every case on each.
 */
import { describe, expect, test } from 'vitest';
import { expectAdvised } from '../../../test/conformance/advised.ts';
import { isLeftOut } from '../../../test/conformance/left-out.ts';
import { KNOWN } from '../../../test/known.ts';
import { sizeOf } from '../../../test/search.ts';
import { BATCHES, brokenIn, casesOn, isBlamed, resultsOf } from './model-written-programs.ts';

export function describeBatches(name: string): void {
  const batches = BATCHES.filter(({ role }) => role.name === name);

  for (const batch of batches)
    describe(batch.name, () => {
      const [first, caughtBy] = [resultsOf(batch, 'first-run.json'), resultsOf(batch, 'caught-by.json')];
      const faults = batch.faulty.filter(({ variant }) => !isLeftOut(batch.name, variant));

      for (const { variant, what } of faults)
        test.concurrent(`the fault ${variant} is caught`, { ...KNOWN }, async () => {
          const caught = caughtBy[variant] ?? {};
          const cases = await casesOn(batch, variant, { only: Object.keys(caught) });
          const clauses = Object.values(caught).flat();
          expect(
            cases.flatMap(brokenIn).filter((clause) => clauses.includes(clause)),
            what,
          ).not.toEqual([]);
          expectAdvised(`${batch.name}/${variant}`, cases);
        });

      const { failedByAll = [] } = batch;
      if (failedByAll.length > 0)
        test.concurrent('its plain design fails what the newest contract has added', { ...KNOWN }, async () => {
          const cases = await casesOn(batch, batch.right[0]?.variant ?? '', { only: failedByAll });
          expect(cases.map(({ verdict }) => verdict.verdict)).toEqual(failedByAll.map(() => 'failed'));
        });

      /** In `.ci/full` the designs of all batches together meet every case. In `.ci/search` those of each batch do. */
      const sharing = sizeOf({ sample: batches.flatMap(({ right }) => right), whole: batch.right });
      const shares = batch.right.map((design) => {
        const share = batch.role.cases.filter((_, index) => sharing[index % sharing.length] === design);
        const blamedOnce = Object.keys(first[design.variant] ?? {});
        return {
          ...design,
          only: [...share.map(({ id }) => id), ...blamedOnce].filter((id) => !failedByAll.includes(id)),
          options: blamedOnce.length > 0 ? { ...KNOWN } : {},
        };
      });

      for (const { variant, only, options } of shares.filter((each) => each.only.length > 0))
        test.concurrent(`the design ${variant} is not blamed`, options, async () => {
          const cases = await casesOn(batch, variant, { only });
          expect(cases.filter(isBlamed).map(({ id, failed, verdict }) => [id, failed, verdict])).toEqual([]);
          expect(caughtBy[variant]).toEqual({});
        });
    });
}
