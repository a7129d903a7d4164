/**
 * Words the warnings about a failure that was seen once, and did not happen again when its schedule was repeated, or that there was no time to repeat. Such a
 * failure fails no case, but `result.ts` shows it with its trace. `remark(id, text, details)` makes a warning or a note, depending on the id.
 */

import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { stepsOf, timelineOf } from '../advice/timeline.ts';
import { parseCaseId, type RuleId } from '../check/rules/index.ts';
import { findingFor, type RunSummary } from './run.ts';
import type { ViolatingRun } from './tree/confirmations.ts';
import type { ScheduleWithRun } from './tree/tree.ts';

/** Whether the report says already that the violation follows from another failure, or that the program works only in real time. It then needs no warning. */
export function isExplainedElsewhereInReport(
  { label, schedule, run }: ViolatingRun<RunSummary>,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): boolean {
  const again = nodes.find((node) => node.schedule === schedule)?.run;
  const needsRealTime = schedule.length === 0 && again?.whyRealTime !== run.whyRealTime;
  return needsRealTime || again?.alsoBroken.includes(label) === true;
}

export function violatingRunText({ label, schedule, run }: ViolatingRun<RunSummary>): string {
  const { harm, cause } = findingFor(label, run) ?? {};
  return `with ${scheduleText(schedule)}: ${harm}${cause ? `: ${cause}` : ''}`;
}

const RULES_AGAINST_EXTRA_EFFECTS: readonly RuleId[] = ['SAGA-DOUBLE', 'EFFECT-OVERSOLD', 'EFFECT-EXCLUSIVE'];

/** A timeout alone can break these rules, and they say nothing about money or stock. */
const RULES_AGAINST_DELAY: readonly RuleId[] = ['EFFECT-ENDS', 'EFFECT-WORKS'];

/** Returns the warning or note about a run that has failed the case `label`, or has got no verdict, and has passed when it was repeated. */
export function remarkOnSingleFailure(label: string | undefined, text: string): Remark {
  const rule = label === undefined ? undefined : parseCaseId(label).rule;
  if (rule === undefined || RULES_AGAINST_DELAY.includes(rule)) return remark('late-once', text);
  const name = RULES_AGAINST_EXTRA_EFFECTS.includes(rule) ? 'doubled-once' : 'failed-once';
  return remark(name, text, { subject: label, rules: [rule] });
}

export function remarkOnUnrepeated(violatingRun: ViolatingRun<RunSummary>): Remark {
  const lateTimers = violatingRun.run.time === undefined ? '' : ', timers that were late';
  const suspects = `a rare race, a busy machine${lateTimers}, or what earlier orders have left`;
  const text = `a run failed once, and not again on a new start, ${violatingRunText(violatingRun)}. That may come from ${suspects}`;
  return remarkOnSingleFailure(violatingRun.label, text);
}

export function traceOf({ label, run }: ViolatingRun<RunSummary>): Pick<CaseResult, 'schedule' | 'timeline'> {
  const mark = findingFor(label, run)?.effect ?? null;
  return { schedule: stepsOf(run.story, mark), timeline: timelineOf(run.story, mark) };
}
