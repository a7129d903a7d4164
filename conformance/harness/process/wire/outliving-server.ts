/**
 * An HTTP server on a loopback port, for what the implementation under test calls. It outlives a crash of it. A command
 * may take a second to kill an implementation, which runs on meanwhile: its calls stay open until it is dead. It would
 * take a connection that breaks for a service that fails, and decide something that no killed implementation could.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { MAXIMUM_LINE } from '../../../io/lines.ts';

/** `null`: no answer comes, and the connection breaks. */
export type Answered = ((response: ServerResponse) => void) | null;

/** Turns of the event loop: a call on a new connection takes a few to arrive. What is left behind may never be quiet. */
const [QUIET_TURNS, MAX_TURNS] = [8, 200];

export const MAX_HEADER_BYTES: number = 2 ** 20;

export abstract class OutlivingServer {
  private readonly server: Server;
  /** On which a call waits for its answer. */
  protected readonly waiting = new Set<Socket>();
  private state: 'answers' | 'is silent' | 'breaks connections' = 'answers';
  /** Connections and calls so far. */
  protected arrivals = 0;
  protected base = '';

  constructor() {
    this.server = createServer(
      { maxHeaderSize: MAX_HEADER_BYTES },
      (request, response) => void this.called(request, response),
    );
    this.server.on('connection', () => this.arrivals++);
    /** To close an idle connection could cut off a call that has just been sent: a fault that no trace would show. */
    this.server.keepAliveTimeout = 0;
  }

  /** `body`: undefined if it is too long, or was cut off. `bytes` is the same body before it is decoded. */
  protected abstract answer(request: IncomingMessage, body: string | undefined, bytes?: Buffer): Promise<Answered>;

  /** What `answer` gets of the body. */
  protected read(request: IncomingMessage): Promise<Buffer | undefined> {
    return bodyOf(request);
  }

  async open(): Promise<void> {
    if (this.base !== '') return;
    await new Promise<void>((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    this.base = `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  /** Serves a connection that was made to another port. */
  take(socket: Socket): void {
    this.server.emit('connection', socket);
  }

  /** The implementation starts, and may call before it can be asked. */
  startResponding(): void {
    this.state = 'answers';
  }

  fallSilent(): void {
    this.state = 'is silent';
  }

  /**
   * Calls that wait for an answer never get it, and what the implementation has left behind gets none. Idle connections
   * stay: a client in this process would blame the next call for them.
   */
  breakConnections(): void {
    this.state = 'breaks connections';
    for (const socket of this.waiting) socket.destroy();
    this.waiting.clear();
  }

  /**
   * Once the calls that it had sent before it died have arrived, and were dropped. After its next start they would take
   * effect behind what that start does: a reservation behind its release.
   */
  async drainLateCalls(): Promise<void> {
    for (let turn = 0, quiet = 0; this.arrivals > 0 && quiet < QUIET_TURNS && turn < MAX_TURNS; turn++) {
      const { arrivals } = this;
      await nextTurn();
      quiet = this.arrivals === arrivals ? quiet + 1 : 0;
    }
  }

  close(): void {
    this.server.closeAllConnections();
    this.server.close();
  }

  private async called(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { socket } = request;
    this.arrivals++;
    this.waiting.add(socket);
    response.once('close', () => this.waiting.delete(socket));
    const bytes = await this.read(request);
    const answered = this.state === 'answers' ? await this.answer(request, bytes?.toString('utf8'), bytes) : null;
    if (this.isSilent) return;
    if (answered === null || socket.destroyed) socket.destroy();
    else answered(response);
  }

  /** Also a call that was made before may be the one at which it is killed. */
  private get isSilent(): boolean {
    return this.state === 'is silent';
  }
}

async function bodyOf(request: IncomingMessage): Promise<Buffer | undefined> {
  const parts: Buffer[] = [];
  let length = 0;
  try {
    for await (const part of request as AsyncIterable<Buffer>) {
      length += part.length;
      if (length > MAXIMUM_LINE) return undefined;
      parts.push(part);
    }
  } catch {
    return undefined;
  }
  return Buffer.concat(parts);
}
