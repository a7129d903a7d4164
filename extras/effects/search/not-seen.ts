/**
 * Gives `result.ts` the lines under "Not seen", which say what a pass does not cover. Before any run, `scope.ts` puts every line that may apply into the plan.
 * This file drops those that the runs have refuted, and adds those that the runs have found. For example, `no-job` goes once a worker's job got a fault point.
 * A line is a code with facts, and `history/unseen.ts` has the text of each code.
 */

import { MAX_BACKGROUND_TRANSACTIONS, MAX_TRANSACTIONS } from '../drivers/sqlite-points.ts';
import { parsePoint, portExchangeAt } from '../history/points.ts';
import { type NotSeenLine, notSeenLine, type UnseenCode } from '../history/unseen.ts';
import { isSingleFaultAtSqlite, missedScheduledFault } from './levels.ts';
import type { EffectsPlan } from './plan.ts';
import { plannedUnseenOf } from './plan-migration.ts';
import { hasSqliteFaultPoint, type RunSummary } from './run.ts';
import type { ScheduleWithRun } from './tree/tree.ts';

/** The first of `nodes` must be the run without faults. */
export function notSeenIn(plan: EffectsPlan, nodes: readonly ScheduleWithRun<RunSummary>[]): readonly NotSeenLine[] {
  const planned = plannedUnseenOf(plan);
  const hasTimers = nodes.some(({ run }) => run.hasBackground);
  return [
    ...planned
      .filter((line) => stillHolds(line, nodes))
      .map((line) => (line.code === 'timeouts' && hasTimers ? notSeenLine('timers') : line)),
    ...nodes.flatMap(({ run }) => run.unseen ?? []),
    ...limitsOfSqlite(nodes),
  ];
}

function stillHolds({ code, facts }: NotSeenLine, nodes: readonly ScheduleWithRun<RunSummary>[]): boolean {
  const isRealTime = nodes.some(({ run }) => run.whyRealTime !== undefined);
  switch (code) {
    case 'port-without-faults':
    case 'port-by-order':
    case 'port-by-size':
      return code === codeForPort(Number(facts.port), nodes);
    case 'only-written-requests':
      return nodes.every(({ run }) => run.broken.length === 0);
    case 'no-job':
      return !nodes.some(({ run }) => run.hasPointInJob);
    case 'between-writes':
      return !nodes.some(({ run }) => hasSqliteFaultPoint(run));
    case 'counted-sleeps':
    case 'default-wait':
    case 'long-timers':
    case 'long-waits':
      return !isRealTime;
    case 'late-work':
    case 'no-wait':
      return isRealTime;
    default:
      return true;
  }
}

/**
 * A plan has three lines for each port that may get faults. Returns the one that applies: the port got no fault, or its messages were identified by their size,
 * or by their order.
 */
function codeForPort(port: number, nodes: readonly ScheduleWithRun<RunSummary>[]): UnseenCode {
  const injected = nodes.flatMap(({ schedule, run }) => schedule.slice(0, run.struck.length));
  const exchanges = injected
    .map(({ at }) => portExchangeAt(parsePoint(at).place))
    .filter((each) => each?.port === port);
  if (exchanges.length === 0) return 'port-without-faults';
  return exchanges.every((each) => each?.kind === 'size') ? 'port-by-size' : 'port-by-order';
}

function limitsOfSqlite(nodes: readonly ScheduleWithRun<RunSummary>[]): readonly NotSeenLine[] {
  const { isWatched, whyNot } = nodes[0]?.run.sqlite ?? {};
  if (whyNot !== undefined) return [notSeenLine('sqlite-unwatched', { why: whyNot })];
  if (isWatched !== true) return [];
  if (!nodes.some(({ run }) => hasSqliteFaultPoint(run))) return [notSeenLine('sqlite-no-transaction')];
  const tooMany = notSeenLine('sqlite-too-many', { most: MAX_TRANSACTIONS, inBackground: MAX_BACKGROUND_TRANSACTIONS });
  return [
    ...(nodes.some(({ run }) => run.sqlite?.wasRivalUnread) ? [notSeenLine('sqlite-unread-rival')] : []),
    ...(nodes.some(({ run }) => run.sqlite?.wereTooMany) ? [tooMany] : []),
    ...(nodes.some((node) => missedScheduledFault(node) && isSingleFaultAtSqlite(node))
      ? [notSeenLine('sqlite-unsteady')]
      : []),
    notSeenLine('beyond-sqlite'),
  ];
}
