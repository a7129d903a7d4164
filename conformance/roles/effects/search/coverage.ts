/**
 * What a search has covered. A case that no run has violated is passed only if the calls that make its effect got faults, and if
 * the situation arose in which a wrong program would have broken its rule.
 */
import type { CheckVerdict } from '../../../../properties/results/verdict.ts';
import type { Node } from '../../../search/tree.ts';
import { parseCaseId, RULE } from '../check/rules/index.ts';
import type { Spec } from '../file/spec.ts';
import type { CallEvent } from '../history/events.ts';
import type { History } from '../history/history.ts';
import { parsePoint } from '../history/points.ts';
import { timeOf } from '../history/time.ts';
import { countedEffectsOf, writersOf } from '../history/writers.ts';
import type { Run, Writer } from './run.ts';

/** For each counted effect of one run, the calls that made it since faults were first tried. */
export function writersIn(
  spec: Spec,
  { events }: History,
  firstTriedAt: number,
  isPoll: (call: CallEvent) => boolean,
): NonNullable<Run['writers']> {
  const writerOf = (call: CallEvent): Writer => ({
    call: call.isStatement ? `"${call.label}"` : `${call.effect}.${call.verb}`,
    point: call.exposure?.point,
    isExcluded: call.exposure?.isExcluded === true,
    isPoll: isPoll(call),
    isOfRecover: call.phase === 'recover',
  });
  const counted = countedEffectsOf(spec);
  /** If a file counts no effect, its pass rests on the invariants alone. */
  return (counted.length > 0 ? counted : spec.always).map((effect) => {
    const calls = writersOf(effect, events, isPoll).filter((call) => timeOf(call) > firstTriedAt);
    const distinct = new Map(calls.map(writerOf).map((writer) => [JSON.stringify(writer), writer]));
    return { effect: effect.name, isAtProvider: effect.at !== undefined, calls: [...distinct.values()] };
  });
}

/** Something that a pass would claim, and that was not tested. */
export interface Gap {
  readonly effect: string;
  readonly text: string;
  /** The effect's cases are not judged. Otherwise the gap is the user's choice or beyond the harness, and a note is enough. */
  readonly isDecisive: boolean;
}

/** `nodes` begins with the run without faults. */
export function gapsIn(nodes: readonly Node<Run>[]): readonly Gap[] {
  const root = nodes[0]?.run;
  if (root === undefined) return [];
  const counted = new Map(root.writers?.map((each) => [`${each.isAtProvider} ${each.effect}`, each]));
  return [...counted.values()].flatMap(({ effect, isAtProvider }) => {
    const writersInRun = ({ writers = [] }: Run) =>
      writers.flatMap((each) => (each.effect === effect && each.isAtProvider === isAtProvider ? each.calls : []));
    const usual = writersInRun(root);
    const all = nodes.flatMap(({ run }) => writersInRun(run));
    const note = (text: string): Gap[] => [{ effect, text, isDecisive: false }];
    const what = isAtProvider ? effect : `the record of ${effect}`;

    /** A provider that was never called has a warning of its own. */
    if (all.length === 0)
      return isAtProvider ? [] : note(`faults at the writes that make ${what}: the harness saw none of them`);
    if (usual.some((writer) => hasFaultsIn(root, writer)) || all.some((writer) => wasHit(writer, nodes))) return [];
    if (usual.length === 0)
      return note(`faults at ${callsText(all)}: only a fault leads there, so that takes a greater --depth`);
    if (usual.every(({ isExcluded }) => isExcluded))
      return note(`faults at ${callsText(usual)}, which made ${what}: all that apply there are left out`);
    return [
      {
        effect,
        text: `${what} was made by ${callsText(usual)}, which got no fault: ${remedyFor(usual)}`,
        isDecisive: true,
      },
    ];
  });
}

/** The search plans every fault of such a point. A shard or a time budget may play only some, and says so itself. */
const hasFaultsIn = ({ points }: Run, { point }: Writer): boolean =>
  points.some(({ id, faults }) => id === point && faults.length > 0);

/** Some schedule has had a fault at its place, also a rival or a delay. */
function wasHit({ point, isExcluded }: Writer, nodes: readonly Node<Run>[]): boolean {
  if (point === undefined) return false;
  const { scope, place } = parsePoint(point);
  /** Many transactions have a commit of one name, so only the id tells them apart where faults of its own apply. */
  const isThere = (id: string) =>
    id === point || (isExcluded && parsePoint(id).scope === scope && parsePoint(id).place === place);
  return nodes.some(({ schedule, run }) => schedule.slice(0, run.struck.length).some(({ at }) => isThere(at)));
}

const callsText = (writers: readonly Writer[]): string => [...new Set(writers.map(({ call }) => call))].join(', ');

function remedyFor(writers: readonly Writer[]): string {
  const asAction = 'let an action with "run" do that work once';
  if (writers.some(({ isPoll }) => isPoll))
    return `the idle program repeats that statement, so no schedule can name it; ${asAction}, or accept it by "ignore"`;
  if (writers.every(({ isOfRecover }) => isOfRecover))
    return `only "recover" sends that, and it gets no faults; ${asAction}, or accept it by "without"`;
  return `it came after the harness had stopped injecting faults; name the "worker", give the request its "pending" answer, or raise "limits": { "settleMs": … }. If a timer does it, ${asAction}`;
}

/** Undefined if the case's rule has no situation, or if that arose in some run. */
export function unexercised(id: string, nodes: readonly Node<Run>[]): CheckVerdict | undefined {
  const { rule, name } = parseCaseId(id);
  const { situation } = RULE[rule];
  if (situation === undefined) return undefined;
  const { otherwise, faults } = situation;
  /** A run that release 0.4 has stored does not say what it exercised. There the faults of its schedule must tell. */
  const mayHaveExercised = ({ schedule }: Node<Run>) =>
    faults === undefined ||
    schedule.some(({ at, fault }) => faults.includes(fault) && parsePoint(at).scope.split('.')[0] === name);
  if (nodes.some((node) => node.run.exercised?.includes(id) ?? mayHaveExercised(node))) return undefined;
  const needs = faults === undefined ? '' : ` (that takes the fault ${faults.join(' or ')})`;
  return { verdict: 'not applicable', why: `not exercised: ${otherwise}${needs}` };
}
