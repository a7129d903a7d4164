import { test } from 'vitest';
import { expectClaimAndPromiseKept } from './claimed-journal.ts';

test('the journal keeps its claim and its promise, and a new journal is turned away', () =>
  expectClaimAndPromiseKept(new URL('../../../../test/released/170d170e/journals', import.meta.url), 2));
