/** What `finality compare` says of properties that need a clock or the end of a run. */
import { expect, test } from 'vitest';
import { parseDraft } from '../../../../model/composite/draft.ts';
import { BASELINE, CHANGED, type ComparedSide } from '../../../../properties/results/result.ts';
import { SeededRunsOfBothDrafts } from '../../../../runs/authors/comparison/compared-runs.ts';
import { differenceOf } from '../../../../runs/authors/comparison/difference.ts';
import { judgeDraft, type PropertyPlan } from '../../../../runs/authors/comparison/judgment.ts';
import { KnownEvidence } from '../../../../runs/authors/judge/evidence.ts';
import { inThisThread } from '../../../../runs/workers/jobs.ts';

async function compared(a: string, b: string, passedBySearch: readonly string[] = []) {
  const [first, second] = [parseDraft(a), parseDraft(b)];
  if (!first.ok || !second.ok) throw new Error(`no draft ${a} or ${b}`);
  const options = {
    children: 2,
    mostStates: 0,
    comparesProofs: false,
    lanes: 1,
    stop: () => false,
    progress: () => {},
  };
  const properties = [...passedBySearch, 'CLOSE', 'TB'];
  const plan: PropertyPlan = {
    properties,
    isClaimed: () => true,
    surveys: [
      { checks: (id) => passedBySearch.includes(id), run: async (_side, exercised) => ({ exercised, settings: [] }) },
    ],
    seededRuns: new SeededRunsOfBothDrafts(inThisThread(), [first.value, second.value], options),
  };
  const effort = { proves: () => false, refutes: () => false, searchesOpen: () => false, repeatsSurveys: false };
  const judged = (side: ComparedSide) => judgeDraft(side, plan, effort, new KnownEvidence(), options);
  return differenceOf([await judged(BASELINE), await judged(CHANGED)], properties);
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

test('a violation in a seeded run counts although the searches have passed the property', async () => {
  const { properties, schedules } = await compared('reference', 'reference+M-17', ['T1']);
  expect([properties[0], schedules[0]]).toMatchObject([
    { property: 'T1', change: 'broken' },
    { property: 'T1', falls: 1 },
  ]);
});

test('what falls in both drafts is no difference, however long its schedules are', async () => {
  const { properties, schedules } = await compared('published', 'published+contained=existential');
  expect(properties.map(({ change }) => change)).toEqual(['same', 'same']);
  expect(properties.some(({ verdicts }) => verdicts.every(({ verdict }) => verdict === 'violated'))).toBe(true);
  expect(schedules).toEqual([]);
});
