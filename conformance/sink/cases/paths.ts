/**
 * Runs paths through the child machine, the model of a correct sink, on a real sink. After every step the sink must be in a state that
 * the contract allows. `child-paths.ts` has the paths, and `path-steps.ts` turns each into steps. A path that the sink leaves does not
 * count towards the coverage.
 */

import { actDigest } from '../../../model/composite/digest.ts';
import type { ChildMachineCoverage } from '../../../properties/results/result.ts';
import { NotApplicable } from '../../io/could-not-run.ts';
import { isRule } from '../contract/rules.ts';
import { ScheduleRunner } from '../schedules/schedule-runner.ts';
import { CHILD_PATHS, MACHINE_STATES, MACHINE_TRANSITIONS } from './child-paths.ts';
import { type PathEvent, stepsOf } from './path-steps.ts';
import type { SinkCase } from './steps/sink-case.ts';
import { numberWithNoun, type TestContext } from './test-context.ts';

/** Runs one path, and turns the violations of its schedule into failed checks. */
async function runPath(context: TestContext, path: readonly PathEvent[]): Promise<void> {
  const scheduleRunner = new ScheduleRunner(context.trial);
  const violations = await scheduleRunner.run(stepsOf(path) ?? []);
  for (const { label, saw: message } of violations) if (isRule(label)) context.check(label, false, message);
  if (!violations.some(({ label }) => label === 'CONTRACT-STATES'))
    context.check('CONTRACT-STATES', true, 'after every step it was where it may be');
  // Every state was one that the contract allows, so a call that did not come was one that the sink may leave out.
  const missed = scheduleRunner.describeMissedFault();
  if (missed !== undefined) throw new NotApplicable(`it goes another way than the path: ${missed}`);
}

/** The id is a hash of the path, so an id never changes its meaning. */
function idOf(path: readonly PathEvent[]): string {
  return `path-${actDigest({ path } as never).slice('sha256:'.length, 'sha256:'.length + 8)}`;
}

export const PATH_CASES: readonly SinkCase[] = CHILD_PATHS.map(({ events }) => ({
  id: idOf(events),
  title: `${numberWithNoun(events.length, 'event')} of the child machine: ${events.join(', ')}`,
  clauses: ['CONTRACT-STATES'],
  hint: 'walk the same events through your own state machine: the state after each of them is given by what the log answered',
  needs: events.includes('CRASH') ? ['virtual clock', 'crashes'] : ['virtual clock'],
  steps: (context) => runPath(context, events),
}));

/** Returns how much of the child machine the cases with these ids cover. Each pair is the number covered and the total. */
export function pathCoverage(ids: readonly string[]): ChildMachineCoverage {
  const coveredPaths = CHILD_PATHS.filter((_, index) => ids.includes(PATH_CASES[index]?.id ?? ''));
  return {
    paths: [coveredPaths.length, CHILD_PATHS.length],
    states: [new Set(coveredPaths.flatMap(({ states }) => states)).size, MACHINE_STATES.length],
    transitions: [new Set(coveredPaths.flatMap(({ transitions }) => transitions)).size, MACHINE_TRANSITIONS.length],
  };
}
