/**
 * Plans `verify`, `prove` and `replay` for a composite: it reads the draft and the options, and chooses the engine. A draft with added roles (`isOpen`) runs
 * only on the generic engine. A draft with added properties (`open`) runs on both. `test` is the normal form that a policy stores, and `focus` names the
 * unusual faults that a change handles.
 */

import { baselineDraftOf } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { faultsOfTransition } from '../../model/composite/faults-of-change.ts';
import { parseJoinRule } from '../../model/composite/join-rule.ts';
import { type TablesFile, tablesFileOf } from '../../model/composite/tables-file.ts';
import { type Parsed, parsed } from '../../model/input.ts';
import { problemsOfZodIssues } from '../../model/json/schema-problems.ts';
import { MachineRefused } from '../../model/machine/machine-refused.ts';
import type { OutlineChange } from '../../model/machine/outline-changes.ts';
import { PROPERTIES } from '../../properties/registry.ts';
import { classified } from '../../reports/policy/plan-members.ts';
import { type Act, groupOf, whyNotSimulable } from '../../sims/composite/act.ts';
import type { SavedPath } from '../../sims/model-checker/explorer/saved-path.ts';
import type { ClosureScope } from '../../sims/model-checker/liveness/closure.ts';
import type { SearchSizeLimits, VerificationOutput } from '../../sims/model-checker/verification-result.ts';
import type { System } from '../../sims/system.ts';
import { allowedFaultNames } from '../../sims/systems/composite/model-checked/allow-option.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';
import {
  compositeBounds,
  compositeExplorable,
  compositeSettingSchema,
  draftInSetting,
} from '../../sims/systems/composite/model-checked/explorable.ts';
import { plainAct } from '../../sims/systems/composite/model-checked/searchable.ts';
import {
  defaultFaults,
  faultNames,
  faultsText,
  withEveryBudgetSetTo,
  withFaults,
  withSplitAccessIfNeeded,
} from '../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../sims/systems/composite/proved/provable.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { draftForProof, provableWithRoles } from '../../sims/systems/open-composite/provable.ts';
import { verifyingGenericDraft } from '../../sims/systems/open-composite/verification.ts';
import { writtenHandlersOf } from '../authors/comparison/generic/written-handlers.ts';
import type { StopAndProgressCallbacks } from '../authors/judge/plan.ts';
import { type CompositeChange, verificationOfComposite } from '../authors/verification/composite.ts';
import { verifyWithEnginePlan } from '../authors/verification/one-engine.ts';
import { normalFormOfDraft } from '../fingerprints/system-form.ts';
import { usageError } from '../input-error.ts';
import { compositeFrom } from '../inputs/composite-file.ts';
import { choiceFrom, draftFrom, draftWithProfile, integerFrom } from '../inputs/documents.ts';
import { changeOf, compositeChange, unusualFaultsOfChange } from '../inputs/drafts/draft-change.ts';
import { FILE_DETAILS_BY_DRAFT } from '../inputs/drafts/file-details.ts';
import { STRICT_EXAMPLE_PATH } from '../inputs/examples.ts';
import { boundsFrom, exploredAct, refuseUnknownFaults, refuseWithTwoComposites } from '../inputs/exploration.ts';
import { type ResolvedInputs, refuseOptionsWithoutEffect } from '../library/given.ts';
import type { ProveOptions } from '../library/prove-options.ts';
import { mostGraphStatesOf, ORDERS, VERIFY_DEFAULTS, type VerifySettings } from '../library/verify-options.ts';
import { notice, withoutNotices } from '../notices.ts';
import { someSucceedsWithinTimeout } from './bounded-tries.ts';
import { genericReplayModel } from './generic-replay.ts';
import {
  isOfGenericEngine,
  type PathReplayModel,
  type PreparedProof,
  type PreparedVerification,
  refusedAsOtherKindOfModel,
  type Searches,
} from './searches.ts';

export const COMPOSITE_SEARCHES: Searches = {
  verifier(_asked, options) {
    refuseOptionsWithoutEffect(options, 'a composite', (option) => option === 'deadlock');
    const reported = (verified: VerificationOutput): VerificationOutput => {
      if (verified.withoutEffect !== undefined) notice(`note: ${verified.withoutEffect}`);
      return verified;
    };
    return (settings, limits) => {
      const mostGraphStates = mostGraphStatesOf(options, limits.mostStates);
      return {
        ...compositeSearch(settings, { ...limits, mostGraphStates }, options.allow !== undefined),
        reported,
      };
    };
  },
  proof: compositeProof,
  replayModelOf: (saved, system) => (isOfGenericEngine(saved) ? genericReplayModel : compositeWalkable)(saved, system),
};

/** The draft that this one changes, and the unusual faults that the change handles. Undefined if no transition differs. */
function changeFromBaseline(draft: Draft): { readonly baseline: Draft; readonly focus: readonly string[] } | undefined {
  const baseline = baselineDraftOf(draft);
  if (baseline === undefined) return undefined;
  const change = compositeChange([baseline, draft]);
  return change.transitions.length === 0
    ? undefined
    : { baseline, focus: unusualFaultsOfChange([baseline, draft], change) };
}

const missingFaultsIn = (draft: Draft, sets: readonly CompositeBounds[]) => (transition: OutlineChange) =>
  faultsOfTransition(draft, transition).filter((fault) => !sets.flatMap(allowedFaultNames).includes(fault));

function compositeSearch(
  options: VerifySettings,
  { mostStates, mostBytes, mostGraphStates }: SearchSizeLimits & { readonly mostGraphStates: number },
  hasChosenFaults: boolean,
): PreparedVerification {
  refuseUnknownFaults(options.allow);
  const asked = draftFrom(options.draft, options.inline.definition);
  const isOpen = asked.written?.isOpen === true;
  /** Roles multiply the states, and the example has three children. */
  const sized = isOpen && options.file === STRICT_EXAMPLE_PATH ? { children: 2, ...options } : options;
  const { act, draft } = exploredAct(options.file, asked, sized);
  const ofBaseline = hasChosenFaults ? undefined : changeFromBaseline(asked);
  // A draft with roles gets no proofs here, so the search itself gets the faults of the change.
  const bounds = withFaults(boundsFrom(options, draft), isOpen ? (ofBaseline?.focus ?? []) : []);
  const settings = {
    order: ORDERS[choiceFrom('--order', options.order, ['steps', 'registry', 'depth'])],
    symmetry: options.symmetry,
    deadMessages: options.deadMessages,
    packed: options.packing,
    mostStates,
    mostGraphStates,
    closure: closureFrom(options, bounds.composites),
    runs: integerFrom('--runs', options.runs, 0, 1_000_000),
    mostBytes,
    ...(options.proofs === false && { searchAlone: true as const }),
  };
  const plan = classified('verification', { draft: draft.name, act, bounds, settings });
  const test = normalFormOfDraft(draft, act);
  const unchecked = draft.written?.unchecked;
  const model = modelWords(options.file, act);
  const file = FILE_DETAILS_BY_DRAFT.get(draft) ?? FILE_DETAILS_BY_DRAFT.get(asked);
  const baselineOf = ({ baseline }: NonNullable<typeof ofBaseline>) =>
    withoutNotices(() => draftWithProfile(baseline, draft.switches.profile));
  const isSearchedAlone = options.proofs === false;
  const change: CompositeChange = {
    ...changeOf(draft, options, hasChosenFaults || isSearchedAlone),
    missingFaultsOf: missingFaultsIn(draft, [bounds]),
    beyondBounds:
      ofBaseline === undefined || isSearchedAlone ? undefined : { ...ofBaseline, baseline: baselineOf(ofBaseline) },
  };
  const specialised = (control: StopAndProgressCallbacks) =>
    verificationOfComposite(draft, { act, bounds, options: settings }, control, change);
  if (draft.open === undefined) return { plan, test, model, unchecked, file, verify: specialised };
  if (bounds.composites === 2 || options.without !== undefined)
    throw usageError('a draft with roles or properties of its own takes neither --composites 2 nor --without');
  const oneKindAtATime = isOpen && options.allow === VERIFY_DEFAULTS.allow;
  async function verify(control: StopAndProgressCallbacks): Promise<VerificationOutput> {
    const found = isOpen ? undefined : await specialised(control);
    const search = (each: Draft) =>
      verifyingGenericDraft(
        each,
        act,
        bounds,
        { ...settings, oneKindAtATime, madeUpTries: someSucceedsWithinTimeout },
        found,
      );
    const properties = [...PROPERTIES, ...Object.keys(draft.open?.properties ?? {}).map((id) => ({ id }))];
    // Otherwise the specialised engines have tracked the written transitions.
    const ofRoles = isOpen ? { ...change, written: writtenHandlersOf(draft) } : undefined;
    return verifyWithEnginePlan(draft, { properties, search, change: ofRoles }, control);
  }
  return { plan, test, model, unchecked, file, verify };
}

function modelWords(file: string, { compositeId, children }: Act): string {
  const document = file === STRICT_EXAMPLE_PATH ? 'the built-in example' : `the composite ${compositeId}`;
  const names = children.map(({ child }) => child);
  if (names.length === 1) return `${document}, with the child ${names[0]}`;
  return `${document}, with the children ${names.slice(0, -1).join(', ')} and ${names.at(-1)}`;
}

function closureFrom({ liveness, closure, without }: VerifySettings, composites: number): ClosureScope {
  const isWithinBounds = liveness === true || without !== undefined;
  if (isWithinBounds && composites === 2) refuseWithTwoComposites('--liveness');
  if (isWithinBounds && !closure)
    throw usageError('--no-closure beside --liveness or --without: leave one of them out');
  if (!isWithinBounds) return { kind: closure ? 'small' : 'left out' };
  const dropped = without === undefined ? [] : without.split(',').map((each) => each.trim());
  const unknown = dropped.find((each) => !['A5', 'A6', 'A7'].includes(each));
  if (unknown !== undefined)
    throw usageError(`--without ${without}: ${unknown} is none of A5, A6, A7 (--allow stop drops A4)`);
  // A5 to A7 are the assumptions of fairness under which Theorem 2 claims closure.
  const fairness = { A5: !dropped.includes('A5'), A6: !dropped.includes('A6'), A7: !dropped.includes('A7') };
  return { kind: 'within the bounds', fairness };
}

function compositeProof({ file, draft: name, inline }: ResolvedInputs, options: ProveOptions): PreparedProof {
  const read = draftFrom(name, inline.definition);
  const { act, draft } =
    options.document === undefined
      ? { act: plainAct(1), draft: read }
      : compositeFrom(file, read, { ...options, inline });
  const { allow } = options;
  const logAccess =
    options.logAccess === undefined ? undefined : choiceFrom('--log-access', options.logAccess, ['atomic', 'split']);
  if (/=([2-9]|1\d)/.test(allow ?? ''))
    notice(`note: --allow ${allow}: in a proof each fault may occur any number of times`);
  const allowed = (names: string): readonly CompositeBounds[] => {
    // The prover reads a budget of 1 as any number of faults of that kind.
    const bounds = withEveryBudgetSetTo(
      boundsFrom({ allow: names, composites: 1, logAccess: logAccess ?? 'atomic' }, draft),
      1,
    );
    return logAccess === undefined ? withSplitAccessIfNeeded(bounds, draft) : [bounds];
  };
  const faults = allow === undefined ? defaultFaults(draft, logAccess) : allowed(allow);
  const isOpen = draft.written?.isOpen === true;
  const focus = allow === undefined ? changeFromBaseline(read)?.focus : [];
  function tables(): TablesFile {
    const tabled = isOpen ? draftForProof(draft) : draft;
    if (tabled instanceof MachineRefused) throw usageError(`--tables: ${tabled.message}`, 'Leave the option out.');
    return tablesFileOf(tabled, {
      // A composite's `joinRule` says which children must prepare before it can commit.
      joinRule: parseJoinRule(act.joinRule) ?? { kind: 'ALL_REQUIRED' },
      hasUnpreparedChild: act.children.some((child) => groupOf(child) === 'unprepared'),
      hasRoles: Object.keys(draft.open?.roles ?? {}).length > 0,
    });
  }
  return {
    test: normalFormOfDraft(draft, options.document === undefined ? undefined : act),
    file: FILE_DETAILS_BY_DRAFT.get(draft) ?? FILE_DETAILS_BY_DRAFT.get(read),
    provable: (isOpen ? provableWithRoles : provableComposite)(draft, act, faults, focus),
    change: {
      ...changeOf(draft, options, allow !== undefined),
      ...(isOpen && { written: writtenHandlersOf(draft) }),
      missingFaultsOf: missingFaultsIn(draft, faults),
    },
    tables,
    faults: faults.flatMap((bounds, index) => (index === 0 ? faultNames(bounds) : [faultsText(bounds)])),
  };
}

function compositeWalkable({ setting }: SavedPath, system: System): Parsed<PathReplayModel> {
  if (!(system instanceof CompositeSystem)) return refusedAsOtherKindOfModel(system);
  const read = compositeSettingSchema.safeParse(setting);
  if (!read.success) return { ok: false, problems: problemsOfZodIssues(read.error.issues, setting) };
  const misfit = whyNotSimulable(read.data.act, system.draft.switches.profile);
  if (misfit !== undefined) return { ok: false, problems: [misfit] };
  const bounds = compositeBounds(read.data);
  const draft = draftInSetting(system.draft, read.data);
  return bounds.ok
    ? parsed({ explorable: compositeExplorable(draft, read.data.act, bounds.value, read.data) })
    : bounds;
}
