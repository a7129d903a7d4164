/** What the drafts say, for reports that quote them. */

import { ruleNamed } from '../conformance/harness/contract/rules.ts';
import { ambiguity, CLAUSES, isClauseId, mutationRow } from '../model/registry/index.ts';
import { isPropertyId, property } from '../properties/registry.ts';
import { ROLE_RULES } from './role-rules.ts';

/** Undefined for what is neither a clause, a rule of the adapter contract, an ambiguity nor a mutation. */
export function clauseText(id: string): string | undefined {
  if (ROLE_RULES.has(id) || isClauseId(id)) return ROLE_RULES.get(id) ?? ruleNamed(id, {}).statement;
  return ambiguity(id)?.tension ?? mutationRow(id)?.mutation;
}

/** The clauses that a property judges; none if it is one of a user's own protocol. */
export const clausesOf = (id: string): readonly string[] => (isPropertyId(id) ? property(id).clauses : []);

/** What any code of the drafts means: a property, a clause, an ambiguity, a mutation, or an error code such as EF-048. */
export function meaningOf(code: string): string | undefined {
  if (isPropertyId(code)) return property(code).rule;
  const defined = `**${code}**`;
  return (
    clauseText(code) ??
    CLAUSES.find(({ statement }) => statement.startsWith(defined))
      ?.statement.slice(defined.length)
      .replace(/^: | /, '')
  );
}
