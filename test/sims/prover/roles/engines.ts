/** What the prover and the generic engine say of the same draft. The generic engine uses none of the prover's tables or steps. */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { PropertyId } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import { judgeWithOneCheck } from '../../../../runs/authors/judge/judge.ts';
import { proofCheck } from '../../../../runs/authors/judge/proof-checks.ts';
import { verifyingGeneric } from '../../../../sims/generic/verification.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { withEveryBudgetSetTo } from '../../../../sims/systems/composite/proved/faults.ts';
import { provableWithRoles } from '../../../../sims/systems/open-composite/provable.ts';
import { systemOfSearch } from '../../../../sims/systems/open-composite/searches.ts';
import { allowing } from '../proofs.ts';

export const CLAIMS: readonly PropertyId[] = ['T1', 'NoSplit', 'NO-TIMEOUT-RELEASE', 'T2'];

/** Faults as `--allow` names them. With the ending ` split`, an access to the log has three steps. */
export function boundsOf(faults: string) {
  const [names = '', access] = faults.split(' ');
  return allowing(names, access === undefined ? 'atomic' : 'split');
}

const provableUnder = (draft: Draft, faults: string) =>
  provableWithRoles(draft, plainAct(1), [withEveryBudgetSetTo(boundsOf(faults), 1)]);

/** `unblocked` also has the claims that never come up, and `obstacles` has what blocks each of the others. */
export async function proofOf(draft: Draft, faults: string, claims = CLAIMS) {
  const proof = proofCheck(() => provableUnder(draft, faults), 200_000);
  const { answers } = await judgeWithOneCheck(draft, proof, claims, { stop: () => false });
  const obstacles = new Map(
    answers.flatMap((answer) =>
      answer.verdict === 'undecided' && answer.why === 'no proof'
        ? [[answer.question.property, answer.detail] as const]
        : [],
    ),
  );
  const proved = answers.filter(({ verdict }) => verdict === 'proved').map(({ question }) => question.property);
  return { proved, unblocked: claims.filter((id) => !obstacles.has(id)), obstacles };
}

/** A search ends at its first violation, and after `mostStates`. */
export function brokenAmong(
  draft: Draft,
  claims: readonly PropertyId[],
  { children, faults, mostStates }: { readonly children: number; readonly faults: string; readonly mostStates: number },
): readonly string[] {
  return [...Map.groupBy(claims.map(property), ({ kind }) => kind === 'liveness')].flatMap(([liveness, monitors]) => {
    const search = { act: plainAct(children), bounds: boundsOf(faults), onlyOwn: false };
    const system = systemOfSearch(draft, { ...search, mode: liveness ? 'ends' : 'search' }, monitors);
    const limits = { mostStates, mostBytes: Infinity, symmetry: true, ample: 0, liveness };
    return runToCompletion(verifyingGeneric(system, limits)).result.failures.map((failure) => failure.property);
  });
}
