/** This file collects all vectors, and runs them under a set of binding rules. Other folders import only this file. */
import type { BindingRules } from '../../model/composite/binding-rules.ts';
import type { ClauseId } from '../../model/registry/clauses.ts';
import { BINDING_VECTORS } from './binding.ts';
import { DIGEST_VECTORS } from './digest.ts';
import { RECEIPT_VECTORS } from './receipts.ts';
import type { Vector, VectorCheck } from './vector.ts';

export const VECTORS: readonly Vector[] = [...DIGEST_VECTORS, ...BINDING_VECTORS, ...RECEIPT_VECTORS];

/** This describes a vector that has failed. */
export interface BrokenVector {
  readonly check: VectorCheck;
  readonly case: string;
  readonly clauses: readonly ClauseId[];
  /** This states the actual result in one sentence. */
  readonly seen: string;
}

/** Returns the vectors that fail under these rules. */
export function judgeVectors(rules: BindingRules): readonly BrokenVector[] {
  return VECTORS.flatMap(({ check, case: text, clauses, failureUnder: wrong }) => {
    const seen = wrong(rules);
    return seen === undefined ? [] : [{ check, case: text, clauses, seen }];
  });
}
