/**
 * Wraps a model of the generic engine as a `System`, the interface through which the commands simulate, verify and replay. A model contains the
 * user's functions, so it cannot be sent to a worker and stays in the thread that has read its file. Such a system has no `act`, so that parameter is
 * an empty object.
 *
 * `sent` is what identifies the system to a job, and `replayedUnder` is the `--draft` that a replay needs. `ownsStimuli` says that the model defines
 * which events can happen, so a replay that meets other ones blames the model. `keepInThread` keeps its jobs out of worker threads. `remade` builds
 * the model anew, with or without the order of Sets and keys.
 */

import * as z from 'zod';
import { REFERENCE_SWITCHES } from '../../model/composite/switches.ts';
import { type Parsed, refused } from '../../model/input.ts';
import type { Observation } from '../../model/observation.ts';
import type { SystemDefinition } from '../../model/system/definition.ts';
import { type Model, type ModelProperty, OrderMatters, SystemRefused } from '../../model/system/model.ts';
import { type MonitorSettings, monitorSettingsFor, type Property } from '../../properties/property.ts';
import { CUT_BY_WITHIN, type WitnessCount } from '../../properties/results/campaign-result.ts';
import { runToCompletion } from '../model-checker/slices.ts';
import type { Counters } from '../run/counters.ts';
import type { Recorder } from '../run/observations/recorder.ts';
import { keepInThread } from '../run/systems/in-thread.ts';
import type { SystemKind } from '../run/systems/kind.ts';
import { SystemWithDefaults } from '../run/systems/plain-system.ts';
import type { CampaignFault, System } from '../system.ts';
import { CompiledModel } from './compiled.ts';
import { campaignFaults } from './faults.ts';
import type { MonitorSetup } from './monitor-setup.ts';
import { type GenericScenario, genericScenarioSchema } from './scenario.ts';
import { GenericSearch } from './search.ts';
import { GenericSimulator } from './simulator.ts';
import { Space } from './space.ts';

const FAILURE_FILE = { format: 'composite-finality/open-failure', version: 1 } as const;

export const NO_MONITORS: MonitorSetup = {
  properties: [],
  judgement: monitorSettingsFor(REFERENCE_SWITCHES),
  children: [],
  prologue: [],
  ending: undefined,
};

export interface GenericSource {
  /** The name of the model's file, as a command takes it. */
  readonly name: string;
  /** A digest of the file's contents, so that a record notices a change. */
  readonly digest: string;
  readonly model: Model;
  /** The user's definition, if the model was made by `defineSystem`. */
  readonly definition?: SystemDefinition;
  readonly judging?: MonitorSetup;
  /** Further fields for the failure file of a search, which a replay needs to make this system again. */
  readonly stored?: object;
}

/** This many states are searched beforehand, to see whether the order of Sets and keys matters. */
const PROBED_STATES = 500;

/** A model ignores the order of Sets and keys by default, which saves states. If a short search shows that the order matters, `remade(true)` keeps it. */
function withOrderIfItMatters(model: Model): Model {
  if (model.remade === undefined) return model;
  try {
    const space = new Space(new CompiledModel(model.remade(false), NO_MONITORS), { isExact: false, symmetry: false });
    runToCompletion(new GenericSearch(space, { mostStates: PROBED_STATES, mostBytes: Infinity }).run());
  } catch (error) {
    if (error instanceof OrderMatters) return model.remade(true);
    /** Any other mistake in the model is left to the real run, which may find a violation first. */
    if (!(error instanceof SystemRefused)) throw error;
  }
  return model;
}

export class GenericSystem
  extends SystemWithDefaults<object, GenericScenario>
  implements System<object, GenericScenario>
{
  readonly name: string;
  readonly sent: { readonly name: string; readonly digest: string };
  readonly replayedUnder: string;
  readonly failureFile = FAILURE_FILE;
  readonly ownsStimuli = true;
  readonly definition: SystemDefinition | undefined;
  readonly stored: object;
  readonly compiled: CompiledModel;
  readonly properties: readonly Property[];
  override readonly judgement: MonitorSettings;

  constructor({ name, digest, model, definition, judging = NO_MONITORS, stored = {} }: GenericSource) {
    super();
    this.name = name;
    this.definition = definition;
    this.stored = stored;
    this.sent = { name, digest };
    this.replayedUnder = name;
    this.compiled = new CompiledModel(withOrderIfItMatters(model), judging);
    this.properties = this.compiled.properties;
    this.judgement = judging.judgement;
    keepInThread(this);
  }

  /** If the error is `OrderMatters`, returns the same system with the order of Sets and keys kept. Any other error is thrown on. */
  keepingOrderOrRethrow(error: unknown): GenericSystem {
    const { model, monitorSetup: judging } = this.compiled;
    if (!(error instanceof OrderMatters) || model.remade === undefined) throw error;
    return new GenericSystem({ ...this.sent, model: model.remade(true), judging, stored: this.stored });
  }

  /** Returns why a violation of a monitor's property does not count, or undefined if it does. */
  excuse(property: Property): string | undefined {
    const { monitorSetup: judging } = this.compiled;
    return judging.properties.includes(property) ? judging.excuse?.(property) : undefined;
  }

  unjudged(property: Property, by: 'search' | 'simulation'): string | undefined {
    const { monitorSetup: judging } = this.compiled;
    return judging.properties.includes(property) ? judging.unjudged?.(property, by) : undefined;
  }

  override isRequired(property: Property): boolean {
    return this.excuse(property) === undefined;
  }

  override isLeftOut(property: Property): boolean {
    return this.unjudged(property, 'simulation') !== undefined;
  }

  /** Says whether a violation that a search finds counts against the system. */
  countsViolationOf(property: Property): boolean {
    return this.isRequired(property) && this.unjudged(property, 'search') === undefined;
  }

  simulation(_act: object, scenario: GenericScenario): GenericSimulator {
    return new GenericSimulator(this.compiled, scenario);
  }

  trace(recorder: Recorder, _act: object, end?: number): readonly Observation[] {
    return this.compiled.narration.trace(recorder, end);
  }

  size(): readonly [number] {
    return [this.compiled.tables.actors.length];
  }

  /** Returns the counts for a campaign's report of how often `within` has cut a run. */
  override witnesses({ outside }: Counters): readonly WitnessCount[] {
    const { within, claims } = this.compiled.model;
    if (within === undefined) return [];
    const violationsOf = ({ id }: ModelProperty): WitnessCount => ({
      id: `${CUT_BY_WITHIN}: ${id}`,
      about: `${id} is violated in a state that \`within\` cuts`,
      count: outside.violations.get(id) ?? 0,
    });
    return [
      { id: CUT_BY_WITHIN, about: 'a run is cut by `within`', count: outside.runs },
      ...claims.filter(({ kind }) => kind === 'always').map(violationsOf),
    ];
  }

  nameOf(): string {
    return this.compiled.model.name;
  }

  faults(_act: object, scenarios: readonly GenericScenario[]): readonly CampaignFault[] {
    return campaignFaults(this.compiled.model, scenarios);
  }
}

export const GENERIC_KIND: SystemKind<object, GenericScenario> = {
  name: 'system',
  failureFile: FAILURE_FILE,
  act: z.strictObject({}),
  scenario: genericScenarioSchema,
  propertyIds: null,
  named: (name: string): Parsed<System<object, GenericScenario>> =>
    refused('/draft', `${name} is a system, which only its file says`, `name it: --draft ${name}`),
};
