import { expect, test } from 'vitest';
import type { Check } from '../../../reports/check.ts';
import { comparisonReport } from '../../../reports/comparison-report.ts';
import { comparisonMarkdown } from '../../../reports/formats/comparison-markdown.ts';

const FACTS = [
  { name: 'draft', value: 'short.ts' },
  { name: 'compared with', value: 'long.ts' },
  { name: 'claim', value: 'Theorem 1 ¦ T1 ¦ no split ¦ proved ¦ for all ¦ ' },
];
const markdownOf = (checks: readonly Check[]): string =>
  comparisonMarkdown(comparisonReport(FACTS, checks) ?? expect.unreachable()).join('\n');

test('two drafts without a listed difference are not called the same, since a timer or a constant may differ', () => {
  expect(markdownOf([])).toMatch(
    /No difference between .* shows in .*\n\nThis section does not list changes to the lengths of timers/,
  );
});

test('rules that are undecided for one reason share a sentence, and the report does not pass', () => {
  const open = Array.from(
    { length: 22 },
    (_, index): Check => ({
      suite: 'properties',
      subject: 'short.ts',
      name: `R${index} falls no sooner than in long.ts`,
      required: true,
      verdict: 'not judged',
      why: 'a search stopped',
      shows: [],
    }),
  );
  const markdown = markdownOf(open);
  expect(markdown.match(/.*a search stopped.*/g)).toEqual([
    expect.stringMatching(/^\*\*Undecided:\*\* R0, R1, .* and 14 more/),
  ]);
  expect(markdown).toContain('The comparison does not pass');
  expect(markdown.match(/^#### .*/gm)?.at(-1)).toBe('#### Clauses to rewrite');
  expect(comparisonReport(FACTS, open)?.tone).toBe('inconclusive');
});
