/**
 * The mutation table: every mutation of composites, of the gate and of sagas, with every check that must notice it
 * according to the registry. Seeded runs, vectors and lint rules judge.
 */

import { BINDING_MUTATIONS } from '../../model/composite/binding-mutations.ts';
import { REFERENCE_BINDING } from '../../model/composite/binding-rules.ts';
import type { CompositeDocument } from '../../model/composite/composite-document.ts';
import { type Draft, parseDraft } from '../../model/composite/draft.ts';
import type { Mutation } from '../../model/composite/mutation.ts';
import { MUTATIONS } from '../../model/composite/mutations.ts';
import type { FamilyMutation } from '../../model/family/family.ts';
import { trusted } from '../../model/input.ts';
import {
  ACCEPTED_DIFFERENCES,
  EXPECTED_VERDICTS,
  type ExpectedVerdict,
  expectedVerdict,
  MUTATION_ROWS,
  mutationRow,
} from '../../model/registry/index.ts';
import { DOCUMENT_MUTATIONS } from '../../properties/lint/document-mutations.ts';
import { lint } from '../../properties/lint/index.ts';
import type { PropertyId } from '../../properties/property.ts';
import { isPropertyId } from '../../properties/registry.ts';
import type { KillResult, MutantResult, MutationRowResult } from '../../properties/results/result.ts';
import type { Timeline } from '../../properties/results/timeline.ts';
import { violationTimeline } from '../../properties/timeline.ts';
import { judgeVectors } from '../../properties/vectors/index.ts';
import type { Act } from '../../sims/composite/act.ts';
import type { Scenario } from '../../sims/composite/scenario.ts';
import { failingRunsOf } from '../../sims/run/campaign/block-result.ts';
import type { CampaignPlan } from '../../sims/run/campaign/campaign.ts';
import type { RunJobs } from '../../sims/run/campaign/jobs.ts';
import { type BlockOptions, runUntilViolated } from '../../sims/run/campaign/run-blocks.ts';
import { cutAt, runsWithoutViolation, runWithChoices } from '../../sims/run/run.ts';
import { type FoundFailure, shortestFailureOf } from '../../sims/run/shrinking/shortest-failures.ts';
import type { System } from '../../sims/system.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import { FAMILIES } from '../kinds/definitions.ts';
import { systemOf } from '../kinds/engines.ts';
import type { FamilyExamples } from './family-examples.ts';

export interface JudgedMutation {
  readonly row: MutationRowResult;
  readonly found: readonly FoundFailure[];
}

export interface TableOptions extends BlockOptions {
  /** Number of failing runs per property that are shrunk before the shortest is kept. */
  readonly enough: number;
  /** A mutant that passes this many runs has survived. */
  readonly limit: number;
  /** The draft for the schedules; absent: the reference. */
  readonly draftWith?: DraftWith;
}

/** Extends a draft by a part of a name: `+M-17`, `+coordinator=rogue`, or nothing. */
export type DraftWith = (more: string) => Draft;

const referenceWith: DraftWith = (more) => trusted(parseDraft(`reference${more}`));

/** What mutations and controls are tried on. */
export interface Examples {
  /** The strict example, which document mutations change, and the runs of its act. */
  readonly document: CompositeDocument;
  readonly plan: CampaignPlan<Act, Scenario>;
  readonly families: readonly FamilyExamples[];
}

/** The rows of composites, in registry order. */
export const COMPOSITE_IDS: readonly string[] = EXPECTED_VERDICTS.map(({ id }) => id);
/** All rows. Behaviours seen in the field have drafts, but no row. */
export const TABLE_IDS: readonly string[] = MUTATION_ROWS.map(({ id }) => id).filter(
  (id) => COMPOSITE_IDS.includes(id) || FAMILIES.some(({ mutations }) => mutations.some((each) => each.id === id)),
);

export async function judgeMutation(
  runner: RunJobs,
  id: string,
  examples: Examples,
  options: TableOptions,
): Promise<JudgedMutation> {
  const expected = expectedVerdict(id);
  if (expected?.judgedBy === 'vectors') return { row: byVectors(expected), found: [] };
  if (expected?.judgedBy === 'lint') return { row: byLint(expected, examples.document), found: [] };
  const hunt = expected === undefined ? familyHunt(id, examples) : compositeHunt(expected, examples, options.draftWith);
  return bySimulator(runner, hunt, options);
}

/** The mutant of a row, if schedules judge it. */
export function mutantOf(
  id: string,
  draftWith: DraftWith = referenceWith,
): {
  readonly mutation: Mutation;
  readonly mutant: Draft;
  readonly original: Draft;
} {
  const mutation = (MUTATIONS as readonly Mutation[]).find((each) => each.id === id);
  if (mutation === undefined) throw new RangeError(`no machine reads ${id}`);
  /** Settings that the mutation needs are kept. */
  const needed = Object.entries(mutation.setting ?? {}).map(([name, value]) => `+${name}=${value}`);
  return { mutation, mutant: draftWith(`+${id}`), original: draftWith(needed.join('')) };
}

/** A mutant, the same draft without the mutation, and the properties that must tell them apart. */
interface Hunt {
  readonly mutation: Pick<FamilyMutation, 'id' | 'title' | 'clauses'>;
  readonly mutant: System;
  readonly original: System;
  readonly plan: CampaignPlan;
  readonly caughtBy: readonly { readonly by: string; readonly steps: number | null }[];
}

function compositeHunt({ id, caughtBy }: ExpectedVerdict, { plan }: Examples, draftWith?: DraftWith): Hunt {
  const { mutation, mutant, original } = mutantOf(id, draftWith);
  return { mutation, mutant: new CompositeSystem(mutant), original: new CompositeSystem(original), plan, caughtBy };
}

function familyHunt(id: string, { families, plan: { seed } }: Examples): Hunt {
  for (const { family, scenarios, actFor, hasComparableLengths } of families) {
    const mutation = family.mutations.find((each) => each.id === id);
    if (mutation === undefined) continue;
    const draft = trusted(family.parse(`${family.reference.name}+${id}`));
    const steps = hasComparableLengths ? measuredSteps(id) : null;
    return {
      mutation,
      mutant: systemOf(draft),
      original: systemOf(family.withoutMutation(draft)),
      plan: { act: actFor(mutation), scenarios, seed },
      caughtBy: mutation.caughtBy.map((by, index) => ({ by, steps: index === 0 ? steps : null })),
    };
  }
  throw new RangeError(`no machine reads ${id}`);
}

/** The registry measured the length for the property that it names first. */
export function measuredSteps(id: string): number | null {
  const measured = /^bfs (\d+)/.exec(mutationRow(id)?.evidence ?? '')?.[1];
  return measured === undefined ? null : Number(measured);
}

async function bySimulator(
  runner: RunJobs,
  { mutation: { id, title, clauses }, mutant, original, plan, caughtBy }: Hunt,
  options: Omit<TableOptions, 'enough'> & { readonly enough?: number },
): Promise<JudgedMutation> {
  const properties = caughtBy.map(({ by }) => by).filter(isPropertyId);
  if (properties.length !== caughtBy.length) throw new RangeError(`${id} expects no property of ours`);
  const total = await runUntilViolated(runner, mutant, plan, properties, options.limit, options);
  const found: FoundFailure[] = [];
  const kills: KillResult[] = [];
  for (const [index, by] of properties.entries()) {
    const failing = failingRunsOf(total, by).slice(0, options.enough);
    const shortest = await shortestFailureOf(runner, mutant, plan, failing);
    const isExercised = (total.exercised[mutant.properties.findIndex((each) => each.id === by)] ?? 0) > 0;
    if (shortest !== undefined) found.push(shortest);
    kills.push({
      by,
      outcome: shortest !== undefined ? 'killed' : isExercised ? 'survived' : 'not exercised',
      registrySteps: caughtBy[index]?.steps ?? null,
      steps: shortest?.summary.steps ?? null,
      run: failing[0]?.run ?? null,
      failure: shortest?.summary ?? null,
      acceptedDifference: acceptedDifference(id, by),
      cases: [],
      cleanWithoutMutation: shortest !== undefined && runsWithoutViolation(original, shortest.failure),
    });
  }
  const alsoViolated = mutant.properties.flatMap((each, index) =>
    (total.violations[index] ?? 0) > 0 && !properties.includes(each.id) ? [each.id] : [],
  );
  const draft = mutant.name;
  return {
    row: { mutation: id, title, clauses, judgedBy: 'simulator', draft, runs: total.runs, kills, alsoViolated },
    found,
  };
}

/** Two failing runs usually shrink to a schedule of the accepted length. Only if they do not, more runs are shrunk. */
const QUICK_HUNT = { enough: 2, blockRuns: 200 };

/** A row with one property, in the form of the main job's result. */
export async function huntMutant(
  runner: RunJobs,
  mutant: Draft,
  original: Draft,
  plan: CampaignPlan<Act, Scenario>,
  property: PropertyId,
  limit: number,
  options: BlockOptions = {},
): Promise<{ readonly result: MutantResult; readonly found: readonly FoundFailure[] }> {
  const { id = mutant.name, title = '', atMost = Number.MAX_SAFE_INTEGER } = mutant.mutation ?? {};
  const systems = { mutant: new CompositeSystem(mutant), original: new CompositeSystem(original) };
  const hunt = { mutation: { id, title, clauses: [] }, ...systems, plan, caughtBy: [{ by: property, steps: null }] };
  const quick = await bySimulator(runner, hunt, { ...options, ...QUICK_HUNT, limit });
  const needsMoreRuns = quick.row.kills.some(
    ({ steps, cleanWithoutMutation }) => steps !== null && (steps > atMost || !cleanWithoutMutation),
  );
  const { row, found } = needsMoreRuns ? await bySimulator(runner, hunt, { ...options, limit }) : quick;
  const [{ outcome, run, failure: summary, cleanWithoutMutation }] = row.kills as [KillResult];
  const timeline = found[0] && timelineOfKill(systems.mutant, found[0] as FoundFailure<Act, Scenario>);
  const failure = summary && { ...summary, ...(timeline && { timeline }) };
  const runs = run === null ? row.runs : run + 1;
  return {
    result: { mutation: id, title, draft: mutant.name, property, outcome, runs, atMost, failure, cleanWithoutMutation },
    found,
  };
}

/** It shows the timers, which a schedule leaves out. It has no point of no return, since that takes a search. */
function timelineOfKill(system: CompositeSystem, { failure }: FoundFailure<Act, Scenario>): Timeline | undefined {
  const run = runWithChoices(system, failure.act, failure.scenario, failure.tape);
  const violation = run.violations.find(({ property }) => property === failure.property);
  const { properties, judgement } = system;
  /** Of all that the last step violates, the first property marks the steps, so Theorem 1 does if it is among them. */
  const together = run.violations.filter(({ at }) => at === violation?.at).map(({ property }) => property);
  const property = properties.find(({ id }) => together.includes(id));
  return violation && violationTimeline(cutAt(run, violation), { property, properties, judgement, clock: 'ms' });
}

export function acceptedDifference(id: string, by: string): string | null {
  return ACCEPTED_DIFFERENCES.find((each) => each.id === id && each.by === by)?.reason ?? null;
}

function byVectors(expected: ExpectedVerdict): MutationRowResult {
  const mutation = BINDING_MUTATIONS.find((each) => each.id === expected.id);
  if (mutation === undefined) throw new RangeError(`no vectors for ${expected.id}`);
  const broken = judgeVectors({ ...REFERENCE_BINDING, ...mutation.change });
  const clean = judgeVectors(REFERENCE_BINDING).length === 0;
  return staticRow(expected, mutation.title, mutation.clauses, clean, (by) =>
    broken.filter(({ check }) => check === by).map((each) => `${each.case}: ${each.seen}`),
  );
}

function byLint(expected: ExpectedVerdict, document: CompositeDocument): MutationRowResult {
  const mutation = DOCUMENT_MUTATIONS.find((each) => each.id === expected.id);
  if (mutation === undefined) throw new RangeError(`no document for ${expected.id}`);
  const findings = lint(mutation.mutate(document));
  return staticRow(
    expected,
    mutation.title,
    mutation.clauses,
    lint(document).every(({ level }) => level !== 'MUST'),
    (by) => findings.filter(({ rule }) => rule === by).map(({ pointer, message }) => `${pointer}: ${message}`),
  );
}

function staticRow(
  { id, judgedBy, caughtBy }: ExpectedVerdict,
  title: string,
  clauses: readonly string[],
  clean: boolean,
  broken: (by: string) => readonly string[],
): MutationRowResult {
  const kills = caughtBy.map(({ by }): KillResult => {
    const cases = broken(by);
    const outcome = cases.length > 0 ? 'killed' : 'survived';
    return {
      by,
      outcome,
      registrySteps: null,
      steps: null,
      run: null,
      failure: null,
      acceptedDifference: acceptedDifference(id, by),
      cases,
      cleanWithoutMutation: clean,
    };
  });
  return { mutation: id, title, clauses, judgedBy, draft: null, runs: 0, kills, alsoViolated: [] };
}
