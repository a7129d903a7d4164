/**
 * Lies between a client library and its server, on a port of this machine. It knows no protocol, so it carries TLS too.
 * It is for tests only: any local user can come in through that port, and the server takes them for this process.
 */

import { connect, createServer, type Server, type Socket } from 'node:net';
import type { Address, TcpAddress } from '../../../conformance/io/address.ts';

export type Relay = (bytes: Buffer, into: Socket) => void;

export class TcpProxy {
  primary: Address;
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

  /** Where it listens. */
  open(): Promise<TcpAddress> {
    this.opening ??= new Promise((resolve, reject) => {
      this.server.once('error', reject).listen(0, '127.0.0.1', () => {
        const at = this.server.address();
        if (typeof at === 'object' && at !== null) resolve({ host: '127.0.0.1', port: at.port });
      });
    });
    return this.opening;
  }

  cut(): void {
    if (this.isRestored) return;
    for (const socket of this.sockets) socket.destroy();
  }

  become(state: 'open' | 'no replies' | 'still'): void {
    if (this.isRestored) return;
    this.state = state;
    for (const socket of this.sockets)
      if (state === 'still') socket.pause();
      else socket.resume();
  }

  lead(to: 'primary' | 'standby'): void {
    if (this.isRestored) return;
    this.to = to;
    this.cut();
  }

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
  protected relay(client: Socket): Relay {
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
      /** The other side is told by the end of its connection. */
      from.on('error', () => {});
      from.on('close', () => {
        this.sockets.delete(from);
        /** A server says why it refuses, and then closes. */
        into.destroySoon();
      });
      if (this.state === 'still') from.pause();
    }
  }
}
