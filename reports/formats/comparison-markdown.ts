/**
 * Lays out the report of `finality compare` as Markdown for a pull request. `../comparison-report.ts` has built its sections. The limits keep
 * the text small enough for GitHub, and every text that a user may have written is escaped. A run with `foldedAs` is collapsed under
 * that title.
 */
import type { Evidence } from '../check.ts';
import { type Block, type ComparisonReport, runIntroduction, runTable } from '../comparison-report.ts';
import { changedTransitionsMarkdown } from './changed-transitions.ts';
import { escapeMarkdown, markdownTable } from './markdown-text.ts';

const MAX_ROWS = 25;
const MAX_STEPS = 80;
const MAX_BLOCKS = 30;
const MAX_FOLDED_RUNS = 3;

/** Of a very long run, the last steps are shown. */
function runLines(evidence: Evidence): readonly string[] {
  const { headings, rows } = runTable(evidence);
  return [
    '',
    escapeMarkdown(runIntroduction(evidence)),
    ...markdownTable(headings, rows.slice(-MAX_STEPS), MAX_STEPS),
    '',
    `Replay: <code>${escapeMarkdown(evidence.replay)}</code>`,
  ];
}

/** Begins with an empty line. */
function blockLines(block: Block): readonly string[] {
  switch (block.kind) {
    case 'text':
      return [
        '',
        `${block.label === undefined ? '' : `**${escapeMarkdown(block.label)}:** `}${escapeMarkdown(block.text)}`,
      ];
    case 'table':
      return markdownTable(block.headings, block.rows, block.isNeverTruncated ? block.rows.length : MAX_ROWS);
    case 'transitions':
      return changedTransitionsMarkdown(block.transitions);
    case 'run':
      if (block.foldedAs === undefined) return runLines(block.evidence);
      return [
        '',
        `<details><summary>${escapeMarkdown(block.foldedAs)}</summary>`,
        ...runLines(block.evidence),
        '',
        '</details>',
      ];
  }
}

function withFewRuns(blocks: readonly Block[]): readonly Block[] {
  const surplus: readonly Block[] = blocks.filter(({ kind }) => kind === 'run').slice(MAX_FOLDED_RUNS);
  return blocks.filter((block) => !surplus.includes(block)).slice(0, MAX_BLOCKS);
}

export const comparisonMarkdown = ({ headline, outcome, sections }: ComparisonReport): readonly string[] => [
  `### composite-finality comparison: ${escapeMarkdown(headline)}`,
  '',
  escapeMarkdown(outcome),
  ...sections.flatMap(({ title, blocks }) => [
    '',
    `#### ${escapeMarkdown(title)}`,
    ...withFewRuns(blocks).flatMap(blockLines),
  ]),
];
