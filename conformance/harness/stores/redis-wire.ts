/**
 * Passes a connection to Redis through, in RESP2 or RESP3. A pipeline is sent one command at a time, so each answer belongs to
 * one command. A transaction is one statement at its EXEC, since nothing of it happens before.
 */
import type { Socket } from 'node:net';
import { onMessages, Relay } from './relay.ts';

/** A command and its arguments. The command is in capitals. */
export type Words = readonly string[];

export interface Request {
  /** One command, or all from MULTI to EXEC. */
  readonly commands: readonly Words[];
  /** Resolves with the first line of the answer. The program gets the answer only if it `isDelivered`. */
  send(isDelivered: boolean): Promise<string>;
  /** In its place, responds as a server does that has become a replica. Resolves with that line. */
  refuse(isDelivered: boolean): Promise<string>;
  /** The server is a replica for all that the program has sent so far, and so for the rest of a pipeline. */
  becomeReplica(): void;
  readonly isAtReplica: boolean;
  /** Sends a command of the harness on this connection, and so to the same numbered database. */
  ask(words: Words): Promise<string>;
}

export interface RedisPassage {
  readonly near: Socket;
  readonly far: Socket;
  deal(request: Request): Promise<void>;
  /** Told of each command as it arrives. */
  arrived(words: Words): void;
}

/** The first character of a part is its type in RESP, the protocol of Redis. These types are followed by a length or a count. */
const [STRING_TYPES, LIST_TYPES, MAP_TYPE, ATTRIBUTE_TYPE] = ['$=!', '*~>', '%', '|'];

const typeOf = (part: Buffer): string => String.fromCharCode(part[0] ?? 0);
const countIn = (part: Buffer): number => Number(part.toString('latin1', 1, part.indexOf(0x0a)));

function sizeOfPart(bytes: Buffer): number | undefined {
  const line = bytes.indexOf(0x0a) + 1;
  if (line === 0) return undefined;
  return STRING_TYPES.includes(typeOf(bytes)) && countIn(bytes) >= 0 ? line + countIn(bytes) + 2 : line;
}

/** Calls `take` with each part of a value as it comes: a line, or a string with its length. */
export function onParts(socket: Socket, take: (part: Buffer, isLast: boolean) => void): void {
  let partsLeft = 0;
  onMessages(socket, sizeOfPart, (part) => {
    const type = typeOf(part);
    partsLeft = Math.max(0, partsLeft - 1);
    if (LIST_TYPES.includes(type) && countIn(part) > 0) partsLeft += countIn(part);
    if (type === MAP_TYPE && countIn(part) >= 0) partsLeft += 2 * countIn(part);
    /** The pairs of an attribute are followed by the value that they describe. */
    if (type === ATTRIBUTE_TYPE && countIn(part) >= 0) partsLeft += 2 * countIn(part) + 1;
    take(part, partsLeft === 0);
  });
}

/** A command is an array of strings, or a plain line. */
export function wordsIn([head = Buffer.alloc(0), ...strings]: readonly Buffer[]): Words {
  const [command = '', ...rest] =
    typeOf(head) === '*'
      ? strings.map((part) => part.toString('latin1', part.indexOf(0x0a) + 1, part.length - 2))
      : head.toString('latin1').trim().split(/\s+/);
  return [command.toUpperCase(), ...rest];
}

export const encoded = (words: Words): Buffer =>
  Buffer.from(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`, 'latin1');

const SUBSCRIBES = /^[PS]?(UN)?SUBSCRIBE$/;
/** After these, answers and commands do not come in pairs. */
const STREAMS = /^(MONITOR|CLIENT REPLY)\b/i;
/** Such a command must not take an item for a program that has left. */
const BLOCKS = /^(B[LRZ]|XREAD|WAIT)/;

const READ_ONLY = "READONLY You can't write against a read only replica.";

export function passRedis({ near, far, deal, arrived }: RedisPassage): void {
  let [isResp3, isPassThrough] = [false, false];
  let queued: Words[] | undefined;
  /** Commands are numbered as they arrive. */
  let [lastArrived, lastAtReplica] = [0, 0];
  let awaited: { readonly isDelivered: boolean; done(line: string): void } | undefined;
  let [mayBlock, firstLine, parts] = [false, '', [] as Buffer[]];
  const relay = new Relay(near, far, () => mayBlock && awaited !== undefined);
  const exchange = (bytes: Buffer, isDelivered: boolean) =>
    new Promise<string>((done) => {
      if (far.destroyed) return done('');
      awaited = { isDelivered, done };
      relay.toServer(bytes);
    });
  far.on('close', () => awaited?.done(''));

  onParts(far, (part, isLast) => {
    const line = firstLine || part.toString('latin1', 0, part.indexOf('\r'));
    const isPush = line.startsWith('>');
    firstLine = isLast ? '' : line;
    if (isPush || awaited?.isDelivered !== false) relay.toProgram(part);
    if (isPush || !isLast) return;
    awaited?.done(line);
    awaited = undefined;
  });

  const refuse = async (isTransaction: boolean, isDelivered: boolean) => {
    if (isTransaction) await exchange(encoded(['DISCARD']), false);
    const error = isTransaction ? `EXECABORT Transaction discarded because of: ${READ_ONLY}` : READ_ONLY;
    if (isDelivered) relay.toProgram(Buffer.from(`-${error}\r\n`));
    return `-${error}`;
  };
  const carryOut = async (message: Buffer, words: Words, number: number) => {
    const [command = '', argument] = words;
    /** In RESP3 a subscription is answered by pushes, and the connection still takes other commands. */
    isPassThrough ||= (SUBSCRIBES.test(command) && !isResp3) || STREAMS.test(`${command} ${argument}`);
    if (isPassThrough || command === '' || SUBSCRIBES.test(command)) return relay.toServer(message);
    mayBlock = queued === undefined && BLOCKS.test(command);
    if (command === 'MULTI') queued ??= [];
    queued?.push(words);
    const commands = queued ?? [words];
    if (/^(EXEC|DISCARD|RESET)$/.test(command)) queued = undefined;
    if (command === 'HELLO') isResp3 = (await exchange(message, true)).startsWith('%');
    else if (queued !== undefined || (commands.length > 1 && command !== 'EXEC')) await exchange(message, true);
    else
      await deal({
        commands,
        send: (isDelivered) => exchange(message, isDelivered),
        refuse: (isDelivered) => refuse(commands.length > 1, isDelivered),
        becomeReplica() {
          lastAtReplica = lastArrived;
        },
        isAtReplica: number <= lastAtReplica,
        ask: (own) => exchange(encoded(own), false),
      });
  };
  onParts(near, (part, isLast) => {
    parts.push(part);
    if (!isLast) return;
    const [message, words] = [Buffer.concat(parts), wordsIn(parts)];
    parts = [];
    arrived(words);
    const number = ++lastArrived;
    relay.inTurn(message.length, () => carryOut(message, words, number));
  });
}
