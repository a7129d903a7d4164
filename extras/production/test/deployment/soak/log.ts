/** The real log of a soak, behind links that can fail. */
import { etcdCluster, postgres } from '../fixtures.ts';
import { Link } from '../link.ts';
import type { Party } from '../party.ts';
import type { ProductionSite } from '../site.ts';
import type { EtcdCluster, Postgres } from '../stores.ts';

export const STORE_NAMES = ['SQLite', 'PostgreSQL', 'etcd'] as const;
export type StoreName = (typeof STORE_NAMES)[number];

export interface Log {
  /** As the parties are given it: through the links. */
  readonly url: string;
  readonly links: readonly Link[];
  readonly server?: Party;
  readonly database?: Postgres;
  readonly cluster?: EtcdCluster;
  /** Stops or continues all its processes. */
  setPaused(isPaused: boolean): void;
}

export async function logIn(store: StoreName, here: ProductionSite): Promise<Log> {
  const portOf = async (link: Link) => (await link.open()).port;
  if (store === 'SQLite') {
    const server = await here.logServer();
    const link = new Link(Number(new URL(server.url).port));
    const setPaused = (isPaused: boolean) => server.signal(isPaused ? 'SIGSTOP' : 'SIGCONT');
    return { server, setPaused, links: [link], url: `http://127.0.0.1:${await portOf(link)}` };
  }
  if (store === 'PostgreSQL') {
    const database = await postgres();
    const link = new Link(database.port);
    const setPaused = (isPaused: boolean) => database.setPaused(isPaused);
    return { database, setPaused, links: [link], url: database.urlOf('finality', await portOf(link)) };
  }
  const cluster = await etcdCluster();
  const links = cluster.nodes.map(({ port }) => new Link(port));
  const ports = await Promise.all(links.map(portOf));
  const setPaused = (isPaused: boolean) => cluster.setPaused(isPaused);
  return { cluster, setPaused, links, url: `etcd://${ports.map((port) => `127.0.0.1:${port}`).join()}` };
}
