/** Chooses the searches in which two drafts of the commit protocol are compared: some for safety, some for liveness. */

import type { Draft } from '../../../model/composite/draft.ts';
import { fairnessOf } from '../../../sims/systems/composite/fairness.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { boundsOfSetting, plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { settingsFor } from '../../../sims/systems/composite/model-checked/settings.ts';
import {
  countKindsOfChildren,
  UNREACHABLE_LOG_SETTING,
} from '../../../sims/systems/composite/model-checked/small-closure.ts';
import type { CompositeSetting } from '../search/setting.ts';
import type { ComparisonOptions, Pair } from './options.ts';

/** The flag `isOpen` marks a draft file whose machines cannot be made into tables, such as one that adds roles. */
const isOnlyForGenericEngine = ({ written: file }: Draft): boolean => file?.isOpen === true;

/** If one draft needs the generic engine, the other one runs there too, so that their results can be compared. */
export const needsGenericEngine = (drafts: Pair<Draft>): boolean => drafts.some(isOnlyForGenericEngine);

/** The generic engine runs only one composite. */
export const hasOneComposite = ({ bounds }: CompositeSetting): boolean => bounds.composites === 1;

/** A `stop` is a legal order that forbids a child to post. Theorem 2 (closure) assumes that there is none (assumption A4). */
export const withoutLegalStops = (bounds: CompositeBounds): CompositeBounds => ({ ...bounds, stops: 0 });

export function compositeSettings(drafts: Pair<Draft>, options: ComparisonOptions): readonly CompositeSetting[] {
  return [...safetySettings(drafts, options), ...livenessSettings(drafts, options)];
}

/** There is one search for each kind of fault, or a single search with all the faults that the user allows. */
export function safetySettings(
  drafts: Pair<Draft>,
  { children, allowed }: ComparisonOptions,
): readonly CompositeSetting[] {
  return settingsFor(drafts, allowed).map((setting) => ({
    name: setting.name,
    judgedBy: 'steps' as const,
    act: plainAct(Math.max(children, setting.children ?? 1)),
    bounds: boundsOfSetting(setting),
  }));
}

function livenessSettings(drafts: Pair<Draft>, { allowed }: ComparisonOptions): readonly CompositeSetting[] {
  const twoChildren: CompositeSetting = {
    name: 'Theorem 2, at two children',
    judgedBy: 'closure',
    act: plainAct(2),
    bounds: allowed === undefined ? { ...FAULT_FREE, coordinatorCrashes: 1 } : withoutLegalStops(allowed),
  };
  if (allowed !== undefined || !drafts.some(letsLogIgnoreOneParty)) return [twoChildren];
  const unreachableLog: CompositeSetting = {
    name: 'Theorem 2, with a child that cannot reach the log',
    judgedBy: 'closure',
    // A draft may give its first or last child another machine, and each such machine needs a child that runs it.
    act: plainAct(countKindsOfChildren(drafts)),
    bounds: { ...FAULT_FREE, ...UNREACHABLE_LOG_SETTING.bounds },
  };
  return [twoChildren, unreachableLog];
}

/** Whether the draft's fairness allows that the log never answers one party, while it answers the others. */
const letsLogIgnoreOneParty = (draft: Draft): boolean => fairnessOf(draft).owesNoAnswer === true;
