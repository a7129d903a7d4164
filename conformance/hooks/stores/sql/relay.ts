/**
 * A loopback port of the harness that leads to a server of PostgreSQL or MySQL. A client connects to `urlOf('shop')`, and its statements go
 * to that server. With a `StatementWatch`, each statement can be paused or meet a fault on the way. The port does not keep the process alive.
 */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { DatabaseAccount, Engine, ProxiedConnection } from '../../../harness/stores/engine.ts';
import { withTlsIfNeeded } from '../../../harness/stores/relay.ts';
import type { StatementWatch } from './statement-watch.ts';

export interface Destination {
  /** Reads the wire protocol of PostgreSQL or of MySQL. */
  readonly engine: Engine;
  /** The address and the login of the server. */
  readonly account: DatabaseAccount;
  /** Maps the name of the database that a client asks for to the one that it gets. */
  readonly chooseDatabase: ProxiedConnection['chooseDatabase'];
  /** Present if the relay leads to a replica of that server, which has the same login. */
  readonly replica?: ReplicaOfRelay;
}

export interface ReplicaOfRelay {
  /** Starts the replica, unless it runs already. */
  account(): Promise<DatabaseAccount>;
  catchUp(): Promise<void>;
}

type ConnectionWatch = Pick<ProxiedConnection, 'onStatement' | 'loggedInAs'>;

/** `onStatement` gets each statement. This one sends it on, and lets the reply through. */
const UNWATCHED: ConnectionWatch = { onStatement: (statement) => statement.send(true) };

/** Lets the replica catch up before it gets a statement. The watch asks the primary about the ids of connections, so it gets an id that none has. */
const atReplica = ({ onStatement, loggedInAs }: ConnectionWatch, replica: ReplicaOfRelay): ConnectionWatch => ({
  loggedInAs: () => loggedInAs?.(0),
  onStatement: (statement) =>
    onStatement({ ...statement, send: (...options) => replica.catchUp().then(() => statement.send(...options)) }),
});

export class DatabaseRelay {
  private readonly listener = createServer({ allowHalfOpen: true }).unref();
  private readonly sockets = new Set<Socket>();
  private readonly destination: Destination;
  private readonly watch: StatementWatch | undefined;

  private constructor(destination: Destination, watch: StatementWatch | undefined) {
    this.destination = destination;
    this.watch = watch;
  }

  /**
   * A *watch* pauses statements and injects the faults. Without one, every statement passes at once, and is not even read if the engine can do without that.
   */
  static async open(destination: Destination, watch?: StatementWatch): Promise<DatabaseRelay> {
    const relay = new DatabaseRelay(destination, watch);
    relay.listener.on('connection', (near) => void relay.pass(near).catch(() => near.destroy())).listen(0, '127.0.0.1');
    await once(relay.listener, 'listening');
    return relay;
  }

  /** Returns the URL by which a client reaches this database through the relay. */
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

  /**
   * Connects one client to the server. `near` leads to the client, and `far` is the connection to the server, with TLS if the account needs
   * that.
   */
  private async pass(near: Socket): Promise<void> {
    const { engine, chooseDatabase, replica } = this.destination;
    this.keep(near);
    const account = (await replica?.account()) ?? this.destination.account;
    if (near.destroyed) return;
    const toServer = this.keep(connect(account.address));
    const hangUp = (): void => {
      near.destroy();
      toServer.destroy();
    };
    for (const socket of [near, toServer]) socket.on('error', hangUp);
    this.watch?.noteConnecting(toServer);
    await once(toServer, 'connect')
      .then(() => withTlsIfNeeded(engine, account, near, toServer))
      .then((far) => {
        const mayPassUnread = this.watch === undefined && replica === undefined && account.tls === undefined;
        if (mayPassUnread && engine.relayUnparsed !== undefined)
          return engine.relayUnparsed({ near, far, chooseDatabase });
        const watched = this.watch?.watchConnection(near, far, hangUp) ?? UNWATCHED;
        return engine.pass({ near, far, chooseDatabase, ...(replica ? atReplica(watched, replica) : watched) });
      })
      .catch(hangUp);
  }

  /** Notes a socket for `close`. */
  private keep(socket: Socket): Socket {
    this.sockets.add(socket);
    socket.on('error', () => {}).on('close', () => this.sockets.delete(socket));
    return socket.setNoDelay().unref();
  }
}
