/**
 * A journal as the release wrote it, with handles of its issuer. The children are named after their states, and `expected.txt` is
 * what the release itself went on to do.
 */
import { createPrivateKey, createPublicKey } from 'node:crypto';
import { cpSync, mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { afterAll, expect, test } from 'vitest';
import { served } from '../../../../test/conformance/hooks/opened.ts';
import { type HookCall, openJournal } from '../../sink/index.ts';
import { scene } from '../kit/scene.ts';

const folder = mkdtempSync(join(tmpdir(), 'finality-released-'));
cpSync(new URL('../../../../test/released/9ba26207/journals', import.meta.url), folder, { recursive: true });
afterAll(() => rmSync(folder, { recursive: true }));
const textOf = (name: string): string => readFileSync(join(folder, name), 'utf8');

test('the journal goes on as it did', async () => {
  const [{ keys }, children, issuer] = ['keys', 'children', 'issuer'].map((name) => JSON.parse(textOf(`${name}.json`)));
  const { x } = createPublicKey(createPrivateKey({ key: issuer, format: 'jwk' })).export({ format: 'jwk' });
  const lines = [`the keys are a pair: ${x === keys[0].x}`];

  const calls: string[] = [];
  const hook =
    <const Answer>(name: string, answer: Answer) =>
    ({ compositeId }: HookCall) => {
      calls.push(`call ${compositeId} ${name}`);
      return answer;
    };
  const hooks = {
    reserve: hook('reserve', 'done'),
    post: hook('post', 'done'),
    release: hook('release', 'done'),
    reverse: hook('reverse', 'done'),
    lookup: hook('lookUp', 'absent'),
  };
  const committed = new Set<string>();
  const log = await served(async (request, response) => {
    const { id, params } = JSON.parse(await text(request));
    const value = committed.has(params?.compositeId) ? 'COMMIT' : 'EMPTY';
    response.end(JSON.stringify({ jsonrpc: '2.0', id, result: { value, registerId: 'test-log' } }));
  });
  const journal = await openJournal(`sqlite:${join(folder, 'journal.sqlite')}`);
  const { sink } = await scene(() => ({ sinkId: 'bank', journal, hooks, log, keys }));
  const ask = async (method: string, params: object) => Object(await sink.handle(`sink.${method}`, params));

  for (const name of Object.keys(children)) lines.push(`${name} ${(await ask('status', children[name])).state}`);
  const open: readonly { compositeId: string; state: string }[] = (await ask('list', {})).children;
  lines.push(`open: ${open.map(({ compositeId, state }) => `${compositeId} ${state}`)}`);
  const goOn = async (method: string, name: string) =>
    lines.push(`${method} ${name} ${(await ask(method, children[name])).decision}`);
  await goOn('prepare', 'staged');
  committed.add('prepared').add('posted');
  await goOn('commit', 'prepared');
  await goOn('commit', 'posted');
  await goOn('compensate', 'refund');

  expect([...lines, ...calls]).toEqual(textOf('expected.txt').trimEnd().split('\n'));
});
