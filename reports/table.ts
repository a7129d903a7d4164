/** Aligned plain-text tables. Widths are counted in code units, because the texts are ours and almost all ASCII. */
import { sanitizedLine } from './characters.ts';
import { NO_COLOURS, type TextColours } from './colours.ts';

export interface Column {
  readonly title: string;
  readonly align?: 'left' | 'right';
}

/** Colour is applied after padding, so it does not change the width of a column. */
export type Cell = string | { readonly text: string; readonly brush: (text: string) => string };

const GAP = '  ';
/** A longer cell is printed whole, and shifts the rest of its own row instead of widening the column. */
const MAX_WIDTH = 90;

/** A header line and one line per row, without trailing blanks. */
export function table(
  columns: readonly Column[],
  rows: readonly (readonly Cell[])[],
  colours: TextColours,
): readonly string[] {
  const header = columns.map(({ title }): Cell => ({ text: title, brush: colours.bold }));
  const lines = [header, ...rows].map((row) => columns.map((_, index) => fitted(row[index] ?? '')));
  const widths = columns.map((_, index) =>
    lines
      .map((line) => line[index]?.text.length ?? 0)
      .reduce((max, each) => (each > MAX_WIDTH ? max : Math.max(max, each)), 0),
  );
  return lines.map((line) => {
    const end = line.findLastIndex(({ text }) => text !== '');
    return line
      .slice(0, end + 1)
      .map(({ text, brush }, index) => {
        const width = Math.max(widths[index] ?? 0, text.length);
        if (columns[index]?.align === 'right') return `${' '.repeat(width - text.length)}${brush(text)}`;
        return `${brush(text)}${index === end ? '' : ' '.repeat(width - text.length)}`;
      })
      .join(GAP);
  });
}

/** A table of texts without colours. */
export function tableText(headings: readonly string[], rows: readonly (readonly string[])[]): string {
  const columns = headings.map((title) => ({ title }));
  return table(columns, rows, NO_COLOURS).join('\n');
}

/** Puts the text of a cell on one line, and gives a plain cell a colour function (`brush`) that changes nothing. */
function fitted(cell: Cell): { readonly text: string; readonly brush: (text: string) => string } {
  const text = sanitizedLine(typeof cell === 'string' ? cell : cell.text).trimEnd();
  return { text, brush: typeof cell === 'string' ? (same) => same : cell.brush };
}
