/** The cell of a table that says a verdict: with a sign and a word, so that it can be read without colour. */
import type { Check } from '../../check.ts';
import { VERDICT_MARKS } from '../figure/index.ts';
import { html, type Markup } from '../markup.ts';

export const verdictCell = ({ verdict, required }: Check): Markup =>
  html`<td class="verdict ${required ? verdict.replace(' ', '-') : 'optional'}"><span aria-hidden="true">${VERDICT_MARKS[verdict]}</span> ${verdict}</td>`;
