/** Looks up the text behind an id, such as CEF-TIM-06, AMB-21 or M-17, for reports that quote it. */

import { ruleNamed } from '../conformance/harness/contract/rules.ts';
import { ambiguity, CLAUSES, isClauseId, mutationRow } from '../model/registry/index.ts';
import { isPropertyId, property } from '../properties/registry.ts';
import { roleRules } from './role-rules.ts';

/** Returns the text of a clause, a rule of a contract, an ambiguity or a mutation, and undefined for any other id. */
export function clauseText(id: string): string | undefined {
  if (roleRules().has(id) || isClauseId(id)) return roleRules().get(id) ?? ruleNamed(id, {}).statement;
  return ambiguity(id)?.tension ?? mutationRow(id)?.mutation;
}

/** The clauses that a property judges; none if it is one of a user's own protocol. */
export const clausesOf = (id: string): readonly string[] => (isPropertyId(id) ? property(id).clauses : []);

/** Also explains a property, or an error code such as EF-048. The clause that defines an error code begins with that code in bold. */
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
