/**
 * Builds and parses the built-in drafts of the delegation gate or of sagas, such as
 * `gate-reference+durable=false+M-62`. Each of the two calls `draftsOf` with its rule table and its mutations. A draft
 * is plain data: its switches, at most one mutation, and the values of the rules that follow from those.
 */
import { parseDraftNameParts, withOmission } from '../draft-name.ts';
import { type Parsed, parsed, refused } from '../input.ts';
import { OMIT_PREFIX, type OmissionInChart } from '../machine/omissions.ts';
import { type RuleTable, ruleValuesUnderSwitches, type SwitchesOf, type ValuesOf } from '../rule.ts';
import type { FamilyDraft } from './family.ts';

interface RuleMutation<Table extends RuleTable> {
  readonly id: string;
  readonly change: Partial<ValuesOf<Table>>;
  /** The switches that the mutation needs. They become part of the draft, but its name does not repeat them. */
  readonly setting?: Partial<SwitchesOf<Table>>;
}

export interface DraftOf<Table extends RuleTable, Mutation, Chart extends string = never>
  extends Omit<FamilyDraft, 'switches' | 'rules'> {
  readonly switches: SwitchesOf<Table>;
  readonly rules: ValuesOf<Table>;
  readonly mutation?: Mutation;
  /** The handler, branch or output that is left out of a chart. A draft has this or a mutation, never both. */
  readonly omission?: OmissionInChart<Chart>;
}

interface Sources<Table extends RuleTable, Mutation, Chart extends string> {
  /** The beginning of the names of the drafts, such as `gate-`. */
  readonly prefix: string;
  /** The name of the family in messages, as in "a draft of sagas". */
  readonly of: string;
  readonly rules: Table;
  readonly mutations: readonly Mutation[];
  /** The values that the draft `published` gives to rules without a switch, because the source prints them so. */
  readonly printed?: Partial<ValuesOf<Table>>;
  /** Finds the handler, branch or output that `+omit=name` leaves out of a chart. Absent if the family's drafts cannot omit any. */
  readonly leftOut?: (rules: ValuesOf<Table>, name: string) => Parsed<OmissionInChart<Chart>>;
}

export function draftsOf<Table extends RuleTable, Mutation extends RuleMutation<Table>, Chart extends string = never>(
  sources: Sources<Table, Mutation, Chart>,
) {
  type Draft = DraftOf<Table, Mutation, Chart>;
  const { prefix, of, rules: table, mutations, printed, leftOut } = sources;
  const [reference, published] = [`${prefix}reference`, `${prefix}published`];
  const switchesOfTable = Object.values(table).flatMap((rule) =>
    'switch' in rule ? [{ ...rule.switch, values: rule.values }] : [],
  );

  /** `chosen` holds the switches that the name of the draft sets. */
  const build = (base: string, chosen: Readonly<Record<string, string>>, mutation?: Mutation): Draft => {
    const ofBase = Object.fromEntries(
      switchesOfTable.map((each) => [each.name, base === published ? each.published : each.values[0]]),
    );
    const changed = switchesOfTable.flatMap(({ name }) =>
      (chosen[name] ?? ofBase[name]) === ofBase[name] ? [] : `${name}=${chosen[name]}`,
    );
    const switches = { ...ofBase, ...chosen, ...mutation?.setting } as SwitchesOf<Table>;
    const rules = ruleValuesUnderSwitches(table, switches, {
      ...(base === published ? printed : {}),
      ...mutation?.change,
    } as Partial<ValuesOf<Table>>);
    const name = [base, ...changed, ...(mutation ? [mutation.id] : [])].join('+');
    return { name, base, switches, ...(mutation && { mutation }), rules };
  };
  const valuesOf = (name: string): Parsed<readonly string[]> => {
    const found = switchesOfTable.find((each) => each.name === name);
    if (found !== undefined) return parsed(found.values);
    return refused(
      name,
      `no switch "${name}" of ${of}`,
      `use one of ${switchesOfTable.map((each) => each.name).join(', ')}`,
    );
  };
  const mutationOf = (id: string): Parsed<Mutation> => {
    const found = mutations.find((each) => each.id === id);
    if (found !== undefined) return parsed(found);
    return refused(id, `no mutation "${id}" of ${of}`, `use one of ${mutations.map((each) => each.id).join(', ')}`);
  };
  const parse = (text: string): Parsed<Draft> => {
    const [base = '', ...parts] = text.split('+');
    if (base !== reference && base !== published)
      return refused(
        text,
        `"${base}" is no draft of ${of}`,
        `start with "${reference}" or "${published}", or name a file`,
      );
    const read = parseDraftNameParts(parts, { valuesOf, mutationOf });
    if (!read.ok) return read;
    const { switches: chosen, mutation, omitted } = read.value;
    const draft = build(base, chosen, mutation);
    if (omitted === undefined) return parsed(draft);
    if (leftOut !== undefined) return withOmission(draft, leftOut(draft.rules, omitted));
    return refused(
      `${OMIT_PREFIX}${omitted}`,
      `no piece can be left out of the charts of ${of}`,
      'change the chart in a draft file',
    );
  };
  /** Returns the draft without its mutation. The switches that the mutation needs are kept. */
  const withoutMutation = ({ base, switches }: Draft): Draft => build(base, switches);
  return { ...sources, parse, withoutMutation, reference: build(reference, {}) };
}
