import { expect, test } from 'vitest';
import type { ComparisonResult } from '../../../../properties/results/result.ts';
import { affectedClauses } from '../../../../runs/authors/comparison/affected-clauses.ts';

test.each([
  ['CEF-TIM-06', /CAS not won/],
  ['AMB-X02', /three notions of closure/],
])('a changed rule that cites %s is listed with its text', (id, text) => {
  const result = { changedRules: [{ name: 'rule', clauses: [id] }], schedules: [] } as unknown as ComparisonResult;
  expect(affectedClauses(result)).toEqual([
    { clause: id, statement: expect.stringMatching(text), because: ['rule'], related: [] },
  ]);
});
