/**
 * Spreads the streams of HTTP/2 over the replicas of the vendor's service. A gRPC client sends all its calls on one connection, which would
 * otherwise stay at one replica. This server stands behind the relay, and injects no fault. It passes headers, bodies and trailers on.
 *
 * If a replica breaks a stream off, the connection of the hooks breaks too, as it would without this server.
 */
import { once } from 'node:events';
import {
  type ClientHttp2Session,
  connect,
  constants,
  createServer,
  type IncomingHttpHeaders,
  type ServerHttp2Stream,
} from 'node:http2';
import type { AddressInfo } from 'node:net';
import type { ReplicaBalancer } from './balancer.ts';

const ignore = (): void => {};
const endsStream = (flags: number): boolean => (flags & constants.NGHTTP2_FLAG_END_STREAM) !== 0;

export class StreamBalancer {
  private readonly server = createServer().unref();
  /** One connection to each replica, by its origin. */
  private readonly sessions = new Map<string, ClientHttp2Session>();

  /** Starts to listen on a loopback port. */
  static async open(balancer: ReplicaBalancer): Promise<StreamBalancer> {
    const streams = new StreamBalancer();
    streams.server.on('stream', (stream: ServerHttp2Stream, headers) => {
      stream.on('error', ignore);
      balancer
        .route(undefined, (replica) => streams.forward(stream, headers, replica))
        .catch(() => stream.session?.destroy());
    });
    await once(streams.server.listen(0, '127.0.0.1'), 'listening');
    return streams;
  }

  get url(): URL {
    return new URL(`http://127.0.0.1:${(this.server.address() as AddressInfo).port}`);
  }

  close(): void {
    this.server.close();
    for (const session of this.sessions.values()) session.destroy();
  }

  private sessionTo({ origin }: URL): ClientHttp2Session {
    const known = this.sessions.get(origin);
    const session =
      known === undefined || known.closed || known.destroyed ? connect(origin).on('error', ignore) : known;
    this.sessions.set(origin, session);
    return session;
  }

  /** Resolves when the stream to the replica has ended, and rejects if that stream has ended without a whole response. */
  private async forward(incoming: ServerHttp2Stream, headers: IncomingHttpHeaders, replica: URL): Promise<void> {
    const outgoing = this.sessionTo(replica).request(headers, { endStream: incoming.endAfterHeaders });
    let trailers: IncomingHttpHeaders = {};
    let hasResponded = false;
    if (!incoming.endAfterHeaders) incoming.pipe(outgoing);
    incoming.once('close', () => outgoing.close(constants.NGHTTP2_CANCEL));
    incoming.once('wantTrailers', () => incoming.sendTrailers(trailers));
    outgoing.once('trailers', (fields: IncomingHttpHeaders) => {
      trailers = fields;
    });
    outgoing.once('response', (fields, flags) => {
      hasResponded = true;
      if (incoming.closed || incoming.destroyed) return;
      incoming.respond(fields, endsStream(flags) ? { endStream: true } : { waitForTrailers: true });
      if (endsStream(flags)) outgoing.resume();
      else outgoing.pipe(incoming, { end: false });
    });
    await new Promise((resolve) => outgoing.on('error', ignore).once('close', resolve));
    if (incoming.closed || incoming.destroyed) return;
    if (!hasResponded || outgoing.rstCode !== constants.NGHTTP2_NO_ERROR) throw new Error('the replica has broken off');
    incoming.end();
  }
}
