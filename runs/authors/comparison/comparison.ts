/**
 * The entry of `finality compare`. It runs the stages of a comparison in their order, and joins their results. The
 * claims come first, because they matter most and can be printed while the slower stages run.
 */

import { type OutlineChange, withoutRows } from '../../../model/machine/outline-changes.ts';
import { remarksField } from '../../../properties/results/remarks/index.ts';
import type { ChangedRule, ClaimAnswer, ComparisonResult, RepairsAnswer } from '../../../properties/results/result.ts';
import { neverRanText } from '../../../reports/proof-checks.ts';
import type { Provable } from '../../../sims/prover/proving.ts';
import { withClaims, withShownRun } from '../claims/merging.ts';
import type { ClaimSearch } from '../claims/search.ts';
import { TakenTransitions } from '../claims/taken-transitions.ts';
import { affectedClauses } from './affected-clauses.ts';
import { lostProofsOf, withRefutations } from './lost-proofs.ts';
import type { ComparisonOptions, Pair } from './options.ts';
import { comparisonRemarks, PROOFS_NOT_COMPARED } from './remarks.ts';

/** `composite-stages.ts` and `family-stages.ts` implement the stages for each kind of model. */
export interface Stages {
  readonly about: Pick<ComparisonResult, 'drafts' | 'children'>;
  /** A change under which nothing commits keeps the claims in vain, so this is asked first. Only composites have it. */
  preventsEveryCommit?(): Promise<boolean>;
  /** Stage 1 answers whether the changed draft keeps each claim. `watch` tracks which transitions the engines take. */
  claims(watch?: Pick<ComparisonOptions, 'onTables' | 'caveat'>): Promise<readonly ClaimAnswer[]>;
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

  const taken = new TakenTransitions(change.transitions);
  const answers = await stages.claims({
    onTables: (tables) => taken.note(tables),
    caveat: () => neverRanText(taken.names),
  });
  const claims = withShownRun(answers);

  const repairs = await stages.repairs?.(claims);
  const notes = { neverTaken: forResult(taken.neverTaken(claims)), ...(repairs && { repairs }) };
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
