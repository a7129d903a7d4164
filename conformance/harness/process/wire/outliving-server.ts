/**
 * An HTTP server on a loopback port that the target calls, and that outlives the target's crashes. Around a crash, its owner calls
 * `stopResponding`, kills the target, and then calls `breakConnections`, `drainLateCalls` and `startResponding`.
 *
 * The silence is needed because a kill command may take a second, in which the target runs on. The target would take a broken connection
 * for a failing service, and decide something that no killed program could. So its calls stay open until it is dead.
 */
import { createServer, type IncomingMessage, type Server, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import { setImmediate as nextTurn } from 'node:timers/promises';
import { MAX_WIRE_LINE_BYTES } from '../../../io/lines.ts';

/** Writes the response. With `null`, no response comes, and the connection breaks. */
export type ResponseWriter = ((response: ServerResponse) => void) | null;

/** A call on a new connection takes a few turns of the event loop to arrive. A surviving child of the target may never stop calling. */
const [QUIET_TURNS, MAX_TURNS] = [8, 200];

export const MAX_HEADER_BYTES: number = 2 ** 20;

export abstract class CrashSurvivingServer {
  private readonly server: Server;
  /** The connections on which a call waits for its response. */
  protected readonly waiting = new Set<Socket>();
  private state: 'answers' | 'is silent' | 'breaks connections' = 'answers';
  /** Counts the connections and calls so far. */
  protected arrivals = 0;
  /** The server's URL. It is empty until `open` has resolved. */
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

  /** Decides the response. `body` is undefined if it is too long, or was cut off. `bytes` is the same body before it is decoded. */
  protected abstract answer(
    request: IncomingMessage,
    body: string | undefined,
    bytes?: Buffer,
  ): Promise<ResponseWriter>;

  /** Reads the body that `answer` gets. */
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

  /** Call this before the target starts, since the target may make calls before it can be asked. */
  startResponding(): void {
    this.state = 'answers';
  }

  stopResponding(): void {
    this.state = 'is silent';
  }

  /**
   * Waiting calls never get their response, and nor do later calls of processes that the target has left behind. Idle connections stay
   * open: a client in this process would notice their end only at its next call, and fail that call.
   */
  breakConnections(): void {
    this.state = 'breaks connections';
    for (const socket of this.waiting) socket.destroy();
    this.waiting.clear();
  }

  /**
   * Resolves once the calls that the target had sent before it died have arrived and were dropped. Otherwise such a call could take
   * effect after those of the next incarnation, such as a reservation after its release.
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

  /** The state is read again after `answer`, since serving a call may be what kills the target. */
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
      if (length > MAX_WIRE_LINE_BYTES) return undefined;
      parts.push(part);
    }
  } catch {
    return undefined;
  }
  return Buffer.concat(parts);
}
