/** How a running system gets to a store: by the same URLs as the suite, and with nothing in between. */
import type { Client } from 'pg';
import { Connector } from './connector.ts';
import { ETCD } from './etcd.ts';
import { configOf, POSTGRES, refuseStandby } from './postgres.ts';
import { closingOnError, type Store } from './store.ts';
import { readStatedTls } from './tls.ts';
import { readUrl } from './url.ts';

/** It connects to nothing yet. `what` begins the message about a URL that cannot be read. */
function wayTo(store: Store, url: string, what: string) {
  const read = readUrl(url, store, process.env);
  const transports = read.ok ? readStatedTls(read.value, store, process.env) : read;
  if (!transports.ok || !read.ok) {
    const [problem] = transports.ok ? [] : transports.problems;
    throw new Error(`${what}: ${problem?.reason}; ${problem?.remedy}`);
  }
  return { store, url: read.value, transports: transports.value };
}

export function wayToLog(url: string): ReturnType<typeof wayTo> {
  const store = [POSTGRES, ETCD].find(({ schemes }) => schemes.some((scheme) => url.startsWith(`${scheme}://`)));
  if (store === undefined) throw new Error('a decision log is postgres://…, etcd://HOST:PORT or sqlite:FILE');
  return wayTo(store, url, 'the URL of the decision log');
}

/** One session, straight to the server. It is never replaced, and a statement that hangs fails after `timeoutMs`. */
export async function connectToPostgres(url: string, what: string, timeoutMs: number): Promise<Client> {
  const way = wayTo(POSTGRES, url, what);
  const { default: pg } = await import('pg');
  return new Connector(way.url, way.transports).connect(async (connection) => {
    const { stream: _, ...config } = configOf(connection);
    const client = new pg.Client({ ...config, keepAlive: true, query_timeout: timeoutMs }).on('error', () => {});
    await closingOnError(
      () => client.end(),
      () => client.connect().then(() => refuseStandby(client)),
    );
    return client;
  });
}
