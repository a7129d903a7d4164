/**
 * An `OrderedQueue` handles the messages of one direction of a relayed connection, one after another, so that none overtakes a paused one. It stops
 * reading its source socket while too many bytes are waiting.
 */
import type { Socket } from 'node:net';

/** So many bytes may wait for their turn. */
const MAX_BACKLOG = 2 ** 20;

export class OrderedQueue {
  private readonly source: Socket;
  private readonly failed: (error: unknown) => void;
  private queue: Promise<unknown> = Promise.resolve();
  private backlog = 0;
  private isShut = false;

  constructor(source: Socket, failed: (error: unknown) => void) {
    this.source = source;
    this.failed = failed;
  }

  get isEmpty(): boolean {
    return this.backlog === 0;
  }

  /** Runs `handle` after all earlier messages are handled. `size` is that of the message, in bytes. */
  enqueue(size: number, handle: () => unknown): void {
    if (this.isShut) return;
    this.changeBacklog(size);
    this.queue = this.queue
      .then(() => (this.isShut ? undefined : handle()))
      .catch(this.failed)
      .finally(() => this.changeBacklog(-size));
  }

  /** Drops what is waiting and what comes later. The source is read on, so that its owner is never blocked. */
  shut(): void {
    this.isShut = true;
    this.source.resume();
  }

  private changeBacklog(bytes: number): void {
    this.backlog += bytes;
    if (this.backlog > MAX_BACKLOG && !this.isShut) this.source.pause();
    else this.source.resume();
  }
}

/** Resolves when the socket can take more, or is gone. */
export async function writeTo(socket: Socket, bytes: Buffer): Promise<void> {
  if (!socket.writable || socket.write(bytes)) return;
  await new Promise<void>((resolve) => {
    const goOn = () => {
      socket.off('drain', goOn).off('close', goOn);
      resolve();
    };
    socket.on('drain', goOn).on('close', goOn);
  });
}
