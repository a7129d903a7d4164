/** What a run with power cuts says that it has not seen. */
import { expect, test } from 'vitest';
import { PowerCoverage } from '../../../../conformance/harness/power/coverage.ts';

test('a file that was synced outside the data folder is named before those that were only written', () => {
  const coverage = new PowerCoverage();
  const caches = ['a', 'b', 'c'].map((name) => [`/app/__pycache__/${name}.pyc`, false] as const);
  const outside = new Map<string, boolean>([...caches, ['/app/books.db', true]]);
  const use = { isUsed: true, syncs: 1, wasRefusedQueues: false, keptBootId: false, outside };
  coverage.noteDisk({ ...use, impliedName: undefined, syncedByQuery: undefined, doubt: undefined });
  coverage.noteCuts([{ isAtSync: false, isTorn: false }]);
  expect(coverage.limitations).toEqual([expect.stringContaining('such as /app/books.db')]);
});
