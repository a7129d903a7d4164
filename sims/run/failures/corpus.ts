/**
 * A corpus is a set of saved failures that a campaign runs again as regression tests. This file runs one of them under today's draft.
 * Unlike a replay, it does not compare the run with the recorded steps. It only asks whether the run violates a required property.
 */
import { shellWordOfDraftName } from '../../../model/shell-word.ts';
import type { CorpusResult } from '../../../properties/results/result.ts';
import type { AnyScenario, System } from '../../system.ts';
import { runWithChoices, traceUntilViolation } from '../run.ts';
import { lengthOf } from '../shrinking/length.ts';
import { failureTimeline } from '../timeline/failure-timeline.ts';
import { failureOf, type SavedRunFailure } from './failure.ts';
import { summaryOf } from './summary.ts';

/** A saved failure is known by its id and its property, and its run is determined by the act, the scenario and the choices (`tape`). */
export type CorpusSchedule<Act = unknown, Scenario extends AnyScenario = AnyScenario> = Pick<
  SavedRunFailure<Act, Scenario>,
  'id' | 'property' | 'act' | 'scenario' | 'tape'
>;

/** If the run violates several properties, the result reports the property for which the schedule was saved. */
export function rerunSchedule<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { id, property, act, scenario, tape }: CorpusSchedule<Act, Scenario>,
): CorpusResult {
  const run = runWithChoices(system, act, scenario, tape);
  const required = system.properties.filter((each) => system.isRequired(each)).map((each) => each.id);
  const violations = run.violations.filter((each) => required.includes(each.property));
  const violation = violations.find((each) => each.property === property) ?? violations[0];
  if (violation === undefined) return { id, property, failure: null };
  const [children] = system.size(act, scenario);
  const counterexample = { run, violation, length: lengthOf(traceUntilViolation(run, violation), children) };
  /** The failure keeps the id of its saved file. That file may be of another draft, so the command names today's draft. */
  const failure = { ...failureOf(system, counterexample), id };
  const replay = `finality replay ${id} --draft ${shellWordOfDraftName(system.name)}`;
  const timeline = failureTimeline(system, run, violation);
  const summary = summaryOf(system as System, counterexample, null, failure);
  return { id, property, failure: { ...summary, replay, timeline } };
}
