/**
 * A *turn* of the program ends at the first rest after it has changed something: at a provider, in a store, or in its folder. The harness cannot see
 * whether that was a job or an expiry, and does not need to. Only the first change of each kind in one wait counts, so that a heartbeat or a log
 * makes one turn at most.
 *
 * The client counts its waits in turns, so that a schedule means the same on a fast and a slow machine.
 */
import { readdirSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { undefinedIfThrows } from '../../../conformance/io/launch/tree.ts';
import type { WaitProgress } from './wait-progress.ts';

/** For each file, a text that changes when the file does. To read a database of SQLite changes its `-shm`, so that is left out. */
export function fileStampsIn(dir: string): ReadonlyMap<string, string> {
  const names = undefinedIfThrows(() => readdirSync(dir, { recursive: true, encoding: 'utf8' })) ?? [];
  const stamps = new Map<string, string>();
  for (const name of names.filter((each) => !each.endsWith('-shm'))) {
    const stats = undefinedIfThrows(() => statSync(join(dir, name)));
    if (stats?.isFile() === true) stamps.set(name, `${stats.size} ${stats.mtimeMs}`);
  }
  return stamps;
}

/** The files that were made, changed or removed. */
export const changedFiles = (before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): string[] =>
  [...new Set([...before.keys(), ...after.keys()])].filter((name) => before.get(name) !== after.get(name));

/** Counts the turns of one wait. */
export class WorkTurnCounter {
  count = 0;
  private readonly dir: string;
  private readonly knownFiles = new Set<string>();
  private knownChangeCount = 0;
  private stamps: ReadonlyMap<string, string>;

  constructor(dir: string) {
    this.dir = dir;
    this.stamps = fileStampsIn(dir);
  }

  /** Called at each rest. Returns whether a turn has just ended. */
  hasEnded(progress: WaitProgress): boolean {
    const before = this.stamps;
    this.stamps = fileStampsIn(this.dir);
    const newFiles = changedFiles(before, this.stamps).filter((name) => !this.knownFiles.has(name));
    for (const name of newFiles) this.knownFiles.add(name);
    if (newFiles.length > 0) progress.noteActivity();
    const hasEnded = newFiles.length > 0 || progress.changeCount > this.knownChangeCount;
    this.knownChangeCount = progress.changeCount;
    this.count += Number(hasEnded);
    return hasEnded;
  }

  /** What the harness's own query has written, such as a line of the server's log, is no turn. */
  ignoreFilesSoFar(): void {
    this.stamps = fileStampsIn(this.dir);
  }
}
