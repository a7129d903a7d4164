/**
 * Lists the rules that the roles demand besides the clauses of the sources, such as `CONTRACT-…`. Any report may quote them. They are kept apart from
 * `roles.ts`, since loading all cases would make `lint` or `sim` start much more slowly.
 */

import { HOOK_RULES } from '../conformance/hooks/record/violation.ts';
import { SINK_RULES } from '../conformance/sink/contract/rules.ts';
import { addedByParts } from './parts.ts';
import { ROLE_ORDER } from './role-names.ts';

/** If several roles have a rule with the same id, the first of them gives its text. */
const PRECEDENCE = [...ROLE_ORDER, 'party', 'effects'] as const;

export interface RoleRules {
  readonly role: (typeof PRECEDENCE)[number];
  /** The text of each rule, by its id. */
  readonly rules: Readonly<Record<string, string>>;
}

const CORE_RULES: readonly RoleRules[] = [
  { role: 'sink', rules: SINK_RULES },
  { role: 'hooks', rules: HOOK_RULES },
];

let textsById: ReadonlyMap<string, string> | undefined;

/** The text of each rule, by its id. */
export function roleRules(): ReadonlyMap<string, string> {
  textsById ??= new Map(
    [...CORE_RULES, ...addedByParts<RoleRules>('rules')]
      .sort((a, b) => PRECEDENCE.indexOf(b.role) - PRECEDENCE.indexOf(a.role))
      .flatMap(({ rules }) => Object.entries(rules)),
  );
  return textsById;
}
