/**
 * A port of the harness that leads to a store whose protocol it does not read. Each write of the client is one step. The bytes may hold
 * passwords and the vendor's data, so they reach no output. The relay does not keep the process alive.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { Relay } from '../../../../effects/database/relay.ts';
import type { TcpAddress } from '../../../../io/address.ts';
import { preciseTime, within } from '../../../../io/clock.ts';
import { Barrier } from '../../pause-points/barrier.ts';
import type { Traffic } from '../../pause-points/idle.ts';
import type { Step } from '../../pause-points/pause-points.ts';
import type { Fault } from '../../trial/history.ts';

export interface Write extends Step {
  readonly length: number;
  /** The client's own port. */
  readonly port: number;
  /** The keys and accounts of orders that can be read in the bytes. */
  readonly names: readonly string[];
}

/** Decides what a driver meets when it tries again after a fault. */
export interface Retries {
  /** Asked for each write that the barrier does not hold. */
  faultFor(write: Write): Fault | undefined;
  /** Asked for each new connection. */
  cutsConnection(): boolean;
}

interface Connection {
  /** The connection has carried the key or the account of an order. */
  carriesOrders: boolean;
  /** When the client last sent something to which nothing has come back yet. */
  askedAt?: number | undefined;
  /** While this is set, replies go here, and not to the client. */
  swallowReply?: () => void;
  hangUp(): void;
}

/** A write that has no reply after so long waits for a lock, or gets no reply at all. */
const REPLY_MS = 300;

export class WriteRelay implements Traffic {
  traffic = 0;
  readonly barrier = new Barrier<Write>();
  retries: Retries | undefined;
  /** The store has refused the latest connection. */
  isDown = false;
  private readonly listener = createServer({ allowHalfOpen: true }).unref();
  private readonly connections = new Set<Connection>();
  /** Until a name was seen, as is never the case under TLS, all connections count. */
  private canReadNames = false;
  /** The keys and accounts by which a connection is known to serve orders. */
  private namesOfOrders: () => readonly string[] = () => [];

  static async to(store: TcpAddress): Promise<WriteRelay> {
    const relay = new WriteRelay();
    relay.listener.on('connection', (near) => {
      if (relay.retries?.cutsConnection() === true) near.destroy();
      else relay.pass(near, connect(store));
    });
    relay.listener.listen(0, '127.0.0.1');
    await once(relay.listener, 'listening');
    return relay;
  }

  get port(): number {
    return (this.listener.address() as AddressInfo).port;
  }

  get isAwaitingReply(): boolean {
    return [...this.connections].some(({ askedAt = -Infinity }) => preciseTime() - askedAt < REPLY_MS);
  }

  /** The hooks of an earlier case may have been others, which did not hash or encrypt what they wrote. */
  beginCase(namesOfOrders: () => readonly string[]): void {
    this.namesOfOrders = namesOfOrders;
    this.canReadNames = [...this.connections].some(({ carriesOrders }) => carriesOrders);
    this.retries = undefined;
    this.isDown = false;
  }

  close(): void {
    this.listener.close();
    for (const connection of this.connections) connection.hangUp();
  }

  /** `near` leads to the hooks, and `far` to the store. */
  private pass(near: Socket, far: Socket): void {
    const hangUp = (): void => {
      near.destroy();
      far.destroy();
    };
    const connection: Connection = { carriesOrders: false, hangUp };
    const port = near.remotePort ?? 0;
    this.connections.add(connection);
    this.traffic++;
    for (const socket of [near, far]) socket.setNoDelay().unref().on('error', hangUp);
    far.on('close', () => this.connections.delete(connection));
    far.once('connect', () => {
      this.isDown = false;
    });
    far.once('error', ({ code }: NodeJS.ErrnoException) => {
      this.isDown ||= code === 'ECONNREFUSED';
    });
    const sockets = new Relay(near, far);
    near.on('data', (bytes: Buffer) => sockets.inTurn(bytes.length, () => this.deal(bytes, port, connection, sockets)));
    far.on('data', (bytes: Buffer) => {
      this.traffic++;
      connection.askedAt = undefined;
      if (connection.swallowReply === undefined) sockets.toProgram(bytes);
      else connection.swallowReply();
    });
  }

  private async deal(bytes: Buffer, port: number, connection: Connection, sockets: Relay): Promise<void> {
    this.traffic++;
    const names = this.namesOfOrders().filter((name) => bytes.includes(name));
    const write = { isWrite: true, continuesWrite: false, length: bytes.length, port, names };
    const fault = this.isStepOfCall(write, connection) ? await this.faultOf(write) : undefined;
    if (fault === undefined) {
      connection.askedAt = preciseTime();
      return sockets.toServer(bytes);
    }
    if (fault.effect === 'now') {
      const replied = new Promise<void>((resolve) => {
        connection.swallowReply = resolve;
      });
      sockets.toServer(bytes);
      await within(replied, 3 * REPLY_MS);
    }
    connection.hangUp();
  }

  private async faultOf(write: Write): Promise<Fault | undefined> {
    const held = this.barrier.pass(write);
    return held === undefined ? this.retries?.faultFor(write) : (await held)?.fault;
  }

  /** Logins and heartbeats would take the place of real writes, so a connection counts only once it has carried an order. */
  private isStepOfCall({ names }: Write, connection: Connection): boolean {
    connection.carriesOrders ||= names.length > 0;
    this.canReadNames ||= connection.carriesOrders;
    return connection.carriesOrders || !this.canReadNames;
  }
}
