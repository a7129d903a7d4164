/** A case whose trigger never came is not judged. It does not apply only if the sink declared or took another allowed way. */
import { expect, test } from 'vitest';
import type { CreateTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import { SINK } from '../../../conformance/sink/role.ts';
import { builtin, suiteOn } from '../wrapped.ts';

const notJudged = (why: string) => ({ verdict: 'could not run', fault: 'limit', why: expect.stringContaining(why) });
const notApplicable = (why: string) => ({ verdict: 'not applicable', why: expect.stringContaining(why) });

/** It takes every call of this method for done, and never makes it. */
const without =
  (skipped: string): CreateTarget =>
  (host) =>
    builtin(SINK)({
      ...host,
      call: async (method, params) => (method === skipped ? { outcome: 'released' } : host.call(method, params)),
    });

const RELEASE = { only: ['commit-posts-once', 'release-request-lost'] };

test('a release that never comes leaves its case not judged, and the run is not green', async () => {
  const { verdicts, exit } = await suiteOn(SINK, without('world.release'), RELEASE);
  expect(verdicts['release-request-lost']).toEqual(notJudged('it never came to the point'));
  expect(exit).toBe(2);
});

test('the case does not apply to a sink that has declared that it keeps reservations itself', async () => {
  const { verdicts, exit } = await suiteOn(SINK, builtin(SINK, 'reference+keepsItsOwnLedger'), RELEASE);
  expect(verdicts['release-request-lost']).toEqual(notApplicable('only for sinks that reserve at their provider'));
  expect(exit).toBe(0);
});

test('a post that comes later is waited for, unless the case needs it while the commit is open', async () => {
  const only = ['post-reply-lost', 'crash-at-world-post-effect', 'two-commits-at-once'];
  const { verdicts, exit } = await suiteOn(SINK, builtin(SINK, 'reference+postsInBatches'), { only });
  expect(verdicts).toEqual({
    'post-reply-lost': { verdict: 'passed' },
    'crash-at-world-post-effect': { verdict: 'passed' },
    'two-commits-at-once': notApplicable('in the background'),
  });
  expect(exit).toBe(0);
});

test('a probe that would not be asked leaves every case not judged', async () => {
  const { cases, exit } = await suiteOn(SINK, builtin(SINK), { ...RELEASE, probe: 'never started' });
  expect(cases.map(({ verdict }) => verdict)).toEqual([notJudged('--probe'), notJudged('--probe')]);
  expect(exit).toBe(2);
});
