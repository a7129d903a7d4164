/**
 * An agent that buys things for other organizations, and undoes it when a task is revoked. See ../README.md.
 *
 *     node main.ts --port 4100 --db agent.db
 */
import { parseArgs } from 'node:util';
import { AGENT_CARD_PATH, type AgentCard, generateAgentCardSignature } from '@a2a-js/sdk';
import { DatabaseTaskStore } from '@a2a-js/sdk/server/database';
import { agentCardHandler, jsonRpcHandler, UserBuilder } from '@a2a-js/sdk/server/express';
import canonicalize from 'canonicalize';
import { COMPENSATION_URI, type ExtensionParams, extensionJsonSchema, STATEMENT_TYPE } from 'composite-finality/a2a';
import express from 'express';
import { CompactSign } from 'jose';
import { Kysely, SqliteDialect } from 'kysely';
import { Database } from '../database.ts';
import { CompensatingHandler } from './compensating-handler.ts';
import { keyPair } from './keys.ts';
import { Ledger } from './ledger.ts';
import { Orders } from './orders.ts';
import { Purchasing } from './purchasing.ts';
import { createTaskTable } from './task-table.ts';

const { values } = parseArgs({
  options: {
    port: { type: 'string', default: '4100' },
    db: { type: 'string', default: 'agent.db' },
    organization: { type: 'string', default: 'https://supplier.example' },
    'ms-per-order': { type: 'string', default: '0' },
    /** 0.3: for delegators that speak nothing newer. */
    a2a: { type: 'string', default: '1.0' },
  },
});
const MANIFEST_PATH = '/a2a-compensation/manifest.json';
const url = `http://127.0.0.1:${values.port}`;

const db = new Database(values.db);
createTaskTable(db);
const cardKey = await keyPair(`${values.db}.card-key.json`);
const statementKey = await keyPair(`${values.db}.statement-key.json`);

const params: ExtensionParams = {
  organization: values.organization,
  manifest: url + MANIFEST_PATH,
  serial: 1,
  keys: [statementKey.published],
};
const card: AgentCard = {
  name: 'Purchasing',
  description: 'Orders each line of a message',
  version: '1.0.0',
  supportedInterfaces: [{ url: `${url}/a2a`, protocolBinding: 'JSONRPC', protocolVersion: values.a2a, tenant: '' }],
  provider: { organization: 'Supplier', url: values.organization },
  capabilities: {
    streaming: false,
    pushNotifications: false,
    extensions: [
      {
        uri: COMPENSATION_URI,
        description: 'Undoes what a revoked task has done, and signs a statement about it',
        required: false,
        params,
      },
    ],
  },
  securitySchemes: {},
  securityRequirements: [],
  defaultInputModes: ['text/plain'],
  defaultOutputModes: ['text/plain'],
  skills: [
    {
      id: 'purchase',
      name: 'Purchase',
      description: 'One order a line',
      tags: ['procurement'],
      examples: [],
      inputModes: [],
      outputModes: [],
      securityRequirements: [],
    },
  ],
  signatures: [],
};
const signedCard = await generateAgentCardSignature(cardKey.secret, {
  alg: 'EdDSA',
  kid: cardKey.published.kid,
  typ: 'JOSE',
})(card);

const ledger = new Ledger(db);
const orders = new Orders(`${values.db}.orders`, Number(values['ms-per-order']));
const purchasing = new Purchasing(ledger, orders);
const tasks = new DatabaseTaskStore(new Kysely({ dialect: new SqliteDialect({ database: db }) }));
const handler = new CompensatingHandler(card, tasks, purchasing, {
  organization: values.organization,
  ledger,
  isCalling: (task) => purchasing.isCalling(task),
  reverse: (task) => purchasing.reverse(task),
  canonical: (statement) => canonicalize(statement) ?? '',
  sign: (text) =>
    new CompactSign(new TextEncoder().encode(text))
      .setProtectedHeader({ alg: 'EdDSA', kid: statementKey.published.kid, typ: STATEMENT_TYPE })
      .sign(statementKey.secret),
});

const server = express()
  .use(
    `/${AGENT_CARD_PATH.replace(/^\//, '')}`,
    agentCardHandler({ agentCardProvider: async () => signedCard, cache: { maxAge: 0 } }),
  )
  .get(MANIFEST_PATH, (_, response) => void response.json(extensionJsonSchema()))
  .use(
    '/a2a',
    jsonRpcHandler({
      requestHandler: handler,
      userBuilder: UserBuilder.noAuthentication,
      legacyCompat: { enabled: true },
    }),
  )
  .listen(Number(values.port), '127.0.0.1', () => {
    const trust = JSON.stringify({ [values.organization]: [cardKey.published] });
    process.stdout.write(`${url}\nFor the trust.json of a delegator: ${trust}\n`);
  });

/** The running agent, for a program that imports this file. */
export const agent = { server, signedCard, cardKey, statementKey, db, ledger, orders, purchasing, handler };
