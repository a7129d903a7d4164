/** The case of a rule that a search has broken: the shortest schedule, its cause and fix, and its trace. */
import { createHash } from 'node:crypto';
import type { CaseResult } from '../../../../properties/results/result.ts';
import { scheduleText } from '../../../search/faults.ts';
import { isRace, type Node } from '../../../search/tree.ts';
import type { TreeFailure } from '../../../search/tree-search.ts';
import { followsFrom } from '../advice/reasons.ts';
import { markOf } from '../advice/rows.ts';
import { essentialEventsIn, stepsOf, timelineOf } from '../advice/timeline.ts';
import { parseCaseId, RULE } from '../check/rules/index.ts';
import { besideNearest } from './nearest.ts';
import { ROLE } from './plan.ts';
import { caseIdOf, type Run } from './run.ts';

/** It names the file of a saved failure. Two rules that one schedule breaks share that file. */
export function failureIdOf({ schedule, run }: Node<Run>, target: string): string {
  const digest = createHash('sha256')
    .update(JSON.stringify([target, schedule]))
    .digest('hex');
  return `${parseCaseId(run.broken[0] ?? ROLE).rule}-${digest.slice(0, 10)}`;
}

const findingFor = (id: string, { run }: Node<Run>) => run.harms.find((finding) => caseIdOf(finding) === id);

/** The schedules that break a case, without those whose reason follows from that of another one which is no longer. */
export function withoutConsequences(id: string, nodes: readonly Node<Run>[]): readonly Node<Run>[] {
  const failing = nodes.flatMap((node) => {
    const reason = findingFor(id, node)?.reason;
    return reason === undefined ? [] : [{ node, reason }];
  });
  const isExplainedByOther = ({ node, reason }: (typeof failing)[number]) =>
    failing.some((other) => other.node.schedule.length <= node.schedule.length && followsFrom(reason, other.reason));
  return failing.filter((each) => !isExplainedByOther(each)).map(({ node }) => node);
}

export function failedCase(failure: TreeFailure<Run>, target: string, nodes: readonly Node<Run>[]): CaseResult {
  const { label: id, run, schedule, count, reproduced } = failure;
  const { harm = '', cause = '', fix = '', effect = null, order, reason } = findingFor(id, failure) ?? {};
  const { rule } = parseCaseId(id);
  const mark = effect === null ? null : markOf(effect, order);
  /** Either the cause goes through the steps, or all turns on what came before one kill and after it. */
  const isRetoldByCause =
    reason?.facts.seen !== undefined || (schedule.length === 1 && run.story.some(({ kind }) => kind === 'crash'));
  const passes = besideNearest(failure, nodes);
  return {
    id,
    title: RULE[rule].statement,
    verdict: { verdict: 'failed' },
    failed: [{ clause: rule, saw: `${harm}: ${cause}` }],
    kept: [],
    violated: [],
    schedule: stepsOf(run.story, mark),
    hint: fix,
    ...(reason === undefined
      ? {}
      : { reasons: [{ rule, ...reason, events: essentialEventsIn(run.story, isRetoldByCause) }] }),
    timeline: timelineOf(run.story, mark),
    finding: {
      id: failureIdOf(failure, target),
      harm,
      cause,
      faults: scheduleText(schedule),
      ...(passes !== undefined && { passes }),
      schedules: count,
      reproduced,
      others: otherFixesFor(failure, nodes),
    },
  };
}

/** Other schedules may break the same case for a reason that needs another fix. One of them is listed for each such fix. */
function otherFixesFor(failure: TreeFailure<Run>, nodes: readonly Node<Run>[]) {
  const shown = findingFor(failure.label, failure);
  /** What a plain repeat doubles, a free race doubles too, in a way that luck decides. */
  const isImplied = ({ schedule }: Node<Run>) => shown?.reason.code === 'twice/repeated' && schedule.some(isRace);
  const knownFixes = new Set([shown?.fix, '']);
  return withoutConsequences(failure.label, nodes).flatMap((node) => {
    const { cause = '', fix = '' } = findingFor(failure.label, node) ?? {};
    if (isImplied(node) || knownFixes.has(fix)) return [];
    knownFixes.add(fix);
    return [{ cause, fix, faults: scheduleText(node.schedule) }];
  });
}
