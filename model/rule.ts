/**
 * The types of the rule tables, such as `composite/child-rules.ts`. A *rule* is one decision that a draft makes, such
 * as what a child does when its timer fires. The machines are built from the values that a draft gives its rules.
 *
 * A *switch* is a rule that the source leaves open, so that a user may choose its value. A *mutation* plants a bug: it
 * sets a rule to a value that no reading of the source allows, or to a reading that breaks what the draft promises.
 */
import type { ClauseId } from './registry/clauses.ts';

interface AnyRule {
  /** The values that the source allows. The first is that of the draft `reference`. */
  readonly values: readonly [string, ...string[]];
  /** The values that the source forbids, which only mutations use. */
  readonly wrong?: readonly string[];
  /**
   * The machine that follows the rule. `engines`: the code that connects the machines. `documents`: the code that makes and
   * verifies digests, handles and receipts. `judgement`: the properties alone.
   */
  readonly readBy:
    | 'child'
    | 'child and sweeper'
    | 'coordinator'
    | 'log'
    | 'operator'
    | 'judgement'
    | 'delegator'
    | 'organization'
    | 'orchestrator'
    | 'provider'
    | 'engines'
    | 'documents';
  /** What the rule decides, in one sentence. */
  readonly about: string;
}

/** A rule that its clauses settle. */
interface SettledRule extends AnyRule {
  readonly clauses: readonly [ClauseId, ...ClauseId[]];
}

/** A rule with several readings. A user chooses one by the name of the switch: `+decision_trust=relay`. */
interface SwitchRule extends AnyRule {
  readonly switch: {
    readonly name: string;
    readonly ambiguity: `AMB-${string}`;
    /**
     * The value of the draft `published`: the one that the source prints, or else the literal reading that the
     * ambiguity names.
     */
    readonly published: string;
  };
}

export type Rule = SettledRule | SwitchRule;
export type RuleTable = Readonly<Record<string, Rule>>;

type Allowed<R extends Rule> = R['values'][number];
type Wrong<R extends Rule> = R extends { readonly wrong: readonly (infer W)[] } ? W : never;
type SwitchOf<R extends Rule> = R extends { readonly switch: { readonly name: infer N extends string } } ? N : never;

/** One value for each rule of a table. A machine is built from these. */
export type ValuesOf<Table extends RuleTable> = { readonly [R in keyof Table]: Allowed<Table[R]> | Wrong<Table[R]> };
/** One value for each switch of a table, under the name of the switch. */
export type SwitchesOf<Table extends RuleTable> = {
  readonly [R in keyof Table as SwitchOf<Table[R]>]: Allowed<Table[R]>;
};

/** Returns each rule's value: the one in `changed`, or else that of its switch, or else the reference's. */
export function ruleValuesUnderSwitches<Table extends RuleTable>(
  table: Table,
  switches: SwitchesOf<Table>,
  changed: Partial<ValuesOf<Table>>,
): ValuesOf<Table> {
  const read: Readonly<Record<string, string>> = switches;
  const values = Object.entries(table).map(([name, rule]) => [
    name,
    'switch' in rule ? read[rule.switch.name] : rule.values[0],
  ]);
  /** The table has exactly the rules that the type has; `Object.fromEntries` cannot say so. */
  return { ...(Object.fromEntries(values) as ValuesOf<Table>), ...changed };
}
