/**
 * Renders one event of a timeline as a sentence, with its party in bold: "**pay** reserves". An event of all parties (`isOfAll`) names none.
 * An SQL statement or a request has a `sender`, and perhaps the line of code (`source`) that has sent it.
 */

import { aroundParty } from '../../../properties/results/step-grammar.ts';
import type { Timeline, TimelineEvent } from '../../../properties/results/timeline.ts';
import { placeOf } from '../../../properties/results/timeline-steps.ts';
import { formatNumber } from '../../characters.ts';
import { type HtmlPart, html, isolatedName, type Markup } from '../markup.ts';

/** A text that begins with the party's name does not get that name twice. `aroundParty` gives the words before and after the name. */
export function eventDescription({ parties }: Timeline, event: TimelineEvent): Markup {
  const { party, text, form, isOfAll, sender, source } = event;
  if (isOfAll === true) return html`${text}`;
  if (sender !== undefined) return html`<b>${isolatedName(sender)}</b> ${source && `${placeOf(source)} `}${text}`;
  const who = parties[party]?.name ?? '';
  const did = text.startsWith(`${who} `) ? text.slice(who.length + 1) : text;
  const [before, after] = aroundParty(form);
  return html`${before}<b>${isolatedName(who)}</b>${after}${withKey(did)}`;
}

/** An idempotency key stands out, so that two of them are easy to compare. */
function withKey(text: string): HtmlPart {
  const [, before, key, after] = /^(.*?(?:under|,) key )(.+?)( \(.*)?$/s.exec(text) ?? [];
  return key === undefined ? text : html`${before}<code>${key}</code>${after}`;
}

/** Undefined if the run has no clock. */
export const eventTimeText = ({ clock }: Timeline, { at }: TimelineEvent): string | undefined =>
  clock === 'ms' ? `at ${formatNumber(at)} ms` : undefined;
