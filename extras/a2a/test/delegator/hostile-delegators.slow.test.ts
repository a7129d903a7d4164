/** Whatever a delegator sends to the played agent, the harness lives, and its verdict says what was wrong. */
import { connect } from 'node:net';
import { expect, test } from 'vitest';
import { inProcessTarget } from '../../../../conformance/harness/process/targets/in-process.ts';
import { runSuite } from '../../../../conformance/harness/runner/suite.ts';
import { ORGANIZATION } from '../../../../extras/a2a/delegator/cards.ts';
import { DELEGATOR } from '../../../../extras/a2a/delegator/role.ts';
import { COMPENSATION_URI } from '../../../../model/delegation/extension.ts';

/** What the case `canceled` sees of a delegator that keeps its budget, and sends these bytes instead of its order. */
async function seenAfter(bytes: string): Promise<readonly string[]> {
  const handle = async (method: string, params: unknown) => {
    if (method === 'delegation.begin') {
      const { port } = new URL((params as { readonly agent: string }).agent);
      const socket = connect(Number(port), '127.0.0.1').on('error', () => {});
      await new Promise((resolve) => socket.resume().end(bytes).on('close', resolve));
    }
    const delegator = { name: 'hostile', version: '1' };
    return { protocolVersion: '0.1', delegator, capabilities: { virtualClock: true }, held: true, now: 0 };
  };
  const { cases } = await runSuite(DELEGATOR, {
    target: inProcessTarget('a delegator', async () => ({ handle })),
    version: 'test',
    responseTimeoutMs: 30_000,
    level: 'MUST',
    only: ['canceled'],
    dataDir: () => 'memory',
  });
  return cases.flatMap(({ failed }) => failed.map(({ clause, saw }) => `${clause}: ${saw}`));
}

const post = (body: string, extension = COMPENSATION_URI) =>
  `POST /a2a HTTP/1.1\r\nHost: agent\r\nA2A-Extensions: ${extension}\r\nContent-Length: ${body.length}\r\n\r\n${body}`;
const call = (method: string, params: unknown) => JSON.stringify({ jsonrpc: '2.0', id: 1, method, params });
const metadata = (changes: object) => ({
  [COMPENSATION_URI]: {
    type: 'compensate',
    organization: ORGANIZATION,
    taskId: 'task-canceled-1',
    key: 'k'.repeat(22),
    ...changes,
  },
});
const question = (data: object, message: object = {}) =>
  call('SendMessage', {
    message: { messageId: 'm', extensions: [COMPENSATION_URI], metadata: metadata(data), ...message },
  });

test.concurrent.each([
  ['no JSON', post('{"jsonrpc'), 'no JSON-RPC call'],
  ['null', post('null'), 'no JSON-RPC call'],
  ['lists in lists', post('['.repeat(100_000) + ']'.repeat(100_000)), 'no JSON-RPC call'],
  ['a number as its message', post(call('SendMessage', { message: 7 })), 'params.message'],
  ['an object as its key', post(question({ key: {} })), 'schema at "key"'],
  ['another extension in its header', post(question({}), 'urn:other'), 'header a2a-extensions'],
  ['no extension in its message', post(question({}, { extensions: [] })), 'message.extensions'],
  ['a taskId in its message', post(question({}, { taskId: 'task-canceled-1' })), 'has a taskId'],
  ['another organization', post(question({ organization: 'https://buyer.example' })), 'buyer.example'],
  ['an unknown task', post(question({ taskId: 'D-17' })), 'never named'],
  ['two tasks', post(call('CancelTask', { id: 'D-17', metadata: metadata({ type: 'revoke' }) })), 'another task'],
])('a request with %s is refused, and the verdict says why', async (_, bytes, words) => {
  expect(await seenAfter(bytes)).toEqual([expect.stringMatching(new RegExp(`^A2A-REQUEST: .*${words}`))]);
});

test.concurrent.each([
  ['no HTTP', '\0\0\0'],
  ['half a request', post(question({})).slice(0, -9)],
  ['a request of 40 MB', post(' '.repeat(40_000_000))],
  ['an unknown method', post(call('__proto__', {}))],
])('%s counts as no request', async (_, bytes) => {
  expect(await seenAfter(bytes)).toEqual(['GATE-08: it does not ask for compensation']);
});
