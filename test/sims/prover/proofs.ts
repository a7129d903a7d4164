/** Drafts, faults and invariants for the tests of proofs. */

import { expect } from 'vitest';
import { type Draft, parseDraft } from '../../../model/composite/draft.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { runToCompletion } from '../../../sims/model-checker/slices.ts';
import { attemptingProofs } from '../../../sims/prover/attempt.ts';
import type { Problem } from '../../../sims/prover/problem.ts';
import { isAttempted, type ProverInput } from '../../../sims/prover/provable.ts';
import { Fixpoint } from '../../../sims/prover/search/fixpoint.ts';
import { Moves } from '../../../sims/prover/views/moves.ts';
import { parseAllowOption } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';

export const named = (name: string): Draft => orThrow(name, parseDraft(name));

export const allowing = (faults: string, logAccess: CompositeBounds['logAccess'] = 'atomic'): CompositeBounds => ({
  ...FAULT_FREE,
  ...orThrow(faults, parseAllowOption(faults)),
  logAccess,
});

export function invariantOf(problem: Problem) {
  const moves = new Moves(problem);
  const fixpoint = new Fixpoint(moves);
  expect(runToCompletion(fixpoint.growingUntilClosed(Infinity))).toBe('closed');
  return { moves, fixpoint, views: fixpoint.views };
}

/** Asks the prover alone. `tried` are the properties that it takes. */
export function attemptOn(
  provable: ProverInput,
  ids: readonly string[] = provable.system.properties.map(({ id }) => id),
  maxViews = 2_000_000,
) {
  const tried = provable.system.properties
    .map(({ id }): string => id)
    .filter((id) => ids.includes(id) && isAttempted(provable, id));
  const attempt = runToCompletion(
    attemptingProofs(provable.settings, provable.beyond === undefined ? tried : [], maxViews),
  );
  return { attempt, tried, proved: tried.filter((id) => provable.beyond === undefined && !attempt.unproved.has(id)) };
}

export const provedAmong = (provable: ProverInput, ids: readonly string[]): readonly string[] =>
  attemptOn(provable, ids).proved;
