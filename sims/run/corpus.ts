/**
 * Schedules that once violated something, under today's draft. Unlike a replay it does not matter whether the harness still goes
 * the recorded way: the tape is a schedule like any other, and it is judged.
 */
import { draftWord } from '../../model/shell-word.ts';
import type { CorpusResult } from '../../properties/results/result.ts';
import type { AnyScenario, System } from '../system.ts';
import { type Failure, failureOf, summaryOf } from './failure.ts';
import { failureTimeline } from './failure-timeline.ts';
import { cutAt, lengthOf, runTape } from './run.ts';

export type CorpusSchedule<Act = unknown, Scenario extends AnyScenario = AnyScenario> = Pick<
  Failure<Act, Scenario>,
  'id' | 'property' | 'act' | 'scenario' | 'tape'
>;

export function playedAgain<Act, Scenario extends AnyScenario>(
  system: System<Act, Scenario>,
  { id, property, act, scenario, tape }: CorpusSchedule<Act, Scenario>,
): CorpusResult {
  const run = runTape(system, act, scenario, tape);
  const required = system.properties.filter((each) => system.isRequired(each)).map((each) => each.id);
  const broken = run.violations.filter((each) => required.includes(each.property));
  const violation = broken.find((each) => each.property === property) ?? broken[0];
  if (violation === undefined) return { id, property, failure: null };
  const [children] = system.size(act, scenario);
  const counterexample = { run, violation, length: lengthOf(cutAt(run, violation), children) };
  const failure = { ...failureOf(system, counterexample), id };
  const replay = `finality replay ${id} --draft ${draftWord(system.name)}`;
  const timeline = failureTimeline(system, run, violation);
  const summary = summaryOf(system as System, counterexample, null, failure);
  return { id, property, failure: { ...summary, replay, timeline } };
}
