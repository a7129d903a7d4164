/** Joins the answers on the claims with the comparison of all properties. */

import type {
  ClaimAnswer,
  ComparedProperty,
  ComparedVerdict,
  ComparisonResult,
  LostProof,
} from '../../../properties/results/result.ts';
import { COMPOSITE_THEOREMS, SAGA_THEOREMS, TASK_THEOREMS, type Theorem } from '../../../properties/theorems.ts';
import type { Provable } from '../../../sims/prover/proving.ts';
import type { ComparisonOptions, Pair } from '../compared-scenes.ts';
import { proofsOf } from './answers.ts';

const UNSEEN: ComparedVerdict = { verdict: 'not judged', claimed: true, steps: null, upTo: 0, runs: null };

const THEOREMS: readonly Theorem[] = [COMPOSITE_THEOREMS, TASK_THEOREMS, SAGA_THEOREMS].flatMap(Object.values);

/** A report shows the run of the first claim that the change itself breaks, preferably of one that it must keep. */
export function withShownRun(claims: readonly ClaimAnswer[]): readonly ClaimAnswer[] {
  const inOrder = THEOREMS.flatMap(({ name, property }) =>
    claims.filter((each) => each.claim === name && each.property === property),
  );
  const broken = inOrder.filter(({ run, inBaseline }) => run !== undefined && inBaseline !== true);
  const shown = broken.find(({ required }) => required) ?? broken.find(({ coordinator }) => coordinator === undefined);
  return claims.map((claim) => (claim === shown ? { ...claim, isRunShown: true } : claim));
}

/** The searches for the claims go further than those with all monitors. What only they have found counts too. */
export function withClaims(compared: ComparisonResult, claims: readonly ClaimAnswer[]): ComparisonResult {
  const properties = new Map(compared.properties.map((each) => [each.property, each]));
  let { schedules } = compared;
  for (const { property, coordinator, required, inBaseline, steps = null, run } of claims) {
    const [before, now] = properties.get(property)?.verdicts ?? [UNSEEN, UNSEEN];
    if (run === undefined || coordinator !== undefined || now.verdict === 'violated') continue;
    const violated: ComparedVerdict = { verdict: 'violated', claimed: required, steps, upTo: null, runs: null };
    const isNewInBaseline = inBaseline === true && before.verdict !== 'violated';
    const baseline = isNewInBaseline ? { ...violated, claimed: before.claimed, steps: null } : before;
    const change = baseline.verdict === 'violated' ? 'same' : 'broken';
    properties.set(property, { property, verdicts: [baseline, violated], change });
    schedules = [...schedules.filter((each) => each.property !== property), ...(change === 'broken' ? [run] : [])];
  }
  return { ...compared, properties: [...properties.values()], schedules, claims };
}

/** What is proved of the baseline only. No proof is tried for what is violated, or is proved already. */
export async function lostProofsOf(
  { properties, claims = [] }: ComparisonResult,
  [baseline, changed]: Pair<Provable>,
  options: ComparisonOptions,
): Promise<readonly LostProof[]> {
  const isProved = ({ property }: ComparedProperty): boolean =>
    claims.some((claim) => claim.property === property && claim.verdict === 'proved');
  const open = properties.filter((each) => each.verdicts[0].verdict !== 'violated' && !isProved(each));
  const violated = open.filter(({ verdicts }) => verdicts[1].verdict === 'violated');
  const idsOf = (some: readonly { readonly property: string }[]): readonly string[] =>
    some.map(({ property }) => property);
  const tried = await proofsOf(changed, idsOf(open.filter((each) => !violated.includes(each))), options);
  const unproved = [
    ...violated.map(({ property }) => ({ property, why: 'it is violated' })),
    ...tried
      .filter(({ verdict }) => verdict === 'not proved' || verdict === 'not claimed')
      .map(({ property, remark, view }) => ({
        property,
        why: [remark, view].filter((each) => each !== null).join(': '),
      })),
  ];
  const before = await proofsOf(baseline, idsOf(unproved), options);
  return before.flatMap(({ property, verdict }) =>
    verdict === 'proved' ? unproved.filter((each) => each.property === property) : [],
  );
}
