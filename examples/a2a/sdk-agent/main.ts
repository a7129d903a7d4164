/**
 * A travel agent as the official SDK's samples write one: nothing in it knows of compensation. See ../README.md.
 *
 *     node main.ts --port 4200 --data travel
 */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { A2A_PROTOCOL_VERSION, AGENT_CARD_PATH, type AgentCard } from '@a2a-js/sdk';
import { DefaultRequestHandler } from '@a2a-js/sdk/server';
import { DatabaseTaskStore } from '@a2a-js/sdk/server/database';
import { agentCardHandler, jsonRpcHandler, UserBuilder } from '@a2a-js/sdk/server/express';
import express from 'express';
import { Kysely, SqliteDialect } from 'kysely';
import { createTaskTable } from '../agent/task-table.ts';
import { Database } from '../database.ts';
import { TravelAgentExecutor } from './executor.ts';
import { Hotel } from './hotel.ts';

const { values } = parseArgs({
  options: {
    port: { type: 'string', default: '4200' },
    data: { type: 'string', default: process.env.FINALITY_DATA_DIR ?? 'travel' },
    'ms-per-step': { type: 'string', default: '1000' },
  },
});
const url = `http://127.0.0.1:${values.port}`;

const card: AgentCard = {
  name: 'Travel agent',
  description: 'Books a hotel',
  supportedInterfaces: [
    { url: `${url}/`, protocolBinding: 'JSONRPC', tenant: '', protocolVersion: A2A_PROTOCOL_VERSION },
  ],
  provider: { organization: 'Travel Ltd', url: 'https://travel.example' },
  version: '1.0.0',
  capabilities: { streaming: true, pushNotifications: false, extensions: [], extendedAgentCard: false },
  securitySchemes: {},
  securityRequirements: [],
  defaultInputModes: ['text'],
  defaultOutputModes: ['text', 'task-status'],
  skills: [
    {
      id: 'trip',
      name: 'Trip',
      description: 'Books a double room for two nights',
      tags: ['travel'],
      examples: ['Two nights in Turin'],
      inputModes: ['text'],
      outputModes: ['text', 'task-status'],
      securityRequirements: [],
    },
  ],
  documentationUrl: '',
  signatures: [],
};

mkdirSync(values.data, { recursive: true });
const executor = new TravelAgentExecutor(new Hotel(join(values.data, 'hotel')), Number(values['ms-per-step']));
const database = new Database(join(values.data, 'tasks.db'));
createTaskTable(database);
const tasks = new DatabaseTaskStore(new Kysely({ dialect: new SqliteDialect({ database }) }));
const requestHandler = new DefaultRequestHandler(card, tasks, executor);

express()
  .use(`/${AGENT_CARD_PATH}`, agentCardHandler({ agentCardProvider: requestHandler }))
  .use(jsonRpcHandler({ requestHandler, userBuilder: UserBuilder.noAuthentication }))
  .listen(Number(values.port), '127.0.0.1', () => process.stdout.write(`${card.name}: ${url}\n`));
