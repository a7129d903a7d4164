/**
 * Chooses where each store comes from, by the option `database` or by a service of an effects file:
 *
 *     'postgres://…' or 'mysql://…'     the vendor's own SQL server
 *     'redis://…', 'mongodb://…', …     any other server of the vendor, whose protocol the harness does not read
 *     { kind: 'postgres', setup }       a server that the harness starts once for this process
 *     a service of a file               a fresh database or Redis for each case, unless the service names a "server"
 */

import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { type InstalledService, isDatabase } from '../../harness/effects-file/spec.ts';
import { type StartedDatabase, UNNAMED } from '../../harness/hooks-options.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { onStartedRedis, onVendorsStore, redisForEachCase } from './opaque/sources.ts';
import { copyForEachCase, kindOfUrl, onStartedServer, onVendorsServer } from './sql/sources.ts';
import type { StoreSource } from './store.ts';

const FIELDS = ['kind', 'setup'];
const FORMS =
  "give a URL with one host and a port, such as postgres://localhost:5432/shop or redis://localhost:6379, or { kind: 'postgres', setup } to have a server started";
const USUAL_PORTS: Readonly<Record<string, number>> = { 'redis:': 6379, 'rediss:': 6379, 'mongodb:': 27017 };

/** Returns the variable in which a process gets the URL of this store: CACHE_URL for `cache`, and DATABASE_URL for a store without a name. */
export const variableOfStore = (name: string): string => `${name === UNNAMED ? 'DATABASE' : name.toUpperCase()}_URL`;

/**
 * `title` names the URL in an error, since the URL itself may have a password. Statements that contain a string of `ignore` are no pause
 * points.
 */
function sqlAt(url: string, title: string, ignore?: string[]): Parsed<StoreSource> {
  const kind = kindOfUrl(url);
  if (kind === undefined)
    return refused(
      '',
      `${title} has no URL of PostgreSQL or MySQL`,
      'give one that begins with postgres:// or mysql://',
    );
  try {
    return parsed(onVendorsServer(url, title, { kind, ignore }));
  } catch (error) {
    const why = error instanceof CouldNotRun ? error.message : `${title} names a file that cannot be read`;
    return refused('', why, 'correct the URL, and percent-encode its password');
  }
}

function otherStoreAt(url: string, title: string): Parsed<StoreSource> {
  const { protocol = '', hostname = '', port = '' } = URL.canParse(url) ? new URL(url) : {};
  const portNumber = Number(port) || USUAL_PORTS[protocol];
  if (hostname === '' || hostname.includes(',') || portNumber === undefined)
    return refused(
      '',
      `${title} has no URL with one host and a port`,
      `${FORMS}. A file, as of SQLite, belongs in \`dataDir\``,
    );
  return parsed(onVendorsStore(url, { host: hostname.replace(/^\[|\]$/g, ''), port: portNumber }));
}

/** Checks one store of the option `database`, and returns its source. `name` is empty if the option has only that store. */
export function sourceOfOption(option: string | StartedDatabase, name: string, lane: number): Parsed<StoreSource> {
  const place = name === UNNAMED ? 'database' : `database.${name}`;
  const title = `\`${place}\``;
  if (typeof option === 'string')
    return kindOfUrl(option) === undefined ? otherStoreAt(option, title) : sqlAt(option, title);
  const { kind, setup = '' } = Object(option);
  const unknown = Object.keys(Object(option)).find((field) => !FIELDS.includes(field));
  if (unknown !== undefined) return refused('', `${title} has no field "${unknown}"`, FORMS);
  if (kind !== 'postgres' && kind !== 'mysql' && kind !== 'redis')
    return refused('', `\`${place}.kind\` is none of 'postgres', 'mysql' and 'redis'`, FORMS);
  if (typeof setup !== 'string' && typeof setup !== 'function')
    return refused('', `\`${place}.setup\` is neither a function nor a command`, 'give what makes your tables');
  return parsed(
    kind === 'redis' ? onStartedRedis(option.setup, name, lane) : onStartedServer(kind, option.setup, name, lane),
  );
}

/** Returns the source for a store of an effects file. With `"server": "env:NAME"`, that variable has the URL of the vendor's own server. */
export function sourceOfService(service: InstalledService): Parsed<StoreSource> {
  if (!isDatabase(service)) return parsed(redisForEachCase(service.password));
  const variable = service.server?.slice('env:'.length);
  return variable === undefined
    ? parsed(copyForEachCase(service))
    : sqlAt(process.env[variable] ?? '', variable, service.ignore);
}
