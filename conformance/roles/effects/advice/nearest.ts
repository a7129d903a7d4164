/** A failing schedule beside the nearest one that passes: the writes and effects that only one of the two has. */
import { scheduleText } from '../../../search/faults.ts';
import { isReached, type Node } from '../../../search/tree.ts';
import type { Run } from '../subjects/run.ts';

const MAX_DIFFERENCES = 3;
const often = (count: number): string => ['never', 'once', 'twice'][count] ?? `${count} times`;
const partnerAt = (at = ''): string | undefined => / and ([^()]*)#\d+$/.exec(at)?.[1];

/** The nearest has the same requests: the same partner at another point, or else one fault less. */
export function besideNearest({ schedule, run }: Node<Run>, nodes: readonly Node<Run>[]): string | undefined {
  const [action = '', here = []] = Object.entries(run.deeds)[0] ?? [];
  const [stem, partner] = [scheduleText(schedule.slice(0, -1)), partnerAt(schedule.at(-1)?.at)];
  const passing = nodes.filter(
    (node) => isReached(node) && node.run.broken.length === 0 && node.run.unjudged === null && action in node.run.deeds,
  );
  const nearest =
    passing.find(
      ({ schedule: other }) =>
        partner !== undefined && partnerAt(other.at(-1)?.at) === partner && scheduleText(other.slice(0, -1)) === stem,
    ) ?? passing.find((node) => scheduleText(node.schedule) === stem);
  const there = nearest?.run.deeds[action];
  if (nearest === undefined || there === undefined) return undefined;
  const differences = [...new Set([...here, ...there])].flatMap((deed) => {
    const [own, other] = [here, there].map((deeds) => often(deeds.filter((each) => each === deed).length));
    return own === other || [run, nearest.run].some(({ polled }) => polled?.includes(deed))
      ? []
      : [
          other === 'never'
            ? `${deed} only here`
            : own === 'never'
              ? `${deed} only there`
              : `${deed} ${other} there, and ${own} here`,
        ];
  });
  const more = differences.length > MAX_DIFFERENCES ? '; and more' : '';
  if (differences.length === 0)
    return nearest.schedule.length === 0 ? undefined : `with ${scheduleText(nearest.schedule)}`;
  return `with ${scheduleText(nearest.schedule)}: ${differences.slice(0, MAX_DIFFERENCES).join('; ')}${more}`;
}
