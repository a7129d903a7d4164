/** Drafts, faults and invariants for the tests of proofs. */
import { expect } from 'vitest';
import { type Draft, parseDraft } from '../../../model/composite/draft.ts';
import { orThrow } from '../../../runs/input-error.ts';
import { finished } from '../../../sims/model-checker/slices.ts';
import type { Problem } from '../../../sims/prover/problem.ts';
import { narrowed, type Provable, proving } from '../../../sims/prover/proving.ts';
import { Fixpoint } from '../../../sims/prover/search/fixpoint.ts';
import { Moves } from '../../../sims/prover/views/moves.ts';
import { allowedFrom } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';

export const named = (name: string): Draft => orThrow(name, parseDraft(name));

export const allowing = (faults: string, logAccess: CompositeBounds['logAccess'] = 'atomic'): CompositeBounds => ({
  ...FAULT_FREE,
  ...orThrow(faults, allowedFrom(faults)),
  logAccess,
});

export function invariantOf(problem: Problem) {
  const moves = new Moves(problem);
  const fixpoint = new Fixpoint(moves);
  expect(finished(fixpoint.growing(Infinity))).toBe('closed');
  return { moves, fixpoint, views: fixpoint.views };
}

export const provedAmong = (provable: Provable, ids: readonly string[]): readonly string[] =>
  finished(proving(narrowed(provable, ids), 2_000_000)).result.properties.flatMap(({ property, verdict }) =>
    verdict === 'proved' ? [property] : [],
  );
