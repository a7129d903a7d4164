/** The server of an engine as a process of a test's own, with a temporary folder that is gone at the end. */
import type { ChildProcess } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as pause } from 'node:timers/promises';

/** Resolves with what stops it, once `url` answers. */
export async function startServer(url: string, start: (folder: string) => ChildProcess): Promise<() => Promise<void>> {
  const folder = mkdtempSync(join(tmpdir(), 'finality-engine-'));
  const server = start(folder);
  const ended = new Promise((resolve) => server.once('exit', resolve).once('error', resolve));
  const stop = async () => {
    server.kill('SIGKILL');
    await ended;
    rmSync(folder, { recursive: true, force: true });
  };
  for (let tries = 0; !(await isUp(url)); tries++) {
    if (tries > 600 || server.exitCode !== null) {
      await stop();
      throw new Error(`${server.spawnfile} does not answer; docs/extras/sagas/engines.md says how to install it`);
    }
    await pause(100);
  }
  return stop;
}

const isUp = (url: string): Promise<boolean> =>
  fetch(url).then(
    ({ ok }) => ok,
    () => false,
  );
