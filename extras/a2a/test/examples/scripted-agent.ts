/** An agent that says what a test wants it to say, under a card that is signed as it should be, or not. */
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { AgentCard, generateAgentCardSignature } from '@a2a-js/sdk';
import { CompactSign, calculateJwkThumbprint, exportJWK, generateKeyPair, importJWK, type JWK } from 'jose';
import {
  COMPENSATION_URI,
  type CompensationAnswer,
  type ExtensionParams,
  STATEMENT_TYPE,
} from '../../../../model/delegation/extension.ts';
import { canonicalJson } from '../../../../model/json/canonical-json.ts';

export const ORGANIZATION = 'https://supplier.example';

export async function newKey(): Promise<JWK & { readonly kid: string }> {
  const { privateKey } = await generateKeyPair('EdDSA', { crv: 'Ed25519', extractable: true });
  const jwk = await exportJWK(privateKey);
  return { ...jwk, kid: await calculateJwkThumbprint(jwk) };
}

export const publicHalf = ({ d: _, ...published }: JWK): JWK => published;

export async function signedText(text: string, key: JWK, typ = STATEMENT_TYPE): Promise<string> {
  return new CompactSign(new TextEncoder().encode(text))
    .setProtectedHeader({ alg: 'EdDSA', kid: key.kid ?? '', typ })
    .sign(await importJWK(key, 'EdDSA'));
}
export const signed = (statement: object, key: JWK) => signedText(canonicalJson(statement), key);

export interface Question {
  readonly method: string;
  readonly params: Readonly<Record<string, unknown>>;
  /** What stands under the extension's URI. */
  readonly data: Readonly<Record<string, string>> | undefined;
}

interface Params {
  readonly metadata?: Readonly<Record<string, Readonly<Record<string, string>>>>;
  readonly message?: Params;
}

export class ScriptedAgent {
  readonly cardKey: JWK;
  readonly key: JWK & { readonly kid: string };
  readonly asked: Question[] = [];
  state = 'TASK_STATE_WORKING';
  /** Changes the extension's data in the card; undefined: the card has none. */
  params: Partial<ExtensionParams> | undefined = {};
  cardSigner: JWK;
  /** Added to the address in the card. */
  path = '';
  /** Answers a question about compensation. `never`: not at all; `task`: takes it for work. */
  answer: (data: Readonly<Record<string, string>>) => Promise<CompensationAnswer | 'never' | 'task'> = async () =>
    'never';
  /** What the answer to CancelTask is instead of the task. */
  onCancel: 'task' | 'never' | number = 'task';
  readonly #server: Server;

  private constructor(cardKey: JWK, key: JWK & { readonly kid: string }) {
    this.cardKey = cardKey;
    this.cardSigner = cardKey;
    this.key = key;
    this.#server = createServer(async (request, response) => {
      const reply = request.method === 'GET' ? await this.#card() : await this.#reply(await textOf(request));
      if (reply !== undefined) response.setHeader('content-type', 'application/json').end(JSON.stringify(reply));
    });
  }

  static async start(): Promise<ScriptedAgent> {
    const agent = new ScriptedAgent(await newKey(), await newKey());
    agent.#server.listen(0, '127.0.0.1');
    await once(agent.#server, 'listening');
    return agent;
  }

  get url(): string {
    const address = this.#server.address();
    return `http://127.0.0.1:${typeof address === 'object' ? address?.port : ''}`;
  }

  stop(): void {
    this.#server.closeAllConnections();
    this.#server.close();
  }

  /** A statement that is right in every way, apart from the changes. */
  statement({ organization, taskId, key }: Readonly<Record<string, string>>, changes: object = {}): object {
    const about = { organization, taskId, key, quiesced: true, issuedAt: '2026-12-21T10:15:04Z' };
    return { type: 'no_compensation_required', ...about, ...changes };
  }

  async #card(): Promise<unknown> {
    const { kid, x } = this.key;
    const keys = [{ kty: 'OKP', crv: 'Ed25519', kid, x }];
    const params = {
      organization: ORGANIZATION,
      manifest: `${this.url}/manifest.json`,
      serial: 5,
      keys,
      ...this.params,
    };
    const card = AgentCard.fromJSON({
      name: 'Scripted',
      description: 'Says what it is told to say',
      version: '1',
      supportedInterfaces: [{ url: this.url + this.path, protocolBinding: 'JSONRPC', protocolVersion: '1.0' }],
      capabilities: { extensions: this.params === undefined ? [] : [{ uri: COMPENSATION_URI, params }] },
    });
    const header = { alg: 'EdDSA', kid: this.cardSigner.kid ?? '', typ: 'JOSE' };
    return AgentCard.toJSON(await generateAgentCardSignature(this.cardSigner, header)(card));
  }

  async #reply(text: string): Promise<object | undefined> {
    const { id, method, params } = JSON.parse(text) as { id: number; method: string; params: Params };
    const data = (params.message ?? params).metadata?.[COMPENSATION_URI];
    this.asked.push({ method, params: { ...params }, data });
    const result = (value: object) => ({ jsonrpc: '2.0', id, result: value });
    const task = { id: 'task-1', contextId: 'c', status: { state: this.state } };
    switch (method) {
      case 'SendMessage': {
        if (data === undefined) return result({ task });
        const answer = await this.answer(data);
        if (answer === 'never') return undefined;
        if (answer === 'task') return result({ task: { ...task, id: 'task-2' } });
        const metadata = { [COMPENSATION_URI]: answer };
        return result({ message: { messageId: 'm', role: 'ROLE_AGENT', parts: [{ text: '-' }], metadata } });
      }
      case 'CancelTask':
        if (this.onCancel === 'never') return undefined;
        return this.onCancel === 'task'
          ? result(task)
          : { jsonrpc: '2.0', id, error: { code: this.onCancel, message: 'as the test wants it' } };
      default:
        return result(task);
    }
  }
}

async function textOf(stream: AsyncIterable<Buffer>): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return Buffer.concat(chunks).toString();
}
