/**
 * Lays out the report on a changed draft as terminal text, for `finality report`. `../comparison-report.ts` has built its sections from a
 * stored record. A run with `foldedAs` is of less interest, and is printed only with --verbose.
 */
import { sanitizedLine } from '../characters.ts';
import type { TextColours } from '../colours.ts';
import { type Block, type ComparisonReport, runIntroduction, runTable, type TableBlock } from '../comparison-report.ts';
import { table } from '../table.ts';
import { TRANSITION_HEADINGS, transitionRow } from './change-notes.ts';
import { indented, wrapped } from './layout.ts';

const tableLines = ({ headings, rows }: Omit<TableBlock, 'kind'>, colours: TextColours): readonly string[] =>
  table(
    headings.map((title) => ({ title })),
    rows,
    colours,
  );

function blockLines(block: Block, colours: TextColours, isVerbose: boolean): readonly string[] {
  switch (block.kind) {
    case 'text':
      return wrapped(block.label === undefined ? block.text : `${block.label}: ${block.text}`);
    case 'table':
      return tableLines(block, colours);
    case 'transitions':
      return tableLines({ headings: TRANSITION_HEADINGS, rows: block.transitions.map(transitionRow) }, colours);
    case 'run':
      if (block.foldedAs !== undefined && !isVerbose) return [];
      return [...wrapped(runIntroduction(block.evidence)), ...tableLines(runTable(block.evidence), colours)];
  }
}

export const storedComparisonLines = (
  { headline, sections }: ComparisonReport,
  colours: TextColours,
  isVerbose: boolean,
): readonly string[] => [
  colours.bold(sanitizedLine(headline)),
  ...sections.flatMap(({ title, blocks }) => [
    '',
    colours.bold(sanitizedLine(title)),
    ...indented(blocks.flatMap((block) => blockLines(block, colours, isVerbose))),
  ]),
];
