/**
 * Plans the extra checks that `finality verify` gives a changed draft unless `--allow` is given. The usual bounds have each fault once, but a change may do
 * harm only under another fault, or when a fault repeats. So the draft also gets the proofs of `compare`, and searches for what those do not prove.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import { property } from '../../../properties/registry.ts';
import { COMPOSITE_THEOREMS } from '../../../properties/theorems.ts';
import type { Act } from '../../../sims/composite/act.ts';
import { isAttempted } from '../../../sims/prover/provable.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { everyFaultOf } from '../../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { faultSetsToProve, proofScopeText, usualFaultsPlus, usualFaultsPlusText } from '../judge/faults-of-proofs.ts';
import type { ChecksSoFar, Question, QuestionStatus } from '../judge/plan.ts';
import { counterexampleSearchCheck, proofCheck, type ShownFailure } from '../judge/proof-checks.ts';
import type { CompositeCheck } from './composite-checks.ts';

const CLAIMS: readonly string[] = Object.values(COMPOSITE_THEOREMS).map((theorem) => theorem.property);

/** One proof: the properties that it is about, and its faults in words and as bounds. */
interface Round {
  readonly isAbout: (property: string) => boolean;
  readonly faults: string;
  readonly setsOf: (draft: Draft) => readonly CompositeBounds[];
  readonly isForUntaken?: true;
}

function roundsAround(focus: readonly string[]): readonly Round[] {
  const faults = usualFaultsPlusText(focus);
  return [
    {
      isAbout: (id) => CLAIMS.includes(id),
      faults,
      setsOf: (draft) => faultSetsToProve(draft, usualFaultsPlus(draft, focus)),
    },
    // Under the usual faults alone, the search and the earlier proofs have dealt with the other properties.
    {
      isAbout: (id) => focus.length > 0 && !CLAIMS.includes(id),
      faults,
      setsOf: (draft) => [usualFaultsPlus(draft, focus)],
    },
    { isAbout: (id) => CLAIMS.includes(id), faults: 'all faults', setsOf: everyFaultOf, isForUntaken: true },
  ];
}

/** `focus` has the unusual faults that the change handles. `isSettled` says that the checks so far have already decided the exit code. */
export function changeChecks(
  changed: Draft,
  act: Act,
  focus: readonly string[],
  isSettled: (soFar: ChecksSoFar<ShownFailure>) => boolean,
): readonly CompositeCheck[] {
  return roundsAround(focus).flatMap(({ isAbout, faults, setsOf, isForUntaken = false }) => {
    const provableOf = (draft: Draft) => provableComposite(draft, act, setsOf(draft), focus);
    const provable = provableOf(changed);
    const isAsked = ({ property: id }: Question): boolean =>
      isAbout(id) && isRequired(property(id), changed) && isAttempted(provable, id);
    // The proof under all faults has only atomic accesses to the log, so it cannot make up for an earlier proof that has failed.
    const statuses: readonly QuestionStatus[] = isForUntaken ? ['open', 'proved'] : ['open', 'proved', 'unproved'];
    const proof: CompositeCheck = {
      ...proofCheck(provableOf),
      scope: () => proofScopeText(faults),
      takes: (question, status) => isAsked(question) && statuses.includes(status),
      isForUntaken,
      isSkipped: isSettled,
    };
    const refutation: CompositeCheck = {
      ...counterexampleSearchCheck(provableOf),
      takes: (question, status) => isAsked(question) && status === 'unproved',
      isSkipped: (soFar) => soFar.findingsOf(proof) === undefined,
    };
    return [proof, refutation];
  });
}
