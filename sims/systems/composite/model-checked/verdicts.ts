/**
 * The verdict of a verification on each property: from the search if possible, otherwise from the closure or from the
 * additional seeded runs.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import type { Property } from '../../../../properties/property.ts';
import { property } from '../../../../properties/registry.ts';
import type { ExploredProperty } from '../../../../properties/results/result.ts';
import type { Act } from '../../../composite/act.ts';
import type { Closure, ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { Fairness } from '../../../model-checker/liveness/fair-cycles.ts';
import type { SearchResult } from '../../../model-checker/search/options.ts';
import { NO_CLOSURE, verdictOf, whyOpen } from '../../../model-checker/verification.ts';
import { canComeUp, isLeftOut, isRequired, whyNotClaimed } from '../required.ts';
import type { CompositeBounds } from './bounds.ts';
import { missingBound } from './needed-faults.ts';
import { isStepProperty } from './observer.ts';
import type { SeenInRuns } from './seeded-runs.ts';

const NOT_JUDGED_BY_STEP: Readonly<Record<'TB' | 'liveness', string>> = {
  TB: 'needs a clock: finality sim judges it',
  liveness: 'is about the end of a run: finality sim judges it',
};

/**
 * Properties that the search cannot judge, or that its bounds exclude, as judged by the additional runs. These do not
 * cover every schedule, so the remark gives their number.
 */
export function judgedBeside(
  each: ExploredProperty,
  draft: Draft,
  { runs, exercised, violated }: SeenInRuns,
  { scope, isComplete }: { readonly scope: ClosureScope; readonly isComplete: boolean },
): ExploredProperty {
  const { property: id, verdict, required } = each;
  if (runs === 0 || verdict === 'violated' || (id === 'T2' && scope.kind === 'left out')) return each;
  if (violated.has(id))
    return { property: id, required: true, excuse: `falls in ${runs} seeded runs`, verdict: 'violated' };
  /** If the search had to stop, the additional verdicts do not count as `held` either. */
  const isUnseen = verdict === 'not exercised' || (verdict === 'not judged' && !required);
  const isOpen = isComplete && isUnseen && isRequired(property(id), draft) && exercised.includes(id);
  return isOpen ? { property: id, required: true, excuse: `in ${runs} seeded runs`, verdict: 'held' } : each;
}

export function judged(
  each: Property,
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  explored: SearchResult,
  closure: Closure | undefined,
  scope: ClosureScope,
): ExploredProperty {
  const { id } = each;
  if (isLeftOut(each, draft))
    return { property: id, required: false, excuse: whyNotClaimed(each, draft), verdict: 'not judged' };
  if (id === 'T2' && closure !== undefined) {
    const missing = scope.kind === 'within the bounds' ? dropped(bounds, scope.fairness) : null;
    const excuse = isRequired(each, draft) ? missing : whyNotClaimed(each, draft);
    /** If the search had to stop, the additional verdicts do not count as `held` either. */
    const verdict = closure.verdict === 'held' && explored.ended !== 'complete' ? 'not judged' : closure.verdict;
    return { property: id, required: excuse === null, excuse: excuse ?? whyOpen(closure), verdict };
  }
  if (!isStepProperty(each)) {
    const leftOut = id === 'T2' && scope.kind === 'left out' ? NO_CLOSURE : undefined;
    const excuse = !isRequired(each, draft)
      ? whyNotClaimed(each, draft)
      : (leftOut ?? NOT_JUDGED_BY_STEP[id === 'TB' ? 'TB' : 'liveness']);
    return { property: id, required: false, excuse, verdict: 'not judged' };
  }
  const stepwise = verdictOf(id, explored);
  const excuse = excuseOf(each, draft, act, bounds, stepwise === 'violated');
  const verdict = stepwise !== 'violated' && explored.unjudged.includes(id) ? 'not judged' : stepwise;
  return { property: id, required: excuse === null, excuse, verdict };
}

/** A property that could not have noticed the draft's error does not count as `held`. */
export function withoutOccasion(each: ExploredProperty, unseenBy: ReadonlyMap<string, string>): ExploredProperty {
  const excuse = unseenBy.get(each.property);
  if (excuse === undefined || each.verdict === 'violated') return each;
  return { ...each, required: true, excuse, verdict: 'not judged' };
}

/** Theorem 2 is claimed only if all of its assumptions hold. */
function dropped({ stops }: CompositeBounds, fairness: Fairness): string | null {
  const missing = [...(stops > 0 ? ['A4'] : []), ...(['A5', 'A6', 'A7'] as const).filter((each) => !fairness[each])];
  return missing.length === 0 ? null : `not claimed without ${missing.join(', ')}`;
}

/** Why a property is not required. Not for violated properties, because they were exercised. */
function excuseOf(each: Property, draft: Draft, act: Act, bounds: CompositeBounds, isViolated: boolean): string | null {
  if (!isRequired(each, draft)) return whyNotClaimed(each, draft);
  if (isViolated) return null;
  if (!canComeUp(each, act)) return 'cannot come up in so small a composite';
  return missingBound(each.id, bounds, act, draft);
}
