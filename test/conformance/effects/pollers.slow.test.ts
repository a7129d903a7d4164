/** What an idle program repeats gets no faults. That must not spare what its requests do. */
import { expect, test } from 'vitest';
import { wallet, withPoller } from './small-programs.ts';
import { failedIn, tester } from './tested.ts';

const { tested } = tester();

test("a request's commit gets its faults, under its usual name, beside a poller that commits too", async () => {
  const file = withPoller(wallet('two-transactions'), 'in-transaction');
  const { result, schedules, text } = await tested(file, { only: 'kill-after', failFast: true, jobs: 1 });
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.credit']);
  expect(schedules[0]?.schedule.steps).toEqual([{ at: 'hook/sql(commit)#1', fault: 'kill-after' }]);
  expect(result.oddities).toContainEqual(
    expect.stringMatching(/idle program repeats got no faults: "select table_name/),
  );
});
