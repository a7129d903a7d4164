/** The server of the `database` of a file. All cases of a run share it, and the first of them starts it. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { DatabaseServer } from '../../../../effects/database/server.ts';
import type { WrittenDatabase } from '../../../../effects/file/flow-schema.ts';
import { removeFolder, startJanitor } from '../../../../effects/sandbox/janitor.ts';
import { killStrays } from '../../../../io/launch/process.ts';

interface Started {
  readonly server: DatabaseServer;
  readonly folder: string;
  readonly dismissJanitor: () => void;
}

export class SharedServer {
  private readonly written: WrittenDatabase;
  private started: Started | undefined;

  constructor(written: WrittenDatabase) {
    this.written = written;
  }

  get server(): DatabaseServer {
    this.started ??= this.start();
    return this.started.server;
  }

  async end(): Promise<void> {
    const { started } = this;
    if (started === undefined) return;
    await started.server.close();
    killStrays(started.folder);
    removeFolder(started.folder);
    started.dismissJanitor();
  }

  private start(): Started {
    const folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
    return { server: new DatabaseServer(this.written, folder), folder, dismissJanitor: startJanitor(folder) };
  }
}
