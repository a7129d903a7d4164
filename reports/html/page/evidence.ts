/**
 * Renders a counterexample: its diagram or its list of steps, the JSON-RPC messages of the case, and the file that it is about. `index` is
 * always the position of its timeline in the page's data, where the browser's script finds that timeline.
 *
 * The CSS class `parted` highlights the rows after two drafts have diverged. The `witnesses` of a timeline are the events that show the violation.
 */

import type { Timeline } from '../../../properties/results/timeline.ts';
import { timelineSteps } from '../../../properties/results/timeline-steps.ts';
import { formatNumber } from '../../characters.ts';
import type { Evidence } from '../../check.ts';
import type { Cause } from '../../explanation/index.ts';
import { callHistoryHtml, eventDescription, figureContent, withReadableStateNames } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { explanationHtml } from './explanation.ts';
import { providerTable, withProviderLane } from './provider.ts';

/** The timeline as a page draws it. Its events keep their places, and so their numbers. */
export const drawnTimeline = ({ timeline, messages }: Evidence): Timeline | undefined =>
  timeline && withProviderLane(withReadableStateNames(timeline), messages);

/** Renders the counterexample in full. That of a comparison also has a table of what both drafts do. */
export function evidenceBody(evidence: Evidence, index: number): Markup {
  const { schedule, other } = evidence;
  const timeline = drawnTimeline(evidence);
  return html`${
    other !== undefined
      ? sideBySide(evidence, other)
      : timeline === undefined
        ? steps(schedule.map(({ text }) => text))
        : undefined
  }${timelineBody(evidence, index)}${wireMessages(evidence)}${fileNote(evidence)}`;
}

export function timelineBody(evidence: Evidence, index: number): HtmlPart {
  const timeline = drawnTimeline(evidence);
  return (
    timeline && html`${callHistoryHtml(timeline)}<figure data-timeline="${index}">${figureContent(timeline)}</figure>`
  );
}

/**
 * Renders a further failure of a cause as a folded item. The script draws its diagram when it is opened. Without the script, it has a list of
 * steps.
 */
export function evidenceDetails({ evidence, explanation }: Cause['example'], index: number, id: string): Markup {
  const { label, rule, schedule, timeline } = evidence;
  return html`<details id="${id}"${timeline !== undefined && html` data-later="${index}"`}><summary><b>${isolatedName(label)}</b> ${inlineMarkdown(rule)}</summary>
${explanationHtml(explanation, timeline, timeline !== undefined)}
<div class="drawn">${steps(schedule.map(({ text }) => text))}</div>${wireMessages(evidence)}${fileNote(evidence)}</details>`;
}

const steps = (texts: readonly string[]): HtmlPart =>
  texts.length > 0 && html`<ol class="schedule">${texts.map((text) => html`<li>${text}</li>`)}</ol>`;

/** Both drafts take the same first `common` steps, and the other draft then takes the steps `instead`. */
function sideBySide({ schedule, where, timeline }: Evidence, other: NonNullable<Evidence['other']>): Markup {
  const texts = schedule.map(({ text }) => text);
  const { draft, common, instead } = other;
  /** In the records of earlier releases, the steps may lack the violation. */
  const isViolationShown = timeline === undefined || texts.includes(timelineSteps(timeline).at(-1)?.text ?? '');
  const end = isViolationShown ? undefined : timeline.events[timeline.witnesses.at(-1) ?? -1];
  return html`<table class="sides"><caption>The same schedule in both drafts (${where.name}: ${where.value})</caption>
<thead><tr><th>step</th><th>this draft</th><th>${isolatedName(draft)}</th></tr></thead>
<tbody>${Array.from(
    { length: Math.max(texts.length, common + instead.length) },
    (_, step) =>
      html`<tr${step >= common && { markup: ' class="parted"' }}><th>${step + 1}</th><td>${texts[step]}</td><td>${
        step < common
          ? html`<span class="same">the same</span>`
          : (instead[step - common] ?? (step === common && 'nothing of the kind'))
      }</td></tr>`,
  )}${end !== undefined && timeline !== undefined && html`<tr class="parted"><th>then</th><td>${eventDescription(timeline, end)}</td><td></td></tr>`}</tbody></table>`;
}

/** Lines begin with > if they go to the implementation, and with < if they come from it. */
function wireMessages({ messages }: Evidence): HtmlPart {
  if (messages === undefined) return undefined;
  const lines = messages.split(/\r?\n/).filter((line) => line !== '');
  return html`${providerTable(messages)}<details class="wire"><summary>Messages on the wire (${formatNumber(lines.length)})</summary><pre tabindex="0">${lines.map(
    (line) =>
      html`<span class="${line.startsWith('<') ? 'from' : line.startsWith('>') ? 'to' : 'note'}">${line}</span>${{ markup: '\n' }}`,
  )}</pre></details>`;
}

const fileNote = ({ file }: Evidence): HtmlPart =>
  file !== null && html`<p class="hint">In the file ${isolatedName(file)}</p>`;
