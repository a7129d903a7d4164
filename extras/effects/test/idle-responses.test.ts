/** A transaction with the statements of a poll is work if it gets an unusual response. */
import { expect, test } from 'vitest';
import { digestOf } from '../../../conformance/harness/stores/transactions.ts';
import { IdleResponses } from '../../../extras/effects/drivers/idle-responses.ts';

const claim = (row: string) => `${digestOf('claim')}=${digestOf(row)} (in jobs)`;

function usualOf(rows: readonly string[]): readonly string[] {
  const responses = new IdleResponses([]);
  for (const row of rows) responses.count(claim(row));
  return responses.usual;
}

test('a response is unusual if most rounds have had another', () => {
  const later = new IdleResponses(usualOf(['[1]', '[]', '[]', '[]']));
  expect(['[]', '[2]'].map((row) => later.isUnusual(claim(row)))).toEqual([false, true]);
});

test.each([
  ['changes with time', usualOf(['10:00', '10:00', '10:01', '10:02'])],
  ['differs between two processes', [...usualOf(['a', 'a']), ...usualOf(['b', 'b'])]],
])('no response is unusual if that to the idle program %s', (_, known) => {
  expect(new IdleResponses(known).isUnusual(claim('c'))).toBe(false);
});
