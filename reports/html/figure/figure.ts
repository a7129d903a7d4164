/**
 * Renders the layout of a timeline (`layout.ts`) as HTML and SVG. Each event is an item of a list, so that it can be read aloud, searched and copied,
 * and each item has its own slice of the drawing. A long diagram is divided into chunks of 50 rows (the CSS class `piece`), which a browser lays out
 * only when they come into view. The class names must agree with `../browser/diagram.css`.
 */
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { mainEvents, stepNumbers } from '../../../properties/results/timeline-steps.ts';
import { formatNumber } from '../../characters.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';
import { type Layout, layoutOf, type RowExchange } from './layout.ts';
import { eventDescription } from './line.ts';

const ROWS_PER_CHUNK = 50;
const VERDICTS_SHOWN = 4;
const WIDE_LANES = ['log', 'provider'];
/** In characters: the room for the names of all lanes side by side, and the narrowest lane. */
const ROOM_FOR_NAMES = 62;
const MIN_LANE = 7;

interface Choice {
  /** The event that a reader looks at. */
  readonly selected?: number;
  /** Parties without a lane. */
  readonly hidden?: ReadonlySet<number>;
}

/** `shown` has the indexes of the events to draw, in order. */
export function timelineFigure(
  timeline: Timeline,
  shown: readonly number[] = mainEvents(timeline),
  { selected, hidden }: Choice = {},
): Markup {
  if (shown.length === 0) return html`<p class="hint">No event matches.</p>`;
  const layout = layoutOf(timeline, shown, hidden);
  const { lanes, rows } = layout;
  const chunkStarts = Array.from(
    { length: Math.ceil(rows.length / ROWS_PER_CHUNK) },
    (_, chunk) => chunk * ROWS_PER_CHUNK,
  );
  const names = lanes.map((party) => timeline.parties[party]?.name ?? '');
  const longest = names.reduce((max, each) => Math.max(max, each.length), MIN_LANE);
  const numbers = stepNumbers(timeline);
  return html`<div class="diagram${lanes.length * longest > ROOM_FOR_NAMES && ' many'}" style="--lanes:${Math.max(1, lanes.length)};--name:${longest};--digits:${timeline.clock === 'ms' ? Math.max(3, formatNumber(timeline.events.at(-1)?.at ?? 0).length) : 0}">
<div class="heads"><span class="clock">${timeline.clock === 'ms' && 'ms'}</span><div>${names.map(
    (each) => html`<span>${isolatedName(each)}</span>`,
  )}</div></div>
${chunkStarts.map((from) => chunk(timeline, layout, from, numbers, selected))}</div>`;
}

/** The lanes run through a whole chunk. What happens in a row is drawn in the row, so a row can be as high as its text. */
function chunk(
  timeline: Timeline,
  layout: Layout,
  from: number,
  numbers: ReadonlyMap<number, number>,
  selected?: number,
): Markup {
  const { lanes, rows } = layout;
  const to = Math.min(rows.length, from + ROWS_PER_CHUNK);
  const drawings = drawingsOf(layout, from, to);
  return html`<div class="piece" style="--rows:${to - from}"><svg aria-hidden="true">${lanes.map((party, lane) =>
    line(WIDE_LANES.includes(timeline.parties[party]?.role ?? '') ? 'lane log' : 'lane', layout, [lane, 0], [lane, 1]),
  )}</svg><ol start="${from + 1}">${rows.slice(from, to).map((event, offset) => {
    const row = from + offset;
    const drawing = html`${drawings[offset]}${symbolsOf(timeline, layout, row)}`;
    return item(timeline, event, rows[row - 1], drawing, numbers.get(event), event === selected);
  })}</ol></div>
`;
}

type Point = readonly [lane: number, height: number];

/** A point has the index of a lane, and a height from 0 (the top of the row or chunk) to 1. Both become percentages. */
const line = (kind: string, { lanes }: Layout, [a, top]: Point, [b, bottom]: Point): Markup =>
  html`<line class="${kind}" x1="${middle(a, lanes.length)}" y1="${share(top, 1)}" x2="${middle(b, lanes.length)}" y2="${share(bottom, 1)}"/>`;

/** Returns, for each row from `from` up to `to`, its slice of every outage, bar and arrow. A height of 2.5 is the middle of row 2. */
function drawingsOf(layout: Layout, from: number, to: number): readonly (readonly Markup[])[] {
  const drawings: Markup[][] = Array.from({ length: to - from }, () => []);
  const draw = (kind: string, start: Point, end: Point, tip = '') => {
    const [[lane, first], [other, last]] = [start, end];
    const laneAt = (height: number) => lane + ((other - lane) * (height - first)) / (last - first);
    for (let row = Math.max(from, Math.floor(first)); row < Math.min(to, Math.ceil(last)); row++) {
      const [top, bottom] = [Math.max(first, row), Math.min(last, row + 1)];
      const isEnd = bottom === last;
      drawings[row - from]?.push(
        line(isEnd ? `${kind}${tip}` : kind, layout, [laneAt(top), top - row], [laneAt(bottom), bottom - row]),
      );
    }
  };
  for (const { lane, isCrash, ...each } of layout.outages)
    draw(
      isCrash ? 'down' : 'away',
      [lane, each.from + 0.5],
      [lane, each.to >= layout.rows.length ? each.to : each.to + 0.5],
    );
  for (const { lane, ...each } of layout.bars) draw('open-call', [lane, each.from], [lane, each.to]);
  for (const { isIndirect, ...each } of layout.arrows)
    draw(
      isIndirect ? 'arrow far' : 'arrow',
      [each.from.lane, each.from.row + 0.5],
      [each.to.lane, each.to.row + 0.5],
      ' tip',
    );
  for (const { from: start, to: end, message } of layout.arrows) {
    if (message === undefined) continue;
    const side = start.lane < end.lane ? 'left' : 'right';
    const label = html`<text class="message ${side}" x="${middle(end.lane, layout.lanes.length)}" y="50%">${message}</text>`;
    drawings[end.row - from]?.push(label);
  }
  return drawings;
}

/** Draws the symbol of a row's event, and the horizontal arrow of that row (its `exchange`) if it has one. `asked` is the symbol of the called party. */
function symbolsOf({ events, witnesses }: Timeline, layout: Layout, row: number): HtmlPart {
  const { lanes, rows, exchanges } = layout;
  const index = rows[row] ?? -1;
  const event = events[index];
  if (event === undefined) return undefined;
  const lane = lanes.indexOf(event.party);
  const exchange = exchanges.get(row);
  return [
    exchange !== undefined && exchangeSymbols(exchange, layout, lane),
    symbolAt(event.kind, middle(lane, lanes.length), witnesses.includes(index)),
  ];
}

function exchangeSymbols({ kind, lane: other }: RowExchange, layout: Layout, lane: number): HtmlPart {
  const across = (look: string, from: number, to: number) => line(look, layout, [from, 0.5], [to, 0.5]);
  const at = (place: number) => middle(place, layout.lanes.length);
  function cutShort(from: number, to: number): HtmlPart {
    const end = from + (to - from) * 0.6;
    return [across('reply lost', from, end), symbolAt('crash', at(end), true)];
  }
  switch (kind) {
    case 'statement':
      return [
        line('arrow tip', layout, [lane, 0.36], [other, 0.36]),
        line('reply tip', layout, [other, 0.64], [lane, 0.64]),
        symbolAt('asked', at(other)),
      ];
    case 'answer':
      return [across('reply tip', other, lane), symbolAt('asked', at(other))];
    case 'call':
      return [across('arrow tip', lane, other), symbolAt('asked', at(other))];
    case 'reply':
      return across('reply tip', lane, other);
    case 'lost':
      return cutShort(lane, other);
    case 'no answer':
      return [cutShort(other, lane), symbolAt('asked', at(other))];
  }
}

const middle = (lane: number, lanes: number): string => share(lane + 0.5, lanes);
export const share = (part: number, whole: number): string => `${Math.round((part * 10_000) / whole) / 100}%`;

const symbolAt = (kind: TimelineEvent['kind'] | 'asked', x: string, isWitness = false): Markup =>
  html`<use href="#sign-${kind}" x="${x}" y="50%"${isWitness && { markup: ' class="wrong"' }}/>`;

function item(
  timeline: Timeline,
  index: number,
  previous: number | undefined,
  drawing: Markup,
  number: number | undefined,
  isSelected: boolean,
): Markup {
  const { events, witnesses, noReturn } = timeline;
  const event = events[index];
  if (event === undefined) return html``;
  const witness = witnesses.indexOf(index);
  const isLast = noReturn !== undefined && 'event' in noReturn && noReturn.event === index;
  const isSameTime = previous !== undefined && events[previous]?.at === event.at;
  const kind = [
    witness >= 0 && 'witness',
    witness >= 0 && witness === witnesses.length - 1 && 'last',
    isLast && 'no-return',
  ]
    .filter(Boolean)
    .join(' ');
  return html`<li data-event="${index}"${kind !== '' && html` class="${kind}"`}${isSelected && { markup: ' aria-current="step"' }}><i${isSameTime && { markup: ' class="same"' }}>${timeline.clock === 'ms' && formatNumber(event.at)}</i><svg aria-hidden="true">${drawing}</svg><p>${stepNumberBadge(number, witness >= 0)}<span>${eventDescription(timeline, event)}${violatedPropertiesNote(timeline, event)}${isLast && html` <mark>this draft fails from here on</mark>`}</span></p></li>`;
}

/** The number of a step, as every format gives it. An event that is no step has an empty place. */
export const stepNumberBadge = (number: number | undefined, isMarked: boolean): Markup =>
  number === undefined
    ? html`<span class="number"></span>`
    : html`<span class="number${isMarked && ' marked'}" role="img" aria-label="step ${number}:">${number}</span> `;

function violatedPropertiesNote({ properties }: Timeline, { verdicts = [] }: TimelineEvent): HtmlPart {
  const names = verdicts
    .filter(([, verdict]) => verdict === 'violated')
    .map(([property]) => properties[property] ?? '');
  if (names.length === 0) return undefined;
  const more = names.length - VERDICTS_SHOWN;
  return html` <em>breaks ${names.slice(0, VERDICTS_SHOWN).join(', ')}${more > 0 && ` and ${more} more`}</em>`;
}
