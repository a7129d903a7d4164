/** Asks `compare` about the claims of a draft that is given as a value, and leaves out the other rules. */
import { REFERENCE } from '../../../../model/composite/draft.ts';
import type { DraftDefinition } from '../../../../model/composite/draft-definition.ts';
import type { ClaimAnswer, ComparisonResult } from '../../../../properties/results/result.ts';
import type { DraftReloader } from '../../../../runs/authors/claims/repairs.ts';
import { compareDrafts } from '../../../../runs/authors/comparison/comparison.ts';
import { compositePlan } from '../../../../runs/authors/comparison/composite-plan.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { compositeChange, unusualFaultsOfChange } from '../../../../runs/inputs/drafts/draft-change.ts';
import { trackEditedTransitionsOf } from '../../../../runs/inputs/drafts/file-details.ts';
import { MAX_STATES } from '../../../../runs/library/compare-options.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';

/** Such an answer makes `compare` exit with 1. */
export const failsComparison = ({ verdict, required, inBaseline }: ClaimAnswer): boolean =>
  verdict === 'broken' && required && inBaseline !== true;

export const withSuffix = (definition: DraftDefinition, suffix: string): DraftDefinition => ({
  ...definition,
  extends: `${definition.extends}${suffix}`,
});

/** The comparison is interrupted after the first answer that `isLast` accepts, or else after the line on the repairs. */
export function comparedClaims(
  definition: DraftDefinition,
  isLast: (answer: ClaimAnswer) => boolean = () => false,
): Promise<ComparisonResult> {
  const drafts = [REFERENCE, draftFrom('changed.ts', definition)] as const;
  const change = compositeChange(drafts);
  let isOver = false;
  const options = {
    children: 2,
    mostStates: MAX_STATES,
    comparesProofs: false,
    lanes: 1,
    focus: unusualFaultsOfChange(drafts, change),
    progress: () => {},
    stop: () => isOver,
    onAnswer(answer: ClaimAnswer) {
      isOver ||= isLast(answer);
    },
    onClaims() {
      isOver = true;
    },
  };
  const rereading: DraftReloader = {
    namedSwitches: [],
    withSuffix: (suffix) => ({ ok: true, value: draftFrom('changed.ts', withSuffix(definition, suffix)) }),
    writtenIn: trackEditedTransitionsOf,
  };
  return compareDrafts(compositePlan(inThisThread(), drafts, options, rereading), change, options);
}
