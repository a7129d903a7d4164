/**
 * Renders the panel beside a diagram that a reader steps through. It shows the chosen event, and the states of the parties and the verdicts
 * after that event. What the event has changed is highlighted. `../browser/steppable.ts` handles the button with `data-go`.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { causeIfEarlier, stepNumbers } from '../../../properties/results/timeline-steps.ts';
import type { PropertyVerdict } from '../../../properties/results/verdict.ts';
import { formatNumber } from '../../characters.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';
import { eventDescription, eventTimeText } from './line.ts';
import { stateAfterEvent } from './moment.ts';

export const VERDICT_MARKS: Readonly<Record<PropertyVerdict, string>> = {
  violated: '✗',
  held: '✓',
  'not exercised': '–',
  'not judged': '?',
};

/** What a code means, in a sentence. */
export type MeaningOf = (code: string) => string | undefined;

/** Whether the timeline has neither states nor properties. Only a screen reader then gets the panel. */
export const isStateless = ({ properties, events }: Timeline): boolean =>
  properties.length === 0 && events.every(({ states }) => states === undefined);

export function eventStatePanel(timeline: Timeline, event: number, meaningOf: MeaningOf): Markup {
  const { parties, events } = timeline;
  const now = events[event];
  if (now === undefined) return html``;
  const { states, verdicts } = stateAfterEvent(timeline, event);
  const cause = causeIfEarlier(event, now.cause);
  const number = stepNumbers(timeline).get(event);
  const moved = new Set((now.states ?? []).map(([party]) => party));
  const changed = new Set((now.verdicts ?? []).map(([property]) => property));
  const rows = parties.flatMap((party, index) => {
    const state = states[index];
    return state === undefined ? [] : [{ party: party.name, state, isNew: moved.has(index) }];
  });
  return html`<p class="when">${number === undefined ? 'An event between steps' : `Step ${formatNumber(number)}`} ${eventTimeText(timeline, now)}</p>
<p class="now">${eventDescription(timeline, now)}</p>
${
  cause !== undefined &&
  !isStateless(timeline) &&
  html`<p class="because"><button type="button" data-go="${cause}">Go to the event that led to it</button></p>`
}${
  rows.length > 0 &&
  html`<h3>States after it</h3><dl class="states">${rows.map(
    ({ party, state, isNew }) =>
      html`<dt>${isolatedName(party)}</dt><dd${isNew && { markup: ' class="new"' }}>${state}</dd>`,
  )}</dl>`
}${verdictsSoFar(timeline, verdicts, changed, meaningOf)}`;
}

const SO_FAR: readonly (readonly [PropertyVerdict, string])[] = [
  ['violated', 'Broken'],
  ['held', 'Hold so far'],
  ['not judged', 'Not judged'],
  ['not exercised', 'Not reached in this schedule'],
];

/** Lists the properties by verdict, in bold if the event has changed them. Only the list of violations is unfolded. */
function verdictsSoFar(
  { properties }: Timeline,
  verdicts: readonly PropertyVerdict[],
  changed: ReadonlySet<number>,
  meaningOf: MeaningOf,
): HtmlPart {
  return SO_FAR.map(([verdict, words]) => {
    const withVerdict = properties.flatMap((property, index) =>
      verdicts[index] === verdict ? [{ property, index }] : [],
    );
    if (withVerdict.length === 0) return undefined;
    const list = html`<ul class="verdicts ${verdict.replace(' ', '-')}">${withVerdict.map(
      ({ property, index }) =>
        html`<li>${changed.has(index) ? html`<b>${property}</b>` : property} <span>${meaningOf(property)}</span></li>`,
    )}</ul>`;
    return verdict === 'violated'
      ? html`<h3>${words}</h3>${list}`
      : html`<details><summary>${words}: ${formatNumber(withVerdict.length)}</summary>${list}</details>`;
  });
}
