/**
 * A *site* is the temporary folder, and optionally the virtual clock, of the database servers that the harness starts for hooks. Call `end` to kill the
 * servers and remove the folder. If this process dies first, a janitor process does that.
 */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Followers } from '../../harness/clock/followers.ts';
import { SharedClock } from '../../harness/clock/shared-clock.ts';
import { removeFolder, startJanitor } from '../../io/launch/janitor.ts';
import { killLeftoverProcesses } from '../../io/launch/process.ts';

export class ServerSite {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  /** The processes on the site's clock. It is undefined if the servers keep the real time. */
  readonly followers: Followers | undefined;
  private readonly dismissJanitor = startJanitor(this.folder);

  constructor({ hasClock }: { readonly hasClock: boolean }) {
    this.followers = hasClock ? new Followers(new SharedClock(this.folder)) : undefined;
  }

  /** The environment variables that put a server on the clock, if that clock can be used. */
  get clockVariables(): SharedClock['environment'] | undefined {
    const clock = this.followers?.clock;
    return clock?.whyNot === undefined ? clock?.environment : undefined;
  }

  end(): void {
    this.followers?.close();
    killLeftoverProcesses(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  }
}
