/**
 * Turns the fast-check part of `finality main` into checks. fast-check draws *fault plans*, which are lists of crashes, timeouts and
 * partitions, and runs a model under each. A correct model (`references`) must keep its properties, and a model with a planted bug must
 * violate them.
 */
import type { MainResult, PlanSearch } from '../properties/results/main-result.ts';
import { countWithNoun } from './characters.ts';
import type { Check } from './check.ts';

/** Inverts the verdict of a search, since the check of a planted bug passes if the bug violates its property. */
const VERDICT_ON_BUG = { violated: 'held', held: 'violated', 'not judged': 'not judged' } as const;

export function faultPlanChecks(fastCheck: MainResult['fastCheck']): readonly Check[] {
  if (fastCheck === undefined) return [];
  return [
    ...fastCheck.references.map((search) => checkOf(search, 'properties', 'keeps', search.verdict)),
    ...fastCheck.plantedBugs.map((search) => checkOf(search, 'mutations', 'breaks', VERDICT_ON_BUG[search.verdict])),
  ];
}

function checkOf(search: PlanSearch, suite: Check['suite'], verb: string, verdict: Check['verdict']): Check {
  const { draft, properties, plans, counterexample } = search;
  const name = `${draft} ${verb} ${properties.join(', ')} under fault plans`;
  const why =
    counterexample === null
      ? `no violation in ${countWithNoun(plans, 'plan')}`
      : `${counterexample.why}; \`finality sim --plan\` repeats it with ${JSON.stringify(counterexample.plan)}`;
  return { suite, subject: draft, name, required: true, verdict, why, shows: [] };
}
