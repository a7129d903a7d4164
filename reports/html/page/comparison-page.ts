/**
 * Lays out the report of `finality compare` as an HTML page. `../../comparison-report.ts` has built its sections from blocks of text, tables
 * and runs. Each run also gets a diagram, whose timeline the script finds by the run's index.
 */

import type { Evidence } from '../../check.ts';
import type { Conclusion } from '../../checks.ts';
import {
  type Block,
  type ComparisonReport,
  runIntroduction,
  runTable,
  type TableBlock,
} from '../../comparison-report.ts';
import { remarksOfRun } from '../../run/about.ts';
import type { RunRecord } from '../../run/record.ts';
import { TRANSITION_HEADINGS, transitionRow } from '../../text/change-notes.ts';
import { htmlDocument, type PageAssets } from '../document.ts';
import type { MeaningOf } from '../figure/index.ts';
import { type HtmlPart, html, inlineMarkdown, isolatedName, type Markup } from '../markup.ts';
import { idGlossarySection } from './codes-section.ts';
import { drawnTimeline, timelineBody } from './evidence.ts';
import { factsSection } from './facts-section.ts';
import { outdatedNote } from './page-header.ts';
import { remarksHtml } from './remarks.ts';

const MARKS: Readonly<Record<Conclusion, string>> = { held: '✓', violated: '✗', inconclusive: '!' };
const CLASS_OF_VERDICT: ReadonlyMap<string, string> = new Map([
  ['proved', 'held'],
  ['passed', 'held'],
  ['broken', 'violated'],
  ['undecided', 'open'],
]);

/** More columns do not fit a narrow screen, on which each row then becomes a list of labelled cells. */
const MOST_NARROW_COLUMNS = 3;

function cellOf(text: string, heading: string): Markup {
  const cssClass = CLASS_OF_VERDICT.get(text);
  return html`<td data-label="${heading}"${cssClass && html` class="verdict ${cssClass}"`}>${cssClass ? html`<b>${text}</b>` : text}</td>`;
}

/** `divergesAt` is the first row in which the two drafts differ. The rows from there on get the CSS class `parted`, which highlights them. */
function tableOf({ headings, rows }: Omit<TableBlock, 'kind'>, divergesAt = rows.length): Markup {
  const body = rows.map(
    (cells, index) =>
      html`<tr${index >= divergesAt && { markup: ' class="parted"' }}>${headings.map((heading, column) => cellOf(cells[column] ?? '', heading))}</tr>`,
  );
  return html`<div class="scroll" tabindex="0" role="group" aria-label="${headings.join(', ')}"><table${headings.length > MOST_NARROW_COLUMNS && { markup: ' class="wide"' }}><thead><tr>${headings.map(
    (heading) => html`<th>${heading}</th>`,
  )}</tr></thead><tbody>${body}</tbody></table></div>`;
}

/** `index`: the place of its timeline in the page's data. */
const runOf = (evidence: Evidence, index: number): Markup =>
  html`<p>${inlineMarkdown(runIntroduction(evidence))}</p>${tableOf(runTable(evidence), evidence.other?.common)}
<p>Replay: <code class="command">${evidence.replay}</code></p>${timelineBody(evidence, index)}`;

function blockOf(block: Block, runs: readonly Evidence[]): HtmlPart {
  switch (block.kind) {
    case 'text':
      return html`<p>${block.label !== undefined && html`<b>${block.label}:</b> `}${inlineMarkdown(block.text)}</p>`;
    case 'table':
      return tableOf(block);
    case 'transitions':
      return tableOf({ headings: TRANSITION_HEADINGS, rows: block.transitions.map(transitionRow) });
    case 'run': {
      const run = runOf(block.evidence, runs.indexOf(block.evidence));
      return block.foldedAs === undefined ? run : html`<details><summary>${block.foldedAs}</summary>${run}</details>`;
    }
  }
}

export function comparisonPage(
  record: RunRecord,
  { headline, outcome, tone, sections }: ComparisonReport,
  assets: PageAssets,
  meaningOf: MeaningOf,
  whyOutdated?: string,
): string {
  const runs = sections.flatMap(({ blocks }) =>
    blocks.flatMap((block) => (block.kind === 'run' ? block.evidence : [])),
  );
  const { artifact } = record.header;
  const main = html`${sections.map(({ title, blocks }) => html`<section><h2>${title}</h2>${blocks.map((block) => blockOf(block, runs))}</section>`)}`;
  const body = html`<header class="masthead ${tone}">
<p class="run"><b>composite-finality</b> comparison${artifact !== null && html` of ${isolatedName(artifact)}`}</p>
<h1><span class="mark" aria-hidden="true">${MARKS[tone]}</span> ${headline}</h1>
<p>${outcome}</p>${whyOutdated !== undefined && html`<p>${outdatedNote(whyOutdated)}</p>`}${remarksHtml(remarksOfRun(record))}
</header>
<main>
${main}
${idGlossarySection(main, meaningOf)}
${factsSection(record)}
</main>`;
  const timelines = runs.map((run) => drawnTimeline(run) ?? null);
  return htmlDocument({ title: headline, body, timelines, meaningOf }, assets);
}
