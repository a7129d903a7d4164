/** At a port under `allow`, a lost reply is that and nothing else, however slow the server is and however the order is named. */
import { once } from 'node:events';
import { createServer, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { expect, onTestFinished, test } from 'vitest';
import { failedIn, tester } from '../tested.ts';
import { served } from './files.ts';

const { tested, written } = tester();
const options = { only: 'reply-lost', jobs: 1, failFast: true };

/** A file for a new ledger. That books after `workMs`, unless its caller has left by then. */
async function withLedger(STYLE: string, order: string, workMs = 0) {
  const booked: string[] = [];
  const queued: string[] = [];
  let consumer: ServerResponse | undefined;
  const server = createServer(({ url = '' }, response) => {
    const [, verb, id = ''] = url.split('/');
    if (verb === 'list') response.end(JSON.stringify(booked.filter((each) => each === id)));
    if (verb === 'push') response.end(`${queued.push(id)}`);
    if (verb === 'pop') consumer = response;
    if (verb === 'book') {
      const work = setTimeout(() => response.end(`${booked.push(id)}`), workMs);
      response.on('close', () => clearTimeout(work));
    }
    if (queued.length > 0 && consumer?.writableEnded === false && !consumer.destroyed) consumer.end(queued.shift());
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  onTestFinished(() => server.close().closeAllConnections());
  const { port } = server.address() as AddressInfo;
  return {
    ...served('ledger-client.mjs', { STYLE, LEDGER: `http://127.0.0.1:${port}` }),
    allow: [port],
    limits: { runMs: 6_000, repairMs: 1_000 },
    actions: { write: { call: `POST /entries/${order}` } },
    books: { entry: { run: `curl -s --noproxy '*' $LEDGER/list/${order}`, where: {}, atLeastOnce: STYLE === 'pops' } },
  };
}

test.each([50, 600])('a retry without a key fails at a server that takes %d ms', async (workMs) => {
  const { result, text } = await tested(await withLedger('retries', '{order}', workMs), options);
  expect(failedIn(result), text).toEqual(['SAGA-DOUBLE.entry']);
});

test.each(['{order}', '{order.uuid}'])('a lost delivery of %s fails', async (order) => {
  const { result, text } = await tested(await withLedger('pops', order), options);
  expect(failedIn(result), text).toEqual(['EFFECT-ACK.entry']);
});

test('a saved failure that names a message with the UUID by its size is still replayed', async () => {
  const file = await withLedger('retries', '{order.uuid}');
  const [port] = file.allow;
  const { length } =
    `GET /book/${crypto.randomUUID()} HTTP/1.1\r\nHost: 127.0.0.1:${port}\r\nConnection: close\r\n\r\n`;
  const steps = [{ at: `write/port(${port}, ${length} bytes)#1`, fault: 'reply-lost' }];
  const saved = {
    format: 'composite-finality/effects-failure',
    version: 1,
    target: 'ledger',
    breaks: ['SAGA-DOUBLE.entry'],
    steps,
  };
  expect((await tested(file, { schedule: written(saved) })).text).toContain('STILL FAILS');
});
