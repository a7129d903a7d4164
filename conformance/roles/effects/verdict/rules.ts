/** The rules that programs are judged by, worst harm first. The four of sagas are judged by their monitors. */
import { property } from '../../../../properties/registry.ts';
import type { Advice } from '../advice/reasons.ts';

export const EFFECT_RULES = {
  'EFFECT-HINT': 'A tool that states idempotentHint has no further effect when it is called again.',
  'EFFECT-EXCLUSIVE': 'Commit and abort of one hold never both succeed.',
  'EFFECT-ACK': 'A write that was acknowledged stays.',
  'EFFECT-ALL-OR-NONE': 'Of the effects that the file lists under allOrNone, all stand or none does.',
  'EFFECT-PAYLOAD': 'A key that comes again with another payload is not answered with a success.',
  'EFFECT-REPLAY': 'A request that is repeated under its key gets the id of the first answer.',
  'EFFECT-ENDS': 'Once the faults are over, the program comes to an outcome.',
  'EFFECT-WORKS': 'Without faults the program succeeds.',
} as const;

export const MONITORED = ['SAGA-DOUBLE', 'SAGA-PHANTOM', 'SAGA-SUCCESS', 'SAGA-LEAK'] as const;
export type MonitoredRule = (typeof MONITORED)[number];
export type Rule = MonitoredRule | keyof typeof EFFECT_RULES;

export const RULES = [...MONITORED, ...Object.keys(EFFECT_RULES)] as readonly Rule[];

export const isMonitored = (rule: string): rule is MonitoredRule => MONITORED.some((each) => each === rule);

export const statementOf = (rule: Rule): string => (isMonitored(rule) ? property(rule).rule : EFFECT_RULES[rule]);

export interface Harm extends Advice {
  readonly rule: Rule;
  /** Null if the rule is about the whole program. */
  readonly effect: string | null;
  /** Only if the program has several orders. */
  readonly order?: string | undefined;
  /** What is wrong in the world. */
  readonly harm: string;
}

/** The id of a case, and the label of a failure in the search. */
export const labelOf = ({ rule, effect }: Pick<Harm, 'rule' | 'effect'>): string =>
  effect === null ? rule : `${rule}.${effect}`;
