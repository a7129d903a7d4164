/** Which proofs a change of a draft loses. It looks for no counterexample. */
import type { LostProof } from '../../properties/results/result.ts';
import type { Slices } from '../model-checker/slices.ts';
import { narrowed, type Provable, proving } from './proving.ts';

export function* losingProofs(before: Provable, after: Provable, mostViews: number): Slices<readonly LostProof[]> {
  const now = (yield* proving({ ...after, searches: [] }, mostViews)).result.properties;
  const open = now.filter(({ verdict }) => verdict === 'not proved' || verdict === 'not claimed');
  if (open.length === 0) return [];
  const then = (yield* proving(
    narrowed(
      before,
      open.map(({ property }) => property),
    ),
    mostViews,
  )).result.properties;
  return open
    .filter(({ property }) => then.some((each) => each.property === property && each.verdict === 'proved'))
    .map(({ property, remark, view }) => ({
      property,
      why: [remark, view].filter((each) => each !== null).join(': '),
    }));
}
