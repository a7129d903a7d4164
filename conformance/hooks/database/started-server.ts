/** A database server that the harness starts for hooks, in a folder that a janitor removes if this process ends first. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Followers } from '../../../effects/clock/followers.ts';
import { SharedClock } from '../../../effects/clock/shared-clock.ts';
import { DatabaseServer } from '../../../effects/database/server.ts';
import type { WrittenDatabase } from '../../../effects/file/flow-schema.ts';
import { removeFolder, startJanitor } from '../../../effects/sandbox/janitor.ts';
import { killStrays } from '../../../io/launch/process.ts';

export class StartedServer {
  readonly server: DatabaseServer;
  /** Only if it was asked to run on a clock that the harness can move. */
  readonly followers: Followers | undefined;
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  private readonly dismissJanitor = startJanitor(this.folder);

  constructor(written: WrittenDatabase, hasClock: boolean) {
    const clock = hasClock ? new SharedClock(this.folder) : undefined;
    this.followers = clock && new Followers(clock);
    this.server = new DatabaseServer(
      written,
      this.folder,
      clock?.whyNot === undefined ? clock?.environment : undefined,
    );
  }

  async end(): Promise<void> {
    await this.server.close();
    this.followers?.close();
    killStrays(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  }
}
