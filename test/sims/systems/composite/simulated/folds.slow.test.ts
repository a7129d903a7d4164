import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { builtInFoldsOf, foldHolds } from '../../../../../model/composite/coordinator.ts';
import { parseJoinRule } from '../../../../../model/composite/join-rule.ts';
import { CompiledDraft } from '../../../../../sims/composite/compiled-draft.ts';
import { Folds } from '../../../../../sims/systems/composite/simulated/folds.ts';
import { draftNamed } from '../../../act-fixture.ts';

const CDL = 'reference+profile=mitigation_cdl';
const NO_CDL = 'reference+profile=mitigation_nocdl';

describe('the folds of the hot loop', () => {
  it.each([
    ['reference', 'ALL_REQUIRED'],
    ['reference+M-30', 'ALL_REQUIRED'],
    ['reference+M-49', 'ALL_REQUIRED'],
    ['reference+M-52', 'ALL_THEN_OPTIONAL'],
    [CDL, 'ALL_REQUIRED'],
    [CDL, 'QUORUM(2)'],
    [CDL, 'BEST_EFFORT'],
    [NO_CDL, 'ALL_REQUIRED'],
    [NO_CDL, 'QUORUM(2)'],
  ])('are the declared ones, for any legs and any head (%s, %s)', async (name, joinRule) => {
    const compiled = new CompiledDraft(draftNamed(name), []);
    compiled.leg.computeAllRows();
    compiled.head.computeAllRows();
    const folds = builtInFoldsOf(compiled.draft.rules, parseJoinRule(joinRule) ?? undefined);
    /** Every way to cut four legs into those that can prepare, those that cannot, and optional ones. */
    const cuts = [1, 2, 3, 4].flatMap((required) =>
      Array.from({ length: required }, (_, index) => ({ preparing: index + 1, required })),
    );
    const compiledFolds = cuts.map(({ preparing, required }) => {
      const groups = Array(4).fill('optional').fill('unprepared', 0, required).fill('preparing', 0, preparing);
      return new Folds(compiled, folds, groups);
    });
    const leg = fc.nat(compiled.leg.keys.length - 1);
    await fc.assert(
      fc.property(
        fc.nat(compiled.head.keys.length - 1),
        fc.tuple(leg, leg, leg, leg),
        fc.nat(cuts.length - 1),
        (head, legs, cut) => {
          const { preparing = 0, required = 0 } = cuts[cut] ?? {};
          const tags = legs.map((state) => compiled.leg.tags[state] ?? new Set<string>());
          const groups = {
            preparing: tags.slice(0, preparing),
            unprepared: tags.slice(preparing, required),
            optional: tags.slice(required),
          };
          const declared = folds.find((fold) => {
            const event = compiled.head.event(fold.event);
            return compiled.head.ignored[compiled.head.row(head, event)] === 0 && foldHolds(fold, groups);
          });
          const expected = declared && compiled.head.event(declared.event);
          expect(
            compiledFolds[cut]?.next(
              head,
              legs.map((state) => ({ state })),
            ),
          ).toBe(expected);
        },
      ),
      { numRuns: 2_000 },
    );
  });
});
