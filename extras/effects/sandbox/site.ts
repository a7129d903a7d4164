/**
 * A `Site` has the listeners through which the program reaches its mocked providers (`spec.services`): a port for each, and a *front door* for calls
 * by host name. The front door is an HTTP proxy, and also takes plain HTTP and TLS directly. Each parallel job of the search has one site, which its
 * runs use one after the other.
 */
import { mkdtempSync, writeFileSync } from 'node:fs';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import { connect, type Socket } from 'node:net';
import { hostname } from 'node:os';
import { join } from 'node:path';
import type { Duplex } from 'node:stream';
import { createSecureContext, type SecureContext, TLSSocket } from 'node:tls';
import type { Spec } from '../../../conformance/harness/effects-file/spec.ts';
import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import { sleep, yieldToEventLoop } from '../../../conformance/io/clock.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { certificatesFor } from './certificates.ts';
import { Connection, type ExchangeWatcher } from './exchanges.ts';
import { containedNetwork, machineNetwork, type SandboxNetwork } from './network.ts';
import { Topology } from './topology.ts';

/** The current run implements this interface, and sets itself as the site's `currentHandler`. */
export interface SiteHandler {
  request(service: string, raw: RawRequest, response: ServerResponse): void;
  /** The program tried to reach a host that the file does not name. Only a host of its own tells which `instance` did. */
  unknownHost(name: string, instance?: string): void;
  /**
   * The program did something else that keeps the run from getting a verdict. `fault` says who is to blame: the program (`target`) or its effects
   * file (`adapter`).
   */
  refused(why: string, fault?: 'target' | 'adapter'): void;
  /** Sees the bytes at the ports that the effects file lists under `allow`. */
  readonly exchanges?: ExchangeWatcher;
}

const TLS_HANDSHAKE = 0x16;
const MAX_BODY_BYTES = 16 * 2 ** 20;
export const MAX_HEADER_BYTES = 2 ** 20;
const DRAIN_MS = 200;
const HTTP2_PREFACE = 'PRI * HTTP/2';
const NO_HTTP2 =
  'the program speaks HTTP/2 to a service, as gRPC does, and the mocks of the harness know only HTTP/1: run the real server on this machine, put its port under "allow", and count its effects by a "list" or a book';

const nameIn = (authority: string): string => authority.replace(/:\d*$/, '').toLowerCase();

export class Site {
  readonly folder: string;
  /** The current run, or undefined between two runs. */
  currentHandler: SiteHandler | undefined;
  topology: Topology;
  isContained = false;
  /** The port of the front door. */
  frontPort = 0;
  /** The ports of the mocks, by their names. */
  readonly ports = new Map<string, number>();
  private readonly spec: Spec;
  private readonly http = createServer({
    keepAliveTimeout: 0,
    requireHostHeader: false,
    maxHeaderSize: MAX_HEADER_BYTES,
  });
  private readonly sockets = new Set<Duplex>();
  private readonly allowedSockets = new Set<Duplex>();
  private readonly services = new WeakMap<Duplex, string>();
  /** The services at which a client has begun TLS in this run, and those that have got a request. */
  private readonly servicesWithHandshake = new Set<string>();
  private readonly servicesWithRequest = new Set<string>();
  private context: SecureContext | undefined;

  constructor(spec: Spec, parent: string) {
    this.spec = spec;
    this.folder = mkdtempSync(join(parent, 'site-'));
    this.topology = new Topology(spec, machineNetwork());
    this.http.on('request', (request, response) => this.receive(request, response));
    this.http.on('connect', (request: IncomingMessage, socket: Socket) => this.tunnel(request, socket));
    this.http.on('clientError', (error: NodeJS.ErrnoException, socket: Duplex) => {
      if (error.code === 'HPE_HEADER_OVERFLOW')
        this.currentHandler?.refused('the program sent more than 1 MiB of headers');
      else if (String(Object(error).rawPacket).startsWith(HTTP2_PREFACE))
        this.currentHandler?.refused(NO_HTTP2, 'adapter');
      else if (error.code?.startsWith('HPE_') === true && error.code !== 'HPE_INVALID_EOF_STATE')
        this.currentHandler?.refused(
          'the program sent something that is not HTTP/1 to a service, or to another machine',
        );
      socket.destroy();
    });
  }

  get network(): SandboxNetwork {
    return this.topology.hub;
  }

  async open(isContained: boolean): Promise<void> {
    const { services, allow = [] } = this.spec;
    this.isContained = isContained;
    const hosts = services.flatMap(({ host }) => host ?? []);
    if (hosts.length > 0) {
      const { authority, trustStore, key, cert } = await certificatesFor(hosts);
      writeFileSync(join(this.folder, 'ca.pem'), authority);
      writeFileSync(join(this.folder, 'ca.jks'), trustStore);
      this.context = createSecureContext({ key, cert });
    }
    if (isContained) {
      const sockets = allow.filter((each) => typeof each === 'string');
      const { folder, lookedUp } = this;
      const hub = await containedNetwork({ folder, hosts, sockets, lookedUp });
      this.topology = new Topology(this.spec, hub);
      await this.topology.open({ hub, folder, mockHosts: hosts, lookedUp });
      const ports = new Set(allow.filter((each) => typeof each === 'number'));
      for (const port of ports) await this.listen(port, (socket) => this.letThrough(socket, port), this.allowedSockets);
      for (const port of hosts.length === 0 ? [] : [80, 443])
        if (!ports.has(port) && !services.some((each) => each.port === port))
          await this.listen(port, (socket) => this.enter(socket));
    } else if (services.some(({ port }) => port !== undefined))
      throw new CouldNotRun(
        'adapter',
        'a service with a fixed "port" needs containment; without it, lead the program there by "env"',
      );
    else await this.topology.open(undefined);
    this.frontPort = await this.listen(0, (socket) => this.enter(socket));
    for (const { name, port: fixed = 0 } of services) {
      const port = await this.listen(fixed, (socket) => {
        this.services.set(socket, name);
        this.http.emit('connection', socket);
      });
      this.ports.set(name, port);
    }
  }

  /** The host of a service that the program has left at every handshake, as a client does that distrusts a certificate. */
  get hostWithRejectedCertificate(): string | undefined {
    return this.spec.services.find(
      ({ name }) => this.servicesWithHandshake.has(name) && !this.servicesWithRequest.has(name),
    )?.host;
  }

  /** Waits until what a program sent before it ended has been read. */
  async drained(): Promise<void> {
    await yieldToEventLoop();
    await yieldToEventLoop();
    for (let waited = 0; this.sockets.size > 0 && waited < DRAIN_MS; waited += 2) await sleep(2);
  }

  /** Ends a run. */
  clear(): void {
    this.currentHandler = undefined;
    this.servicesWithHandshake.clear();
    this.servicesWithRequest.clear();
    for (const socket of [...this.sockets, ...this.allowedSockets]) socket.destroy();
  }

  async close(): Promise<void> {
    this.clear();
    this.http.close();
    await this.topology.close();
  }

  /** A resolver may ask the name server although it has found the name in `/etc/hosts`. */
  private readonly lookedUp = (name: string, instance?: string): void => {
    const known = [hostname(), ...this.topology.hostNames].map((each) => each.toLowerCase());
    const isOfMachine = /(^|\.)(arpa|localhost)$/i.test(name) || known.includes(name.toLowerCase());
    if (!isOfMachine) this.currentHandler?.unknownHost(name, instance);
  };

  private listen(port: number, accept: (socket: Socket) => void, open = this.sockets): Promise<number> {
    return this.topology.listenOnEveryHost(port, (socket) => {
      open.add(socket);
      socket.setNoDelay().on('error', () => socket.destroy());
      socket.on('close', () => open.delete(socket));
      accept(socket);
    });
  }

  private letThrough(inside: Socket, port: number): void {
    const outside = connect({ port, host: 'localhost', noDelay: true, allowHalfOpen: true });
    new Connection(inside, outside, { port }, () => this.currentHandler?.exchanges);
  }

  /** The first byte tells TLS from plain HTTP. */
  private enter(socket: Socket): void {
    socket.once('readable', () => {
      const first: Buffer | null = socket.read();
      if (first === null) return void socket.destroy();
      socket.unshift(first);
      this.http.emit('connection', first[0] === TLS_HANDSHAKE ? this.secured(socket) : socket);
    });
  }

  private secured(socket: Socket): TLSSocket {
    const secure = new TLSSocket(socket, {
      isServer: true,
      ...(this.context === undefined ? {} : { secureContext: this.context }),
      ALPNCallback: ({ protocols }) => {
        if (protocols.includes('http/1.1')) return 'http/1.1';
        if (protocols.includes('h2')) this.currentHandler?.refused(NO_HTTP2, 'adapter');
        return undefined;
      },
      SNICallback: (name, done) => {
        const service = this.serviceAt(name, socket);
        if (service !== undefined) this.servicesWithHandshake.add(service);
        done(service === undefined ? new Error('unknown') : null, this.context);
      },
    });
    this.topology.inheritOrigin(secure, socket);
    return secure.on('error', () => secure.destroy());
  }

  private tunnel({ url = '' }: IncomingMessage, socket: Socket): void {
    if (this.serviceAt(url, socket) === undefined) return void socket.end('HTTP/1.1 403 Forbidden\r\n\r\n');
    socket.write('HTTP/1.1 200 OK\r\n\r\n');
    this.enter(socket);
  }

  /** Returns the mock that has this host name. It reports a host that the file does not name. */
  private serviceAt(authority: string, socket: Socket): string | undefined {
    const service = this.spec.services.find(({ host }) => host === nameIn(authority));
    if (service === undefined) this.currentHandler?.unknownHost(nameIn(authority), this.topology.originOf(socket));
    return service?.name;
  }

  private receive(request: IncomingMessage, response: ServerResponse): void {
    const handler = this.currentHandler;
    const { method = '', headers } = request;
    const [, authority = headers.host ?? '', url = ''] =
      /^(?:https?:\/\/([^/?]*))?(.*)$/s.exec(request.url ?? '') ?? [];
    /** Some clients send loopback calls through the proxy too. */
    const local = [...this.ports].find(([, port]) =>
      [`127.0.0.1:${port}`, `localhost:${port}`].includes(authority),
    )?.[0];
    const service = this.services.get(request.socket) ?? local ?? this.serviceAt(authority, request.socket);
    if (service === undefined || handler === undefined) return void response.writeHead(403).end();
    this.servicesWithRequest.add(service);
    const parts: Buffer[] = [];
    let size = 0;
    request.on('data', (part: Buffer) => {
      size += part.length;
      if (size <= MAX_BODY_BYTES) return void parts.push(part);
      handler.refused('the program sent a request of more than 16 MiB');
      request.destroy();
    });
    request.on('end', () => handler.request(service, { method, url, headers, body: Buffer.concat(parts) }, response));
  }
}
