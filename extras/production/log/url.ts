/**
 * Parses the URL of a store, in the spellings that its own clients accept: several hosts, Unix sockets, and parts in the query or the environment. An example
 * is `postgres://user@a:5432,b:5433/db?sslmode=require`. No error message quotes a part of the URL, which may be a password.
 *
 * `refused(where, reason, remedy)` builds the result for a wrong URL, and `parsed` that for a valid one.
 */

import type { Address } from '../../../conformance/io/address.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { decodeUrlPart } from '../../../model/lenient.ts';

export type Environment = Readonly<Record<string, string | undefined>>;

export interface UrlDefaults {
  readonly port: number;
  /** Maps a parameter to the environment variable that stands in for it. */
  readonly variables?: Readonly<Record<string, string>>;
  /** These hosts are tried if the URL names none. */
  readonly hosts?: readonly string[];
  /** Returns the socket for a host that is a path. By default it is that path itself. */
  readonly socketIn?: (folder: string, port: number) => string;
}

export interface StoreUrl {
  /** The scheme asks for TLS, as `rediss` does. */
  readonly isEncrypted: boolean;
  /** The addresses, in the order in which they are tried. */
  readonly endpoints: readonly [Address, ...Address[]];
  readonly user: string;
  readonly password: string;
  readonly database: string;
  /** The parameters of the query, without those that stand for one of the fields above. */
  readonly params: ReadonlyMap<string, string>;
}

/** The groups are scheme, login, hosts, path, query and fragment. */
const PARTS = /^(?:([a-z][a-z\d+]*):\/\/)?(?:([^/?#]*)@)?([^/?#]*)([^?#]*)(?:\?([^#]*))?(#.*)?$/is;
/** `https://a:2379,https://b:2379` names two endpoints. */
const FURTHER_URL = /\/?,\s*[a-z]+:\/\/(?:[^/?#,]*@)?/gi;
const HOST_AND_PORT = /^(?:\[([^\]]+)\]|([^:]*))(?::(.*))?$/s;
/** A scheme asks for TLS if it has `tls` or `ssl`, or an `s` appended to its plain form. */
const ENCRYPTED = /tls|ssl|^(?!postgres$|redis$|nats$).*s$/i;

export function readUrl(text: string, defaults: UrlDefaults, environment: Environment): Parsed<StoreUrl> {
  const [base = '', ...query] = text.split('?');
  const joined = [base.replace(FURTHER_URL, ','), ...query].join('?');
  const [, scheme = '', login, authority = '', path = '', search = '', fragment = ''] = PARTS.exec(joined) ?? [];
  const params = new Map(new URLSearchParams(search));
  const isSocket = /unix|socket/i.test(scheme);
  if ([isSocket ? '' : path, fragment, ...params.keys()].some((part) => part.includes('@'))) return cutPassword();
  const take = (...names: readonly string[]) => {
    const value = names.map((name) => params.get(name)).find((each) => each !== undefined && each !== '');
    for (const name of names) params.delete(name);
    return value;
  };

  const named = authority.split(',').map((each) => HOST_AND_PORT.exec(each.trim()) ?? []);
  const hostsNamed =
    authority === '' || /^:/.test(authority) ? undefined : named.map(([, v6, host]) => decodeUrlPart(v6 ?? host));
  const fromEnvironment = (name: string) => environment[defaults.variables?.[name] ?? ''] || undefined;
  const socket = take('socket', 'socketPath', 'unix_socket', 'path') ?? (isSocket ? decodeUrlPart(path) : undefined);
  const hostsInQuery = socket === undefined ? take('host')?.split(',') : [socket];
  const hosts = hostsInQuery ?? hostsNamed ?? fromEnvironment('host')?.split(',') ?? defaults.hosts ?? [];
  const ports =
    take('port')?.split(',') ??
    (named.some(([, , , port]) => port) ? named.map(([, , , port]) => port) : fromEnvironment('port')?.split(','));
  const numbers = hosts.map((_, index) => Number(ports?.[ports.length === 1 ? 0 : index] || defaults.port));
  if (numbers.some((port) => !Number.isInteger(port) || port < 1 || port > 65_535))
    return refused('', 'a port is no number from 1 to 65535', `write HOST:PORT; ${ESCAPES}`);
  const [first, ...others] = hosts.map((host, index): Address => {
    const port = numbers[index] ?? defaults.port;
    return /^\.{0,2}\//.test(host) ? { path: defaults.socketIn?.(host, port) ?? host } : { host, port };
  });
  if (first === undefined || hosts.includes('')) return refused('', 'it names no server', 'write HOST:PORT after //');

  const [user, ...password] = (login ?? '').split(':');
  const read = {
    user: take('user', 'username') ?? decodeUrlPart(user),
    password: take('password') ?? decodeUrlPart(password.join(':')),
    database: take('dbname', 'database', 'db') ?? (isSocket ? '' : decodeUrlPart(path.slice(1))),
  };
  return parsed({ isEncrypted: ENCRYPTED.test(scheme), endpoints: [first, ...others], ...read, params });
}

const ESCAPES = 'write / ? # @ and % in a password as %2F %3F %23 %40 %25';
/** An `@` after the host means that an unescaped character of the password has ended the login early. */
const cutPassword = (): Parsed<never> => refused('', 'this URL cannot be read', ESCAPES);
