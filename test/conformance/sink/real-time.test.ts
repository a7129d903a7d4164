/** What a run says of a sink that has no virtual clock. */
import { expect, test } from 'vitest';
import type { CreateTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { answering, builtin, suiteOn } from '../wrapped.ts';

const inRealTime = (create: CreateTarget): CreateTarget =>
  answering(create, (answer, method) =>
    method === 'initialize'
      ? { ...answer, capabilities: { ...Object(answer.capabilities), virtualClock: false } }
      : answer,
  );

async function remarksOn(create: CreateTarget, id: string) {
  const { remarks = [], verdicts } = await suiteOn(SINK, inRealTime(create), { only: [id] });
  return [verdicts[id]?.verdict, ...remarks.map((each) => each.id)];
}

test('a case of long promises warns that no release on a timeout was tested, and another case does not', async () => {
  expect(await remarksOn(builtin(SINK), 'a-promise-of-weeks')).toEqual(['not applicable', 'clock-not-moved:sink']);
  expect(await remarksOn(builtin(SINK), 'commit-posts-once')).toEqual(['passed']);
});

test('a wrong receipt is a warning, although it does not come again with more time', async () => {
  let isFirstCommit = true;
  const wrongOnce = answering(builtin(SINK), (answer, method) => {
    if (method !== 'sink.commit' || !isFirstCommit) return answer;
    isFirstCommit = false;
    return { ...answer, receipt: { ...Object(answer.receipt), handleId: 'another' } };
  });
  expect(await remarksOn(wrongOnce, 'commit-posts-once')).toEqual(['passed', 'violated-once:CEF-DIG-13']);
});
