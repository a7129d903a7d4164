/**
 * Sets up one search of a composite on the generic engine, for `verify`, `compare` and the prover's counterexamples. It also writes the search's
 * setting into failure files, and reads it back for a replay. The mode `search` checks safety, and `ends` checks liveness. The property TB bounds
 * time, which no search here can check.
 *
 * `ownFaults` says whether the draft's added roles may crash or stop. `InterruptibleWork` is a generator that yields its progress, and can be interrupted.
 */

import * as z from 'zod';
import type { Draft } from '../../../model/composite/draft.ts';
import { type Parsed, parsed } from '../../../model/input.ts';
import { problemsOfZodIssues } from '../../../model/json/schema-problems.ts';
import type { Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { type Act, whyNotSimulable } from '../../composite/act.ts';
import type { GenericSystem } from '../../generic/system.ts';
import { type GenericVerificationOptions, verifyingGeneric } from '../../generic/verification.ts';
import type { InterruptibleWork } from '../../model-checker/slices.ts';
import type { VerificationOutput } from '../../model-checker/verification-result.ts';
import { allowOptionValue } from '../composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../composite/model-checked/bounds.ts';
import { compositeBounds, compositeSettingSchema, draftInSetting } from '../composite/model-checked/explorable.ts';
import { isStepProperty } from '../composite/model-checked/observer.ts';
import { storedDishonesty } from '../composite/model-checked/searchable.ts';
import { countKindsOfChildren, smallerAct } from '../composite/model-checked/small-closure.ts';
import { isLeftOut } from '../composite/required.ts';
import type { CompositeModelSetting } from './model.ts';
import { genericComposite } from './system.ts';

export interface GenericCompositeSearch extends CompositeModelSetting {
  readonly mode: 'search' | 'ends';
  /** If true, only the draft's own properties are checked. Without the monitors' state there are fewer states. */
  readonly onlyOwn: boolean;
}

export const hasOwnFaults = ({ open }: Draft): boolean =>
  Object.values({ ...open?.faults?.crash, ...open?.faults?.stop }).some((times) => times !== undefined && times > 0);

/** Keeps only those of the draft's own properties that have these ids. A violation of another one would end a search before it has checked the rest. */
export function withOwnProperties(draft: Draft, ids: readonly string[]): Draft {
  if (draft.open === undefined) return draft;
  const properties = Object.fromEntries(Object.entries(draft.open.properties).filter(([id]) => ids.includes(id)));
  return { ...draft, open: { ...draft.open, properties } };
}

/** Returns the small composites in which liveness is checked. Each has few faults, since that search keeps every edge of its graph. */
export function smallLivenessSettings(
  act: Act,
  drafts: readonly Draft[],
): readonly (Omit<CompositeModelSetting, 'mode'> & { readonly name: string })[] {
  const smallSetting = (name: string, children: number, bounds: Partial<CompositeBounds>, isOwn = false) => ({
    name,
    act: smallerAct(act, children),
    bounds: { ...FAULT_FREE, ...bounds },
    ownFaults: isOwn,
  });
  const kinds = countKindsOfChildren(drafts);
  const ofLoneChild = smallSetting('of one child, with an outage and losses', 1, {
    logOutages: 1,
    lostReplies: 'of writes',
    losses: 1,
  });
  /** A single child runs only one of several machines, and cannot be both a `firstChild` and a `lastChild`. */
  const ofEachKind = [
    smallSetting('with an outage', kinds, { logOutages: 1 }),
    smallSetting('with a lost message', kinds, { losses: 1 }),
  ];
  return [
    smallSetting('with refusals', 2, { refusals: true }),
    smallSetting('with a crash of the coordinator', 2, { coordinatorCrashes: 1 }),
    smallSetting('with a crash of a child', 2, { childCrashes: 1 }),
    ...(kinds <= 2 ? [ofLoneChild] : []),
    ...(kinds > 1 ? ofEachKind : []),
    ...(drafts.some(hasOwnFaults) ? [smallSetting("with the faults of the draft's roles", 2, {}, true)] : []),
  ];
}

const isCheckedByLivenessSearch = ({ id, kind }: Property): boolean => kind === 'liveness' && id !== 'TB';

export function monitorsOf(draft: Draft, { mode, onlyOwn }: GenericCompositeSearch): readonly Property[] {
  const judged = onlyOwn ? [] : PROPERTIES.filter(mode === 'search' ? isStepProperty : isCheckedByLivenessSearch);
  return judged.filter((each) => !isLeftOut(each, draft));
}

export function systemOfSearch(
  draft: Draft,
  search: GenericCompositeSearch,
  monitors = monitorsOf(draft, search),
): GenericSystem {
  const { act, bounds, mode, onlyOwn, ownFaults = true } = search;
  const faults = { allow: allowOptionValue(bounds), logAccess: bounds.logAccess, ...storedDishonesty(draft) };
  return genericComposite(draft, search, monitors, { composite: { act, ...faults, mode, onlyOwn, ownFaults } });
}

/** Runs the search. The result has the properties that this search checks, and no others. */
export const searching = (
  draft: Draft,
  search: GenericCompositeSearch,
  options: Omit<GenericVerificationOptions, 'liveness'>,
): InterruptibleWork<VerificationOutput> =>
  verifyingGeneric(systemOfSearch(draft, search), { ...options, liveness: search.mode === 'ends' });

const savedSchema = compositeSettingSchema.extend({
  mode: z.enum(['search', 'ends']),
  onlyOwn: z.boolean(),
  ownFaults: z.boolean(),
});

/** Makes the system of a saved failure again. `saved` is what `systemOfSearch` has put into the file's setting. */
export function systemOfSaved(draft: Draft, saved: unknown): Parsed<GenericSystem> {
  const read = savedSchema.safeParse(saved);
  if (!read.success) return { ok: false, problems: problemsOfZodIssues(read.error.issues, saved) };
  const misfit = whyNotSimulable(read.data.act, draft.switches.profile);
  if (misfit !== undefined) return { ok: false, problems: [misfit] };
  const bounds = compositeBounds(read.data);
  if (!bounds.ok) return bounds;
  return parsed(systemOfSearch(draftInSetting(draft, read.data), { ...read.data, bounds: bounds.value }));
}
