import { fc, test } from '@fast-check/vitest';
import { describe, expect } from 'vitest';
import { NO_COLOURS } from '../../reports/colours.ts';
import { table, tableText } from '../../reports/table.ts';
import { anyText } from './arbitraries.ts';

const COLUMNS = [{ title: 'name' }, { title: 'times', align: 'right' }, { title: 'about' }] as const;

describe('tables', () => {
  test('of no row are their header', () => {
    expect(table(COLUMNS, [], NO_COLOURS)).toEqual(['name  times  about']);
  });

  test('align their columns', () => {
    expect(table(COLUMNS, [['a', '1', 'short'], ['longer', '1,000', 'much too long'], ['b']], NO_COLOURS)).toEqual([
      'name    times  about',
      'a           1  short',
      'longer  1,000  much too long',
      'b',
    ]);
  });

  test('colour a cell without moving its column', () => {
    const brush = (text: string) => `<${text}>`;
    expect(table(COLUMNS, [[{ text: 'a', brush }, { text: '1', brush }, 'x']], NO_COLOURS)[1]).toBe(
      '<a>         <1>  x',
    );
  });

  test('print a very long cell whole, without moving the other rows', () => {
    const long = 'x'.repeat(200);
    expect(
      tableText(
        ['id', 'rule'],
        [
          [long, long],
          ['a', 'b'],
        ],
      ),
    ).toBe(`id  rule\n${long}  ${long}\na   b`);
  });

  test.prop([fc.array(fc.array(anyText, { maxLength: 5 }), { maxLength: 6 })])(
    'have one line per row, whatever is in it',
    (rows) => {
      const lines = table(COLUMNS, rows, NO_COLOURS);
      expect(lines).toHaveLength(rows.length + 1);
      for (const line of lines) {
        expect(line).toBe(line.trimEnd());
        expect(line).not.toMatch(/[\p{Cc}\p{Cs}]/u);
      }
    },
  );
});
