/**
 * The port at `providerUrl` if the vendor has a service. The first bytes of a connection decide its way. HTTP/1.1 goes to the
 * `ProviderServer`, where each request is a pause point. Anything else, such as gRPC, goes through the relay for a store without a
 * reader, where each write is a pause point.
 */
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { refuseIfLive } from '../../harness/mocks/forwarding.ts';
import type { CouldNotRun } from '../../io/could-not-run.ts';
import { OpaqueStore } from '../stores/opaque/opaque-store.ts';
import { WriteRelay } from '../stores/opaque/write-relay.ts';
import type { Store, StoreUser } from '../stores/store.ts';
import { HttpRelay } from './http-relay.ts';
import type { ProviderServer } from './provider-server.ts';
import { addressOf } from './vendor-service.ts';

/** The first line of a request may arrive in pieces. */
const HTTP_1 = /^([A-Z-]+ \S+ HTTP\/1\.|[A-Z-]+( \S*( [HTP/1]*)?)?$)/;
const WEBSOCKET = /^upgrade: *websocket/im;
const HTTP_2 = 'PRI * HTTP/2.0';
const TLS_HANDSHAKE = '\x16';

/** The hooks get a URL without TLS, so the relay adds TLS, unless the hooks speak it themselves. */
function connectionTo(service: URL, firstBytes: string): Socket {
  const address = addressOf(service);
  if (service.protocol !== 'https:' || firstBytes.startsWith(TLS_HANDSHAKE)) return connect(address);
  return connectSecurely({
    ...address,
    ...(isIP(address.host) === 0 && { servername: address.host }),
    ...(firstBytes.startsWith(HTTP_2) && { ALPNProtocols: ['h2'] }),
  });
}

/** The login and the path stay as they were written. `localhost` stays too, since a service may accept only that name in `Host`. */
function throughRelay(directUrl: string, port: number): string {
  const hostname = new URL(directUrl).origin.match(/^http:\/\/localhost(:|$)/) ? 'localhost' : '127.0.0.1';
  return directUrl.replace(/^https?:\/\/([^/?#]*@)?[^/?#]*/i, (_, login = '') => `http://${login}${hostname}:${port}`);
}

export class ServiceRelay {
  /** For the hooks. */
  readonly url: string;
  readonly http: HttpRelay;
  private readonly bytes: WriteRelay;
  private readonly byteStore: Store;
  private readonly provider: ProviderServer;
  private readonly service: URL;
  /** The connections that have sent nothing yet. */
  private readonly silent = new Set<Socket>();

  private constructor(
    directUrl: string,
    bytes: WriteRelay,
    provider: ProviderServer,
    user: StoreUser,
    end: AbortSignal,
  ) {
    this.url = throughRelay(directUrl, bytes.port);
    this.http = new HttpRelay(directUrl, this.url, end);
    this.bytes = bytes;
    this.byteStore = new OpaqueStore({ relay: bytes, directUrl, noun: 'service' }, user);
    this.provider = provider;
    this.service = new URL(directUrl);
    provider.leadTo(this.http, bytes);
  }

  static async open(
    directUrl: string,
    provider: ProviderServer,
    user: StoreUser,
    end: AbortSignal,
  ): Promise<ServiceRelay> {
    const bytes = await WriteRelay.listening((near) => relay.accept(near));
    const relay: ServiceRelay = new ServiceRelay(directUrl, bytes, provider, user, end);
    return relay;
  }

  /** The writes of the hooks as the pause points of a store, once the hooks have sent anything but HTTP/1.1. */
  get asStore(): Store | undefined {
    return this.bytes.traffic > 0 ? this.byteStore : undefined;
  }

  /** Whether the service may end or hang up at any time, which is then no problem of the set-up. */
  set mayBreakOff(may: boolean) {
    this.http.mayBreakOff = may;
    this.bytes.mayBeDown = may;
  }

  close(): void {
    this.bytes.close();
    for (const socket of this.silent) socket.destroy();
  }

  private accept(near: Socket): void {
    const hangUp = (): void => void near.destroy();
    this.silent.add(near);
    near.setNoDelay().on('error', hangUp).on('end', hangUp);
    near.once('close', () => this.silent.delete(near));
    near.once('data', (bytes: Buffer) => {
      this.silent.delete(near);
      near.off('end', hangUp).pause().unshift(bytes);
      this.lead(near, bytes.toString('latin1'));
      near.resume();
    });
  }

  private lead(near: Socket, firstBytes: string): void {
    const [header = ''] = firstBytes.split('\r\n\r\n', 1);
    if (HTTP_1.test(header) && !WEBSOCKET.test(header)) this.provider.take(near);
    else if (this.isRefused(firstBytes)) near.destroy();
    else this.bytes.pass(near, connectionTo(this.service, firstBytes));
  }

  /** The opening of a WebSocket is checked like any other request. Of another protocol, only plain text can be read. */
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
