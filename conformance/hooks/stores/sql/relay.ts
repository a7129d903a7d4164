/** A port of the harness that leads to a database server. It does not keep the process alive. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Account, Engine, Passage } from '../../../harness/stores/engine.ts';
import { secured } from '../../../harness/stores/relay.ts';
import type { StatementWatch } from './statement-watch.ts';

export interface Destination {
  readonly engine: Engine;
  readonly account: Account;
  readonly enter: Passage['enter'];
}

const UNWATCHED: Pick<Passage, 'deal'> = { deal: (statement) => statement.send(true) };

export class DatabaseRelay {
  private readonly listener = createServer({ allowHalfOpen: true }).unref();
  private readonly sockets = new Set<Socket>();
  private readonly destination: Destination;
  private readonly watch: StatementWatch | undefined;

  private constructor(destination: Destination, watch: StatementWatch | undefined) {
    this.destination = destination;
    this.watch = watch;
  }

  /** Without a watch, every statement passes at once. */
  static async open(destination: Destination, watch?: StatementWatch): Promise<DatabaseRelay> {
    const relay = new DatabaseRelay(destination, watch);
    relay.listener.on('connection', (near) => relay.pass(near)).listen(0, '127.0.0.1');
    await once(relay.listener, 'listening');
    return relay;
  }

  urlOf(database: string, scheme = this.destination.engine.scheme): string {
    const { user, password } = this.destination.account;
    const { port } = this.listener.address() as AddressInfo;
    const login = (password === '' ? [user] : [user, password]).map(encodeURIComponent).join(':');
    return `${scheme}://${login && `${login}@`}127.0.0.1:${port}/${encodeURIComponent(database)}`;
  }

  close(): void {
    this.listener.close();
    for (const socket of this.sockets) socket.destroy();
  }

  /** `near` leads to the hooks, and `plain` to the server. */
  private pass(near: Socket): void {
    const { engine, account, enter } = this.destination;
    const plain = connect(account.address);
    const hangUp = (): void => {
      near.destroy();
      plain.destroy();
    };
    for (const socket of [near, plain]) {
      this.sockets.add(socket);
      socket.setNoDelay().unref();
      socket.on('error', hangUp).on('close', () => this.sockets.delete(socket));
    }
    this.watch?.noteConnecting(plain);
    once(plain, 'connect')
      .then(() => secured(engine, account, near, plain))
      .then((far) => engine.pass({ near, far, enter, ...(this.watch?.follow(near, far, hangUp) ?? UNWATCHED) }))
      .catch(hangUp);
  }
}
