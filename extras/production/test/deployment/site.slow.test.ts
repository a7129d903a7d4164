import { existsSync, readFileSync } from 'node:fs';
import { expect, onTestFinished, test, vi } from 'vitest';
import { readProcFile, signalIgnoringErrors } from '../../../../conformance/io/launch/tree.ts';
import { PATIENCE_MS, site } from './fixtures.ts';
import { bankHooks } from './site.ts';

test('a site that is closed ends the hooks that have outlived their sidecar, and leaves no folder', async () => {
  const here = site();
  const hooks = bankHooks('bank').replace('stdio:', 'stdio:sleep 600 & echo $! > orphan.pid; ');
  const bank = await here.sidecar('bank', (await here.logServer()).url, [], hooks);
  await vi.waitFor(() => expect(readFileSync(here.path('orphan.pid'), 'utf8')).toMatch(/^\d+\n$/), PATIENCE_MS);
  const orphan = Number(readFileSync(here.path('orphan.pid'), 'utf8'));
  const isRunning = () => readProcFile(`${orphan}/cmdline`).startsWith('sleep');
  onTestFinished(() => (isRunning() ? signalIgnoringErrors(orphan, 'SIGKILL') : undefined));
  await vi.waitFor(() => expect(isRunning()).toBe(true), PATIENCE_MS);

  await bank.stop('SIGKILL');
  await here.close();
  expect(isRunning()).toBe(false);
  expect(existsSync(here.folder)).toBe(false);
});
