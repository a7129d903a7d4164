/** The machine's clock is set while a sink runs. */
import { afterEach, expect, test, vi } from 'vitest';
import { scene } from './scene.ts';

const MONTH_MS = 30 * 24 * 3_600_000;
afterEach(() => vi.useRealTimers());

test('a handle that has expired by the corrected clock reserves nothing', async () => {
  const { sink, issue, provider } = await scene();
  const child = issue();
  await sink.handle('sink.stage', child);
  vi.setSystemTime(child.handle.expiresAt);
  expect(await sink.handle('sink.prepare', child)).toEqual({ decision: 'REJECTED', reasonCode: 'EF-041' });
  expect(provider.held.size).toBe(0);
});

test('a clock that is set back delays neither a post nor a release', async () => {
  const [post, release] = [vi.fn().mockReturnValue('not now'), vi.fn().mockReturnValue('not now')];
  const { sink, log, provider, prepared, commit, reaches } = await scene((each) => ({
    hooks: { ...each, post, release },
  }));
  const [committed, aborted] = [await prepared(), await prepared()];
  log.decided.set(aborted.compositeId, 'ABORT');
  await Promise.all([commit(committed), sink.handle('sink.abort', aborted)]);
  vi.setSystemTime(Date.now() - MONTH_MS);
  post.mockImplementation(provider.post);
  release.mockImplementation(provider.release);
  await reaches(committed, 'EFFECTUATED');
  await vi.waitFor(() => expect(provider.held.size).toBe(0), 20_000);
});
