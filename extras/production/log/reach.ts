/**
 * Reads the URL of a production log or journal, and connects to PostgreSQL for a journal. The URLs are those that the suite takes, but no proxy lies in
 * between, and a URL to another machine must say whether to use TLS (`readTlsExplicitIfRemote`).
 */
import type { Client } from 'pg';
import { Connector } from './connector.ts';
import { ETCD } from './etcd.ts';
import { configOf, POSTGRES, refuseStandby } from './postgres.ts';
import { closingOnError, type Store } from './store.ts';
import { readTlsExplicitIfRemote } from './tls.ts';
import { readUrl } from './url.ts';

/** Parses the URL and its TLS parameters, without connecting. `what` begins the message about a URL that cannot be read. */
function parseStoreUrl(store: Store, url: string, what: string) {
  const read = readUrl(url, store, process.env);
  const transports = read.ok ? readTlsExplicitIfRemote(read.value, store, process.env) : read;
  if (!transports.ok || !read.ok) {
    const [problem] = transports.ok ? [] : transports.problems;
    throw new Error(`${what}: ${problem?.reason}; ${problem?.remedy}`);
  }
  return { store, url: read.value, transports: transports.value };
}

export function parseLogUrl(url: string): ReturnType<typeof parseStoreUrl> {
  const store = [POSTGRES, ETCD].find(({ schemes }) => schemes.some((scheme) => url.startsWith(`${scheme}://`)));
  if (store === undefined) throw new Error('a decision log is postgres://…, etcd://HOST:PORT or sqlite:FILE');
  return parseStoreUrl(store, url, 'the URL of the decision log');
}

/** Opens one session, straight to the server. It is never replaced, and a statement that hangs fails after `timeoutMs`. */
export async function connectToPostgres(url: string, what: string, timeoutMs: number): Promise<Client> {
  const way = parseStoreUrl(POSTGRES, url, what);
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
