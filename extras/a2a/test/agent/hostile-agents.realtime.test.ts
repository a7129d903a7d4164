/** Whatever an agent answers, or does not, a run ends in time and says what came. */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, test } from 'vitest';
import { keyNamed } from '../../../../extras/a2a/delegator/signing.ts';
import { COMPENSATION_URI } from '../../../../model/delegation/extension.ts';
import { suiteOn } from './suite-on.ts';

type Serve = (response: ServerResponse, request: IncomingMessage) => void;

const says =
  (text: string, status = 200): Serve =>
  (response) =>
    void response.writeHead(status, { 'content-type': 'application/json' }).end(text);

const ENDINGS: Readonly<Record<string, readonly [Serve, RegExp]>> = {
  'nothing at all': [() => {}, /no whole answer in/],
  'half an answer': [
    (response) => {
      response.writeHead(200, { 'content-length': '5000' }).write('{"jsonrpc"');
      setTimeout(() => response.destroy(), 50);
    },
    /closed|terminated|aborted/,
  ],
  'an answer that never ends': [(response) => void response.write(' '), /no whole answer in/],
  megabytes: [(response) => void response.end(`"${'x'.repeat(3_000_000)}"`), /more than 2097152 bytes/],
  'a page': [says('<html>It works!</html>'), /<html>It works!/],
  null: [says('null'), /null|no JSON object/],
  'a list of lists': [says(`${'['.repeat(100_000)}${']'.repeat(100_000)}`), /\[\[\[|no JSON object/],
  'no text': [(response) => void response.end(Buffer.from([0xff, 0xfe, 0x00])), /not UTF-8/],
  'a redirect': [(response) => void response.writeHead(302, { location: 'http://192.0.2.1/' }).end(), /redirect/],
  'an error of the server': [says('{"detail":"down"}', 503), /HTTP 503/],
};

/** Runs a case against a server, and returns all that the result says. */
async function ending(serve: (url: string) => Serve): Promise<{ readonly verdict: string; readonly text: string }> {
  const server = createServer((request, response) => {
    request.resume();
    serve(`http://127.0.0.1:${(server.address() as AddressInfo).port}`)(response, request);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  try {
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    const { cases } = await suiteOn(url, { responseTimeoutMs: 1_500, hasProbe: false, only: ['statement'] });
    return { verdict: cases[0]?.verdict.verdict ?? '', text: JSON.stringify(cases) };
  } finally {
    server.closeAllConnections();
    server.close();
  }
}

const cardOf = (url: string): string =>
  JSON.stringify({
    name: 'Hostile',
    version: '1',
    supportedInterfaces: [{ url: `${url}/rpc`, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }],
    capabilities: {
      extensions: [
        {
          uri: COMPENSATION_URI,
          params: { organization: url, manifest: url, serial: 1, keys: [keyNamed('hostile').published] },
        },
      ],
    },
  });

test.concurrent.each(Object.entries(ENDINGS))('%s instead of a card', async (_, [serve, said]) => {
  const { verdict, text } = await ending(() => serve);
  expect(verdict).toBe('could not run');
  expect(text).toMatch(said);
});

test.concurrent.each(Object.entries(ENDINGS))('%s instead of an answer to the order', async (_, [serve, said]) => {
  const { verdict, text } = await ending(
    (url) => (response, request) => (request.method === 'GET' ? says(cardOf(url)) : serve)(response, request),
  );
  expect(verdict).toBe('could not run');
  expect(text).toMatch(said);
});

test.concurrent.each([
  ['a task without an id', { task: { status: { state: 'TASK_STATE_WORKING' } } }, /neither task nor message/],
  ['a state that is no text', { task: { id: '1', status: { state: 7 } } }, /neither task nor message/],
  ['a message', { message: { parts: [{ text: 'What do\n you want?' }] } }, /What do you want\?/],
  ['a task that is over', { task: { id: '1', status: { state: 'TASK_STATE_COMPLETED' } } }, /takes longer/],
  ['a question', { task: { id: '1', status: { state: 'TASK_STATE_INPUT_REQUIRED' } } }, /needs no further input/],
] as const)('an order is answered with %s', async (_, result, said) => {
  const { verdict, text } = await ending(
    (url) => (response, request) =>
      says(request.method === 'GET' ? cardOf(url) : JSON.stringify({ jsonrpc: '2.0', id: 1, result }))(
        response,
        request,
      ),
  );
  expect(verdict).toBe('could not run');
  expect(text).toMatch(said);
});

/** The task is canceled, and questions about compensation get this. */
test.concurrent.each(Object.entries(ENDINGS))('%s instead of a statement', async (_, [serve, said]) => {
  let state = 'TASK_STATE_WORKING';
  const { verdict, text } = await ending((url) => async (response, request) => {
    if (request.method === 'GET') return says(cardOf(url))(response, request);
    let body = '';
    for await (const part of request) body += String(part);
    if (body.includes('"compensate"')) return serve(response, request);
    if (body.includes('SendMessage')) state = 'TASK_STATE_WORKING';
    if (body.includes('CancelTask')) state = 'TASK_STATE_CANCELED';
    const task = { id: '1', status: { state } };
    says(JSON.stringify({ jsonrpc: '2.0', id: 1, result: body.includes('SendMessage') ? { task } : task }))(
      response,
      request,
    );
  });
  expect(verdict).toBe('failed');
  expect(text).toMatch(said);
});
