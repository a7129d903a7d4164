/**
 * The base class of `Nats` and `RabbitMq`. It starts, restarts and ends the server, tracks the relayed connections (`wires`), and decides when the
 * broker can be reset for the next run. `keep` notes whether the started system has left the broker empty, `restore` removes the messages of a run, and
 * `clear` removes everything. `workspace` has the server's folder and processes.
 */
import type { Socket } from 'node:net';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { isError } from '../../../conformance/io/realms.ts';
import type { Broker, BrokerSetting } from './broker.ts';
import type { RelayedConnection, SocketsAndHandler } from './relayed-connection.ts';
import { BrokerWorkspace } from './workspace.ts';

/** Another process may take a free port before the server does. */
const PORT_TAKEN = /eaddrinuse|address already in use|failed to bind/i;
const MAX_STARTS = 3;

type AnyConnection = Pick<RelayedConnection<never>, keyof RelayedConnection<never>>;

export abstract class BrokerServer<Wire extends AnyConnection> implements Broker {
  abstract readonly timers: Broker['timers'];
  abstract readonly hasDeadLetterRoute: boolean;
  protected readonly setting: BrokerSetting;
  protected readonly workspace: BrokerWorkspace;
  protected readonly wires = new Set<Wire>();
  /** The port of the latest start. */
  private port: Promise<number> | undefined;
  private wasEmptyWhenKept: Promise<boolean> | undefined;

  constructor(setting: BrokerSetting) {
    this.setting = setting;
    this.workspace = new BrokerWorkspace(setting);
  }

  get pids(): readonly number[] {
    return this.workspace.pids;
  }

  async start(): Promise<void> {
    this.port ??= this.launchOnFreePort();
    await this.port;
  }

  async restart(): Promise<void> {
    const crashAndStart = async () => {
      const killed = this.workspace.killAll();
      this.severAll();
      await killed;
      return this.launchOnFreePort();
    };
    this.port = (this.port ?? Promise.resolve()).then(crashAndStart);
    await this.port;
  }

  async pass(near: Socket, deal: SocketsAndHandler['onBrokerMessage']): Promise<void> {
    near.on('error', () => {});
    const far = await this.connect().catch((error: unknown) => {
      near.destroy();
      throw error;
    });
    const wire = this.newWire({ near, far, onBrokerMessage: deal });
    this.wires.add(wire);
    await wire.closed;
    this.wires.delete(wire);
    if (wire.failure !== undefined) throw wire.failure;
  }

  async keep(): Promise<void> {
    this.wasEmptyWhenKept ??= this.isEmpty();
    await this.wasEmptyWhenKept;
  }

  async restore(): Promise<boolean> {
    if ((await this.wasEmptyWhenKept) !== true) return false;
    /** A connection that is being closed may still give messages back. */
    await Promise.all([...this.wires].filter(({ isBeingClosed: isLeaving }) => isLeaving).map(({ closed }) => closed));
    const areWiresIdle = () => [...this.wires].every(({ isIdle }) => isIdle);
    return areWiresIdle() && (await this.removeMessages()) && areWiresIdle();
  }

  async clear(): Promise<void> {
    this.wasEmptyWhenKept = undefined;
    if (this.port === undefined) return;
    for (const wire of this.wires) wire.cut();
    await Promise.all([...this.wires].map(({ closed }) => closed));
    await this.removeEverything();
  }

  abstract noticeJump(ms: number): void;

  async close(): Promise<void> {
    this.severAll();
    await this.workspace.close();
  }

  /** Starts the server with the data in its workspace, and resolves when it takes connections at this port. */
  protected abstract launch(port: number): Promise<void>;

  protected abstract newWire(ends: SocketsAndHandler): Wire;

  /** Whether it is certain that the broker has no message. */
  protected abstract isEmpty(): Promise<boolean>;

  /** Removes all messages. Returns false if some may be left. */
  protected abstract removeMessages(): Promise<boolean>;

  protected abstract removeEverything(): Promise<void>;

  /** Waits for a start that is under way, also for one that begins while it connects. */
  protected async connect(): Promise<Socket> {
    for (;;) {
      this.port ??= this.launchOnFreePort();
      const { port } = this;
      const socket = await this.setting.network.connect(await port).catch((error: Error) => error);
      const hasRestarted = port !== this.port;
      if (isError(socket)) {
        if (!hasRestarted) throw new CouldNotRun('harness', `the broker takes no connection: ${socket.message}`);
      } else if (hasRestarted) socket.destroy();
      else return socket.on('error', () => {});
    }
  }

  private severAll(): void {
    for (const wire of this.wires) wire.destroyBothSides();
  }

  private async launchOnFreePort(): Promise<number> {
    for (let starts = 1; ; starts++) {
      try {
        const port = await this.workspace.freePort();
        await this.launch(port);
        return port;
      } catch (error) {
        await this.workspace.killAll();
        if (starts === MAX_STARTS || !PORT_TAKEN.test(String(error))) throw error;
      }
    }
  }
}
