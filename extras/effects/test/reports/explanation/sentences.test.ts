/** The golden files have every row of the tables of harms, causes and fixes, so a changed sentence is a difference to review. */
import { expect, test } from 'vitest';
import { ADVICE, HARMS } from '../../../../../reports/explanation/rules/index.ts';
import { REASONS } from '../../../advice/causes.ts';

/** Writes one line for each field that is not empty. */
const textOf = (row: object): string =>
  Object.entries(row)
    .map(([name, value]) => [name, name === 'when' ? JSON.stringify(value) : [value].flat().join(' ')])
    .flatMap(([name, text]) => (text ? `${name?.padEnd(10)}${text}\n` : []))
    .join('');

test.each<[string, readonly object[]]>([
  ['harms', HARMS],
  ['advice', ADVICE],
  ['effects', Object.entries(REASONS).map(([code, row]) => ({ code, ...row }))],
])('golden/sentences/%s.txt has every row of its table', async (name, rows) => {
  await expect(rows.map(textOf).join('\n')).toMatchFileSnapshot(`../../../../../test/golden/sentences/${name}.txt`);
});
