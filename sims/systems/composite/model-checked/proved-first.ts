/**
 * `finality verify` asks the prover first for what is cheaper to prove than to search. A proof covers any number of children of
 * the act's kinds, and any number of each allowed fault, so it covers the bounded search that it replaces. Whatever is not
 * proved here is searched.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { type Act, groupOf } from '../../../composite/act.ts';
import type { Slices } from '../../../model-checker/slices.ts';
import { attempting } from '../../../prover/attempt.ts';
import { eachUpTo } from '../proved/faults.ts';
import { problemsOf } from '../proved/problems.ts';
import type { CompositeBounds } from './bounds.ts';
import { countSpecialChildren, faultsOfSmallSettings, smaller } from './small-closure.ts';

/** The memories of these monitors multiply the states of a search. Theorem 1, NoSplit and NO-TIMEOUT-RELEASE are always searched. */
const COSTLY_MONITORS: readonly PropertyId[] = ['I3', 'I4', 'A1', 'A3', 'DURA', 'LIFE', 'HOLD'];

/** A proof that needs more of the prover's abstract states would cost more than it saves. */
const MAX_VIEWS = 20_000;

const countPreparing = ({ children }: Act): number => children.filter((child) => groupOf(child) === 'preparing').length;

/** Returns the properties that are proved. One that never comes up is left out, so that the search says why it was not exercised. */
function* provedAmong(
  ids: readonly PropertyId[],
  draft: Draft,
  acts: readonly Act[],
  faults: CompositeBounds,
): Slices<readonly PropertyId[]> {
  const problems = acts.flatMap((act) => problemsOf(draft, act, eachUpTo(faults, 1)));
  const attempt = yield* attempting([{ name: 'proof', problems }], ids, MAX_VIEWS);
  return ids.filter((id) => attempt.exercised.has(id) && !attempt.unproved.has(id));
}

/** Returns the costly monitors that are proved, and that the search can therefore leave out. */
export function* provingCostlyMonitors(draft: Draft, act: Act, bounds: CompositeBounds): Slices<readonly PropertyId[]> {
  // The search of one child is cheaper than a proof, and the prover knows only one composite.
  if (act.children.length < 2 || countPreparing(act) === 0 || bounds.composites > 1) return [];
  return yield* provedAmong(COSTLY_MONITORS, draft, [act], bounds);
}

/** Returns whether Theorem 2 is proved for all children and faults that `small-closure.ts` would otherwise search. */
export function* provingClosure(draft: Draft, act: Act): Slices<boolean> {
  const special = countSpecialChildren(draft);
  // The proof of liveness follows one required child that prepares, and it needs one child for each machine that children run.
  if (countPreparing(act) <= special) return false;
  const sizes = special === 0 ? [2] : [special + 1, special];
  const acts = sizes.map((size) => smaller(act, size));
  const proved = yield* provedAmong(['T2'], draft, acts, faultsOfSmallSettings(draft));
  return proved.includes('T2');
}
