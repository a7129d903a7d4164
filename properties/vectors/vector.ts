/** This file defines the shape of a test vector, which is one fixed case with its requirement. */
import type { BindingRules } from '../../model/composite/binding-rules.ts';
import type { ClauseId } from '../../model/registry/clauses.ts';

/** These names say what a vector checks. The expected verdict of a mutation can refer to one of them. */
export const VECTOR_CHECKS = ['digest', 'BIND', 'settlement', 'receipt-privacy'] as const;
export type VectorCheck = (typeof VECTOR_CHECKS)[number];

export interface Vector {
  readonly check: VectorCheck;
  /** This states the requirement in one sentence. */
  readonly case: string;
  readonly clauses: readonly ClauseId[];
  /** Returns the actual result in one sentence if the vector fails under these rules, and undefined if it passes. */
  readonly failureUnder: (rules: BindingRules) => string | undefined;
}
