/**
 * The four claims as fast-check properties, for `finality main` and test/theorems.test.ts. fast-check draws a plan of crashes, timers,
 * partitions and outages of the log. The XState machines of `model/` run under it, and a monitor of `properties/` checks the run.
 */
import * as fc from 'fast-check';
import type { MutationAlias } from '../../model/mutation-aliases.ts';
import type { MainResult, PlanSearch } from '../../properties/results/main-result.ts';
import { COMPOSITE_THEOREMS, TASK_THEOREMS, type Theorem } from '../../properties/theorems.ts';
import { hashOf } from '../../sims/run/observations/observation-ids.ts';
import { STRICT_EXAMPLE_PATH, taskExample } from '../inputs/examples.ts';
import { checkWithoutThrowing } from './details.ts';
import { compositeModel, type Model, taskModel } from './models.ts';

type AnyModel = Model<string, object>;

export interface Claim extends Theorem {
  /** The draft that must keep the claim, and a bug with which it must break it. */
  readonly reference: string;
  readonly plantedBug: MutationAlias;
  modelUnder(draft: string): AnyModel;
}

/** One transaction that pays, books and notifies. */
const INVOICE = {
  reference: 'reference',
  modelUnder: (draft: string): AnyModel => compositeModel(STRICT_EXAMPLE_PATH, { draft }),
};
/** A purchase that one agent hands to another, with a budget. */
const PURCHASE = {
  reference: 'gate-reference',
  modelUnder: (draft: string): AnyModel => taskModel(taskExample('purchase'), { draft }),
};

export const CLAIMS = {
  atomicity: { ...COMPOSITE_THEOREMS.atomicity, ...INVOICE, plantedBug: 'release-on-timeout' },
  closure: { ...COMPOSITE_THEOREMS.closure, ...INVOICE, plantedBug: 'never-write-abort' },
  noReleaseOnTimeout: {
    ...COMPOSITE_THEOREMS.noReleaseOnTimeout,
    ...INVOICE,
    plantedBug: 'release-when-log-is-silent',
  },
  budgetIsKept: { ...TASK_THEOREMS.budgetIsKept, ...PURCHASE, plantedBug: 'free-budget-on-timeout' },
} as const satisfies Record<string, Claim>;

export const draftWithBug = ({ reference, plantedBug }: Claim): string => `${reference}+${plantedBug}`;

/** It fails for a plan whose run violates one of these claims, or does not decide it. */
export function propertyOf({ plans, run }: AnyModel, claims: readonly Claim[]): fc.Property<[readonly object[]]> {
  const ids = claims.map(({ property }) => property);
  return fc.property(plans, (plan) => run(plan).assertHolds(...ids));
}

/** Lets fast-check look for a plan that breaks one of these claims, which are all about one model, and shrink it. */
export async function searchPlans(
  claims: readonly [Claim, ...Claim[]],
  draft: string,
  mostPlans: number,
  seed: string,
): Promise<PlanSearch> {
  const model = claims[0].modelUnder(draft);
  const properties = claims.map(({ property }) => property);
  const details = await checkWithoutThrowing(propertyOf(model, claims), { seed: hashOf(seed), numRuns: mostPlans });
  const searched = { draft, properties, plans: details.numRuns };
  if (details.counterexample === null) return { ...searched, verdict: 'held', counterexample: null };
  const [plan] = details.counterexample;
  const verdict = model.run(plan).violation(...properties) === undefined ? 'not judged' : 'violated';
  const [why = '', ...steps] = (details.errorInstance as Error).message.split('\n');
  return { ...searched, verdict, counterexample: { plan: plan.map((entry) => ({ ...entry })), why, steps } };
}

const PLANS_OF_A_REFERENCE = 1_000;
const MOST_PLANS_FOR_A_BUG = 20_000;

/** What `finality main` asks of fast-check: all claims of the two references, and the timer's planted bug in each of the two. */
export async function checkClaims(seed: string): Promise<NonNullable<MainResult['fastCheck']>> {
  const { atomicity, closure, noReleaseOnTimeout, budgetIsKept } = CLAIMS;
  return {
    claims: Object.values(CLAIMS).map(({ property, name, statement }) => ({ property, name, statement })),
    references: [
      await searchPlans([atomicity, closure, noReleaseOnTimeout], INVOICE.reference, PLANS_OF_A_REFERENCE, seed),
      await searchPlans([budgetIsKept], PURCHASE.reference, PLANS_OF_A_REFERENCE, seed),
    ],
    plantedBugs: [
      await searchPlans([atomicity], draftWithBug(atomicity), MOST_PLANS_FOR_A_BUG, seed),
      await searchPlans([budgetIsKept], draftWithBug(budgetIsKept), MOST_PLANS_FOR_A_BUG, seed),
    ],
  };
}
