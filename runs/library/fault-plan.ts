/** Runs one fault plan on a document under a draft, for `finality sim --plan` and for `composite-finality/fast-check`. */
import type { DocumentKind } from '../../model/files/document.ts';
import { parsed } from '../../model/input.ts';
import { isJsonObject } from '../../model/json/canonical-json.ts';
import type { Observation } from '../../model/observation.ts';
import type { Act } from '../../sims/composite/act.ts';
import { choicesOnCue } from '../../sims/fault-plan/cues.ts';
import { type PlanLanguage, readFaultPlan } from '../../sims/fault-plan/language.ts';
import { type Recording, recordingOf } from '../../sims/run/run.ts';
import type { AnyScenario, System } from '../../sims/system.ts';
import { compositePlanLanguage } from '../../sims/systems/composite/plan-script.ts';
import { CompositeSystem } from '../../sims/systems/composite/system.ts';
import type { Delegation } from '../../sims/systems/delegation/delegation.ts';
import { taskPlanLanguage } from '../../sims/systems/delegation/plan-script.ts';
import { orThrow, usageError } from '../input-error.ts';
import type { SimulationInput } from '../inputs/simulation-input.ts';
import { firstViolation, propertiesNamed, stepsOf } from './single-run.ts';

/** A list of entries. A YAML file must be a mapping, so the list may also be the only field, `plan`. */
export const PLAN_FILE: DocumentKind<unknown> = {
  name: 'fault plan, which is a JSON list or has the field "plan"',
  read: (value) => parsed(isJsonObject(value) && Object.keys(value).join() === 'plan' ? value.plan : value),
};

export interface PlanSubject<Entry> {
  readonly system: System;
  readonly language: PlanLanguage<Entry>;
}

export function planSubjectOf({ kind, system, act }: SimulationInput): PlanSubject<object> {
  if (system instanceof CompositeSystem) return { system, language: compositePlanLanguage(system, act as Act) };
  if (kind === 'delegated task') return { system, language: taskPlanLanguage(act as Delegation) };
  const what = kind === 'open composite' ? 'draft that adds roles or properties' : kind;
  throw usageError(
    `there are no fault plans for a ${what}`,
    'Give a composite or a delegated task, or use seeded runs.',
  );
}

type Recorded = Recording & { readonly scenario: AnyScenario; readonly unjudged: System['properties'] };

/** The run of one plan. `Id`: the properties of its kind of document. */
export class PlanRun<Id extends string, Entry> {
  /** Every observation, in order. */
  readonly trace: readonly Observation[];
  /** The properties that the run violates, each with the `seq` of the observation that completed the violation. */
  readonly violations: readonly { readonly property: Id; readonly at: number }[];
  /** False if the run reached its limit of events. It then says nothing about closure. */
  readonly quiet: boolean;
  readonly #subject: PlanSubject<Entry>;
  readonly #plan: readonly Entry[];
  readonly #recorded: Recorded;
  #unapplied: readonly Entry[] | undefined;

  /** `source` names the plan in an error. */
  constructor(subject: PlanSubject<Entry>, plan: unknown, source = 'the plan') {
    this.#subject = subject;
    this.#plan = [...orThrow(source, readFaultPlan(subject.language, plan))];
    this.#recorded = record(subject, this.#plan, source);
    this.trace = this.#recorded.trace;
    this.violations = this.#recorded.violations.map(({ property, at }) => ({ property: property as Id, at }));
    this.quiet = this.#recorded.quiet;
  }

  /** The entries that never applied: without all of them, the run has the same observations at the same times. */
  get unapplied(): readonly Entry[] {
    this.#unapplied ??= unappliedIn(this.#subject, this.#plan, this.#recorded);
    return this.#unapplied;
  }

  /** What the first violation of these properties is, in one sentence. Without arguments, of all that the draft claims. */
  violation(...properties: readonly Id[]): string | undefined {
    return firstViolation(this.#subject.system, this.#recorded, properties)?.text;
  }

  /** Says in one sentence which of these properties the run does not decide, if there is one. */
  undecided(...properties: readonly Id[]): string | undefined {
    const open = propertiesNamed(this.#subject.system, properties).filter((each) =>
      this.#recorded.unjudged.includes(each),
    );
    const why = this.quiet ? 'the run ends in doubt' : 'the run has reached its limit of events';
    return open.length === 0 ? undefined : `${open.map(({ id }) => id).join(', ')} could not be judged, since ${why}`;
  }

  /** Throws, with the steps, if the run violates one of these properties or does not decide it. */
  assertHolds(...properties: readonly Id[]): void {
    const { system } = this.#subject;
    const violation = firstViolation(system, this.#recorded, properties);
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

function record<Entry>({ system, language }: PlanSubject<Entry>, plan: readonly Entry[], source = ''): Recorded {
  const { act, scenario, cues } = orThrow(source, language.scriptOf(plan));
  const simulation = system.simulation(act, scenario);
  const recording = recordingOf(system, act, simulation, choicesOnCue(cues, simulation.sites));
  const unjudged = system.properties.filter((_, index) => simulation.counters.unjudged[index] !== 0);
  return { ...recording, scenario, unjudged };
}

const isEnd = ({ type }: Observation): boolean => type === 'run.ended' || type === 'task.ended';

/** It begins with the last entry, since the first of two entries for one occasion is the one that applies. */
function unappliedIn<Entry>(subject: PlanSubject<Entry>, plan: readonly Entry[], run: Recorded): readonly Entry[] {
  /** The last observation has the time of the last event, even if no party has taken that. */
  const courseOf = ({ trace }: Recorded): string =>
    JSON.stringify(trace.map((each) => (isEnd(each) ? { ...each, at: 0 } : each)));
  const course = courseOf(run);
  const unapplied: Entry[] = [];
  let needed = plan;
  for (const [index, entry] of [...plan.entries()].reverse()) {
    /** The first setting of each name holds for the whole run, also if it has made no difference. */
    const setting: unknown = Object(entry).with;
    if (setting !== undefined && plan.findIndex((each) => Object(each).with === setting) === index) continue;
    const without = needed.toSpliced(index, 1);
    if (courseOf(record(subject, without)) !== course) continue;
    needed = without;
    unapplied.unshift(entry);
  }
  return unapplied;
}
