/**
 * Every switch: the readings that an ambiguity allows, the reference's first. Most are rules of a
 * machine and have their row there; the rest stand here. `readBy` says who reads a switch today: one that nothing reads yet
 * is refused on the command line instead of being accepted without effect.
 */
import { DELEGATION_RULES } from '../delegation/rules.ts';
import type { Rule, RuleTable, SwitchesOf } from '../rule.ts';
import { SAGA_RULES } from '../saga/rules.ts';
import { RULES } from './rules.ts';

interface SwitchDefinition<Value extends string = string> {
  readonly values: readonly [Value, ...Value[]];
  readonly published: string;
  readonly ambiguity: string;
  readonly domain: 'composite' | 'gate' | 'saga';
  readonly readBy: Rule['readBy'] | 'lint' | 'nothing yet';
  readonly about: string;
}

/** Switches that change no machine. */
const WITHOUT_MACHINE = {
  A7: {
    values: ['on', 'off'],
    published: 'off',
    ambiguity: 'AMB-07',
    domain: 'composite',
    readBy: 'judgement',
    about: 'whether Theorem 2 assumes that a party decides or prepares',
  },
  ato_claim: {
    values: ['none', 'required_set'],
    published: 'required_set',
    ambiguity: 'AMB-10',
    domain: 'composite',
    readBy: 'lint',
    about: 'claim of ALL_THEN_OPTIONAL',
  },
  ehc_required: {
    values: ['strict_only', 'never'],
    published: 'never',
    ambiguity: 'AMB-15',
    domain: 'composite',
    readBy: 'lint',
    about: 'whether EH_C must exist',
  },
  A6_scope: {
    values: ['per_party', 'global'],
    published: 'global',
    ambiguity: 'AMB-19',
    domain: 'composite',
    readBy: 'judgement',
    about: 'who must reach the log again',
  },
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

/** In the order of their ambiguities, which is also the order in a draft's name. */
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

function pick(choose: (definition: SwitchDefinition) => string): Switches {
  return Object.fromEntries(SWITCH_NAMES.map((name) => [name, choose(SWITCHES[name])])) as unknown as Switches;
}

export const REFERENCE_SWITCHES: Switches = pick((definition) => definition.values[0]);
export const PUBLISHED_SWITCHES: Switches = pick((definition) => definition.published);
