/**
 * Forwards requests of HTTP/1.1 to the vendor's service, and their replies back. It streams both bodies, and changes only the header fields
 * that `relayed-fields.ts` names. So the hooks should behave as they do without it, also with uploads, trailers and event streams.
 *
 * It injects no fault. `provider-server.ts` decides those, and tells this relay by a `Delivery` whether the hooks are to get the reply.
 */
import { type ClientRequest, type IncomingMessage, request as plain, type ServerResponse } from 'node:http';
import { request as secure } from 'node:https';
import { noAnswerFrom, refuseIfLive } from '../../harness/mocks/forwarding.ts';
import type { RawReply } from '../../harness/mocks/request.ts';
import { MAX_HEADER_BYTES } from '../../harness/process/wire/outliving-server.ts';
import { ReplicaBalancer, type Sender } from './balancer.ts';
import { readBeginningOfBody } from './bodies.ts';
import { KeptConnections } from './kept-connections.ts';
import { BypassLinkWatch } from './own-links.ts';
import {
  type Field,
  fieldsOfRequest,
  fieldsOfResponse,
  headerFieldsIn,
  withoutHeaderFields,
} from './relayed-fields.ts';
import { secretsHider } from './url-secrets.ts';

/**
 * If a reply meets a fault, the relay still reads its body for so long, since a service may send its header first and do the work
 * afterwards.
 */
const REPLY_MS = 1_000;

export interface StreamedReply {
  readonly status: number;
  pipeTo(response: ServerResponse): void;
}

/**
 * What becomes of the reply. The hooks get a `streamed` reply as it is. A `faulted` reply is lost or replaced, so only its beginning is
 * read. The same holds for the reply to a `late` request, whose caller has gone on.
 */
export type Delivery = 'streamed' | 'faulted' | 'late';

const isLoopback = (hostname: string): boolean => /^(localhost|127(\.\d+){3}|\[::1\])$/.test(hostname);

/** Writes the rest of a message and its trailers. The sender is read no faster than the receiver takes the bytes. */
function passRest(from: IncomingMessage, to: ClientRequest | ServerResponse): void {
  const end = (): void => {
    if (from.rawTrailers.length > 0) to.addTrailers(headerFieldsIn(from.rawTrailers));
    to.end();
  };
  if (from.readableEnded) end();
  else from.once('end', end).pipe(to, { end: false });
}

function headersOf(fields: readonly Field[]): RawReply['headers'] {
  const headers: Record<string, string[]> = {};
  for (const [name, value] of fields) headers[name.toLowerCase()] = [...(headers[name.toLowerCase()] ?? []), value];
  return headers;
}

export class HttpRelay {
  /**
   * True if the service gets the `Host` header as the hooks have sent it. The service's links and the hooks' signatures then both name the
   * relay, and so fit each other. That is the default only on loopback, since any other service may be a virtual host, which needs its own
   * name.
   */
  keepsHost: boolean;
  /** Notices a reply with a link that would lead the hooks past the relay. */
  readonly ownLinks: BypassLinkWatch;
  /**
   * If this is true, a service that hangs up is no error of the run, since a fault in its store may have caused that. The hooks then see a
   * broken connection, as they would without the relay.
   */
  mayBreakOff = false;
  /** How many replies have given the hooks their header, while their body still flows. */
  openStreams = 0;
  /** The connections to the service that serve more than one request. */
  readonly keptConnections: KeptConnections;
  /** Chooses the replica of the service for each request. */
  balancer: ReplicaBalancer;
  private readonly service: URL;
  private readonly relay: URL;
  private readonly signal: AbortSignal;
  private readonly withoutSecrets: (text: string) => string;

  /** `signal` ends all requests. */
  constructor(directUrl: string, relayUrl: string, signal: AbortSignal) {
    this.service = new URL(directUrl);
    this.balancer = new ReplicaBalancer(() => [directUrl]);
    this.relay = new URL(relayUrl);
    this.signal = signal;
    this.keepsHost = this.service.protocol === 'http:' && isLoopback(this.service.hostname);
    this.keptConnections = new KeptConnections(signal);
    this.ownLinks = new BypassLinkWatch(this.service);
    this.withoutSecrets = secretsHider(directUrl);
  }

  /**
   * Returns the path as a report may show it. The path of the service's URL may hold a credential, so with the URL `/t/s3cr3t`, the path
   * `/t/s3cr3t/charges` gives `/charges`.
   */
  pathForReport(path: string): string {
    const prefix = this.service.pathname.replace(/\/$/, '');
    return this.withoutSecrets(path.startsWith(prefix) ? path.slice(prefix.length) : path) || '/';
  }

  /**
   * Sends the request to the service, and returns its reply, or undefined if the connection ends first. `beginning` is the part of the
   * request's body that was read already.
   */
  forward(
    request: IncomingMessage,
    beginning: Buffer,
    delivery: Delivery,
    sender?: Sender,
  ): Promise<RawReply | StreamedReply | undefined> {
    return this.balancer.route(sender, (replica) => this.forwardTo(replica, request, beginning, delivery));
  }

  private async forwardTo(
    service: URL,
    request: IncomingMessage,
    beginning: Buffer,
    delivery: Delivery,
  ): Promise<RawReply | StreamedReply | undefined> {
    const hasLeft = request.socket.destroyed;
    const isHalfRequest = hasLeft && !request.readableEnded;
    const reply = isHalfRequest
      ? undefined
      : await this.send(service, request, beginning, delivery !== 'late' && !hasLeft);
    if (reply === undefined) return undefined;
    const status = reply.statusCode ?? 0;
    const fields = fieldsOfResponse(reply, service, this.relay);
    if (delivery === 'streamed' && !hasLeft)
      return { status, pipeTo: (response) => this.pipe(reply, fields, response) };
    const body = (await readBeginningOfBody(reply, REPLY_MS)) ?? Buffer.alloc(0);
    reply.destroy();
    return { status, headers: headersOf(withoutHeaderFields(fields, /^trailer$/i)), body };
  }

  /**
   * Resolves once the header of the reply has arrived. With `endsWithCaller`, the request is aborted if the hooks hang up. It throws for
   * the key or the host of a production system.
   */
  private send(service: URL, request: IncomingMessage, beginning: Buffer, endsWithCaller: boolean) {
    const { signal, keptConnections } = this;
    const { method, url: path = '', headers: incomingHeaders, socket: caller } = request;
    refuseIfLive(service, { headers: incomingHeaders, url: path });
    const host = this.keepsHost ? (incomingHeaders.host ?? this.relay.host) : service.host;
    const headers = fieldsOfRequest(request, beginning, host).flat();
    const isSecure = service.protocol === 'https:';
    const agent = !isSecure && keptConnections.agentFor(request);
    const options = { method, path, headers, agent, signal, maxHeaderSize: MAX_HEADER_BYTES };
    return new Promise<IncomingMessage | undefined>((resolve, reject) => {
      const outgoing = (isSecure ? secure : plain)(service.origin, options, (reply) => {
        if (agent !== false) keptConnections.noteReply(outgoing, reply);
        resolve(reply);
      });
      let isStopped = false;
      const stop = (): void => {
        isStopped = true;
        resolve(undefined);
        outgoing.destroy();
      };
      /** A whole request arrives even if its caller leaves at once, as it would without the relay. */
      const onLeave = (): void =>
        void (outgoing.writableEnded && !outgoing.writableFinished ? outgoing.once('finish', stop) : stop());
      if (endsWithCaller) caller.once('close', onLeave);
      outgoing.on('error', (error) => {
        /** The service may have closed the connection before it got the request, which the hooks can meet without the relay too. */
        const hasKeptConnectionBroken = outgoing.reusedSocket && !isStopped;
        if (hasKeptConnectionBroken) keptConnections.stopReusing();
        if (this.mayBreakOff || hasKeptConnectionBroken) resolve(undefined);
        else reject(noAnswerFrom(service, error));
      });
      outgoing.once('close', () => {
        caller.off('close', onLeave);
        /** The service may respond without reading the whole request. */
        request.unpipe(outgoing).resume();
      });
      if (beginning.length > 0) outgoing.write(beginning);
      else if (!request.readableEnded) outgoing.flushHeaders();
      passRest(request, outgoing);
    });
  }

  /** Writes the service's reply to the hooks as it comes. Only a body in chunks can have trailers. */
  private pipe(reply: IncomingMessage, fields: readonly Field[], response: ServerResponse): void {
    const { statusCode: status = 0, statusMessage } = reply;
    const { method, httpVersion } = response.req;
    const hasBody = method !== 'HEAD' && status !== 204 && status !== 304;
    const isChunked = hasBody && reply.headers['content-length'] === undefined && httpVersion === '1.1';
    response.sendDate = false;
    response.writeHead(status, statusMessage, (isChunked ? fields : withoutHeaderFields(fields, /^trailer$/i)).flat());
    if (!reply.complete && reply.readableLength === 0) response.flushHeaders();
    this.openStreams++;
    response.once('close', () => this.openStreams--);
    /** The hooks must see that the service has broken off. */
    const breakOff = (): void => void (reply.readableEnded || response.socket?.destroySoon());
    if (reply.destroyed) breakOff();
    else reply.once('close', breakOff);
    this.ownLinks.watch(
      reply,
      fields.map(([, value]) => value),
    );
    passRest(reply, response);
  }
}
