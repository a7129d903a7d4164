/**
 * Chooses where a store comes from, by what the user has said about it:
 *
 * | The description has                 | The store is                                                       |
 * | ----------------------------------- | ------------------------------------------------------------------ |
 * | a `url` with postgres:// or mysql:// | the vendor's own SQL server                                        |
 * | any other `url`, such as redis://   | a server of the vendor whose protocol the harness does not read    |
 * | no `url`                            | a server of that `kind`, which the harness starts for this process |
 * | no `url`, and `isFreshForEachCase`  | a new copy of the database, or a new Redis, for each case          |
 */

import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { onStartedRedis, onVendorsStore, redisForEachCase } from './opaque/sources.ts';
import { copyForEachCase, kindOfUrl, onStartedServer, onVendorsServer } from './sql/sources.ts';
import type { StoreDescription, StoreSource } from './store.ts';

export const HOW_TO_GIVE_STORE =
  "give a URL with one host and a port, such as postgres://localhost:5432/shop or redis://localhost:6379, or { kind: 'postgres', setup } to have a server started";
const USUAL_PORTS: Readonly<Record<string, number>> = { 'redis:': 6379, 'rediss:': 6379, 'mongodb:': 27017 };

function serverAt(url: string, { title, kind: statedKind, ignore }: StoreDescription): Parsed<StoreSource> {
  const kind = kindOfUrl(url);
  const mustBeSql = statedKind === 'postgres' || statedKind === 'mysql';
  if (kind === undefined && mustBeSql)
    return refused(
      '',
      `${title} has no URL of PostgreSQL or MySQL`,
      'give one that begins with postgres:// or mysql://',
    );
  if (kind === undefined) return otherServerAt(url, title);
  try {
    return parsed(onVendorsServer(url, title, { kind, ignore }));
  } catch (error) {
    const why = error instanceof CouldNotRun ? error.message : `${title} names a file that cannot be read`;
    return refused('', why, 'correct the URL, and percent-encode its password');
  }
}

function otherServerAt(url: string, title: string): Parsed<StoreSource> {
  const { protocol = '', hostname = '', port = '' } = URL.canParse(url) ? new URL(url) : {};
  const portNumber = Number(port) || USUAL_PORTS[protocol];
  const remedy = `${HOW_TO_GIVE_STORE}. A file, as of SQLite, belongs in \`dataDir\``;
  if (hostname === '' || hostname.includes(',') || portNumber === undefined)
    return refused('', `${title} has no URL with one host and a port`, remedy);
  const withoutBracketsOfIpv6 = hostname.replace(/^\[|\]$/g, '');
  return parsed(onVendorsStore(url, { host: withoutBracketsOfIpv6, port: portNumber }));
}

/** Starts nothing yet. Each lane gets its own server, if the harness starts the server. */
export function sourceOfStore(store: StoreDescription, lane: number): Parsed<StoreSource> {
  if (store.url !== undefined) return serverAt(store.url, store);
  const { name, kind, setup, ignore, password } = store;
  if (store.isFreshForEachCase)
    return parsed(kind === 'redis' ? redisForEachCase(password) : copyForEachCase({ kind, ignore }));
  return parsed(kind === 'redis' ? onStartedRedis(setup, name, lane) : onStartedServer(kind, setup, name, lane));
}
