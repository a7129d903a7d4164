/**
 * What runs from choices alone: composites under a draft, delegated tasks, or a protocol of one's own. Everything that records, shortens,
 * repeats, deals out and keeps runs (`run/`) is written against this, and knows no role. `systems/` has the systems.
 */

import type { Observation } from '../model/observation.ts';
import type { Effect } from '../properties/compiled/effects.ts';
import type { PartyNames } from '../properties/party-names.ts';
import type { Judgement, Property } from '../properties/property.ts';
import type { PropertySet } from '../properties/property-set.ts';
import type { WitnessCount } from '../properties/results/result.ts';
import type { Choices } from './run/choices.ts';
import type { Recorder } from './run/observations/recorder.ts';
import type { NamedDraft } from './run/observations/trace-lines.ts';
import type { NoReturn } from './run/timeline/no-return.ts';
import type { PartyState } from './run/timeline/party-states.ts';

export interface RunOutcome {
  /** `Simulation.violatedAt` has the places. */
  readonly violated: PropertySet;
  readonly events: number;
  readonly quiet: boolean;
  /** 53-bit hash of the order of observations, times left out. */
  readonly hash: number;
}

/** Counters over many runs; the caller owns and resets them. */
export class Counters {
  /** How often each letter was observed. */
  letters = new Float64Array(512);
  restartsOnCommit = 0;
  /** The runs that `within` has cut, and by property those whose last state has violated it. */
  readonly outside = { runs: 0, violations: new Map<string, number>() };
  /** How often each fault struck, by its place in `System.faults`. */
  readonly struck: number[] = [];
  private readonly sums: Readonly<Record<'exercised' | 'unjudged', Float64Array>>;
  /** The effects of a joint monitor, and how often each has come up since it was last added to `sums`. */
  private effects: readonly Effect[] = [];
  private times = new Float64Array(0);
  private hasTimes = false;

  constructor(properties: number) {
    this.sums = { exercised: new Float64Array(properties), unjudged: new Float64Array(properties) };
  }

  /** Per property. Ask again after further runs. */
  get exercised(): Float64Array {
    if (this.hasTimes) this.addTimes();
    return this.sums.exercised;
  }

  get unjudged(): Float64Array {
    if (this.hasTimes) this.addTimes();
    return this.sums.unjudged;
  }

  /** Where a run counts these effects by their numbers, which is cheaper than counting each property of each. */
  forEffects(effects: readonly Effect[]): Float64Array {
    if (effects !== this.effects || effects.length > this.times.length) {
      this.addTimes();
      this.effects = effects;
      this.times = new Float64Array(effects.length * 2);
    }
    this.hasTimes = true;
    return this.times;
  }

  private addTimes(): void {
    const { sums, times } = this;
    for (const [number, { exercised, unjudged }] of this.effects.entries()) {
      const count = times[number] ?? 0;
      for (const property of exercised) (sums.exercised[property] as number) += count;
      for (const property of unjudged) (sums.unjudged[property] as number) += count;
    }
    times.fill(0);
    this.hasTimes = false;
  }

  /** `letters`, with room for so many. */
  forLetters(count: number): Float64Array {
    if (count > this.letters.length) {
      const grown = new Float64Array(count * 2);
      grown.set(this.letters);
      this.letters = grown;
    }
    return this.letters;
  }

  strike(fault: number): void {
    while (this.struck.length <= fault) this.struck.push(0);
    this.struck[fault] = (this.struck[fault] as number) + 1;
  }
}

/** A fault that a system can inject, as the scenarios of one campaign see it. */
export interface CampaignFault {
  readonly name: string;
  /** `off`: no scenario has it. `required`: the user asked for it, so a campaign in which it never strikes is inconclusive. */
  readonly use: 'off' | 'optional' | 'required';
}

/**
 * The faults of a scenario that was chosen by name are asked for, unless the document gives them no occasion. The default list of
 * scenarios is for all documents and any number of runs, so its faults are only counted.
 */
export function faultUse<Scenario>(
  scenarios: readonly Scenario[],
  weightIn: (scenario: Scenario) => number,
  canStrike = true,
): CampaignFault['use'] {
  if (!scenarios.some((each) => weightIn(each) > 0)) return 'off';
  return scenarios.length === 1 && canStrike ? 'required' : 'optional';
}

/** One act in one scenario, ready to run as often as asked. A run is a function of the choices. */
export interface Simulation {
  /** Names of the sites at which a run asks for choices, in index order. */
  readonly sites: readonly string[];
  /** Per property: `seq` of the observation that completed its first violation in the last run, or -1. */
  readonly violatedAt: ArrayLike<number>;
  counters: Counters;
  recorder: Recorder | undefined;
  /** Names every stimulus in words; the dearer half of recording, so it is asked for separately. */
  narrator: Pick<Recorder, 'stimulus'> | undefined;
  run(choices: Choices): RunOutcome;
  /** Where each party stands now, in one of the acts that run side by side. A narrator asks for it between two stimuli. */
  standing(act: number): readonly PartyState[];
}

/** What may go wrong in a run, how often and for how long. The name is for people. */
export interface AnyScenario {
  readonly name: string;
}

/** A draft as a thread can be sent it: its name, or all of it if a file says more than that. */
export type SentDraft =
  | string
  | (NamedDraft & { readonly base?: string; readonly protocol?: object; readonly digest?: string });

/**
 * `Act`: what takes part: a composite act, a delegated task, a protocol with so many participants. The constructor of a system is cheap;
 * machines are compiled when the first simulation is asked for.
 */
export interface System<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  /** Of the draft. */
  readonly name: string;
  readonly sent: SentDraft;
  /** How `finality replay` is told the draft, if a failure file alone may not name it. */
  readonly replayedUnder: string | null;
  /** How its failure files begin. */
  readonly failureFile: { readonly format: string; readonly version: number };
  /** What happens by itself is a part of the draft, so a replay in which something else happens is a change of the draft. */
  readonly ownsStimuli?: true;
  readonly names?: PartyNames | undefined;
  readonly properties: readonly Property[];
  /** How its properties are judged in a recorded trace. */
  readonly judgement: Judgement;
  /** Whether a violation counts against the draft. */
  isRequired(property: Property): boolean;
  /** Whether the draft claims something else, so that this property is not judged. */
  isLeftOut(property: Property): boolean;
  /** Whether runs lack something of the draft that this property depends on. They may still violate it. */
  cannotPass?(property: Property): boolean;
  /** Whether the act is large enough for a property to come up in it; one that is not cannot owe its exercise. */
  canComeUp(property: Property, act: Act): boolean;
  simulation(act: Act, scenario: Scenario): Simulation;
  /** The recorded observations with a `seq` below `end`. */
  trace(recorder: Recorder, act: Act, end?: number): readonly Observation[];
  /** Simpler acts and scenarios, on which the same tape is tried when a schedule is shortened. */
  simpler(act: Act, scenario: Scenario): readonly (readonly [Act, Scenario])[];
  /** How large a run is, most important first; the first number is that of the children. Smaller is better. */
  size(act: Act, scenario: Scenario): readonly [children: number, ...more: readonly number[]];
  /** How many acts run side by side, and so must be told apart in words. */
  sideBySide(scenario: Scenario): number;
  nameOf(act: Act): string;
  /**
   * After which observation a failing run could not end well any more. `trace`: what was observed of the act that failed,
   * up to the violation. Absent if the system cannot be explored state by state.
   */
  noReturn?(run: { readonly act: Act; readonly scenario: Scenario }, trace: readonly Observation[]): NoReturn;
  /**
   * The drafts that this one changes, the most similar one first. What one of them does in a failing schedule shows what
   * would be right. Absent if there is no other draft to compare with.
   */
  originals?(): readonly System<Act, Scenario>[];
  /** Every fault, in the order in which a simulation counts them. */
  faults(act: Act, scenarios: readonly Scenario[]): readonly CampaignFault[];
  /** What really happened over many runs. */
  witnesses(counters: Counters): readonly WitnessCount[];
  /** Says so if nothing that the draft changes has come up in any run so far. */
  withoutEffect?(): string | undefined;
}
