/**
 * Joins the rule tables of the child, the coordinator and the log. A rule is one decision that a draft makes, such as
 * what a child does when its timer fires. The types of the rules' values, and the switches that a user can set, are
 * derived from the rows of these tables.
 */
import { type Rule, ruleValuesUnderSwitches, type SwitchesOf, type ValuesOf } from '../rule.ts';
import { CHILD_RULES } from './child-rules.ts';
import { COORDINATOR_RULES } from './coordinator-rules.ts';
import { LOG_RULES } from './log-rules.ts';

export const RULES = { ...CHILD_RULES, ...COORDINATOR_RULES, ...LOG_RULES } as const;

export type Rules = ValuesOf<typeof RULES>;
type RuleSwitches = SwitchesOf<typeof RULES>;
export type RuleName = keyof Rules;

export const RULE_NAMES = Object.keys(RULES) as readonly RuleName[];

const namesIn = <Name extends RuleName>(table: Readonly<Record<Name, Rule>>): readonly Name[] =>
  Object.keys(table) as Name[];

/**
 * The rules that the machines of a party may read. The operator counts as a part of the log. `machines.ts` caches a
 * machine by the values of just these rules.
 */
export const RULE_NAMES_BY_PARTY = {
  child: [...namesIn(CHILD_RULES), 'profile'],
  coordinator: namesIn(COORDINATOR_RULES),
  log: [...namesIn(LOG_RULES), 'profile'],
} as const;

export type ChildRules = Pick<Rules, (typeof RULE_NAMES_BY_PARTY.child)[number]>;
export type CoordinatorRules = Pick<Rules, (typeof RULE_NAMES_BY_PARTY.coordinator)[number]>;
export type LogRules = Pick<Rules, (typeof RULE_NAMES_BY_PARTY.log)[number]>;

export function isRuleName(name: string): name is RuleName {
  return Object.hasOwn(RULES, name);
}

/** Returns the value of every rule under these switches. `changed` overrides values, as a mutation does. */
export function rulesOf(switches: RuleSwitches, changed: Partial<Rules> = {}): Rules {
  return ruleValuesUnderSwitches(RULES, switches, changed);
}

/** Every value that a rule may have, the reference's first. */
export function valuesOfRule(name: RuleName): readonly string[] {
  const { values, wrong = [] }: Rule = RULES[name];
  return [...values, ...wrong];
}

/** The switch that gives a rule this value; a wrong value has none. */
export function switchFor(name: RuleName, value: string): keyof RuleSwitches | undefined {
  const rule: Rule = RULES[name];
  return 'switch' in rule && rule.values.includes(value) ? (rule.switch.name as keyof RuleSwitches) : undefined;
}
