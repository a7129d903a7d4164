/**
 * Converts the rows of a trace into the two forms that a result has: a list of steps for the terminal, and a timeline, which the HTML
 * report draws as a sequence diagram. `mark` names the effect of the violation, and the rows that have it are highlighted.
 *
 * A row's `changed` has its marks, `isTelling` says that even a short report shows it, and `call` is a number that the rows of one call share. A timeline's
 * `properties` and `charts` are for runs of models, and stay empty here.
 */

import { CLIENT, NO_REPLY, PROGRAM } from '../../../conformance/harness/events/events.ts';
import type { ScheduleStep } from '../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import type { TraceRow } from './rows.ts';

/** A trace with at most this many rows is shown whole if its cause retells it. */
const FEW_ROWS = 10;

const hasMark = ({ changed }: TraceRow, mark: string | null): boolean => mark !== null && changed.includes(mark);

export const stepsOf = (rows: readonly TraceRow[], mark: string | null): readonly ScheduleStep[] =>
  rows.map((row) => ({
    text: `${row.from} ${row.text}${row.result === '' ? '' : `: ${row.result}`}`,
    from: row.from,
    to: row.to,
    ...(hasMark(row, mark) ? { isWrong: true as const } : {}),
  }));

/** In a timeline such a row is two events: the call, and its result. */
const hasResult = ({ to, result }: TraceRow): boolean => to !== null && result !== '' && result !== NO_REPLY;

/** Returns the indexes of the timeline's events that the first screen of a report must show. It must count events as `eventsOf` makes them. */
export function essentialEventsIn(rows: readonly TraceRow[], isRetoldByCause: boolean): number[] {
  const isEssential = (row: TraceRow) => {
    if (isRetoldByCause) return row.isTelling || rows.length <= FEW_ROWS;
    /** If a request has a later row for its response, that row says more. */
    const isRequestAnsweredLater = row.from === CLIENT && row.call !== undefined;
    return row.isTelling && !isRequestAnsweredLater;
  };
  const indexes: number[] = [];
  let eventIndex = 0;
  for (const row of rows) {
    if (isEssential(row)) indexes.push(eventIndex);
    eventIndex += hasResult(row) ? 2 : 1;
  }
  return indexes;
}

/**
 * Makes the timeline. Its parties are in this order: the client, the origins within the program (a row's `lane`), and the services. `witnesses` are the
 * highlighted events.
 */
export function timelineOf(rows: readonly TraceRow[], mark: string | null): Timeline {
  const originsInProgram = [...rows.flatMap(({ lane }) => lane ?? []), PROGRAM];
  const present = new Set(rows.flatMap(({ from, to }) => [from, to ?? from]));
  const parties = [...new Set([CLIENT, ...originsInProgram, ...present])].filter((name) => present.has(name));
  const roleOf = (name: string) => {
    if (name === CLIENT) return CLIENT;
    return originsInProgram.includes(name) ? PROGRAM : 'service';
  };
  const { events, lastEventOf } = eventsOf(rows, parties);
  const witnesses = highlightedRows(rows, mark, originsInProgram).flatMap((row) => lastEventOf.get(row) ?? []);
  return {
    clock: 'steps',
    parties: parties.map((name) => ({ name, role: roleOf(name) })),
    properties: [],
    events,
    omitted: 0,
    witnesses: [...new Set(witnesses)],
    charts: [],
  };
}

/** Returns the last two marked rows, and the program's last step, which shows how the run ended. Time that passes is no such step. */
function highlightedRows(
  rows: readonly TraceRow[],
  mark: string | null,
  originsInProgram: readonly string[],
): readonly TraceRow[] {
  const marked = rows.filter((row) => hasMark(row, mark));
  const isRestartOfWorker = ({ kind, lane }: TraceRow) => kind === 'restart' && Boolean(lane);
  const isStepOfProgram = (row: TraceRow) => originsInProgram.includes(row.lane ?? row.from) && !isRestartOfWorker(row);
  const lastStep = rows.findLast((row) => isStepOfProgram(row) || hasMark(row, mark));
  /** Two marked rows show a double by themselves, so a further call adds nothing. */
  const addsNothing = lastStep === undefined || (marked.length > 1 && lastStep.lane !== undefined);
  return addsNothing ? marked.slice(-2) : [...marked.slice(-2), lastStep];
}

/**
 * A call becomes an *arrow* from its caller to its receiver. The receiver is drawn as busy from there `until` the call's last
 * event. Events refer to each other by their indexes, and `lastEventOf` has the index of the last event of each row.
 */
function eventsOf(rows: readonly TraceRow[], parties: readonly string[]) {
  const events: TimelineEvent[] = [];
  const lastEventOf = new Map<TraceRow, number>();
  /** For each call that has several rows, the index of its arrow. */
  const arrowByCall = new Map<number | undefined, number>();
  /** The arrows of requests that got no response. Their receivers stay busy until the program is killed. */
  const unanswered = new Set<number>();
  const add = (party: string, event: Omit<TimelineEvent, 'seq' | 'at' | 'party'>): number => {
    const index = events.length;
    events.push({ seq: index, at: index, party: parties.indexOf(party), ...event });
    return index;
  };
  const keepBusyUntilNow = (arrow: number) => Object.assign(events[arrow] ?? {}, { until: events.length - 1 });

  for (const row of rows) {
    const { kind, from, to, text, result, reply, changed, call } = row;
    const outcome = { kind: changed.length > 0 ? 'effect' : kind, ...(reply && { reply }) } as const;
    let arrow = arrowByCall.get(call);
    if (to === null) add(from, { ...outcome, text, ...(arrow !== undefined && { cause: arrow }) });
    else {
      const label = result === NO_REPLY ? `${text}: ${result}` : text;
      arrow = add(from, { kind: 'message', text: label, with: parties.indexOf(to) });
      if (hasResult(row)) add(to, { ...outcome, text: result, cause: arrow, isResult: true });
    }
    if (arrow !== undefined) {
      if (call !== undefined) arrowByCall.set(call, arrow);
      if (result.endsWith(NO_REPLY)) unanswered.add(arrow);
      keepBusyUntilNow(arrow);
    }
    for (const open of unanswered) keepBusyUntilNow(open);
    if (kind === 'crash') unanswered.clear();
    lastEventOf.set(row, events.length - 1);
  }
  return { events, lastEventOf };
}
