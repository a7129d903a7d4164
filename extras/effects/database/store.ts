/**
 * `Store` is the base class of `Database` and `Redis`. It listens at a port of the harness, connects each of the program's connections to the real
 * server, and hands each statement to `passStatement`, which may inject a fault. A store belongs to one deployment (an installation of the program),
 * and serves one run after another. A subclass starts its server in `begin`, which `open` calls once, and there calls `listen` and fills `placeholderValues`.
 */
import { connect, type Socket } from 'node:net';
import type { InstalledService } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { DatabaseAccount, Statement } from '../../../conformance/harness/stores/engine.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import type { RelayAddress } from '../sandbox/topology.ts';
import type { NamedStatement, StoreContext } from './context.ts';
import { passStatement } from './statement-messages.ts';

/** A store or a broker, as one deployment has it. */
export interface InstalledServer {
  readonly service: InstalledService;
  /** Returns the value of a placeholder: the server's `url`, or a part of that such as `port`. */
  value(part: string): unknown;
  /** Notes its contents when the program is ready for the first time, since that may have added some. */
  keep(): Promise<void>;
  /** Puts those contents back. False if that cannot be done, for example while the program holds a lock. */
  restore(): Promise<boolean>;
  /** Whether a message waits for another one. */
  isBlocked(): Promise<boolean>;
  close(): Promise<void>;
  /** The server's processes, if it runs in the program's network and outlives the deployment. */
  readonly pids?: readonly number[];
}

export abstract class Store implements InstalledServer {
  readonly service: InstalledService;
  /** The run that it serves, or has served last. */
  protected currentRun: StoreContext | undefined;
  /** The values that `value` returns. */
  protected readonly placeholderValues = new Map<string, unknown>();
  /** Statements get only the faults that can make a difference. */
  private readonly isPruned: boolean;
  /** The socket to the server for each socket to the program. */
  private readonly sockets = new Map<Socket, Socket>();
  private opening: Promise<void> | undefined;
  private isListening = false;

  constructor(service: InstalledService, isPruned: boolean) {
    this.service = service;
    this.isPruned = isPruned;
  }

  abstract keep(): Promise<void>;
  abstract restore(): Promise<boolean>;
  abstract isBlocked(): Promise<boolean>;
  protected abstract begin(currentRun: StoreContext): Promise<void>;

  value(part: string): unknown {
    return this.placeholderValues.get(part);
  }

  /** Hands the store to a run, and starts it the first time. `missStore` prepares a warning for the case that no statement ever comes. */
  open(currentRun: StoreContext): Promise<void> {
    this.currentRun = currentRun;
    const { name, place } = this.service;
    this.opening ??= this.begin(currentRun).then(() => currentRun.lookups.missStore(place, name));
    return this.opening;
  }

  async close(): Promise<void> {
    /** The first run may be ended while the server starts. The search then ends the server. */
    if (this.isListening) await this.opening?.catch(() => {});
    this.currentRun?.site.topology.accept(this.service.name, undefined);
    this.hangUp();
  }

  /** Returns where the program reaches it. `near` leads to the program, and `far` to the server. */
  protected listen(
    { site: { topology } }: StoreContext,
    address: DatabaseAccount['address'],
    pass: (near: Socket, far: Socket) => Promise<void>,
  ): RelayAddress {
    this.isListening = true;
    topology.accept(this.service.name, (near) => {
      const far = connect(address);
      near.allowHalfOpen = true;
      this.sockets.set(near, far);
      for (const socket of [near, far]) {
        socket.setNoDelay().on('error', () => {});
        socket.on('close', () => near.destroyed && far.destroyed && this.sockets.delete(near));
      }
      const fail = (error: unknown) => {
        if (near.readable) this.reportUnreachable(error);
        this.hangUp([near]);
      };
      far.once('error', fail).once('connect', () => pass(near, far.off('error', fail)).catch(fail));
    });
    return topology.relayAddressOf(this.service.name);
  }

  /** Ends the run without a verdict, since the program is not to blame for an unreachable server. */
  protected reportUnreachable(error: unknown): void {
    this.currentRun?.refuse(
      new CouldNotRun('adapter', `the ${this.service.name} cannot be reached: ${Object(error).message}`),
    );
  }

  /**
   * Waits until the server has handled all that came on connections which the program has closed. With `before`, it waits only for the connections
   * older than that one.
   */
  protected async awaitClosedConnections(before?: Socket): Promise<void> {
    for (const [near, far] of [...this.sockets]) {
      if (near === before) return;
      if (!near.readable && !far.destroyed) await new Promise((done) => far.once('close', done));
    }
  }

  protected hangUp(all: Iterable<Socket> = this.sockets.keys()): void {
    for (const near of all) this.sockets.get(near.destroy())?.destroy();
  }

  /** Returns the statement's event, unless it is not recorded. `named` is called only if its name is needed. */
  protected async relayStatement(
    statement: Statement,
    near: Socket,
    named: (currentRun: StoreContext) => NamedStatement | Promise<NamedStatement>,
  ): Promise<CallEvent | undefined> {
    const { currentRun, service, isPruned } = this;
    if (currentRun === undefined) return void (await statement.send(true));
    return passStatement({ currentRun, service, isPruned, statement, near, hangUp: () => this.hangUp([near]) }, named);
  }
}
