/**
 * A proof covers any number of children and faults. If the prover fails on a claim of a composite, the searches that
 * this file lists take its place. They have more children, and combine more faults, than the first searches. Each group
 * also says in words what it covers, since the report must state the scope of a claim that has only passed.
 *
 * In the bounds, `stops` counts the legal stops, `rogueActs` the lies of a dishonest coordinator, and `losses` the lost messages. A *special* child is a first
 * or last child with a machine of its own.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import { allowedFaultNames } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { faultCombinations } from '../../../sims/systems/composite/model-checked/fault-sets.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { countChildrenWithOwnMachine } from '../../../sims/systems/composite/model-checked/small-closure.ts';
import { faultPairsWith, withSplitAccessIfNeeded } from '../../../sims/systems/composite/proved/faults.ts';
import { actWithEveryKindOfChild } from '../../../sims/systems/composite/proved/problems.ts';
import { searchesFor } from '../../../sims/systems/composite/proved/searches.ts';
import { withoutLegalStops } from '../comparison/composite-settings.ts';
import type { CompositeSetting } from '../search/setting.ts';

export interface SettingGroup {
  /** The sizes and faults, for the line of a claim. */
  readonly covers: string;
  readonly settings: readonly CompositeSetting[];
  /** It covers all that the group before it does, so it is tried only if that group was searched to the end. */
  readonly isWider?: boolean;
  /** Its searches are few, and end within the default of `--max-states`. So they get all of that limit, and not a share. */
  readonly hasWholeLimit?: boolean;
}

const MOST_CHILDREN = 4;

const childWords = (children: number): string => (children === 1 ? '1 child' : `${children} children`);

/** The faults have the names that `--allow` takes. A `split` access has three steps: request, effect and response. */
function faultWords(bounds: CompositeBounds): string {
  const faults = allowedFaultNames(bounds).join(' + ') || 'no fault';
  return bounds.logAccess === 'split' ? `${faults}, the log in three steps` : faults;
}

/** The sizes and faults of some searches, in words. */
export function searchScopeText(searches: readonly Pick<CompositeSetting, 'act' | 'bounds'>[]): string {
  const sizes = [...new Set(searches.map(({ act }) => act.children.length))];
  const scopes = sizes.map((children) => {
    const ofSize = searches.filter(({ act }) => act.children.length === children).map(({ bounds }) => bounds);
    const names = [...new Set(ofSize.flatMap(allowedFaultNames))];
    const [only = FAULT_FREE, ...others] = ofSize;
    if (others.length === 0 || names.length === 0) return `${childWords(children)} and ${faultWords(only)}`;
    return `${childWords(children)} and, in separate searches, ${names.join(', ')}`;
  });
  return scopes.join('; ');
}

function settingOf(judgedBy: 'steps' | 'closure', children: number, bounds: CompositeBounds): CompositeSetting {
  const act = plainAct(children);
  return {
    name: `${judgedBy === 'closure' ? 'Theorem 2, with ' : ''}${searchScopeText([{ act, bounds }])}`,
    judgedBy,
    act,
    bounds,
  };
}

const alone = (setting: CompositeSetting): SettingGroup => ({
  covers: searchScopeText([setting]),
  settings: [setting],
});

/**
 * Returns the searches with the faults that the change concerns. `focus` has the unusual faults that a changed transition handles. A liveness search fits in
 * memory only with the fewest children.
 */
export function groupsForFaultsOfChange(
  draft: Draft,
  focus: readonly string[],
  { rogueActs }: CompositeBounds,
): readonly SettingGroup[] {
  if (focus.length === 0) return [];
  const pairs = faultPairsWith(focus).map((pair) => ({ ...pair, rogueActs }));
  const groupOf = (judgedBy: 'steps' | 'closure', children: number, all: readonly CompositeBounds[]): SettingGroup => ({
    covers: `${childWords(children)} and ${focus.join(' or ')} twice, beside one other fault`,
    settings: all.map((bounds) => settingOf(judgedBy, children, bounds)),
  });
  return [
    groupOf('steps', 2, pairs),
    groupOf(
      'closure',
      Math.max(1, countChildrenWithOwnMachine(draft)),
      pairs.filter(({ stops }) => stops === 0),
    ),
  ];
}

/**
 * Two children meet all the faults. Three and four children meet few faults: refusals to prepare, and the lies of a dishonest
 * coordinator (`rogueActs`). A message need not arrive in a search for safety, so lost messages need no fault here.
 */
export function safetyGroups(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const { refusals, rogueActs, logOutages } = faults;
  // A lie may mislead one child by way of another one, while a third child posts.
  const ofThree = alone(settingOf('steps', 3, { ...FAULT_FREE, rogueActs: 1, logOutages: 1 }));
  return [
    ...(rogueActs > 0 && logOutages > 0 ? [{ ...ofThree, hasWholeLimit: true }] : []),
    ...withSplitAccessIfNeeded(faults, draft).map((bounds) => alone(settingOf('steps', 2, bounds))),
    ...[3, MOST_CHILDREN].map((children) =>
      alone({ ...settingOf('steps', children, { ...FAULT_FREE, refusals, rogueActs }), name: childWords(children) }),
    ),
  ];
}

/**
 * Checks liveness with two children, under every two of the faults, then every three, and so on.
 */
export function groupsOfCombinedFaults(faults: CompositeBounds): readonly SettingGroup[] {
  const names = allowedFaultNames(faults);
  const sizes = names.map((_, index) => index + 1).filter((size) => size >= 2);
  return sizes.map((size) => ({
    covers: `2 children and any ${size} of ${names.join(', ')} together`,
    settings: faultCombinations(faults, size).map((bounds) => settingOf('closure', 2, bounds)),
    isWider: size > 2,
  }));
}

/**
 * Checks liveness under all faults together, which is feasible only with very few children. A draft may give its first
 * or last child a special machine, and each such machine needs a child that runs it.
 */
export function closureGroups(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const fewestChildren = Math.max(1, countChildrenWithOwnMachine(draft));
  // The first searches have covered two children with atomic accesses, so only split accesses are new.
  const splitWithoutFaults = withSplitAccessIfNeeded(FAULT_FREE, draft).filter(
    ({ logAccess }) => logAccess === 'split',
  );
  const allFaults = withSplitAccessIfNeeded(withoutLegalStops(faults), draft);
  return [
    ...splitWithoutFaults.map((bounds) => alone(settingOf('closure', 2, bounds))),
    ...allFaults.map((bounds) => alone(settingOf('closure', fewestChildren, bounds))),
  ];
}

/**
 * With all faults, a search of liveness has room for only one child. If the first or the last child has a machine of
 * its own, each kind of child therefore gets a search in which the other children never hear of the composite.
 */
export function groupsByKindOfChild(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const children = countChildrenWithOwnMachine(draft) + 1;
  if (children === 1 || faults.losses === 0) return [];
  const bounds = { ...withoutLegalStops(faults), losses: Math.max(faults.losses, children - 1) };
  const settings = Array.from({ length: children }, (_, onlyActingChild): CompositeSetting => {
    const setting = settingOf('closure', children, bounds);
    return { ...setting, name: `${setting.name}; only child ${onlyActingChild + 1} acts`, onlyActingChild };
  });
  return [
    {
      covers: `${childWords(children)}, of which one at a time acts, and ${faultWords(bounds)}`,
      settings,
      hasWholeLimit: true,
    },
  ];
}

/** The searches in which `finality prove` looks for a counterexample to what it cannot prove, the smallest first. */
export function refutationSettings(
  draft: Draft,
  faults: readonly CompositeBounds[],
  focus: readonly string[] = [],
): readonly CompositeSetting[] {
  return searchesFor(draft, actWithEveryKindOfChild(plainAct(1)), faults, focus)
    .flat()
    .flatMap(({ act, bounds, fairness }): readonly CompositeSetting[] => {
      const optional = act.children.some(({ required }) => !required) ? '; the last child is optional' : '';
      const name = `${searchScopeText([{ act, bounds }])}${optional}`;
      const safety = { name, judgedBy: 'steps', act, bounds } as const;
      return fairness === undefined
        ? [safety]
        : [safety, { ...safety, name: `Theorem 2, with ${name}`, judgedBy: 'closure' }];
    });
}

/** Those searches of the prover that go beyond the other groups: they have an optional child, many children, or a fault several times. */
export function refutationGroups(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const settings = refutationSettings(draft, [faults]);
  const repeatsFault = ({ rogueActs: _, composites: __, ...others }: CompositeBounds): boolean =>
    Object.values(others).some((limit) => typeof limit === 'number' && limit > 1);
  const groups = [
    ['an optional child', settings.filter(({ act }) => act.children.some(({ required }) => !required))],
    [
      'as many children as a fold counts, and one more',
      settings.filter(({ act }) => act.children.length > MOST_CHILDREN),
    ],
    ['2 children and one kind of fault several times', settings.filter(({ bounds }) => repeatsFault(bounds))],
  ] as const;
  return groups.flatMap(([covers, own]) => (own.length === 0 ? [] : [{ covers, settings: own }]));
}

/** A property that must hold under every fault gets a search for each two kinds of faults. */
export function groupOfFaultPairs(faults: CompositeBounds): SettingGroup {
  const settings = faultCombinations(faults, 2).map((bounds) => settingOf('steps', 2, bounds));
  return { covers: '2 children and any two kinds of faults', settings };
}
