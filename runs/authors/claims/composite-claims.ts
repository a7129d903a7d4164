/**
 * Plans how the claims of the commit protocol are checked. Theorem 1 is claimed twice, and each kind of coordinator has its checks:
 *
 * | Coordinator | First | Then |
 * | --- | --- | --- |
 * | honest | seeded runs, and a search for each kind of fault | a proof under the usual faults and those of the change, or else larger searches |
 * | dishonest | searches with one or two lies | the same |
 *
 * The larger searches for liveness take longest, so they come after both rows. If a written transition has not run in the scope of any answer after that,
 * the claims are proved or searched again with all faults. The draft's own properties are claims too (`own-claims.ts`).
 */

import { withDishonestCoordinator } from '../../../model/composite/dishonest.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import { withTables } from '../../../model/composite/tables-for-proof.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { isPropertyId, property } from '../../../properties/registry.ts';
import { BASELINE, CHANGED, type ComparedSide } from '../../../properties/results/result.ts';
import { CLAIMS_AS_SEVERE_AS_SPLIT, COMPOSITE_THEOREMS, type Theorem } from '../../../properties/theorems.ts';
import type { ProverInput } from '../../../sims/prover/provable.ts';
import { REFUTATION_STATES } from '../../../sims/prover/refutation.ts';
import { allowedFaultNames } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import {
  type CompositeBounds,
  FAULT_FREE,
  isWithinBounds,
} from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { everyFaultOf, withEveryBudgetSetTo } from '../../../sims/systems/composite/proved/faults.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { whyNotJudged } from '../../../sims/systems/composite/switch-support.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { hasOwnPropertiesOnTables } from '../../../sims/systems/open-composite/on-tables/conditions.ts';
import { provableOwnProperties } from '../../../sims/systems/open-composite/on-tables/proved.ts';
import type { SeededRunsOfBothDrafts } from '../comparison/compared-runs.ts';
import { type CompositeOptions, proverInputUnderFaults } from '../comparison/composite-options.ts';
import { compositeSettings, hasOneComposite, needsGenericEngine } from '../comparison/composite-settings.ts';
import { genericSearch, isLivenessProperty } from '../comparison/generic/searches.ts';
import { genericSearchSettingsOf } from '../comparison/generic/survey.ts';
import type { PropertyPlan } from '../comparison/judgment.ts';
import type { Pair } from '../comparison/options.ts';
import { faultSetsToProve, proofScopeText, usualFaultsPlus, usualFaultsPlusText } from '../judge/faults-of-proofs.ts';
import { judgeWithOneCheck } from '../judge/judge.ts';
import type { Question } from '../judge/plan.ts';
import type { CompositeSetting } from '../search/setting.ts';
import { ClaimChecks, type ClaimPlan } from './claims.ts';
import {
  closureGroups,
  groupOfFaultPairs,
  groupsByKindOfChild,
  groupsForFaultsOfChange,
  groupsOfCombinedFaults,
  refutationGroups,
  refutationSettings,
  type SettingGroup,
  safetyGroups,
  searchScopeText,
} from './larger-searches.ts';
import { genericSearchIn, ownClaimsOf, ownIdsOfKind, ownSearchOnTables, reachabilityCheck } from './own-claims.ts';
import { type ClaimSearch, type ComparisonCheck, checkOfSearches, NOTHING_FOUND, specialisedSearch } from './search.ts';

const { atomicity, closure } = COMPOSITE_THEOREMS;

/** The first searches with a dishonest coordinator. `rogueActs` is the number of its lies. */
const LIES: readonly (readonly [name: string, bounds: CompositeBounds])[] = [
  ['two lies', { ...FAULT_FREE, rogueActs: 2 }],
  ['a lie, and an outage of the log', { ...FAULT_FREE, rogueActs: 1, logOutages: 1 }],
  ['a lie, and lost replies to writes', { ...FAULT_FREE, rogueActs: 1, lostReplies: 'of writes' }],
];

/**
 * In a wrong draft, a lost reply can make one child post and another release, and such a composite never ends. A search
 * shows that in fewer steps than a seeded run.
 */
const CLOSURE_WITHOUT_REPLIES: CompositeSetting = {
  name: 'Theorem 2, with lost replies to writes',
  judgedBy: 'closure',
  act: plainAct(2),
  bounds: { ...FAULT_FREE, lostReplies: 'of writes' },
};

/**
 * A search that takes the place of a proof need not end, so it gets only a share of `--max-states`, but no fewer states than `least`
 * if the user allows so many. The generic engine is several times slower.
 */
const LIMITS_WITHOUT_PROOF = {
  specialised: { least: 60_000, share: 0.3 },
  generic: { least: 15_000, share: 0.075 },
} as const;

/** The generic engine gets at least so many states to find the run of a violation that the specialised one has seen. */
const STATES_FOR_KNOWN_VIOLATION = 200_000;

/** The prover reads a budget of 1 as any number of faults of that kind. */
const anyNumberOf = (faults: CompositeBounds): CompositeBounds => withEveryBudgetSetTo(faults, 1);

/** The prover's input, with atomic accesses to the log. */
export const proverInputOf = (draft: Draft, options: CompositeOptions): ProverInput =>
  proverInputUnderFaults(draft, [anyNumberOf(faultsOf(draft, options))]);

/** The prover's searches for a counterexample in the changed draft. They need not end, and so have a lower limit. */
function refutationsIn(
  drafts: Pair<Draft>,
  settings: readonly CompositeSetting[],
  options: CompositeOptions,
): readonly ClaimSearch[] {
  const settingOf = new Map<ClaimSearch, CompositeSetting>();
  for (const setting of settings) {
    const ofSpecialised = REFUTATION_STATES[setting.judgedBy === 'steps' ? 'safety' : 'liveness'];
    const mostStates = needsGenericEngine(drafts) ? LIMITS_WITHOUT_PROOF.generic.least : ofSpecialised;
    const isWithin = (other: ClaimSearch): boolean => isSafetySearchWithin(setting, settingOf.get(other));
    for (const search of searchesIn(drafts, [setting], { ...options, mostStates }))
      settingOf.set({ ...search, isWithin }, setting);
  }
  return [...settingOf.keys()];
}

const isSafetySearchWithin = (inner: CompositeSetting, outer: CompositeSetting | undefined): boolean =>
  inner.judgedBy === 'steps' &&
  outer?.judgedBy === 'steps' &&
  JSON.stringify(inner.act) === JSON.stringify(outer.act) &&
  isWithinBounds(inner.bounds, outer.bounds);

/** Whether a search for safety has an optional child or more than two children, such as one more than a fold counts. */
const hasOtherChildren = ({ judgedBy, act: { children } }: CompositeSetting): boolean =>
  judgedBy === 'steps' && (children.length > 2 || children.some(({ required }) => !required));

/** The searches that a property gets in place of a proof. Together they have the sizes and the faults of `proverInputOf`. */
export function searchesWithoutProof(
  drafts: Pair<Draft>,
  options: CompositeOptions,
): Required<Pick<PropertyPlan, 'otherChildren' | 'otherFaults'>> {
  const [, changed] = drafts;
  const settings = refutationSettings(changed, [anyNumberOf(faultsOf(changed, options))], focusOf(options));
  const withOtherFaults = settings.filter((setting) => !hasOtherChildren(setting));
  return {
    otherChildren: searchesIn(drafts, settings.filter(hasOtherChildren), options),
    otherFaults: refutationsIn(drafts, withOtherFaults, options),
  };
}

/** This property is first exercised when a child posts, so it shows whether any child can post. */
const EXERCISED_BY_A_POST = 'I3';

/** Whether a child of the baseline can post in a run without faults, and no child of the changed draft can. */
export async function preventsEveryCommit(drafts: Pair<Draft>, options: CompositeOptions): Promise<boolean> {
  const setting = { name: 'a commit', judgedBy: 'steps', act: plainAct(options.children), bounds: FAULT_FREE } as const;
  const check = checkOfSearches('search', searchesIn(drafts, [setting], options));
  const answerOf = async (side: ComparedSide) =>
    (await judgeWithOneCheck(side, check, [EXERCISED_BY_A_POST], options)).answers[0];
  const now = await answerOf(CHANGED);
  if (now?.verdict !== 'undecided' || now.why !== 'never comes up') return false;
  return (await answerOf(BASELINE))?.verdict !== 'undecided';
}

const focusOf = ({ allowed, focus = [] }: CompositeOptions): readonly string[] => (allowed === undefined ? focus : []);

const faultsOf = (draft: Draft, options: CompositeOptions): CompositeBounds =>
  options.allowed ?? usualFaultsPlus(draft, focusOf(options));

function faultWords(options: CompositeOptions): string {
  const { allowed } = options;
  if (allowed === undefined) return usualFaultsPlusText(focusOf(options));
  return `the allowed faults (${allowedFaultNames(allowed).join(', ') || 'none'})`;
}

/** Gives each setting to the engine that can run both drafts. On tables, a draft's own properties have a search of their own. */
function searchesIn(
  drafts: Pair<Draft>,
  settings: readonly CompositeSetting[],
  options: CompositeOptions,
): readonly ClaimSearch[] {
  if (needsGenericEngine(drafts))
    return settings.filter(hasOneComposite).map((setting) => genericSearchIn(drafts, setting, options));
  const sides = [new CompositeSystem(drafts[BASELINE]), new CompositeSystem(drafts[CHANGED])] as const;
  const mostStatesOfRun = Math.max(options.mostStates, STATES_FOR_KNOWN_VIOLATION);
  const takesOwn = (setting: CompositeSetting): boolean =>
    hasOwnPropertiesOnTables(drafts[CHANGED]) && hasOneComposite(setting) && setting.onlyActingChild === undefined;
  return settings.flatMap((setting) => [
    specialisedSearch(sides, setting, options),
    ...(takesOwn(setting) ? [ownSearchOnTables(drafts, setting, options, mostStatesOfRun)] : []),
  ]);
}

/**
 * A proof always covers lost messages, and the searches do unless `--allow` leaves those out. With `--allow`, the first searches have
 * combined all faults already.
 */
function groupsWithoutProof(drafts: Pair<Draft>, options: CompositeOptions): readonly SettingGroup[] {
  const [, changed] = drafts;
  const { allowed } = options;
  const faults = allowed ?? usualFaultsPlus(changed, []);
  const withLosses = allowed ?? { ...faults, losses: 1 };
  return [
    ...groupsForFaultsOfChange(changed, focusOf(options), faults),
    ...safetyGroups(changed, faults),
    ...groupsByKindOfChild(changed, withLosses),
    ...(allowed === undefined ? groupsOfCombinedFaults(withLosses) : []),
    ...closureGroups(changed, withLosses),
    ...refutationGroups(changed, anyNumberOf(faultsOf(changed, options))),
  ];
}

/** Narrows the claims that a check takes. Other checks refer to a check by its identity, so it is changed in place. */
function restricted(check: ComparisonCheck, isTaken: (property: string) => boolean): ComparisonCheck {
  const { takes } = check;
  return Object.assign<ComparisonCheck, Pick<ComparisonCheck, 'takes'>>(check, {
    takes: (claim, status) => isTaken(claim.property) && takes(claim, status),
  });
}

const forBuiltInClaims = (check: ComparisonCheck): ComparisonCheck => restricted(check, isPropertyId);

/** An own property can see that a party waits for the log, so even an atomic access must come one step after its request. */
const withVisibleWaits = (faults: CompositeBounds): CompositeBounds =>
  faults.logAccess === 'atomic' ? { ...faults, logAccess: 'late' } : faults;

/** An own `always` must hold under every fault. Returns its proof, and the searches that take the place of that proof. */
function checksOfOwnInvariants(drafts: Pair<Draft>, options: CompositeOptions, checks: ClaimChecks) {
  const [, changed] = drafts;
  if (needsGenericEngine(drafts)) return { proof: [], searches: [] };
  const [everyFault = FAULT_FREE] = everyFaultOf(changed);
  const { allowed } = options;
  const faultSets =
    allowed === undefined
      ? [everyFault, { ...faultsOf(changed, options), logAccess: 'split' } as const]
      : faultSetsToProve(changed, allowed);
  const provableOf = (side: ComparedSide) =>
    provableOwnProperties(drafts[side], proverInputUnderFaults(drafts[side], faultSets.map(withVisibleWaits)));
  const scope = proofScopeText(allowed === undefined ? 'all faults, with one coordinator' : faultWords(options));
  const { settings, covers } = groupOfFaultPairs({ ...everyFault, secondCoordinator: true });
  const searches = allowed === undefined ? [checks.larger(searchesIn(drafts, settings, options), covers)] : [];
  const ids = ownIdsOfKind(changed, 'always');
  const forInvariants = (check: ComparisonCheck) => restricted(check, (id) => ids.includes(id));
  return { proof: [forInvariants(checks.proof(provableOf, scope))], searches: searches.map(forInvariants) };
}

/** The larger searches for a `sometimes`: with other children, and with many faults together. */
function searchesToReach(drafts: Pair<Draft>, options: CompositeOptions): readonly ClaimSearch[] {
  const bounds = options.allowed ?? { ...faultsOf(drafts[CHANGED], options), refusals: true };
  const together = {
    name: 'many faults together',
    judgedBy: 'steps',
    act: plainAct(options.children),
    bounds,
  } as const;
  return [...searchesWithoutProof(drafts, options).otherChildren, ...searchesIn(drafts, [together], options)];
}

function proofOfClaims(drafts: Pair<Draft>, options: CompositeOptions, checks: ClaimChecks): ComparisonCheck {
  const provableOf = (side: ComparedSide): ProverInput =>
    proverInputUnderFaults(drafts[side], faultSetsToProve(drafts[side], faultsOf(drafts[side], options)));
  const atomicLog = drafts[CHANGED].rules.coordinator === 'rogue' ? ', with an atomic log' : '';
  return forBuiltInClaims(checks.proof(provableOf, `${proofScopeText(faultWords(options))}${atomicLog}`));
}

/** The searches with the faults and sizes that the proof would have covered, for the claims of one kind. */
function searchesInPlaceOfProof(
  drafts: Pair<Draft>,
  options: CompositeOptions,
  checks: ClaimChecks,
  kind: 'safety' | 'liveness',
): readonly ComparisonCheck[] {
  const { least, share } = LIMITS_WITHOUT_PROOF[needsGenericEngine(drafts) ? 'generic' : 'specialised'];
  const mostStates = Math.min(options.mostStates, Math.max(least, Math.round(share * options.mostStates)));
  const larger: ComparisonCheck[] = [];
  for (const { settings, covers, hasWholeLimit = false, isWider = false } of groupsWithoutProof(drafts, options)) {
    const searches = searchesIn(drafts, settings, hasWholeLimit ? options : { ...options, mostStates });
    larger.push({ ...checks.larger(searches, covers), widens: isWider ? larger.at(-1) : undefined });
  }
  return larger.map((check) => restricted(check, (id) => isLivenessProperty(drafts, id) === (kind === 'liveness')));
}

/** A transition may need faults that its own event does not tell, such as a fault of another party. */
function withAllFaults(
  drafts: Pair<Draft>,
  options: CompositeOptions,
  checks: ClaimChecks,
): readonly ComparisonCheck[] {
  const provableOf = (side: ComparedSide): ProverInput =>
    proverInputUnderFaults(drafts[side], everyFaultOf(drafts[side]));
  const proof = {
    ...forBuiltInClaims(checks.proof(provableOf, proofScopeText('all faults'), ['proved'])),
    isForUntaken: true,
  };
  const settings = refutationSettings(drafts[CHANGED], everyFaultOf(drafts[CHANGED]), focusOf(options));
  const searches = checks.larger(refutationsIn(drafts, settings, options), 'few children and any kind of fault');
  return [proof, { ...searches, isSkipped: (soFar) => !soFar.findingsOf(proof)?.gaps?.size }];
}

const unclaimed = (draft: Draft, id: PropertyId): string | undefined =>
  !isPropertyId(id) || isRequired(property(id), draft) ? undefined : 'this draft does not claim it';

/** Returns a reason why the claim cannot pass, even if no search finds a violation. */
function doubtAbout(drafts: Pair<Draft>, id: PropertyId): string | undefined {
  const [, changed] = drafts;
  const whyHandlerIsUnchecked = withTables(changed).written?.unchecked?.[0];
  return whyHandlerIsUnchecked ?? (needsGenericEngine(drafts) ? whyNotJudged('generic', changed, id) : undefined);
}

/** Explains the one claim that the prover does not take: closure under the mitigation profile. */
function whyNoProof(draft: Draft, id: PropertyId): string | undefined {
  const countsPosts = id === closure.property && isRequired(property(id), draft) && draft.switches.profile !== 'strict';
  return countsPosts
    ? 'under mitigation, closure counts the children that have posted, which the prover cannot do'
    : undefined;
}

/** This profile of the protocol has no decision log, so its children must trust the coordinator. */
const hasNoLog = ({ switches }: Draft): boolean => switches.profile === 'mitigation_nocdl';

/** The searches that every claim about an honest coordinator must pass, and what they cover of a property. */
function firstSearches(drafts: Pair<Draft>, options: CompositeOptions) {
  const isGeneric = needsGenericEngine(drafts);
  const onlyOwnProperties = false;
  const setups = isGeneric ? genericSearchSettingsOf(drafts, options, onlyOwnProperties) : [];
  const settings = [...compositeSettings(drafts, options), ...(options.allowed ? [] : [CLOSURE_WITHOUT_REPLIES])];
  const searchedFor = (isClosure: boolean): Parameters<typeof searchScopeText>[0] =>
    isGeneric
      ? setups.map(({ search }) => search).filter(({ mode }) => (mode === 'ends') === isClosure)
      : settings.filter(({ judgedBy }) => (judgedBy === 'closure') === isClosure);
  return {
    searches: isGeneric
      ? setups.map((setup) => genericSearch(drafts, setup, options))
      : searchesIn(drafts, settings, options),
    scope: (id: string): string => `with ${searchScopeText(searchedFor(isLivenessProperty(drafts, id)))}`,
  };
}

/**
 * The seeded runs come before all else, and a claim that they break is answered at once. On tables, the first searches take a moment and give a
 * shortest run, so they are asked about such a claim before a seeded run is shrunk.
 */
function openingChecks(
  drafts: Pair<Draft>,
  runs: SeededRunsOfBothDrafts,
  { searches, scope }: ReturnType<typeof firstSearches>,
  checks: ClaimChecks,
): readonly ComparisonCheck[] {
  if (needsGenericEngine(drafts)) return checks.first([runs], scope);
  const forBrokenClaims = (search: ClaimSearch): ClaimSearch => ({
    ...search,
    async run(side, ids) {
      const asked = side === CHANGED ? await runs.violatedAmong(side, ids) : ids;
      return asked.length === 0 ? NOTHING_FOUND : { ...(await search.run(side, asked)), unfinished: undefined };
    },
  });
  return checks.first([...searches.map(forBrokenClaims), runs], scope);
}

function searchesOfLies(dishonestDrafts: Pair<Draft>, options: CompositeOptions) {
  const { children, allowed } = options;
  const lies = allowed === undefined ? LIES : [['the allowed faults', allowed] as const];
  const settings = lies.map(
    ([name, bounds]): CompositeSetting => ({ name, judgedBy: 'steps', act: plainAct(children), bounds }),
  );
  return {
    searches: searchesIn(dishonestDrafts, settings, options),
    scope: (): string => `with ${searchScopeText(settings)}`,
  };
}

/** A draft's own claims come first, since its author cares most about those. */
export const compositeClaimsOf = (draft: Draft): readonly Theorem[] => [
  ...ownClaimsOf(draft),
  ...Object.values(COMPOSITE_THEOREMS),
];

/** If the runs break one of the usual claims, that line comes at once, and the further claims can wait for the other rules. */
async function furtherClaimsBrokenInRuns(changed: Draft, runs: SeededRunsOfBothDrafts): Promise<readonly Theorem[]> {
  const claimed = (claims: readonly Theorem[]): readonly PropertyId[] =>
    claims.map((each) => each.property as PropertyId).filter((id) => unclaimed(changed, id) === undefined);
  const usual = claimed(compositeClaimsOf(changed));
  const violated = await runs.violatedAmong(CHANGED, [...usual, ...claimed(CLAIMS_AS_SEVERE_AS_SPLIT)]);
  if (violated.length === 0 || violated.some((id) => usual.includes(id))) return [];
  const inBaseline = await runs.violatedAmong(BASELINE, violated);
  const broken: readonly string[] = violated.filter((id) => !inBaseline.includes(id));
  return CLAIMS_AS_SEVERE_AS_SPLIT.filter((each) => broken.includes(each.property));
}

export function compositeClaimPlan(
  drafts: Pair<Draft>,
  runs: SeededRunsOfBothDrafts,
  options: CompositeOptions,
): ClaimPlan {
  const [, changed] = drafts;
  const dishonestDrafts = [withDishonestCoordinator(drafts[BASELINE]), withDishonestCoordinator(changed)] as const;
  const whyNoLies = options.allowed?.rogueActs === 0 ? '--allow does not name the fault "rogue"' : undefined;
  const [honest, dishonest] = [new ClaimChecks(options), new ClaimChecks(options, 'dishonest')];
  const first = firstSearches(drafts, options);
  const lies = searchesOfLies(dishonestDrafts, options);
  // If an honest coordinator already breaks Theorem 1, the answer for a dishonest one is implied.
  const ofLies = (checks: readonly ComparisonCheck[]): readonly ComparisonCheck[] =>
    whyNoLies === undefined ? checks.map((check) => Object.assign(check, { isSkipped: breaksAtomicity })) : [];
  const ofInvariants = checksOfOwnInvariants(drafts, options, honest);
  const ofLiveness = searchesInPlaceOfProof(drafts, options, honest, 'liveness');
  const ofManyLies = searchesInPlaceOfProof(dishonestDrafts, options, dishonest, 'safety');
  const reachable = ownIdsOfKind(changed, 'sometimes');
  const forReaching = reachable.length === 0 ? [] : searchesToReach(drafts, options);
  const forOthers = (checks: readonly ComparisonCheck[]) =>
    checks.map((check) => restricted(check, (id) => !reachable.includes(id)));
  const isAboutLies = ({ coordinator }: Question): boolean => coordinator === 'dishonest';
  function excuseForLies(): string | undefined {
    if (whyNoLies !== undefined) return whyNoLies;
    if (hasNoLog(changed)) return 'it is claimed only if a log decides';
    return options.trustsCoordinator ? 'you accept that' : undefined;
  }
  return {
    theorems: compositeClaimsOf(changed),
    checks: [
      ...forOthers(openingChecks(drafts, runs, first, honest)),
      reachabilityCheck(reachable, { quick: [runs, ...first.searches], larger: forReaching }, ofInvariants.proof[0]),
      ...forOthers(honest.first(first.searches, first.scope)),
      ...ofInvariants.proof,
      proofOfClaims(drafts, options, honest),
      ...forOthers(searchesInPlaceOfProof(drafts, options, honest, 'safety')),
      ...ofInvariants.searches,
      ...ofLies([
        ...dishonest.first(lies.searches, lies.scope),
        proofOfClaims(dishonestDrafts, options, dishonest),
        ...ofManyLies,
      ]),
      ...ofLiveness,
      ...forOthers(withAllFaults(drafts, options, honest)),
    ],
    // A split is worse than a composite that never ends, so the search for one goes on after that.
    isLeftOutAfter: (broken, check) =>
      ofLiveness.includes(check) || (ofManyLies.includes(check) && !isLivenessProperty(drafts, broken)),
    furtherTheorems: () => furtherClaimsBrokenInRuns(changed, runs),
    bounds: (claim) => (isAboutLies(claim) ? lies : first).scope(claim.property),
    excuse: (claim) =>
      (isAboutLies(claim) ? excuseForLies() : undefined) ?? unclaimed(changed, claim.property as PropertyId),
    whyNoProof: (claim) => whyNoProof(changed, claim.property as PropertyId),
    doubt: (claim) => (isAboutLies(claim) ? whyNoLies : undefined) ?? doubtAbout(drafts, claim.property as PropertyId),
    // The comparison of all properties later says whether the baseline keeps a claim in the other settings. It has no lies.
    searchesOfBaseline: (claim) => (isAboutLies(claim) ? lies.searches : []),
  };
}

const breaksAtomicity: NonNullable<ComparisonCheck['isSkipped']> = (soFar) => soFar.statusOf(atomicity) === 'broken';
