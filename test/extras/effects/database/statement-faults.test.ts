/** The faults that the search tries at an SQL statement. */
import { expect, it } from 'vitest';
import { faultsAt } from '../../../../extras/effects/database/statement-faults.ts';

it('only what is durable is killed after, unless nothing is pruned', () => {
  expect(faultsAt('write', true, true)).toEqual(['serialization-failure']);
  expect(faultsAt('write', false, true)).toEqual(['kill-after', 'reply-lost', 'request-lost', 'error-before']);
  expect(faultsAt('read', true, true)).toEqual([]);
  expect(faultsAt('read', true, false)).toEqual(['kill-after', 'reply-lost', 'serialization-failure']);
  expect(faultsAt('commit', true, true)).toEqual([...faultsAt('read', true, false), 'request-lost', 'error-before']);
});
