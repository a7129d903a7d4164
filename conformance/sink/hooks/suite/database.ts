/** The database of one rig: a copy of what the file's `setup` has made, behind a port of the harness. */
import { once } from 'node:events';
import { type AddressInfo, connect, createServer, type Socket } from 'node:net';
import type { Account, Link } from '../../../../effects/database/engine.ts';
import type { DatabaseServer } from '../../../../effects/database/server.ts';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { asText, filledText, type Values } from '../../../../io/values.ts';
import { StatementWatch } from './statement-watch.ts';

export class HooksDatabase {
  readonly statements: StatementWatch;
  private readonly server: DatabaseServer;
  private readonly listener = createServer({ allowHalfOpen: true }).unref();
  private readonly sockets = new Set<Socket>();
  /** The database that new connections lead to: the template during its setup, and then the copy. */
  private name = '';
  private copy: string | undefined;
  private link: Promise<Link> | undefined;

  /** `dataDir` is that of the hooks. */
  constructor(server: DatabaseServer, dataDir: string) {
    this.server = server;
    this.statements = new StatementWatch(server.written, dataDir, () => this.isBlocked());
  }

  /** Makes the copy, and returns its URL. Only the first database of a server calls `setUp`, with the URL of the template. */
  async open(setUp: (url: string) => Promise<void>): Promise<string> {
    const account = await this.server.account();
    this.listener.on('connection', (near) => this.pass(near, account)).listen(0, '127.0.0.1');
    await once(this.listener, 'listening');
    this.copy = await this.server.copyOfFirst(async (template) => {
      await setUp(this.leadTo(template, account));
      this.hangUp();
    });
    return this.leadTo(this.copy, account);
  }

  /** The rows of a query of the file. */
  async rows(sql: string, values: Values): Promise<readonly unknown[]> {
    const escaped: Values = (name) => {
      const text = asText(values(name));
      return text && this.server.engine.escaped(text);
    };
    const link = await this.linked();
    return link.rows(filledText(sql, escaped)).catch((error: Error) => {
      throw new CouldNotRun('adapter', `the query "${sql}" failed: ${error.message}`);
    });
  }

  async close(): Promise<void> {
    this.listener.close();
    this.hangUp();
    await this.link?.then((link) => link.close()).catch(() => {});
    if (this.copy !== undefined) await this.server.drop(this.copy);
  }

  /** Returns the URL. */
  private leadTo(name: string, { user, password }: Account): string {
    this.name = name;
    const { port } = this.listener.address() as AddressInfo;
    const login = [user, password].map(encodeURIComponent).join(':');
    return `${this.server.engine.scheme}://${login}@127.0.0.1:${port}/${name}`;
  }

  private linked(): Promise<Link> {
    this.link ??= this.server.account().then((account) => this.server.engine.connect(account, this.name));
    return this.link;
  }

  private async isBlocked(): Promise<boolean> {
    return this.server.engine.isBlocked(await this.linked(), this.name).catch(() => false);
  }

  /** `near` leads to the hooks, and `far` to the server. */
  private pass(near: Socket, { address }: Account): void {
    const far = connect(address);
    const hangUp = (): void => {
      near.destroy();
      far.destroy();
    };
    for (const socket of [near, far]) {
      this.sockets.add(socket);
      socket.setNoDelay().on('close', () => this.sockets.delete(socket));
      socket.on('error', hangUp);
    }
    const deal = this.statements.dealerFor(hangUp);
    far.once('connect', () => this.server.engine.pass({ near, far, enter: () => this.name, deal }));
  }

  private hangUp(): void {
    for (const socket of this.sockets) socket.destroy();
  }
}
