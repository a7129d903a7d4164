/** The lines of a table whose first column has names, and whose others have numbers. */
export function tableLines(rows: readonly (readonly (string | number)[])[]): readonly string[] {
  const widthOf = (column: number): number => Math.max(...rows.map((row) => String(row[column]).length));
  const padded = (cell: string | number, column: number): string =>
    column === 0 ? String(cell).padEnd(widthOf(column)) : String(cell).padStart(widthOf(column));
  return rows.map((row) => row.map(padded).join('  '));
}

export const print = (...lines: readonly string[]): void => void process.stdout.write(`${lines.join('\n')}\n`);
