/** A draft that is red stays red if one use of a name in it is renamed to a name that it lacks. */
import { expect, test } from 'vitest';
import { draftFromValue } from '../../runs/inputs/drafts/draft-file.ts';
import { simulated } from '../drafts/verdicts.ts';
import { sizeOf } from '../search.ts';
import { exampleSource, exportOf, NAMES_IN_CODE } from './code.ts';
import { expectNoneGreen, renamedTexts } from './renaming.ts';

const RUNS = 2_000;

/** A draft that throws is refused as well, because a command reads it in a process of its own. */
function verdictOf(source: string): 'refused' | 'violated' | 'held' {
  try {
    const draft = draftFromValue('./renamed.ts', exportOf(source) ?? {});
    if (!draft.ok) return 'refused';
    return simulated(draft.value, RUNS).violated.length > 0 ? 'violated' : 'held';
  } catch {
    return 'refused';
  }
}

test('a right draft is green', () => expect(verdictOf(exampleSource('drafts/hold-escalation.ts'))).toBe('held'));

const DRAFTS = ['hold-escalation-releases', 'lease-that-lapses', 'cas-first-deaf', 'failover-commits-anyway'];

test.each(DRAFTS)('the draft %s never turns green', async (name) => {
  const source = exampleSource(`drafts/${name}.ts`);
  expect(verdictOf(source)).toBe('violated');
  const draws = sizeOf({ sample: 8, whole: 60 });
  await expectNoneGreen(renamedTexts(source, NAMES_IN_CODE), draws, ({ text }) => verdictOf(text) === 'held');
});
