/**
 * Renders the content of a `<figure>` for a timeline: the diagram, its legend, and the states of the party that goes wrong. The timeline's
 * `witnesses` are the indexes of the events that show the violation. Both the page and the browser's script call this.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { formatNumber } from '../../characters.ts';
import { html, type Markup } from '../markup.ts';
import { chartOf } from './chart.ts';
import { timelineFigure } from './figure.ts';
import { initiallyShownEvents } from './shown.ts';
import { legend } from './signs.ts';

export function figureContent(timeline: Timeline): Markup {
  const { events, omitted, witnesses, parting } = timeline;
  const shown = initiallyShownEvents(timeline);
  const kinds = [...new Set(shown.flatMap((event) => events[event]?.kind ?? []))];
  /** The party that goes wrong, or else the one whose step completes the violation. */
  const concerned = events[parting?.event ?? witnesses.at(-1) ?? events.length - 1]?.party ?? 0;
  const drawing = timelineFigure(timeline, shown);
  return html`<div class="view">${drawing}</div>
<figcaption>${legend(kinds, drawing)}<p class="count">${formatNumber(shown.length)} of ${formatNumber(events.length)} events are drawn.</p>${
    omitted > 0 && html`<p>The record leaves out the first ${formatNumber(omitted)} events.</p>`
  }</figcaption>${chartOf(timeline, concerned)}`;
}
