/**
 * Runs `verify` for a draft with functions, and merges the results of several searches into one. If the draft adds only properties, the specialised
 * engine has checked the built-in ones, and the generic engine checks the new ones. A draft with roles runs on the generic engine alone: searches for
 * safety (mode `search`), small searches for liveness (mode `ends`), and seeded runs for the faults that the searches leave out.
 *
 * `written.isOpen` says that the whole draft needs the generic engine. A verdict's `excuse` is the explanation that is printed beside it.
 * `madeUpTries` enables the check for properties that are true even in random states. The property TB bounds time, which no search here can check.
 */

import type { Draft } from '../../../model/composite/draft.ts';
import type { Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { distinctRemarks, nameInId, type Remark } from '../../../properties/results/remarks/index.ts';
import { engineRemarks } from '../../../properties/results/remarks/of-models.ts';
import type { ExploredProperty } from '../../../properties/results/result.ts';
import type { Act } from '../../composite/act.ts';
import { beyondWithinWarning } from '../../generic/beyond-within.ts';
import type { TrialRunner } from '../../generic/vacuity.ts';
import { sampledFailure } from '../../model-checker/counterexamples/sampled-failure.ts';
import { type InterruptibleWork, withCountAsProgress } from '../../model-checker/slices.ts';
import type { VerificationOutput } from '../../model-checker/verification-result.ts';
import { CLOSURE_LEFT_OUT_REASON } from '../../model-checker/verification-result.ts';
import { type CompositeBounds, FAULT_FREE, namedBounds } from '../composite/model-checked/bounds.ts';
import { whyBoundsCannotExercise } from '../composite/model-checked/needed-faults.ts';
import { inSeededRuns, type SeenInRuns } from '../composite/model-checked/seeded-runs.ts';
import { SMALL_SETTINGS_TEXT } from '../composite/model-checked/small-closure.ts';
import type { VerificationOptions } from '../composite/model-checked/verification-options.ts';
import { canComeUp, isLeftOut, isRequired, whyNotClaimed } from '../composite/required.ts';
import { whyNotJudged } from '../composite/switch-support.ts';
import type { CompositeSystem } from '../composite/system.ts';
import { systemOnTables } from './on-tables/simulated.ts';
import { type GenericCompositeSearch, hasOwnFaults, searching, smallLivenessSettings } from './searches.ts';

export interface GenericDraftOptions extends VerificationOptions {
  /** If true, each kind of fault gets its own search, since the generic engine has more states for the same schedules. */
  readonly oneKindAtATime: boolean;
  readonly madeUpTries?: TrialRunner;
}

/** The number of seeded runs is divided by this, since a run with roles costs as much as several without. */
const SHARE_OF_RUNS = 4;
/** Once a property is violated, a search ends at this many states. */
const AMPLE_STATES = 100_000;

function kindsOfFault(
  draft: Draft,
  bounds: CompositeBounds,
): readonly Pick<GenericCompositeSearch, 'bounds' | 'ownFaults'>[] {
  const { coordinatorCrashes, childCrashes, logOutages, lostReplies, refusedWithoutValue } = FAULT_FREE;
  const others = { ...bounds, coordinatorCrashes, childCrashes, logOutages, lostReplies, refusedWithoutValue };
  const kinds = [
    { coordinatorCrashes: bounds.coordinatorCrashes },
    { childCrashes: bounds.childCrashes },
    { logOutages: bounds.logOutages },
    { lostReplies: bounds.lostReplies, refusedWithoutValue: bounds.refusedWithoutValue },
  ];
  return [
    ...(hasOwnFaults(draft) ? [{ bounds: others, ownFaults: true }] : []),
    ...kinds.map((kind) => ({ bounds: { ...others, ...kind }, ownFaults: false })),
  ];
}

/** Picks the verdict that decides among those of several searches. `isSometimes` means a `sometimes`, which holds if one search has reached it. */
export function verdictIn<Found extends Pick<ExploredProperty, 'verdict'>>(
  found: readonly Found[],
  isSometimes: boolean,
): Found | undefined {
  const order = isSometimes ? ['held', 'not judged', 'violated'] : ['violated', 'not judged', 'held', 'not exercised'];
  return found.toSorted((a, b) => order.indexOf(a.verdict) - order.indexOf(b.verdict))[0];
}

export const isSometimesProperty = ({ open }: Draft, { id }: Pick<Property, 'id'>): boolean =>
  open?.properties[id]?.kind === 'sometimes';

/** `specialised` is what the specialised engines have found, if the draft adds only properties. */
export function* verifyingGenericDraft(
  draft: Draft,
  act: Act,
  bounds: CompositeBounds,
  options: GenericDraftOptions,
  specialised?: VerificationOutput,
): InterruptibleWork<VerificationOutput> {
  const onlyOwn = draft.open !== undefined && draft.written?.isOpen !== true;
  const system = systemOnTables(draft);
  const judged = system.properties.slice(onlyOwn ? PROPERTIES.length : 0);
  const { closure } = options;
  const livenessCases =
    closure.kind === 'small'
      ? smallLivenessSettings(act, [draft])
      : closure.kind === 'left out'
        ? []
        : [{ act, bounds }];
  const asks = (kind: Property['kind']) => judged.some((each) => each.kind === kind && system.isRequired(each));
  const searches: readonly GenericCompositeSearch[] = [
    ...(options.oneKindAtATime ? kindsOfFault(draft, bounds) : [{ bounds }]).map(
      (each) => ({ act, ...each, mode: 'search', onlyOwn }) as const,
    ),
    ...(asks('liveness') ? livenessCases : []).map(
      (livenessCase) => ({ ...livenessCase, mode: 'ends', onlyOwn }) as const,
    ),
  ];
  const done = new Map<GenericCompositeSearch, VerificationOutput>();
  let interrupted = specialised?.interrupted === true;
  for (const search of searches) {
    const isAlreadyViolated = [...done].some(
      ([{ mode }, { result }]) =>
        mode === search.mode && result.failures.some(({ property }) => counts(system, property)),
    );
    if (isAlreadyViolated || (interrupted && done.size > 0)) continue;
    const verified = yield* searching(draft, search, {
      ...options,
      ample: AMPLE_STATES,
      refusesHiddenState: search.mode === 'search',
      madeUpTries: search.mode === 'search' ? options.madeUpTries : undefined,
      ...(interrupted && { mostStates: 0 }),
    });
    done.set(search, verified);
    interrupted ||= verified.interrupted;
  }
  const runs = interrupted ? 0 : Math.ceil(options.runs / SHARE_OF_RUNS);
  const inRuns = yield* withCountAsProgress('seeded runs', inSeededRuns(system, act, bounds, runs));
  const properties = judged.map((property): ExploredProperty => {
    const mode = property.kind === 'safety' ? 'search' : 'ends';
    const all = searches.filter((search) => search.mode === mode);
    const found = all.flatMap((search) => {
      const excuse = interrupted ? null : 'some searches were left out, as something is violated already';
      const unfinished = { property: property.id, required: true, excuse, verdict: 'not judged' } as const;
      return done.get(search)?.result.properties.filter((each) => each.property === property.id) ?? [unfinished];
    });
    return verdictOf(property, verdictIn(found, isSometimesProperty(draft, property)), inRuns, { draft, act, bounds });
  });
  const all = [...done.values()];
  const isShown = (id: string) => properties.some(({ property, verdict }) => property === id && verdict === 'violated');
  const bySearch = all
    .flatMap(({ result, traces, files }) =>
      result.failures.map((summary, index) => ({ summary, trace: traces[index], file: files[index] })),
    )
    .toSorted((a, b) => a.summary.steps - b.summary.steps);
  const byRuns = [...inRuns.violated.values()].map((run) => sampledFailure(system, run, draft));
  const found = [...bySearch, ...byRuns].filter(
    ({ summary: { property } }, index, each) =>
      isShown(property) && each.findIndex(({ summary }) => summary.property === property) === index,
  );
  const safety = [...done].flatMap(([{ mode }, { result }]) => (mode === 'search' ? [result] : []));
  const parts = [...(specialised === undefined ? [] : [specialised.result]), ...safety];
  const [{ warnings: _, remarks: _remarks, ...first }] = parts as [VerificationOutput['result']];
  const sum = (what: 'states' | 'edges' | 'changingEdges') => parts.reduce((total, each) => total + each[what], 0);
  const isOfFile = ({ name }: { readonly name: string }) =>
    Object.keys(draft.open?.roles ?? {}).some((role) => name.endsWith(` ${role}`)) ||
    name === 'within' ||
    name === 'capacity';
  return {
    result: {
      ...first,
      ...caveatsOf(
        specialised,
        [...done].flatMap(([{ mode }, verified]) => (mode === 'search' ? verified : [])),
      ),
      children: act.children.length,
      bounds: [
        ...namedBounds(bounds),
        ...(options.oneKindAtATime ? [{ name: 'kinds of these faults in one schedule', value: '1' }] : []),
        ...(safety[0]?.bounds.filter(isOfFile) ?? []),
      ],
      bounded: parts.find(({ bounded }) => bounded !== null)?.bounded ?? null,
      states: sum('states'),
      edges: sum('edges'),
      changingEdges: sum('changingEdges'),
      depth: Math.max(...parts.map(({ depth }) => depth)),
      bytes: Math.max(...parts.map(({ bytes }) => bytes)),
      properties: [...(specialised?.result.properties ?? []), ...properties],
      closure:
        specialised?.result.closure ??
        (livenessCases.length === 0 ? null : closure.kind === 'small' ? SMALL_SETTINGS_TEXT : 'within the same bounds'),
      failures: [...(specialised?.result.failures ?? []), ...found.map(({ summary }) => summary)],
    },
    traces: [...(specialised?.traces ?? []), ...found.flatMap(({ trace }) => trace ?? [])],
    files: [...(specialised?.files ?? []), ...found.flatMap(({ file }) => file ?? [])],
    interrupted: interrupted || inRuns.interrupted,
    withoutEffect: specialised?.withoutEffect,
  };
}

/** Merges the warnings. A violation beyond `within` counts if any search finds it. That a property could not fail counts only if all searches say so. */
function caveatsOf(
  specialised: VerificationOutput | undefined,
  searches: readonly VerificationOutput[],
): Pick<VerificationOutput['result'], 'warnings' | 'remarks' | 'beyondWithin'> {
  const [first] = searches;
  const isVacuityWarning = ({ id }: Remark): boolean => nameInId(id) === 'vacuous-property';
  const isInEverySearch = ({ id }: Remark): boolean =>
    searches.every(({ result }) => result.remarks?.some((each) => each.id === id));
  const shared = (first?.result.remarks ?? []).filter((each) => isVacuityWarning(each) && isInEverySearch(each));
  const others = ((specialised ?? first)?.result.remarks ?? []).filter((each) => !isVacuityWarning(each));
  const runs = searches.flatMap(({ result }) => result.beyondWithin ?? []);
  const beyondWithin = [...new Map(runs.map((run) => [run.property, run])).values()];
  const remarks = distinctRemarks([...others, ...shared, ...beyondWithin.map(beyondWithinWarning)]);
  return { ...engineRemarks(remarks), ...(beyondWithin.length > 0 && { beyondWithin }) };
}

const counts = (system: CompositeSystem, id: string): boolean =>
  system.properties.some((each) => each.id === id && system.isRequired(each));

/** Combines the searches' verdict on a property with what the seeded runs have seen. */
function verdictOf(
  property: Property,
  searched: ExploredProperty | undefined,
  { runs, exercised, violated }: SeenInRuns,
  { draft, act, bounds }: { readonly draft: Draft; readonly act: Act; readonly bounds: CompositeBounds },
): ExploredProperty {
  const { id } = property;
  const verdictWith = (verdict: ExploredProperty['verdict'], required: boolean, excuse: string | null) => ({
    property: id,
    required,
    excuse,
    verdict,
  });
  if (isLeftOut(property, draft) || !isRequired(property, draft))
    return verdictWith(searched?.verdict ?? 'not judged', false, whyNotClaimed(property, draft));
  const isSeen = exercised.includes(id);
  if (isSometimesProperty(draft, property) && isSeen && searched?.verdict !== 'held')
    return verdictWith('held', true, `in ${runs} seeded runs`);
  if (searched?.verdict === 'violated') return searched;
  if (violated.has(id)) return verdictWith('violated', true, `falls in ${runs} seeded runs`);
  if (id === 'TB' && !isSeen) return verdictWith('not judged', false, 'only seeded runs have a clock');
  if (id === 'TB') return verdictWith('held', true, `in ${runs} seeded runs`);
  if (searched === undefined) return verdictWith('not judged', false, CLOSURE_LEFT_OUT_REASON);
  const beyond = whyNotJudged('generic', draft, id);
  if (beyond !== undefined) return verdictWith('not judged', true, beyond);
  if (searched.verdict !== 'not exercised') return searched;
  if (isSeen) return verdictWith('held', true, `in ${runs} seeded runs`);
  const excuse = canComeUp(property, act)
    ? whyBoundsCannotExercise(id, bounds, act, draft)
    : 'cannot come up in so small a composite';
  return excuse === null ? searched : verdictWith('not exercised', false, excuse);
}
