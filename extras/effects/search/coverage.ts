/**
 * Decides for `result.ts` whether a case that no run has violated may count as passed. First, the calls or statements that make its effect (stored as
 * `writers`) must have got faults. If they have not, the search has a `CoverageGap`. Second, the situation must have arisen in which a wrong program would
 * have violated the rule. If it has not, the case is not exercised.
 */

import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { CheckVerdict } from '../../../properties/results/verdict.ts';
import { parseCaseId, RULE } from '../check/rules/index.ts';
import { isToStoreOrOwnService } from '../history/calls.ts';
import type { RunHistory } from '../history/history.ts';
import { parsePoint } from '../history/points.ts';
import { jobStartedBy, timeOf } from '../history/time.ts';
import { type NotSeenLine, notSeenLine } from '../history/unseen.ts';
import { callsThatMadeEffect, checkedEffectsOf } from '../history/writers.ts';
import { type EffectWritingCall, hasSqliteFaultPoint, type RunSummary } from './run.ts';
import { hasExercised } from './run-migration.ts';
import type { ScheduleWithRun } from './tree/tree.ts';

/**
 * For each effect that the checker counts, returns the calls that made it after `firstTriedAt`, when the harness began to inject faults. A call's `exposure`
 * has the id of its fault point, and says whether the user has excluded all its faults.
 */
export function writersIn(
  spec: Spec,
  { events }: RunHistory,
  firstTriedAt: number,
  isPoll: (call: CallEvent) => boolean,
): NonNullable<RunSummary['writers']> {
  /** While time passes, `recover` runs as a scheduled job. */
  const jobBefore = (call: CallEvent): string | undefined =>
    jobStartedBy(events.findLast((event) => event.type === 'note' && timeOf(event) < timeOf(call)));
  const writerOf = (call: CallEvent): EffectWritingCall => ({
    call: isToStoreOrOwnService(call) ? `"${call.label}"` : `${call.effect}.${call.verb}`,
    point: call.exposure?.point,
    isExcluded: call.exposure?.isExcluded === true,
    isPoll: isPoll(call),
    isOfRecover: call.phase === 'recover' || jobBefore(call) === 'recover',
  });
  const counted = checkedEffectsOf(spec);
  /** If a file counts no effect, its pass rests on the invariants alone. */
  return (counted.length > 0 ? counted : spec.always).map((effect) => {
    const calls = callsThatMadeEffect(effect, events, isPoll).filter((call) => timeOf(call) > firstTriedAt);
    const distinct = new Map(calls.map(writerOf).map((writer) => [JSON.stringify(writer), writer]));
    return { effect: effect.name, isAtProvider: effect.at !== undefined, calls: [...distinct.values()] };
  });
}

/** Something that a pass would claim, and that was not tested. */
export interface CoverageGap {
  readonly effect: string;
  /** This is set if the gap keeps the effect's cases from passing. */
  readonly whyNotJudged?: string;
  /** This line for "Not seen" is set instead if the gap is the user's choice, or is beyond the harness. */
  readonly note?: NotSeenLine;
}

/** Returns the gaps of a whole search. The first of `nodes` must be the root, which is the run without faults. */
export function coverageGapsIn(nodes: readonly ScheduleWithRun<RunSummary>[]): readonly CoverageGap[] {
  const root = nodes[0]?.run;
  if (root === undefined) return [];
  /** The root lists an effect once for each action. A book and a provider's effect of one name are two entries. */
  const counted = new Map(root.writers?.map((each) => [`${each.isAtProvider} ${each.effect}`, each]));
  return [...counted.values()].flatMap(({ effect, isAtProvider }) => gapFor(effect, isAtProvider, root, nodes) ?? []);
}

function gapFor(
  effect: string,
  isAtProvider: boolean,
  root: RunSummary,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): CoverageGap | undefined {
  const writersInRun = ({ writers = [] }: RunSummary) =>
    writers.flatMap((each) => (each.effect === effect && each.isAtProvider === isAtProvider ? each.calls : []));
  const inRoot = writersInRun(root);
  const inAnyRun = nodes.flatMap(({ run }) => writersInRun(run));
  const note = (...line: Parameters<typeof notSeenLine>): CoverageGap => ({ effect, note: notSeenLine(...line) });
  const what = isAtProvider ? effect : `the record of ${effect}`;

  /** A provider that was never called has a warning of its own, so it needs no gap. */
  if (inAnyRun.length === 0 && isAtProvider) return undefined;
  if (inAnyRun.length === 0) {
    const unless = hasSqliteFaultPoint(root) ? ', unless they go to SQLite' : '';
    return note('unseen-writes', { what: `${what}${unless}` });
  }
  const isCovered =
    inRoot.some((writer) => hasPlannedFaults(writer, root)) || inAnyRun.some((writer) => gotFault(writer, nodes));
  if (isCovered) return undefined;
  if (inRoot.length === 0) return note('deeper-writes', { calls: callsText(inAnyRun) });
  if (inRoot.every(({ isExcluded }) => isExcluded)) return note('excluded-writes', { calls: callsText(inRoot), what });
  const text = `${what} was made by ${callsText(inRoot)}, which got no fault: ${remedyFor(inRoot)}`;
  return { effect, whyNotJudged: text };
}

/** The search plans every fault at a point of the root. A shard or a time budget may run only some, and reports that itself. */
const hasPlannedFaults = ({ point }: EffectWritingCall, { points }: RunSummary): boolean =>
  points.some(({ id, faults }) => id === point && faults.length > 0);

/** Whether some run has injected a fault at this writer. If the writer's own faults are excluded, a concurrent request or a delay there counts. */
function gotFault({ point, isExcluded }: EffectWritingCall, nodes: readonly ScheduleWithRun<RunSummary>[]): boolean {
  if (point === undefined) return false;
  const { scope, place } = parsePoint(point);
  /** A point's place, such as `sql(COMMIT)`, is less exact than its id, since all commits have the same place. So the place is only a fallback. */
  const isAtSamePlace = (id: string) => parsePoint(id).scope === scope && parsePoint(id).place === place;
  const isAtWriter = (id: string) => id === point || (isExcluded && isAtSamePlace(id));
  const injectedIn = ({ schedule, run }: ScheduleWithRun<RunSummary>) => schedule.slice(0, run.struck.length);
  return nodes.some((node) => injectedIn(node).some(({ at }) => isAtWriter(at)));
}

const callsText = (writers: readonly EffectWritingCall[]): string =>
  [...new Set(writers.map(({ call }) => call))].join(', ');

function remedyFor(writers: readonly EffectWritingCall[]): string {
  const asAction = 'let an action with "run" do that work once';
  if (writers.some(({ isPoll }) => isPoll))
    return `the idle program repeats that statement, so no schedule can name it; ${asAction}, or accept it by "ignore"`;
  if (writers.every(({ isOfRecover }) => isOfRecover))
    return `only "recover" sends that, and it gets no faults; ${asAction}, or accept it by "without"`;
  return `it came after the harness had stopped injecting faults; add the worker to the file, or give the request its "pending" answer. If a timer does it, ${asAction}`;
}

/** The verdict on a case whose situation never arose. Undefined if it arose in some run, or if the rule needs none. */
export function verdictIfNotExercised(
  id: string,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): CheckVerdict | undefined {
  const { rule, name } = parseCaseId(id);
  const { situation } = RULE[rule];
  if (situation === undefined) return undefined;
  const { otherwise, faults } = situation;
  if (nodes.some((node) => hasExercised(node, id, name, faults))) return undefined;
  const needs = faults === undefined ? '' : ` (that takes the fault ${faults.join(' or ')})`;
  return { verdict: 'not applicable', why: `not exercised: ${otherwise}${needs}` };
}
