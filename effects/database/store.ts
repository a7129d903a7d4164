/** What a database and Redis have in common: a port of the harness, through which each statement of the program passes. */
import { type AddressInfo, connect, type Server, type Socket } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { STORES } from '../file/flow-schema.ts';
import type { CallEvent } from '../history/events.ts';
import type { Site } from '../sandbox/site.ts';
import type { Account, Statement } from './engine.ts';
import type { Host, Named } from './host.ts';
import { passStatement } from './statement-messages.ts';

export abstract class Store {
  /** Its member in the file, which also begins its placeholders and is its name in a report. */
  abstract readonly member: (typeof STORES)[number];
  /** The run that it serves, or has served last. */
  protected host: Host | undefined;
  protected readonly parts = new Map<string, unknown>();
  /** Statements get only the faults that can make a difference. */
  private readonly isPruned: boolean;
  /** The socket to the server for each socket to the program. */
  private readonly sockets = new Map<Socket, Socket>();
  private opening: Promise<void> | undefined;
  private listener: Server | undefined;

  constructor(isPruned: boolean) {
    this.isPruned = isPruned;
  }

  /** Notes its contents when the program is ready for the first time, since that may have added some. */
  abstract keep(): Promise<void>;
  /** Puts those contents back. False if that cannot be done, for example while the program holds a lock. */
  abstract restore(): Promise<boolean>;
  /** Whether a statement waits for another one. */
  abstract isBlocked(): Promise<boolean>;
  protected abstract begin(host: Host): Promise<void>;

  /** Its URL or a part of that, by a placeholder such as `database.port`. */
  value(name: string): unknown {
    return this.parts.get(name.slice(this.member.length + 1));
  }

  open(host: Host): Promise<void> {
    this.host = host;
    this.opening ??= this.begin(host).then(() =>
      host.lookups.miss(
        [this.member],
        `the program neither read nor wrote this ${this.member} while it was tested`,
        true,
      ),
    );
    return this.opening;
  }

  async close(): Promise<void> {
    /** The first run may be ended while the server starts. The search then ends the server. */
    if (this.listener !== undefined) await this.opening?.catch(() => {});
    this.listener?.close();
    this.hangUp();
  }

  /** Returns the port. `near` leads to the program, and `far` to the server. */
  protected async listen(site: Site, address: Account['address'], pass: (near: Socket, far: Socket) => Promise<void>) {
    this.listener = (await site.network.listen(0)).unref().on('connection', (near) => {
      const far = connect(address);
      near.allowHalfOpen = true;
      this.sockets.set(near, far);
      for (const socket of [near, far]) {
        socket.setNoDelay().on('error', () => {});
        socket.on('close', () => near.destroyed && far.destroyed && this.sockets.delete(near));
      }
      const fail = (error: unknown) => {
        if (near.readable) this.unreachable(error);
        this.hangUp([near]);
      };
      far.once('error', fail).once('connect', () => pass(near, far.off('error', fail)).catch(fail));
    });
    return (this.listener.address() as AddressInfo).port;
  }

  /** The program is not to blame for what follows. */
  protected unreachable(error: unknown): void {
    this.host?.refuse(new CouldNotRun('adapter', `the ${this.member} cannot be reached: ${Object(error).message}`));
  }

  /** Waits until the server has dealt with all that came on connections which the program has closed, of those `before` one. */
  protected async drained(before?: Socket): Promise<void> {
    for (const [near, far] of [...this.sockets]) {
      if (near === before) return;
      if (!near.readable && !far.destroyed) await new Promise((done) => far.once('close', done));
    }
  }

  protected hangUp(all: Iterable<Socket> = this.sockets.keys()): void {
    for (const near of all) this.sockets.get(near.destroy())?.destroy();
  }

  /** Returns the statement's event, unless it is not recorded. `named` is called only if its name is needed. */
  protected async deal(
    statement: Statement,
    near: Socket,
    named: (host: Host) => Named | Promise<Named>,
  ): Promise<CallEvent | undefined> {
    const { host, member, isPruned } = this;
    if (host === undefined) return void (await statement.send(true));
    return passStatement({ host, member, isPruned, statement, near, hangUp: () => this.hangUp([near]) }, named);
  }
}
