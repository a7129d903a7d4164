/**
 * Writes the line `Passes` of a report for `failed-case.ts`. It compares the failing run ("here") with the most similar one that passes ("there"), and names
 * the writes and effects in which they differ: "charge took effect once there, and twice here".
 */
import { type FaultSchedule, scheduleText } from '../../../conformance/harness/search/faults.ts';
import { parsePoint } from '../history/points.ts';
import { hasPassed, type RunSummary } from './run.ts';
import { gotAllItsFaults, type ScheduleWithRun } from './tree/tree.ts';

const MAX_DIFFERENCES = 3;

const timesText = (count: number): string => ['never', 'once', 'twice'][count] ?? `${count} times`;
const withoutLastFault = (schedule: FaultSchedule): string => scheduleText(schedule.slice(0, -1));
/** Returns the name of the concurrent request that the last fault sends, if any. */
const lastConcurrentRequestOf = (schedule: FaultSchedule): string | undefined =>
  parsePoint(schedule.at(-1)?.at ?? '').companion;

/** Returns the line, or undefined if no similar schedule passes, or if that is the run without faults and nothing differs. */
export function comparisonWithSimilarPassingRun(
  failing: ScheduleWithRun<RunSummary>,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): string | undefined {
  /** `deeds` has the writes of each action, and a run with faults has only one action. `polled` has the writes that the idle program repeats. */
  const [action = '', here = []] = Object.entries(failing.run.deeds)[0] ?? [];
  const nearest = nearestPassing(failing.schedule, action, nodes);
  const there = nearest?.run.deeds[action];
  if (nearest === undefined || there === undefined) return undefined;
  const isPoll = (write: string) => [failing.run, nearest.run].some(({ polled }) => polled?.includes(write));
  const differences = [...new Set([...here, ...there])]
    .filter((write) => !isPoll(write))
    .flatMap((write) => differenceIn(write, here, there) ?? []);
  const schedule = `with ${scheduleText(nearest.schedule)}`;
  const isRunWithoutFaults = nearest.schedule.length === 0;
  if (differences.length === 0) return isRunWithoutFaults ? undefined : schedule;
  const more = differences.length > MAX_DIFFERENCES ? '; and more' : '';
  return `${schedule}: ${differences.slice(0, MAX_DIFFERENCES).join('; ')}${more}`;
}

/** Prefers a schedule that sends the same concurrent request at another point. If none of those passes, it takes the schedule without the last fault. */
function nearestPassing(
  schedule: FaultSchedule,
  action: string,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): ScheduleWithRun<RunSummary> | undefined {
  const passing = nodes.filter((node) => gotAllItsFaults(node) && hasPassed(node.run) && action in node.run.deeds);
  const earlierFaults = withoutLastFault(schedule);
  const companion = lastConcurrentRequestOf(schedule);
  const sendsSameRequest = (other: ScheduleWithRun<RunSummary>) =>
    companion !== undefined &&
    lastConcurrentRequestOf(other.schedule) === companion &&
    withoutLastFault(other.schedule) === earlierFaults;
  return passing.find(sendsSameRequest) ?? passing.find((other) => scheduleText(other.schedule) === earlierFaults);
}

function differenceIn(write: string, here: readonly string[], there: readonly string[]): string | undefined {
  const timesIn = (writes: readonly string[]) => writes.filter((each) => each === write).length;
  const [timesHere, timesThere] = [timesIn(here), timesIn(there)];
  if (timesHere === timesThere) return undefined;
  if (timesThere === 0) return `${write} only here`;
  if (timesHere === 0) return `${write} only there`;
  return `${write} ${timesText(timesThere)} there, and ${timesText(timesHere)} here`;
}
