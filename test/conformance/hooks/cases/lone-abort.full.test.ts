/** Routes get an abort without the kit's own prepare before it, as from a TCC coordinator. Whatever that shows, they pass. */
import { expect, test } from 'vitest';
import { testFile } from '../run.ts';
import { tccFile } from '../tcc.ts';

const BEHIND_THE_KIT = /only behind the kit.*finality test effects/;

async function remarksOn(file: object): Promise<Record<'warnings' | 'unseen', readonly string[]>> {
  const { exitCode, result, text } = await testFile(file, { cases: ['hooks-release-meets-reserve'] });
  expect(exitCode, text).toBe(0);
  return { warnings: result.oddities, unseen: result.unseen.filter((line) => BEHIND_THE_KIT.test(line)) };
}

test('a cancel that leaves no mark gets a warning', async () => {
  expect(await remarksOn(tccFile({}))).toEqual({ warnings: [expect.stringMatching(BEHIND_THE_KIT)], unseen: [] });
});

test('a cancel that leaves a mark gets no remark', async () => {
  expect(await remarksOn(tccFile({ UNKNOWN_CANCEL: 'marks' }))).toEqual({ warnings: [], unseen: [] });
});

test('a cancel that needs the id of its try cannot overtake that', async () => {
  expect(await remarksOn(tccFile({}, { xid: '{id}' }))).toEqual({ warnings: [], unseen: [] });
});

test('a cancel that is turned down leaves the order untested, and the report says so', async () => {
  const remarks = await remarksOn(tccFile({ UNKNOWN_CANCEL: '404' }));
  expect(remarks).toEqual({ warnings: [], unseen: [expect.stringContaining('gets HTTP 404')] });
});
