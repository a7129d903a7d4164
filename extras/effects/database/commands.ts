/**
 * Names and classifies the commands of Redis for `redis.ts`. A command's *shape* is its name as a fault point, such as `SET lock:{order} NX`. Saved
 * failures store shapes, so a shape must be the same in every run and release. `RedisCommandWords` are a command and its arguments.
 */
import { createHash } from 'node:crypto';
import type { StatementResponse } from '../../../conformance/harness/events/events.ts';
import type { RedisCommandWords } from '../../../conformance/harness/stores/redis-wire.ts';
import type { Kind } from '../../../conformance/harness/stores/statements.ts';

/** Matches the kind `upkeep`, which is no fault point: commands about the connection or the server, those that block, and pub/sub. */
const UPKEEP =
  /^(AUTH|SELECT|PING|ECHO|TIME|INFO|CLIENT|COMMAND|CONFIG|QUIT|RESET|SCRIPT|FUNCTION|MULTI|DISCARD|(UN)?WATCH|WAIT\w*|B[LRZ]\w+|XREAD\w*|S?PUB\w+)$/;
/** Every other command is taken for a write. */
const READ =
  /^(M?GET|GETRANGE|STRLEN|EXISTS|P?TTL|TYPE|KEYS|[HSZ]?SCAN|H(M?GET|GETALL|EXISTS|LEN|KEYS|VALS)|L(LEN|RANGE|INDEX|POS)|S(MEMBERS|M?ISMEMBER|CARD)|Z(M?SCORE|CARD|COUNT|(REV)?(RANK|RANGE(BY\w+)?))|X(LEN|(REV)?RANGE|INFO|PENDING)|JSON\.M?GET|\w+_RO)$/;
const OPTION = /^(NX|XX|EX|PX)$/;

export function kindOfCommands(commands: readonly RedisCommandWords[]): Kind {
  const names = commands.map(([name = '']) => name).filter((name) => !UPKEEP.test(name));
  if (names.length === 0) return 'upkeep';
  const queued = names.filter((name) => name !== 'EXEC');
  return queued.length > 0 && queued.every((name) => READ.test(name)) ? 'read' : 'write';
}

/**
 * Replaces each part of a key that may be an id or a token by `?`. The caller has already removed the run's random text, which leaves an order as
 * `order-1a`.
 */
export const shapeOfKey = (key: string): string =>
  key
    .replace(/order-1[a-z]?/g, '{order}')
    .replace(/[^:{}]+/g, (part) => (/\d|[^!-~]|^(?=.*[a-z])(?=.*[A-Z]).{16}/.test(part) ? '?' : part));

const optionsOf = ([command, , , ...rest]: RedisCommandWords): RedisCommandWords =>
  command === 'SET' ? rest.map((word) => word.toUpperCase()).filter((word) => OPTION.test(word)) : [];

const digestOf = (script: string): string => createHash('sha1').update(script, 'latin1').digest('hex');

/** Remembers what each script calls, since a client sends its text once, and from then on only its digest. */
export class LuaScripts {
  private readonly callsByDigest = new Map<string, readonly string[]>();

  /**
   * Whether the command names a script by an unknown digest. Client libraries send the digest first, and the text only after the server's NOSCRIPT.
   * That first try does nothing.
   */
  namesUnknownScript([command = '', digest = '']: RedisCommandWords): boolean {
    return command.startsWith('EVALSHA') && !this.callsByDigest.has(digest.toLowerCase());
  }

  /** Returns the commands that a Lua script calls, and none for a command that is no script. */
  callsOf([command = '', first = '', second = '']: RedisCommandWords): readonly string[] {
    if (command.startsWith('EVALSHA')) return this.callsByDigest.get(first.toLowerCase()) ?? [];
    if (!/^(EVAL|SCRIPT)/.test(command)) return [];
    const text = command === 'SCRIPT' ? second : first;
    const calls = [...new Set(text.match(/(?<=call\(\s{0,40}["'])[a-z.]+/gi))];
    this.callsByDigest.set(digestOf(text), calls);
    return calls;
  }
}

/** The keys and the values of a command, without the text of its script and the number of that script's keys. */
export const argumentsOf = (words: RedisCommandWords): RedisCommandWords =>
  words.slice(/^(EVAL|FCALL)/.test(words[0] ?? '') ? 3 : 1);

/**
 * Returns the command with the shape of its first key. A script has the same name whether it comes by its text or by its digest. `scrubbed` removes
 * the values that differ between runs.
 */
export function shapeOfCommand(words: RedisCommandWords, scrubbed: (text: string) => string): string {
  const [command = '', first, count, firstOfScript] = words;
  const shaped = (key: string | undefined) => (key === undefined ? [] : [shapeOfKey(scrubbed(key))]);
  if (!/^(EVAL|FCALL)/.test(command)) return [command, ...shaped(first), ...optionsOf(words)].join(' ');
  const isText = /^EVAL(_RO)?$/.test(command);
  const script = isText ? digestOf(String(first)) : String(first);
  const name = command.startsWith('EVAL') ? `EVAL ${script.slice(0, 6).toLowerCase()}` : `FCALL ${script}`;
  return [name, ...shaped(count === '0' ? undefined : firstOfScript)].join(' ');
}

/** The command with its first key as it is. That tells the heartbeat `SET shop-1` from the work `SET 7f3a`, which has its shape. */
export function commandWithExactKey([command = '', first, count, firstOfScript]: RedisCommandWords): string {
  if (!/^(EVAL|FCALL)/.test(command)) return `${command} ${first}`;
  return `EVAL ${count === '0' ? '' : firstOfScript}`;
}

/** The keys from which a blocking command takes an item; none for any other command. */
export function keysAwaitedBy([command = '', ...rest]: RedisCommandWords): RedisCommandWords {
  if (/^(BRPOPLPUSH|BLMOVE)$/.test(command)) return rest.slice(0, 1);
  if (/^B[LZ]MPOP$/.test(command)) return rest.slice(2, 2 + Number(rest[1]));
  if (/^B([LR]POP|ZPOPM(IN|AX))$/.test(command)) return rest.slice(0, -1);
  if (command !== 'XREADGROUP') return [];
  const keysAndIds = rest.slice(rest.findIndex((word) => word.toUpperCase() === 'STREAMS') + 1);
  return keysAndIds.slice(0, keysAndIds.length / 2);
}

/** The key that the command sets only if it does not exist. */
export const keySetIfAbsentBy = (words: RedisCommandWords): string | undefined =>
  words[0] === 'SETNX' || optionsOf(words).includes('NX') ? words[1] : undefined;

/** Summarizes a response from its first line in the protocol RESP. The summary shows no stored text, and no number of more than seven digits. */
export function redisResponseOf(line: string): StatementResponse {
  if (/^([$*]-1|_)$/.test(line)) return { kind: 'nothing', text: 'nil' };
  if (/^[-!]/.test(line)) return { kind: 'error', text: `error ${/^-([A-Z]+)/.exec(line)?.[1] ?? ''}`.trimEnd() };
  if (line === ':0') return { kind: 'nothing', text: '0' };
  if (line === '+OK' || line === ':1') return { kind: 'ok', text: line.slice(1) };
  if (/^:-?\d{1,7}$/.test(line)) return { kind: 'value', text: line.slice(1) };
  return line === '' ? { kind: 'other', text: 'nothing' } : { kind: 'value', text: 'a value' };
}
