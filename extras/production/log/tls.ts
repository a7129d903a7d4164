/**
 * Reads the TLS parameters of a store's URL, and turns them into options for Node's TLS. Every store takes the parameters and modes of libpq, and also the
 * names that other clients use.
 *
 * `refused(parameter, reason, remedy)` builds the result for a wrong parameter, and `parsed` that for valid ones.
 */
import { readFileSync } from 'node:fs';
import { isIP } from 'node:net';
import { type ConnectionOptions, checkServerIdentity, createSecureContext } from 'node:tls';
import { type Address, isBeyondLoopback, MISSING_TLS_OPTION } from '../../../conformance/io/address.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import type { Environment, StoreUrl, UrlDefaults } from './url.ts';

/** One way to connect. `require` encrypts and checks nothing; `verify-ca` checks the issuer, and `verify-full` the name too. */
type Transport = 'disable' | 'require' | 'verify-ca' | 'verify-full';

export interface TlsDefaults {
  /** These are tried in order if the URL says nothing of TLS. */
  readonly transports: readonly Transport[];
  /** The mode that the store's own clients use if a URL has a CA but no mode. The default is `verify-full`. */
  readonly withCa?: Transport;
}

export interface Tls {
  readonly mode: Exclude<Transport, 'disable'>;
  readonly ca?: string;
  readonly cert?: string;
  readonly key?: string;
  readonly passphrase?: string;
}

/** The spellings of each parameter, by libpq's name. Case, `-` and `_` do not count. */
const NAMES = {
  sslmode: ['sslmode', 'sslcertreqs', 'sslaccept', 'ssl', 'tls', 'usessl'],
  sslrootcert: ['sslrootcert', 'sslca', 'sslcacerts', 'cacert', 'tlsca'],
  sslcert: ['sslcert', 'sslcertfile', 'cert', 'tlscert'],
  sslkey: ['sslkey', 'sslkeyfile', 'key', 'tlskey'],
  sslpassword: ['sslpassword'],
} as const;

const MODES: readonly (readonly [RegExp, readonly Transport[]])[] = [
  [/^(disabled?|false|0)$/, ['disable']],
  [/^allow$/, ['disable', 'require']],
  [/^prefer(red)?$/, ['require', 'disable']],
  [/^(required?|noverify|skipverify|certnone|none|acceptinvalidcerts|\{"rejectunauthorized":false\})$/, ['require']],
  [/^verifyca$/, ['verify-ca']],
  [/^(verifyfull|verifyidentity|true|1|strict|certrequired|\{"rejectunauthorized":true\})$/, ['verify-full']],
];

const plain = (name: string): string => name.toLowerCase().replace(/[-_\s]/g, '');

export const isTlsParameter = (name: string): boolean =>
  Object.values<readonly string[]>(NAMES).some((names) => names.includes(plain(name)));

/** Returns the ways to connect, in the order in which they are tried. Null is without TLS. */
export function readTls(
  { isEncrypted, params }: StoreUrl,
  store: TlsDefaults & UrlDefaults,
  environment: Environment,
): Parsed<readonly (Tls | null)[]> {
  const given = new Map([...params].map(([name, value]) => [plain(name), value]));
  const parameter = (name: keyof typeof NAMES) =>
    NAMES[name].map((each) => given.get(each)).find(Boolean) ??
    (environment[store.variables?.[name] ?? ''] || undefined);

  const passphrase = parameter('sslpassword');
  const files: { ca?: string; cert?: string; key?: string; passphrase?: string } = passphrase ? { passphrase } : {};
  for (const [member, name] of [
    ['ca', 'sslrootcert'],
    ['cert', 'sslcert'],
    ['key', 'sslkey'],
  ] as const) {
    const path = parameter(name);
    if (path === undefined || path === 'system') continue;
    try {
      files[member] = readFileSync(path, 'utf8');
    } catch (error) {
      return refused(name, `its file cannot be read (${(error as NodeJS.ErrnoException).code})`, 'name a file in PEM');
    }
    if (!files[member].includes('-----BEGIN ')) return refused(name, 'its file is not in PEM', 'name a file in PEM');
  }
  /** One file may hold both the certificate and its key. */
  if (files.cert !== undefined) files.key ??= files.cert;
  try {
    createSecureContext(files);
  } catch (error) {
    return refused('sslkey', `it cannot be used with sslcert: ${(error as Error).message}`, KEY_REMEDY);
  }

  const mode = parameter('sslmode');
  /** For the Python client of Redis `required` checks the certificate. */
  const word = given.get('sslcertreqs') === 'required' ? 'certrequired' : plain(mode ?? '');
  const asked = MODES.find(([words]) => words.test(word))?.[1];
  if (mode !== undefined && asked === undefined)
    return refused('sslmode', 'there is no such mode', 'say disable, allow, prefer, require, verify-ca or verify-full');
  if (isEncrypted && asked?.includes('disable'))
    return refused('sslmode', 'it allows clear text, and the scheme asks for TLS', 'leave one of them out');
  const transports =
    asked ??
    (isEncrypted || parameter('sslrootcert') === 'system'
      ? ['verify-full' as const]
      : files.ca !== undefined
        ? [store.withCa ?? 'verify-full']
        : files.cert !== undefined
          ? [store.transports.find((each) => each !== 'disable') ?? 'verify-full']
          : store.transports);
  return parsed(
    transports.map((each) =>
      each === 'disable' ? null : { ...files, mode: each === 'require' && files.ca !== undefined ? 'verify-ca' : each },
    ),
  );
}

/** Like `readTls`, but a URL that leads to another machine must say whether to use TLS. */
export const readTlsExplicitIfRemote: typeof readTls = (url, store, environment) => {
  const transports = readTls(
    url,
    url.endpoints.some(isBeyondLoopback) ? { ...store, transports: [] } : store,
    environment,
  );
  return transports.ok && transports.value.length === 0
    ? refused('', MISSING_TLS_OPTION.reason, MISSING_TLS_OPTION.remedy)
    : transports;
};

const KEY_REMEDY = 'name the certificate with sslcert and its key with sslkey, and give sslpassword if the key has one';

export const hostOf = (at: Address): string => ('host' in at ? at.host : 'localhost');

/** The certificate is checked against the name of the real server, also if the connection goes through a proxy. */
export function tlsOptions({ mode, ...files }: Tls, server: () => Address): ConnectionOptions {
  return {
    ...files,
    rejectUnauthorized: mode !== 'require',
    get servername() {
      return isIP(hostOf(server())) === 0 ? hostOf(server()) : '';
    },
    checkServerIdentity: (_, cert) =>
      mode === 'verify-full' ? checkServerIdentity(hostOf(server()), cert) : undefined,
  };
}

export function tlsText(tls: Tls | null): string {
  if (tls === null) return 'not encrypted';
  const checked = { require: 'nothing', 'verify-ca': 'the issuer', 'verify-full': 'issuer and name' }[tls.mode];
  return `TLS, with ${checked} of the server's certificate checked`;
}

const REMEDIES: readonly (readonly [RegExp, string])[] = [
  [/self.signed|unable to (verify|get)/i, 'name the CA of the server with ?sslrootcert=FILE'],
  [/altnames|cert's (list|CN)/, 'name the server as its certificate does, or say ?sslmode=verify-ca'],
  [
    /certificate required|bad certificate|client certificate/i,
    'give a client certificate with ?sslcert=FILE&sslkey=FILE',
  ],
];

/** Returns what to do about an error that concerns a certificate, and undefined for any other. */
export const tlsRemedy = (message: string): string | undefined => REMEDIES.find(([about]) => about.test(message))?.[1];
