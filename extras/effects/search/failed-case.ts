/**
 * Makes the result of a case that has failed, such as `SAGA-DOUBLE.charge`, for `result.ts`: its shortest schedule, cause, fix and trace, and a list of other
 * schedules that fail in another way. In a finding, `harm` is the text of the violation, and `harmKind` is equal for violations that differ only in details.
 * The *mark* of a violation is the name by which the rows of the trace (`story`) say that they changed its effect. A finding's `reason` has the `code` of its
 * diagnosis, which begins with `edge/` for a fault between services, and `facts`, of which `seen` says what was observed.
 */
import { hash } from 'node:crypto';
import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import type { CaseResult } from '../../../properties/results/result.ts';
import { followsFrom } from '../advice/reasons.ts';
import { markOf } from '../advice/rows.ts';
import { essentialEventsIn, stepsOf, timelineOf } from '../advice/timeline.ts';
import { parseCaseId, RULE } from '../check/rules/index.ts';
import { ROLE } from './plan.ts';
import { findingFor, type RunSummary } from './run.ts';
import { comparisonWithSimilarPassingRun } from './similar-passing-run.ts';
import { isUnforcedRace, type ScheduleWithRun } from './tree/tree.ts';
import type { TreeFailure } from './tree/tree-search.ts';

/** Returns the name for the file of a saved failure. Two rules that one schedule violates share that file. */
export function failureIdOf({ schedule, run }: ScheduleWithRun<RunSummary>, target: string): string {
  const digest = hash('sha256', JSON.stringify([target, schedule]));
  return `${parseCaseId(run.broken[0] ?? ROLE).rule}-${digest.slice(0, 10)}`;
}

/**
 * The nodes that break a case, without those that a simpler failure explains. If a server doubles every repeated request, it says
 * nothing new that it also does so after a restart. The simpler failure must not need more faults.
 */
export function withoutImpliedFailures(
  id: string,
  nodes: readonly ScheduleWithRun<RunSummary>[],
): readonly ScheduleWithRun<RunSummary>[] {
  const failing = nodes.flatMap((node) => {
    const reason = findingFor(id, node.run)?.reason;
    return reason === undefined ? [] : [{ node, reason }];
  });
  const isExplainedByOther = ({ node, reason }: (typeof failing)[number]) =>
    failing.some((other) => other.node.schedule.length <= node.schedule.length && followsFrom(reason, other.reason));
  return failing.filter((each) => !isExplainedByOther(each)).map(({ node }) => node);
}

function violationKindOf(id: string, { run }: ScheduleWithRun<RunSummary>): string | undefined {
  const finding = findingFor(id, run);
  return finding?.harmKind ?? finding?.harm;
}

/** `announced` is the run that the user was shown in a `found:` line during the search. */
export function failedCase(
  failure: TreeFailure<RunSummary>,
  target: string,
  nodes: readonly ScheduleWithRun<RunSummary>[],
  announced?: ScheduleWithRun<RunSummary>,
): CaseResult {
  const { label: id, run, schedule, reproduced } = failure;
  const { harm = '', cause = '', fix = '', effect = null, order, reason } = findingFor(id, run) ?? {};
  const { rule } = parseCaseId(id);
  const mark = effect === null ? null : markOf(effect, order);
  /** A short trace is shown whole if the cause goes through its steps, or if its only fault is a kill. */
  const isRetoldByCause =
    reason?.facts.seen !== undefined || (schedule.length === 1 && run.story.some(({ kind }) => kind === 'crash'));
  const withSameViolation = nodes.filter((node) => violationKindOf(id, node) === violationKindOf(id, failure));
  const passes = comparisonWithSimilarPassingRun(failure, nodes);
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
      schedules: Math.max(1, withSameViolation.length),
      reproduced,
      others: [...otherFixesFor(failure, withSameViolation), ...otherViolationsOf(failure, nodes, announced)],
    },
  };
}

/**
 * Other schedules may cause the same violation for a reason that needs another fix. Lists one of them for each such fix, and in a system also one for each edge
 * (a caller with its callee).
 */
function otherFixesFor(failure: TreeFailure<RunSummary>, nodes: readonly ScheduleWithRun<RunSummary>[]) {
  const shown = findingFor(failure.label, failure.run);
  /** If a plain repeat doubles the effect, a race does so too, and only chance decides which cause that race shows. */
  const isImplied = ({ schedule }: ScheduleWithRun<RunSummary>) =>
    shown?.reason.code === 'twice/repeated' && schedule.some(isUnforcedRace);
  const groupOf = (finding: typeof shown) => `${finding?.fix ?? ''}${finding?.reason.facts.edge ?? ''}`;
  const knownFixes = new Set([shown?.fix]);
  const knownGroups = new Set([groupOf(shown), '']);
  return withoutImpliedFailures(failure.label, nodes).flatMap((node) => {
    const finding = findingFor(failure.label, node.run);
    const { cause = '', fix = '' } = finding ?? {};
    if (isImplied(node) || knownGroups.has(groupOf(finding))) return [];
    knownGroups.add(groupOf(finding));
    /** The terms of a sum are shown only for the first schedule. */
    const seen = finding?.reason.code.startsWith('edge/') ? String(finding.reason.facts.seen) : cause;
    const isFixNew = !knownFixes.has(fix);
    knownFixes.add(fix);
    return [{ cause: seen, fix: isFixNew ? fix : '', faults: scheduleText(node.schedule) }];
  });
}

/** Lists one schedule for each other kind of violation of the same case. The announced violation is listed even if only its words differ. */
function otherViolationsOf(
  failure: TreeFailure<RunSummary>,
  nodes: readonly ScheduleWithRun<RunSummary>[],
  announced: ScheduleWithRun<RunSummary> | undefined,
) {
  const { label } = failure;
  const shown = findingFor(label, failure.run);
  const isAnnouncedShown = announced === undefined || findingFor(label, announced.run)?.harm === shown?.harm;
  const listed = isAnnouncedShown ? [] : [announced];
  for (const node of nodes.filter(({ run }) => run.broken.includes(label)))
    if ([failure, ...listed].every((known) => violationKindOf(label, known) !== violationKindOf(label, node)))
      listed.push(node);
  return listed.map(({ schedule, run }) => {
    const { harm = '', cause = '', fix = '', reason } = findingFor(label, run) ?? {};
    const seen = reason?.code.startsWith('edge/') ? String(reason.facts.seen) : cause;
    return { harm, cause: seen, fix: fix === shown?.fix ? '' : fix, faults: scheduleText(schedule) };
  });
}
