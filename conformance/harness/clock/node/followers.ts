/**
 * The Node processes on one clock, for a machine without the library. It has the members of `Followers` that a skip of time uses.
 *
 * The file `clock` in the fence's folder has a port and the clock's lead (how many ms it is ahead of real time), so a process starts at the right
 * time. The process then connects to that port. The harness sends each new lead as a line, and the process responds with the ms until its next timer.
 */
import { writeFileSync } from 'node:fs';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { excerpt } from '../../../../model/excerpt.ts';
import { within } from '../../../io/clock.ts';
import { LineReader } from '../../../io/lines.ts';
import type { FenceJournal } from '../../fence/journal.ts';
import { commandWithoutNode } from '../../fence/node-starts.ts';
import { serverEntry } from '../../fence/own-servers.ts';
import type { ThreadTimer } from '../followers.ts';
import { clockFileIn } from './clock-file.ts';

/** While a process has not responded, `rest` asks `shouldGiveUp` at this interval. */
const LOOK_MS = 20;
/** The file is overwritten in place, so that no process finds it empty. */
const FILE_WIDTH = 32;

class Follower {
  nextTimerMs = Infinity;
  readonly socket: Socket;
  /** Each entry resolves the wait for one response of the process, in the order of the requests. */
  private readonly waiting: (() => void)[] = [];

  constructor(socket: Socket) {
    this.socket = socket;
    const lines = new LineReader({
      onLine: (line) => {
        this.nextTimerMs = Number(line);
        this.waiting.shift()?.();
      },
    });
    socket.on('data', (chunk: Buffer) => lines.write(chunk)).on('error', () => {});
    socket.on('close', () => {
      for (const resolve of this.waiting.splice(0)) resolve();
    });
    socket.unref();
  }

  follow(leadMs: number): Promise<void> {
    this.socket.write(`${leadMs}\n`);
    return new Promise((resolve) => this.waiting.push(resolve));
  }
}

export class NodeFollowers {
  /** `Followers` counts here how often a thread has run. This class cannot see that, so the count stays 0. */
  readonly runsSeen = 0;
  readonly clock = {
    whyNot: undefined,
    /** The processes need no variable of the clock: they find its file through FINALITY_FENCE. */
    environment: {},
    advance: (ms: number): void => this.setLead(this.leadMs + Math.ceil(ms)),
    reset: (): void => this.setLead(0),
  };
  private readonly journal: FenceJournal;
  private readonly whyNoLibrary: string;
  private readonly followers = new Set<Follower>();
  private readonly server = createServer({ noDelay: true }, (socket) => {
    const follower = new Follower(socket);
    this.followers.add(follower);
    socket.on('close', () => this.followers.delete(follower));
  });
  private leadMs = 0;

  constructor(journal: FenceJournal, whyNoLibrary: string) {
    this.journal = journal;
    this.whyNoLibrary = whyNoLibrary;
    writeFileSync(clockFileIn(journal), '');
    this.server.unref().listen(0, '127.0.0.1', () => {
      journal.add('server', serverEntry({ host: 'localhost', port: this.port }));
      this.setLead(this.leadMs);
    });
  }

  /** Why no process follows the clock, if so. */
  get whyNot(): string | undefined {
    return this.programIds.length > 0 ? undefined : `it is no single process of Node, and ${this.whyNoLibrary}`;
  }

  /** What the program uses that keeps the real time, although its Node processes follow the clock. */
  get whatKeptRealTime(): string | undefined {
    const command = commandWithoutNode(this.journal);
    const what = command === undefined ? this.journal.all('real-time')[0] : `the process "${excerpt(command)}"`;
    return what && `the clock of ${what}, which kept the real time, since ${this.whyNoLibrary}`;
  }

  get programIds(): readonly number[] {
    return this.journal.all('node').map(Number);
  }

  /** The next timer of each process, as it was when `rest` last resolved. */
  get timers(): readonly Pick<ThreadTimer, 'dueInMs'>[] {
    return [...this.followers].map(({ nextTimerMs }) => ({ dueInMs: nextTimerMs }));
  }

  /** Resolves with true when each process has run its due timers, and with false if `shouldGiveUp` says so first. */
  async rest(shouldGiveUp: () => boolean): Promise<boolean> {
    const answered = Promise.all([...this.followers].map((each) => each.follow(this.leadMs)));
    while ((await within(answered, LOOK_MS)) === undefined) if (shouldGiveUp()) return false;
    return true;
  }

  close(): void {
    this.server.close();
    for (const { socket } of this.followers) socket.destroy();
  }

  private get port(): number {
    return (this.server.address() as AddressInfo | null)?.port ?? 0;
  }

  private setLead(leadMs: number): void {
    this.leadMs = leadMs;
    if (!this.server.listening) return;
    writeFileSync(clockFileIn(this.journal), `${this.port} ${leadMs}`.padEnd(FILE_WIDTH), { flag: 'r+' });
  }
}
