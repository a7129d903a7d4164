/** A scripted call and its job send their steps through a real barrier, so that each order of the job and the response can be chosen. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { Barrier } from '../../../../conformance/hooks/pause-points/barrier.ts';
import { type CallMaker, JobPoints, type JobRun } from '../../../../conformance/hooks/pause-points/job-points.ts';
import { sleep } from '../../../../conformance/io/clock.ts';

interface Script {
  /** For each call in turn, whether its job ends before the response. The list repeats. */
  readonly isJobEarly: readonly boolean[];
  /** The idle time, counted from 0, in which the job of an earlier case runs. */
  readonly leftOverIn?: number;
  readonly hasJob?: boolean;
  /** The call runs into a timeout if its own write is held. */
  readonly givesUp?: boolean;
  /** For each call in turn, how many polls find nothing before its job begins. The list repeats. */
  readonly emptyPolls?: readonly number[];
  /** For each call in turn, whether its job is so slow that its last write comes only after its usual time. The list repeats. */
  readonly isJobSlow?: readonly boolean[];
}

/** Returns the labels that two calls in a row show as pause points. No balance is ever seen to lag. */
async function pointsFound({
  isJobEarly,
  leftOverIn,
  hasJob = true,
  emptyPolls = [0],
  isJobSlow,
  givesUp = false,
}: Script) {
  const barrier = new Barrier();
  const send = (signature: string) =>
    barrier.pass({ isWrite: true, continuesWrite: false, inJob: { signature, isWrite: true, text: signature } });
  const job = async () => hasJob && (await send('book'));
  let [calls, idleTimes, isJobWaiting, isAckDue] = [0, 0, false, false];
  const post = async () => {
    isJobWaiting = !isJobEarly[calls++ % isJobEarly.length];
    await sleep(0);
    const held = send('enqueue');
    if (held !== undefined && givesUp) return { outcome: 'unknown' };
    await held;
    if (!isJobWaiting) void job();
    await sleep(0);
    return { outcome: 'done' };
  };
  const run: JobRun = {
    text: 'leaves work to a job. That job',
    mayBeginEarly: true,
    untilDue: (call) => call,
    async untilDone() {
      for (let polls = emptyPolls[calls % emptyPolls.length] ?? 0; polls > 0; polls--) await send('poll');
      if (isJobWaiting) await job();
      isAckDue = isJobSlow?.[calls % isJobSlow.length] === true;
      if (isJobSlow !== undefined && !isAckDue) await send('acknowledge');
      await send('poll');
      return false;
    },
    async goOn() {
      await sleep(0);
      if (isAckDue) await send('acknowledge');
      isAckDue = false;
      await send('poll');
    },
    async idle() {
      await sleep(0);
      await send('poll');
      if (idleTimes++ === leftOverIn) await job();
    },
    readBalance: async () => {},
    beforeFault() {},
    namesOfOrders: () => [],
  };
  const makeCall: CallMaker = async (watch) => {
    const call = post();
    await Promise.all([call, watch(call)]);
    await sleep(0);
  };
  const [source] = await JobPoints.at([{ barrier, untilOthersWait: async () => {} }], run, makeCall);
  const labelsOfCall = async () => (await source?.stepsOf(post()))?.map(({ label }) => label).sort();
  return [await labelsOfCall(), await labelsOfCall()];
}

const OF_JOB = ['book #1', 'poll'];

test("a job's write is a point, and the call's is none, whether the job or the response comes first in each call", async () => {
  const orders = fc.array(fc.boolean(), { minLength: 6, maxLength: 6 });
  await fc.assert(
    fc.property(orders, async (isJobEarly) => {
      expect(await pointsFound({ isJobEarly })).toEqual([OF_JOB, OF_JOB]);
    }),
    {
      seed: 83,
      numRuns: 8,
      examples: [[[false, false, false, true, true, true]], [[true, true, true, false, true, true]]],
    },
  );
});

test.each([0, 1])(
  'a job of an earlier case that runs in the idle time %i is not taken for a poll',
  async (leftOverIn) => {
    expect(await pointsFound({ isJobEarly: [false], leftOverIn })).toEqual([OF_JOB, OF_JOB]);
  },
);

test('a worker that only polls has no points', async () => {
  expect(await pointsFound({ isJobEarly: [false], hasJob: false })).toEqual([[], []]);
});

test('a poll is one point, however often it comes before the job', async () => {
  expect(await pointsFound({ isJobEarly: [false], emptyPolls: [0, 3, 1] })).toEqual([OF_JOB, OF_JOB]);
});

test('a write that a busy machine delays beyond the usual time of the job is a point too', async () => {
  const points = ['acknowledge #1', ...OF_JOB];
  expect(await pointsFound({ isJobEarly: [false], isJobSlow: [true, false] })).toEqual([points, points]);
});

test('the write of a call that gives up while that write is held is no point of the job', async () => {
  expect(await pointsFound({ isJobEarly: [false], givesUp: true })).toEqual([OF_JOB, OF_JOB]);
});
