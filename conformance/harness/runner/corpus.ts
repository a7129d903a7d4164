/** Replays the *corpus*, which is the list of saved schedules that the user has given, before the search generates new ones. */
import type { FoundScheduleResult } from '../../../properties/results/result.ts';
import { scheduleText } from '../search/faults.ts';
import { needsPowerLoss, type SavedSchedule } from '../search/saved.ts';
import type { SearchBlocker } from '../search/tally.ts';
import type { ScheduleOutcome, ScheduleRunner } from './schedule-runner.ts';
import type { SearchContext } from './search-options.ts';
import type { CorpusResult } from './search-record.ts';

const NEEDS_POWER_LOSS: SearchBlocker = {
  fault: 'limit',
  why: 'a saved schedule was found with --power-loss, and shows nothing without it',
};

/** Every schedule is run, also after one that has tested nothing. The field `stuck` of the result has the first reason why one has tested nothing. */
export async function replayCorpus(context: SearchContext, runner: ScheduleRunner): Promise<CorpusResult> {
  const { state, generator, plan, options } = context;
  const isFromPropertyTest = options.onDrawnSchedule !== undefined;
  const whyNot = isFromPropertyTest ? generator.whyNot?.(state.facts.learnt, state.facts.hasVirtualClock) : null;
  if (whyNot) return { found: [], stuck: { fault: 'limit', why: whyNot } };

  const found: FoundScheduleResult[] = [];
  let blocker: SearchBlocker | null = null;
  for (const [index, saved] of plan.corpus.entries()) {
    if (needsPowerLoss(saved) && options.powerLoss === undefined) {
      blocker ??= NEEDS_POWER_LOSS;
      continue;
    }
    const outcome = await runner.run(`saved-${index + 1}`, saved);
    options.onDrawnSchedule?.(outcome);
    state.addFacts({ remarks: outcome.remarks });
    // A failure is named after the rule for which the schedule was saved, if the schedule still breaks that rule.
    const label = outcome.brokenRules.find((rule) => saved.breaks.includes(rule)) ?? outcome.brokenRules[0];
    if (label !== undefined) found.push(runner.describeFailure(label, null, outcome));
    else blocker ??= whyNothingWasShown(saved, outcome, isFromPropertyTest);
  }
  return { found, stuck: blocker };
}

/** Returns null if the schedule has really passed. A saved schedule whose faults were all missed has tested nothing. */
function whyNothingWasShown(
  saved: SavedSchedule,
  outcome: ScheduleOutcome,
  isFromPropertyTest: boolean,
): SearchBlocker | null {
  const { verdict } = outcome.result;
  if (verdict.verdict === 'could not run') return { fault: verdict.fault, why: verdict.why };
  if (verdict.verdict === 'not applicable') return { fault: 'limit', why: verdict.why };
  const hasMissedAllFaults = saved.steps.length > 0 && outcome.schedule.steps.length === 0;
  if (!hasMissedAllFaults || isFromPropertyTest) return null;
  return { fault: 'limit', why: `the target no longer makes the calls of ${scheduleText(saved.steps)}` };
}
