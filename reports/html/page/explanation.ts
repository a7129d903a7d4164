/** Shows the explanation of a failure as HTML: its key steps, the cause, the fix, and the point of no return. */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { stepNumbers } from '../../../properties/results/timeline-steps.ts';
import type { Explanation } from '../../explanation/index.ts';
import { codeFrameLines } from '../../text/failure.ts';
import { eventDescription, stepNumberBadge } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';

import { concurrentCalls } from './concurrent-calls.ts';

const MAX_SEEN = 3;
/** A diagram of so many steps is read as quickly as a selection of them. */
const SHORT = 14;

/**
 * `isDrawn` says that a diagram follows. `codeFrame` has the lines of the user's code at which the run has gone wrong. A short diagram shows the steps
 * well enough, so their list is then folded.
 */
export function explanationHtml(explanation: Explanation, timeline: Timeline | undefined, isDrawn = false): Markup {
  const { steps, keySteps, cause, fix, seen, notes, replay, codeFrame } = explanation;
  const list =
    keySteps.length > 0 &&
    html`<ol class="story">${keySteps.map(
      ({ number, text, isMarked }) =>
        html`<li>${stepNumberBadge(number, isMarked)}${isMarked ? html`<b>${text}</b>` : text}</li>`,
    )}</ol>`;
  const table = timeline && concurrentCalls(keySteps, timeline);
  const isFolded = list !== false && (table !== undefined || (isDrawn && steps.length <= SHORT));
  return html`${table}${!isFolded && list}<dl class="fields">${[
    field(
      'Code',
      codeFrame && html`<pre>${codeFrameLines(codeFrame).map((line) => html`${line}${{ markup: '\n' }}`)}</pre>`,
      'lead',
    ),
    field('Cause', inlineMarkdown(cause), 'lead'),
    field('Fix', inlineMarkdown(fix), 'lead'),
    field('Seen', seenLines(seen)),
    notes.map(({ label, text }) => field(label, inlineMarkdown(text))),
    timeline !== undefined && field('No return', noReturnNote(timeline)),
    field('Replay', html`<code class="command">${replay}</code>`),
  ]}</dl>${isFolded && html`<details class="hint"><summary>The steps as text</summary>${list}</details>`}`;
}

const field = (label: string, value: HtmlPart, kind = 'note'): HtmlPart =>
  value !== undefined && html`<div class="${kind}"><dt>${label}</dt><dd>${value}</dd></div>`;

function seenLines(seen: readonly string[]): HtmlPart {
  if (seen.length === 0) return undefined;
  const lines = seen.map((text) => html`<div>${inlineMarkdown(text)}</div>`);
  const more = lines.splice(MAX_SEEN);
  return [lines, more.length > 0 && html`<details><summary>${more.length} more</summary>${more}</details>`];
}

/**
 * The point of no return is the event after which every schedule ends in a violation. That event need not be the bug.
 * The bug is at `parting`, the first event at which a correct draft does something else. If the point of no return
 * comes earlier, the correct draft takes the same step without harm, and the note says so.
 */
function noReturnNote(timeline: Timeline): HtmlPart {
  const { noReturn, parting, events } = timeline;
  if (noReturn === undefined) return undefined;
  /** `unknown` is a sentence that says why no such event was found. */
  if ('unknown' in noReturn) return noReturn.unknown;
  const fatalEvent = events[noReturn.event];
  if (fatalEvent === undefined) return undefined;
  const { instead: safeSteps } = noReturn;
  const number = stepNumbers(timeline).get(noReturn.event);
  const isBeforeBug = parting !== undefined && noReturn.event < parting.event;
  return html`<details><summary>after ${number === undefined ? eventDescription(timeline, fatalEvent) : `step ${number}`} every schedule of this draft ends badly${
    isBeforeBug && html`; under the draft ${isolatedName(parting.draft)} that step does no harm`
  }</summary>${
    safeSteps.length > 0
      ? html`<p>It could still have ended well if one of these had happened first:</p><ul>${safeSteps.map((step) => html`<li>${step}</li>`)}</ul>`
      : html`<p>No other step was possible.</p>`
  }</details>`;
}
