/** Renders the remarks of a run for the top of its page. The warnings are always visible, and the notes and the gaps (`not tested`) are folded. */
import { isWarning, type Remark } from '../../../properties/results/remarks/index.ts';
import { countWithNoun } from '../../characters.ts';
import { warningText } from '../../remarks.ts';
import { type HtmlPart, html } from '../markup.ts';

export function remarksHtml(remarks: readonly Remark[]): HtmlPart {
  const warnings = remarks.filter(isWarning);
  const others = remarks.filter((each) => !isWarning(each));
  return [
    warnings.length > 0 &&
      html`<p><b>${warnings.length === 1 ? 'Warning' : 'Warnings'}:</b></p><ul>${warnings.map((each) => html`<li>${warningText(each)}</li>`)}</ul>`,
    others.length > 0 &&
      html`<details><summary>${countWithNoun(others.length, 'remark')} on this run</summary><ul>${others.map(({ kind, text }) => html`<li>${kind}: ${text}</li>`)}</ul></details>`,
  ];
}
