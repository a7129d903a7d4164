/** Commands of Redis: how they are framed on the wire, and their names and kinds as fault points. */
import { Socket } from 'node:net';
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { commandWordsIn, encodeRedisCommand, onRespParts } from '../../../conformance/harness/stores/redis-wire.ts';
import { kindOfCommands, redisResponseOf, shapeOfCommand } from '../../../extras/effects/database/commands.ts';
import { seedOr } from '../../../test/search.ts';

/** The parts of each whole message in these pieces. */
function messagesIn(...pieces: readonly Buffer[]): readonly Buffer[][] {
  const [socket, messages] = [new Socket(), [[]] as Buffer[][]];
  onRespParts(socket, (part, isLast) => {
    messages.at(-1)?.push(part);
    if (isLast) messages.push([]);
  });
  for (const piece of pieces) socket.emit('data', piece);
  return messages.slice(0, -1);
}

it('a command is read back as it was written, and no part of it is taken for a whole one', async () => {
  const word = fc.uint8Array({ maxLength: 20 }).map((bytes) => Buffer.from(bytes).toString('latin1'));
  const law = fc.property(fc.array(fc.oneof(word, fc.constant('\r\n*1\r\n'))), fc.nat(), (words, cut) => {
    const bytes = encodeRedisCommand(['SET', ...words]);
    const [head, tail] = [bytes.subarray(0, cut % bytes.length), bytes.subarray(cut % bytes.length)];
    expect(messagesIn(head, Buffer.concat([tail, bytes])).map(commandWordsIn)).toEqual(
      Array(2).fill(['SET', ...words]),
    );
    expect(messagesIn(head)).toEqual([]);
  });
  await fc.assert(law, { seed: seedOr(1) });
});

it.each(['_', '$-1', '*-1', ':3', '*0', '%1\r\n+a\r\n~2\r\n#t\r\n,1.5', '|1\r\n+a\r\n:1\r\n=5\r\ntxt:a', 'GET 7'])(
  '%j is one message',
  (text) =>
    expect(messagesIn(Buffer.from(`${text}\r\n+OK\r\n`)).map((parts) => parts.join(''))).toEqual([
      `${text}\r\n`,
      '+OK\r\n',
    ]),
);

it.each([
  ['set lock:order-1a secret px 30000 nx', 'SET lock:{order} PX NX', 'write'],
  ['set mode nx', 'SET mode', 'write'],
  ['get sess:4f9a-77', 'GET sess:?', 'read'],
  ['hget sess:AbcdEfghIjklMnopQr field', 'HGET sess:?', 'read'],
  ['eval return 1 bull:mails:wait', 'EVAL 63143b bull:mails:wait', 'write'],
  ['evalsha 63143B6F8007B98C53CA2149822777B3566F9241 0 argument', 'EVAL 63143b', 'write'],
  ['brpop jobs 0', 'BRPOP jobs', 'upkeep'],
  ['bitop and a b', 'BITOP and', 'write'],
])('%s is named %s, and is a %s', (line, name, kind) => {
  const words = commandWordsIn([Buffer.from(line)]);
  expect([shapeOfCommand(words, (text) => text), kindOfCommands([words])]).toEqual([name, kind]);
});

it('an answer says as data whether the command has failed or found nothing', () => {
  const lines = ['+OK', ':1', '_', '$-1', ':0', ':4242', '-WRONGTYPE secret', ''];
  const kinds = lines.map((line) => redisResponseOf(line).kind);
  expect(kinds).toEqual(['ok', 'ok', 'nothing', 'nothing', 'nothing', 'value', 'error', 'other']);
});

it('an answer shows no value but a small number', () => {
  const lines = ['+OK', '_', '$-1', ':1', ':4242', '+secret', '$6', '-WRONGTYPE secret'];
  expect(lines.map((line) => redisResponseOf(line).text)).toEqual([
    'OK',
    'nil',
    'nil',
    '1',
    '4242',
    'a value',
    'a value',
    'error WRONGTYPE',
  ]);
});

it.each([
  [['MULTI', 'LLEN', 'LLEN', 'EXEC'], 'read'],
  [['MULTI', 'LLEN', 'LPOP', 'EXEC'], 'write'],
])('the transaction %j is a %s', (names, kind) => expect(kindOfCommands(names.map((name) => [name]))).toBe(kind));
