/**
 * Draws the key steps of a failure of hooks as a table in which concurrent calls stand side by side, and time runs down.
 *
 * An event's `call` is an index into the timeline's `calls`, such as `post(key-1)`. A step's `statement` is an SQL statement or a request, whose `place`
 * is the line of code that has sent it. The CSS class `parted` highlights a row.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import type { PrintedStep } from '../../../properties/results/timeline-steps.ts';
import { stepNumberBadge } from '../figure/index.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';

/** More columns would be too narrow to read, so a crowd of calls stays a list. */
const MOST_COLUMNS = 3;

/** The steps of one call, or of one sender of statements outside a call, such as a job. */
interface Thread {
  readonly title: string;
  /** The indexes of its first and its last event. */
  readonly from: number;
  readonly to: number;
}

/** Returns the thread of each event that has one. */
function threadsOf({ events, calls = [] }: Timeline): ReadonlyMap<number, Thread> {
  const byKey = Map.groupBy(events.entries(), ([, { call, sender }]) => call ?? sender);
  return new Map(
    [...byKey].flatMap(([key, own]) => {
      if (key === undefined) return [];
      const title = typeof key === 'number' ? (calls[key] ?? '') : key;
      const thread = { title, from: own[0]?.[0] ?? 0, to: own.at(-1)?.[0] ?? 0 };
      return own.map(([index]) => [index, thread] as const);
    }),
  );
}

/** Gives each thread the first column that is free when it begins. */
function columnsOf(threads: readonly Thread[]): ReadonlyMap<Thread, number> {
  const ends: number[] = [];
  return new Map(
    threads
      .toSorted((one, other) => one.from - other.from)
      .map((thread) => {
        const free = ends.findIndex((end) => end < thread.from);
        const column = free === -1 ? ends.length : free;
        ends[column] = thread.to;
        return [thread, column];
      }),
  );
}

function cellOf({ text, statement }: PrintedStep): Markup {
  if (statement === undefined) return html`${text}`;
  return html`${statement.place !== '' && html`<span class="hint">${isolatedName(statement.place)}</span> `}<code>${statement.text}</code>`;
}

/** Returns nothing unless two calls among these steps overlap. */
export function concurrentCalls(steps: readonly PrintedStep[], timeline: Timeline): HtmlPart {
  const threads = threadsOf(timeline);
  const threadOf = ({ events: [first = -1] }: PrintedStep): Thread | undefined => threads.get(first);
  const columns = columnsOf([...new Set(steps.flatMap((step) => threadOf(step) ?? []))]);
  const count = new Set(columns.values()).size;
  if (count < 2 || count > MOST_COLUMNS) return undefined;
  const rows = steps.map((step) => {
    const thread = threadOf(step);
    const isFirst = steps.find((each) => threadOf(each) === thread) === step;
    const own = html`<td class="call">${isFirst && html`<b>${isolatedName(thread?.title ?? '')}</b>`}${cellOf(step)}</td>`;
    const cells =
      thread === undefined
        ? html`<td colspan="${count}">${step.text}</td>`
        : Array.from({ length: count }, (_, column) => (column === columns.get(thread) ? own : html`<td></td>`));
    return html`<tr${step.isMarked && { markup: ' class="parted"' }}><th scope="row">${stepNumberBadge(step.number, step.isMarked)}</th>${cells}</tr>`;
  });
  return html`<table class="concurrent"><caption>Concurrent calls stand side by side, and time runs down.</caption><tbody>${rows}</tbody></table>`;
}
