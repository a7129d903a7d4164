/**
 * Compares two drafts. First it answers the claims of the source for the changed one. Then it compares both in every property and
 * every setting. For each difference it finds the shortest schedule, and plays it on the other draft as far as possible.
 */

import { changedTransitions, idleText } from '../../model/composite/changed-transitions.ts';
import type { Draft } from '../../model/composite/draft.ts';
import { MACHINES, machineOf } from '../../model/composite/machines.ts';
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import type { FamilyDraft } from '../../model/family/family.ts';
import { type OutlineChange, withoutRows } from '../../model/machine/outline-changes.ts';
import { MachineTable } from '../../model/machine/table.ts';
import { judgementFor } from '../../properties/property.ts';
import type { ChangedRule, ClaimAnswer, ComparisonResult, RepairsAnswer } from '../../properties/results/result.ts';
import type { Theorem } from '../../properties/theorems.ts';
import { neverRanText } from '../../reports/proof-checks.ts';
import type { Provable } from '../../sims/prover/proving.ts';
import { CompositeSystem, sent } from '../../sims/systems/composite/system.ts';
import type { JobRunner } from '../workers/jobs.ts';
import { affectedClauses } from './affected-clauses.ts';
import { answerClaims, type ClaimPlan } from './claims/answers.ts';
import { compositeClaims, provableIn } from './claims/composite.ts';
import { type Rereading, repairsAnswer } from './claims/repairs.ts';
import { lostProofsOf, withClaims, withShownRun } from './claims/result.ts';
import { specialisedSearch } from './claims/search.ts';
import { TakenTransitions } from './claims/taken-transitions.ts';
import { ComparedRuns } from './compared-runs.ts';
import {
  type Compared,
  type ComparisonOptions,
  compareScenes,
  type NamedSetting,
  type Pair,
  searchBoth,
} from './compared-scenes.ts';
import { compositeSettings, needsGenericEngine } from './composite-settings.ts';
import { type CompositeOptions, genericIn } from './generic-comparison.ts';
import { judgedIn } from './scenes.ts';

/** The stages of a comparison, in their order. */
export interface Stages {
  readonly about: Pick<ComparisonResult, 'drafts' | 'children'>;
  claims(watch?: Pick<ComparisonOptions, 'onTables' | 'caveat'>): Promise<readonly ClaimAnswer[]>;
  /** Only for composites. */
  repairs?(claims: readonly ClaimAnswer[]): Promise<RepairsAnswer | undefined>;
  /** Undefined if it was stopped. */
  properties(claims: readonly ClaimAnswer[]): Promise<ComparisonResult | undefined>;
  /** Absent unless the prover accepts both drafts. */
  readonly provables?: Pair<Provable> | undefined;
}

/** What the second draft changes in the first. */
export interface DraftChange {
  readonly transitions: readonly OutlineChange[];
  readonly rules: readonly ChangedRule[];
}

/** After an interruption, the result has what was decided until then. */
export async function compareInStages(
  stages: Stages,
  change: DraftChange,
  options: ComparisonOptions,
): Promise<ComparisonResult> {
  const taken = new TakenTransitions(change.transitions);
  const answers = await stages.claims({
    onTables: (tables) => taken.note(tables),
    caveat: () => neverRanText(taken.names),
  });
  const claims = withShownRun(answers);
  const repairs = await stages.repairs?.(claims);
  const notes = { neverTaken: taken.neverTaken(claims).map(withoutRows), ...(repairs && { repairs }) };
  options.onClaims?.({ ...stages.about, claims, ...notes });
  const compared = options.stop() ? undefined : await stages.properties(claims);
  const answered = {
    ...withClaims(compared ?? { ...stages.about, settings: [], properties: [], schedules: [] }, claims),
    transitions: change.transitions.map(withoutRows),
    changedRules: change.rules,
    ...notes,
  };
  const result = { ...answered, affectedClauses: affectedClauses(answered) };
  if (stages.provables === undefined || !options.comparesProofs) return result;
  options.show?.('Comparing the proofs');
  const lostProofs = await lostProofsOf(result, stages.provables, options);
  return options.stop() ? result : { ...result, lostProofs };
}

/** A draft with its machines as tables, so that they are computed only once for all settings. */
function closed(draft: Draft): Draft {
  const machines = Object.fromEntries(
    MACHINES.map((kind) => [kind, new MachineTable(machineOf(draft, kind)).closed()] as const),
  );
  return { ...draft, written: { from: draft.name, rules: [], ...draft.written, machines } };
}

export function compositeStages(
  runner: JobRunner,
  drafts: Pair<Draft>,
  options: CompositeOptions,
  rereading?: Rereading,
): Stages {
  const runs = new ComparedRuns(runner, drafts, options);
  const isGeneric = needsGenericEngine(drafts);
  return {
    about: { drafts: [drafts[0].name, drafts[1].name], children: options.children },
    /** The generic engine has no tables, so it cannot tell which transitions have run. */
    claims: (watch) => compositeClaims(drafts, runs, { ...options, ...(!isGeneric && watch) }),
    repairs: async (claims) => rereading && repairsAnswer(drafts[1], claims, rereading, options),
    async properties(claims) {
      if (isGeneric) return genericIn(options).allProperties(drafts, options, false);
      const searched = await compareTuned(runner, drafts, options);
      const tuned = searched && (await runs.addedTo(withClaims(searched, claims)));
      return tuned && withOwnProperties(tuned, drafts, options);
    },
    provables: isGeneric ? undefined : [provableIn(drafts[0], options), provableIn(drafts[1], options)],
  };
}

async function withOwnProperties(
  tuned: ComparisonResult,
  drafts: Pair<Draft>,
  options: CompositeOptions,
): Promise<ComparisonResult | undefined> {
  if (drafts.every(({ open }) => open === undefined)) return tuned;
  const own = await genericIn(options).allProperties(drafts, options, true);
  return (
    own && {
      ...tuned,
      settings: [...tuned.settings, ...own.settings],
      properties: [...tuned.properties, ...own.properties],
      schedules: [...tuned.schedules, ...own.schedules],
    }
  );
}

async function compareTuned(
  runner: JobRunner,
  [a, b]: Pair<Draft>,
  options: ComparisonOptions,
): Promise<ComparisonResult | undefined> {
  const drafts = [closed(a), closed(b)] as const;
  const changes = changedTransitions(b, a);
  const settings = compositeSettings(drafts, options);
  const scenes = await searchBoth(runner, [sent(drafts[0]), sent(drafts[1])], settings, { ...options, changes });
  if (scenes === undefined) return undefined;
  if (changes.length > 0 && !scenes.some(([, second]) => second.cameUp)) options.idle?.(idleText(b, a, changes));
  const searched = compareScenes([new CompositeSystem(drafts[0]), new CompositeSystem(drafts[1])], settings, scenes);
  return { ...searched, children: options.children };
}

/** Two drafts of the delegation gate, or two of sagas. */
export interface FamilyComparison {
  readonly drafts: Pair<FamilyDraft>;
  readonly theorems: readonly Theorem[];
  readonly settings: readonly NamedSetting[];
  /** Further settings, in which only the claims are checked. */
  readonly settingsOfClaims?: readonly NamedSetting[];
  readonly bounds: ClaimPlan['bounds'];
  /** What a proof of the claims covers. */
  readonly proofCovers?: string;
  readonly provables?: Pair<Provable>;
}

export function familyStages(
  runner: JobRunner,
  { drafts, theorems, settings, settingsOfClaims = [], bounds, proofCovers = '', provables }: FamilyComparison,
  options: ComparisonOptions,
): Stages {
  const properties = [...new Set(settings.flatMap(judgedIn))];
  const judgement = judgementFor(REFERENCE_SWITCHES);
  const side = (draft: FamilyDraft): Compared => ({ draft, properties, judgement, isRequired: () => true });
  const sides = [side(drafts[0]), side(drafts[1])] as const;
  const proof = provables && { provable: provables[1], covers: () => proofCovers };
  const doubt = (): string | undefined => drafts[1].written?.unchecked?.[0];
  return {
    about: { drafts: [drafts[0].name, drafts[1].name], children: 0 },
    claims(watch) {
      const watched = { ...options, ...watch };
      const searches = [...settings, ...settingsOfClaims].map((setting) => specialisedSearch(sides, setting, watched));
      return answerClaims({ theorems, searches, bounds, proof, doubt }, watched);
    },
    async properties() {
      const scenes = await searchBoth(runner, drafts, settings, options);
      return scenes && { ...compareScenes(sides, settings, scenes), children: 0 };
    },
    provables,
  };
}
