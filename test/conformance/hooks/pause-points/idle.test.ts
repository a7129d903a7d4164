import { expect, test } from 'vitest';
import { untilJobEnds } from '../../../../conformance/hooks/pause-points/idle.ts';

test('the wait for a job ends at the first poll after it is over, although a reply is still awaited', async () => {
  let polls = 0;
  const relay = {
    traffic: 0,
    get isAwaitingReply() {
      return ++polls > 0;
    },
  };
  const hasEnded = await untilJobEnds(relay, { deadline: Infinity, isOver: () => polls >= 3 });
  expect([hasEnded, polls]).toEqual([false, 3]);
});
