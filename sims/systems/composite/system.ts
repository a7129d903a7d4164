/**
 * This file implements `System` for composites under one draft. Campaigns, shrinking and replay know a composite only
 * through that interface.
 */

import {
  baselineDraftOf,
  changedTransitions,
  isAnyChangeExercised,
  type TablesAfterRun,
  unexercisedChangeText,
} from '../../../model/composite/changed-transitions.ts';
import { type Draft, draftsToCompareWith, parseDraft } from '../../../model/composite/draft.ts';
import { type InputProblem, mapParsed } from '../../../model/input.ts';
import type { Observation } from '../../../model/observation.ts';
import { type MonitorSettings, monitorSettingsFor, type Property } from '../../../properties/property.ts';
import { PROPERTIES } from '../../../properties/registry.ts';
import { type Act, actSchema, compositeName, whyNotSimulable, withChildren } from '../../composite/act.ts';
import { CompiledDraft } from '../../composite/compiled-draft.ts';
import { SIMULATED_FAULTS } from '../../composite/faults.ts';
import { type CompositeScenario, problemOfWeights, savedScenarioSchema } from '../../composite/scenario.ts';
import type { CampaignPlan } from '../../run/campaign/campaign.ts';
import type { Counters } from '../../run/counters.ts';
import type { Recorder } from '../../run/observations/recorder.ts';
import type { RunInput } from '../../run/run.ts';
import type { SystemKind } from '../../run/systems/kind.ts';
import type { PointOfNoReturn } from '../../run/timeline/no-return.ts';
import { type CampaignFault, type DraftForThread, faultUse, type System } from '../../system.ts';
import { compositeNoReturn } from './model-checked/no-return.ts';
import { canComeUp, isLeftOut, isRequired } from './required.ts';
import { Simulator } from './simulated/simulator.ts';
import { countWitnesses } from './witnesses.ts';

const FAILURE_FILE = { format: 'composite-finality/failure', version: 1 } as const;

/** A built-in draft is sent to a thread by its name. A draft from a file is sent as data, without its functions (`open`). */
export const sent = ({ open: _, ...draft }: Draft): string | Draft =>
  draft.written === undefined ? draft.name : draft;

export type CompositePlan = CampaignPlan<Act, CompositeScenario>;

export class CompositeSystem implements System<Act, CompositeScenario> {
  readonly draft: Draft;
  readonly name: string;
  /** A worker thread builds this system again from this data. */
  readonly sent: DraftForThread;
  readonly replayedUnder: string | null;
  readonly failureFile = FAILURE_FILE;
  readonly properties: readonly Property[] = PROPERTIES;
  /** These are the settings of the monitors. */
  readonly judgement: MonitorSettings;
  private compiledDraft: CompiledDraft | undefined;
  private knownOriginals: readonly CompositeSystem[] | undefined;
  private changes: ReturnType<typeof changedTransitions> | undefined;

  constructor(draft: Draft) {
    this.draft = draft;
    this.name = draft.name;
    this.sent = sent(draft);
    this.judgement = monitorSettingsFor(draft.switches);
    /** A failure file must never execute a draft file by itself, so the user has to name that file to `finality replay`. */
    this.replayedUnder = draft.written === undefined ? null : draft.name;
  }

  /** Returns the machines as tables, which are compiled on first use. */
  get compiled(): CompiledDraft {
    this.compiledDraft ??= this.compile();
    return this.compiledDraft;
  }

  protected compile(): CompiledDraft {
    return new CompiledDraft(this.draft, this.properties);
  }

  isRequired(property: Property): boolean {
    return isRequired(property, this.draft);
  }

  /** Whether a draft file lists its claims without this property, which then gets no verdict. */
  isLeftOut(property: Property): boolean {
    return isLeftOut(property, this.draft);
  }

  canComeUp(property: Property, act: Act): boolean {
    return canComeUp(property, act);
  }

  simulation(act: Act, scenario: CompositeScenario): Simulator {
    return new Simulator(this.compiled, act, scenario);
  }

  trace(recorder: Recorder, act: Act, end?: number): readonly Observation[] {
    return traceOf(recorder, this.compiled, act, end);
  }

  /** Lists what shrinking may try: a single composite, atomic accesses to the log, and one child less. */
  simpler(act: Act, scenario: CompositeScenario): readonly (readonly [Act, CompositeScenario])[] {
    const simpler: (readonly [Act, CompositeScenario])[] = [];
    if (scenario.composites > 1) simpler.push([act, { ...scenario, composites: 1 }]);
    if (scenario.logAccess === 'split') simpler.push([act, { ...scenario, logAccess: 'atomic' }]);
    if (act.children.length > 2) {
      for (let dropped = 0; dropped < act.children.length; dropped++) {
        const smaller = withChildren(act, (index) => index !== dropped);
        /** At least one child that can prepare must remain. */
        if (actSchema.safeParse(smaller).success) simpler.push([smaller, scenario]);
      }
    }
    return simpler;
  }

  /** Shrinking prefers the run with smaller numbers here, and the first number matters most. */
  size(act: Act, { composites, logAccess }: CompositeScenario): readonly [number, number, number] {
    return [act.children.length, composites, Number(logAccess === 'split')];
  }

  /** Returns how many copies of the act run concurrently. */
  concurrentCopies({ composites }: CompositeScenario): number {
    return composites;
  }

  /** Finds the step of a failing run after which the composite could no longer end well. */
  noReturn(
    { act, scenario }: Pick<RunInput<Act, CompositeScenario>, 'act' | 'scenario'>,
    trace: readonly Observation[],
  ): PointOfNoReturn | undefined {
    return compositeNoReturn(this.draft, act, scenario, trace);
  }

  /** Returns the drafts that this one changes. A report shows what they do in a failing run. */
  originals(): readonly CompositeSystem[] {
    this.knownOriginals ??= draftsToCompareWith(this.draft).map((draft) => new CompositeSystem(draft));
    return this.knownOriginals;
  }

  nameOf({ compositeId }: Act): string {
    return compositeId;
  }

  /** An honest coordinator has no rogue acts, so a scenario asks for them only if it is named after them. */
  faults(_act: Act, scenarios: readonly CompositeScenario[]): readonly CampaignFault[] {
    const asksForRogue =
      this.draft.rules.coordinator === 'rogue' || scenarios.some(({ name }) => name.split('+').includes('rogue'));
    return SIMULATED_FAULTS.map(({ name, key }) => ({
      name,
      use: faultUse(scenarios, ({ faults }) => faults[key], key !== 'rogue' || asksForRogue),
    }));
  }

  /** Counts the notable situations that the runs have met, such as a child that enters HOLD. */
  witnesses(counters: Counters): ReturnType<typeof countWitnesses> {
    return countWitnesses(this.compiled, counters);
  }

  tables(): TablesAfterRun {
    return this.compiled;
  }

  /** Returns a warning if no run has taken any transition in which the draft differs from its original. */
  withoutEffect(): string | undefined {
    const original = baselineDraftOf(this.draft);
    if (original === undefined) return undefined;
    this.changes ??= changedTransitions(this.draft, original);
    if (this.changes.length === 0 || isAnyChangeExercised(this.changes, this.compiled)) return undefined;
    return unexercisedChangeText(this.draft, original, this.changes);
  }
}

/** Turns the recorded ids before the index `end` back into observations, with their times and names. */
export function traceOf(
  recorder: Recorder,
  compiled: CompiledDraft,
  act: Act,
  end: number = recorder.observationIds.length,
): readonly Observation[] {
  return recorder.observationIds.slice(0, end).map((id, seq) => {
    const abstractObservation = compiled.abstractObservations[id];
    const child = act.children[recorder.children[seq] as number];
    if (abstractObservation === undefined) throw new RangeError(`no observation has the id ${id}`);
    const cause = recorder.causes[seq] as number;
    /** The fields are assigned one by one, because spreading optional ones would take most of the time of a shrinking. */
    const observation: Record<string, unknown> = {
      seq,
      at: recorder.times[seq],
      composite: compositeName(act, recorder.composites[seq] as number),
      role: abstractObservation.role,
      party:
        abstractObservation.role === 'child' && child !== undefined
          ? child.child
          : (abstractObservation.party ?? abstractObservation.role),
    };
    if (child !== undefined) observation.child = child.child;
    if (child?.handle !== undefined && abstractObservation.role === 'child') observation.handle = child.handle;
    if (cause >= 0) observation.cause = cause;
    return Object.assign(observation, abstractObservation.body) as Observation;
  });
}

/** Tells the reader of failure files how to parse those of a composite. `misfit` says why a run is impossible. */
export const COMPOSITE: SystemKind<Act, CompositeScenario> = {
  name: 'composite',
  failureFile: FAILURE_FILE,
  act: actSchema,
  scenario: savedScenarioSchema,
  /** A draft file may add properties. */
  propertyIds: null,
  named: (name) => mapParsed(parseDraft(name), (draft) => new CompositeSystem(draft)),
  misfit(system: System<Act, CompositeScenario>, act: Act, scenario: CompositeScenario): InputProblem | undefined {
    const { draft } = system as CompositeSystem;
    const problem = whyNotSimulable(act, draft.switches.profile);
    if (problem !== undefined) return problem;
    return problemOfWeights(scenario);
  },
};
