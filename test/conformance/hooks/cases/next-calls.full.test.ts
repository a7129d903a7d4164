/** Bugs that a repeat of the interrupted call would heal, and that show only if the suite goes on as the kit does. */
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { runConformance } from '../../../../index.ts';
import { blamedIn, PROGRAMS } from '../run.ts';

const { database, ledger, wallet } = await import(join(PROGRAMS, 'two-step-wallet.mjs'));

test.each([
  ['release-trusts-mark', 'hooks-restart-between-tries'],
  ['tidies-up', 'hooks-reserve-statements'],
  ['swept-meanwhile', 'hooks-slow-call'],
])('%s fails %s, which the right wallet passes', async (bug, id) => {
  const wrong = await runConformance('hooks', wallet(bug), { database, ledger, cases: [id] });
  expect(blamedIn(wrong.result), wrong.text).toEqual(['reserve hooks/wrong-balance']);
  const right = await runConformance('hooks', wallet(), { database, ledger, cases: [id] });
  expect(right.exitCode, right.text).toBe(0);
});
