/**
 * Recognizes *plain writes*: statements that do nothing but add, change or remove items of one table or key, such as `LPUSH jobs`. The checker
 * follows them to see whether a store still has a job. Each function returns undefined if the statement may do more than that, since nothing is
 * certain then.
 */
import type { PlainWrite } from '../../../conformance/harness/events/events.ts';
import type { RedisCommandWords } from '../../../conformance/harness/stores/redis-wire.ts';
import { tablesOf, type WritingRoutines } from '../../../conformance/harness/stores/statements.ts';
import { keySetIfAbsentBy, keysAwaitedBy, kindOfCommands } from './commands.ts';

const VERB_OF_SQL: Readonly<Record<string, PlainWrite['verb']>> = {
  insert: 'adds',
  update: 'changes',
  delete: 'removes',
};

/** `shape` is the statement without its values, and `routines` names the database's stored functions and triggers. */
export function plainWritesOfSql(shape: string, routines: WritingRoutines): readonly PlainWrite[] | undefined {
  const verb = VERB_OF_SQL[/^(insert|update|delete)\b[^;]*$/i.exec(shape)?.[1]?.toLowerCase() ?? ''];
  const [collection, ...furtherTables] = tablesOf(shape, 'write').names;
  if (verb === undefined || collection === undefined || furtherTables.length > 0) return undefined;
  const calledNames = shape.toLowerCase().match(/\w+(?=["`]? ?\()/g) ?? [];
  const runsCode = [...calledNames, `trigger on ${collection}`].some((name) => routines.has(name));
  return runsCode ? undefined : [{ collection, verb }];
}

const MOVES = /^B?(RPOPLPUSH|LMOVE)$/;
const VERB_OF_COMMAND: readonly (readonly [RegExp, PlainWrite['verb']])[] = [
  [/^([LR]PUSH|[SXZ]ADD|HM?SET|HSETNX|SET|P?SETEX)$/, 'adds'],
  [/^(P?EXPIRE|HINCRBY|ZINCRBY)$/, 'changes'],
  [/^(B?[LR]POP|B?ZPOPM(IN|AX)|SPOP|[LSZ]REM|XACK|[HX]DEL)$/, 'removes'],
  [/^(DEL|DELEX|DELIFEQ|UNLINK|GETDEL)$/, 'clears'],
];

function plainWritesOfCommand(words: RedisCommandWords): readonly PlainWrite[] | undefined {
  const [command = '', first = '', second = ''] = words;
  if (MOVES.test(command))
    return [
      { collection: first, verb: 'removes' },
      { collection: second, verb: 'receives' },
    ];
  /** A key that is set only if it does not exist is a lock, and no job. */
  if (keySetIfAbsentBy(words) !== undefined) return [{ collection: first, verb: 'changes' }];
  const [, verb] = VERB_OF_COMMAND.find(([commands]) => commands.test(command)) ?? [];
  if (verb === undefined) return kindOfCommands([words]) === 'write' ? undefined : [];
  const awaited = keysAwaitedBy(words);
  return (awaited.length > 0 ? awaited : [first]).map((collection) => ({ collection, verb }));
}

/** `commands` are one command, or those of a transaction. */
export function plainWritesOfRedis(commands: readonly RedisCommandWords[]): readonly PlainWrite[] | undefined {
  const writes = commands.map(plainWritesOfCommand);
  return writes.includes(undefined) ? undefined : writes.flatMap((each) => each ?? []);
}
