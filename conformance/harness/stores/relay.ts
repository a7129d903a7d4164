/** The two sockets of a connection that is passed through: `near` leads to the program, and `far` to the server. */
import { once } from 'node:events';
import type { Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import type { Account, Engine } from './engine.ts';

/** So many bytes of the program may wait for their turn. */
const MAX_BACKLOG = 2 ** 20;

/** Neither side is read faster than the other takes, and what the program sent before it left still arrives. */
export class Relay {
  private readonly near: Socket;
  private readonly far: Socket;
  private readonly isWatched: () => boolean;
  private queue: Promise<unknown> = Promise.resolve();
  private backlog = 0;
  private hasLeft = false;
  private isBatching = false;

  /** `isWatched`: the server is in a wait that ends when the program leaves, so it must hear of that out of turn. */
  constructor(near: Socket, far: Socket, isWatched = () => false) {
    [this.near, this.far, this.isWatched] = [near, far, isWatched];
    const leave = () => {
      this.hasLeft = true;
      this.inTurn(0, () => far.end());
    };
    near.on('end', leave).on('close', leave).on('drain', this.adjust);
    far.on('close', () => near.destroySoon()).on('drain', this.adjust);
    if (near.destroyed || near.readableEnded) leave();
    this.adjust();
  }

  inTurn(bytes: number, work: () => unknown): void {
    this.backlog += bytes;
    this.adjust();
    this.queue = this.queue
      .then(() => {
        this.backlog -= bytes;
        this.adjust();
        return this.far.writable && work();
      })
      .catch(() => this.far.destroy());
  }

  toServer(bytes: Buffer): void {
    if (this.far.writable) this.far.write(bytes);
    this.adjust();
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
    this.adjust();
  }

  private readonly adjust = (): void => {
    const { near, far } = this;
    /** A program may write a whole pipeline before it reads an answer. To stop both ways would stop it for good. */
    const isAhead = far.writableNeedDrain || (this.backlog > MAX_BACKLOG && !near.writableNeedDrain);
    near[isAhead ? 'pause' : 'resume']();
    /** A reply that is held back while time passes must still be read to its end. */
    const isHeld = near.writableCorked > Number(this.isBatching);
    far[near.writableNeedDrain && !isHeld ? 'pause' : 'resume']();
    if (this.hasLeft && far.writable && this.isWatched()) far.end();
  };
}

/** Calls `take` with each whole message. `sizeOf` gives the length of the next, or undefined if its head is not there yet. */
export function onMessages(
  socket: Socket,
  sizeOf: (bytes: Buffer) => number | undefined,
  take: (message: Buffer) => void,
): void {
  let parts: Buffer[] = [];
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

/** The next bytes of a socket that nothing else reads yet. */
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

/** The socket to the server, with TLS if the account asks for it. */
export async function secured(engine: Engine, { tls }: Account, near: Socket, socket: Socket): Promise<Socket> {
  if (tls === undefined) return socket;
  await engine.askForTls(near, socket);
  const far = connectSecurely({ ...tls, socket }).on('error', () => {});
  return once(far, 'secureConnect').then(() => far);
}
