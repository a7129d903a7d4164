/** Returns the lines of a text table for the summaries of the CI scripts. The first column has names and is aligned left. The others are aligned right. */
export function tableLines(rows: readonly (readonly (string | number)[])[]): readonly string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => String(row[column]).length));
  const padded = (cell: string | number, column: number): string =>
    column === 0 ? String(cell).padEnd(widthOf(column)) : String(cell).padStart(widthOf(column));
  return rows.map((row) => row.map(padded).join('  '));
}

export const print = (...lines: readonly string[]): void => void process.stdout.write(`${lines.join('\n')}\n`);
