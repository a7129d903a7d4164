/**
 * Passes a connection to Redis through, in RESP2 or RESP3. A pipeline is sent one command at a time, so each answer belongs to
 * one command. A transaction is one statement at its EXEC, since nothing of it happens before.
 */
import type { Socket } from 'node:net';
import { onMessages, writeSoon } from './engine.ts';

/** A command and its arguments. The command is in capitals. */
export type Words = readonly string[];

export interface Request {
  /** One command, or all from MULTI to EXEC. */
  readonly commands: readonly Words[];
  /** Resolves with the first line of the answer. The program gets the answer only if it `isHeard`. */
  send(isHeard: boolean): Promise<string>;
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

/** Where the value that begins at `start` ends; undefined if that has not come yet. Its strings are added to `texts`. */
function endOf(bytes: Buffer, start: number, texts?: string[]): number | undefined {
  let at = start;
  for (let open = 1; open > 0; open--) {
    const lineEnd = bytes.indexOf('\n', at);
    if (lineEnd < 0) return undefined;
    const [type, count] = [String.fromCharCode(bytes[at] ?? 0), Number(bytes.toString('latin1', at + 1, lineEnd))];
    at = lineEnd + 1;
    if (!(count >= 0)) continue;
    if ('*~>'.includes(type)) open += count;
    if ('%|'.includes(type)) open += 2 * count + Number(type === '|');
    if (!'$=!'.includes(type)) continue;
    texts?.push(bytes.toString('latin1', at, at + count));
    at += count + 2;
  }
  return at;
}

/** A command is an array of strings, or a plain line. */
export function wordsIn(message: Buffer): Words {
  const words: string[] = [];
  if (message[0] === 0x2a) endOf(message, 0, words);
  else words.push(...message.toString('latin1').trim().split(/\s+/));
  return [words[0]?.toUpperCase() ?? '', ...words.slice(1)];
}

export const sizeOf = (bytes: Buffer): number | undefined => endOf(bytes, 0);

export const encoded = (words: Words): Buffer =>
  Buffer.from(`*${words.length}\r\n${words.map((word) => `$${word.length}\r\n${word}\r\n`).join('')}`, 'latin1');

const SUBSCRIBES = /^[PS]?(UN)?SUBSCRIBE$/;
/** After these, answers and commands do not come in pairs. */
const STREAMS = /^(MONITOR|CLIENT REPLY)\b/i;

export function passRedis({ near, far, deal, arrived }: RedisPassage): void {
  let [isResp3, isPlain] = [false, false];
  let queued: Words[] | undefined;
  let awaited: { readonly isHeard: boolean; done(line: string): void } | undefined;
  let queue: Promise<unknown> = Promise.resolve();
  const exchange = (bytes: Buffer, isHeard: boolean) =>
    new Promise<string>((done) => {
      if (far.destroyed) return done('');
      awaited = { isHeard, done };
      far.write(bytes);
    });
  far.on('close', () => awaited?.done(''));

  onMessages(far, sizeOf, (message) => {
    const isPush = message[0] === 0x3e;
    if (isPush || awaited?.isHeard !== false) writeSoon(near, message);
    if (isPush) return;
    awaited?.done(message.toString('latin1', 0, message.indexOf('\r')));
    awaited = undefined;
  });

  const carryOut = async (message: Buffer, words: Words) => {
    const [command = '', argument] = words;
    /** In RESP3 a subscription is answered by pushes, and the connection still takes other commands. */
    isPlain ||= (SUBSCRIBES.test(command) && !isResp3) || STREAMS.test(`${command} ${argument}`);
    if (isPlain || command === '' || SUBSCRIBES.test(command)) return void far.write(message);
    if (command === 'MULTI') queued ??= [];
    queued?.push(words);
    const commands = queued ?? [words];
    if (/^(EXEC|DISCARD|RESET)$/.test(command)) queued = undefined;
    if (command === 'HELLO') isResp3 = (await exchange(message, true)).startsWith('%');
    else if (queued !== undefined || (commands.length > 1 && command !== 'EXEC')) await exchange(message, true);
    else
      await deal({
        commands,
        send: (isHeard) => exchange(message, isHeard),
        ask: (own) => exchange(encoded(own), false),
      });
  };
  onMessages(near, sizeOf, (message) => {
    const words = wordsIn(message);
    arrived(words);
    queue = queue.then(() => (far.destroyed ? undefined : carryOut(message, words))).catch(() => near.destroy());
  });
}
