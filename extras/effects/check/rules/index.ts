/**
 * Lists the rules that programs are checked against, the worst first. The order matters: of violations that likely share a cause, `../check.ts` reports only
 * the first. The ids are stored in records and saved failures, and must not contain a dot, which separates the rule from the name in the id of a case.
 */
import type { CaseName, Rule } from '../rule.ts';
import { ACK } from './ack.ts';
import { ALL_OR_NONE } from './all-or-none.ts';
import { AMOUNT } from './amount.ts';
import { BOOKS } from './books.ts';
import { DOUBLE } from './double.ts';
import { ENDS } from './ends.ts';
import { EXCLUSIVE } from './exclusive.ts';
import { HINT } from './hint.ts';
import { INVARIANT } from './invariant.ts';
import { LEAK } from './leak.ts';
import { OVERSOLD } from './oversold.ts';
import { PAYLOAD } from './payload.ts';
import { PHANTOM } from './phantom.ts';
import { PROMISE } from './promise.ts';
import { REPLAY } from './replay.ts';
import { SUCCESS } from './success.ts';
import { WORKS } from './works.ts';

export const RULE = {
  'SAGA-DOUBLE': DOUBLE,
  'SAGA-PHANTOM': PHANTOM,
  'SAGA-SUCCESS': SUCCESS,
  'SAGA-LEAK': LEAK,
  'EFFECT-AMOUNT': AMOUNT,
  'EFFECT-HINT': HINT,
  'EFFECT-EXCLUSIVE': EXCLUSIVE,
  'EFFECT-ACK': ACK,
  'EFFECT-PROMISE': PROMISE,
  'EFFECT-BOOKS': BOOKS,
  'EFFECT-OVERSOLD': OVERSOLD,
  'EFFECT-INVARIANT': INVARIANT,
  'EFFECT-ALL-OR-NONE': ALL_OR_NONE,
  'EFFECT-PAYLOAD': PAYLOAD,
  'EFFECT-REPLAY': REPLAY,
  'EFFECT-ENDS': ENDS,
  'EFFECT-WORKS': WORKS,
} as const satisfies Readonly<Record<string, Rule>>;

export type RuleId = keyof typeof RULE;
export const RULES = Object.keys(RULE) as readonly RuleId[];

/** The statement of each rule, without those of sagas, which the properties explain. */
export const EFFECTS_RULES: Readonly<Record<string, string>> = Object.fromEntries(
  RULES.filter((id) => !id.startsWith('SAGA-')).map((id) => [id, RULE[id].statement]),
);

/** Returns the id of a case, which is also the label of its failures in the search: `SAGA-DOUBLE.charge`, `EFFECT-ENDS`. */
export const caseId = (rule: RuleId, name: CaseName): string => (name === null ? rule : `${rule}.${name}`);

export function parseCaseId(id: string): { readonly rule: RuleId; readonly name: CaseName } {
  const [rule, ...name] = id.split('.');
  return { rule: rule as RuleId, name: name.length === 0 ? null : name.join('.') };
}
