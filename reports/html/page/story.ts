/** The explanation of a failure: its steps, cause and fix, what would be right, and since when it was bound to happen. */
import type { Timeline } from '../../../properties/results/timeline.ts';
import { stepNumbers } from '../../../properties/results/timeline-steps.ts';
import type { Explanation } from '../../explanation/index.ts';
import { lineOf, stepMark } from '../figure/index.ts';
import { html, type Markup, name, type Part, prose } from '../markup.ts';

const MAX_SEEN = 3;
/** A diagram of so many steps is read as quickly as a selection of them. */
const SHORT = 14;

/** `isDrawn`: the diagram follows. A short one tells the steps, so their list is folded. */
export function story(explanation: Explanation, timeline: Timeline | undefined, isDrawn = false): Markup {
  const { steps, keySteps, cause, fix, seen, notes, replay } = explanation;
  const list =
    keySteps.length > 0 &&
    html`<ol class="story">${keySteps.map(
      ({ number, text, isMarked }) =>
        html`<li>${stepMark(number, isMarked)}${isMarked ? html`<b>${text}</b>` : text}</li>`,
    )}</ol>`;
  const isFolded = list !== false && isDrawn && steps.length <= SHORT;
  return html`${!isFolded && list}<dl class="fields">${[
    field('Cause', prose(cause), 'lead'),
    field('Fix', prose(fix), 'lead'),
    field('Seen', seenLines(seen)),
    notes.map(({ label, text }) => field(label, prose(text))),
    timeline !== undefined && field('No return', noReturnNote(timeline)),
    field('Replay', html`<code class="command">${replay}</code>`),
  ]}</dl>${isFolded && html`<details class="hint"><summary>The steps as text</summary>${list}</details>`}`;
}

const field = (label: string, value: Part, kind = 'note'): Part =>
  value !== undefined && html`<div class="${kind}"><dt>${label}</dt><dd>${value}</dd></div>`;

function seenLines(seen: readonly string[]): Part {
  if (seen.length === 0) return undefined;
  const lines = seen.map((text) => html`<div>${prose(text)}</div>`);
  const more = lines.splice(MAX_SEEN);
  return [lines, more.length > 0 && html`<details><summary>${more.length} more</summary>${more}</details>`];
}

/** It depends on the draft: the step itself may be right, and only what this draft makes of it wrong. */
function noReturnNote(timeline: Timeline): Part {
  const { noReturn, parting, events } = timeline;
  if (noReturn === undefined) return undefined;
  if ('unknown' in noReturn) return noReturn.unknown;
  const last = events[noReturn.event];
  if (last === undefined) return undefined;
  const { instead } = noReturn;
  const number = stepNumbers(timeline).get(noReturn.event);
  const isStillRight = parting !== undefined && noReturn.event < parting.event;
  return html`<details><summary>after ${number === undefined ? lineOf(timeline, last) : `step ${number}`} every schedule of this draft ends badly${
    isStillRight && html`; under the draft ${name(parting.draft)} that step does no harm`
  }</summary>${
    instead.length > 0
      ? html`<p>It could still have ended well if one of these had happened first:</p><ul>${instead.map((step) => html`<li>${step}</li>`)}</ul>`
      : html`<p>No other step was possible.</p>`
  }</details>`;
}
