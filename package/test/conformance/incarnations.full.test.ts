/** A server under test that calls before it listens, as one does that recovers first. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import type { IncomingMessage } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, afterEach, beforeEach, expect, test } from 'vitest';
import { Incarnations } from '../../../conformance/harness/process/incarnations.ts';
import { httpTarget } from '../../../conformance/harness/process/targets/http.ts';
import { inProcessTarget } from '../../../conformance/harness/process/targets/in-process.ts';
import type { Target } from '../../../conformance/harness/process/targets/target.ts';
import {
  CrashSurvivingServer,
  type ResponseWriter,
} from '../../../conformance/harness/process/wire/outliving-server.ts';
import { SAGA_CONTRACT, type SagaMethods } from '../../../extras/sagas/conformance/contract/methods.ts';
import { freePort } from '../../../test/free-port.ts';

const SERVER = `
import { createServer } from 'node:http';
const [, , service, port] = process.argv;
await fetch(service);
const result = { protocolVersion: '0.2', orchestrator: { name: 'n', version: '1' }, capabilities: {} };
createServer(async (request, response) => {
  let text = '';
  for await (const part of request) text += part;
  response.end(text === '' ? '' : JSON.stringify({ jsonrpc: '2.0', id: JSON.parse(text).id, result }));
}).listen(Number(port), '127.0.0.1');
`;

class Service extends CrashSurvivingServer {
  calls = 0;
  onCall = (): void => {};

  get url(): string {
    return this.base;
  }

  protected answer(_: IncomingMessage): Promise<ResponseWriter> {
    this.calls++;
    this.onCall();
    return Promise.resolve((response) => void response.end());
  }
}

const dataDir = mkdtempSync(join(tmpdir(), 'finality-incarnations-'));
const file = join(dataDir, 'server.mjs');
writeFileSync(file, SERVER);
afterAll(() => rmSync(dataDir, { recursive: true, force: true }));

let service: Service;
let lives: Incarnations<SagaMethods>;
beforeEach(async () => {
  service = new Service();
  await service.open();
  const port = await freePort();
  const start = `exec ${process.execPath} ${file} ${service.url} ${port}`;
  lives = livesOf(httpTarget(`http://127.0.0.1:${port}`, { start, kill: 'true' }));
});
afterEach(async () => {
  await lives.end();
  service.close();
});

function livesOf(target: Target): Incarnations<SagaMethods> {
  return new Incarnations(
    SAGA_CONTRACT,
    { target, dataDir, responseTimeoutMs: 10_000, version: '0' },
    {
      opening: (common) => ({ ...common, role: 'saga' }),
      serve: () => ({ kind: 'silence' }),
      answered: () => {},
      onAnomaly: () => {},
      server: service,
    },
  );
}

test('gets an answer at its first start, and after it was killed', async () => {
  expect(await lives.start(0)).toMatchObject({ orchestrator: { name: 'n' } });
  lives.killAtOnce();
  expect(await lives.start(0)).toMatchObject({ orchestrator: { name: 'n' } });
  expect(service.calls).toBe(2);
});

test('can be killed at such a call, and is started again', async () => {
  service.onCall = () => {
    if (service.calls === 1) lives.killAtOnce();
  };
  expect(await lives.start(0)).toBeUndefined();
  expect(await lives.start(0)).toMatchObject({ orchestrator: { name: 'n' } });
  expect(service.calls).toBe(2);
});

test('has no effect with calls that were under way when it was killed, also if it is started again at once', async () => {
  const introduction = { protocolVersion: '0.2', orchestrator: { name: 'n', version: '1' }, capabilities: {} };
  lives = livesOf(inProcessTarget('n', () => ({ handle: async () => introduction })));
  await lives.start(0);
  await (await fetch(service.url)).text();
  const underWay = Array.from({ length: 3 }, () => fetch(service.url, { method: 'POST', body: '{}' }));
  const ended = Promise.allSettled(underWay);
  lives.killAtOnce();
  await lives.start(0);
  expect((await ended).map(({ status }) => status)).toEqual(['rejected', 'rejected', 'rejected']);
  expect(service.calls).toBe(1);
});
