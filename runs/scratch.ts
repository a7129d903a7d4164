/**
 * A temporary folder for one run, from which each target gets its data folders. When the run ends, the folder is removed, and every process that was started
 * with one of those data folders is killed. If this process dies first, a helper process, the *janitor*, does both.
 */
import { randomBytes } from 'node:crypto';
import { mkdirSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { announceTag, startJanitorOfAll } from '../conformance/io/launch/janitor.ts';
import { killLeftoverProcesses, START_LISTENERS } from '../conformance/io/launch/process.ts';
import type { ProcessTag } from '../conformance/io/launch/tree.ts';
import { removeUnlessMounted } from '../conformance/io/mounts.ts';
import { realProcess } from '../conformance/io/real-process.ts';
import { fileErrorText } from './files.ts';
import { badInput } from './input-error.ts';
import { notice } from './notices.ts';

/** The folders of this process begin with the same name, so that thousands of short runs need only one janitor. */
const NAME = `finality-${randomBytes(4).toString('hex')}`;
const prefixesWithJanitor = new Set<string>();

/**
 * A signal ends a process without the event `exit`. A listener for the signal would change how the user's process ends, so another
 * process cleans up.
 */
function ensureJanitor(prefix: string): void {
  if (!prefixesWithJanitor.has(prefix)) startJanitorOfAll(prefix);
  prefixesWithJanitor.add(prefix);
}

function made(): string {
  try {
    const prefix = join(tmpdir(), NAME);
    ensureJanitor(prefix);
    return mkdtempSync(prefix);
  } catch (error) {
    throw badInput(
      `no folder can be made in ${tmpdir()}: ${fileErrorText(error)}; set TMPDIR to a place where this user may write`,
    );
  }
}

export class TemporaryRunFolder {
  private readonly path = made();

  constructor() {
    /** For a process that ends before its run does: a second Ctrl-C, or an error that nothing caught. */
    realProcess.once('exit', this.end);
    START_LISTENERS.add(this.tellJanitor);
  }

  /** Creates a new, empty data folder. */
  folder(): string {
    return mkdtempSync(join(this.path, 'data-'));
  }

  // Records the tag by which the janitor finds the processes of a target that has just been started.
  private readonly tellJanitor = (dataDir: string, tag: ProcessTag): void => {
    if (!dataDir.startsWith(this.path)) return;
    const processesFolder = join(this.path, 'processes');
    mkdirSync(processesFolder, { recursive: true });
    announceTag(processesFolder, tag);
  };

  readonly end = (): void => {
    START_LISTENERS.delete(this.tellJanitor);
    realProcess.removeListener('exit', this.end);
    killLeftoverProcesses(this.path);
    const mountPoint = removeUnlessMounted(this.path);
    if (mountPoint !== undefined)
      notice(`note: ${this.path} is not removed, because something is mounted at ${mountPoint}. Unmount that first.`);
  };
}
