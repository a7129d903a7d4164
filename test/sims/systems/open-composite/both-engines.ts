/** What the tuned engine and the open one say of the same draft with two children. */

import { expect } from 'vitest';
import { type Draft, parseDraft } from '../../../../model/composite/draft.ts';
import { searchDraft } from '../../../../runs/authors/search/search.ts';
import { runToCompletion } from '../../../../sims/model-checker/slices.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../../sims/systems/composite/model-checked/searchable.ts';
import { searching } from '../../../../sims/systems/open-composite/searches.ts';

/** Some wrong drafts have many times the states of the reference. */
const MOST_STATES = 3_000_000;

export function draftNamed(name: string): Draft {
  const draft = parseDraft(name);
  if (!draft.ok) throw new Error(JSON.stringify(draft.problems));
  return draft.value;
}

function onOpenEngine(draft: Draft, bounds: CompositeBounds, mode: 'search' | 'ends', optional = 0) {
  const limits = { symmetry: true, mostStates: MOST_STATES, mostBytes: 2 ** 31, ample: MOST_STATES };
  const { result } = runToCompletion(
    searching(draft, { act: plainAct(2, optional), bounds, mode, onlyOwn: false }, limits),
  );
  expect(result.bounded).toBeNull();
  const having = (...verdicts: readonly string[]) =>
    result.properties.flatMap(({ property, verdict }) => (verdicts.includes(verdict) ? [property] : [])).sort();
  return { violated: having('violated'), exercised: having('violated', 'held') };
}

/** The open engine gives an access that may fail a step of its own, so both are asked for that. */
const boundsOf = (faults: Partial<CompositeBounds>): CompositeBounds => ({
  ...FAULT_FREE,
  logAccess: 'late',
  ...faults,
});

/** Returns the properties that both find violated. */
export function expectSameVerdicts(draft: Draft, faults: Partial<CompositeBounds>, optional = 0): readonly string[] {
  const bounds = boundsOf(faults);
  const tuned = searchDraft(
    draft,
    { judgedBy: 'steps', act: plainAct(2, optional), bounds },
    { mostStates: MOST_STATES },
  );
  expect(tuned.upTo).toBeNull();
  const violated = tuned.violations.map(({ property }) => property).sort();
  const exercised = [...new Set([...tuned.exercised, ...violated])].sort();
  expect(onOpenEngine(draft, bounds, 'search', optional)).toEqual({ violated, exercised });
  return violated;
}

/** Returns whether both find Theorem 2 violated. */
export function expectSameClosure(draft: Draft, faults: Partial<CompositeBounds>): boolean {
  const bounds = boundsOf(faults);
  const isViolated =
    searchDraft(draft, { judgedBy: 'closure', act: plainAct(2), bounds }, { mostStates: MOST_STATES }).violations
      .length > 0;
  expect(onOpenEngine(draft, bounds, 'ends').violated.includes('T2')).toBe(isViolated);
  return isViolated;
}
