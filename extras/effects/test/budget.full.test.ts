/** A time budget ends the search in the middle of a run, and what was seen by then is no pass. */
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { failedIn, flat, script, tester } from './tested.ts';

const { tested, folder } = tester();
const BUDGET_S = 12_345;

it('a pair of faults that fails, and that the budget leaves unconfirmed, is reported and not judged', async () => {
  const [failed, stuck] = [join(folder, 'failed'), join(folder, 'stuck')];
  const charge = (key: string) => `curl -sf -H "Idempotency-Key: ${key}" -d order={order} $BANK_URL/charges`;
  const hangsAfterFailure = `if [ -e ${failed} ]; then touch ${stuck}; sleep infinity; fi`;
  const run = `${hangsAfterFailure}; ${charge('key-one')} || ${charge('key-one')} || { touch ${failed}; ${charge('key-two')}; }`;
  const timers = vi.spyOn(globalThis, 'setTimeout');
  onTestFinished(() => timers.mockRestore());
  const file = script('', { run, limits: { runMs: 600_000 } });
  const searching = tested(file, { depth: 2, all: true, jobs: 1, timeBudget: BUDGET_S });

  /** The budget's timer is fired by hand, so that the speed of the machine does not matter. */
  await expect.poll(() => existsSync(stuck), { timeout: 120_000 }).toBe(true);
  const [endBudget] = timers.mock.calls.find(([, ms]) => ms === 1_000 * BUDGET_S) ?? expect.fail('there is no timer');
  endBudget();

  const { exitCode, result, text } = await searching;
  expect([exitCode, failedIn(result)], text).toEqual([2, []]);
  expect(flat(text)).toMatch(/a run failed with reply-lost.*twice.*not confirmed, since the time budget was used up/);
});
