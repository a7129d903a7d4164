/**
 * A port of the harness that leads to a store whose protocol it does not read. Each write of the client is one step. The bytes may hold
 * passwords and the vendor's data, so they reach no output. The relay does not keep the process alive.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import { Relay } from '../../../harness/stores/relay.ts';
import type { TcpAddress } from '../../../io/address.ts';
import { preciseTime, within } from '../../../io/clock.ts';
import { Barrier } from '../../pause-points/barrier.ts';
import type { Traffic } from '../../pause-points/idle.ts';
import type { Step } from '../../pause-points/pause-points.ts';
import type { Fault } from '../../record/history.ts';

export interface Write extends Step {
  readonly length: number;
  /** The client's own port. */
  readonly port: number;
  /** The keys and accounts of orders that can be read in the bytes. */
  readonly names: readonly string[];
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
  /** Asked for each write that the barrier does not hold. */
  faultFor: ((write: Write) => Fault | undefined) | undefined;
  port = 0;
  /** Why the port could not be opened again after an outage. */
  error: Error | undefined;
  /** The store has refused the latest connection. */
  isDown = false;
  /** The harness starts the server again if it ends, so a refused connection is only passed on. */
  mayBeDown = false;
  private readonly listener = createServer({ allowHalfOpen: true }).unref();
  private readonly connections = new Set<Connection>();
  private isInOutage = false;
  /** Until a name was seen, as is never the case under TLS, all connections count. */
  private canReadNames = false;
  /** The keys and accounts by which a connection is known to serve orders. */
  private namesOfOrders: () => readonly string[] = () => [];

  static async to(store: TcpAddress): Promise<WriteRelay> {
    const relay: WriteRelay = await WriteRelay.listening((near) => relay.pass(near, connect(store)));
    return relay;
  }

  /** `accept` gets each connection, and may give it to `pass`. */
  static async listening(accept: (near: Socket) => void): Promise<WriteRelay> {
    const relay = new WriteRelay();
    relay.listener.on('connection', accept).listen(0, '127.0.0.1');
    await once(relay.listener, 'listening');
    relay.port = (relay.listener.address() as AddressInfo).port;
    relay.listener.on('error', (error) => {
      relay.error = error;
    });
    return relay;
  }

  get isAwaitingReply(): boolean {
    return [...this.connections].some(({ askedAt = -Infinity }) => preciseTime() - askedAt < REPLY_MS);
  }

  /** The hooks of an earlier case may have been others, which did not hash or encrypt what they wrote. */
  beginCase(namesOfOrders: () => readonly string[]): void {
    this.namesOfOrders = namesOfOrders;
    this.canReadNames = [...this.connections].some(({ carriesOrders }) => carriesOrders);
    this.faultFor = undefined;
    this.endOutage();
    this.isDown = false;
  }

  /** Refuses new connections. To accept and cut them is not enough, since a driver then keeps its open commands for the next connection. */
  beginOutage(): void {
    this.isInOutage = true;
    this.listener.close();
  }

  endOutage(): void {
    if (this.isInOutage) this.listener.listen(this.port, '127.0.0.1');
    this.isInOutage = false;
  }

  close(): void {
    this.isInOutage = false;
    this.listener.close();
    for (const connection of this.connections) connection.hangUp();
  }

  /** `near` leads to the hooks, and `far` to the store. */
  pass(near: Socket, far: Socket): void {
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
      this.isDown ||= code === 'ECONNREFUSED' && !this.mayBeDown;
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
    return held === undefined ? this.faultFor?.(write) : (await held)?.fault;
  }

  /** Logins and heartbeats would take the place of real writes, so a connection counts only once it has carried an order. */
  private isStepOfCall({ names }: Write, connection: Connection): boolean {
    connection.carriesOrders ||= names.length > 0;
    this.canReadNames ||= connection.carriesOrders;
    return connection.carriesOrders || !this.canReadNames;
  }
}
