/**
 * This file decides what `finality verify` reports for each property of a composite. A report has a verdict, says whether the
 * property is `required` for a pass, and has an `excuse`, which is a remark on why the property is not required or on how it
 * was checked. The searches decide first. Seeded runs then fill their gaps, and a blind spot finally withdraws a pass.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import type { Property } from '../../../../properties/property.ts';
import { PROPERTIES } from '../../../../properties/registry.ts';
import type { ExploredProperty } from '../../../../properties/results/result.ts';
import type { Act } from '../../../composite/act.ts';
import type { Closure, ClosureScope } from '../../../model-checker/liveness/closure.ts';
import type { Fairness } from '../../../model-checker/liveness/fairness.ts';
import type { SearchResult } from '../../../model-checker/search/result.ts';
import { NO_CLOSURE, verdictOf, whyClosureIsNotJudged } from '../../../model-checker/verification-result.ts';
import { canComeUp, isLeftOut, isRequired, whyNotClaimed } from '../required.ts';
import { blindSpots } from './blind-spots.ts';
import type { CompositeBounds } from './bounds.ts';
import { missingBound } from './needed-faults.ts';
import { isStepProperty } from './observer.ts';
import type { SeenInRuns } from './seeded-runs.ts';

/** What was verified, and what each kind of check has found. */
export interface Evidence {
  readonly draft: Draft;
  readonly act: Act;
  readonly bounds: CompositeBounds;
  readonly search: SearchResult;
  /** The check of Theorem 2 (T2), if it was made, and where the user has asked for it. */
  readonly closure: Closure | undefined;
  readonly closureScope: ClosureScope;
  readonly seededRuns: SeenInRuns;
}

export function propertyReports(evidence: Evidence): readonly ExploredProperty[] {
  const { draft, act, bounds, closureScope } = evidence;
  const blind = blindSpots(draft, act, bounds, closureScope.kind !== 'left out');
  return PROPERTIES.map((property) => {
    const report = withSeededRuns(reportOfSearches(property, evidence), property, evidence);
    const blindSpot = blind.get(property.id);
    if (blindSpot === undefined || report.verdict === 'violated') return report;
    return { ...report, required: true, excuse: blindSpot, verdict: 'not judged' };
  });
}

function reportOfSearches(property: Property, evidence: Evidence): ExploredProperty {
  const { draft, search, closure, closureScope } = evidence;
  const { id } = property;
  const notClaimed = isRequired(property, draft) ? null : whyNotClaimed(property, draft);
  if (isLeftOut(property, draft)) return { property: id, required: false, excuse: notClaimed, verdict: 'not judged' };

  if (id === 'T2' && closure !== undefined) {
    const isWithinBounds = closureScope.kind === 'within the bounds';
    const excuse = notClaimed ?? (isWithinBounds ? droppedAssumptions(evidence.bounds, closureScope.fairness) : null);
    // Nothing counts as held if the main search had to stop early.
    const verdict = closure.verdict === 'held' && search.ended !== 'complete' ? 'not judged' : closure.verdict;
    return { property: id, required: excuse === null, excuse: excuse ?? whyClosureIsNotJudged(closure), verdict };
  }

  if (!isStepProperty(property)) {
    const excuse = notClaimed ?? whyNotSearched(property, closureScope);
    return { property: id, required: false, excuse, verdict: 'not judged' };
  }

  const verdict = verdictOf(id, search);
  if (verdict === 'violated') return { property: id, required: notClaimed === null, excuse: notClaimed, verdict };
  const excuse = notClaimed ?? whyNotExercisable(property, evidence);
  return {
    property: id,
    required: excuse === null,
    excuse,
    verdict: search.unjudged.includes(id) ? 'not judged' : verdict,
  };
}

/** Seeded runs can violate any property, and can pass one that the search says nothing about. The remark gives their number. */
function withSeededRuns(report: ExploredProperty, property: Property, evidence: Evidence): ExploredProperty {
  const { id } = property;
  const { runs, exercised, violated } = evidence.seededRuns;
  const isTurnedOff = id === 'T2' && evidence.closureScope.kind === 'left out';
  if (runs === 0 || report.verdict === 'violated' || isTurnedOff) return report;
  if (violated.has(id))
    return { property: id, required: true, excuse: `falls in ${runs} seeded runs`, verdict: 'violated' };
  const isLeftToRuns = report.verdict === 'not exercised' || (report.verdict === 'not judged' && !report.required);
  const holdsInRuns = isRequired(property, evidence.draft) && exercised.includes(id);
  if (!isLeftToRuns || !holdsInRuns || evidence.search.ended !== 'complete') return report;
  return { property: id, required: true, excuse: `in ${runs} seeded runs`, verdict: 'held' };
}

/** Theorem 2 is claimed only under all of its assumptions. A4 says that no child is stopped. */
function droppedAssumptions({ stops }: CompositeBounds, fairness: Fairness): string | null {
  const dropped = [...(stops > 0 ? ['A4'] : []), ...(['A5', 'A6', 'A7'] as const).filter((name) => !fairness[name])];
  return dropped.length === 0 ? null : `not claimed without ${dropped.join(', ')}`;
}

function whyNotSearched({ id }: Property, closureScope: ClosureScope): string {
  if (id === 'T2' && closureScope.kind === 'left out') return NO_CLOSURE;
  return id === 'TB' ? 'needs a clock: finality sim judges it' : 'is about the end of a run: finality sim judges it';
}

/** Returns null if the property's situation can come up in this act within these bounds. */
function whyNotExercisable(property: Property, { draft, act, bounds }: Evidence): string | null {
  if (!canComeUp(property, act)) return 'cannot come up in so small a composite';
  return missingBound(property.id, bounds, act, draft);
}
