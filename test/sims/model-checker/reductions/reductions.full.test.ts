/** Every reduction against the plain search, over drafts and bounds that nobody chose. */
import { fc } from '@fast-check/vitest';
import { describe, expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import { PLAIN_SEARCH } from '../../../../sims/model-checker/search/options.ts';
import { explore } from '../../../../sims/model-checker/search/search.ts';
import { StateSpace } from '../../../../sims/model-checker/successors/state-space.ts';
import { compositeAssembly } from '../../../../sims/systems/composite/model-checked/assembly.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { EXPLORED_MUTANTS } from '../../../../sims/systems/composite/model-checked/mutants.ts';
import { isStepProperty } from '../../../../sims/systems/composite/model-checked/observer.ts';
import { sizeOf } from '../../../search.ts';
import { actOf } from '../acts.ts';

const BY_STEP = PROPERTIES.filter(isStepProperty);
const MOST = 50_000;
const REDUCTIONS = [
  { symmetry: true, deadMessages: false },
  { symmetry: false, deadMessages: true },
  { symmetry: true, deadMessages: true },
] as const;

function verdicts(name: string, bounds: CompositeBounds, reduced: { symmetry: boolean; deadMessages: boolean }) {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(`not a draft: ${name}`);
  const space = new StateSpace(compositeAssembly(draft.value, actOf(2), bounds, BY_STEP), reduced);
  const explored = explore(space, { ...PLAIN_SEARCH, symmetry: reduced.symmetry, mostStates: MOST });
  const { ended, states, exercised, unjudged } = explored;
  return { ended, states, exercised, unjudged, violated: explored.violated.map(({ id }) => id).sort() };
}

const few = fc.constantFrom(0, 0, 1);
const anyBounds = fc
  .record({
    coordinatorCrashes: few,
    childCrashes: few,
    revocations: few,
    stops: few,
    operatorActs: few,
    refusals: fc.boolean(),
    lostReplies: fc.constantFrom('none' as const, 'of writes' as const),
  })
  .map((some): CompositeBounds => ({ ...FAULT_FREE, ...some }));
const anyDraft = fc.constantFrom(
  'reference',
  ...EXPLORED_MUTANTS.map(({ id, under = '' }) => `reference+${id}${under}`),
);

describe('symmetry and forgotten messages', () => {
  test('change no verdict, whatever the draft and the bounds', async () => {
    const numRuns = sizeOf({ sample: 3, whole: 12 });
    let comparisons = 0;
    const keepsVerdicts = fc.property(anyDraft, anyBounds, (name, bounds) => {
      const plain = verdicts(name, bounds, { symmetry: false, deadMessages: false });
      /** A search that was cut short has no verdicts to compare, so another draft and other bounds are drawn. */
      fc.pre(plain.ended === 'complete');
      for (const reduced of REDUCTIONS) {
        const { states, ...rest } = verdicts(name, bounds, reduced);
        const { states: all, ...same } = plain;
        expect(rest).toEqual(same);
        expect(states).toBeLessThanOrEqual(all);
        comparisons++;
      }
    });
    await fc.assert(keepsVerdicts, { numRuns });
    expect(comparisons).toBe(numRuns * REDUCTIONS.length);
  });
});

describe('a log whose accesses are split into request, effect and reply', () => {
  const bounds: CompositeBounds = { ...FAULT_FREE, coordinatorCrashes: 1, lostReplies: 'of writes' };

  test('violates nothing of the reference either, and has more states', () => {
    const both = { symmetry: true, deadMessages: true };
    const atomic = verdicts('reference', bounds, both);
    const split = verdicts('reference', { ...bounds, logAccess: 'split' }, both);
    expect([atomic.ended, split.ended]).toEqual(['complete', 'complete']);
    expect(split.violated).toEqual([]);
    expect(split.states).toBeGreaterThan(atomic.states);
  });

  test.each(['M-17', 'M-20', 'M-22', 'M-30'])('finds in %s whatever one step finds', (mutation) => {
    const both = { symmetry: true, deadMessages: true };
    const atomic = verdicts(`reference+${mutation}`, { ...FAULT_FREE, lostReplies: 'of writes' }, both);
    const split = verdicts(
      `reference+${mutation}`,
      { ...FAULT_FREE, lostReplies: 'of writes', logAccess: 'split' },
      both,
    );
    expect(atomic.violated.length).toBeGreaterThan(0);
    expect(split.violated).toEqual(expect.arrayContaining(atomic.violated));
  });

  test('refuses a COMMIT of a child for being one, whether or not the child still waits (AMB-21)', () => {
    const named = parseDraft('reference');
    if (!named.ok) throw new Error('no reference');
    const rules = { ...named.value.rules, onEmptyRead: 'cas_commit', commitWriters: 'ehc_holder' } as const;
    const crash: CompositeBounds = { ...FAULT_FREE, childCrashes: 1, logAccess: 'split' };
    const judged = PROPERTIES.filter(({ id }) => id === 'NoSplit');
    const space = new StateSpace(compositeAssembly({ ...named.value, rules }, actOf(2), crash, judged), {
      deadMessages: true,
    });
    const explored = explore(space, { ...PLAIN_SEARCH, symmetry: true });
    expect(explored).toMatchObject({ ended: 'complete', violated: [], exercised: ['NoSplit'] });
  });

  test('lets EH_C be revoked between the check and the CAS, which one step hides (AMB-14)', () => {
    const both = { symmetry: true, deadMessages: true };
    const draft = 'reference+ehc_check=before_cas';
    expect(verdicts(draft, { ...FAULT_FREE, revocations: 1 }, both).violated).toEqual([]);
    expect(verdicts(draft, { ...FAULT_FREE, revocations: 1, logAccess: 'split' }, both).violated).toContain('CUR');
  });
});
