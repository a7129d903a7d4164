/**
 * Tells the writes of a background job apart, without knowing the store's protocol. A worker polls, sends heartbeats and does its work over
 * the same connections, so its writes cannot simply be counted. The *signature* of a write is a digest of its first words without digits,
 * which are the command and the beginning of its key. So `HINCRBY account:7 held -1901` and `HINCRBY account:8 held -1902` have one signature.
 *
 * Of the bytes, only the names of Redis commands reach a report.
 */
import { hash } from 'node:crypto';
import type { StepInJob } from '../../pause-points/pause-points.ts';

/** Later words may be those of a payload, which differs from job to job. */
const WORDS_OF_SIGNATURE = 4;
const BYTES_READ = 2_048;
const WORD = /^([a-z_-]{3,}|[\da-f]{40})$/i;
const REDIS_COMMAND = /(?<=^|\r\n)\*\d+\r\n\$\d+\r\n([a-z]{3,20})\r\n/gi;
/** A client sends these to set up or to keep its connection. */
const UPKEEP = /^(AUTH|CLIENT|HELLO|INFO|PING|QUIT|SELECT)$/;
const BLOCKING = /^B[LRZ]M?(POP|MOVE)/;
const MOST_COMMANDS_SHOWN = 5;

const beginningOf = (bytes: Buffer): string => bytes.toString('latin1', 0, BYTES_READ);

/** Returns no command for a write to another store than Redis. */
const redisCommandsIn = (text: string): readonly string[] =>
  text.startsWith('*') ? [...text.matchAll(REDIS_COMMAND)].map(([, name = '']) => name.toUpperCase()) : [];

/** True for a command of Redis whose reply comes only once there is a job, such as BLPOP. */
export function waitsForWork(bytes: Buffer): boolean {
  const text = beginningOf(bytes);
  const last = redisCommandsIn(text).at(-1) ?? '';
  return BLOCKING.test(last) || (last.startsWith('XREAD') && /\r\nblock\r\n/i.test(text));
}

/** `names` are the keys and accounts in the bytes. Returns undefined for a write that only keeps the connection up. */
export function asStepInJob(bytes: Buffer, names: readonly string[]): StepInJob | undefined {
  const text = names.reduce((rest, name) => rest.replaceAll(name, ''), beginningOf(bytes));
  const commands = redisCommandsIn(text);
  if (commands.length > 0 && commands.every((command) => UPKEEP.test(command))) return undefined;
  // These two bytes begin a data record of TLS, of which only the length can be compared.
  const isEncrypted = text.startsWith('\x17\x03');
  const words = text.split(/[^\w-]+/).filter((word) => WORD.test(word));
  const essence = isEncrypted ? String(bytes.length) : words.slice(0, WORDS_OF_SIGNATURE).join();
  const shown = commands.length > MOST_COMMANDS_SHOWN ? [...commands.slice(0, MOST_COMMANDS_SHOWN), '…'] : commands;
  return {
    /** A queue ends the job of an order by the same command as its periodic jobs, but only the former is work. */
    signature: hash('sha256', `${names.length > 0} ${essence}`),
    isWrite: true,
    text: commands.length === 0 ? `a write of ${bytes.length} bytes to the store` : `"${shown.join(', ')}" at Redis`,
  };
}
