/**
 * Accepts the connections that the other services make to one of the user's services, and relays them. The first bytes tell the protocol. HTTP/1 is
 * split into requests (`http-calls.ts`). Any other protocol is relayed by a `Connection`, which knows only the sizes of the messages and whether
 * they have the order's id. `near` is the socket to the caller, and `far` the socket to the service. `scheduler.withClockHeld` keeps the virtual clock
 * still while the harness itself waits.
 */
import { createServer, type IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import type { OwnService } from '../../../conformance/harness/effects-file/spec.ts';
import { within } from '../../../conformance/io/clock.ts';
import { notSeenLine } from '../history/unseen.ts';
import { Connection } from '../sandbox/exchanges.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import type { EdgeContext } from './context.ts';
import { passHttpCall } from './http-calls.ts';

const REQUEST_LINE = /^(GET|HEAD|POST|PUT|PATCH|DELETE|OPTIONS) \/(?!.* RTSP)/;
/** A caller that has sent nothing for so long may be waiting for a greeting. */
const SILENCE_MS = 100;

/** Resolves when the socket has bytes to read, or has ended. */
const readable = (socket: Socket): Promise<true> =>
  new Promise((resolve) => {
    const done = () => {
      socket.off('readable', done).off('close', done);
      resolve(true);
    };
    socket.on('readable', done).on('close', done);
  });

/** An edge lives as long as its deployment (one installation of the program), and serves one run after another. */
export class ServiceEdge {
  private readonly service: OwnService;
  private readonly http = createServer({
    keepAliveTimeout: 0,
    requestTimeout: 0,
    headersTimeout: 0,
    requireHostHeader: false,
    maxHeaderSize: MAX_HEADER_BYTES,
  });
  private readonly sockets = new Set<Socket>();
  private context: EdgeContext;
  private readonly httpPorts = new Set<number | undefined>();

  constructor(service: OwnService, context: EdgeContext) {
    this.service = service;
    this.context = context;
    this.http.on('request', (incoming, outgoing) => {
      passHttpCall(this.context, service, incoming, outgoing).catch(() => outgoing.destroy());
    });
    this.http.on('upgrade', (incoming: IncomingMessage, near: Socket, rest: Buffer) => {
      this.upgrade(incoming, near, rest).catch(() => near.destroy());
    });
    context.site.topology.accept(service.name, (near) => {
      this.enter(this.tracked(near)).catch(() => near.destroy());
    });
  }

  /** From now on, the calls belong to this run. */
  serve(context: EdgeContext): void {
    this.context = context;
  }

  close(): void {
    this.context.site.topology.accept(this.service.name, undefined);
    for (const socket of this.sockets) socket.destroy();
    this.http.close();
  }

  private async enter(near: Socket): Promise<void> {
    const hasBytes = readable(near);
    const isSilent =
      !this.httpPorts.has(near.localPort) &&
      !(await this.context.scheduler.withClockHeld(() => within(hasBytes, SILENCE_MS)));
    if (isSilent) {
      const far = await this.connect(near);
      const hasGreeted = await Promise.race([hasBytes.then(() => false), readable(far)]);
      if (hasGreeted && far.readableLength > 0) return this.passUnknown(near, far);
      far.destroy();
    }
    await hasBytes;
    const first: Buffer | null = near.read();
    if (first === null) return void near.destroy();
    near.unshift(first);
    if (!REQUEST_LINE.test(first.toString('latin1'))) return this.passUnknown(near, await this.connect(near));
    this.httpPorts.add(near.localPort);
    this.http.emit('connection', near);
  }

  private passUnknown(near: Socket, far: Socket): void {
    const { site } = this.context;
    const { name } = this.service;
    /** This adds a line under "Not seen" to the report. */
    this.context.unseen.push(notSeenLine('unknown-protocol', { service: name }));
    const server = { port: near.localPort ?? site.topology.relayAddressOf(name).port, service: name };
    new Connection(near, far, server, () => site.currentHandler?.exchanges);
  }

  /** What follows an upgrade, as to a WebSocket, is of an unknown protocol. A server is free to ignore the offer of HTTP/2. */
  private async upgrade(incoming: IncomingMessage, near: Socket, rest: Buffer): Promise<void> {
    const { method, url, httpVersion, rawHeaders, headers } = incoming;
    const offersHttp2 = headers.upgrade === 'h2c';
    const lines = rawHeaders.flatMap((name, index) => (index % 2 === 0 ? `${name}: ${rawHeaders[index + 1]}` : []));
    const kept = lines.filter((line) => !offersHttp2 || !/^upgrade:/i.test(line));
    const head = [`${method} ${url} HTTP/${httpVersion}`, ...kept, '', ''].join('\r\n');
    near.unshift(Buffer.concat([Buffer.from(head, 'latin1'), rest]));
    if (offersHttp2) this.http.emit('connection', near);
    else this.passUnknown(near, await this.connect(near));
  }

  private async connect({ localPort }: Socket): Promise<Socket> {
    const { supervisor, scheduler } = this.context;
    const receiver = await supervisor.reach(this.service.name);
    const far = await scheduler.withClockHeld(() => receiver.connect(localPort));
    if (far === undefined) throw new Error('nothing listens');
    return this.tracked(far);
  }

  private tracked(socket: Socket): Socket {
    this.sockets.add(socket);
    return socket.on('close', () => this.sockets.delete(socket));
  }
}
