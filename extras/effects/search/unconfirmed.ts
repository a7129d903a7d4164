/** A failure that was seen, and was not confirmed, fails no case. But its case tells of it, and has its run. */

import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { stepsOf, timelineOf } from '../advice/timeline.ts';
import { parseCaseId, type RuleId } from '../check/rules/index.ts';
import { findingFor, type Run } from './run.ts';
import type { Sighting } from './tree/confirmations.ts';
import type { Node } from './tree/tree.ts';

/** The report says already that it follows from another failure, or that the program works only in real time. */
export function isExplained({ label, schedule, run }: Sighting<Run>, nodes: readonly Node<Run>[]): boolean {
  const again = nodes.find((node) => node.schedule === schedule)?.run;
  const needsRealTime = schedule.length === 0 && again?.whyRealTime !== run.whyRealTime;
  return needsRealTime || again?.alsoBroken.includes(label) === true;
}

export function sightingText({ label, schedule, run }: Sighting<Run>): string {
  const { harm, cause } = findingFor(label, run) ?? {};
  return `with ${scheduleText(schedule)}: ${harm}${cause ? `: ${cause}` : ''}`;
}

const RULES_AGAINST_SURPLUS: readonly RuleId[] = ['SAGA-DOUBLE', 'EFFECT-OVERSOLD', 'EFFECT-EXCLUSIVE'];

/** A timeout alone can break these rules, and they say nothing about money or stock. */
const RULES_AGAINST_DELAY: readonly RuleId[] = ['EFFECT-ENDS', 'EFFECT-WORKS'];

/** The remark on a run that has failed the case `label`, or has got no verdict, and has passed when it was repeated. */
export function remarkOnSingleFailure(label: string | undefined, text: string): Remark {
  const rule = label === undefined ? undefined : parseCaseId(label).rule;
  if (rule === undefined || RULES_AGAINST_DELAY.includes(rule)) return remark('late-once', text);
  const name = RULES_AGAINST_SURPLUS.includes(rule) ? 'doubled-once' : 'failed-once';
  return remark(name, text, { subject: label, rules: [rule] });
}

export function remarkOnUnrepeated(sighting: Sighting<Run>): Remark {
  const lateTimers = sighting.run.time === undefined ? '' : ', timers that were late';
  const suspects = `a rare race, a busy machine${lateTimers}, or what earlier orders have left`;
  const text = `a run failed once, and not again on a new start, ${sightingText(sighting)}. That may come from ${suspects}`;
  return remarkOnSingleFailure(sighting.label, text);
}

export function traceOf({ label, run }: Sighting<Run>): Pick<CaseResult, 'schedule' | 'timeline'> {
  const mark = findingFor(label, run)?.effect ?? null;
  return { schedule: stepsOf(run.story, mark), timeline: timelineOf(run.story, mark) };
}
