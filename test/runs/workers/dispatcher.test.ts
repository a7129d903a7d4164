import { fc, test as law } from '@fast-check/vitest';
import { expect, test } from 'vitest';
import { Dispatcher } from '../../../runs/workers/dispatcher.ts';
import type { Job, JobResults, JobRunner } from '../../../runs/workers/jobs.ts';
import { EMPTY_BLOCK } from '../../../sims/run/campaign/block-result.ts';
import type { BlockJob } from '../../../sims/run/campaign/jobs.ts';

const plan = { act: null, scenarios: [], seed: '1' };
const block = (draft: string, from = 0): BlockJob => ({ kind: 'block', draft, plan, from, runs: 1, wantHashes: false });

/** A thread that answers with the job's `from` once `pause` is over, and fails for the draft `bad`. */
function thread(pause: () => Promise<unknown> = async () => {}) {
  const seen = { drafts: [] as unknown[], busy: 0, mostBusy: 0, isClosed: false };
  const runner: JobRunner = {
    async do<J extends Job>(job: J): Promise<JobResults[J['kind']]> {
      const { draft, from } = job as BlockJob;
      seen.drafts.push(draft);
      seen.mostBusy = Math.max(seen.mostBusy, ++seen.busy);
      await pause();
      seen.busy--;
      if (draft === 'bad') throw new Error(`bad ${from}`);
      return { ...EMPTY_BLOCK, from } as JobResults[J['kind']];
    },
    async close(): Promise<void> {
      seen.isClosed = true;
    },
  };
  return { seen, runner };
}

law.prop([fc.scheduler(), fc.integer({ min: 1, max: 4 }), fc.array(fc.constantFrom('a', 'b', 'c', 'bad'))])(
  'every job is done once and gets its own answer, in whatever order threads finish',
  async (scheduler, count, drafts) => {
    const threads = Array.from({ length: count }, () => thread(() => scheduler.schedule(Promise.resolve())));
    const dispatcher = new Dispatcher(threads.map(({ runner }) => runner));
    const answers = drafts.map((draft, from) => dispatcher.do(block(draft, from)).then((done) => done.from, String));
    expect(threads.filter(({ seen }) => seen.busy === 1)).toHaveLength(Math.min(count, drafts.length));
    expect(await scheduler.waitFor(Promise.all(answers))).toEqual(
      drafts.map((draft, from) => (draft === 'bad' ? `Error: bad ${from}` : from)),
    );
    expect(threads.flatMap(({ seen }) => seen.drafts).toSorted()).toEqual(drafts.toSorted());
    expect(threads.every(({ seen }) => seen.mostBusy <= 1)).toBe(true);
  },
);

test('a draft stays with its thread while there is other work', async () => {
  const threads = [thread(), thread()];
  const dispatcher = new Dispatcher(threads.map(({ runner }) => runner));
  await Promise.all([...'abbacddc'].map((draft) => dispatcher.do(block(draft))));
  expect(threads.map(({ seen }) => seen.drafts.join(''))).toEqual(['aacc', 'bbdd']);
});

test('closing fails the jobs that wait, and later ones', async () => {
  const { seen, runner } = thread(() => new Promise(() => {}));
  const dispatcher = new Dispatcher([runner]);
  void dispatcher.do(block('a'));
  const waiting = dispatcher.do(block('a')).catch(String);
  await dispatcher.close();
  expect([await waiting, seen.isClosed]).toEqual(['Error: the pool is closed', true]);
  await expect(dispatcher.do(block('a'))).rejects.toThrow('the pool is closed');
});
