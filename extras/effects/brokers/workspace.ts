/**
 * The folder and the processes of one broker. Unlike a database it runs as the harness's own user, since no other user could
 * enter the namespace of a contained network.
 */
import { randomBytes } from 'node:crypto';
import { mkdtempSync, writeFileSync } from 'node:fs';
import type { AddressInfo } from 'node:net';
import { delimiter, dirname, join } from 'node:path';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { announceTag, removeFolder } from '../../../conformance/io/launch/janitor.ts';
import { Process } from '../../../conformance/io/launch/process.ts';
import { shellWord } from '../../../conformance/io/launch/shell.ts';
import type { BrokerSetting } from './broker.ts';

/** On a very busy machine, RabbitMQ has needed a minute and a half. */
const START_MS = 300_000;
/** So many lines of a server's output are shown if it does not start. */
const SHOWN_LINES = 8;

export class BrokerWorkspace {
  readonly folder: string;
  readonly password = randomBytes(12).toString('hex');
  private readonly network: BrokerSetting['network'];
  private processes: Process[] = [];
  private isClosed = false;

  constructor({ parent, network }: BrokerSetting) {
    this.folder = mkdtempSync(join(parent, 'site-'));
    this.network = network;
  }

  /** The id of the server's process, which is started last. Its helpers work only when it asks them. */
  get pids(): readonly number[] {
    return this.processes.slice(-1).flatMap(({ child, exit }) => (exit === undefined ? (child.pid ?? []) : []));
  }

  /** Writes a file into the folder, and returns its path. */
  write(name: string, text: string): string {
    const path = join(this.folder, name);
    writeFileSync(path, text);
    return path;
  }

  async freePort(): Promise<number> {
    const server = await this.network.listen(0);
    const { port } = server.address() as AddressInfo;
    await new Promise((resolve) => server.close(resolve));
    return port;
  }

  /** The program's own folder leads its PATH, so that one from conda-forge finds its companions. */
  start(path: string, words: readonly string[], variables: object = {}): Process {
    if (this.isClosed) throw new CouldNotRun('harness', 'the broker has been closed');
    const { folder } = this;
    const searchPath = [dirname(path), process.env.PATH].join(delimiter);
    const started = new Process({
      command: [path, ...words].map(shellWord).join(' '),
      kind: 'program',
      cwd: folder,
      env: { PATH: searchPath, HOME: folder, TMPDIR: folder, ...variables },
      prefix: this.network.prefix,
      dataDir: folder,
      tag: announceTag(folder),
    });
    this.processes.push(started);
    return started;
  }

  async killAll(): Promise<void> {
    await Promise.all(this.processes.splice(0).map((each) => each.killTree()));
  }

  async close(): Promise<void> {
    this.isClosed = true;
    await this.killAll();
    removeFolder(this.folder);
  }
}

/** Waits until the server is ready, or throws with its last output. */
export async function awaitStart(name: string, server: Process, isReady: () => Promise<boolean>): Promise<void> {
  if (await server.ready(isReady, START_MS)) return;
  const ending = server.exit?.text ?? `was not ready after ${START_MS / 1000} s`;
  /** This waits for the rest of its output. */
  await server.lastLine();
  const lines = `${server.output.stdout}\n${server.output.stderr}`.split('\n').map((line) => line.trim());
  const lastLines = lines.filter((line) => line !== '').slice(-SHOWN_LINES);
  throw new CouldNotRun('harness', `${name} did not start, and ${ending}: ${lastLines.join(' | ')}`);
}
