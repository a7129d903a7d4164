/**
 * An agent with the compensation extension, in this process and written from its page alone. It is right, also where it
 * does as few others do. Its orders are a list, and `/effects` shows them to a probe.
 */
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';
import { keyNamed, signedCard } from '../../../../extras/a2a/delegator/signing.ts';
import { COMPENSATION_URI } from '../../../../model/delegation/extension.ts';
import { signedStatement } from './signed-statement.ts';

export interface Ways {
  /** What a repeated cancel is answered. */
  readonly again?: 'the task' | 'not cancelable' | 'not found';
  /** SendMessage is answered when the work is done, whatever the client asks for. */
  readonly blocks?: true;
  readonly streams?: true;
  /** It cannot list tasks. */
  readonly listsNothing?: true;
  /** Every answer is an event of a stream that goes on. */
  readonly sends?: 'events';
  /** The cancel is answered with a statement. */
  readonly undoesAtOnce?: true;
  /** Members that nobody knows, and the others in another order. */
  readonly saysMore?: true;
  readonly slowMs?: number;
  /** One task in 25 is complete at once. */
  readonly hurriesSome?: true;
  readonly reversesNothing?: true;
  readonly hasExtension?: false;
  /** It refuses an order with a `contextId` that it has not made itself. */
  readonly refusesContexts?: true;
  /** It closes an idle connection just as every fifth call comes on it. */
  readonly closesIdle?: true;
}

const ORGANIZATION = 'https://small.example';
const KEY = keyNamed('small');
const MS_PER_ORDER = 100;
const ORDERS = 40;

type Data = Readonly<Record<string, unknown>>;
interface Work {
  readonly id: string;
  readonly contextId: string;
  state: string;
  readonly orders: { readonly reference: string; standing: boolean; reversals: number }[];
  done: Promise<void>;
  statement: object | undefined;
}

export class SmallAgent {
  private readonly ways: Ways;
  private readonly tasks = new Map<string, Work>();
  private calls = 0;
  private readonly server = createServer((request, response) => void this.serve(request, response));

  constructor(ways: Ways) {
    this.ways = ways;
  }

  async open(): Promise<string> {
    await new Promise<void>((resolve) => this.server.listen(0, '127.0.0.1', resolve));
    return this.url;
  }

  close(): void {
    for (const work of this.tasks.values()) work.state = 'CANCELED';
    this.server.closeAllConnections();
    this.server.close();
  }

  private get url(): string {
    return `http://127.0.0.1:${(this.server.address() as AddressInfo).port}`;
  }

  private async serve(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { pathname, searchParams } = new URL(request.url ?? '/', this.url);
    const say = (value: object) => response.setHeader('content-type', 'application/json').end(JSON.stringify(value));
    if (pathname === '/effects') return void say(this.tasks.get(searchParams.get('task') ?? '')?.orders ?? []);
    if (this.ways.closesIdle && ++this.calls % 5 === 0) return void response.destroy();
    if (pathname === '/manifest.json') return void say({ $schema: 'https://json-schema.org/draft/2020-12/schema' });
    if (request.method === 'GET') return void say(this.card());
    let body = '';
    for await (const part of request) body += String(part);
    const { id, method, params } = JSON.parse(body) as { readonly id: number; method: string; params: Data };
    await sleep(this.ways.slowMs ?? 0);
    const isActive = request.headers['a2a-extensions'] === COMPENSATION_URI;
    const said = await this.answer(method, params, isActive);
    const answer = this.ways.saysMore
      ? { 'x-trace': [1, { a: null }], ...said, id, jsonrpc: '2.0' }
      : { jsonrpc: '2.0', id, ...said };
    if (this.ways.sends !== 'events' && method !== 'SendStreamingMessage') return void say(answer);
    response.setHeader('content-type', 'text/event-stream');
    response.write(`: hello\n\nevent: message\ndata: ${JSON.stringify(answer)}\n\n`);
  }

  private card(): object {
    const params = {
      organization: ORGANIZATION,
      manifest: `${this.url}/manifest.json`,
      serial: 7,
      keys: [KEY.published],
    };
    const extensions = [{ uri: 'https://other.example/ext' }, { uri: COMPENSATION_URI, params }];
    const card = {
      name: 'Small',
      version: '1',
      supportedInterfaces: [
        { url: 'https://grpc.example', protocolBinding: 'GRPC', protocolVersion: '1.0' },
        { url: `${this.url}/rpc`, protocolBinding: 'JSONRPC', protocolVersion: '1.0' },
      ],
      capabilities: {
        ...(this.ways.streams ? { streaming: true } : {}),
        ...(this.ways.hasExtension === false ? {} : { extensions }),
      },
    };
    return signedCard(card, keyNamed('small-card'));
  }

  private async answer(method: string, params: Data, isActive: boolean): Promise<object> {
    const { message, id } = params as { readonly message?: Data; readonly id?: string };
    const data = (message?.metadata as Data | undefined)?.[COMPENSATION_URI] as Data | undefined;
    const work = this.tasks.get(String(id));
    switch (method) {
      case 'SendStreamingMessage':
      case 'SendMessage': {
        if (data !== undefined)
          return isActive ? { result: { message: await this.compensation(data) } } : failed(-32008);
        if (this.ways.refusesContexts && message?.contextId !== undefined) return failed(-32602);
        const begun = this.begin(String(message?.contextId));
        if (this.ways.blocks && method === 'SendMessage') await begun.done;
        return { result: { task: shown(begun) } };
      }
      case 'ListTasks': {
        if (this.ways.listsNothing) return failed(-32601);
        const tasks = [...this.tasks.values()].filter(({ contextId }) => contextId === params.contextId).map(shown);
        return { result: { tasks } };
      }
      case 'GetTask':
        return work === undefined ? failed(-32001) : { result: shown(work) };
      case 'CancelTask':
        return work === undefined ? failed(-32001) : this.cancel(work, params);
      default:
        return failed(-32601);
    }
  }

  private async cancel(work: Work, { metadata }: Data): Promise<object> {
    const { again = 'the task', undoesAtOnce } = this.ways;
    if (work.state !== 'WORKING') {
      if (again === 'not found') this.tasks.delete(work.id);
      return again === 'the task' ? { result: shown(work) } : failed(again === 'not found' ? -32001 : -32002);
    }
    work.state = 'CANCELED';
    const data = (metadata as Data | undefined)?.[COMPENSATION_URI] as Data | undefined;
    if (undoesAtOnce !== true || data === undefined) return { result: shown(work) };
    await work.done;
    return { result: { ...shown(work), metadata: { [COMPENSATION_URI]: this.state(work, data) } } };
  }

  private begin(contextId: string): Work {
    const id = `task ${this.tasks.size + 1}/ü`;
    const work: Work = { id, contextId, state: 'WORKING', orders: [], done: Promise.resolve(), statement: undefined };
    this.tasks.set(id, work);
    if (this.ways.hurriesSome && this.tasks.size % 25 === 1) work.state = 'COMPLETED';
    const all = async () => {
      for (let number = 1; work.state === 'WORKING' && number <= ORDERS; number++) {
        await sleep(MS_PER_ORDER);
        work.orders.push({ reference: `${id}-${number}`, standing: true, reversals: 0 });
      }
      if (work.state === 'WORKING') work.state = 'COMPLETED';
    };
    work.done = all();
    return work;
  }

  private async compensation(data: Data): Promise<object> {
    const answer = await this.about(data);
    const parts = this.ways.saysMore ? [{ data: { any: 1 } }, { text: 'Siehe unten.' }] : [];
    return { role: 'ROLE_AGENT', messageId: 'm', parts, metadata: { other: 1, [COMPENSATION_URI]: answer } };
  }

  private async about(data: Data): Promise<object> {
    const error = (code: string) => ({ type: 'error', code, ...(this.ways.saysMore ? { more: true } : {}) });
    if (data.type !== 'compensate' || String(data.key).length < 22) return error('malformed');
    if (data.organization !== ORGANIZATION) return error('other_organization');
    const work = this.tasks.get(String(data.taskId));
    if (work === undefined) return error('unknown_task');
    if (work.state === 'WORKING') return { type: 'pending', reason: 'task_not_ended' };
    await work.done;
    return this.state(work, data);
  }

  private state(work: Work, { key }: Data): object {
    for (const order of work.statement === undefined && !this.ways.reversesNothing ? work.orders : []) {
      order.standing = false;
      order.reversals++;
    }
    const [outcome, reason] = this.ways.reversesNothing ? ['standing', { reason: 'No' }] : ['reversed', {}];
    const effects = work.orders.map(({ reference }) => ({ reference, outcome, ...reason }));
    work.statement ??= {
      type: outcome === 'standing' ? 'not_compensated' : 'compensated',
      organization: ORGANIZATION,
      taskId: work.id,
      quiesced: true,
      issuedAt: '2026-12-21T10:15:04.123Z',
      effects,
    };
    return { type: 'statement', jws: signedStatement({ ...work.statement, key }, KEY) };
  }
}

const shown = ({ id, contextId, state }: Work) => ({ id, contextId, status: { state: `TASK_STATE_${state}` } });
const failed = (code: number) => ({ error: { code, message: 'no' } });
const sleep = (ms: number) => new Promise<void>((resolve) => setTimeout(resolve, ms));
