/**
 * Lets a process of Node log the user's line for each write to a socket, and each statement of `node:sqlite`. It wraps methods of Node itself, so it
 * works with any database driver. `preload.ts` creates it in a traced program, and `source-log.ts` for hooks in the process of the harness.
 */
import { closeSync, openSync, writeSync } from 'node:fs';
import { Socket } from 'node:net';
import type { SourceLogEntry } from './entries.ts';
import { Origins } from './origins.ts';
import { type Around, traceSqlite } from './sqlite-tracer.ts';

type Method = (this: object, ...values: unknown[]) => unknown;

export class NodeTracer {
  private readonly isTraced: () => boolean;
  private readonly origins: Origins;
  private readonly log: number;
  private readonly unwrappers: (() => void)[] = [];
  /** What was last logged for each socket, and how many bytes had come back by then. */
  private readonly lastWrites = new WeakMap<Socket, { readonly place: string; readonly bytesRead: number }>();
  private isClosed = false;

  /** `isTraced` says whether the code that is running is the user's, if the harness shares the process. */
  constructor(logPath: string, isTraced = (): boolean => true) {
    this.isTraced = isTraced;
    this.origins = new Origins(isTraced);
    this.log = openSync(logPath, 'a');
    this.add({ type: 'start' });
    this.wrap(Socket.prototype, 'write', (socket, _values, proceed) => {
      this.noteWrite(socket as Socket);
      return proceed();
    });
    traceSqlite({ wrap: this.wrap.bind(this), add: this.add.bind(this), frames: () => this.origins.frames() ?? [] });
  }

  close(): void {
    this.isClosed = true;
    this.origins.close();
    for (const unwrap of this.unwrappers) unwrap();
    closeSync(this.log);
  }

  private add(entry: SourceLogEntry): void {
    if (!this.isClosed) writeSync(this.log, `${JSON.stringify(entry)}\n`);
  }

  /** Wraps the method `name` of `owner`. If other code wraps the method afterwards, this wrapper stays after `close`, and does nothing. */
  private wrap(owner: object, name: string, around: Around): void {
    const [method, wasOwn] = [Reflect.get(owner, name) as Method, Object.hasOwn(owner, name)];
    const isActive = (): boolean => !this.isClosed && this.isTraced();
    const wrapper: Method = function (...values) {
      const proceed = (): unknown => method.apply(this, values);
      return isActive() ? around(this, values, proceed) : proceed();
    };
    Reflect.set(owner, name, wrapper);
    this.unwrappers.push(() => {
      if (Reflect.get(owner, name) !== wrapper) return;
      if (wasOwn) Reflect.set(owner, name, method);
      else Reflect.deleteProperty(owner, name);
    });
  }

  /** Logs the user's lines for a write to a client socket. Further writes of the same line are not logged until a response has come. */
  private noteWrite(socket: Socket): void {
    const isOfClient = !Reflect.get(socket, 'server') && (socket.connecting || socket.localPort !== undefined);
    const last = this.lastWrites.get(socket);
    const frames = isOfClient ? this.origins.frames({ isOpening: last === undefined }) : undefined;
    if (frames === undefined) return;
    const [place, { bytesRead }] = [JSON.stringify(frames), socket];
    const hasNoResponseYet = last?.bytesRead === bytesRead;
    if (hasNoResponseYet && last.place === place) return;
    this.lastWrites.set(socket, { place, bytesRead });
    /** Two lines have written before any response, so the relay could not tell which has sent what. */
    const add = (): void =>
      this.add({ type: 'send', port: socket.localPort ?? 0, frames: hasNoResponseYet ? [] : frames });
    if (socket.connecting) socket.prependOnceListener('connect', add);
    else add();
  }
}
