/**
 * The statechart of one party along the way that it took: each state that it was in, what led to the next one, and which
 * other ways there were.
 */
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { earlier } from '../../../properties/results/timeline-steps.ts';
import { grouped } from '../../characters.ts';
import { html, type Markup, name, type Part } from '../markup.ts';
import { whenOf } from './line.ts';

interface Stay {
  readonly state: string;
  /** What led to it. */
  readonly event: TimelineEvent;
  readonly index: number;
}

/** More of them are a loop, of which the end tells enough. */
const MOST_STATES = 16;

/** Nothing if it is not known in which states the party was. */
export function chartOf(timeline: Timeline, party: number): Part {
  const { parties, charts, events, witnesses, parting } = timeline;
  const stays = events.flatMap((event, index): readonly Stay[] =>
    (event.states ?? []).flatMap(([who, state]) => (who === party ? [{ state, event, index }] : [])),
  );
  const { name: who = '', chart } = parties[party] ?? {};
  if (stays.length < 2) return undefined;
  const shown = stays.slice(-MOST_STATES);
  const exits = chart === undefined ? [] : exitsOf(charts[chart]);
  return html`<details class="chart"><summary>The states of ${name(who)}, and the way it took</summary>
${stays.length > shown.length && html`<p class="hint">Without the first ${grouped(stays.length - shown.length)} changes.</p>`}<ol>${shown.map(
    ({ state, event, index }, place): Markup => {
      const next = shown[place + 1]?.state;
      const right = shown[place + 1]?.index === parting?.event ? parting?.instead?.state : undefined;
      const others = exits.filter(({ from, to }) => from === state && to !== next && to !== right);
      return html`<li class="stay${witnesses.includes(index) && ' witness'}">${
        place > 0 && html`<p class="by">${reasonOf(timeline, index)} <small>${whenOf(timeline, event)}</small></p>`
      }<b>${state}</b>${
        (right !== undefined || others.length > 0) &&
        html`<ul aria-label="Other ways">${right !== undefined && html`<li><strong>right would be → ${right}</strong></li>`}${others.map(({ to, by }) => html`<li>${by} <span>→ ${to}</span></li>`)}</ul>`
      }</li>`;
    },
  )}</ol></details>`;
}

/** What the party saw, if that is why, and what it then did. */
function reasonOf({ events }: Timeline, index: number): string {
  const event = events[index];
  const cause = events[earlier(index, event?.cause) ?? -1];
  const seen = cause !== undefined && cause.party === event?.party ? `${cause.text} → ` : '';
  return `${seen}${event?.text ?? ''}`;
}

interface Exit {
  readonly from: string;
  readonly to: string;
  /** The events that lead there, without what the party then does. */
  readonly by: string;
}

function exitsOf(chart: Timeline['charts'][number] | undefined): readonly Exit[] {
  return (chart?.arrows ?? []).map(({ from, to, labels }) => ({
    from: chart?.states[from] ?? '',
    to: chart?.states[to] ?? '',
    by: [...new Set(labels.map((label) => label.split(' / ', 1)[0] ?? ''))].join(', '),
  }));
}
