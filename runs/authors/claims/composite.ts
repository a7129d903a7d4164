/** Under which faults, and by which engines, the claims of a composite are checked. */
import { withDishonestCoordinator } from '../../../model/composite/dishonest.ts';
import type { Draft } from '../../../model/composite/draft.ts';
import type { PropertyId } from '../../../properties/property.ts';
import { property } from '../../../properties/registry.ts';
import type { ClaimAnswer } from '../../../properties/results/result.ts';
import { COMPOSITE_THEOREMS } from '../../../properties/theorems.ts';
import type { Provable } from '../../../sims/prover/proving.ts';
import { CALM, type CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';
import { plainAct } from '../../../sims/systems/composite/model-checked/scene.ts';
import { eachUpTo, USUAL, withBothAccesses } from '../../../sims/systems/composite/proved/faults.ts';
import { provableComposite } from '../../../sims/systems/composite/proved/provable.ts';
import { isRequired } from '../../../sims/systems/composite/required.ts';
import { whyNotJudged } from '../../../sims/systems/composite/switch-support.ts';
import { CompositeSystem } from '../../../sims/systems/composite/system.ts';
import { genericRuns, genericSearch } from '../../extras/own-models/generic-searches.ts';
import { setupsOf } from '../../extras/own-models/open-comparison.ts';
import type { ComparedRuns } from '../compared-runs.ts';
import type { ComparisonOptions, NamedSetting, Pair } from '../compared-scenes.ts';
import { compositeSettings, needsGenericEngine } from '../composite-settings.ts';
import { answerClaims, type ClaimPlan } from './answers.ts';
import { type ClaimSearch, specialisedSearch } from './search.ts';

const { atomicityDespiteLies, ...UNDER_HONESTY } = COMPOSITE_THEOREMS;

const LIES: readonly (readonly [name: string, bounds: CompositeBounds])[] = [
  ['two lies', { ...CALM, rogueActs: 2 }],
  ['a lie, and an outage of the log', { ...CALM, rogueActs: 1, logOutages: 1 }],
  ['a lie, and lost replies to writes', { ...CALM, rogueActs: 1, lostReplies: 'of writes' }],
];

/** A split under this fault never closes, and a search shows that in fewer steps than a seeded run. */
const CLOSURE_WITHOUT_REPLIES: NamedSetting = {
  name: 'Theorem 2, with lost replies to writes',
  judgedBy: 'closure',
  act: plainAct(2),
  bounds: { ...CALM, lostReplies: 'of writes' },
};

/** The limit of a search that need not end. */
const MAX_STATES_WITHOUT_PROOF = 60_000;

/** `runs`: those of the specialised simulator. */
export async function compositeClaims(
  drafts: Pair<Draft>,
  runs: ComparedRuns,
  options: ComparisonOptions,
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

/** With the usual faults, or with those that the user allows, and with atomic accesses to the log. */
export const provableIn = (draft: Draft, { allowed }: ComparisonOptions): Provable =>
  provableComposite(draft, plainAct(1), [eachUpTo(faultsOf(draft, allowed), 1)]);

/** As `finality prove --allow usual`. With a dishonest coordinator, accesses in three steps would take ten times as long. */
function proofFor(draft: Draft, options: ComparisonOptions): ClaimPlan['proof'] {
  const covers = `for any number of children, under ${faultWords(options)}`;
  if (draft.rules.coordinator === 'rogue')
    return { provable: provableIn(draft, options), covers: () => `${covers}, with an atomic log` };
  const faults = withBothAccesses(eachUpTo(faultsOf(draft, options.allowed), 1), draft);
  return { provable: provableComposite(draft, plainAct(1), faults), covers: () => covers };
}

const faultsOf = ({ rules }: Draft, allowed: CompositeBounds | undefined): CompositeBounds =>
  allowed ?? { ...USUAL, rogueActs: Number(rules.coordinator === 'rogue') };

const faultWords = ({ allowed }: ComparisonOptions): string =>
  allowed === undefined ? 'the usual faults' : 'the allowed faults';
const childWords = (children: number): string => (children === 1 ? '1 child' : `${children} children`);

function searchesIn(
  drafts: Pair<Draft>,
  settings: readonly NamedSetting[],
  options: ComparisonOptions,
): readonly ClaimSearch[] {
  const sides = [new CompositeSystem(drafts[0]), new CompositeSystem(drafts[1])] as const;
  return settings.map((setting) => specialisedSearch(sides, setting, options));
}

/** The proof, and the searches with the faults and sizes that it would have covered. */
function beyondTheBounds(drafts: Pair<Draft>, options: ComparisonOptions): Pick<ClaimPlan, 'proof' | 'largerSearches'> {
  if (needsGenericEngine(drafts)) return {};
  const [, changed] = drafts;
  const faults = faultsOf(changed, options.allowed);
  const { refusals, rogueActs, childCrashes } = faults;
  const settings: readonly NamedSetting[] = [
    ...withBothAccesses(faults, changed).map(
      (bounds): NamedSetting => ({
        name: `${faultWords(options)} together${bounds.logAccess === 'split' ? ', the log in three steps' : ''}`,
        judgedBy: 'steps',
        act: plainAct(2),
        bounds,
      }),
    ),
    ...[3, 4].map(
      (children): NamedSetting => ({
        name: childWords(children),
        judgedBy: 'steps',
        act: plainAct(children),
        bounds: { ...CALM, refusals, rogueActs },
      }),
    ),
    {
      name: 'Theorem 2, with the faults of children',
      judgedBy: 'closure',
      act: plainAct(2),
      bounds: { ...CALM, refusals, childCrashes },
    },
    {
      name: `Theorem 2, with ${faultWords(options)} together`,
      judgedBy: 'closure',
      act: plainAct(Math.max(1, Object.keys(changed.written?.starts ?? {}).length)),
      bounds: { ...faults, stops: 0 },
    },
  ];
  return {
    proof: proofFor(changed, options),
    largerSearches: searchesIn(drafts, settings, {
      ...options,
      mostStates: Math.min(options.mostStates, MAX_STATES_WITHOUT_PROOF),
    }),
  };
}

const unclaimed = (draft: Draft, id: PropertyId): string | undefined =>
  isRequired(property(id), draft) ? undefined : 'this draft does not claim it';

function doubtAbout(drafts: Pair<Draft>, id: PropertyId): string | undefined {
  const [, changed] = drafts;
  return (
    changed.written?.unchecked?.[0] ?? (needsGenericEngine(drafts) ? whyNotJudged('generic', changed, id) : undefined)
  );
}

/** The searches for closure have their own sizes, whatever `--children` says. */
function honestBounds(id: PropertyId, drafts: Pair<Draft>, { children, allowed }: ComparisonOptions): string {
  const isClosure = id === UNDER_HONESTY.closure.property;
  if (allowed !== undefined) return `with ${childWords(isClosure ? 2 : children)} and the allowed faults`;
  if (!isClosure) return `with ${childWords(children)} and one kind of fault at a time`;
  return needsGenericEngine(drafts)
    ? 'with 1 or 2 children and one kind of fault at a time'
    : 'with 2 children, and a crash of the coordinator or lost replies';
}

function honestPlan(drafts: Pair<Draft>, runs: ComparedRuns, options: ComparisonOptions): ClaimPlan {
  const { allowed } = options;
  const settings = [...compositeSettings(drafts, options), ...(allowed ? [] : [CLOSURE_WITHOUT_REPLIES])];
  const searches = needsGenericEngine(drafts)
    ? [
        ...setupsOf(drafts, options, false).map((setup) => genericSearch(drafts, setup, options)),
        genericRuns(drafts, options),
      ]
    : [...searchesIn(drafts, settings, options), runs.asSearch()];
  return {
    theorems: Object.values(UNDER_HONESTY),
    searches,
    bounds: (id) => honestBounds(id, drafts, options),
    ...beyondTheBounds(drafts, options),
    excuse: (id) => unclaimed(drafts[1], id),
    doubt: (id) => doubtAbout(drafts, id),
  };
}

function dishonestPlan(honest: Pair<Draft>, options: ComparisonOptions): ClaimPlan {
  const { children, allowed, trustsCoordinator } = options;
  const theorems = [atomicityDespiteLies];
  if (allowed?.rogueActs === 0) {
    const why = (): string => '--allow does not name the fault "rogue"';
    return { theorems, searches: [], bounds: why, excuse: why, doubt: why };
  }
  const drafts = [withDishonestCoordinator(honest[0]), withDishonestCoordinator(honest[1])] as const;
  const act = plainAct(children);
  const lies = allowed === undefined ? LIES : [[faultWords(options), allowed] as const];
  const searches = needsGenericEngine(drafts)
    ? lies.map(([name, bounds]) =>
        genericSearch(
          drafts,
          { name, search: { act, bounds, mode: 'search', onlyOwn: false, ownFaults: false } },
          options,
        ),
      )
    : searchesIn(
        drafts,
        lies.map(([name, bounds]) => ({ name, judgedBy: 'steps', act, bounds })),
        options,
      );
  const excuse = (id: PropertyId): string | undefined => {
    if (honest[1].switches.profile === 'mitigation_nocdl') return 'it is claimed only if a log decides';
    return trustsCoordinator ? 'you accept that' : unclaimed(honest[1], id);
  };
  return {
    theorems,
    searches,
    bounds: () =>
      `with ${childWords(children)} and ${allowed === undefined ? 'two lies, or one lie and a fault of the log' : faultWords(options)}`,
    ...beyondTheBounds(drafts, options),
    excuse,
    doubt: (id) => doubtAbout(honest, id),
  };
}
