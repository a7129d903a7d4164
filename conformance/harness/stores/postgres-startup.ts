/**
 * The start of a PostgreSQL connection. Before the login a message has no type: it has a length (4 bytes) and a code (4 bytes),
 * which asks for encryption, cancels a statement, or is the protocol's version in a StartupMessage.
 */
import type { Socket } from 'node:net';
import type { ProxiedConnection, UnparsedConnection } from './engine.ts';
import { BODY_AT, framed, SERVER } from './postgres-messages.ts';
import { nextBytes } from './relay.ts';

const [SSL_REQUEST, GSS_REQUEST] = [80877103, 80877104];
export const CANCEL_REQUEST = 80877102;
export const UNTYPED_HEADER_BYTES = 8;
/** The server refuses a longer first message. */
const MAX_STARTUP_BYTES = 10_000;

/** The proxy refuses each request for encryption, since it must read the program's messages. */
export const asksForEncryption = (code: number): boolean => code === SSL_REQUEST || code === GSS_REQUEST;
export const NO_ENCRYPTION = 'N';

export const untypedSizeOf = (bytes: Buffer): number | undefined =>
  bytes.length < 4 ? undefined : bytes.readInt32BE(0);

export const codeOf = (untyped: Buffer): number => (untyped.length < UNTYPED_HEADER_BYTES ? 0 : untyped.readInt32BE(4));

export async function askForTls(_near: Socket, far: Socket): Promise<void> {
  far.write(framed('', Buffer.from(SSL_REQUEST.toString(16).padStart(8, '0'), 'hex')));
  if (String(await nextBytes(far, 1)) !== 'S') throw new Error('the server has no TLS');
}

/** Removes the one method of authentication that needs TLS from the server's offer, since the program has no TLS. */
export const withoutChannelBinding = (offer: Buffer): Buffer =>
  framed(
    SERVER.authentication,
    Buffer.from(offer.toString('latin1', BODY_AT).replace('SCRAM-SHA-256-PLUS\0', ''), 'latin1'),
  );

/** The program's StartupMessage, with the database that `chooseDatabase` chooses. Its body is `name\0value\0name\0value\0\0`. */
export function rewriteStartup(
  startup: Buffer,
  { chooseDatabase, guard, user }: Pick<ProxiedConnection, 'chooseDatabase' | 'guard' | 'user'>,
): Buffer {
  const strings = startup.toString('utf8', UNTYPED_HEADER_BYTES, startup.length - 2).split('\0');
  const parameter = (name: string) => strings.findLast((_, index) => index % 2 === 1 && strings[index - 1] === name);
  guard?.loggedIn(parameter('user') ?? '');
  const database = chooseDatabase(parameter('database') ?? parameter('user') ?? '');
  const replaced = { database, ...(user && { user }) };
  const nameOfPairAt = (index: number) => strings[index - (index % 2)] ?? '';
  const others = strings.filter((_, index) => !Object.hasOwn(replaced, nameOfPairAt(index)));
  const parameters = Buffer.from(`${[...others, ...Object.entries(replaced).flat()].join('\0')}\0\0`);
  const version = startup.subarray(4, UNTYPED_HEADER_BYTES);
  return framed('', Buffer.concat([version, parameters]));
}

async function nextUntypedMessage(near: Socket): Promise<Buffer> {
  const header = await nextBytes(near, UNTYPED_HEADER_BYTES);
  const restSize = header.readInt32BE(0) - header.length;
  if (restSize > MAX_STARTUP_BYTES) throw new Error('the program does not speak the protocol of PostgreSQL');
  return restSize > 0 ? Buffer.concat([header, await nextBytes(near, restSize)]) : header;
}

/** Reads only the program's first message, which names the database. All further bytes pass as they come. */
export async function passPostgresUnparsed(connection: UnparsedConnection): Promise<void> {
  const { near, far } = connection;
  far.on('close', () => near.destroySoon());
  let first = await nextUntypedMessage(near);
  while (asksForEncryption(codeOf(first))) {
    near.write(NO_ENCRYPTION);
    first = await nextUntypedMessage(near);
  }
  far.write(codeOf(first) === CANCEL_REQUEST ? first : rewriteStartup(first, connection));
  near.on('close', () => far.end()).pipe(far);
  far.pipe(near);
}
