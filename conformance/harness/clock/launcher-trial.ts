/**
 * Finds out whether the launcher works on this machine, by letting it start a shell. A caller can so decide before it starts a program. The user's program
 * needs no such test, since the launcher reports its own failures (a line that begins with `stray`).
 */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { SharedClock } from './shared-clock.ts';

let outcome: boolean | undefined;

/** The result is computed once for each process of the harness. */
export function doesLauncherWork(): boolean {
  outcome ??= launchesShell();
  return outcome;
}

function launchesShell(): boolean {
  const folder = mkdtempSync(join(tmpdir(), 'finality-launcher-'));
  const clock = new SharedClock(folder);
  try {
    if (clock.whyNoLauncher !== undefined) return false;
    const { status } = spawnSync(clock.launcher, [clock.path, '/bin/sh', 'sh', '-c', ':']);
    return status === 0 && !clock.takeNewReports().some((report) => report.startsWith('stray\t'));
  } finally {
    clock.close();
    rmSync(folder, { recursive: true, force: true });
  }
}
