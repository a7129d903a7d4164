/** What a person may do about a saga. The commands are alternatives and not a sequence, so none has a number. */
import type { RecoveryCommand } from '../../../../properties/results/recovery.ts';
import { html, type Markup, type Part } from '../../../../reports/html/markup.ts';
import { choicesOf, commandWords } from '../words.ts';

export function choices(commands: readonly RecoveryCommand[]): Part {
  const refused = commands.filter(({ isPermitted }) => !isPermitted);
  return [
    choicesOf(commands).map(([title, each]) => group(title, each)),
    refused.length > 0 &&
      html`<h3>Not yet</h3><ul>${refused.map((each) => html`<li><b>${commandWords(each)}</b>: ${each.because}</li>`)}</ul>`,
  ];
}

function group(title: string, commands: readonly RecoveryCommand[]): Part {
  if (commands.length === 0) return undefined;
  const items = commands.map((each, index) => {
    const isOtherWay = commands
      .slice(0, index)
      .some(({ step }) => each.command === 'hand over' || (each.command !== 'ask' && step === each.step));
    return { each, isOtherWay };
  });
  /** An alternative stands right after the command that it replaces. */
  const placeOf = ({ step }: RecoveryCommand): number => commands.findIndex((each) => each.step === step);
  return html`<h3>${title}</h3><ul class="choices">${items
    .toSorted((a, b) => placeOf(a.each) - placeOf(b.each))
    .map(
      ({ each, isOtherWay }) =>
        html`<li><p>${isOtherWay && html`<em>or</em> `}<b>${commandWords(each)}</b></p>${reason(each)}</li>`,
    )}</ul>`;
}

/** What each answer to a status query means. */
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

function reason({ about, because }: RecoveryCommand): Markup {
  const branches = BRANCHES[about ?? ''];
  return branches === undefined
    ? html`<p>${because}</p>`
    : html`<ul class="branches">${branches.map(([answer, then]) => html`<li><b>${answer}</b> → ${then}</li>`)}</ul>`;
}
