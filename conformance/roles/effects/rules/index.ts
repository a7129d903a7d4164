/** The rules that programs are judged by, worst harm first. */
import { AMOUNT } from './amounts.ts';
import { EXCLUSIVE, PAYLOAD, REPLAY } from './answers.ts';
import { BOOKS, INVARIANT, OVERSOLD } from './books.ts';
import { ACK, DOUBLE, HINT, LEAK, PHANTOM, SUCCESS } from './counts.ts';
import type { Breach, RuleRecord } from './rule.ts';
import { ALL_OR_NONE, ENDS, WORKS } from './whole.ts';

export const RULE = {
  'SAGA-DOUBLE': DOUBLE,
  'SAGA-PHANTOM': PHANTOM,
  'SAGA-SUCCESS': SUCCESS,
  'SAGA-LEAK': LEAK,
  'EFFECT-AMOUNT': AMOUNT,
  'EFFECT-HINT': HINT,
  'EFFECT-EXCLUSIVE': EXCLUSIVE,
  'EFFECT-ACK': ACK,
  'EFFECT-BOOKS': BOOKS,
  'EFFECT-OVERSOLD': OVERSOLD,
  'EFFECT-INVARIANT': INVARIANT,
  'EFFECT-ALL-OR-NONE': ALL_OR_NONE,
  'EFFECT-PAYLOAD': PAYLOAD,
  'EFFECT-REPLAY': REPLAY,
  'EFFECT-ENDS': ENDS,
  'EFFECT-WORKS': WORKS,
} as const;

export type Rule = keyof typeof RULE;
export const RULES = Object.keys(RULE) as readonly Rule[];

/** Their words, without those of sagas, which the properties explain. */
export const EFFECTS_RULES: Readonly<Record<string, string>> = Object.fromEntries(
  RULES.filter((id) => !id.startsWith('SAGA-')).map((id) => [id, RULE[id].statement]),
);

export interface Harm extends Breach {
  readonly rule: Rule;
  /** Null if the rule is about the whole program. */
  readonly effect: string | null;
  /** It is in what a provider has counted, not in the program's own record. */
  readonly isAtProvider?: boolean;
  /** Only if the program has several orders. */
  readonly order?: string | undefined;
}

/** What the judges of all rules find. `effect` is the one that is being judged. */
export const harmsBy = (judge: (rule: RuleRecord) => Breach | undefined, effect: string | null): readonly Harm[] =>
  RULES.flatMap((rule) => {
    const breach = judge(RULE[rule]);
    if (breach === undefined) return [];
    return [{ ...breach, rule, effect: breach.effect ?? (RULE[rule].appliesToEffect ? effect : null) }];
  });

/** Whether the harm says that an answer is untrue. */
export const isUntrue = ({ rule }: Harm): boolean => RULE[rule].mayResolveLater === true;

/** The id of a case, and the label of a failure in the search. */
export const labelOf = ({ rule, effect }: Pick<Harm, 'rule' | 'effect'>): string =>
  effect === null ? rule : `${rule}.${effect}`;
