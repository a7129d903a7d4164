/**
 * Reads as much of a write to a store without SQL as a report needs. Of Redis, that is each command with its arguments, and a simple reply. Of MongoDB, it is
 * the name of the command. All other bytes are one value, in which only the names of orders are looked for.
 */
import type { StatementResponse } from '../../../harness/events/events.ts';
import type { Column } from '../../../harness/stores/values.ts';
import type { StatementContents, StatementPiece, StatementRecord } from '../../record/statements.ts';

const BYTES_READ = 16_384;
/** The header of a command, or an argument with its length before it. */
const PART_OF_COMMAND = /\*\d+\r\n|\$(\d+)\r\n/y;
const ONLY_READS =
  /^(H?M?GET|HGETALL|H?EXISTS|P?TTL|SISMEMBER|SMEMBERS|[LXZ]RANGE\w*|ZSCORE|[HLX]LEN|WATCH|find|aggregate)$/;
/** The arguments of these commands may be passwords, whatever they look like. */
const LOGIN = /^(AUTH|HELLO)$/;
/** The field of a hash is shown like a column, if it is a short word. */
const COMMAND_WITH_FIELD = /^H(GET|SET|SETNX|INCRBY|DEL)$/;
const OPTION = /^(NX|XX|EX|PX|GET|KEEPTTL)$/i;
/** A message of MongoDB has its code behind 12 bytes. The name of the first field of its document is the command. */
const MONGODB = { codeAt: 12, opMsg: 2013, commandAt: 26 } as const;

function mongodbCommandsIn(bytes: Buffer): readonly string[] {
  if (bytes.length <= MONGODB.commandAt || bytes.readInt32LE(MONGODB.codeAt) !== MONGODB.opMsg) return [];
  const [name = ''] = bytes.toString('latin1', MONGODB.commandAt, MONGODB.commandAt + 21).split('\0');
  return /^[a-z]{3,20}$/i.test(name) ? [name] : [];
}

function redisCommandsIn(text: string): readonly (readonly string[])[] {
  const commands: string[][] = [];
  PART_OF_COMMAND.lastIndex = 0;
  for (let part = PART_OF_COMMAND.exec(text); part !== null; part = PART_OF_COMMAND.exec(text)) {
    const { lastIndex } = PART_OF_COMMAND;
    if (part[1] === undefined) commands.push([]);
    else {
      const argument = text.slice(lastIndex, lastIndex + Number(part[1]));
      commands.at(-1)?.push(Buffer.from(argument, 'latin1').toString());
      PART_OF_COMMAND.lastIndex += Number(part[1]) + 2;
    }
  }
  return commands.filter(([name = '']) => /^[a-z]{3,20}$/i.test(name));
}

/** Splits a command into its code, which a report shows as it is, and its values (`{ value }`), which the report may hide. */
function piecesOfCommand([name = '', ...args]: readonly string[]): readonly StatementPiece[] {
  const command = name.toUpperCase();
  const isCode = (argument: string, index: number): boolean =>
    (index === 1 && COMMAND_WITH_FIELD.test(command) && /^[a-z_]{2,16}$/i.test(argument)) ||
    (index > 1 && command === 'SET' && OPTION.test(argument));
  /** The key and the field say what a value is, as in `HSET user:7 pin 4839`. */
  const nameOf = (index: number): string => `${args[0]} ${args[index - 1] ?? ''}`;
  const shown = LOGIN.test(command) ? [] : args;
  return [
    command,
    ...shown.flatMap((value, index) => [' ', isCode(value, index) ? value : { name: nameOf(index), value }]),
  ];
}

const beginningOf = (bytes: Buffer): string => bytes.toString('latin1', 0, BYTES_READ);

/** Gives a write its `shape`, which names it by its commands, such as `HGET; HINCRBY`, and says whether it only reads, changes a number, or writes. */
export function describeWrite(bytes: Buffer): Pick<StatementRecord, 'shape' | 'kind'> {
  const text = beginningOf(bytes);
  const ofRedis = redisCommandsIn(text).map(([name = '']) => name.toUpperCase());
  const commands = ofRedis.length > 0 ? ofRedis : mongodbCommandsIn(bytes);
  const isRead = commands.length > 0 && commands.every((command) => ONLY_READS.test(command));
  const isUpdate = commands.some((command) => /INCR|DECR/.test(command));
  return { shape: commands.join('; ') || 'a write', kind: isRead ? 'read' : isUpdate ? 'update' : 'write' };
}

export function responseOf(reply: Buffer): StatementResponse {
  const code = /^-([A-Z]{3,12}) /.exec(reply.toString('latin1', 0, 16))?.[1];
  return code === undefined ? { kind: 'other', text: 'done' } : { kind: 'error', text: `error ${code}` };
}

/** Reads a reply of Redis that is one number, one string or nil. The words of its command serve as its name. */
function rowOf(reply: Buffer, command: readonly string[]): readonly Column[] {
  const text = reply.toString('utf8', 0, BYTES_READ);
  if (/^([$*]-1|_)\r\n$/.test(text)) return [{ name: '', value: null }];
  const value = /^(?::|\$\d+\r\n)(.*)\r\n$/.exec(text)?.[1];
  return value === undefined ? [] : [{ name: command.join(' '), value }];
}

/** `names` are the keys and accounts that the relay has found in the bytes. */
export function contentsOfWrite(bytes: Buffer, names: readonly string[], reply: Buffer | undefined): StatementContents {
  const commands = redisCommandsIn(beginningOf(bytes));
  if (commands.length === 0) {
    const pieces = [`${describeWrite(bytes).shape} for`, ...names.flatMap((value) => [' ', { name: '', value }])];
    return { pieces: names.length === 0 ? [describeWrite(bytes).shape] : pieces, firstRow: [] };
  }
  const pieces = commands.flatMap((command, index) => [index === 0 ? '' : '; ', ...piecesOfCommand(command)]);
  return { pieces, firstRow: reply === undefined || commands.length > 1 ? [] : rowOf(reply, commands.flat()) };
}
