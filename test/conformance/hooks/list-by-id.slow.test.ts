/** A list that needs the id from a response cannot show a hold whose response was lost. */
import { expect, test } from 'vitest';
import { blamedIn, testFile } from './run.ts';
import { tccFile } from './tcc.ts';

test('the file is asked for another list, and no hook is blamed', async () => {
  const file = JSON.parse(JSON.stringify(tccFile({})).replace('/branches/{order}', '/branches/{id}'));
  const { exitCode, result, text } = await testFile(file, { cases: ['hooks-plain'] });
  expect([exitCode, blamedIn(result)], text).toEqual([3, []]);
  expect(text.replace(/\s+/g, ' ')).toContain('let it find the holds of {order}');
});
