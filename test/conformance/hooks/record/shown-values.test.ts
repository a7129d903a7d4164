/** A report shows amounts, and hides digits that may be a secret. */
import { expect, test } from 'vitest';
import type { Column, TypedValue } from '../../../../conformance/harness/stores/values.ts';
import type { Order } from '../../../../conformance/hooks/record/facts.ts';
import { NamesOfOrders } from '../../../../conformance/hooks/record/names.ts';
import { ShownValues } from '../../../../conformance/hooks/record/shown-values.ts';
import { statementTextOf } from '../../../../conformance/hooks/record/statement-text.ts';
import { contentsOf } from '../../../../conformance/hooks/stores/sql/contents.ts';

const ORDER = { call: { act: { amount: 1901 } } } as unknown as Order;
/** What an earlier statement has read. */
const ROW: readonly Column[] = [
  { name: 'accounts_free', value: '1000000', type: 'number' },
  { name: 'contact', value: '4155550142', type: 'text' },
];

function shown(sql: string, parameters: readonly TypedValue[], isVerbose = false): string {
  const statement = contentsOf(sql, 'postgres', { parameters, firstRow: [] });
  const values = new ShownValues(new NamesOfOrders([]), [ORDER], [{ pieces: [], firstRow: ROW }, statement]);
  return statementTextOf(statement.pieces, { shown: values, isVerbose });
}

const untyped = (...values: readonly string[]): TypedValue[] => values.map((value) => ({ value }));

test.each([
  ['UPDATE a SET free = $1, "cardPin" = $2', untyped('998099', '4839'), 'UPDATE a SET free = 998099, cardPin = ?'],
  ['SELECT 1 WHERE $1 = otp_code AND n < 5', untyped('483920'), 'SELECT 1 WHERE ? = otp_code AND n < 5'],
  ['DELETE FROM a WHERE tax_id IN ($1, 78051121)', untyped('78051120'), 'DELETE FROM a WHERE tax_id IN (?, ?)'],
  ['SELECT check_pin(7, $1)', untyped('4839'), 'SELECT check_pin(?, ?)'],
  [
    'INSERT INTO a (n, pin, m) VALUES (1, round(4839, 0), 2), (3, 4840, 4) RETURNING 5',
    [],
    'INSERT INTO a (n, pin, m) VALUES (1, round(?, ?), 2), (3, ?, 4) RETURNING 5',
  ],
  ['INSERT INTO calls VALUES ($1, $2, $3)', untyped('4155550142', '0171', '60'), 'INSERT INTO calls VALUES (?, ?, 60)'],
  ["UPDATE a SET note = '19800102', n = '1901'", [], 'UPDATE a SET note = ?, n = 1901'],
  ['UPDATE a SET note = $1', [{ value: '19800102', type: 'quoted' }], 'UPDATE a SET note = ?'],
  ["UPDATE a SET free = '998099', held = held + '1908'", [], 'UPDATE a SET free = 998099, held = held + 1908'],
  [
    "UPDATE a SET paid = '1908'::numeric, token_balance = 77",
    [],
    'UPDATE a SET paid = 1908::numeric, token_balance = 77',
  ],
] as const)('%s', (sql, parameters, expected) => {
  expect(shown(sql, parameters)).toBe(expected);
});

test('verbose shows the digits', () => {
  expect(shown('UPDATE a SET pin = $1', untyped('4839'), true)).toBe('UPDATE a SET pin = 4839');
});
