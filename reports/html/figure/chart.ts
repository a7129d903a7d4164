/**
 * Lists the path of one party through its statechart: each state that it was in, the event that led to the next state,
 * and the transitions that it did not take.
 */
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { causeIfEarlier } from '../../../properties/results/timeline-steps.ts';
import { formatNumber } from '../../characters.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';
import { eventTimeText } from './line.ts';

/** One visit of the party to a state. */
interface StateVisit {
  readonly state: string;
  /** The event that led to the state, and the index of that event. */
  readonly event: TimelineEvent;
  readonly index: number;
}

/** A longer path is usually a loop, so its end tells enough. */
const MOST_STATES = 16;

/** Returns nothing unless the timeline shows that the party has changed its state. */
export function chartOf(timeline: Timeline, party: number): HtmlPart {
  const { parties, charts, events, witnesses, parting } = timeline;
  const visits = events.flatMap((event, index): readonly StateVisit[] =>
    (event.states ?? []).flatMap(([who, state]) => (who === party ? [{ state, event, index }] : [])),
  );
  const { name: who = '', chart } = parties[party] ?? {};
  if (visits.length < 2) return undefined;
  const shown = visits.slice(-MOST_STATES);
  const transitions = chart === undefined ? [] : transitionsOf(charts[chart]);
  return html`<details class="chart"><summary>The states of ${isolatedName(who)}, and the way it took</summary>
${visits.length > shown.length && html`<p class="hint">Without the first ${formatNumber(visits.length - shown.length)} changes.</p>`}<ol>${shown.map(
    ({ state, event, index }, place): Markup => {
      const next = shown[place + 1]?.state;
      /** `parting` is the event at which this draft goes wrong. A correct draft would go to `instead.state` there. */
      const correctState = shown[place + 1]?.index === parting?.event ? parting?.instead?.state : undefined;
      const notTaken = transitions.filter(({ from, to }) => from === state && to !== next && to !== correctState);
      return html`<li class="stay${witnesses.includes(index) && ' witness'}">${
        place > 0 &&
        html`<p class="by">${reasonOf(timeline, index)} <small>${eventTimeText(timeline, event)}</small></p>`
      }<b>${state}</b>${
        (correctState !== undefined || notTaken.length > 0) &&
        html`<ul aria-label="Other ways">${correctState !== undefined && html`<li><strong>right would be → ${correctState}</strong></li>`}${notTaken.map(({ to, by }) => html`<li>${by} <span>→ ${to}</span></li>`)}</ul>`
      }</li>`;
    },
  )}</ol></details>`;
}

/** The text of the event. If an event of the same party has caused it, the text of that cause comes first. */
function reasonOf({ events }: Timeline, index: number): string {
  const event = events[index];
  const cause = events[causeIfEarlier(index, event?.cause) ?? -1];
  const seen = cause !== undefined && cause.party === event?.party ? `${cause.text} → ` : '';
  return `${seen}${event?.text ?? ''}`;
}

interface Transition {
  readonly from: string;
  readonly to: string;
  /** The events that trigger the transition. In the chart, their labels have the form `event / actions`. */
  readonly by: string;
}

function transitionsOf(chart: Timeline['charts'][number] | undefined): readonly Transition[] {
  return (chart?.arrows ?? []).map(({ from, to, labels }) => ({
    from: chart?.states[from] ?? '',
    to: chart?.states[to] ?? '',
    by: [...new Set(labels.map((label) => label.split(' / ', 1)[0] ?? ''))].join(', '),
  }));
}
