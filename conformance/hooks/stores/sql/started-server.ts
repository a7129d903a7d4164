/** A server of PostgreSQL or MySQL that the harness starts for hooks. */
import type { Followers } from '../../../harness/clock/followers.ts';
import type { WrittenDatabase } from '../../../harness/effects-file/flow-schema.ts';
import { DatabaseServer } from '../../../harness/stores/server.ts';
import { ServerSite } from '../server-site.ts';

export class StartedServer {
  readonly server: DatabaseServer;
  readonly followers: Followers | undefined;
  private readonly ownSite: ServerSite | undefined;

  /** Without a site, the server gets one of its own, with the real clock. A site that is given must be ended by the caller. */
  constructor(written: WrittenDatabase, givenSite?: ServerSite) {
    const site = givenSite ?? new ServerSite({ hasClock: false });
    this.ownSite = site === givenSite ? undefined : site;
    this.followers = site.followers;
    this.server = new DatabaseServer(written, site.folder, site.clockVariables);
  }

  async end(): Promise<void> {
    await this.server.close();
    this.ownSite?.end();
  }
}
