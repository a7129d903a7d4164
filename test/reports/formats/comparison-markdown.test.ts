import { expect, test } from 'vitest';
import { comparisonMarkdown } from '../../../reports/formats/comparison-markdown.ts';

test('two drafts without a listed difference are not called the same, since a timer or a constant may differ', () => {
  const facts = [
    { name: 'draft', value: 'short.ts' },
    { name: 'compared with', value: 'long.ts' },
    { name: 'claim', value: 'Theorem 1 ¦ T1' },
  ];
  expect(comparisonMarkdown(facts, [])?.join('\n')).toMatch(
    /No difference between .* shows in .*\n\nThis section does not list changes to the lengths of timers/,
  );
});
