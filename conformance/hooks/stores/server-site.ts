/** The folder and the clock of servers that the harness starts for hooks. A janitor cleans up if this process ends first. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Followers } from '../../harness/clock/followers.ts';
import { SharedClock } from '../../harness/clock/shared-clock.ts';
import { removeFolder, startJanitor } from '../../io/launch/janitor.ts';
import { killLeftoverProcesses } from '../../io/launch/process.ts';

export class ServerSite {
  readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  /** Only if the servers are to run on a clock that the harness can move. */
  readonly followers: Followers | undefined;
  private readonly dismissJanitor = startJanitor(this.folder);

  constructor({ hasClock }: { readonly hasClock: boolean }) {
    this.followers = hasClock ? new Followers(new SharedClock(this.folder)) : undefined;
  }

  /** The variables that give a server the clock. */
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
