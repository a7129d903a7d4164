/**
 * The exports whose form has changed since the first release. Each accepts both forms and calls the current code, so
 * only `index.ts` imports this file.
 *
 * `runTape`, `shrink`, `searchCampaign` and `judgeReplay` take a `System`, which is a model under one draft. To make a `System`, call
 * `systemNamed('reference+M-20')` or `new CompositeSystem(draft)`. `readAnyFailure(json)` returns a saved failure with its `System`.
 */
import { type Draft, parseDraft } from '../model/composite/draft.ts';
import { REFERENCE_SWITCHES, type Switches } from '../model/composite/switches.ts';
import { type Parsed, parsed } from '../model/input.ts';
import type { Observation } from '../model/observation.ts';
import { CompositeJudge as Judge } from '../properties/judge.ts';
import * as properties from '../properties/property.ts';
import { ALL_PROPERTIES } from '../properties/registry.ts';
import type { Act } from '../sims/composite/act.ts';
import { CompiledDraft as Compiled } from '../sims/composite/compiled-draft.ts';
import type { Scenario } from '../sims/composite/scenario.ts';
import type { CampaignPlan } from '../sims/run/campaign/campaign.ts';
import type { RunJobs } from '../sims/run/campaign/jobs.ts';
import * as search from '../sims/run/campaign/search-campaign.ts';
import type * as failures from '../sims/run/failures/failure.ts';
import { readFailure as readFailureOf } from '../sims/run/failures/failure-file.ts';
import * as replays from '../sims/run/failures/replay.ts';
import * as runs from '../sims/run/run.ts';
import * as lengths from '../sims/run/shrinking/length.ts';
import type { FoundFailure } from '../sims/run/shrinking/shortest-failures.ts';
import * as shrinking from '../sims/run/shrinking/shrink.ts';
import type { AnyScenario, System } from '../sims/system.ts';
import { isRequired } from '../sims/systems/composite/required.ts';
import { COMPOSITE, CompositeSystem } from '../sims/systems/composite/system.ts';

/** Members of a judgement that repeat one of its `readings`. */
const READINGS = {
  decisionTrust: 'decision_trust',
  stalledState: 'stalled_state',
  effectDef: 'effect_def',
  contained: 'contained',
  optionalWhen: 'optional_when',
  profile: 'profile',
  quorumOutcome: 'quorum_outcome',
} as const;
const MEMBERS = Object.keys(READINGS) as readonly (keyof typeof READINGS)[];

type FlatJudgement = { readonly [Name in keyof typeof READINGS]: Switches[(typeof READINGS)[Name]] } & {
  readonly assumesA7: boolean;
};

export interface Judgement extends properties.Judgement, FlatJudgement {}

export interface Property extends Omit<properties.Property, 'monitor'> {
  readonly monitor: (judgement: Judgement) => properties.Monitor<unknown, unknown>;
}

/** The readings that flat members were copied from. A flat member that differs from these was set by the caller. */
const flattened = new WeakSet<Switches>();

function withFlatMembers(judgement: properties.Judgement): Judgement {
  const readings = { ...judgement.readings };
  flattened.add(readings);
  const flat = Object.fromEntries(MEMBERS.map((name) => [name, readings[READINGS[name]]]));
  return { ...judgement, ...flat, assumesA7: readings.A7 === 'on', readings } as Judgement;
}

export function judgementFor(readings: Switches, witness?: properties.Witness): Judgement {
  return withFlatMembers(properties.judgementFor(readings, witness));
}

/** Flat members count unless the caller has given `readings` of its own. */
function withReadings(given: properties.Judgement | FlatJudgement): properties.Judgement {
  if ('readings' in given && !(flattened.has(given.readings) && 'assumesA7' in given)) return given;
  const flat = given as FlatJudgement;
  const base = 'readings' in given ? given : properties.judgementFor(REFERENCE_SWITCHES);
  const set = Object.fromEntries(MEMBERS.map((name) => [READINGS[name], flat[name]]));
  return { ...base, readings: { ...base.readings, ...set, A7: flat.assumesA7 ? 'on' : 'off' } };
}

/** The monitor of a caller's own property gets a judgement with both sets of members. */
const adapted = (property: Property): properties.Property =>
  ALL_PROPERTIES.find((each) => each === property) ?? {
    ...property,
    monitor: (judgement) => property.monitor(withFlatMembers(judgement)),
  };

/** Judges share their monitors by the identity of their arguments, so each argument is converted once. */
function once<From extends object, To>(convert: (from: From) => To): (from: From) => To {
  const known = new WeakMap<From, To>();
  return (from) => known.get(from) ?? (known.set(from, convert(from)).get(from) as To);
}
const allAdapted = once((list: readonly Property[]) => list.map(adapted));
const judgementOf = once(withReadings);

export class CompositeJudge extends Judge {
  constructor(list: readonly Property[], judgement: properties.Judgement | FlatJudgement) {
    super(allAdapted(list), judgementOf(judgement));
  }
}

export class CompiledDraft extends Compiled {
  constructor(draft: Draft, list: readonly Property[]) {
    super(draft, allAdapted(list));
  }
}

/** A compiled draft is judged by the properties that it was compiled with. */
class CompiledSystem extends CompositeSystem {
  override readonly properties: readonly properties.Property[];
  private readonly given: Compiled;

  constructor(compiled: Compiled) {
    super(compiled.draft);
    this.given = compiled;
    this.properties = compiled.monitors.map(({ property }) => property);
  }

  override get compiled(): Compiled {
    return this.given;
  }
}

/** The first release took a draft where a system is taken now; the act and the scenario are then a composite's. */
function systemOf<A, S extends AnyScenario>(given: System<A, S> | Compiled | Draft): System<A, S> {
  if ('simulation' in given) return given;
  const system = given instanceof Compiled ? new CompiledSystem(given) : new CompositeSystem(given);
  return system as unknown as System<A, S>;
}

export type Run<A = Act, S extends AnyScenario = Scenario> = runs.Run<A, S>;

/**
 * Performs the one run that a choice sequence describes.
 *
 * @deprecated Use `compositeSchedules(document).of({ scenario, tape }).play()` from `composite-finality/fast-check`.
 */
export function runTape<A = Act, S extends AnyScenario = Scenario>(
  system: System<A, S> | Compiled,
  act: A,
  scenario: S,
  tape: runs.RunInput['tape'],
): Run<A, S> {
  return runs.runWithChoices(systemOf(system), act, scenario, tape);
}

/**
 * Shortens a run that violates a property.
 *
 * @deprecated Use `simulate`, whose `failures` are shrunk.
 */
export function shrink<A = Act, S extends AnyScenario = Scenario>(
  system: System<A, S> | Compiled,
  start: runs.RunInput<A, S>,
  property: properties.PropertyId,
  polish: boolean,
  budget?: number,
): shrinking.Counterexample<A, S> | undefined {
  return shrinking.shrink(systemOf(system), start, property, polish, budget);
}

interface Searched<A, S extends AnyScenario> extends search.Searched {
  readonly found: readonly FoundFailure<A, S>[];
}

/**
 * Performs many seeded runs.
 *
 * @deprecated Use `simulate`.
 */
export function searchCampaign<A = Act, S extends AnyScenario = Scenario>(
  runner: RunJobs,
  system: System<A, S> | Draft,
  plan: CampaignPlan<A, S>,
  count: number,
  minimum: number,
  options?: search.CampaignOptions<A, S>,
): Promise<Searched<A, S>> {
  return search.searchCampaign(runner, systemOf(system), plan, count, minimum, options) as Promise<Searched<A, S>>;
}

/**
 * Says whether a run still shows a saved failure.
 *
 * @deprecated Use `replay`.
 */
export function judgeReplay(
  failure: Pick<failures.Failure, 'property' | 'recorded'>,
  system: replays.ReplayRules | Pick<Draft, 'switches'>,
  run: Pick<Run, 'trace' | 'steps' | 'violations'>,
): replays.Replayed {
  if ('isRequired' in system) return replays.checkReplay(failure, system, run);
  return replays.checkReplay(
    failure,
    { properties: ALL_PROPERTIES, isRequired: (each) => isRequired(each, system) },
    run,
  );
}

/** `children`: their number, or the act that has them. */
export function lengthOf(
  cut: readonly Observation[],
  children: number | { readonly children: { readonly length: number } },
): lengths.Length {
  return lengths.lengthOf(cut, typeof children === 'number' ? children : children.children.length);
}

/**
 * Reads the failure file of a composite.
 *
 * @deprecated Use `readAnyFailure`, which reads the failure files of all models.
 */
export function readFailure(
  value: unknown,
  draftNamed: (name: string) => Parsed<Draft> = parseDraft,
): Parsed<{ readonly failure: failures.Failure<Act, Scenario>; readonly draft: Draft }> {
  const read = readFailureOf(value, COMPOSITE, (name) => {
    const draft = draftNamed(name);
    return draft.ok ? parsed(new CompositeSystem(draft.value)) : draft;
  });
  return read.ok ? parsed({ failure: read.value.failure, draft: (read.value.system as CompositeSystem).draft }) : read;
}
