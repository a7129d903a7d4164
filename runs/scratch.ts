/** A folder for as long as a run takes. The folder and every process that was started with a data folder in it end with the run. */
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { killStrays } from '../conformance/io/launch/process.ts';
import { removeUnlessMounted } from '../conformance/io/mounts.ts';
import { realProcess } from '../conformance/io/real-process.ts';
import { systemReason } from './files.ts';
import { badInput } from './input-error.ts';
import { notice } from './notices.ts';

function made(): string {
  try {
    return mkdtempSync(join(tmpdir(), 'finality-'));
  } catch (error) {
    throw badInput(
      `no folder can be made in ${tmpdir()}: ${systemReason(error)}; set TMPDIR to a place where this user may write`,
    );
  }
}

export class Scratch {
  private readonly path = made();

  constructor() {
    /** For a process that ends before its run does: a second Ctrl-C, or an error that nothing caught. */
    realProcess.once('exit', this.end);
  }

  /** A new one, and empty. */
  folder(): string {
    return mkdtempSync(join(this.path, 'data-'));
  }

  readonly end = (): void => {
    realProcess.removeListener('exit', this.end);
    killStrays(this.path);
    const mountPoint = removeUnlessMounted(this.path);
    if (mountPoint !== undefined)
      notice(`note: ${this.path} is not removed, because something is mounted at ${mountPoint}. Unmount that first.`);
  };
}
