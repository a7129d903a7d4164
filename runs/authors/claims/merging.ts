/** Puts the answers on the claims into the result of a comparison, and chooses the one run that a report shows. */

import {
  type ClaimAnswer,
  type ComparedVerdict,
  type ComparisonResult,
  isUnderHonestCoordinator,
} from '../../../properties/results/result.ts';
import { COMPOSITE_THEOREMS, SAGA_THEOREMS, TASK_THEOREMS, type Theorem } from '../../../properties/theorems.ts';

/** The verdict on a property that no search has compared, for example after an interruption. */
const NOT_SEARCHED: ComparedVerdict = { verdict: 'not judged', claimed: true, steps: null, upTo: 0, runs: null };

const THEOREMS: readonly Theorem[] = [COMPOSITE_THEOREMS, TASK_THEOREMS, SAGA_THEOREMS].flatMap(Object.values);

/**
 * Marks the first claim, in the order of the specification, that the changed draft breaks and the baseline does not.
 * A claim that decides the exit code is preferred, and then one whose run shows harm, such as a leak.
 */
export function withShownRun(claims: readonly ClaimAnswer[]): readonly ClaimAnswer[] {
  const harmFirst = THEOREMS.toSorted((a, b) => Number(a.isPrecaution === true) - Number(b.isPrecaution === true));
  const inOrder = harmFirst.flatMap(({ name, property }) =>
    claims.filter((each) => each.claim === name && each.property === property),
  );
  const broken = inOrder.filter(({ run, inBaseline }) => run !== undefined && inBaseline !== true);
  const shown = broken.find(({ required }) => required) ?? broken.find(isUnderHonestCoordinator);
  return claims.map((claim) => (claim === shown ? { ...claim, isRunShown: true } : claim));
}

/**
 * A search for a few claims has fewer states than one for all properties, so it may find a violation that the other has
 * missed. This adds such violations to the table of properties. That table is about an honest coordinator only.
 */
export function withClaims(compared: ComparisonResult, claims: readonly ClaimAnswer[]): ComparisonResult {
  const properties = new Map(compared.properties.map((each) => [each.property, each]));
  let { schedules } = compared;
  for (const answer of claims.filter(isUnderHonestCoordinator)) {
    const { property, required, inBaseline: isBrokenInBaseline, steps = null, run } = answer;
    const [knownBaseline, knownChanged] = properties.get(property)?.verdicts ?? [NOT_SEARCHED, NOT_SEARCHED];
    if (run === undefined || knownChanged.verdict === 'violated') continue;
    const violated: ComparedVerdict = { verdict: 'violated', claimed: required, steps, upTo: null, runs: null };
    const isNewInBaseline = isBrokenInBaseline === true && knownBaseline.verdict !== 'violated';
    const baseline = isNewInBaseline ? { ...violated, claimed: knownBaseline.claimed, steps: null } : knownBaseline;
    const change = baseline.verdict === 'violated' ? 'same' : 'broken';
    properties.set(property, { property, verdicts: [baseline, violated], change });
    schedules = [...schedules.filter((each) => each.property !== property), ...(change === 'broken' ? [run] : [])];
  }
  return { ...compared, properties: [...properties.values()], schedules, claims };
}
