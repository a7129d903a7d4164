/**
 * Parses the URL of the user's own database server, such as `postgres://ann@db.example/shop?sslmode=prefer`, into the accounts with which the harness
 * connects. That example gives two accounts: one with TLS, and one without. The names of the parameters follow libpq and the drivers of MySQL.
 * `CouldNotRun('adapter', …)` blames the user's set-up.
 */
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import type { ConnectionOptions } from 'node:tls';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { isBeyondLoopback, MISSING_TLS_OPTION } from '../../io/address.ts';
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { DatabaseAccount, Engine } from './engine.ts';

export interface ServerUrl {
  /** The harness tries these in order. */
  readonly accounts: readonly DatabaseAccount[];
  readonly database: string | undefined;
  /** The names of the parameters that have no effect. */
  readonly unused: readonly string[];
}

/** Maps each value of `sslmode`, as libpq and MySQL spell it, to a list that says for each try whether it uses TLS. */
const MODES: readonly (readonly [RegExp, readonly boolean[]])[] = [
  [/^(disabled?|false|0)$/, [false]],
  [/^allow$/, [false, true]],
  [/^prefer(red)?$/, [true, false]],
  [/^(required?|no-verify|verify[-_](ca|full|identity)|true|1)$/, [true]],
];

/** Errors name the URL only by `variable`, since the URL may have a password. */
export function parseServerUrl(written: string, variable: string, engine: Engine): ServerUrl {
  /** libpq allows a user without a host. */
  const text = written.replace(/^([^/]*\/\/[^/?]*@)(?=[/?:]|$)/, '$1localhost');
  if (!URL.canParse(text)) throw new CouldNotRun('adapter', `${variable} has no URL of a database server`);
  const url = new URL(text);
  const parameters = new Map(new URLSearchParams(url.search.replaceAll('+', '%2B')));
  // Returns the first value that one of these parameters has, and removes them all, so that only the unused ones remain.
  const take = (...names: readonly string[]): string | undefined => {
    const value = names.map((name) => parameters.get(name)).find(Boolean);
    for (const name of names) parameters.delete(name);
    return value;
  };
  const host =
    take('socket', 'socketPath', 'unix_socket', 'host') ?? decodeUrlPart(url.hostname).replace(/^\[|\]$/g, '');
  const port = Number(take('port') ?? (url.port || engine.port));
  const address = host.startsWith('/') ? { path: engine.socketAt(host, port) } : { host, port };
  const login = {
    user: take('user') ?? decodeUrlPart(url.username),
    password: take('password') ?? decodeUrlPart(url.password),
  };
  const statedMode = take('sslmode', 'ssl-mode', 'sslMode', 'ssl');
  const mayHavePassword = login.password !== '' || engine.readsPasswordFromEnvironment === true;
  if (statedMode === undefined && mayHavePassword && isBeyondLoopback(address))
    throw new CouldNotRun(
      'adapter',
      `${variable} cannot be used: ${MISSING_TLS_OPTION.reason}; ${MISSING_TLS_OPTION.remedy}`,
    );
  const mode = (statedMode ?? 'disable').toLowerCase();
  const [, tries] = MODES.find(([words]) => words.test(mode)) ?? [];
  const known = 'disable, allow, prefer, require, verify-ca or verify-full';
  if (tries === undefined) throw new CouldNotRun('adapter', `the sslmode of ${variable} is unknown: write ${known}`);
  const files = [take('sslrootcert', 'ssl-ca'), take('sslcert', 'ssl-cert'), take('sslkey', 'ssl-key')];
  const tls = (): ConnectionOptions => {
    const [ca, cert, key] = files.map((file) => (file && file !== 'system' ? readFileSync(file, 'utf8') : undefined));
    // `verify-ca`, or any mode with a CA file, checks the certificate. Only the strictest modes also check the name of the host.
    const checksName = /full|identity|true|1/.test(mode);
    return {
      ...{ host, ca, cert, key, ...(isIP(host) === 0 && { servername: host }) },
      rejectUnauthorized: checksName || mode.startsWith('verify') || ca !== undefined,
      ...(!checksName && { checkServerIdentity: () => undefined }),
    };
  };
  /** The program's driver needs this parameter too, so it is not taken. */
  const key = parameters.get('allowPublicKeyRetrieval') === 'true' && { allowPublicKeyRetrieval: true };
  return {
    accounts: tries.map((isTls) => ({ address, ...login, ...key, ...(isTls && 'host' in address && { tls: tls() }) })),
    database: take('dbname') ?? (decodeUrlPart(url.pathname.slice(1)) || undefined),
    unused: [...parameters.keys()],
  };
}
