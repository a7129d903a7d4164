/**
 * This file renders what a person may do about a saga, for the saga's card in `page.ts`. The commands are alternatives and not a sequence,
 * so none has a number. The tag `html` escapes its values, and leaves out those that are false or undefined.
 */
import type { RecoveryCommand } from '../../../../properties/results/recovery.ts';
import { type HtmlPart, html, type Markup } from '../../../../reports/html/markup.ts';
import { commandWords, permittedCommandGroups } from '../words.ts';

export function choices(commands: readonly RecoveryCommand[]): HtmlPart {
  const refused = commands.filter(({ isPermitted }) => !isPermitted);
  return [
    permittedCommandGroups(commands).map(([title, each]) => commandGroup(title, each)),
    refused.length > 0 &&
      html`<h3>Not yet</h3><ul>${refused.map((each) => html`<li><b>${commandWords(each)}</b>: ${each.because}</li>`)}</ul>`,
  ];
}

function commandGroup(title: string, commands: readonly RecoveryCommand[]): HtmlPart {
  if (commands.length === 0) return undefined;
  const items = commands.map((each, index) => {
    const isAlternative = commands
      .slice(0, index)
      .some(({ step }) => each.command === 'hand over' || (each.command !== 'ask' && step === each.step));
    return { each, isAlternative };
  });
  /** An alternative stands right after the command that it replaces. */
  const placeOf = ({ step }: RecoveryCommand): number => commands.findIndex((each) => each.step === step);
  return html`<h3>${title}</h3><ul class="choices">${items
    .toSorted((a, b) => placeOf(a.each) - placeOf(b.each))
    .map(
      ({ each, isAlternative }) =>
        html`<li><p>${isAlternative && html`<em>or</em> `}<b>${commandWords(each)}</b></p>${explanationOf(each)}</li>`,
    )}</ul>`;
}

/** These lines say what to do after each response to a status query. The key says whether the query is about the step or its inverse. */
const BRANCHES: Readonly<Record<string, readonly (readonly [answer: string, then: string])[]>> = {
  step: [
    ['If it took effect', 'undo it, or let the saga go on'],
    ['If it never will', 'nothing of it is left'],
  ],
  inverse: [
    ['If it is undone', 'this step is settled'],
    ['If not', 'undo it under the same key'],
  ],
};

function explanationOf({ about, because }: RecoveryCommand): Markup {
  const branches = BRANCHES[about ?? ''];
  return branches === undefined
    ? html`<p>${because}</p>`
    : html`<ul class="branches">${branches.map(([answer, then]) => html`<li><b>${answer}</b> → ${then}</li>`)}</ul>`;
}
