/**
 * Rewrites the handshake of a MySQL connection, so that the program lands in its copy and its statements stay readable.
 * The payloads, with their sizes in bytes:
 *
 *   greeting (server)     version\0, connection id (4), salt (8), filler (1), low capabilities (2), collation (1),
 *                         status (2), high capabilities (2), length of the salt (1), filler (6), MariaDB's capabilities (4), …
 *   login (program)       capabilities (4), fixed fields (28), user\0, password hash (with its length), [database\0], [plugin\0], …
 *   change of the user    user\0, password hash (with its length), database\0, …
 */
import type { Socket } from 'node:net';
import type { ProxiedConnection } from './engine.ts';
import {
  afterInteger,
  afterString,
  BODY_AT,
  integerAt,
  PAYLOAD_AT,
  packet,
  RESPONSE,
  stringAt,
  typeOf,
} from './mysql-packets.ts';
import { nextBytes } from './relay.ts';

/** These flags are in the low 16 bits of the capabilities. */
const [WITH_DATABASE, COMPRESSION, TLS] = [0x0008, 0x0020, 0x0800];
/** These flags are in the high 16 bits. */
const [NAMES_PLUGIN, ZSTD, QUERY_ATTRIBUTES] = [0x0008, 0x0400, 0x0800];
/** With these capabilities the proxy could not read the statements. */
const [UNREADABLE_LOW, UNREADABLE_HIGH] = [COMPRESSION | TLS, ZSTD | QUERY_ATTRIBUTES];

/** With this capability of MariaDB, the result of a prepared statement would lack the names and the types of its columns. */
const CACHES_COLUMNS = 0x10;

/** Offsets in a login, which has no type: its body begins with the capabilities. */
const [FIXED_FIELDS_AT, USER_AT] = [BODY_AT + 4, BODY_AT + 32];

export const userOfLogin = (login: Buffer): string => stringAt(login, USER_AT);

/** The server's id of each connection whose login has not succeeded yet, by the program's socket. */
const pendingConnectionIds = new WeakMap<Socket, number>();

/** Notes the id of the connection, and returns the greeting without the unreadable capabilities. It changes `greeting`. */
export function acceptGreeting(near: Socket, greeting: Buffer): Buffer {
  if (typeOf(greeting) === RESPONSE.error) return greeting;
  const idAt = afterString(greeting, PAYLOAD_AT);
  if (greeting.length >= idAt + 4) pendingConnectionIds.set(near, greeting.readUInt32LE(idAt));
  const lowAt = idAt + 4 + 8 + 1;
  const highAt = lowAt + 2 + 1 + 2;
  if (greeting.length < highAt + 2) return greeting;
  greeting.writeUInt16LE(greeting.readUInt16LE(lowAt) & ~UNREADABLE_LOW, lowAt);
  greeting.writeUInt16LE(greeting.readUInt16LE(highAt) & ~UNREADABLE_HIGH, highAt);
  const ofMariadbAt = highAt + 2 + 1 + 6;
  if (greeting.length > ofMariadbAt)
    greeting.writeUInt8(greeting.readUInt8(ofMariadbAt) & ~CACHES_COLUMNS, ofMariadbAt);
  return greeting;
}

/** Returns the id that `acceptGreeting` has noted, and forgets it. */
export function takeConnectionId(near: Socket): number | undefined {
  const id = pendingConnectionIds.get(near);
  pendingConnectionIds.delete(near);
  return id;
}

/** Returns the program's login with the database that `chooseDatabase` returns. With `user`, it logs in as that user, without a password. */
export function rewriteLogin(
  chooseDatabase: ProxiedConnection['chooseDatabase'],
  login: Buffer,
  isTls: boolean,
  user?: string,
): Buffer {
  // These are the four bytes of the capabilities, the lowest first.
  const [first = 0, second = 0, third = 0, fourth = 0] = login.subarray(BODY_AT, FIXED_FIELDS_AT);
  const hashAt = afterString(login, USER_AT);
  const databaseAt = afterInteger(login, hashAt) + integerAt(login, hashAt);
  const restAt = (first & WITH_DATABASE) === 0 ? databaseAt : afterString(login, databaseAt);
  const database = chooseDatabase(restAt === databaseAt ? '' : stringAt(login, databaseAt));
  const capabilities = [
    first | WITH_DATABASE,
    second | (isTls ? TLS >> 8 : 0),
    third,
    fourth & ~(UNREADABLE_HIGH >> 8),
  ];
  if (user === undefined) {
    /** With TLS, the request for TLS was packet 1. */
    const sequence = isTls ? 2 : 1;
    const unchanged = login.subarray(FIXED_FIELDS_AT, databaseAt);
    return packet(sequence, capabilities, unchanged, `${database}\0`, login.subarray(restAt));
  }
  /** With another plugin than this one, the server would ask the program for its password again. */
  const rest =
    (third & NAMES_PLUGIN) === 0
      ? [login.subarray(restAt)]
      : ['mysql_native_password', login.subarray(login.indexOf(0, restAt))];
  const emptyHash = [0];
  const fixedFields = login.subarray(FIXED_FIELDS_AT, USER_AT);
  return packet(1, capabilities, fixedFields, `${user}\0`, emptyHash, `${database}\0`, ...rest);
}

/** Returns the program's change of the user, with the database that `chooseDatabase` returns. */
export function rewriteChangeOfUser(chooseDatabase: ProxiedConnection['chooseDatabase'], change: Buffer): Buffer {
  const hashAt = afterString(change, PAYLOAD_AT);
  const databaseAt = hashAt + 1 + (change[hashAt] ?? 0);
  const database = chooseDatabase(stringAt(change, databaseAt));
  return packet(0, change.subarray(BODY_AT, databaseAt), database, change.subarray(change.indexOf(0, databaseAt)));
}

/**
 * Asks the server for TLS. That request repeats the start of the program's login, so the program is greeted here, and its
 * login is put back for the proxy to read.
 */
export async function askForTls(near: Socket, far: Socket): Promise<void> {
  const nextPacket = async (socket: Socket) => {
    const header = await nextBytes(socket, BODY_AT);
    return Buffer.concat([header, await nextBytes(socket, header.readUIntLE(0, 3))]);
  };
  near.write(acceptGreeting(near, await nextPacket(far)));
  const login = await nextPacket(near);
  near.unshift(login);
  far.write(packet(1, rewriteLogin(() => '', login, true).subarray(BODY_AT, USER_AT)));
}
