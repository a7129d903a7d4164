/** The searches that take the place of a proof of a composite's claims. They have the faults and sizes that the proof would cover. */
import type { Draft } from '../../../model/composite/draft.ts';
import { allowedNames } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { faultSets } from '../../../sims/systems/composite/model-checked/fault-sets.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { countSpecialChildren } from '../../../sims/systems/composite/model-checked/small-closure.ts';
import { withBothAccesses } from '../../../sims/systems/composite/proved/faults.ts';
import type { NamedSetting } from '../compared-scenes.ts';

export type CompositeSetting = Extract<NamedSetting, { readonly act: unknown }>;

export interface SettingGroup {
  /** The sizes and faults, for the line of a claim. */
  readonly covers: string;
  readonly settings: readonly CompositeSetting[];
  /** It covers all that the group before it does, so it is tried only if that group was searched to the end. */
  readonly isWider?: boolean;
}

const childWords = (children: number): string => (children === 1 ? '1 child' : `${children} children`);

/** The faults have the names that `--allow` takes. */
function faultWords(bounds: CompositeBounds): string {
  const faults = allowedNames(bounds).join(' + ') || 'no fault';
  return bounds.logAccess === 'split' ? `${faults}, the log in three steps` : faults;
}

/** The sizes and faults of some searches, in words. */
export function scopeOf(searches: readonly Pick<CompositeSetting, 'act' | 'bounds'>[]): string {
  const sizes = [...new Set(searches.map(({ act }) => act.children.length))];
  const scopes = sizes.map((children) => {
    const ofSize = searches.filter(({ act }) => act.children.length === children).map(({ bounds }) => bounds);
    const names = [...new Set(ofSize.flatMap(allowedNames))];
    const [only = FAULT_FREE, ...others] = ofSize;
    if (others.length === 0 || names.length === 0) return `${childWords(children)} and ${faultWords(only)}`;
    return `${childWords(children)} and, in separate searches, ${names.join(', ')}`;
  });
  return scopes.join('; ');
}

function settingOf(judgedBy: 'steps' | 'closure', children: number, bounds: CompositeBounds): CompositeSetting {
  const act = plainAct(children);
  return {
    name: `${judgedBy === 'closure' ? 'Theorem 2, with ' : ''}${scopeOf([{ act, bounds }])}`,
    judgedBy,
    act,
    bounds,
  };
}

const alone = (setting: CompositeSetting): SettingGroup => ({ covers: scopeOf([setting]), settings: [setting] });

/** A message need not arrive in these searches, so they cover the loss of messages without that fault. */
export function safetyGroups(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const { refusals, rogueActs } = faults;
  return [
    ...withBothAccesses(faults, draft).map((bounds) => alone(settingOf('steps', 2, bounds))),
    ...[3, 4].map((children) =>
      alone({ ...settingOf('steps', children, { ...FAULT_FREE, refusals, rogueActs }), name: childWords(children) }),
    ),
  ];
}

/** With two children: every two of the faults, then every three, and so on up to `mostTogether`. */
export function combinedFaults(faults: CompositeBounds, mostTogether = Infinity): readonly SettingGroup[] {
  const names = allowedNames(faults);
  const sizes = names.map((_, index) => index + 1).filter((size) => size >= 2 && size <= mostTogether);
  return sizes.map((size) => ({
    covers: `2 children and any ${size} of ${names.join(', ')} together`,
    settings: faultSets(faults, size).map((bounds) => settingOf('closure', 2, bounds)),
    isWider: size > 2,
  }));
}

/** The fewest children meet all faults together. If a machine is edited, the accesses to the log are also split. */
export function closureGroups(draft: Draft, faults: CompositeBounds): readonly SettingGroup[] {
  const fewest = Math.max(1, countSpecialChildren(draft));
  const [, ...splitWithoutFaults] = withBothAccesses(FAULT_FREE, draft);
  return [
    ...splitWithoutFaults.map((bounds) => alone(settingOf('closure', 2, bounds))),
    /** A stop breaks assumption A4. */
    ...withBothAccesses({ ...faults, stops: 0 }, draft).map((bounds) => alone(settingOf('closure', fewest, bounds))),
  ];
}
