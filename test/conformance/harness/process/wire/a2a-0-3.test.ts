/** Translations of A2A 0.3, with the official SDK in its compatible mode on the other side. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { type AgentCard, TaskState } from '@a2a-js/sdk';
import { ClientFactory, DefaultAgentCardResolver, JsonRpcTransportFactory } from '@a2a-js/sdk/client';
import { TaskNotCancelableError } from '@a2a-js/sdk/errors';
import { AgentEvent, type AgentExecutor, DefaultRequestHandler, InMemoryTaskStore } from '@a2a-js/sdk/server';
import { jsonRpcHandler, UserBuilder } from '@a2a-js/sdk/server/express';
import express from 'express';
import { expect, it } from 'vitest';
import {
  cardFor03,
  EXTENSIONS_HEADER_03,
  methodOfVersion1For,
  requestIn03,
  responseFrom03,
  responseIn03,
} from '../../../../../conformance/harness/process/wire/a2a-0-3.ts';

const URI = 'urn:example';
const data = { key: 'k' };
const message = { messageId: 'm', role: 'ROLE_USER', parts: [{ text: 'Hello' }], metadata: { [URI]: data } };
const card = (url: string) => ({
  name: 'An agent',
  description: 'It speaks A2A 0.3',
  version: '1.0.0',
  supportedInterfaces: [{ url, protocolBinding: 'JSONRPC', protocolVersion: '0.3' }],
  capabilities: { extensions: [{ uri: URI }] },
  defaultInputModes: ['text/plain'],
  defaultOutputModes: ['text/plain'],
  skills: [],
});

it('an agent on the SDK that offers only 0.3 understands what we ask, and we understand its answers', async () => {
  const heard: unknown[] = [];
  const executor: AgentExecutor = {
    async execute({ taskId, contextId, userMessage, context }, bus) {
      heard.push(userMessage.metadata?.[URI], context?.requestedExtensions);
      const status = { state: TaskState.TASK_STATE_WORKING, message: undefined, timestamp: undefined };
      bus.publish(AgentEvent.task({ id: taskId, contextId, status, artifacts: [], history: [], metadata: {} }));
    },
    async cancelTask() {},
  };
  const handler = new DefaultRequestHandler(
    card('http://127.0.0.1/') as unknown as AgentCard,
    new InMemoryTaskStore(),
    executor,
  );
  const app = express().use(
    jsonRpcHandler({
      requestHandler: handler,
      userBuilder: UserBuilder.noAuthentication,
      legacyCompat: { enabled: true },
    }),
  );
  const server = createServer(app).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const ask = async (method: string, params: object) => {
    const response = await fetch(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`, {
      method: 'POST',
      headers: { 'content-type': 'application/json', [EXTENSIONS_HEADER_03]: URI },
      body: JSON.stringify(requestIn03({ jsonrpc: '2.0', id: 1, method, params })),
    });
    return responseFrom03((await response.json()) as Readonly<Record<string, unknown>>);
  };
  try {
    const begun = await ask('SendMessage', { message, configuration: { returnImmediately: true } });
    expect(begun).toMatchObject({ result: { task: { status: { state: 'TASK_STATE_WORKING' } } } });
    expect(heard).toEqual([data, [URI]]);
    const { id } = (begun as { readonly result: { readonly task: { readonly id: string } } }).result.task;
    expect(await ask('CancelTask', { id })).toMatchObject({
      result: { task: { status: { state: 'TASK_STATE_CANCELED' } } },
    });
    expect(await ask('GetTask', { id: 'another' })).toMatchObject({ error: { code: -32001 } });
  } finally {
    server.close();
  }
});

it('a client on the SDK reads our card as one of 0.3, and our answers to it', async () => {
  const asked: unknown[] = [];
  const task = { id: 't', contextId: 'c', status: { state: 'TASK_STATE_CANCELED' } };
  const ANSWERS: Readonly<Record<string, object>> = {
    SendMessage: { result: { message: { ...message, role: 'ROLE_AGENT' } } },
    GetTask: { result: task },
    CancelTask: { error: { code: -32002, message: 'It has ended' } },
  };
  const server = createServer(async (request, response) => {
    const parts: Buffer[] = [];
    for await (const part of request as AsyncIterable<Buffer>) parts.push(part);
    const { port } = server.address() as AddressInfo;
    if (request.method === 'GET') return response.end(JSON.stringify(cardFor03(card(`http://127.0.0.1:${port}/`))));
    const { id, method } = JSON.parse(Buffer.concat(parts).toString()) as { id: number; method: string };
    asked.push([method, request.headers[EXTENSIONS_HEADER_03]]);
    return response
      .setHeader('content-type', 'application/json')
      .end(JSON.stringify(responseIn03({ jsonrpc: '2.0', id, ...ANSWERS[methodOfVersion1For(method) ?? ''] })));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const legacyCompat = { enabled: true };
  const factory = new ClientFactory({
    cardResolver: new DefaultAgentCardResolver({ legacyCompat }),
    transports: [new JsonRpcTransportFactory({ legacyCompat })],
  });
  try {
    const client = await factory.createFromUrl(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
    const options = { serviceParameters: { 'A2A-Extensions': URI } };
    const about = { id: 't', tenant: '', metadata: {} };
    expect(await client.getTask({ ...about, historyLength: 0 })).toMatchObject({ status: { state: 5 } });
    await expect(client.cancelTask(about, options)).rejects.toThrow(TaskNotCancelableError);
    expect(asked).toEqual([
      ['tasks/get', undefined],
      ['tasks/cancel', URI],
    ]);
  } finally {
    server.close();
  }
});
