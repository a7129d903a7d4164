/**
 * A TCP proxy on this machine between a client library and its server, at which the log and system suites inject network faults. It knows no protocol, so it
 * carries TLS too. It is for tests only: any local user can come in through that port, and the server takes them for this process.
 */

import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Address, TcpAddress } from '../../../conformance/io/address.ts';

export type ChunkForwarder = (bytes: Buffer, into: Socket) => void;

export class TcpProxy {
  primary: Address;
  /** The number of bytes that have come in from either side. */
  carried = 0;
  private readonly standby: Address | undefined;
  private to: 'primary' | 'standby' = 'primary';
  private readonly sockets = new Set<Socket>();
  private readonly server: Server;
  private state: 'open' | 'no replies' | 'still' = 'open';
  private isRestored = false;
  private opening: Promise<TcpAddress> | undefined;

  constructor(primary: Address, standby?: Address) {
    this.primary = primary;
    this.standby = standby;
    this.server = createServer((client) => this.join(client));
    this.server.unref();
  }

  /** Starts to listen, once, and returns the address. */
  open(): Promise<TcpAddress> {
    this.opening ??= new Promise((resolve, reject) => {
      this.server.once('error', reject).listen(0, '127.0.0.1', () => {
        const at = this.server.address();
        if (typeof at === 'object' && at !== null) resolve({ host: '127.0.0.1', port: at.port });
      });
    });
    return this.opening;
  }

  /** Ends all connections. */
  cut(): void {
    if (this.isRestored) return;
    for (const socket of this.sockets) socket.destroy();
  }

  /** `no replies` drops what the server sends, and `still` pauses both directions. */
  become(state: 'open' | 'no replies' | 'still'): void {
    if (this.isRestored) return;
    this.state = state;
    for (const socket of this.sockets)
      if (state === 'still') socket.pause();
      else socket.resume();
  }

  /** Ends all connections, and sends new ones to this node. */
  lead(to: 'primary' | 'standby'): void {
    if (this.isRestored) return;
    this.to = to;
    this.cut();
  }

  /** Ends all faults permanently: later calls of `cut`, `become` and `lead` do nothing. */
  restore(to: 'primary' | 'standby'): void {
    /** A connection that has lost a reply would wait for it forever. */
    if (this.state !== 'open' || this.to !== to) this.lead(to);
    this.become('open');
    this.isRestored = true;
  }

  /** Where new connections lead. */
  get leadsTo(): Address {
    return this[this.to] ?? this.primary;
  }

  close(): void {
    for (const socket of this.sockets) socket.destroy();
    this.server.close();
  }

  /** Called for each connection. The result is given every chunk, and passes it on by writing it to `into`. */
  protected relay(client: Socket): ChunkForwarder {
    return (bytes, into) => {
      if (into !== client || this.state !== 'no replies') into.write(bytes);
    };
  }

  protected join(client: Socket): void {
    const server = connect(this.leadsTo);
    const relay = this.relay(client);
    for (const [from, into] of [
      [client, server],
      [server, client],
    ] as const) {
      this.sockets.add(from);
      from.setNoDelay(true);
      from.on('data', (bytes: Buffer) => {
        this.carried += bytes.length;
        relay(bytes, into);
      });
      /** The other side learns of an error by the end of its connection. */
      from.on('error', () => {});
      from.on('close', () => {
        this.sockets.delete(from);
        /** Pending bytes are sent first, since a server says why it refuses and then closes. */
        into.destroySoon();
      });
      if (this.state === 'still') from.pause();
    }
  }
}
