/**
 * Makes three checks for the judge from a `ProverInput`, which is the prover's description of a draft: the proof, the searches for a counterexample after a
 * failed proof, and seeded runs that cross-check the proof. A plan adds `takes` to each.
 *
 * `attemptingProofs` and `refuting` are generators that run the prover and the searches. A finding's `gaps` say why properties are not settled. An `extra search`
 * need not end.
 */

import type { ReportedFailure } from '../../../sims/model-checker/counterexamples/failure.ts';
import { type Attempt, attemptingProofs, type Unproved } from '../../../sims/prover/attempt.ts';
import { isAttempted, isNotProvableByViews, type ProverInput } from '../../../sims/prover/provable.ts';
import { refuting } from '../../../sims/prover/refutation.ts';
import { type CheckFindings, type JudgedCounterexample, type PlannedCheck, runUnlessStopped } from './plan.ts';

/** A counterexample as `verify` and `prove` show it. */
export type ShownFailure = ReportedFailure & JudgedCounterexample;

export const asShownFailure = (failure: ReportedFailure): ShownFailure => ({
  ...failure,
  property: failure.summary.property,
});

/** The prover gives up beyond this many views. A *view* is one child's state together with the shared state. */
const MAX_VIEWS = 1_000_000;

export interface ProofFindings extends CheckFindings<never> {
  readonly attempt: Attempt;
}

/** A check without the conditions under which it is tried. */
type Unconditional<Draft, Shown extends JudgedCounterexample, Found extends CheckFindings<Shown>> = Pick<
  PlannedCheck<Draft, Shown, Found>,
  'role' | 'run'
>;

/** Says in a few words why a proof has failed. A view ends with the messages in flight, which a reader can do without. */
const obstacleText = ({ why, view }: Unproved): string =>
  view === null ? why : `this state blocks it: ${view.replace(/; perhaps under way: .*/, '').replaceAll('; ', ', ')}`;

/** A property that the prover does not take has no proof, and no obstacle either. */
export function proofCheck<Draft, Shown extends JudgedCounterexample>(
  provableOf: (draft: Draft) => Pick<ProverInput, 'settings' | 'beyond'> & Partial<Pick<ProverInput, 'summarize'>>,
  maxViews = MAX_VIEWS,
): Unconditional<Draft, Shown, ProofFindings> {
  return {
    role: 'proof',
    async run(draft, properties, control) {
      const provable = provableOf(draft);
      const { settings, beyond, summarize } = provable;
      const attempted = properties.filter((id) => isAttempted(provable, id));
      // The prover's views cannot express these properties, so `beyond` is given as the obstacle.
      const refused = attempted.filter((id) => isNotProvableByViews(provable, id));
      const taken = attempted.filter((id) => !refused.includes(id));
      const attempt = await runUnlessStopped(attemptingProofs(settings, taken, maxViews, summarize), control);
      if (beyond !== undefined) for (const id of refused) attempt.unproved.set(id, beyond);
      const gaps = new Map([...attempt.unproved].map(([id, unproved]) => [id, obstacleText(unproved)]));
      return { attempt, gaps, exercised: [...attempt.exercised], tables: attempt.tables };
    },
  };
}

/** The view in which a proof has failed may be unreachable, so only a search can show a violation. */
export function counterexampleSearchCheck<Draft>(
  provableOf: (draft: Draft) => ProverInput,
): Unconditional<Draft, ShownFailure, CheckFindings<ShownFailure>> {
  return {
    role: 'extra search',
    async run(draft, ids, control) {
      const provable = provableOf(draft);
      const { system, searches } = provable;
      const properties = system.properties.filter(({ id }) => ids.includes(id));
      const found = await runUnlessStopped(
        provable.refuting?.(properties) ?? refuting(system, properties, searches),
        control,
      );
      return { counterexamples: [...found.values()].map(asShownFailure) };
    },
  };
}

export function seededRunsCheck(
  runs: number,
): Unconditional<ProverInput, ShownFailure, CheckFindings<ShownFailure> & { readonly runs: number }> {
  return {
    role: 'extra search',
    async run(provable, _properties, control) {
      const checked = await runUnlessStopped(provable.crossCheck(runs), control);
      return { runs: checked.runs, counterexamples: [...checked.violated.values()].map(asShownFailure) };
    },
  };
}
