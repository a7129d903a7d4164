/**
 * The socket handling that the proxies for PostgreSQL, MySQL and Redis share. `Relay` queues the program's messages and applies backpressure, and
 * `onMessages` cuts a stream of bytes into messages. In each connection, `near` is the socket to the program, and `far` the socket to the server.
 */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { DatabaseAccount, Engine } from './engine.ts';

/** The relay stops reading from the program once this many of its bytes wait in the queue. */
const MAX_BACKLOG = 2 ** 20;

/**
 * Gives a proxy order and backpressure. Neither side is read faster than the other one accepts bytes, and what the program has
 * sent before it disconnected still reaches the server. To hold a response back, a caller may `cork()` the socket `near`.
 */
export class Relay {
  private readonly near: Socket;
  private readonly far: Socket;
  private readonly isServerAwaitingProgram: () => boolean;
  private queue: Promise<unknown> = Promise.resolve();
  /** The bytes of the program that wait in `queue`. */
  private backlog = 0;
  private hasProgramLeft = false;
  /** True while `toProgram` has corked `near`. */
  private isBatching = false;

  /**
   * `isServerAwaitingProgram`: the server waits for more bytes, as during a COPY, and so holds up the queue. If the program
   * disconnects then, the server's socket is ended at once, and not behind the queue.
   */
  constructor(near: Socket, far: Socket, isServerAwaitingProgram = () => false) {
    [this.near, this.far, this.isServerAwaitingProgram] = [near, far, isServerAwaitingProgram];
    const leave = () => {
      this.hasProgramLeft = true;
      this.enqueue(0, () => far.end());
    };
    near.on('end', leave).on('close', leave).on('drain', this.regulateFlow);
    far.on('close', () => near.destroySoon()).on('drain', this.regulateFlow);
    if (near.destroyed || near.readableEnded) leave();
    this.regulateFlow();
  }

  /**
   * Queues `work`, which handles `bytes` of the program. It runs when all earlier work has resolved, and is skipped if the server
   * is gone by then. If it throws, the connection is destroyed, and the error is not reported.
   */
  enqueue(bytes: number, work: () => unknown): void {
    this.backlog += bytes;
    this.regulateFlow();
    this.queue = this.queue
      .then(() => {
        this.backlog -= bytes;
        this.regulateFlow();
        return this.far.writable && work();
      })
      .catch(() => this.far.destroy());
  }

  toServer(bytes: Buffer): void {
    if (this.far.writable) this.far.write(bytes);
    this.regulateFlow();
  }

  /** What is written in one turn of the event loop leaves in one piece. */
  toProgram(bytes: Buffer): void {
    const { near } = this;
    if (near.writableCorked === 0) {
      near.cork();
      this.isBatching = true;
      process.nextTick(() => {
        this.isBatching = false;
        near.uncork();
      });
    }
    if (near.writable) near.write(bytes);
    this.regulateFlow();
  }

  /** Called after each change of state. It pauses or resumes both sockets, and passes on a disconnect that must not wait. */
  private readonly regulateFlow = (): void => {
    const { near, far } = this;
    const isServerSlow = far.writableNeedDrain;
    const isProgramSlow = near.writableNeedDrain;
    /** A program may write a whole pipeline before it reads a response. Pausing it while it does not read would be a deadlock. */
    const isBacklogFull = this.backlog > MAX_BACKLOG && !isProgramSlow;
    near[isServerSlow || isBacklogFull ? 'pause' : 'resume']();
    /** A caller that has corked `near` waits for the end of the response, so the server must still be read. */
    const isCorkedByCaller = near.writableCorked > (this.isBatching ? 1 : 0);
    far[isProgramSlow && !isCorkedByCaller ? 'pause' : 'resume']();
    if (this.hasProgramLeft && far.writable && this.isServerAwaitingProgram()) far.end();
  };
}

/** Calls `take` with each whole message. `sizeOf` gives the length of the next, or undefined if its head is not there yet. */
export function onMessages(
  socket: Socket,
  sizeOf: (bytes: Buffer) => number | undefined,
  take: (message: Buffer) => void,
): void {
  let parts: Buffer[] = [];
  // `have` counts the buffered bytes, and `need` is the least number of bytes with which the next message can be complete.
  let [have, need] = [0, 1];
  socket.on('data', (part: Buffer) => {
    parts.push(part);
    have += part.length;
    if (have < need) return;
    let bytes = parts.length === 1 ? part : Buffer.concat(parts);
    for (need = sizeOf(bytes) ?? bytes.length + 1; need <= bytes.length; need = sizeOf(bytes) ?? bytes.length + 1) {
      if (need < 1) return void socket.destroy();
      take(bytes.subarray(0, need));
      bytes = bytes.subarray(need);
    }
    [parts, have] = [bytes.length === 0 ? [] : [bytes], bytes.length];
  });
}

/** Resolves with the next `count` bytes of a socket that nothing else reads yet. */
export function nextBytes(socket: Socket, count: number): Promise<Buffer> {
  return new Promise((resolve, reject) => {
    const closed = () => reject(socket.errored ?? new Error('the connection closed'));
    const read = () => {
      const bytes: Buffer | null = socket.read(count);
      if (bytes === null) return;
      socket.off('readable', read).off('close', closed).off('end', closed);
      resolve(bytes);
    };
    socket.on('readable', read).on('close', closed).on('end', closed);
    if (socket.destroyed) closed();
    else read();
  });
}

/** Returns the socket to the server, with TLS if the account asks for it. */
export async function withTlsIfNeeded(
  engine: Engine,
  { tls }: DatabaseAccount,
  near: Socket,
  socket: Socket,
): Promise<Socket> {
  if (tls === undefined) return socket;
  await engine.askForTls(near, socket);
  const far = connectSecurely({ ...tls, socket }).on('error', () => {});
  return once(far, 'secureConnect').then(() => far);
}
