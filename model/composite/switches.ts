/**
 * Collects the switches of all three models. A switch selects one reading of an ambiguous passage of a source, as in
 * `reference+late_prepare=accept`. Most switches are rules of a machine, and come from the rule tables. The few that
 * change no machine are defined here.
 */
import { DELEGATION_RULES } from '../delegation/rules.ts';
import type { Rule, RuleTable, SwitchesOf } from '../rule.ts';
import { SAGA_RULES } from '../saga/rules.ts';
import { RULES } from './rules.ts';

interface SwitchDefinition<Value extends string = string> {
  /** The readings, with that of the draft `reference` first. */
  readonly values: readonly [Value, ...Value[]];
  /** The literal reading, which the draft `published` takes. */
  readonly published: string;
  /** The id of the passage in `model/registry/`. */
  readonly ambiguity: string;
  readonly domain: 'composite' | 'gate' | 'saga';
  /**
   * Who follows the switch: a machine, only the properties (`judgement`), or only the lint of documents. A switch that
   * nothing reads yet is refused on the command line, so that it is not accepted without effect.
   */
  readonly readBy: Rule['readBy'] | 'lint' | 'nothing yet';
  readonly about: string;
}

/** Switches that change no machine. */
const WITHOUT_MACHINE = {
  /**
   * Theorem 2 says that every composite ends. It needs an assumption that the source lacks, which we call A7: some
   * party will write a decision.
   */
  A7: {
    values: ['on', 'off'],
    published: 'off',
    ambiguity: 'AMB-07',
    domain: 'composite',
    readBy: 'judgement',
    about: 'whether Theorem 2 assumes that a party decides or prepares',
  },
  /** Whether a composite with the join rule ALL_THEN_OPTIONAL may claim atomicity for its required children. */
  ato_claim: {
    values: ['none', 'required_set'],
    published: 'required_set',
    ambiguity: 'AMB-10',
    domain: 'composite',
    readBy: 'lint',
    about: 'claim of ALL_THEN_OPTIONAL',
  },
  /** Whether a composite under the strict profile must have a composite handle (EH_C). */
  ehc_required: {
    values: ['strict_only', 'never'],
    published: 'never',
    ambiguity: 'AMB-15',
    domain: 'composite',
    readBy: 'lint',
    about: 'whether EH_C must exist',
  },
  /** The source's assumption A6 is that the log becomes reachable in the end: for each party, or only for some. */
  A6_scope: {
    values: ['per_party', 'global'],
    published: 'global',
    ambiguity: 'AMB-19',
    domain: 'composite',
    readBy: 'judgement',
    about: 'who must reach the log again',
  },
  /**
   * Effect is the source's predicate for a composite that has succeeded. As `printed`, it holds once the required
   * children have posted. `strengthened` also demands a recorded COMMIT, and that nothing else has posted.
   */
  effect_def: {
    values: ['strengthened', 'printed'],
    published: 'printed',
    ambiguity: 'AMB-29',
    domain: 'composite',
    readBy: 'judgement',
    about: 'whether Effect excludes extra effects',
  },
} as const satisfies Readonly<Record<string, SwitchDefinition>>;

export type Switches = SwitchesOf<typeof RULES> &
  SwitchesOf<typeof DELEGATION_RULES> &
  SwitchesOf<typeof SAGA_RULES> & {
    readonly [N in keyof typeof WITHOUT_MACHINE]: (typeof WITHOUT_MACHINE)[N]['values'][number];
  };
export type SwitchName = keyof Switches;
export type CompositeSwitchName = keyof SwitchesOf<typeof RULES> | keyof typeof WITHOUT_MACHINE;
export type SwitchValue<N extends SwitchName> = Switches[N];

const switchesIn = (table: RuleTable, domain: SwitchDefinition['domain']): readonly [string, SwitchDefinition][] =>
  Object.values(table).flatMap((rule): readonly [string, SwitchDefinition][] => {
    if (!('switch' in rule)) return [];
    const { name, published, ambiguity } = rule.switch;
    return [[name, { values: rule.values, published, ambiguity, domain, readBy: rule.readBy, about: rule.about }]];
  });

/** All switches, sorted by the ids of their ambiguities. The name of a draft lists its switches in this order. */
export const SWITCHES = Object.fromEntries(
  [
    ...switchesIn(RULES, 'composite'),
    ...switchesIn(DELEGATION_RULES, 'gate'),
    ...switchesIn(SAGA_RULES, 'saga'),
    ...Object.entries(WITHOUT_MACHINE),
  ].toSorted(([, a], [, b]) => (a.ambiguity < b.ambiguity ? -1 : Number(a.ambiguity > b.ambiguity))),
) as { readonly [N in SwitchName]: SwitchDefinition<SwitchValue<N>> };

export const SWITCH_NAMES = Object.keys(SWITCHES) as readonly SwitchName[];

export function isSwitchName(name: string): name is SwitchName {
  return Object.hasOwn(SWITCHES, name);
}

/** Gives every switch the value that `choose` selects from its definition. */
function pick(choose: (definition: SwitchDefinition) => string): Switches {
  return Object.fromEntries(SWITCH_NAMES.map((name) => [name, choose(SWITCHES[name])])) as unknown as Switches;
}

export const REFERENCE_SWITCHES: Switches = pick((definition) => definition.values[0]);
export const PUBLISHED_SWITCHES: Switches = pick((definition) => definition.published);
