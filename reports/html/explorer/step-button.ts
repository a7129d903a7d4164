/**
 * The button of a step that can happen next: what sets the step off, what follows in small print, and what the step
 * would violate. A `NextStep` describes itself in four strings, for example:
 *
 *     step     deliver PREPARE to pay                     the model checker's name for the step
 *     lead     is asked to prepare;                       what sets the step off
 *     follows  reserves; answers PREPARED                 what the party then does, which may be nothing
 *     text     pay: is asked to prepare; reserves; …      the party, `lead` and `follows` as one sentence
 */
import type { ExploredPlace, NextStep } from '../../../properties/results/exploration.ts';
import { type HtmlPart, html, type Markup } from '../markup.ts';

interface Look {
  readonly href: string;
  /** The step begins the shortest path to a violation. */
  readonly isSuggested: boolean;
  /** The model is a user's protocol, so the user has chosen the names of its events and faults. */
  readonly hasAuthorsNames: boolean;
}

export function stepButton(step: NextStep, place: ExploredPlace, { href, isSuggested, hasAuthorsNames }: Look): Markup {
  const [lead, ...details] = wordsOf(step, place.next, hasAuthorsNames);
  const fault = step.isMishap && html`<em>fault</em> `;
  const smallPrint = details.map((detail) => html` <small>${detail}</small>`);
  const outlook = consequence(step, place.goodEnd !== 'lost', isSuggested);
  return html`<a class="button step${step.isMishap && ' fault'}${isSuggested && ' suggested'}" href="${href}">${fault}${lead}${smallPrint}${outlook}</a>`;
}

/** Returns the label of the button, followed by its lines of small print. */
function wordsOf(step: NextStep, all: readonly NextStep[], hasAuthorsNames: boolean): readonly string[] {
  const { step: name, lead, follows, text, isDelivery: isArrivalOfMessage } = step;
  const description = follows === '' ? [lead] : [lead, follows];
  /** A step that has no visible effect is described by its name, which is not shown twice. */
  if (lead === name) return description;
  /** A name that the user has chosen is the best label. The name for the arrival of a message is generated. */
  if (hasAuthorsNames && !isArrivalOfMessage) return [name, description.join(' ')];
  /** A generated name is shown only to tell apart two steps that read alike. */
  const isAmbiguous = all.some((other) => other.text === text && other.step !== name);
  return isAmbiguous ? [...description, name] : description;
}

/** Only the step that loses the last chance of a good end is marked. After that, the heading of the page says so. */
function consequence({ violates, goodEnd }: NextStep, canEndWell: boolean, isSuggested: boolean): HtmlPart {
  if (violates.length > 0) return html` <b class="violated">✗ violates ${violates.join(', ')}</b>`;
  if (goodEnd === 'lost' && canEndWell) return html` <b class="open">no good end after it</b>`;
  return isSuggested && html` <b>on the way to a violation</b>`;
}
