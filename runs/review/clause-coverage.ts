/** Finds what checks a clause of the specification: the properties, lint rules and test vectors that cite it, and the properties that assume it. */

import type { ClauseId } from '../../model/registry/clauses.ts';
import {
  CLAUSES_WITHOUT_CHECK,
  type DocumentPrefix,
  type WithoutCheck,
} from '../../properties/clauses-without-check.ts';
import type { PropertyId } from '../../properties/property.ts';
import { ALL_PROPERTIES } from '../../properties/registry.ts';
import { VECTORS } from '../../properties/vectors/index.ts';
import { allLintRules } from '../kinds/index.ts';

export interface Coverage {
  readonly properties: readonly PropertyId[];
  /** Properties that are claimed only if the clause, an assumption, holds. */
  readonly assumedBy: readonly PropertyId[];
  readonly lint: readonly string[];
  readonly vectors: readonly string[];
  readonly withoutCheck: WithoutCheck | undefined;
}

export const documentOf = (clause: string): DocumentPrefix => clause.split('-')[0] as DocumentPrefix;

export function coverageOf(clause: ClauseId): Coverage {
  const names = ({ clauses }: { readonly clauses: readonly string[] }): boolean => clauses.includes(clause);
  return {
    properties: ALL_PROPERTIES.filter(names).map(({ id }) => id),
    assumedBy: ALL_PROPERTIES.filter(({ assumptions }) => assumptions.some((each) => `CEF-THM-${each}` === clause)).map(
      ({ id }) => id,
    ),
    lint: allLintRules()
      .filter(names)
      .map(({ id }) => id),
    vectors: [...new Set(VECTORS.filter(names).map(({ check }) => check))],
    withoutCheck: CLAUSES_WITHOUT_CHECK[clause],
  };
}
