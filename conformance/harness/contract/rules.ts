/**
 * Looks up the text and the level (MUST, SHOULD or MAY) of a rule that test cases check. A rule is a clause of a draft, a property, or a demand of the JSON-RPC
 * contract between the harness and a target (`CONTRACT-…`). Reports print these texts.
 */
import { CLAUSES } from '../../../model/registry/index.ts';
import { isPropertyId, property } from '../../../properties/registry.ts';
import type { ConformanceLevel } from '../../../properties/results/result.ts';

/** What the contract demands in every role. A role adds its own. */
export const COMMON_RULES = {
  'CONTRACT-CAPABILITIES': 'A capability that is claimed is honoured: what it stands for works, as it says.',
  'CONTRACT-CLOCK':
    'clock.advance answers with the time that was asked for, once every timer due by then was acted on.',
  'CONTRACT-ERRORS':
    'An error of the log or the provider is definite or indefinite as its kind says, or its code if it has no kind.',
  'CONTRACT-FOLDER': 'Nothing of it lives outside FINALITY_DATA_DIR: in another folder it knows nothing.',
  'CONTRACT-WIRE':
    'A line is a line however it arrives: cut anywhere, also inside a character. One that is no message ends nothing.',
  'CONTRACT-ANSWERS': 'Every call is answered, with a result or an error, once the calls that it makes are answered.',
  'CONTRACT-SHUTDOWN': 'shutdown is answered, and the process has ended two seconds later.',
} as const;

export interface NamedRule {
  readonly level: ConformanceLevel;
  readonly statement: string;
}

/**
 * `own` has the rules of the role's contract by their ids, and each counts as a MUST. A clause whose level is neither SHOULD nor MAY, such as a theorem, does
 * too.
 */
export function ruleNamed(id: string, own: Readonly<Record<string, string>>): NamedRule {
  if (Object.hasOwn(own, id)) return { level: 'MUST', statement: own[id] ?? '' };
  const clause = CLAUSES.find((each) => each.id === id);
  const level = clause?.level ?? 'MUST';
  return {
    level: level.startsWith('SHOULD') ? 'SHOULD' : level.startsWith('MAY') ? 'MAY' : 'MUST',
    statement: clause?.statement ?? '',
  };
}

/** Returns the sentence of a property, a clause, or one of a contract's `own` rules. */
export const statementOf = (id: string, own: Readonly<Record<string, string>>): string =>
  isPropertyId(id) ? property(id).rule : ruleNamed(id, own).statement;
