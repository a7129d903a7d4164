/**
 * Theorem 2 in a few small explorations, each with one kind of fault. They are cheap enough to be done with every
 * search. Theorem 2 is claimed for one composite whose children are not stopped, so nothing else is needed here.
 */

import type { Draft } from '../../../../model/composite/draft.ts';
import { property } from '../../../../properties/registry.ts';
import { type Act, groupOf, withChildren } from '../../../composite/act.ts';
import { type Closure, checkingClosure } from '../../../model-checker/liveness/closure.ts';
import type { Slices } from '../../../model-checker/slices.ts';
import { fairnessOf } from '../fairness.ts';
import { type CompositeBounds, FAULT_FREE } from './bounds.ts';
import { faultSets } from './fault-sets.ts';
import { searchableComposite } from './searchable.ts';

const COMMON = { lostReplies: 'of writes', refusals: true } as const;

/** `children`: number of children that can prepare. */
const SCENES: readonly { readonly children: number; readonly bounds: Partial<CompositeBounds> }[] = [
  { children: 2, bounds: { ...COMMON, coordinatorCrashes: 1 } },
  { children: 2, bounds: { ...COMMON, childCrashes: 1 } },
  { children: 1, bounds: { ...COMMON, coordinatorCrashes: 1, childCrashes: 1, logOutages: 1, losses: 1 } },
];

/** A party that cannot reach the log while others can. That ends, unless the draft assumes A6 only of the log as a whole. */
export const CUT_OFF = { children: 1, bounds: { unreachable: true } } as const;

const MOST_STATES = 60_000;

/** In words, for a report. */
const scenesText = (children: number): string =>
  `in small composites of at most ${children} children that can prepare, with a crash, an outage, a lost message and refusals`;

export const SMALL_SETTINGS_TEXT = scenesText(2);
export const smallSettingsText = (draft: Draft, act: Act): string =>
  scenesText(Math.max(2, Math.min(countSpecialChildren(draft) + 1, act.children.length)));

/** The first children that can prepare, and one child of each other kind. */
export function smaller(act: Act, preparing: number): Act {
  const kept = { preparing, unprepared: 1, optional: 1 };
  const left = { ...kept };
  const isKept = act.children.map((child) => left[groupOf(child)]-- > 0);
  return withChildren(act, (index) => isKept[index] === true);
}

/** How many of the first and the last child have a machine of their own. */
export function countSpecialChildren({ written, open }: Draft): number {
  const ownMachines = { ...open?.charts, ...written?.starts };
  return [ownMachines.firstChild, ownMachines.lastChild].filter((machine) => machine !== undefined).length;
}

/** The fewest children among which each machine of a child runs. */
export const countKindsOfChildren = (drafts: readonly Draft[]): number =>
  Math.max(...drafts.map(countSpecialChildren)) + 1;

/** A lone child runs only one of several machines, so one child of each machine also meets the faults that are otherwise left to a lone child. */
function scenesOf(draft: Draft): typeof SCENES {
  const cutOff = fairnessOf(draft).owesNoAnswer === true ? [CUT_OFF] : [];
  const special = countSpecialChildren(draft);
  const loneFaults = special === 0 ? [] : [{ logOutages: 1 }, { losses: 1 }, ...cutOff.map(({ bounds }) => bounds)];
  const scenes = [...SCENES, ...cutOff, ...loneFaults.map((bounds) => ({ children: special + 1, bounds }))];
  return scenes.filter(({ children }) => children >= special);
}

/** What a proof must cover in order to replace the scenes. */
export const faultsOfSmallSettings = (draft: Draft): CompositeBounds =>
  Object.assign({ ...FAULT_FREE }, ...scenesOf(draft).map(({ bounds }) => bounds));

/** Ends with the first scene that does not close. */
export function checkingSmallSettings(draft: Draft, act: Act, mostStates = MOST_STATES): Slices<Closure> {
  const scenes = scenesOf(draft).map(({ children, bounds }) =>
    searchableComposite(draft, smaller(act, children), { ...FAULT_FREE, ...bounds }),
  );
  return checkingClosure(scenes, property('T2'), Math.min(mostStates, MOST_STATES), fairnessOf(draft));
}

/**
 * In place of a proof that has failed. That proof combines a lost message with every other fault, and the scenes do so only for a lone
 * child. A further search that is too large leaves the verdict of the scenes as it is.
 */
export function* checkingClosureWithoutProof(draft: Draft, act: Act, mostStates: number): Slices<Closure> {
  const small = yield* checkingSmallSettings(draft, act, mostStates);
  const twoChildren = smaller(act, 2);
  if (small.verdict !== 'held' || twoChildren.children.length < 2) return small;
  const withLoss = faultSets(faultsOfSmallSettings(draft), 2).filter(({ losses }) => losses > 0);
  const scenes = withLoss.map((bounds) => searchableComposite(draft, twoChildren, bounds));
  const further = yield* checkingClosure(scenes, property('T2'), Math.min(mostStates, MOST_STATES), fairnessOf(draft));
  return further.verdict === 'violated' ? further : small;
}
