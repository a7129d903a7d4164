import { type OptionRow, SUITE_OPTIONS } from '../../../runs/library/suite-options.ts';

const rowsIn = (
  table: Readonly<Record<string, OptionRow>>,
  prefix: string,
): readonly (readonly [string, OptionRow])[] =>
  Object.entries(table).flatMap(([name, row]) => [
    [prefix + name, row],
    ...rowsIn(row.members ?? {}, `${prefix}${name}.`),
  ]);

/** The row of each option by its path, such as `ledger.maxFunds`. */
export const OPTION_ROWS: ReadonlyMap<string, OptionRow> = new Map(rowsIn(SUITE_OPTIONS, ''));
