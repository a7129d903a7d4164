/**
 * What a rule of a draft is. Machines are built from the values that a draft gives its rules. A *switch* is a rule that the
 * source leaves open; a *mutation* sets a rule to a value that no reading of the source allows, or to a reading that breaks
 * what the draft promises.
 */
import type { ClauseId } from './registry/clauses.ts';

interface AnyRule {
  /** What the draft allows, the reference's value first. */
  readonly values: readonly [string, ...string[]];
  /** What it does not allow. */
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
interface OpenRule extends AnyRule {
  readonly switch: {
    readonly name: string;
    readonly ambiguity: `AMB-${string}`;
    /** The value printed in the source; if the source marks none, the reading that the ambiguity names as printed. */
    readonly published: string;
  };
}

export type Rule = SettledRule | OpenRule;
export type RuleTable = Readonly<Record<string, Rule>>;

type Allowed<R extends Rule> = R['values'][number];
type Wrong<R extends Rule> = R extends { readonly wrong: readonly (infer W)[] } ? W : never;
type SwitchOf<R extends Rule> = R extends { readonly switch: { readonly name: infer N extends string } } ? N : never;

/** One value for each rule of a table: what a machine is built from. */
export type ValuesOf<Table extends RuleTable> = { readonly [R in keyof Table]: Allowed<Table[R]> | Wrong<Table[R]> };
/** One reading for each switch of a table: what a draft says. */
export type SwitchesOf<Table extends RuleTable> = {
  readonly [R in keyof Table as SwitchOf<Table[R]>]: Allowed<Table[R]>;
};

/** The values under these switches; a rule without a switch has the reference's value, unless it is `changed`. */
export function valuesUnder<Table extends RuleTable>(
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
