/**
 * Renders the folded list of a run's facts (`about`), such as its seed and its counts, for a reader who wants to repeat or compare the run. A
 * comparison also stores the rows of its tables as facts, and those are left out.
 */

import { formatNumber } from '../../characters.ts';
import { isComparisonRow } from '../../run/comparison-facts.ts';
import type { RunRecord } from '../../run/record.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import type { NamedRun } from './pooled.ts';

function factsOf({ about, header }: RunRecord, title: HtmlPart): Markup {
  const facts = [{ name: 'release', value: header.release }, ...about.filter((fact) => !isComparisonRow(fact))];
  return html`<details><summary>Every setting and count of ${title}</summary><dl>${facts.map(
    (fact) =>
      html`<div><dt>${fact.name}</dt><dd><bdi>${inlineMarkdown(typeof fact.value === 'number' ? formatNumber(fact.value) : fact.value)}</bdi></dd></div>`,
  )}</dl></details>`;
}

export const factsSection = (run: RunRecord): Markup => html`<section id="facts">${factsOf(run, 'this run')}</section>`;

export const factsSectionOfRuns = (runs: readonly NamedRun[]): Markup =>
  html`<section id="facts">${runs.map((run) => factsOf(run.record, isolatedName(run.name)))}</section>`;
