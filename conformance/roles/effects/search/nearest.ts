/** Sets a failing schedule beside the nearest one that passes, and names the writes and effects in which the two differ. */
import { type FaultSchedule, scheduleText } from '../../../search/faults.ts';
import { isReached, type Node } from '../../../search/tree.ts';
import { parsePoint } from '../history/points.ts';
import type { Run } from './run.ts';

const MAX_DIFFERENCES = 3;

const timesText = (count: number): string => ['never', 'once', 'twice'][count] ?? `${count} times`;
const withoutLastFault = (schedule: FaultSchedule): string => scheduleText(schedule.slice(0, -1));
const lastCompanionOf = (schedule: FaultSchedule): string | undefined =>
  parsePoint(schedule.at(-1)?.at ?? '').companion;

/** Undefined if there is no such schedule, or nothing to tell about it. */
export function besideNearest(failing: Node<Run>, nodes: readonly Node<Run>[]): string | undefined {
  const [action = '', here = []] = Object.entries(failing.run.deeds)[0] ?? [];
  const nearest = nearestPassing(failing.schedule, action, nodes);
  const there = nearest?.run.deeds[action];
  if (nearest === undefined || there === undefined) return undefined;
  const isPoll = (write: string) => [failing.run, nearest.run].some(({ polled }) => polled?.includes(write));
  const differences = [...new Set([...here, ...there])]
    .filter((write) => !isPoll(write))
    .flatMap((write) => differenceIn(write, here, there) ?? []);
  const schedule = `with ${scheduleText(nearest.schedule)}`;
  if (differences.length === 0) return nearest.schedule.length === 0 ? undefined : schedule;
  const more = differences.length > MAX_DIFFERENCES ? '; and more' : '';
  return `${schedule}: ${differences.slice(0, MAX_DIFFERENCES).join('; ')}${more}`;
}

/** The nearest sends the same concurrent request at another point. Failing that, it has one fault less. */
function nearestPassing(schedule: FaultSchedule, action: string, nodes: readonly Node<Run>[]): Node<Run> | undefined {
  const passing = nodes.filter(
    (node) => isReached(node) && node.run.broken.length === 0 && node.run.unjudged === null && action in node.run.deeds,
  );
  const [stem, companion] = [withoutLastFault(schedule), lastCompanionOf(schedule)];
  const isSibling = (other: Node<Run>) =>
    companion !== undefined &&
    lastCompanionOf(other.schedule) === companion &&
    withoutLastFault(other.schedule) === stem;
  return passing.find(isSibling) ?? passing.find((other) => scheduleText(other.schedule) === stem);
}

function differenceIn(write: string, here: readonly string[], there: readonly string[]): string | undefined {
  const [timesHere, timesThere] = [here, there].map((writes) => writes.filter((each) => each === write).length);
  if (timesHere === timesThere) return undefined;
  if (timesThere === 0) return `${write} only here`;
  if (timesHere === 0) return `${write} only there`;
  return `${write} ${timesText(timesThere ?? 0)} there, and ${timesText(timesHere ?? 0)} here`;
}
