/**
 * Checking Theorem 2 (closure) needs the full graph of states, which is too large within the usual bounds. So `finality verify`
 * checks it in a few small settings, each with few children and few faults. The theorem is claimed only for one composite whose
 * children are not stopped, so the settings have neither a second composite nor a legal stop.
 */
import type { Draft } from '../../../../model/composite/draft.ts';
import { property } from '../../../../properties/registry.ts';
import { type Act, groupOf, withChildren } from '../../../composite/act.ts';
import { type ClosureCheckResult, checkingClosure } from '../../../model-checker/liveness/closure.ts';
import type { InterruptibleWork } from '../../../model-checker/slices.ts';
import { fairnessOf } from '../fairness.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import { faultCombinations } from './fault-sets.ts';
import { searchableComposite } from './searchable.ts';

/** These faults need no budget, and all three settings allow them. */
const COMMON = { lostReplies: 'of writes', refusals: true } as const;

/** `children` is the number of children that can prepare. Only a single child is small enough for all faults at once. */
const BASE_SETTINGS: readonly { readonly children: number; readonly bounds: Partial<CompositeBounds> }[] = [
  { children: 2, bounds: { ...COMMON, coordinatorCrashes: 1 } },
  { children: 2, bounds: { ...COMMON, childCrashes: 1 } },
  { children: 1, bounds: { ...COMMON, coordinatorCrashes: 1, childCrashes: 1, logOutages: 1, losses: 1 } },
];

/** In this setting a party may fail to reach the log while others can. It matters only if the draft lets that go on for ever (`owesNoAnswer`). */
export const UNREACHABLE_LOG_SETTING = { children: 1, bounds: { unreachable: true } } as const;

const MOST_STATES = 60_000;

/** Describes the settings for a report. */
const settingsText = (children: number): string =>
  `in small composites of at most ${children} children that can prepare, with a crash, an outage, a lost message and refusals`;

export const SMALL_SETTINGS_TEXT = settingsText(2);
export const smallSettingsText = (draft: Draft, act: Act): string =>
  settingsText(Math.max(2, Math.min(countChildrenWithOwnMachine(draft) + 1, act.children.length)));

/** Shrinks an act to so many children that can prepare, and to one child of each other group. */
export function smallerAct(act: Act, preparing: number): Act {
  const left = { preparing, unprepared: 1, optional: 1 };
  const isKept = act.children.map((child) => left[groupOf(child)]-- > 0);
  return withChildren(act, (index) => isKept[index] === true);
}

/**
 * A draft file may give the first and the last child a machine of their own, as a config (`open`) or as a start in the children's table
 * (`written`). Returns how many of the two have one.
 */
export function countChildrenWithOwnMachine({ written, open }: Draft): number {
  const ownMachines = { ...open?.charts, ...written?.starts };
  return [ownMachines.firstChild, ownMachines.lastChild].filter((machine) => machine !== undefined).length;
}

/** Returns how many children it takes to run every machine that these drafts have for a child. */
export const countKindsOfChildren = (drafts: readonly Draft[]): number =>
  Math.max(...drafts.map(countChildrenWithOwnMachine)) + 1;

/**
 * Returns the settings for a draft. Outages and losses are usually tried on a single child. If children have different
 * machines, a single child runs only one of them, so each of those faults also gets a setting with one child per machine.
 */
function settingsOf(draft: Draft): typeof BASE_SETTINGS {
  const cutOff = fairnessOf(draft).owesNoAnswer === true ? [UNREACHABLE_LOG_SETTING] : [];
  const special = countChildrenWithOwnMachine(draft);
  const faultsOfSingleChild =
    special === 0 ? [] : [{ logOutages: 1 }, { losses: 1 }, ...cutOff.map(({ bounds }) => bounds)];
  const settings = [
    ...BASE_SETTINGS,
    ...cutOff,
    ...faultsOfSingleChild.map((bounds) => ({ children: special + 1, bounds })),
  ];
  return settings.filter(({ children }) => children >= special);
}

/** Returns the faults of all settings together. A proof must cover them in order to replace these searches. */
export const faultsOfSmallSettings = (draft: Draft): CompositeBounds =>
  Object.assign({ ...FAULT_FREE }, ...settingsOf(draft).map(({ bounds }) => bounds));

/** Checks Theorem 2 in each setting, up to the first that violates it. The generator yields its progress. */
export function checkingSmallSettings(
  draft: Draft,
  act: Act,
  mostStates = MOST_STATES,
): InterruptibleWork<ClosureCheckResult> {
  const settings = settingsOf(draft).map(({ children, bounds }) =>
    searchableComposite(draft, smallerAct(act, children), { ...FAULT_FREE, ...bounds }),
  );
  return checkingClosure(settings, property('T2'), Math.min(mostStates, MOST_STATES), fairnessOf(draft));
}

/**
 * This is the check after a proof of Theorem 2 has failed. The proof would have combined a lost message with every other
 * fault, and the settings do so only for a single child. So each such pair of faults is also searched with two children. If
 * one of those searches is too large, the verdict of the small settings remains.
 */
export function* checkingClosureWithoutProof(
  draft: Draft,
  act: Act,
  mostStates: number,
): InterruptibleWork<ClosureCheckResult> {
  const small = yield* checkingSmallSettings(draft, act, mostStates);
  const twoChildren = smallerAct(act, 2);
  if (small.verdict !== 'held' || twoChildren.children.length < 2) return small;
  const withLoss = faultCombinations(faultsOfSmallSettings(draft), 2).filter(({ losses }) => losses > 0);
  const settings = withLoss.map((bounds) => searchableComposite(draft, twoChildren, bounds));
  const further = yield* checkingClosure(
    settings,
    property('T2'),
    Math.min(mostStates, MOST_STATES),
    fairnessOf(draft),
  );
  return further.verdict === 'violated' ? further : small;
}
