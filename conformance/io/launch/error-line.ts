/** Finds the line of a failed program's output that says what went wrong. Node prints the fields of an error after its message, and Java and Go a stack. */

/** As in `error: …`, `psycopg.errors.UndefinedTable: …`, `Error [ERR_X]: …` and `ERROR 1146 (42S02) at line 1: …`. The lines of a stack are indented. */
const ERROR_LINE = /^(?=\S).*(error|exception|fatal|panic)[\w.]*( \[\w+\]| \d+[^:\n]*)?: .*/im;

/** Returns the first line that names an error, or else the last line. */
export const errorLineOf = (output: string): string =>
  ERROR_LINE.exec(output)?.[0] ?? output.trim().split('\n').at(-1) ?? '';
