/** What `finality compare` says of properties that need a clock or the end of a run. */
import { expect, test } from 'vitest';
import { parseDraft } from '../../../model/composite/draft.ts';
import { compareRuns } from '../../../sims/authors/compared-runs.ts';
import { inThisThread } from '../../../sims/workers/jobs.ts';
import { actOf } from '../model-checker/acts.ts';

async function compared(a: string, b: string) {
  const [first, second] = [parseDraft(a), parseDraft(b)];
  if (!first.ok || !second.ok) throw new Error(`no draft ${a} or ${b}`);
  const runs = await compareRuns(inThisThread(), [first.value, second.value], actOf(2), () => false);
  if (runs === undefined) throw new Error('stopped');
  return runs;
}

test('one lock for all composites breaks TB in one of two drafts, and the other keeps it on the same schedule', async () => {
  const { properties, schedules } = await compared('reference', 'reference+M-16');
  expect(properties).toMatchObject([
    { property: 'CLOSE', change: 'same', verdicts: [{ verdict: 'held' }, { verdict: 'held' }] },
    { property: 'TB', change: 'broken', verdicts: [{ verdict: 'held', steps: null }, { verdict: 'violated' }] },
  ]);
  const [only, ...more] = schedules;
  expect(more).toEqual([]);
  expect(only).toMatchObject({ property: 'TB', falls: 1 });
  expect(only?.parting?.common).toBeLessThan(only?.schedule.length ?? 0);
});

test('what falls in both drafts is no difference, however long its schedules are', async () => {
  const { properties, schedules } = await compared('published', 'published+contained=existential');
  expect(properties.map(({ change }) => change)).toEqual(['same', 'same']);
  expect(properties.some(({ verdicts }) => verdicts.every(({ verdict }) => verdict === 'violated'))).toBe(true);
  expect(schedules).toEqual([]);
});
