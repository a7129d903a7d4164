/** What a report says about the ports and sockets under `allow`. A pass must name whatever got no faults there. */
import type { Node } from '../../harness/search/tree.ts';
import { MAX_EXCHANGES } from '../drivers/port-messages.ts';
import type { Spec } from '../file/spec.ts';
import { exchangeAt, parsePoint } from '../history/points.ts';
import type { Run } from './run.ts';

const noFaultsText = (port: number): string => `faults at port ${port} ("allow"): none was injected there`;
const byOrderText = (port: number): string =>
  `at port ${port}, faults at messages that neither have the order's id nor follow it, or after the first ${MAX_EXCHANGES}`;
const bySizeText = (port: number): string =>
  `at port ${port}, where no message had the order's id: faults at what the server sends unasked, or after the first ${MAX_EXCHANGES} messages`;

/** The ports at which the program's connections get faults. */
export const faultedPortsOf = ({ allow = [], exemptPorts }: Spec, isContained: boolean): readonly number[] =>
  allow.filter((each) => typeof each === 'number').filter((port) => isContained && !exemptPorts.includes(port));

/** The lines of a plan. For a port that may get faults it has three, of which `portLinesLeftOut` leaves one. */
export function portLinesOf(spec: Spec, isContained: boolean): { readonly first: string[]; readonly later: string[] } {
  const faulted = faultedPortsOf(spec, isContained);
  const first = [...new Set(spec.allow)].map((each) => {
    if (typeof each === 'string') return `faults at the socket ${each} ("allow"): only ports get them`;
    if (faulted.includes(each)) return noFaultsText(each);
    return `faults at port ${each} ("allow"): ${isContained ? 'the file exempts it' : 'the program was not contained'}`;
  });
  return { first, later: faulted.flatMap((port) => [byOrderText(port), bySizeText(port)]) };
}

/** The line says that a port or a socket got no faults at all. */
export const isAboutUntestedPort = (line: string): boolean => line.includes('("allow"): ');

/** Whether a line of the plan is about a port, and the runs have shown that it does not apply. */
export function portLinesLeftOut(nodes: readonly Node<Run>[]): (line: string) => boolean {
  const injected = nodes.flatMap(({ schedule, run }) => schedule.slice(0, run.struck.length));
  const exchanges = injected.flatMap(({ at }) => exchangeAt(parsePoint(at).place) ?? []);
  return (line) => {
    const port = Number(/\bport (\d+)/.exec(line)?.[1]);
    const kinds = exchanges.filter((each) => each.port === port).map(({ kind }) => kind);
    const textOfFaults = kinds.every((kind) => kind === 'size') ? bySizeText : byOrderText;
    const applying = kinds.length === 0 ? noFaultsText : textOfFaults;
    return [noFaultsText, byOrderText, bySizeText].some((text) => text !== applying && text(port) === line);
  };
}
