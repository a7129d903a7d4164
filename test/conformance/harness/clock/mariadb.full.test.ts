/** A real MariaDB whose clock is set back, as it is between two programs. */
import { readdirSync, readFileSync } from 'node:fs';
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { Followers } from '../../../../conformance/harness/clock/followers.ts';
import { SharedClock } from '../../../../conformance/harness/clock/shared-clock.ts';
import { DAY, MINUTE } from '../../../../conformance/harness/effects-file/lengths.ts';
import { DatabaseServer } from '../../../../conformance/harness/stores/server.ts';
import { folder } from '../../../bin/folder.ts';

const { path, remove } = folder();
afterAll(remove);

/** More rows than the server's log holds, so that its pool of threads has many pages to write. */
const MUCH_WORK = "create or replace table work select seq, repeat('x', 1000) as filling from seq_1_to_20000";

test('MariaDB still starts threads for its work after its clock was set back, and its SQL follows the clock', async () => {
  const followers = new Followers(new SharedClock(path));
  const { clock } = followers;
  const server = new DatabaseServer({ kind: 'mysql' }, path, clock.environment);
  onTestFinished(() => server.close().then(() => followers.close()));
  const link = await server.engine.connect(await server.account(), await server.emptyDatabase());
  onTestFinished(() => link.close());
  const select = async (expression: string) => (await link.rows(`select ${expression} as result`))[0]?.result;
  const pidFile = String(await select('@@pid_file'));
  const threadIds = () => readdirSync(`/proc/${Number(readFileSync(pidFile, 'utf8'))}/task`);
  const daysAhead = async () => {
    const seconds = Number(await select('unix_timestamp()'));
    return Math.abs(Math.round((1000 * seconds - Date.now()) / DAY));
  };
  const pass = async (ms: number) => {
    await followers.rest(() => false);
    clock.advance(ms);
    await followers.rest(() => false);
  };
  /** A thread of the pool ends once it has been idle for a minute. */
  const letIdleThreadsEnd = async () => {
    for (let round = 0; round < 5; round++) await pass(2 * MINUTE);
  };
  const threadsStartedByWork = async () => {
    await letIdleThreadsEnd();
    const before = threadIds();
    await link.rows(MUCH_WORK);
    return threadIds().filter((id) => !before.includes(id)).length;
  };

  await pass(DAY);
  expect(await threadsStartedByWork()).toBeGreaterThan(0);
  expect(await daysAhead()).toBe(1);
  await letIdleThreadsEnd();

  clock.reset();
  expect(await daysAhead()).toBe(0);
  expect(await threadsStartedByWork()).toBeGreaterThan(0);
}, 300_000);
