import { expect, test } from 'vitest';
import { SINK_SCHEDULES } from '../../conformance/roles/sink/schedules/sink-schedules.ts';
import { searched } from '../../conformance/search/result.ts';

test('random schedules of which none was begun in time are still asked for', async () => {
  const player = { play: () => Promise.reject(new Error('nothing is played')) };
  const options = {
    seed: '1',
    runs: 100,
    mostFailures: 1,
    corpus: [],
    schedules: SINK_SCHEDULES,
    player,
    isEnough: () => true,
  };
  const { result } = await searched(options, 'a sink');
  expect([result.runs, result.requested]).toEqual([0, 100]);
});
