import { test } from 'vitest';
import { expectClaimAndPromiseKept } from './claimed-journal.ts';

test('the journal keeps its confirmed claim and its promise, and a new journal is turned away', () =>
  expectClaimAndPromiseKept(new URL('../../../../test/released/1078917f/journals', import.meta.url), 1));
