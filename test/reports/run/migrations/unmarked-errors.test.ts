/** A check that could not run counts as an error by its field, and by its words only in the record of an old release. */
import { expect, test } from 'vitest';
import type { Check } from '../../../../reports/check.ts';
import { outcomeOf } from '../../../../reports/explanation/index.ts';
import { withErrorMarked } from '../../../../reports/run/migrations/unmarked-errors.ts';

const open = (why: string): Check => ({
  suite: 'cases',
  subject: 'a sink',
  name: 'a case',
  required: true,
  verdict: 'not judged',
  why,
  shows: [],
});
const OLD_WORDS = 'could not run, by fault of the adapter: its answer is no message';

test('the field decides, whatever the words are', () => {
  expect(outcomeOf({ ...open('other words'), errorOf: 'target' })).toBe('error');
  expect(outcomeOf(withErrorMarked(open(OLD_WORDS), '0.7.0'))).toBe('not judged');
});

test.each(['0.1.0', '0.6.0'])('an error that release %s has recorded is still one', (release) => {
  expect(withErrorMarked(open(OLD_WORDS), release).errorOf).toBe('adapter');
  expect(outcomeOf(withErrorMarked(open('not judged: the time was over'), release))).toBe('not judged');
});
