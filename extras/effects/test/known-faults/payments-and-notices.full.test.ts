/** The programs in extras/effects/test/corpus/effects/payments-and-notices/, after public reports about retries, races and late events. */
import { expect, test } from 'vitest';
import { inCorpus } from '../../../../test/corpus.ts';
import { fileAt } from '../clock/files.ts';
import { fixOf } from '../sentences.ts';
import { failedIn, flat, reasonIn, tester } from '../tested.ts';
import { PAYMENTS_AND_NOTICES } from './batches.ts';
import { replayerOf } from './replay.ts';

const replayer = replayerOf(PAYMENTS_AND_NOTICES);
const { tested } = tester();

replayer.testReplays();
replayer.testSearches();

function twinWithFirstFile(name: string) {
  const file = fileAt(inCorpus(`effects/payments-and-notices/${name}.effects.yaml`));
  return { ...file, passEnv: [], env: { TWIN: 'repaired' } };
}

test('a refusal after the response gets a fix that names "without", which then spares the twin', async () => {
  const only = 'refused,repeat';
  const first = await tested(twinWithFirstFile('late-failure'), { depth: 1, only, failFast: true });
  expect(reasonIn(first.result, 'SAGA-SUCCESS.notice'), first.text).toBe('missing/refused-later');
  expect(flat(first.text)).toMatch(fixOf('missing/refused-later', { service: 'merchant' }));
  const second = await replayer.run('late-failure', 'repaired', { only });
  expect(failedIn(second.result), second.text).toEqual([]);
});

test('a handler that puts off an early event is told what "after" leaves untested', async () => {
  const { result, text } = await tested(twinWithFirstFile('order-before-charge'), { depth: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-WORKS']);
  expect(reasonIn(result, 'EFFECT-WORKS')).toBe('works/too-early');
});
