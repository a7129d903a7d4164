/** Settings and counts, for a reader who wants to repeat or compare the run. */

import { grouped } from '../../characters.ts';
import { isComparisonRow } from '../../run/comparison-facts.ts';
import type { RunRecord } from '../../run/record.ts';
import { html, type Markup, name } from '../markup.ts';

export function factsSection({ about, header }: RunRecord): Markup {
  const facts = [{ name: 'release', value: header.release }, ...about.filter((fact) => !isComparisonRow(fact))];
  return html`<section id="facts"><details><summary>Every setting and count of this run</summary><dl>${facts.map(
    (fact) =>
      html`<div><dt>${fact.name}</dt><dd>${name(typeof fact.value === 'number' ? grouped(fact.value) : fact.value)}</dd></div>`,
  )}</dl></details></section>`;
}
