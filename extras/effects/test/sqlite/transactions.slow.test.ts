/** The transactions of SQLite are fault points, although the file does not name it. `transactions.full.test.ts` has the other cases. */
import { expect, test } from 'vitest';
import { tester } from '../tested.ts';
import { seats } from './seats.ts';

const { tested } = tester();

test('a mark that is committed before its sale fails at a kill between the two', async () => {
  const { exitCode, schedules, text } = await tested(seats('marks', 'wal'), { only: ['kill-after'] });
  expect(exitCode, text).toBe(1);
  expect(schedules[0]?.schedule.steps).toEqual([{ at: 'buy/sqlite(unlock of seats.db)#1', fault: 'kill-after' }]);
});
