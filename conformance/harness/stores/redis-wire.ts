/**
 * The proxy of one Redis connection, in the protocols RESP2 and RESP3. It gives each command to the harness, which sends the command on or injects a fault. A
 * pipeline is sent one command at a time, so each response belongs to one command. A transaction is one request at its EXEC, since none of its commands takes
 * effect earlier.
 */
import type { Socket } from 'node:net';
import { onMessages, Relay } from './relay.ts';

/** A command and its arguments. The command is in capitals. */
export type RedisCommandWords = readonly string[];

export interface RedisRequest {
  /** One command, or all from MULTI to EXEC. */
  readonly commands: readonly RedisCommandWords[];
  /** Resolves with the first line of the response. The program gets the response only if it `isDelivered`. */
  send(isDelivered: boolean): Promise<string>;
  /** In place of sending the request, responds with the error READONLY of a server that has become a replica. Resolves with that line. */
  refuse(isDelivered: boolean): Promise<string>;
  /** Sets `isAtReplica` for all commands that the program has sent so far, and so for the rest of a pipeline. */
  becomeReplica(): void;
  /** The request had arrived before a call of `becomeReplica`. If it writes, the caller should `refuse` it. */
  readonly isAtReplica: boolean;
  /** Sends a command of the harness on this connection, and so to the same numbered database. */
  ask(words: RedisCommandWords): Promise<string>;
}

/** One connection of the program: `near` leads to the program, and `far` to the server. */
export interface ProxiedRedisConnection {
  readonly near: Socket;
  readonly far: Socket;
  onRequest(request: RedisRequest): Promise<void>;
  /** Is called with each command as it arrives. */
  arrived(words: RedisCommandWords): void;
}

/** The first character of a part is its type in RESP, the protocol of Redis. These types are followed by a length or a count. */
const [STRING_TYPES, LIST_TYPES, MAP_TYPE, ATTRIBUTE_TYPE] = ['$=!', '*~>', '%', '|'];

const typeOf = (part: Buffer): string => String.fromCharCode(part[0] ?? 0);
const countIn = (part: Buffer): number => Number(part.toString('latin1', 1, part.indexOf(0x0a)));

/** Returns the size of the next line, with the string that follows it if there is one. It is undefined while that line is incomplete. */
function sizeOfPart(bytes: Buffer): number | undefined {
  const line = bytes.indexOf(0x0a) + 1;
  if (line === 0) return undefined;
  return STRING_TYPES.includes(typeOf(bytes)) && countIn(bytes) >= 0 ? line + countIn(bytes) + 2 : line;
}

/** Calls `take` with each part of a value as it comes: a line, or a string with its length. */
export function onRespParts(socket: Socket, take: (part: Buffer, isLast: boolean) => void): void {
  let partsLeft = 0;
  onMessages(socket, sizeOfPart, (part) => {
    const type = typeOf(part);
    partsLeft = Math.max(0, partsLeft - 1);
    if (LIST_TYPES.includes(type) && countIn(part) > 0) partsLeft += countIn(part);
    if (type === MAP_TYPE && countIn(part) >= 0) partsLeft += 2 * countIn(part);
    /** An attribute is a map of remarks on a value. Its pairs are followed by that value. */
    if (type === ATTRIBUTE_TYPE && countIn(part) >= 0) partsLeft += 2 * countIn(part) + 1;
    take(part, partsLeft === 0);
  });
}

/** A command is an array of strings, or a plain line. */
export function commandWordsIn([head = Buffer.alloc(0), ...strings]: readonly Buffer[]): RedisCommandWords {
  const [command = '', ...rest] =
    typeOf(head) === '*'
      ? strings.map((part) => part.toString('latin1', part.indexOf(0x0a) + 1, part.length - 2))
      : head.toString('latin1').trim().split(/\s+/);
  return [command.toUpperCase(), ...rest];
}

export const encodeRedisCommand = (words: RedisCommandWords): Buffer =>
  Buffer.from(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`, 'latin1');

const SUBSCRIBES = /^[PS]?(UN)?SUBSCRIBE$/;
/** After these, responses and commands do not come in pairs. */
const STREAMS = /^(MONITOR|CLIENT REPLY)\b/i;
/** Commands that may wait in the server, such as BLPOP. */
const BLOCKS = /^(B[LRZ]|XREAD|WAIT)/;

const READ_ONLY = "READONLY You can't write against a read only replica.";

const ENDS_TRANSACTION = /^(EXEC|DISCARD|RESET)$/;

export function passRedis(proxied: ProxiedRedisConnection): void {
  new RedisProxy(proxied).start();
}

/** The response that the proxy is waiting for. */
interface PendingResponse {
  readonly isDelivered: boolean;
  /** Takes the first line of the response, or an empty text if the connection has closed. */
  resolve(line: string): void;
}

class RedisProxy {
  private readonly proxied: ProxiedRedisConnection;
  private readonly relay: Relay;
  /** The server has responded to the last HELLO with a map, which only RESP3 has. */
  private isResp3 = false;
  /** Once responses and commands no longer come in pairs, all further commands pass unread. */
  private isPassThrough = false;
  /** The commands of the open transaction, from its MULTI on. */
  private transaction: RedisCommandWords[] | undefined;
  /** Commands are numbered from 1 as they arrive. Those up to `lastAtReplica` meet a replica. */
  private lastArrived = 0;
  private lastAtReplica = 0;
  private pending: PendingResponse | undefined;
  /** The latest command is one of `BLOCKS`, outside a transaction. */
  private mayBlock = false;
  /** The first line of the value that the server is sending. Empty between two values. */
  private firstLine = '';
  /** The parts so far of the command that the program is sending. */
  private commandParts: Buffer[] = [];

  constructor(proxied: ProxiedRedisConnection) {
    this.proxied = proxied;
    /** A blocked command must not take an item for a program that has left, so the relay then ends the server's socket at once. */
    const isBlocked = () => this.mayBlock && this.pending !== undefined;
    this.relay = new Relay(proxied.near, proxied.far, isBlocked);
  }

  start(): void {
    const { near, far } = this.proxied;
    far.on('close', () => this.pending?.resolve(''));
    onRespParts(far, (part, isLast) => this.onServerPart(part, isLast));
    onRespParts(near, (part, isLast) => this.onProgramPart(part, isLast));
  }

  private onServerPart(part: Buffer, isLast: boolean): void {
    const line = this.firstLine || part.toString('latin1', 0, part.indexOf('\r'));
    /** A push is a value of RESP3 that responds to no command, such as a message on a channel. The program always gets it. */
    const isPush = line.startsWith('>');
    this.firstLine = isLast ? '' : line;
    if (isPush || this.pending?.isDelivered !== false) this.relay.toProgram(part);
    if (isPush || !isLast) return;
    this.pending?.resolve(line);
    this.pending = undefined;
  }

  private onProgramPart(part: Buffer, isLast: boolean): void {
    this.commandParts.push(part);
    if (!isLast) return;
    const message = Buffer.concat(this.commandParts);
    const words = commandWordsIn(this.commandParts);
    this.commandParts = [];
    this.proxied.arrived(words);
    const number = ++this.lastArrived;
    this.relay.enqueue(message.length, () => this.dispatch(message, words, number));
  }

  /** The next command waits until this resolves. */
  private async dispatch(message: Buffer, words: RedisCommandWords, number: number): Promise<void> {
    const [command = '', argument] = words;
    /** In RESP3 a subscription is acknowledged by pushes, and the connection still takes other commands. */
    this.isPassThrough ||= (SUBSCRIBES.test(command) && !this.isResp3) || STREAMS.test(`${command} ${argument}`);
    if (this.isPassThrough || command === '' || SUBSCRIBES.test(command)) return this.relay.toServer(message);
    this.mayBlock = this.transaction === undefined && BLOCKS.test(command);
    if (command === 'MULTI') this.transaction ??= [];
    this.transaction?.push(words);
    const commands = this.transaction ?? [words];
    if (ENDS_TRANSACTION.test(command)) this.transaction = undefined;
    const isOnlyQueued = this.transaction !== undefined;
    const abandonsTransaction = !isOnlyQueued && commands.length > 1 && command !== 'EXEC';
    if (command === 'HELLO') this.isResp3 = (await this.exchange(message, true)).startsWith(MAP_TYPE);
    else if (isOnlyQueued || abandonsTransaction) await this.exchange(message, true);
    else await this.proxied.onRequest(this.requestOf(message, commands, number));
  }

  /** `message` is the last of the `commands`, and the only one that the server has not got yet. */
  private requestOf(message: Buffer, commands: readonly RedisCommandWords[], number: number): RedisRequest {
    return {
      commands,
      send: (isDelivered) => this.exchange(message, isDelivered),
      refuse: (isDelivered) => this.refuse(commands.length > 1, isDelivered),
      becomeReplica: () => {
        this.lastAtReplica = this.lastArrived;
      },
      isAtReplica: number <= this.lastAtReplica,
      ask: (words) => this.exchange(encodeRedisCommand(words), false),
    };
  }

  private async refuse(isTransaction: boolean, isDelivered: boolean): Promise<string> {
    if (isTransaction) await this.exchange(encodeRedisCommand(['DISCARD']), false);
    const error = isTransaction ? `EXECABORT Transaction discarded because of: ${READ_ONLY}` : READ_ONLY;
    if (isDelivered) this.relay.toProgram(Buffer.from(`-${error}\r\n`));
    return `-${error}`;
  }

  /** Sends one command, and resolves at the end of its response, with the first line. */
  private exchange(bytes: Buffer, isDelivered: boolean): Promise<string> {
    return new Promise((resolve) => {
      if (this.proxied.far.destroyed) return resolve('');
      this.pending = { isDelivered, resolve };
      this.relay.toServer(bytes);
    });
  }
}
