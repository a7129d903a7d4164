/**
 * Passes a connection in the protocol of MySQL through. A statement is a query, or the execution of a prepared one. The first
 * packet of its answer says that it is carried out, and its first row that it has found some. The rest needs no reading. If it
 * may have several results, they are followed to the last, which says whether a transaction is open then.
 */
import type { Socket } from 'node:net';
import type { StatementResponse } from '../events/events.ts';
import { textWithExactXids } from './branches.ts';
import type { Passage } from './engine.ts';
import { nextBytes, onMessages, Relay } from './relay.ts';
import { digestOf } from './transactions.ts';

const [QUIT, INIT_DB, QUERY, PREPARE, EXECUTE, LONG_DATA, CLOSE] = [0x01, 0x02, 0x03, 0x16, 0x17, 0x18, 0x19];
/** MariaDB executes a batch by a command of its own. */
const [RESET, EXECUTE_BATCH] = [0x1f, 0xfa];
const CHANGE_USER = 0x11;
const UNANSWERED = [QUIT, LONG_DATA, CLOSE];
const [OK, SEND_FILE, END, ERROR] = [0x00, 0xfb, 0xfe, 0xff];
const [IN_TRANSACTION, AUTOCOMMIT, MORE_RESULTS, HAS_CURSOR] = [1, 2, 8, 64];
const [WITH_DATABASE, WITH_TLS] = [0x08, 0x0800];
/** Capabilities that would hide the statements: compression and TLS; and zstd and query attributes. */
const [HIDING_LOW, HIDING_HIGH] = [0x0020 | WITH_TLS, 0x0400 | 0x0800];
/** In the third byte of the capabilities: the login names its method of authentication. */
const WITH_METHOD = 0x08;
const MAX_BODY = 0xffffff;
/** The id by which a client of MariaDB executes the statement that it has just prepared. */
const LATEST = 0xffffffff;
const [SHUTDOWN, LOCK_TIMEOUT, DEADLOCK, PROGRESS] = [1053, 1205, 1213, 0xffff];
const XA_VERB = /(?:^|;|\*\/)\s*xa\s+(\w+)/gi;
/** These commit the transaction that is open. */
const COMMITS = /^\s*(set\b[^;]*\bautocommit\s*=\s*(1|on|true)\b|begin\s*;?$|start transaction|(un)?lock tables?\b)/i;

/** A row of one column that is NULL or 0, in hexadecimal. */
const BLANK_ROWS = ['fb', '0130'];

const sizeOf = (bytes: Buffer): number | undefined => (bytes.length < 4 ? undefined : bytes.readUIntLE(0, 3) + 4);

function packet(sequence: number, ...parts: readonly (Buffer | string | readonly number[])[]): Buffer {
  const body = Buffer.concat(parts.map((part) => Buffer.from(part)));
  const head = Buffer.from([0, 0, 0, sequence]);
  head.writeUIntLE(body.length, 0, 3);
  return Buffer.concat([head, body]);
}

const errorPacket = (code: number, state: string, message: string): Buffer =>
  packet(1, [ERROR, code & 0xff, code >> 8], `#${state}${message}`);

const LENGTHS: Readonly<Record<number, number>> = { 252: 3, 253: 4, 254: 9 };
const afterNumber = (bytes: Buffer, at: number): number => at + (LENGTHS[bytes[at] ?? 0] ?? 1);
const statusIn = (ok: Buffer): number => ok.readUInt16LE(afterNumber(ok, afterNumber(ok, 5)));

/** How many definitions of columns follow the head of a result. MariaDB adds a byte 0 if the client has them already. */
function columnsAfter(head: Buffer): number {
  const count = head[4] === 252 ? head.readUInt16LE(5) : (head[4] ?? 0);
  return head[afterNumber(head, 4)] === 0 ? 0 : count;
}

function withoutHiding(greeting: Buffer): Buffer {
  const low = greeting.indexOf(0, 5) + 14;
  if (greeting[4] === ERROR || greeting.length < low + 7) return greeting;
  greeting.writeUInt16LE(greeting.readUInt16LE(low) & ~HIDING_LOW, low);
  greeting.writeUInt16LE(greeting.readUInt16LE(low + 5) & ~HIDING_HIGH, low + 5);
  return greeting;
}

/** The program's login, with the database that it gets in place of the one that it asks for. */
function loginFor(enter: Passage['enter'], login: Buffer, isTls: boolean, user?: string): Buffer {
  const proof = login.indexOf(0, 36) + 1;
  const from = afterNumber(login, proof) + (login[proof] === 252 ? login.readUInt16LE(proof + 1) : (login[proof] ?? 0));
  const flags = login[4] ?? 0;
  const to = (flags & WITH_DATABASE) === 0 ? from : login.indexOf(0, from) + 1;
  const database = enter(to === from ? '' : textAt(login, from));
  const { 7: high = 0 } = login;
  const head = [
    flags | WITH_DATABASE,
    (login[5] ?? 0) | (isTls ? WITH_TLS >> 8 : 0),
    login[6] ?? 0,
    high & ~(HIDING_HIGH >> 8),
  ];
  if (user === undefined)
    return packet(isTls ? 2 : 1, head, login.subarray(8, from), `${database}\0`, login.subarray(to));
  /** With another method, the server would ask the program for its password again. */
  const namesMethod = ((login[6] ?? 0) & WITH_METHOD) !== 0;
  const rest = namesMethod ? ['mysql_native_password', login.subarray(login.indexOf(0, to))] : [login.subarray(to)];
  const emptyProof = [0];
  return packet(1, head, login.subarray(8, 36), `${user}\0`, emptyProof, `${database}\0`, ...rest);
}

function changeFor(enter: Passage['enter'], change: Buffer): Buffer {
  const proof = change.indexOf(0, 5) + 1;
  const from = proof + 1 + (change[proof] ?? 0);
  return packet(0, change.subarray(4, from), enter(textAt(change, from)), change.subarray(change.indexOf(0, from)));
}

const textAt = (bytes: Buffer, at: number): string => bytes.toString('utf8', at, bytes.indexOf(0, at));
const renumbered = (message: Buffer, by: number): Buffer => packet((message[3] ?? 0) + by, message.subarray(4));

/** The server's id of each connection whose login is not through yet, by the socket of the program. */
const greetedAs = new WeakMap<Socket, number>();

function greet(near: Socket, greeting: Buffer): Buffer {
  const idAt = greeting.indexOf(0, 5) + 1;
  if (greeting[4] !== ERROR && greeting.length >= idAt + 4) greetedAs.set(near, greeting.readUInt32LE(idAt));
  return withoutHiding(greeting);
}

/** The request for TLS is the head of the program's login, so the program is greeted here. */
export async function askForTls(near: Socket, far: Socket): Promise<void> {
  const next = async (socket: Socket) => {
    const head = await nextBytes(socket, 4);
    return Buffer.concat([head, await nextBytes(socket, head.readUIntLE(0, 3))]);
  };
  near.write(greet(near, await next(far)));
  const login = await next(near);
  near.unshift(login);
  far.write(packet(1, loginFor(() => '', login, true).subarray(4, 36)));
}

export function passMysql({ near, far, enter, user, guard, deal, loggedInAs }: Passage): void {
  const prepared = new Map<number, string>();
  const isTls = 'encrypted' in far;
  let [isGreeted, isLoggedIn, isMuted, status] = [isTls, false, false, AUTOCOMMIT];
  /** Until the login is through, the server has counted one packet more than the program: the request for TLS. */
  let isShifted = isTls;
  let [isSendingFile, hasAsked] = [false, false];
  /** The connection is in a branch of XA. */
  let isInBranch = false;
  /** The latest answer had a result without a row. */
  let isEmpty = false;
  let isBlank = false;
  let firstRow: string | undefined;
  let awaited: ((message: Buffer | undefined) => void) | undefined;
  const relay = new Relay(near, far);
  /** Resolves with the first packet of the answer, once one has come that `isLast`. */
  const exchange = (bytes: Buffer, isLast = (_: Buffer) => true) =>
    new Promise<Buffer | undefined>((done) => {
      if (far.destroyed) return done(undefined);
      let first: Buffer | undefined;
      awaited = (message) => {
        if (message?.[3] === 1) first ??= message;
        if (message !== undefined && (first === undefined || !isLast(message))) return;
        awaited = undefined;
        done(first);
      };
      relay.toServer(bytes);
    });
  far.on('close', () => awaited?.(undefined));

  onMessages(far, sizeOf, (message) => {
    const id = greetedAs.get(near);
    if (id !== undefined && message[4] === OK && greetedAs.delete(near)) loggedInAs?.(id);
    if (isShifted) {
      isShifted = message[4] !== OK;
      return relay.toProgram(renumbered(message, -1));
    }
    if (message[4] === ERROR && message[7] === 0x23 && hasAsked)
      guard?.failed(String(message.readUInt16LE(5)), message.toString('utf8', 13));
    if (!isMuted) relay.toProgram(isGreeted ? message : greet(near, message));
    isGreeted = true;
    awaited?.(message);
  });

  /** Takes the packets of an answer, notes the status, and says when no more need be awaited. */
  const following = (mayHaveSeveral: boolean) => {
    let part: 'head' | 'columns' | 'rows' = 'head';
    let [wasFull, hasRow, columnsLeft] = [false, false, 0];
    [isEmpty, firstRow] = [false, undefined];
    return (message: Buffer): boolean => {
      /** A full packet and the next are pieces of one row. An end in the old form follows both the columns and the rows. */
      const [isFull, isOldEnd] = [message.length - 4 === MAX_BODY, message.length === 9];
      const type = wasFull || isFull ? undefined : message[4];
      wasFull = isFull;
      if (type === ERROR && message.readUInt16LE(5) === DEADLOCK) status &= ~IN_TRANSACTION;
      if (type === ERROR) return message.readUInt16LE(5) !== PROGRESS;
      if (part === 'head' && type !== OK) {
        [part, isSendingFile] = ['columns', type === SEND_FILE];
        columnsLeft = columnsAfter(message);
        return isSendingFile;
      }
      if (part !== 'head' && type !== END) {
        isBlank = !hasRow && BLANK_ROWS.includes(message.toString('hex', 4, 8));
        hasRow ||= columnsLeft-- <= 0;
        if (hasRow) firstRow ??= digestOf(message.subarray(4));
        isEmpty &&= !hasRow;
        return hasRow && !mayHaveSeveral;
      }
      status = isOldEnd ? message.readUInt16LE(7) : statusIn(message);
      if (part !== 'head') isEmpty = !hasRow && (status & HAS_CURSOR) === 0;
      part = part === 'columns' && isOldEnd && (status & HAS_CURSOR) === 0 ? 'rows' : 'head';
      return part === 'head' && (status & MORE_RESULTS) === 0;
    };
  };
  const send = async (bytes: Buffer, isHeard: boolean, text = ''): Promise<StatementResponse> => {
    isMuted = !isHeard;
    const first = await exchange(bytes, following(/;\s*\S|\bcall\b/i.test(text)));
    if (first === undefined) return { kind: 'other', text: 'the connection closed' };
    if (first[4] === ERROR) return { kind: 'error', text: `error ${first.readUInt16LE(5)}` };
    if (first[4] !== OK)
      return {
        kind: 'value',
        text: 'rows',
        ...(isEmpty && { rowCount: 0 }),
        ...(isBlank && { isBlank }),
        ...(firstRow && { firstRow }),
      };
    /** From 251 on, this byte is not the count but the beginning of a longer number, which is not read. */
    const rowCount = first[5] ?? 0;
    return rowCount < 251 ? { kind: 'ok', text: `OK ${rowCount}`, rowCount } : { kind: 'ok', text: 'OK' };
  };
  const deadlock = async () => {
    await send(packet(0, [QUERY], 'rollback'), false);
    isMuted = false;
    relay.toProgram(
      errorPacket(DEADLOCK, '40001', 'Deadlock found when trying to get lock; try restarting transaction'),
    );
  };
  /** Only the program can roll back its branch. So a conflict there is a wait that times out, which fails one statement alone. */
  const lockTimeout = async () =>
    relay.toProgram(errorPacket(LOCK_TIMEOUT, 'HY000', 'Lock wait timeout exceeded; try restarting transaction'));
  const fail = () => {
    relay.toProgram(errorPacket(SHUTDOWN, '08S01', 'Server shutdown in progress'));
    far.destroy();
    return undefined;
  };
  const carryOut = async (message: Buffer) => {
    const command = message[4] ?? 0;
    if (isSendingFile || message[3] !== 0 || UNANSWERED.includes(command)) {
      isSendingFile &&= message.length > 4;
      return relay.toServer(isShifted && message[3] !== 0 ? renumbered(message, 1) : message);
    }
    hasAsked = command !== CHANGE_USER;
    const refusal = [QUERY, PREPARE].includes(command) ? guard?.refusalOf(message.toString('utf8', 5)) : undefined;
    if (message.length - 4 === MAX_BODY) return refusal === undefined ? relay.toServer(message) : far.destroy();
    if (refusal !== undefined)
      return send(packet(0, [QUERY], `signal sqlstate '42000' set message_text = '${refusal}'`), true);
    if (command === CHANGE_USER) {
      guard?.loggedIn(textAt(message, 5));
      status = AUTOCOMMIT;
      return exchange(changeFor(enter, message));
    }
    if (command === RESET) return send(message, true);
    if ([QUERY, EXECUTE, EXECUTE_BATCH].includes(command)) {
      const text =
        command === QUERY ? textWithExactXids(message.subarray(5)) : (prepared.get(message.readUInt32LE(5)) ?? '');
      const isInTransaction = (status & IN_TRANSACTION) !== 0 || (status & AUTOCOMMIT) === 0;
      const isCommit = (status & IN_TRANSACTION) !== 0 && COMMITS.test(text);
      const xaVerb = [...text.matchAll(XA_VERB)].at(-1)?.[1];
      if (xaVerb !== undefined && !/^recover$/i.test(xaVerb)) isInBranch = !/^(commit|rollback)$/i.test(xaVerb);
      return deal({
        text: isCommit ? `commit by ${text}` : text,
        isInTransaction,
        send: (isHeard) => send(message, isHeard, text),
        fail,
        conflict: isInBranch ? lockTimeout : deadlock,
        lockTimeout,
        isXaVerb: xaVerb !== undefined,
        hasEndedTransaction: isInBranch ? undefined : () => (status & IN_TRANSACTION) === 0,
      });
    }
    const first = await exchange(
      command === INIT_DB ? packet(0, [INIT_DB], enter(message.toString('utf8', 5))) : message,
    );
    if (command === PREPARE && first?.[4] === OK)
      for (const id of [first.readUInt32LE(5), LATEST]) prepared.set(id, message.toString('utf8', 5));
    return undefined;
  };

  onMessages(near, sizeOf, (message) => {
    if (!isLoggedIn) guard?.loggedIn(textAt(message, 36));
    relay.inTurn(
      message.length,
      isLoggedIn ? () => carryOut(message) : () => relay.toServer(loginFor(enter, message, isTls, user)),
    );
    isLoggedIn = true;
  });
}
