/** A failure that was seen, and was not confirmed, fails no case. But its case tells of it, and has its run. */
import type { Sighting } from '../../../conformance/harness/search/confirmations.ts';
import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import type { Node } from '../../../conformance/harness/search/tree.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { stepsOf, timelineOf } from '../advice/timeline.ts';
import { findingFor, type Run } from './run.ts';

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

export function unrepeatedText(sighting: Sighting<Run>): string {
  const lateTimers = sighting.run.time === undefined ? '' : ', timers that were late';
  const suspects = `a rare race, a busy machine${lateTimers}, or what earlier orders have left`;
  return `a run failed once, and not again on a new start, ${sightingText(sighting)}. That may come from ${suspects}`;
}

export function traceOf({ label, run }: Sighting<Run>): Pick<CaseResult, 'schedule' | 'timeline'> {
  const mark = findingFor(label, run)?.effect ?? null;
  return { schedule: stepsOf(run.story, mark), timeline: timelineOf(run.story, mark) };
}
