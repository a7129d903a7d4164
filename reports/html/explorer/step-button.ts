/** The button of a possible step: what sets it off, what follows in small print, and what it would break. */
import type { ExploredPlace, NextStep } from '../../../properties/results/exploration.ts';
import { html, type Markup, type Part } from '../markup.ts';

interface Look {
  readonly href: string;
  readonly isSuggested: boolean;
  /** The author of a protocol has named its events and faults. */
  readonly hasAuthorsNames: boolean;
}

export function stepButton(step: NextStep, place: ExploredPlace, { href, isSuggested, hasAuthorsNames }: Look): Markup {
  const [lead, ...details] = wordsOf(step, place.next, hasAuthorsNames);
  const fault = step.isMishap && html`<em>fault</em> `;
  const smallPrint = details.map((detail) => html` <small>${detail}</small>`);
  const outlook = consequence(step, place.goodEnd !== 'lost', isSuggested);
  return html`<a class="button step${step.isMishap && ' fault'}${isSuggested && ' suggested'}" href="${href}">${fault}${lead}${smallPrint}${outlook}</a>`;
}

/** An author's name for a step leads. Ours is shown only to tell two steps apart that read alike. */
function wordsOf(step: NextStep, all: readonly NextStep[], hasAuthorsNames: boolean): readonly string[] {
  const does = step.follows === '' ? [step.lead] : [step.lead, step.follows];
  if (step.lead === step.step) return does;
  if (hasAuthorsNames && !step.isDelivery) return [step.step, does.join(' ')];
  const isAmbiguous = all.some((other) => other.text === step.text && other.step !== step.step);
  return isAmbiguous ? [...does, step.step] : does;
}

/** If the act can no longer end well, the heading of the page says so once. */
function consequence({ violates, goodEnd }: NextStep, canEndWell: boolean, isSuggested: boolean): Part {
  if (violates.length > 0) return html` <b class="violated">✗ violates ${violates.join(', ')}</b>`;
  if (goodEnd === 'lost' && canEndWell) return html` <b class="open">no good end after it</b>`;
  return isSuggested && html` <b>on the way to a violation</b>`;
}
