/**
 * Runs one fault plan on a document under a draft, for `finality sim --plan` and for `composite-finality/fast-check`. A *fault plan* is a list
 * of entries, each of which names one fault and the occasion for it. An entry with the field `with` is a setting for the whole run.
 *
 * `language.scriptOf` turns a plan into a simulation and its faults. `runUnder` runs that simulation and checks all properties. `finishUnder` makes the same
 * run, and checks a property only when asked.
 */
import type { DocumentKind } from '../../model/files/document.ts';
import { parsed } from '../../model/input.ts';
import { isJsonObject } from '../../model/json/canonical-json.ts';
import type { Observation } from '../../model/observation.ts';
import type { Act } from '../../sims/composite/act.ts';
import { type Recording, recordingOf } from '../../sims/run/run.ts';
import { systemInThread } from '../../sims/run/systems/in-thread.ts';
import {
  type FinishedRun,
  type PlanLanguage,
  readFaultPlan,
  type Verdicts,
} from '../../sims/simulator/plan-language.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import { compositePlanLanguage } from '../../sims/systems/composite/simulated/planned-faults.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { taskPlanLanguage } from '../../sims/systems/delegation/simulated/planned-faults.ts';
import { DelegationSystem } from '../../sims/systems/delegation/system.ts';
import { orThrow, usageError } from '../input-error.ts';
import type { SimulationInput } from '../kinds/kind.ts';
import { firstViolation, propertiesNamed, stepsOf } from './single-run.ts';

/** A list of entries. A YAML file must be a mapping, so the list may also be the only field, `plan`. */
export const PLAN_FILE: DocumentKind<unknown> = {
  name: 'fault plan, which is a JSON list or has the field "plan"',
  read: (value) => parsed(isJsonObject(value) && Object.keys(value).join() === 'plan' ? value.plan : value),
};

/** The model that a plan runs on, and the `language` that validates its entries and turns them into a simulation with faults. */
export interface FaultPlanModel<Entry> {
  readonly system: System;
  readonly language: PlanLanguage<Entry>;
}

export function faultPlanModelOf({ kind, system, act }: SimulationInput): FaultPlanModel<object> {
  const hasFunctions = system instanceof CompositeSystem && systemInThread(system.sent) !== undefined;
  if (system instanceof CompositeSystem && !hasFunctions)
    return { system, language: compositePlanLanguage(system.compiled, act as Act) };
  if (system instanceof DelegationSystem)
    return { system, language: taskPlanLanguage(system.compiled(act as Delegation)) };
  const what = hasFunctions ? 'draft that adds roles or properties' : kind;
  throw usageError(
    `there are no fault plans for a ${what}`,
    'Give a composite or a delegated task, or use seeded runs.',
  );
}

type Recorded = Recording & { readonly scenario: AnyScenario };

/** The run of one plan. `Id`: the properties of its kind of document. */
export class PlanRun<Id extends string, Entry> {
  /** Every observation, in order. Most runs are only judged, so it is recorded by a second run when it is first read. */
  declare readonly trace: readonly Observation[];
  /** The properties that the run violates, each with the `seq` of the observation that completed the violation. */
  declare readonly violations: readonly { readonly property: Id; readonly at: number }[];
  /** False if the run reached its limit of events. It then says nothing about closure. */
  readonly quiet: boolean;
  readonly #subject: FaultPlanModel<Entry>;
  readonly #plan: readonly Entry[];
  readonly #entriesAsGiven: readonly Entry[];
  readonly #finished: FinishedRun;
  #allVerdicts: Verdicts | undefined;
  #recording: Recorded | undefined;
  #unapplied: readonly Entry[] | undefined;

  /** `source` names the plan in an error. */
  constructor(subject: FaultPlanModel<Entry>, plan: unknown, source = 'the plan') {
    this.#subject = subject;
    this.#entriesAsGiven = [...orThrow(source, readFaultPlan(subject.language, plan))];
    /** The copies keep a later change of the plan from changing the trace. */
    this.#plan = this.#entriesAsGiven.map((entry) => ({ ...entry }));
    const { simulation, faults } = subject.language.scriptOf(this.#plan);
    this.#finished = simulation.finishUnder(faults);
    this.quiet = this.#finished.quiet;
    Object.defineProperties(this, PlanRun.#COMPUTED_WHEN_READ);
  }

  /** These getters belong to each run, and not to the class, so that a spread, JSON and `toEqual` see them. */
  static readonly #COMPUTED_WHEN_READ: PropertyDescriptorMap = {
    trace: {
      enumerable: true,
      get(this: PlanRun<string, unknown>) {
        return this.#recorded.trace;
      },
    },
    violations: {
      enumerable: true,
      get(this: PlanRun<string, unknown>) {
        this.#allVerdicts ??= this.#finished.verdictsOn(this.#subject.system.properties);
        return this.#allVerdicts.violations;
      },
    },
  };

  #verdictsOn(ids: readonly Id[]): Verdicts {
    return this.#finished.verdictsOn(propertiesNamed(this.#subject.system, ids));
  }

  get #recorded(): Recorded {
    this.#recording ??= record(this.#subject, this.#plan);
    return this.#recording;
  }

  /** The entries that never applied: without all of them, the run has the same observations at the same times. */
  get unapplied(): readonly Entry[] {
    this.#unapplied ??= unappliedIn(this.#subject, this.#plan, this.#recorded).map(
      (place) => this.#entriesAsGiven[place] as Entry,
    );
    return this.#unapplied;
  }

  /** What the first violation of these properties is, in one sentence. Without arguments, of all that the draft claims. */
  violation(...properties: readonly Id[]): string | undefined {
    return firstViolation(this.#subject.system, this.#verdictsOn(properties), properties)?.text;
  }

  /** Says in one sentence which of these properties the run does not decide, if there is one. */
  undecided(...properties: readonly Id[]): string | undefined {
    const open = this.#verdictsOn(properties).unjudged;
    const why = this.quiet ? 'the run ends in doubt' : 'the run has reached its limit of events';
    return open.length === 0 ? undefined : `${open.map(({ id }) => id).join(', ')} could not be judged, since ${why}`;
  }

  /** Throws, with the steps, if the run violates one of these properties or does not decide it. */
  assertHolds(...properties: readonly Id[]): void {
    const { system } = this.#subject;
    const verdicts = this.#verdictsOn(properties);
    if (verdicts.violations.length === 0 && verdicts.unjudged.length === 0) return;
    const violation = firstViolation(system, verdicts, properties);
    if (violation !== undefined)
      throw new Error([violation.text, ...stepsOf(system, this.#recorded, violation.at)].join('\n'));
    const undecided = this.undecided(...properties);
    if (undecided !== undefined) throw new Error([undecided, ...stepsOf(system, this.#recorded)].join('\n'));
  }

  /** The steps, and the entries that never applied. */
  toString(): string {
    const unapplied = this.unapplied.map((entry) => `Never applied: ${JSON.stringify(entry)}`);
    return [...stepsOf(this.#subject.system, this.#recorded), ...unapplied].join('\n');
  }
}

function record<Entry>({ system, language }: FaultPlanModel<Entry>, plan: readonly Entry[]): Recorded {
  const { simulation, faults } = language.scriptOf(plan);
  const recording = recordingOf(system, simulation.act, simulation, () => simulation.runUnder(faults));
  return { ...recording, scenario: simulation.scenario };
}

const isEnd = ({ type }: Observation): boolean => type === 'run.ended' || type === 'task.ended';

/**
 * Returns the indexes of the entries without which the run is the same. It drops them from the last one on, since of two entries for one
 * occasion the first applies.
 */
function unappliedIn<Entry>(subject: FaultPlanModel<Entry>, plan: readonly Entry[], run: Recorded): readonly number[] {
  /** The last observation has the time of the last event, even if no party has taken that. */
  const traceTextOf = ({ trace }: Recorded): string =>
    JSON.stringify(trace.map((each) => (isEnd(each) ? { ...each, at: 0 } : each)));
  const traceOfWholePlan = traceTextOf(run);
  const unapplied: number[] = [];
  let needed = plan;
  for (const [index, entry] of [...plan.entries()].reverse()) {
    /** The first setting of each name holds for the whole run, also if it has made no difference. */
    const setting: unknown = Object(entry).with;
    if (setting !== undefined && plan.findIndex((each) => Object(each).with === setting) === index) continue;
    const without = needed.toSpliced(index, 1);
    if (traceTextOf(record(subject, without)) !== traceOfWholePlan) continue;
    needed = without;
    unapplied.unshift(index);
  }
  return unapplied;
}
