/**
 * Draws the calls to a tested decision log as bars from call to response, so that a reader sees which calls overlapped. `from` and `to` of a
 * call are indexes of events. The `witnesses` are the events that show the violation.
 */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { stepNumbers } from '../../../properties/results/timeline-steps.ts';
import { countWithNoun } from '../../characters.ts';
import { type HtmlPart, html, isolatedName } from '../markup.ts';
import { type Access, logAccessSpans } from './calls.ts';
import { share, stepNumberBadge } from './figure.ts';

const MAX_CALLS = 48;

/** Nothing unless the timeline consists of calls to a log, and two of them overlap. */
export function callHistoryHtml(timeline: Timeline): HtmlPart {
  const { events, parties, witnesses } = timeline;
  if (events.some(({ kind }) => kind === 'message' || kind === 'effect')) return undefined;
  const all = logAccessSpans(timeline).toSorted((a, b) => a.from - b.from);
  if (!all.some((call, index) => call.from < (all[index - 1]?.to ?? 0))) return undefined;
  const calls = nearWitnesses(all, witnesses);
  const start = calls[0]?.from ?? 0;
  const length = Math.max(...calls.map(({ to }) => to)) + 1 - start;
  const numbers = stepNumbers(timeline);
  const rows = calls.map(({ party, from, to }) => {
    const { text: answer, wrote } = events[to] ?? {};
    const kind = wrote === undefined ? 'bar' : wrote === 'COMMIT' ? 'bar commit' : 'bar abort';
    const isMarked = witnesses.includes(to);
    return html`<li${isMarked && { markup: ' class="witness"' }}><b>${isolatedName(parties[party]?.name ?? '')}</b><span class="track"><i class="${kind}" style="margin-left:${share(from - start, length)};width:${share(to + 1 - from, length)}"></i></span><span>${stepNumberBadge(numbers.get(to), isMarked)}${answer}</span></li>`;
  });
  return html`<div class="history"><h3>Calls to the log</h3>
<p class="hint">Each bar runs from a call to its answer, in the order in which they were seen. Filled bars are writes that won.${
    calls.length < all.length &&
    ` Left out: ${countWithNoun(all.length - calls.length, 'call')} further from the violation.`
  }</p><ul>${rows}</ul></div>`;
}

/** The marked calls, and those that began closest to one of them. */
function nearWitnesses(calls: readonly Access[], witnesses: readonly number[]): readonly Access[] {
  const marked = calls.flatMap(({ to }, index) => (witnesses.includes(to) ? [index] : []));
  const distance = (index: number): number => Math.min(...marked.map((each) => Math.abs(each - index)), calls.length);
  const kept = new Set([...calls.keys()].sort((a, b) => distance(a) - distance(b) || b - a).slice(0, MAX_CALLS));
  return calls.filter((_, index) => kept.has(index));
}
