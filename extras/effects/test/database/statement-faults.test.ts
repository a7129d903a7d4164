/** The faults that the search tries at an SQL statement. */
import { expect, it } from 'vitest';
import { faultsAtStatement } from '../../../../extras/effects/database/statement-faults.ts';

it('only what is durable is killed after, unless nothing is pruned', () => {
  expect(faultsAtStatement('write', true, true)).toEqual(['serialization-failure']);
  expect(faultsAtStatement('write', false, true)).toEqual(['kill-after', 'reply-lost', 'request-lost', 'error-before']);
  expect(faultsAtStatement('read', true, true)).toEqual([]);
  expect(faultsAtStatement('read', true, false)).toEqual(['kill-after', 'reply-lost', 'serialization-failure']);
  expect(faultsAtStatement('commit', true, true)).toEqual([
    ...faultsAtStatement('read', true, false),
    'request-lost',
    'error-before',
  ]);
});
