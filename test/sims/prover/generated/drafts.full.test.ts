/** On drawn drafts, nothing that is proved is refuted, and nothing that the search passes fails in the simulator. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { seedOr, sizeOf } from '../../../search.ts';
import { drawnDraft } from './drafts.ts';
import { opinionsOn } from './engines.ts';

const DRAFTS = sizeOf({ sample: 20, whole: 240 });

test('the prover, the search and the simulator agree', async () => {
  const outcomes: string[] = [];
  const agree = fc.property(drawnDraft, (draft) => {
    const { outcome, contradictions } = opinionsOn(draft);
    outcomes.push(outcome);
    expect(contradictions).toEqual([]);
  });
  await fc.assert(agree, { numRuns: DRAFTS, seed: seedOr(20_261_201), plugins: [fc.unbiased()], endOnFailure: true });
  /** A generator of drafts that are all right, or all wrong, would test one half of the property. */
  for (const wanted of ['proved', 'refuted'])
    expect(outcomes.filter((outcome) => outcome === wanted).length, wanted).toBeGreaterThanOrEqual(DRAFTS / 5);
}, 3_600_000);
