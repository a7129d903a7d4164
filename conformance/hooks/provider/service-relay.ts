/**
 * The port at `providerUrl` if the hooks call a service of the vendor. It looks at the first bytes of each connection, and chooses one of
 * two routes:
 *
 * - HTTP/1.1, such as `POST /charges HTTP/1.1`, goes to the `ProviderServer`, where each request is a pause point. `HttpRelay` then
 *   forwards it.
 * - Anything else, such as gRPC or a WebSocket, is passed on as bytes by a `WriteRelay`. Each write is then a pause point, as at a store
 *   whose protocol the harness does not read.
 */
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { refuseIfLive } from '../../harness/mocks/forwarding.ts';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import { OpaqueStore } from '../stores/opaque/opaque-store.ts';
import { WriteRelay } from '../stores/opaque/write-relay.ts';
import type { ClientOfStore, StoreOfHooks } from '../stores/store.ts';
import { ReplicaBalancer } from './balancer.ts';
import { HttpRelay } from './http-relay.ts';
import type { ProviderServer } from './provider-server.ts';
import { StreamBalancer } from './stream-balancer.ts';
import { addressOf } from './vendor-service.ts';

/**
 * Matches the first line of an HTTP/1 request, or its beginning, since the line may arrive in pieces: "POST /a HTTP/1.1", "POST /a HT" and
 * "PO".
 */
const HTTP_1 = /^([A-Z-]+ \S+ HTTP\/1\.|[A-Z-]+( \S*( [HTP/1]*)?)?$)/;
const WEBSOCKET = /^upgrade: *websocket/im;
const HTTP_2 = 'PRI * HTTP/2.0';
const TLS_HANDSHAKE = '\x16';

/**
 * Connects to the service. The hooks get a URL without TLS, so the relay adds TLS for an https service, unless the hooks speak it
 * themselves.
 */
function connectionTo(service: URL, firstBytes: string): Socket {
  const address = addressOf(service);
  if (service.protocol !== 'https:' || firstBytes.startsWith(TLS_HANDSHAKE)) return connect(address);
  return connectSecurely({
    ...address,
    ...(isIP(address.host) === 0 && { servername: address.host }),
    ...(firstBytes.startsWith(HTTP_2) && { ALPNProtocols: ['h2'] }),
  });
}

/**
 * Returns the URL for the hooks: `https://user@pay.example/v1` gives `http://user@127.0.0.1:PORT/v1`. `localhost` stays, since a service
 * may accept only that name in `Host`.
 */
function throughRelay(directUrl: string, port: number): string {
  const hostname = new URL(directUrl).origin.match(/^http:\/\/localhost(:|$)/) ? 'localhost' : '127.0.0.1';
  return directUrl.replace(/^https?:\/\/([^/?#]*@)?[^/?#]*/i, (_, login = '') => `http://${login}${hostname}:${port}`);
}

export class ServiceRelay {
  /** The `providerUrl` of the hooks. */
  readonly url: string;
  readonly http: HttpRelay;
  private readonly bytes: WriteRelay;
  private readonly byteStore: StoreOfHooks;
  private readonly provider: ProviderServer;
  private readonly service: URL;
  /** Chooses a replica for each connection whose bytes pass unread. */
  private ofConnections = new ReplicaBalancer(() => [this.service.href]);
  /** Present if the service has replicas. It takes the connections of HTTP/2. */
  private streams: StreamBalancer | undefined;
  /** The connections that have sent nothing yet. */
  private readonly silent = new Set<Socket>();

  private constructor(
    directUrl: string,
    bytes: WriteRelay,
    provider: ProviderServer,
    user: ClientOfStore,
    end: AbortSignal,
  ) {
    this.url = throughRelay(directUrl, bytes.port);
    this.http = new HttpRelay(directUrl, this.url, end);
    this.bytes = bytes;
    this.byteStore = new OpaqueStore({ relay: bytes, directUrl, noun: 'service' }, user);
    this.provider = provider;
    this.service = new URL(directUrl);
    provider.forwardTo(this.http, bytes);
  }

  /** Starts to listen. `directUrl` is the real address of the service, `user` stands for the hooks, and `end` aborts all open requests. */
  static async open(
    directUrl: string,
    provider: ProviderServer,
    user: ClientOfStore,
    end: AbortSignal,
  ): Promise<ServiceRelay> {
    const bytes = await WriteRelay.listening((client) => relay.accept(client));
    const relay: ServiceRelay = new ServiceRelay(directUrl, bytes, provider, user, end);
    return relay;
  }

  /**
   * The writes of the hooks, offered as pause points in the same way as those to a store such as Redis. It is undefined until the hooks have sent anything but
   * HTTP/1.1.
   */
  get nonHttpAsStore(): StoreOfHooks | undefined {
    return this.bytes.traffic > 0 ? this.byteStore : undefined;
  }

  /** Set this while faults may end the service or make it hang up. The hooks then see a broken connection, and the run goes on. */
  set mayBreakOff(may: boolean) {
    this.http.mayBreakOff = may;
    this.bytes.mayBeDown = may;
  }

  /** From now on, requests, streams and other connections are spread over the replicas whose URLs this function returns. `most` is their greatest number. */
  async spreadOver(urls: () => readonly string[], most = urls().length): Promise<void> {
    if (most > 1) this.streams = await StreamBalancer.open(new ReplicaBalancer(urls));
    this.http.balancer = new ReplicaBalancer(urls);
    this.ofConnections = new ReplicaBalancer(urls);
  }

  close(): void {
    this.bytes.close();
    this.streams?.close();
    for (const socket of this.silent) socket.destroy();
  }

  /** Waits for the first bytes, and puts them back, so that the chosen route reads the whole stream. */
  private accept(client: Socket): void {
    const hangUp = (): void => void client.destroy();
    this.silent.add(client);
    client.setNoDelay().on('error', hangUp).on('end', hangUp);
    client.once('close', () => this.silent.delete(client));
    client.once('data', (bytes: Buffer) => {
      this.silent.delete(client);
      client.off('end', hangUp).pause().unshift(bytes);
      this.route(client, bytes.toString('latin1'));
      client.resume();
    });
  }

  private route(client: Socket, firstBytes: string): void {
    const [header = ''] = firstBytes.split('\r\n\r\n', 1);
    if (HTTP_1.test(header) && !WEBSOCKET.test(header)) this.provider.take(client);
    else if (this.isRefused(firstBytes)) client.destroy();
    else if (this.streams !== undefined && firstBytes.startsWith(HTTP_2))
      void this.passBytes(client, this.streams.url, firstBytes);
    else void this.ofConnections.route(undefined, (replica) => this.passBytes(client, replica, firstBytes));
  }

  /** Resolves when the connection has ended. */
  private passBytes(client: Socket, replica: URL, firstBytes: string): Promise<unknown> {
    this.bytes.pass(client, connectionTo(replica, firstBytes));
    return new Promise((resolve) => client.once('close', resolve));
  }

  /**
   * Returns true, and ends the case, if the connection has the key or the host of a production system. That can be seen in the opening of a
   * WebSocket, and in other protocols only as far as they are plain text.
   */
  private isRefused(firstBytes: string): boolean {
    const field = (name: string): string => new RegExp(`^${name}: *(.*)`, 'im').exec(firstBytes)?.[1] ?? '';
    const headers = { authorization: field('authorization'), host: field('host') };
    try {
      refuseIfLive(this.service, { headers, url: firstBytes });
      return false;
    } catch (refusal) {
      this.provider.problem ??= refusal as CouldNotRun;
      return true;
    }
  }
}
