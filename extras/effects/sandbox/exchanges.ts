/**
 * Relays a connection without knowing its protocol: to a port that the effects file lists under `allow`, or to one of the user's services. An
 * *exchange* is what the program sends until it is quiet for a moment, and each exchange can get a fault. Wherever its boundaries fall, a cut there
 * is one that a real network could make. `near` is the socket to the program, and `far` the socket to the server.
 */
import type { Socket } from 'node:net';
import { preciseTime, sleep } from '../../../conformance/io/clock.ts';

/** With a longer pause, two calls of gRPC often became one exchange. */
const QUIET_MS = 3;
/** A stream is passed on in pieces of at most this age or size. */
const [MAX_GATHER_MS, MAX_BYTES] = [200, 2 ** 20];
/** Many messages get no response. If one comes, it is complete after this much silence. */
const [RESPONSE_MS, RESPONSE_QUIET_MS] = [300, 60];

/** The current run implements this interface, to see the exchanges and to inject their faults. */
export interface ExchangeWatcher {
  /** Whether the run wants to see what passes on this connection at the moment. */
  isWatching(connection: Connection): boolean;
  /** Bytes are being gathered until the promise resolves. No time must pass for the program meanwhile. */
  gathering(done: Promise<void>): void;
  /** The bytes have not been passed on, and later ones wait until this resolves. */
  sent(bytes: Buffer, connection: Connection): Promise<void>;
  /** The bytes from the server are passed on when this resolves, unless it has cut the connection. */
  pushed(bytes: Buffer, connection: Connection): Promise<void>;
}

interface Server {
  readonly port: number;
  readonly service?: string;
}

export class Connection {
  /** The socket to the program. */
  readonly near: Socket;
  readonly port: number;
  /** The name of the service that is called, or undefined for a port under `allow`. */
  readonly service: string | undefined;
  private readonly far: Socket;
  private readonly watcher: () => ExchangeWatcher | undefined;
  private parts: Buffer[] = [];
  private gatheredSince = 0;
  private timer: NodeJS.Timeout | undefined;
  private endGathering: (() => void) | undefined;
  private queue: Promise<unknown> = Promise.resolve();
  private inbound: Promise<unknown> = Promise.resolve();
  private backlog = 0;
  /** True once nothing more is passed on to the program. */
  private isMuted = false;
  private isCut = false;
  private receivedAt: number | undefined;

  constructor(near: Socket, far: Socket, { port, service }: Server, watcher: () => ExchangeWatcher | undefined) {
    this.near = near;
    this.far = far;
    this.port = port;
    this.service = service;
    this.watcher = watcher;
    near.allowHalfOpen = true;
    near.on('data', (part: Buffer) => this.gather(part)).on('drain', this.applyBackpressure);
    /** What a program has written just before it ended must still arrive. */
    near.on('end', () => this.afterAll(() => far.end())).on('close', () => this.afterAll(() => far.destroySoon()));
    far
      .on('data', (part: Buffer) => this.enqueueToProgram(() => this.receive(part)))
      .on('drain', this.applyBackpressure);
    far.on('end', () => this.enqueueToProgram(() => this.isMuted || near.end())).on('error', () => near.destroy());
  }

  send(bytes: Buffer): void {
    if (this.far.writable) this.far.write(bytes);
  }

  /**
   * The server gets the bytes, and the program receives nothing more. Resolves when the server has likely dealt with them. A server may
   * drop its work if its caller leaves, so one that is known to respond after `usualMs` is waited for, up to `mostMs`.
   */
  async sendAndDropResponse(bytes: Buffer, { usualMs = 0, mostMs = RESPONSE_MS } = {}): Promise<void> {
    const sentAt = preciseTime();
    [this.isMuted, this.receivedAt] = [true, undefined];
    this.send(bytes);
    /** The server's first bytes may only be a receipt, as in HTTP/2, so the wait lasts at least one and a half times the usual one. */
    const respondedAt = () => Math.max(this.receivedAt ?? Infinity, sentAt + 1.5 * usualMs) + RESPONSE_QUIET_MS;
    while (this.far.readable && preciseTime() < Math.min(sentAt + mostMs, respondedAt())) await sleep(QUIET_MS);
  }

  /** The program gets a reset. The server gets an orderly close, so that it still reads what was delivered. */
  cut(): void {
    [this.isCut, this.isMuted] = [true, true];
    if (!this.near.destroyed) this.near.resetAndDestroy();
    this.far.end();
    this.applyBackpressure();
  }

  private watching(): ExchangeWatcher | undefined {
    const watcher = this.watcher();
    return watcher?.isWatching(this) ? watcher : undefined;
  }

  private gather(part: Buffer): void {
    if (this.parts.length === 0) {
      this.gatheredSince = preciseTime();
      const done = new Promise<void>((resolve) => {
        this.endGathering = resolve;
      });
      this.watching()?.gathering(done);
    }
    this.parts.push(part);
    this.backlog += part.length;
    clearTimeout(this.timer);
    const isFull = preciseTime() - this.gatheredSince >= MAX_GATHER_MS || this.backlog >= MAX_BYTES;
    if (isFull || this.watching() === undefined) this.flush();
    else this.timer = setTimeout(() => this.flush(), QUIET_MS);
    this.applyBackpressure();
  }

  private flush(): void {
    clearTimeout(this.timer);
    if (this.parts.length === 0) return;
    const bytes = Buffer.concat(this.parts);
    this.parts = [];
    this.endGathering?.();
    this.enqueueToServer(async () => {
      if (!this.isCut) await (this.watching()?.sent(bytes, this) ?? this.send(bytes));
      this.backlog -= bytes.length;
      this.applyBackpressure();
    });
  }

  private afterAll(work: () => unknown): void {
    this.flush();
    this.enqueueToServer(work);
  }

  private enqueueToServer(work: () => unknown): void {
    this.queue = this.queue.then(work).catch(() => this.cut());
  }

  private enqueueToProgram(work: () => unknown): void {
    this.inbound = this.inbound.then(work).catch(() => this.cut());
  }

  private async receive(part: Buffer): Promise<void> {
    this.receivedAt = preciseTime();
    if (!this.isMuted) await this.watching()?.pushed(part, this);
    if (!this.isMuted && this.near.writable) this.near.write(part);
    this.applyBackpressure();
  }

  /** Neither side is read faster than the other takes. */
  private readonly applyBackpressure = (): void => {
    const { near, far } = this;
    near[this.backlog >= MAX_BYTES || far.writableNeedDrain ? 'pause' : 'resume']();
    far[near.writableNeedDrain && !this.isMuted ? 'pause' : 'resume']();
  };
}
