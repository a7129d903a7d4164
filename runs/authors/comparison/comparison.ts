/**
 * The entry of `finality compare`. It runs the stages of a comparison in their order, and joins their results. The
 * claims come first, because they matter most and can be printed while the slower stages run.
 */

import { type OutlineChange, withoutRows } from '../../../model/machine/outline-changes.ts';
import type { Unreachable } from '../../../model/machine/unreachable.ts';
import { property } from '../../../properties/registry.ts';
import { remarksField } from '../../../properties/results/remarks/index.ts';
import type { ChangedRule, ClaimAnswer, ComparisonResult, RepairsAnswer } from '../../../properties/results/result.ts';
import { isUnderHonestCoordinator } from '../../../properties/results/result.ts';
import type { Provable } from '../../../sims/prover/provable.ts';
import { withClaims, withShownRun } from '../claims/merging.ts';
import type { ClaimSearch } from '../claims/search.ts';
import { WrittenTransitions } from '../judge/written-transitions.ts';
import { affectedClauses } from './affected-clauses.ts';
import { lostProofsOf, withRefutations } from './lost-proofs.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { comparisonRemarks, PROOFS_NOT_COMPARED } from './remarks.ts';

/** `composite-stages.ts` and `family-stages.ts` implement the stages for each kind of model. */
export interface Stages {
  readonly about: Pick<ComparisonResult, 'drafts' | 'children'>;
  /** A change under which nothing commits keeps the claims in vain, so this is asked first. Only composites have it. */
  preventsEveryCommit?(): Promise<boolean>;
  /** Present if the engine has no tables, in which the transitions of the change could be tracked. */
  readonly written?: WrittenTransitions | undefined;
  /** Stage 1 answers whether the changed draft keeps each claim. `written` tracks which transitions the engines take. */
  claims(written?: WrittenTransitions): Promise<readonly ClaimAnswer[]>;
  /** Stage 2 asks whether atomicity depends on our repairs of the specification. Only composites have this stage. */
  repairs?(claims: readonly ClaimAnswer[]): Promise<RepairsAnswer | undefined>;
  /** Stage 3 compares both drafts in every property. It returns undefined if it was stopped. */
  properties(claims: readonly ClaimAnswer[]): Promise<ComparisonResult | undefined>;
  /** Stage 4 finds the proofs that the change loses. This is its input, if the prover accepts both drafts. */
  readonly provables?: Pair<Provable> | undefined;
  /** The searches for a counterexample to a property whose proof is lost. */
  refutations?(): readonly ClaimSearch[];
}

/** What the changed draft does differently from the baseline, as read from the two definitions. */
export interface DraftChange {
  readonly transitions: readonly OutlineChange[];
  readonly rules: readonly ChangedRule[];
  /** The handlers that the changed draft declares never to be triggered. */
  readonly unreachable?: Unreachable | undefined;
}

/** A changed transition lists its rows in the machine's transition table, which a result does not need. */
const forResult = (transitions: readonly OutlineChange[]) => transitions.map(withoutRows);

/** After an interruption, the result has what was decided until then. */
export async function compareInStages(
  stages: Stages,
  change: DraftChange,
  options: ComparisonOptions,
): Promise<ComparisonResult> {
  const result = await runStages(stages, change, options);
  const skipsProofs = stages.provables !== undefined && !options.comparesProofs;
  const remarks = [...comparisonRemarks(result, options), ...(skipsProofs ? [PROOFS_NOT_COMPARED] : [])];
  return { ...result, ...remarksField(remarks) };
}

async function runStages(stages: Stages, change: DraftChange, options: ComparisonOptions): Promise<ComparisonResult> {
  const preventsEveryCommit = (await stages.preventsEveryCommit?.()) === true;
  if (preventsEveryCommit) options.onNoCommit?.();

  const written = stages.written ?? new WrittenTransitions(change.transitions, change.unreachable);
  const claims = withShownRun(await stages.claims(written));
  // The searches end early once every claim of safety is broken, and then show nothing about what can be reached.
  const isSomeClaimUnbroken =
    !options.stop() &&
    claims.some(
      (claim) =>
        isUnderHonestCoordinator(claim) && claim.verdict !== 'broken' && property(claim.property).kind === 'safety',
    );

  const repairs = await stages.repairs?.(claims);
  const notes = { neverTaken: isSomeClaimUnbroken ? forResult(written.untaken) : [], ...(repairs && { repairs }) };
  options.onClaims?.({ ...stages.about, claims, ...notes });

  const compared = options.stop() ? undefined : await stages.properties(claims);
  const answered = {
    ...withClaims(compared ?? { ...stages.about, settings: [], properties: [], schedules: [] }, claims),
    transitions: forResult(change.transitions),
    changedRules: change.rules,
    ...(preventsEveryCommit && { preventsEveryCommit }),
    ...notes,
  };
  const result = await withLostProofs(answered, stages, options);
  return { ...result, affectedClauses: affectedClauses(result) };
}

async function withLostProofs(
  result: ComparisonResult,
  stages: Stages,
  options: ComparisonOptions,
): Promise<ComparisonResult> {
  if (stages.provables === undefined || !options.comparesProofs) return result;
  options.show?.('Comparing the proofs');
  const lostProofs = await lostProofsOf(result, stages.provables, options);
  if (options.stop()) return result;
  return withRefutations({ ...result, lostProofs }, stages.refutations?.() ?? [], options);
}
