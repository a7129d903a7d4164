/** What an operator learns of work that stays open. */
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Row, SinkClock } from '../../sink/index.ts';
import type { Provider } from './parties.ts';
import { scene } from './scene.ts';

beforeEach(() => void vi.useFakeTimers({ toFake: ['Date', 'setTimeout', 'clearTimeout'] }));
afterEach(() => void vi.useRealTimers());

const clock: SinkClock = {
  now: () => Date.now(),
  at(time, fire) {
    const timer = setTimeout(fire, time - Date.now());
    return () => clearTimeout(timer);
  },
};
const notNow = () => 'not now' as const;
const busy = (each: Provider) => ({ clock, retryMs: 1_000, hooks: { ...each, post: notNow, release: notNow } });

test('a post that stays open raises one alert after a minute, which a restart does not put off', async () => {
  const rows = new Map<string, Row>();
  const first = await scene(busy, rows);
  const child = await first.prepared();
  await first.commit(child);
  await vi.advanceTimersByTimeAsync(50_000);
  await first.sink.close();
  const { alerts, commit } = await scene(busy, rows);
  await commit(child);
  expect([...first.alerts, ...alerts]).toEqual([]);
  for (const ms of [10_000, 120_000]) {
    await vi.advanceTimersByTimeAsync(ms);
    expect(alerts).toMatchObject([{ compositeId: child.compositeId, reasonCode: 'UNPOSTED' }]);
  }
});

test('the alert waits for no hook that hangs, and is repeated if it fails', async () => {
  const [post, alert] = [vi.fn(), vi.fn().mockRejectedValueOnce(new Error('no pager'))];
  const { prepared, commit } = await scene((each) => ({ clock, alert, graceMs: 2_000, hooks: { ...each, post } }));
  const posting = new Promise<(answer: string) => void>((called) => post.mockImplementation(() => new Promise(called)));
  const committed = commit(await prepared());
  const answer = await posting;
  await vi.advanceTimersByTimeAsync(600);
  answer('done');
  await committed;
  expect(alert.mock.calls.flat()).toMatchObject([{ reasonCode: 'UNPOSTED' }, { reasonCode: 'UNPOSTED' }]);
});

/** Each retry waits for the journal, which needs turns of the real event loop. */
async function retryFor(ms: number): Promise<void> {
  for (let passed = 0; passed < ms; passed += 100) await vi.advanceTimersByTimeAsync(100);
}

test('a release that keeps failing raises one alert after a minute, which a restart does not put off', async () => {
  const rows = new Map<string, Row>();
  const first = await scene(busy, rows);
  const child = await first.prepared();
  first.log.decided.set(child.compositeId, 'ABORT');
  await first.sink.handle('sink.abort', child);
  await retryFor(50_000);
  await first.sink.close();
  const { alerts } = await scene(busy, rows);
  await retryFor(5_000);
  expect([...first.alerts, ...alerts]).toEqual([]);
  for (const ms of [20_000, 120_000]) {
    await retryFor(ms);
    expect(alerts).toMatchObject([{ compositeId: child.compositeId, reasonCode: 'UNRELEASED' }]);
  }
});

test('the minute of a release is one of the clock, however few attempts it had', async () => {
  const rows = new Map<string, Row>();
  const first = await scene(busy, rows);
  const child = await first.prepared();
  first.log.decided.set(child.compositeId, 'ABORT');
  await first.sink.handle('sink.abort', child);
  await first.sink.close();
  await vi.advanceTimersByTimeAsync(60_000);
  const { alerts } = await scene(busy, rows);
  await retryFor(5_000);
  expect(alerts).toMatchObject([{ reasonCode: 'UNRELEASED' }]);
});

/** Each prepare leaves a release that is owed. */
async function preparedInOutage(prepares: number, alert: () => Promise<void>) {
  const release = vi.fn(notNow);
  const hooks = { reserve: () => 'unknown' as const, release };
  const { sink, issue } = await scene((each) => ({ clock, alert, retryMs: 1_000, hooks: { ...each, ...hooks } }));
  const child = issue();
  await sink.handle('sink.stage', child);
  for (let sent = 0; sent < prepares; sent++) await expect(sink.handle('sink.prepare', child)).rejects.toThrow();
  await retryFor(65_000);
  return release;
}

test('all releases of a child raise one alert, which is repeated if it fails', async () => {
  const alert = vi.fn().mockRejectedValueOnce(new Error('no pager'));
  await preparedInOutage(5, alert);
  expect(alert.mock.calls.flat()).toMatchObject([{ reasonCode: 'UNRELEASED' }, { reasonCode: 'UNRELEASED' }]);
});

test('a pager that hangs does not hold up a release', async () => {
  const pages: (() => void)[] = [];
  const release = await preparedInOutage(1, () => new Promise((answer) => pages.push(answer)));
  release.mockClear();
  await retryFor(3_000);
  for (const answer of pages) answer();
  expect(pages).toHaveLength(1);
  expect(release).toHaveBeenCalled();
});

test('a child that is paid leaves no timer, and is not listed', async () => {
  const { sink, prepared, commit } = await scene(() => ({ clock }));
  await commit(await prepared());
  expect(vi.getTimerCount()).toBe(0);
  expect(await sink.handle('sink.list', {})).toEqual({ children: [] });
});

test('open children are listed without their acts, also after a restart', async () => {
  const rows = new Map<string, Row>();
  const { sink, log, prepared, commit } = await scene(busy, rows);
  const [promised, posting, aborted] = [await prepared(), await prepared(), await prepared()];
  log.decided.set(aborted.compositeId, 'ABORT');
  await Promise.all([commit(posting), sink.handle('sink.abort', aborted)]);
  await sink.close();
  const { children } = Object(await (await scene(busy, rows)).sink.handle('sink.list', {}));
  const dueAt = Date.now() + promised.ttlMs;
  expect(children).toMatchObject([
    { compositeId: promised.compositeId, state: 'PREPARED', dueAt, heldUntil: dueAt + 3_600_000 },
    { compositeId: posting.compositeId, state: 'POSTING', attempts: 1 },
    { compositeId: aborted.compositeId, state: 'RELEASING' },
  ]);
  expect(children.flatMap(Object.keys)).not.toContain('act');
});
