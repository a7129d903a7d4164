/**
 * Plans how the claims of the commit protocol are checked, and has `answers.ts` carry the plans out. There are two:
 *
 * | Plan | Claims | First searches | Then |
 * | --- | --- | --- | --- |
 * | honest coordinator | all but one | each kind of fault, and seeded runs | a proof, or else larger searches |
 * | dishonest coordinator | Theorem 1 | one or two lies | the same |
 *
 * The prover does not take a draft that needs the generic engine, so such a draft goes straight to the larger searches.
 */

import { withDishonestCoordinator } from '../../../model/composite/dishonest.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import { BASELINE, CHANGED, type ClaimAnswer } from '../../../properties/results/result.ts';
import { COMPOSITE_THEOREMS } from '../../../properties/theorems.ts';
import type { Act } from '../../../sims/composite/act.ts';
import type { Provable } from '../../../sims/prover/proving.ts';
import { REFUTATION_STATES } from '../../../sims/prover/refutation.ts';
import { allowedNames } from '../../../sims/systems/composite/model-checked/allow-option.ts';
import { type CompositeBounds, FAULT_FREE } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/searchable.ts';
import { eachUpTo, USUAL, withBothAccesses } from '../../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { whyNotJudged } from '../../../sims/systems/composite/switch-support.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import type { ComparedRuns } from '../comparison/compared-runs.ts';
import { compositeSettings, needsGenericEngine } from '../comparison/composite-settings.ts';
import { type CompositeOptions, genericIn } from '../comparison/generic-comparison.ts';
import type { ComparisonOptions, Pair } from '../comparison/options.ts';
import type { CompositeSetting } from '../search/setting.ts';
import { answerClaims, type ClaimPlan } from './answers.ts';
import {
  closureGroups,
  combinedFaults,
  groupsByKindOfChild,
  refutationGroups,
  refutationSettings,
  type SettingGroup,
  safetyGroups,
  scopeOf,
} from './larger-searches.ts';
import { type ClaimSearch, specialisedSearch } from './search.ts';

const { atomicityDespiteLies, ...UNDER_HONESTY } = COMPOSITE_THEOREMS;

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

/** If an honest coordinator already breaks Theorem 1, the second plan is skipped, since its answer is implied. */
export async function compositeClaims(
  drafts: Pair<Draft>,
  runs: ComparedRuns,
  options: CompositeOptions,
): Promise<readonly ClaimAnswer[]> {
  let implied: ClaimAnswer | undefined;
  const answers: ClaimAnswer[] = [];
  const onAnswer = (answer: ClaimAnswer): void => {
    answers.push(answer);
    options.onAnswer?.(answer);
    if (answer.claim !== UNDER_HONESTY.atomicity.name || answer.verdict !== 'broken') return;
    /** A dishonest coordinator may act like an honest one. The violation counts once. */
    const { name: claim, statement, property, coordinator } = atomicityDespiteLies;
    const { inBaseline, excuse } = answer;
    const excuses = { ...(inBaseline && { inBaseline }), ...(excuse && { excuse }) };
    implied = {
      claim,
      statement,
      property,
      coordinator,
      required: false,
      verdict: 'broken',
      detail: 'by the same run',
      ...excuses,
    };
    onAnswer(implied);
  };
  await answerClaims(honestPlan(drafts, runs, options), { ...options, onAnswer });
  if (implied === undefined) await answerClaims(dishonestPlan(drafts, options), { ...options, onAnswer });
  return answers;
}

/** The prover generalises from one child to any number of children. */
const anyNumberOfChildren = (): Act => plainAct(1);
/** The prover reads a budget of 1 as any number of faults of that kind. */
const anyNumberOf = (faults: CompositeBounds): CompositeBounds => eachUpTo(faults, 1);

/** The prover's input, with the usual or the allowed faults, and with atomic accesses to the log. */
export const provableIn = (draft: Draft, { allowed }: ComparisonOptions): Provable =>
  provableComposite(draft, anyNumberOfChildren(), [anyNumberOf(faultsOf(draft, allowed))]);

/**
 * This is the proof of `finality prove --allow usual`. It leaves out split accesses to the log if the coordinator is
 * dishonest (`rogue`), because they would then take ten times as long.
 */
function proofFor([baseline, changed]: Pair<Draft>, options: CompositeOptions): ClaimPlan['proof'] {
  const names = options.allowed === undefined ? '' : ` (${allowedNames(options.allowed).join(', ') || 'none'})`;
  const covers = `for any number of children, under ${faultWords(options)}${names}`;
  const isRogue = changed.rules.coordinator === 'rogue';
  const provableOf = (draft: Draft): Provable =>
    isRogue
      ? provableIn(draft, options)
      : provableComposite(
          draft,
          anyNumberOfChildren(),
          withBothAccesses(anyNumberOf(faultsOf(draft, options.allowed)), draft),
        );
  return {
    provables: [provableOf(baseline), provableOf(changed)],
    covers: () => (isRogue ? `${covers}, with an atomic log` : covers),
  };
}

/** The prover's searches for a counterexample in the changed draft, under the faults of `provableIn`. */
export function refutationsOf(drafts: Pair<Draft>, options: CompositeOptions): readonly ClaimSearch[] {
  const [, changed] = drafts;
  return refutationSettings(changed, anyNumberOf(faultsOf(changed, options.allowed))).flatMap((setting) => {
    const mostStates = REFUTATION_STATES[setting.judgedBy === 'steps' ? 'safety' : 'liveness'];
    return searchesIn(drafts, [setting], { ...options, mostStates });
  });
}

/** This property has its first occasion to fail when a child posts. */
const EXERCISED_BY_A_POST = 'I3';

/** Whether a child of the baseline can post in a run without faults, and no child of the changed draft can. */
export async function preventsEveryCommit(drafts: Pair<Draft>, options: CompositeOptions): Promise<boolean> {
  if (needsGenericEngine(drafts)) return false;
  const setting = { name: 'a commit', judgedBy: 'steps', act: plainAct(options.children), bounds: FAULT_FREE } as const;
  const [search] = searchesIn(drafts, [setting], options) as [ClaimSearch];
  const now = await search.run(CHANGED, [EXERCISED_BY_A_POST]);
  if (now.unfinished !== undefined || now.exercised.length + now.violations.length > 0) return false;
  return (await search.run(BASELINE, [EXERCISED_BY_A_POST])).exercised.length > 0;
}

const faultsOf = ({ rules }: Draft, allowed: CompositeBounds | undefined): CompositeBounds =>
  allowed ?? { ...USUAL, rogueActs: Number(rules.coordinator === 'rogue') };

const faultWords = ({ allowed }: ComparisonOptions): string =>
  allowed === undefined ? 'the usual faults' : 'the allowed faults';

/** Gives each setting to the engine that can run both drafts. The generic engine calls its check of liveness `ends`. */
function searchesIn(
  drafts: Pair<Draft>,
  settings: readonly CompositeSetting[],
  options: CompositeOptions,
): readonly ClaimSearch[] {
  if (needsGenericEngine(drafts))
    return settings.map(({ name, judgedBy, act, bounds }) => {
      const mode = judgedBy === 'steps' ? 'search' : 'ends';
      return genericIn(options).search(
        drafts,
        { name, search: { act, bounds, mode, onlyOwn: false, ownFaults: false } },
        options,
      );
    });
  const sides = [new CompositeSystem(drafts[BASELINE]), new CompositeSystem(drafts[CHANGED])] as const;
  return settings.map((setting) => specialisedSearch(sides, setting, options));
}

/**
 * A proof always covers lost messages, and the searches do unless `--allow` leaves those out. With `--allow`, the first searches have
 * combined all faults already.
 */
function groupsWithoutProof(drafts: Pair<Draft>, { allowed }: ComparisonOptions): readonly SettingGroup[] {
  const [, changed] = drafts;
  const faults = faultsOf(changed, allowed);
  const withLosses = allowed ?? { ...faults, losses: 1 };
  if (needsGenericEngine(drafts))
    return allowed === undefined
      ? [...safetyGroups(changed, faults).slice(0, 1), ...combinedFaults(withLosses, 2)]
      : [];
  return [
    ...safetyGroups(changed, faults),
    ...groupsByKindOfChild(changed, withLosses),
    ...(allowed === undefined ? combinedFaults(withLosses) : []),
    ...closureGroups(changed, withLosses),
    ...refutationGroups(changed, anyNumberOf(faults)),
  ];
}

/** The proof, and the searches with the faults and sizes that it would have covered. */
function beyondTheBounds(drafts: Pair<Draft>, options: CompositeOptions): Pick<ClaimPlan, 'proof' | 'largerSearches'> {
  const isGeneric = needsGenericEngine(drafts);
  const { least, share } = LIMITS_WITHOUT_PROOF[isGeneric ? 'generic' : 'specialised'];
  const mostStates = Math.min(options.mostStates, Math.max(least, Math.round(share * options.mostStates)));
  return {
    proof: isGeneric ? undefined : proofFor(drafts, options),
    largerSearches: groupsWithoutProof(drafts, options).map(({ settings, hasWholeLimit = false, ...group }) => ({
      ...group,
      searches: searchesIn(drafts, settings, hasWholeLimit ? options : { ...options, mostStates }),
    })),
  };
}

const unclaimed = (draft: Draft, id: PropertyId): string | undefined =>
  isRequired(property(id), draft) ? undefined : 'this draft does not claim it';

/** Returns a reason why the claim cannot pass, even if no search finds a violation. */
function doubtAbout(drafts: Pair<Draft>, id: PropertyId): string | undefined {
  const [, changed] = drafts;
  const whyHandlerIsUnchecked = changed.written?.unchecked?.[0];
  return whyHandlerIsUnchecked ?? (needsGenericEngine(drafts) ? whyNotJudged('generic', changed, id) : undefined);
}

/** This profile of the protocol has no decision log, so its children must trust the coordinator. */
const hasNoLog = ({ switches }: Draft): boolean => switches.profile === 'mitigation_nocdl';

function honestPlan(drafts: Pair<Draft>, runs: ComparedRuns, options: CompositeOptions): ClaimPlan {
  const isGeneric = needsGenericEngine(drafts);
  const onlyOwnProperties = false;
  const setups = isGeneric ? genericIn(options).setups(drafts, options, onlyOwnProperties) : [];
  const settings = [...compositeSettings(drafts, options), ...(options.allowed ? [] : [CLOSURE_WITHOUT_REPLIES])];
  const searchedFor = (isClosure: boolean): Parameters<typeof scopeOf>[0] =>
    isGeneric
      ? setups.map(({ search }) => search).filter(({ mode }) => (mode === 'ends') === isClosure)
      : settings.filter(({ judgedBy }) => (judgedBy === 'closure') === isClosure);
  return {
    theorems: Object.values(UNDER_HONESTY),
    searches: isGeneric
      ? [
          ...setups.map((setup) => genericIn(options).search(drafts, setup, options)),
          genericIn(options).seededRuns(drafts, options),
        ]
      : [...searchesIn(drafts, settings, options), runs.asSearch()],
    bounds: (id) => `with ${scopeOf(searchedFor(id === UNDER_HONESTY.closure.property))}`,
    ...beyondTheBounds(drafts, options),
    excuse: (id) => unclaimed(drafts[CHANGED], id),
    doubt: (id) => doubtAbout(drafts, id),
  };
}

function dishonestPlan(honest: Pair<Draft>, options: CompositeOptions): ClaimPlan {
  const { children, allowed, trustsCoordinator } = options;
  const theorems = [atomicityDespiteLies];
  if (allowed?.rogueActs === 0) {
    const why = (): string => '--allow does not name the fault "rogue"';
    return { theorems, searches: [], bounds: why, excuse: why, doubt: why };
  }
  const drafts = [withDishonestCoordinator(honest[BASELINE]), withDishonestCoordinator(honest[CHANGED])] as const;
  const act = plainAct(children);
  const lies = allowed === undefined ? LIES : [[faultWords(options), allowed] as const];
  const settings = lies.map(([name, bounds]): CompositeSetting => ({ name, judgedBy: 'steps', act, bounds }));
  const excuse = (id: PropertyId): string | undefined => {
    if (hasNoLog(honest[CHANGED])) return 'it is claimed only if a log decides';
    return trustsCoordinator ? 'you accept that' : unclaimed(honest[CHANGED], id);
  };
  return {
    theorems,
    searches: searchesIn(drafts, settings, options),
    bounds: () => `with ${scopeOf(settings)}`,
    ...beyondTheBounds(drafts, options),
    excuse,
    doubt: (id) => doubtAbout(honest, id),
  };
}
