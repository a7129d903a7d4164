/**
 * This file is the interface between a simulated model and the code that records, shrinks, replays and saves its runs (`run/`). That code
 * works for any `System`, and `systems/` has the built-in ones.
 *
 * A `System` is one *draft*, which is one version of a model's rules. Given an *act* (the transaction to simulate) and a *scenario* (the
 * faults that may happen), it makes a `Simulation`. A simulation has no randomness of its own, and asks `Choices` wherever something may go
 * wrong. So the same choices always give the same run.
 */

import type { TablesAfterRun } from '../model/composite/changed-transitions.ts';
import type { Observation } from '../model/observation.ts';
import type { PartyNames } from '../properties/party-names.ts';
import type { MonitorSettings, Property } from '../properties/property.ts';
import type { PropertySet } from '../properties/property-set.ts';
import type { WitnessCount } from '../properties/results/result.ts';
import type { Choices } from './run/choices.ts';
import type { Counters } from './run/counters.ts';
import type { Recorder } from './run/observations/recorder.ts';
import type { NamedDraft } from './run/observations/trace-lines.ts';
import type { PointOfNoReturn } from './run/timeline/no-return.ts';
import type { PartyState } from './run/timeline/party-states.ts';

export interface RunOutcome {
  /** The properties that the run has violated. `Simulation.violatedAt` says at which observations. */
  readonly violated: PropertySet;
  /** The number of events that the parties have handled. */
  readonly events: number;
  /** Whether the run has ended because nothing was left to happen, and not at a limit. */
  readonly quiet: boolean;
  /** A 53-bit hash of the observations in their order, without their times. It tells distinct runs apart. */
  readonly hash: number;
}

/** A fault that a system can inject, with its use in one campaign, which is a series of seeded runs. */
export interface CampaignFault {
  readonly name: string;
  /**
   * A fault is `off` if no scenario has it. It is `required` if the user has asked for it, and then a campaign that
   * never injects it is inconclusive. An `optional` fault is only counted.
   */
  readonly use: 'off' | 'optional' | 'required';
}

/**
 * A user who names a single scenario asks for its faults, unless the act gives them no occasion (`canHappen`). The default list of scenarios
 * must suit all acts and any number of runs, so its faults are optional. `weightIn` gives the fault's weight in a scenario, which is 0 if the
 * scenario lacks the fault.
 */
export function faultUse<Scenario>(
  scenarios: readonly Scenario[],
  weightIn: (scenario: Scenario) => number,
  canHappen = true,
): CampaignFault['use'] {
  if (!scenarios.some((each) => weightIn(each) > 0)) return 'off';
  return scenarios.length === 1 && canHappen ? 'required' : 'optional';
}

/** One act in one scenario, ready to run as often as asked. A run is a function of the choices. */
export interface Simulation {
  /** The names of the choice points, which are the places at which a run asks for a choice, in index order. */
  readonly choicePoints: readonly string[];
  /** For each property, the index of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: ArrayLike<number>;
  /** Each run adds its statistics to these counters. */
  counters: Counters;
  /** If a recorder is set, it keeps the observations of the next run. */
  recorder: Recorder | undefined;
  /**
   * A *stimulus* is the event that starts a step, such as a message that arrives. The narrator is told each one in
   * words. That costs more than to record observations, so it is switched on separately.
   */
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  run(choices: Choices): RunOutcome;
  /** The current state of each party. A scenario may run several copies of the act, and `act` is the index of one. */
  partyStates(act: number): readonly PartyState[];
}

/** What may go wrong in a run, how often and for how long. The name is for people. */
export interface AnyScenario {
  readonly name: string;
}

/** A draft in the form in which it is sent to a worker thread: its name, or its data if it comes from a file. */
export type DraftForThread =
  string | (NamedDraft & { readonly base?: string; readonly protocol?: object; readonly digest?: string });

/**
 * `Act` is a composite transaction, a delegated task, or a protocol with its number of participants. A system is cheap
 * to construct, since its machines are compiled only for the first simulation.
 */
export interface System<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  /** The name of the draft. */
  readonly name: string;
  /** The data from which a worker thread builds this system again. */
  readonly sent: DraftForThread;
  /** The draft to pass to `finality replay`, or null if the failure file is enough to find the draft. */
  readonly replayedUnder: string | null;
  /** The header of the files in which this system's failing runs are saved. */
  readonly failureFile: { readonly format: string; readonly version: number };
  /**
   * The draft itself defines which stimuli can happen. So if a replay meets another stimulus than the saved one, the
   * draft has changed, and not the simulator.
   */
  readonly ownsStimuli?: true;
  /** The names that reports show for the parties, if the model has names of its own. */
  readonly names?: PartyNames | undefined;
  readonly properties: readonly Property[];
  /** The settings with which the monitors check a recorded trace, such as the draft's switches. */
  readonly judgement: MonitorSettings;
  /** Whether a violation counts against the draft. */
  isRequired(property: Property): boolean;
  /** Whether the draft claims something else, so that this property is not judged. */
  isLeftOut(property: Property): boolean;
  /** Whether runs lack something of the draft that this property depends on. They may still violate it. */
  cannotPass?(property: Property): boolean;
  /** Whether the act is large enough to exercise the property. If it is not, no run is expected to do so. */
  canComeUp(property: Property, act: Act): boolean;
  simulation(act: Act, scenario: Scenario): Simulation;
  /** The recorded observations before the index `end`. */
  trace(recorder: Recorder, act: Act, end?: number): readonly Observation[];
  /** Simpler acts and scenarios, on which shrinking tries the choices of a failing run. */
  simpler(act: Act, scenario: Scenario): readonly (readonly [Act, Scenario])[];
  /** How large a run is, most important first; the first number is that of the children. Smaller is better. */
  size(act: Act, scenario: Scenario): readonly [children: number, ...more: readonly number[]];
  /** How many copies of the act run concurrently. If there are several, a report must name the copy in each step. */
  concurrentCopies(scenario: Scenario): number;
  nameOf(act: Act): string;
  /**
   * Finds the observation after which a failing run could not end well any more. `trace` is what was observed of the
   * failed act, up to the violation. The method is absent if the system cannot be explored state by state.
   */
  noReturn?(
    run: { readonly act: Act; readonly scenario: Scenario },
    trace: readonly Observation[],
  ): PointOfNoReturn | undefined;
  /**
   * The drafts that this one changes, the most similar one first. What one of them does in a failing schedule shows what
   * would be right. Absent if there is no other draft to compare with.
   */
  originals?(): readonly System<Act, Scenario>[];
  /** Every fault, in the order in which a simulation counts them. */
  faults(act: Act, scenarios: readonly Scenario[]): readonly CampaignFault[];
  /**
   * How often the runs have met notable situations, such as a restart after COMMIT. This shows they were not trivial.
   */
  witnesses(counters: Counters): readonly WitnessCount[];
  /** Returns a warning if no run so far has reached anything that this draft changes in its original. */
  withoutEffect?(): string | undefined;
  /** The machines' tables, which record the transitions that the runs of this act have taken so far. */
  tables?(act: Act): TablesAfterRun;
}
