/**
 * Passes a connection to PostgreSQL through. A statement is a Query or an Execute. The next one is sent only when the server
 * has answered, also in a pipeline, so each answer belongs to one statement, and the state of the transaction is known.
 */

import type { Socket } from 'node:net';
import { setTimeout as pause } from 'node:timers/promises';
import type { StatementResponse } from '../events/events.ts';
import type { Passage, UnreadPassage } from './engine.ts';
import { nextBytes, onMessages, Relay } from './relay.ts';
import { digestOf } from './transactions.ts';

const ASKS_FOR_TLS = 80877103;
const ASKS_FOR_ENCRYPTION = [ASKS_FOR_TLS, 80877104];
const CANCEL = 80877102;
/** The server refuses a longer first message. */
const MAX_STARTUP_BYTES = 10_000;
/** The answers that the program gets. A COPY cannot be carried out until it has been asked for its data, so that is never lost. */
const HEARD = { all: /./, lost: /[12G]/, notifications: /A/, outcome: /[AEZ]/, beforeCommit: /[^Z]/ };
/** The last message of an answer: to a Query or a Sync, and to an Execute that a Flush follows. */
const [READY, EXECUTED] = ['Z', 'CEIs'];
const RAISE =
  "DO $$ BEGIN RAISE serialization_failure USING MESSAGE = 'could not serialize access due to concurrent update'; END $$";

const typeOf = (message: Buffer): string => String.fromCharCode(message[0] ?? 0);
const textsIn = (message: Buffer): readonly string[] => message.toString('utf8', 5).split('\0', 8);
const fieldIn = (error: Buffer, type: string): string =>
  textsIn(error)
    .find((field) => field.startsWith(type))
    ?.slice(1) ?? '';
const typedSize = (bytes: Buffer): number | undefined => (bytes.length < 5 ? undefined : bytes.readInt32BE(1) + 1);

function framed(type: string, body: Buffer): Buffer {
  const size = Buffer.alloc(4);
  size.writeInt32BE(body.length + 4);
  return Buffer.concat([Buffer.from(type), size, body]);
}

const [SYNC, FLUSH] = [framed('S', Buffer.alloc(0)), framed('H', Buffer.alloc(0))];
/** A server that shuts down, as at a failover, sends this and closes the connection. */
const SHUTDOWN = framed(
  'E',
  Buffer.from('SFATAL\0VFATAL\0C57P01\0Mterminating connection due to administrator command\0\0'),
);
const query = (sql: string): Buffer => framed('Q', Buffer.from(`${sql}\0`));
/** Unlike a Query, it may stand in a pipeline. */
const execution = (sql: string): Buffer =>
  Buffer.concat([
    framed('P', Buffer.from(`\0${sql}\0\0\0`)),
    framed('B', Buffer.alloc(8)),
    framed('E', Buffer.alloc(5)),
  ]);

export async function askForTls(_near: Socket, far: Socket): Promise<void> {
  far.write(framed('', Buffer.from(ASKS_FOR_TLS.toString(16).padStart(8, '0'), 'hex')));
  if (String(await nextBytes(far, 1)) !== 'S') throw new Error('the server has no TLS');
}

/** The program has no TLS, so it cannot bind its login to the channel. */
const withoutBinding = (offer: Buffer): Buffer =>
  framed('R', Buffer.from(offer.toString('latin1', 5).replace('SCRAM-SHA-256-PLUS\0', ''), 'latin1'));

/** A Query or a Parse as it is, or with a statement that only fails. */
function guarded(message: Buffer, guard: Passage['guard']): Buffer {
  const type = typeOf(message);
  if (guard === undefined || !'QP'.includes(type)) return message;
  const [first = '', second = ''] = textsIn(message);
  const refusal = guard.refusalOf(type === 'Q' ? first : second);
  if (refusal === undefined) return message;
  const sql = `DO $$ BEGIN RAISE '${refusal}'; END $$`;
  return type === 'Q' ? query(sql) : framed('P', Buffer.from(`${first}\0${sql}\0\0\0`));
}

/** The program's first message, with the database that it gets in place of the one that it asks for. */
function startupFor(startup: Buffer, { enter, guard, user }: Pick<Passage, 'enter' | 'guard' | 'user'>): Buffer {
  const words = startup.toString('utf8', 8, startup.length - 2).split('\0');
  const parameter = (name: string) => words.findLast((_, index) => index % 2 === 1 && words[index - 1] === name);
  guard?.loggedIn(parameter('user') ?? '');
  const database = enter(parameter('database') ?? parameter('user') ?? '');
  const replaced = { database, ...(user && { user }) };
  const others = words.filter((_, index) => !Object.hasOwn(replaced, words[index - (index % 2)] ?? ''));
  const parameters = Buffer.from(`${[...others, ...Object.entries(replaced).flat()].join('\0')}\0\0`);
  return framed('', Buffer.concat([startup.subarray(4, 8), parameters]));
}

/** A message before the login has no type. It begins with its length, and a code that says what it asks for. */
async function nextUntypedMessage(near: Socket): Promise<{ readonly code: number; readonly message: Buffer }> {
  const head = await nextBytes(near, 8);
  const restSize = head.readInt32BE(0) - head.length;
  if (restSize > MAX_STARTUP_BYTES) throw new Error('the program does not speak the protocol of PostgreSQL');
  const message = restSize > 0 ? Buffer.concat([head, await nextBytes(near, restSize)]) : head;
  return { code: head.readInt32BE(4), message };
}

/** Reads only the program's first message, which names the database. All further bytes pass as they come. */
export async function passPostgresUnread(passage: UnreadPassage): Promise<void> {
  const { near, far } = passage;
  far.on('close', () => near.destroySoon());
  let first = await nextUntypedMessage(near);
  while (ASKS_FOR_ENCRYPTION.includes(first.code)) {
    near.write('N');
    first = await nextUntypedMessage(near);
  }
  far.write(first.code === CANCEL ? first.message : startupFor(first.message, passage));
  near.on('close', () => far.end()).pipe(far);
  far.pipe(near);
}

/** The keys of the connections whose statement has not been sent yet. The server gives each its own. */
const holding = new Set<string>();
const CANCEL_MS = 50;

/** The server would drop a request to cancel that overtakes its statement. */
async function cancelInOrder(far: Passage['far'], request: Buffer): Promise<void> {
  const key = request.toString('hex', 8);
  if (holding.has(key)) {
    while (holding.has(key)) await pause(CANCEL_MS);
    await pause(CANCEL_MS);
  }
  far.write(request);
}

/** The answer that the server is giving. */
interface Awaited {
  readonly heard: RegExp;
  readonly last: string;
  response: StatementResponse;
  /** Undefined until a row has come. */
  isBlank?: boolean;
  firstRow?: string;
  done(response: StatementResponse): void;
}

/** Whether a row has one column, which is null, empty, 0 or false, as text or in binary. */
function isBlank(row: Buffer): boolean {
  const value = row.subarray(11);
  return (
    row.readInt16BE(5) === 1 && (value.every((byte) => byte === 0) || /^[0f]$/.test(value.toString('latin1', 0, 2)))
  );
}

const TAG_WITH_ROW_COUNT = /^(SELECT|UPDATE|DELETE|MERGE|INSERT 0) (\d+)$/;

/** PostgreSQL completes each command with a tag, such as `UPDATE 2` or `COMMIT`. */
function responseOfTag(tag: string): StatementResponse {
  const [, command, count] = TAG_WITH_ROW_COUNT.exec(tag) ?? [];
  if (count === undefined) return { kind: 'other', text: tag };
  return { kind: command === 'SELECT' ? 'value' : 'other', text: tag, rowCount: Number(count) };
}

/** Outside a block that BEGIN has opened, the statements of a pipeline are an `implicit` transaction, which a Sync commits. */
type Block = 'none' | 'implicit' | 'explicit';

function blockAfter(block: Block, text: string, tag: string): Block {
  if (/^(BEGIN|START)/.test(tag)) return 'explicit';
  if (/^(COMMIT|ROLLBACK|PREPARE TRANSACTION)/.test(tag) && !/\b(to|and chain)\b/i.test(text)) return 'none';
  return block === 'none' ? 'implicit' : block;
}

export function passPostgres(passage: Passage): void {
  const { near, far, guard, deal } = passage;
  const prepared = new Map<string, string>();
  const portals = new Map<string, string>();
  let [isStarted, isCopying, key] = [false, false, ''];
  /** After an error the server passes over all up to a Sync, and answers nothing. */
  let isSkipping = false;
  let block: Block = 'none';
  let batch: Buffer[] = [];
  let executed: string | undefined;
  let awaited: Awaited | undefined;
  /** The data of a COPY that the program has sent before the server asked for it. */
  const early = new Set<Buffer>();
  let needsData = false;
  const relay = new Relay(near, far, () => needsData && early.size === 0);
  const sendData = (message: Buffer) => {
    early.delete(message);
    needsData &&= typeOf(message) === 'd';
    relay.toServer(message);
  };
  const exchange = (messages: readonly Buffer[], heard = HEARD.all) =>
    new Promise<StatementResponse>((done) => {
      holding.delete(key);
      if (far.destroyed) return done({ kind: 'other', text: 'the connection had closed' });
      awaited = {
        heard,
        last: messages.at(-1) === FLUSH ? EXECUTED : READY,
        response: { kind: 'other', text: 'done' },
        done,
      };
      relay.toServer(Buffer.concat(messages));
    });
  far.on('close', () => {
    holding.delete(key);
    awaited?.done({ kind: 'other', text: 'the connection closed' });
  });

  onMessages(far, typedSize, (message) => {
    const type = typeOf(message);
    if ('GE'.includes(type)) needsData = type === 'G';
    if (type === 'G') for (const data of early) if (needsData) sendData(data);
    if (type === 'E') guard?.failed(fieldIn(message, 'C'), fieldIn(message, 'M'));
    if (awaited?.heard.test(type) !== false) relay.toProgram(type === 'R' ? withoutBinding(message) : message);
    if (type === 'K') key = message.toString('hex', 5);
    if (type === 'K') passage.loggedInAs?.(message.readInt32BE(5));
    if (type === 'G') isCopying = true;
    if (type === 'E') isSkipping = true;
    if (type === 'Z') [block, isSkipping] = [message[5] === 0x49 ? 'none' : 'explicit', false];
    if (awaited === undefined) return;
    if (type === 'D') awaited.isBlank = awaited.isBlank === undefined && isBlank(message);
    if (type === 'D') awaited.firstRow ??= digestOf(message);
    if (type === 'C')
      awaited.response = {
        ...responseOfTag(textsIn(message)[0] ?? ''),
        ...(awaited.isBlank && { isBlank: true }),
        ...(awaited.firstRow && { firstRow: awaited.firstRow }),
      };
    if (type === 'E') awaited.response = { kind: 'error', text: `error ${fieldIn(message, 'C')}` };
    if (!awaited.last.includes(type)) return;
    awaited.done(awaited.response);
    [awaited, isCopying] = [undefined, false];
  });

  const begin = (message: Buffer) => {
    const code = message.length < 8 ? 0 : message.readInt32BE(4);
    if (ASKS_FOR_ENCRYPTION.includes(code)) return void near.write('N');
    isStarted = true;
    if (code === CANCEL) relay.inTurn(0, () => cancelInOrder(far, message));
    else far.write(startupFor(message, passage));
  };
  /** The commit comes with the Sync. A Query has none, so it is put into a block. */
  const sendHeld = async (messages: readonly Buffer[], beforeCommit: () => Promise<void>) => {
    const isQuery = messages.at(-1) !== SYNC;
    if (isQuery) await exchange([query('BEGIN')], HEARD.notifications);
    const response = await exchange(isQuery ? messages : [...messages.slice(0, -1), FLUSH], HEARD.beforeCommit);
    await beforeCommit();
    await (isQuery ? exchange([query('COMMIT')], HEARD.outcome) : exchange([SYNC]));
    return response;
  };
  /** `messages` end with a Query, a Sync or a Flush. */
  const carryOut = async (messages: readonly Buffer[], text: string | undefined): Promise<unknown> => {
    const isFlushed = messages.at(-1) === FLUSH;
    if (messages.at(-1) === SYNC && block === 'implicit' && !isSkipping) {
      if (text !== undefined)
        return carryOut([...messages.slice(0, -1), FLUSH], text).then(() => carryOut([SYNC], undefined));
      text = 'commit of the pipeline';
    }
    if (text === undefined || isSkipping)
      return isFlushed ? relay.toServer(Buffer.concat(messages)) : exchange(messages);
    const statement = text;
    if (!far.destroyed) holding.add(key);
    return deal({
      text,
      isInTransaction: isFlushed || block !== 'none',
      async send(isHeard, beforeCommit) {
        if (beforeCommit !== undefined) return sendHeld(messages, beforeCommit);
        const response = await exchange(messages, isHeard ? HEARD.all : HEARD.lost);
        if (isFlushed) block = blockAfter(block, statement, response.text);
        return response;
      },
      fail() {
        relay.toProgram(SHUTDOWN);
        far.destroy();
      },
      async conflict(isCommit) {
        if (isCommit) await exchange([execution('ROLLBACK'), FLUSH], HEARD.notifications);
        await exchange([execution(RAISE), isFlushed ? FLUSH : SYNC], HEARD.outcome);
      },
    });
  };
  const endBatch = (last: Buffer) => {
    const [messages, text] = [[...batch, last], executed];
    [batch, executed] = [[], undefined];
    const bytes = messages.reduce((sum, { length }) => sum + length, 0);
    relay.inTurn(bytes, () => carryOut(messages, text));
  };

  const sizeOf = (bytes: Buffer) =>
    isStarted ? typedSize(bytes) : bytes.length < 4 ? undefined : bytes.readInt32BE(0);
  onMessages(near, sizeOf, (sent) => {
    if (!isStarted) return begin(sent);
    const [type, message] = [typeOf(sent), guarded(sent, guard)];
    /** The data of a COPY belongs to the statement that is open. */
    if (type === 'S' && isCopying && awaited?.last === READY) return relay.toServer(message);
    if ('dcf'.includes(type)) {
      if (needsData) return sendData(message);
      early.add(message);
      return relay.inTurn(0, () => early.has(message) && sendData(message));
    }
    if (executed !== undefined && 'PBEQF'.includes(type)) endBatch(FLUSH);
    const [first = '', second = ''] = 'QPBE'.includes(type) ? textsIn(message) : [];
    if (type === 'P') prepared.set(first, second);
    if (type === 'B') portals.set(first, prepared.get(second) ?? second);
    if (type === 'E' || type === 'Q') executed = type === 'Q' ? first : (portals.get(first) ?? first);
    if ('PBDEC'.includes(type)) batch.push(message);
    else if ('SHQF'.includes(type)) endBatch(type === 'S' ? SYNC : type === 'H' ? FLUSH : message);
    else relay.inTurn(message.length, () => relay.toServer(message));
  });
}
