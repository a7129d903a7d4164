/**
 * A failure file: everything that a violation needs to be seen again, by another person on another machine.
 * The tape is the schedule; the recorded steps are there to notice when a replay goes another way.
 */

import * as z from 'zod';
import { actDigest } from '../../model/composite/digest.ts';
import type { Observation } from '../../model/observation.ts';
import { draftWord } from '../../model/shell-word.ts';
import type { Property, PropertyId } from '../../properties/property.ts';
import { registrySteps } from '../../properties/registry-steps.ts';
import type { FailureSummary, ReplayResult, ScheduleStep } from '../../properties/results/result.ts';
import { scheduleOf, seenIn } from '../../properties/sentences.ts';
import type { AnyScenario, System } from '../system.ts';
import { tapeSchema } from './choices.ts';
import { failureTimeline } from './failure-timeline.ts';
import type { Run, Violation } from './run.ts';
import type { Counterexample } from './shrink.ts';

/** `composite.issued` of the largest document names 256 children of 128 characters each. */
const LINE = 65_536;

const stepSchema = z.strictObject({
  at: z.int().min(0),
  stimulus: z.string().max(512),
  showed: z.array(z.string().max(LINE)).max(4096),
});

/** What the failure files of all systems have; each adds its format, its properties, its act and its scenario. */
export const failureMembers = {
  id: z.string().regex(/^[A-Za-z0-9-]{1,64}$/),
  draft: z.string().max(1024),
  /** Registry steps up to the violation. */
  steps: z.int().min(0),
  tape: tapeSchema,
  /** Stimuli and what followed, up to the violation. */
  recorded: z.array(stepSchema).max(1_000_001),
};

export interface Failure<Act = unknown, Scenario extends AnyScenario = AnyScenario> {
  readonly format: string;
  readonly version: number;
  readonly id: string;
  readonly draft: string;
  readonly property: PropertyId;
  readonly steps: number;
  readonly act: Act;
  readonly scenario: Scenario;
  readonly tape: z.infer<typeof tapeSchema>;
  readonly recorded: readonly z.infer<typeof stepSchema>[];
}

/** One observation as one comparable line, without its place in the trace. */
export function observationLine(observation: Observation): string {
  const { seq, at, cause, ...rest } = observation;
  void seq;
  void at;
  void cause;
  return JSON.stringify(Object.fromEntries(Object.entries(rest).sort(([a], [b]) => (a < b ? -1 : 1))));
}

export function recordedSteps(run: Pick<Run, 'trace' | 'steps'>, end: number): Failure['recorded'] {
  return run.steps
    .filter((step) => step.from <= end)
    .map((step) => ({
      at: step.at,
      stimulus: step.stimulus,
      showed: run.trace.slice(step.from, Math.min(step.to, end + 1)).map(observationLine),
    }));
}

function propertyOf(system: Pick<System, 'properties'>, id: PropertyId): Property {
  const found = system.properties.find((each) => each.id === id);
  if (found === undefined) throw new RangeError(`no property ${id}`);
  return found;
}

export function failureOf<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { run, violation, length }: Counterexample<Act, Scenario>,
): Failure<Act, Scenario> {
  const { act, scenario, tape } = run;
  const content = { draft: system.name, property: violation.property, act, scenario, tape };
  const digest = actDigest(content as never).slice('sha256:'.length, 'sha256:'.length + 10);
  return {
    ...system.failureFile,
    id: `${violation.property}-${digest}`,
    draft: system.name,
    property: violation.property,
    steps: length.steps,
    act,
    scenario,
    tape: Object.fromEntries(Object.entries(tape).map(([site, values]) => [site, [...values]])),
    recorded: recordedSteps(run, violation.at),
  };
}

/** The two witnesses of a violation and one line per registry step up to it: what a person reads. */
function wordsFor(
  system: System,
  run: Run,
  violation: Violation,
): { readonly seen: readonly string[]; readonly schedule: readonly ScheduleStep[] } {
  const property = propertyOf(system, violation.property);
  const cut = run.trace.slice(0, violation.at + 1);
  const isAmongSeveral = system.sideBySide(run.scenario) > 1;
  return {
    seen: seenIn(property, cut, ({ at }) => ` at ${at} ms`, isAmongSeveral),
    schedule: scheduleOf(cut, isAmongSeveral),
  };
}

export function summaryOf(
  system: System,
  { run, violation }: Pick<Counterexample, 'run' | 'violation'>,
  index: number | null,
  failure: Pick<Failure, 'id' | 'steps'>,
): FailureSummary {
  const { rule, clauses } = propertyOf(system, violation.property);
  return {
    id: failure.id,
    property: violation.property,
    rule,
    clauses,
    draft: system.name,
    scenario: run.scenario.name,
    ...wordsFor(system, run, violation),
    steps: failure.steps,
    replay: `finality replay ${failure.id}${system.replayedUnder === null ? '' : ` --draft ${draftWord(system.replayedUnder)}`}`,
    run: index,
  };
}

export function replayResult(failure: Failure, system: System, run: Run, replayed: Replayed): ReplayResult {
  const violation = replayed.verdict === 'STILL FAILS' ? replayed.violation : undefined;
  const judged = violation?.property ?? failure.property;
  const { rule, clauses } = propertyOf(system, judged);
  return {
    verdict: replayed.verdict,
    id: failure.id,
    property: judged,
    rule,
    clauses,
    recordedDraft: failure.draft,
    draft: system.name,
    recordedSteps: failure.steps,
    steps: violation === undefined ? null : registrySteps(run.trace.slice(0, violation.at + 1)).length,
    ...(violation === undefined ? { seen: [], schedule: [] } : wordsFor(system, run, violation)),
    diverged:
      replayed.verdict === 'DIVERGED' ? { step: replayed.step, expected: replayed.expected, got: replayed.got } : null,
    alsoViolated: run.violations
      .filter((each) => each.property !== judged && system.isRequired(propertyOf(system, each.property)))
      .map((each) => each.property),
    full: recordedSteps(run, run.trace.length),
    ...(replayed.verdict === 'DIVERGED' ? { recorded: [...failure.recorded] } : {}),
    ...(violation === undefined ? {} : { timeline: failureTimeline(system, run, violation) }),
  };
}

export type Replayed =
  | { readonly verdict: 'FIXED' }
  | { readonly verdict: 'STILL FAILS'; readonly violation: Violation }
  /** The harness itself went another way while the parties had not: no statement about the draft is possible. */
  | { readonly verdict: 'DIVERGED'; readonly step: number; readonly expected: string; readonly got: string };

export type ReplayRules = Pick<System, 'properties' | 'isRequired' | 'ownsStimuli'>;

/** Observations that the engine chooses: a difference in one of them is no reaction of a party. */
const ENGINE: ReadonlySet<string> = new Set([
  'fault',
  'log.down',
  'log.up',
  'log.answered',
  'crashed',
  'restarted',
  'timer.fired',
  'decision.received',
]);

function isOfTheEngine(line: string): boolean {
  return [...ENGINE].some((type) => line.includes(`"type":"${type}"`));
}

/** The files of releases before 0.10.0 lack the lines about added messages, so those are not compared. */
const withoutAddedMessages = (steps: Failure['recorded']): Failure['recorded'] =>
  steps.map((step) => ({
    ...step,
    showed: step.showed.filter((line) => !/"type":"message\.(sent|received)"/.test(line)),
  }));

/**
 * Compares a replay with what was recorded. The first difference decides what it means: a different reaction of a party is
 * a change of the thing judged, so the verdict on the property counts; a different stimulus while all reactions were the
 * same is a change of the harness or of the file.
 */
export function judgeReplay(
  failure: Pick<Failure, 'property' | 'recorded'>,
  system: ReplayRules,
  run: Pick<Run, 'trace' | 'steps' | 'violations'>,
): Replayed {
  const now = withoutAddedMessages(recordedSteps(run, run.trace.length));
  for (const [index, then] of withoutAddedMessages(failure.recorded).entries()) {
    const step = now[index];
    if (step === undefined || step.stimulus !== then.stimulus || step.at !== then.at) {
      if (system.ownsStimuli === true) break;
      const got = step === undefined ? 'the end of the run' : `${step.stimulus} at ${step.at} ms`;
      return { verdict: 'DIVERGED', step: index + 1, expected: `${then.stimulus} at ${then.at} ms`, got };
    }
    const last = index === failure.recorded.length - 1;
    const same = then.showed.every((line, at) => step.showed[at] === line);
    /** The recording stops at the violation, in the middle of its step; every earlier step is recorded whole. */
    if (same && (last || step.showed.length === then.showed.length)) continue;
    const at = then.showed.findIndex((line, place) => step.showed[place] !== line);
    const place = at < 0 ? then.showed.length : at;
    const [expected = 'nothing more', got = 'nothing more'] = [then.showed[place], step.showed[place]];
    if (!isOfTheEngine(expected) && !isOfTheEngine(got)) break;
    return { verdict: 'DIVERGED', step: index + 1, expected, got };
  }
  /** A schedule that no longer breaks the recorded property but another required one is not fixed. */
  const broken = run.violations.filter((each) => system.isRequired(propertyOf(system, each.property)));
  const violation = run.violations.find((each) => each.property === failure.property) ?? broken[0];
  return violation === undefined ? { verdict: 'FIXED' } : { verdict: 'STILL FAILS', violation };
}
