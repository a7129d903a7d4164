/** The rows of a trace in the two forms that a result has: a list of steps, and a timeline with a lane for each party. */
import type { ScheduleStep } from '../../../../properties/results/result.ts';
import type { Timeline, TimelineEvent } from '../../../../properties/results/timeline.ts';
import { CLIENT, NO_REPLY, PROGRAM } from '../history/events.ts';
import type { Row } from './rows.ts';

/** A trace of so few rows is shown whole if its cause retells it. */
const FEW_ROWS = 10;

const hasMark = ({ changed }: Row, mark: string | null): boolean => mark !== null && changed.includes(mark);

export const stepsOf = (rows: readonly Row[], mark: string | null): readonly ScheduleStep[] =>
  rows.map((row) => ({
    text: `${row.from} ${row.text}${row.result === '' ? '' : `: ${row.result}`}`,
    from: row.from,
    to: row.to,
    ...(hasMark(row, mark) ? { isWrong: true as const } : {}),
  }));

/** In a timeline such a row is two events: the call, and its result. */
const hasResult = ({ to, result }: Row): boolean => to !== null && result !== '' && result !== NO_REPLY;

/** The numbers, in `timelineOf`, of the events that the first screen of a report must show. */
export function essentialEventsIn(rows: readonly Row[], isRetoldByCause: boolean): number[] {
  let nextEvent = 0;
  return rows.flatMap((row) => {
    const event = nextEvent;
    nextEvent += hasResult(row) ? 2 : 1;
    /** The row of its response says more. */
    const isRequestAnsweredLater = row.from === CLIENT && row.call !== undefined;
    const isEssential = isRetoldByCause
      ? row.isTelling || rows.length <= FEW_ROWS
      : row.isTelling && !isRequestAnsweredLater;
    return isEssential ? [event] : [];
  });
}

/** A call is an arrow to a lane, which has a bar until the call gets its response or the program ends. */
export function timelineOf(rows: readonly Row[], mark: string | null): Timeline {
  const lanesOfProgram = [...rows.flatMap(({ lane }) => lane ?? []), PROGRAM];
  const present = new Set(rows.flatMap(({ from, to }) => [from, to ?? from]));
  const parties = [...new Set([CLIENT, ...lanesOfProgram, ...present])].filter((name) => present.has(name));
  const { events, lastEventOf } = eventsOf(rows, parties);
  const marked = rows.filter((row) => hasMark(row, mark));
  /** The last step shows how the run ended, unless two marked calls have said it all. Time that passes is nobody's step. */
  const isStepOfProgram = (row: Row) =>
    lanesOfProgram.includes(row.lane ?? row.from) && !(row.kind === 'restart' && row.lane);
  const lastStep = rows.findLast((row) => isStepOfProgram(row) || hasMark(row, mark));
  const isLastStepNeeded = lastStep !== undefined && !(marked.length > 1 && lastStep.lane !== undefined);
  const witnesses = [...marked.slice(-2), ...(isLastStepNeeded ? [lastStep] : [])].flatMap(
    (row) => lastEventOf.get(row) ?? [],
  );
  const roleOf = (name: string) => (lanesOfProgram.includes(name) ? PROGRAM : 'service');
  return {
    clock: 'steps',
    parties: parties.map((name) => ({ name, role: name === CLIENT ? name : roleOf(name) })),
    properties: [],
    events,
    omitted: 0,
    witnesses: [...new Set(witnesses)],
    charts: [],
  };
}

function eventsOf(rows: readonly Row[], parties: readonly string[]) {
  const events: TimelineEvent[] = [];
  const lastEventOf = new Map<Row, number>();
  /** For a call with several rows, the event of its arrow. */
  const arrows = new Map<number | undefined, number>();
  /** The arrows of requests that got no response. Their bars go on until the program is killed. */
  const unanswered = new Set<number>();
  const add = (party: string, event: Omit<TimelineEvent, 'seq' | 'at' | 'party'>): number =>
    events.push({ seq: events.length, at: events.length, party: parties.indexOf(party), ...event }) - 1;

  for (const row of rows) {
    const { kind, from, to, text, result, reply, changed, call } = row;
    const outcome = { kind: changed.length > 0 ? 'effect' : kind, ...(reply && { reply }) } as const;
    let arrow = arrows.get(call);
    if (to === null) add(from, { ...outcome, text, ...(arrow !== undefined && { cause: arrow }) });
    else {
      arrow = add(from, {
        kind: 'message',
        text: result === NO_REPLY ? `${text}: ${result}` : text,
        with: parties.indexOf(to),
      });
      if (hasResult(row)) add(to, { ...outcome, text: result, cause: arrow, isResult: true });
    }
    if (arrow !== undefined && call !== undefined) arrows.set(call, arrow);
    if (arrow !== undefined && result.endsWith(NO_REPLY)) unanswered.add(arrow);
    for (const open of [...unanswered, arrow ?? []].flat())
      Object.assign(events[open] ?? {}, { until: events.length - 1 });
    if (kind === 'crash') unanswered.clear();
    lastEventOf.set(row, events.length - 1);
  }
  return { events, lastEventOf };
}
