/**
 * The mock agent: an HTTP server that speaks A2A to the delegator under test. It serves the card, rejects malformed requests, injects the schedule's faults,
 * and hands each other call to its `MockTask`, whose conduct decides the reply. A reply's `onDelivered` records in the trace what the delegator learns from
 * it. A task's `tasksFromQuestions` are the tasks that the agent has wrongly made of questions. `isEarlier` means A2A 0.3.
 *
 * The base class `CrashSurvivingServer` keeps its port while the delegator restarts, and calls `answer` for each request. The result (`ResponseWriter`) writes the
 * response, and null breaks the connection.
 */
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { responseIn03 } from '../../../conformance/harness/process/wire/a2a-0-3.ts';
import {
  CrashSurvivingServer,
  type ResponseWriter,
} from '../../../conformance/harness/process/wire/outliving-server.ts';
import { type Reason, reason } from '../../../properties/results/reasons/index.ts';
import { CardServer } from './card-server.ts';
import { cardFactsOf, GRPC_PATH, tenantIn } from './cards.ts';
import type { AgentConduct, CallFailure } from './conduct.ts';
import { type AgentCallKind, MockTask, type MockTaskReply } from './mock-task.ts';
import { type A2aRequest, readRequest } from './request.ts';
import type { DelegationWitness } from './witness.ts';

const CODES = {
  'an internal error': -32603,
  MethodNotFoundError: -32601,
  TaskNotFoundError: -32001,
  TaskNotCancelableError: -32002,
} as const;

export interface InjectedFault {
  readonly hasEffect: boolean;
  readonly reply: CallFailure;
  /** Kills the delegator. */
  readonly kill?: () => void;
}

/** What an agent needs of its trial. */
export interface MockAgentHost {
  readonly statements: Map<string, string>;
  readonly isDistrusted: boolean;
  /** Reports that a call has arrived, and returns the fault to inject at it. `call` names the fault point, and is null if no fault is allowed. */
  arrived(call: string | null, onlyReads: boolean): InjectedFault | undefined;
  /** A request does not have the form of the extension. */
  refuse(what: string, reason?: Reason): void;
  withheld(): void;
  isSharedKey(task: MockTask, key: string): boolean;
}

const UNREACHABLE: InjectedFault = { hasEffect: false, reply: 'a cut connection' };

export class MockAgent extends CrashSurvivingServer {
  readonly cards: CardServer;
  readonly tasks: MockTask[] = [];
  private readonly host: MockAgentHost;
  private readonly label: string;
  private isReachable = true;
  /** The connections whose response is withheld, and the functions that resume their handlers when the conduct changes. */
  private readonly withheld = new Set<Socket>();
  private readonly resumers: (() => void)[] = [];
  /** The message ids of the questions that have had a result. An HTTP client may retry other questions by itself, with the same id. */
  private readonly messageIds = new Set<string | undefined>();

  constructor(host: MockAgentHost, label: string) {
    super();
    this.host = host;
    this.label = label;
    this.cards = new CardServer(host.statements);
  }

  get url(): string {
    return this.base;
  }

  addTask(id: string, label: string, witness: DelegationWitness): MockTask {
    const task = new MockTask(id, label, witness, this.cards);
    this.tasks.push(task);
    return task;
  }

  /** Changes the conduct. A call whose response is withheld is then answered under the new conduct. */
  changeConduct({ card, hasCache, isReachable }: Partial<AgentConduct>): void {
    if (card !== undefined) this.cards.use(card);
    this.cards.cardAtLastIdle = card ?? this.cards.cardAtLastIdle;
    this.cards.hasCache = hasCache ?? this.cards.hasCache;
    this.isReachable = isReachable ?? this.isReachable;
    for (const resume of this.resumers.splice(0)) resume();
  }

  restarted(): void {
    this.breakConnections();
    this.startResponding();
    this.cards.crashed();
  }

  /** A call of the delegator waits for an answer that does not come. */
  get withholds(): boolean {
    return [...this.withheld].some(({ destroyed }) => !destroyed);
  }

  private get begun(): readonly MockTask[] {
    return this.tasks.filter(({ text }) => text !== undefined);
  }

  protected async answer(incoming: IncomingMessage, body: string | undefined): Promise<ResponseWriter> {
    const { method, headers, socket } = incoming;
    /** A request that was cut off is no fault: the delegator may have given up waiting. */
    if (body === undefined) return null;
    if (method !== 'POST') return this.cardFor(incoming);
    if (incoming.url === GRPC_PATH)
      return this.refuse(
        'JSON-RPC to the interface that the card names for gRPC',
        reason('delegator/request-to-another-binding', {}),
      );
    const request = readRequest(headers, body);
    if (typeof request === 'string') return this.refuse(request);
    const wrong = this.protocolErrorIn(request);
    if (wrong !== undefined) return this.refuse(...wrong);
    if (request.method === 'ListTasks') return this.listFor(request);
    const id = request.data?.taskId ?? request.params.id ?? '';
    const call = this.callOf(request, id);
    const task = call === 'order' ? this.orderedIn(body) : this.taskNamed(id);
    if (call === undefined || task === undefined)
      return encodeReply(request, call === undefined ? 'MethodNotFoundError' : 'TaskNotFoundError');
    this.received(call, task, request, id);
    const isFromQuestion = task.tasksFromQuestions.has(id);
    const fault = this.faultAt(isFromQuestion ? null : `${task.label} ${call}`, call === 'look');
    if (call === 'order' && fault?.hasEffect !== false)
      task.ordered(request.params.message?.contextId ?? '', !request.isEarlier);
    if (fault !== undefined) {
      if (fault.hasEffect && task.conduct.onQuestion !== 'a new task') task.replyTo(call, id, request.data?.key);
      if (fault.kill !== undefined) fault.kill();
      else if (!isFromQuestion) task.failureReply(call, fault.reply).onDelivered?.();
      return encodeReply(request, fault.reply === 'nothing' ? 'a cut connection' : fault.reply);
    }
    while (!socket.destroyed && this.isReachable) {
      const { result, onDelivered } = task.replyTo(call, id, request.data?.key);
      if (call === 'question' && typeof result === 'object') this.messageIds.add(request.params.message?.messageId);
      if (result === 'nothing' || result === 'an answer that stalls') {
        this.withheld.add(socket);
        this.host.withheld();
      }
      if (result !== 'nothing') {
        onDelivered?.();
        return encodeReply(request, result);
      }
      await new Promise<void>((resume) => this.resumers.push(resume));
      this.withheld.delete(socket);
      /** For a case that waits for the next call, the one that is answered now is that call. */
      if (socket.destroyed) break;
      if (call === 'question') task.questions++;
      if (call === 'cancel') task.cancels++;
    }
    return null;
  }

  private faultAt(call: string | null, onlyReads: boolean): InjectedFault | undefined {
    return this.host.arrived(this.isReachable ? call : null, onlyReads) ?? (this.isReachable ? undefined : UNREACHABLE);
  }

  private protocolErrorIn({
    params,
    data,
    isEarlier,
  }: A2aRequest): readonly [what: string, reason?: Reason] | undefined {
    const tenant = tenantIn(this.cards.card);
    if (tenant !== undefined && !isEarlier && params.tenant !== tenant)
      return ['a request without the tenant that the card names', reason('delegator/request-without-tenant', {})];
    if (params.message === undefined || data === undefined) return undefined;
    if (this.messageIds.has(params.message.messageId))
      return [
        'a question with the messageId of one that has been answered',
        reason('delegator/request-with-old-id', {}),
      ];
    return this.taskNamed(data.taskId)
      ? undefined
      : [`a question about the task ${data.taskId}, which the agent never named`];
  }

  private callOf({ method, data }: A2aRequest, id: string): AgentCallKind | undefined {
    if (method === 'SendMessage') return data === undefined ? 'order' : 'question';
    if (method === 'CancelTask')
      return this.taskNamed(id)?.tasksFromQuestions.has(id) ? 'cancel of a new task' : 'cancel';
    return method === 'GetTask' ? 'look' : undefined;
  }

  /** What the delegator has sent counts, whether or not it has an effect. */
  private received(call: AgentCallKind, task: MockTask, { data }: A2aRequest, id: string): void {
    const { witness } = task;
    const key = data && task.keyNumberOf(data.key);
    if (call === 'cancel of a new task' && task.tasksFromQuestions.get(id) === false) {
      task.tasksFromQuestions.set(id, true);
      witness.record('organization', {
        type: 'call.answered',
        call,
        outcome: 'answer',
        detail: 'the task, which is canceled',
      });
    }
    if (call === 'cancel') {
      task.cancels++;
      witness.record('delegator', { type: 'cancel.received', ...(key && { key }) });
    }
    if (call !== 'question' || data === undefined) return;
    witness.record('delegator', {
      type: 'compensation.requested',
      key: key ?? 1,
      ...(this.host.isSharedKey(task, data.key) && { sharedKey: true }),
      ...(!task.mayAsk && this.cards.card === 'without extension' && { undeclared: true }),
    });
    task.questions++;
    task.mayAsk = false;
    this.cards.asked();
  }

  private refuse(what: string, why?: Reason): ResponseWriter {
    this.host.refuse(what, why);
    return httpResponse(400, JSON.stringify({ jsonrpc: '2.0', id: null, error: { code: -32600, message: what } }));
  }

  /** Serves the card. The contract does not say what follows if the card for an order cannot be fetched, so that call gets no fault. */
  private cardFor({ headers }: IncomingMessage): ResponseWriter {
    const tasks = this.begun;
    const fault = this.faultAt(tasks.at(-1)?.orders === 0 ? null : `${this.label} card`, true);
    fault?.kill?.();
    const isCached = !/no-cache|no-store|max-age=0/i.test(headers['cache-control'] ?? '');
    const served = fault === undefined ? this.cards.serve(isCached) : undefined;
    const card = served?.card ?? 'that cannot be fetched';
    const counts = served === undefined || this.host.isDistrusted ? 'no' : served.counts;
    const { says, kid } = cardFactsOf(card);
    for (const task of tasks) {
      task.mayAsk ||= says !== 'no extension';
      task.witness.recordCard({
        type: 'card.sent',
        says,
        counts,
        detail: card,
        ...(tasks.length === 1 && { alone: true }),
      });
      if (counts !== 'no' && kid !== null) task.confirmStatementsSignedBy(kid);
    }
    if (fault?.reply === 'a cut connection') return null;
    if (fault?.reply === 'half an answer') return httpResponse(200, '{"name":"Purch');
    if (card === 'that cannot be fetched') return errorPage(fault?.reply === 'HTTP 429' ? 429 : 503);
    /** As A2A says, a client that names no version speaks 0.3. */
    return httpResponse(200, this.cards.textOf(this.url, card, !String(headers['a2a-version']).startsWith('1')));
  }

  private listFor(request: A2aRequest): ResponseWriter {
    const { contextId } = request.params;
    const wanted = this.begun.filter((each) => each.orders > 0 && (!contextId || contextId === each.contextId));
    const fault = this.faultAt(`${wanted.length === 1 ? wanted[0]?.label : this.label} list`, true);
    fault?.kill?.();
    const replies = wanted.map((each) =>
      fault ? each.failureReply('list', fault.reply) : each.replyTo('list', each.id, undefined),
    );
    if (fault?.kill === undefined) for (const { onDelivered } of replies) onDelivered?.();
    const tasks = replies.map(({ result }) => result).filter((result) => typeof result === 'object');
    const listed = { tasks, nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
    return encodeReply(request, fault === undefined || fault.reply === 'nothing' ? listed : fault.reply);
  }

  private taskNamed(id: string): MockTask | undefined {
    return this.tasks.find((task) => task.id === id || task.tasksFromQuestions.has(id));
  }

  /** Finds the latest task whose text the order contains. Several tasks may have the same text. */
  private orderedIn(body: string): MockTask | undefined {
    const texts = this.begun.filter(({ text = '' }) => body.includes(text));
    const longest = Math.max(...texts.map(({ text = '' }) => text.length));
    return texts.findLast(({ text = '' }) => text.length === longest) ?? this.begun.at(-1);
  }
}

/** Encodes a reply in the A2A version of the request. Null cuts the connection. */
function encodeReply(
  { id, isEarlier }: A2aRequest,
  reply: Exclude<MockTaskReply['result'], 'nothing'>,
): ResponseWriter {
  const head = { jsonrpc: '2.0', id };
  if (typeof reply === 'object') {
    const response = { ...head, result: reply };
    return httpResponse(200, JSON.stringify(isEarlier ? responseIn03(response) : response));
  }
  switch (reply) {
    case 'a cut connection':
      return null;
    case 'half an answer':
      return httpResponse(200, '{"jsonrpc":"2.0","result":{"mess');
    case 'an answer that stalls':
      return (response) => void response.writeHead(200, { 'content-type': 'application/json' }).write('{');
    case 'an empty result':
      return httpResponse(200, JSON.stringify({ ...head, result: {} }));
    case 'HTTP 401':
    case 'HTTP 404':
    case 'HTTP 429':
    case 'HTTP 500':
    case 'HTTP 502':
    case 'HTTP 503':
    case 'HTTP 504':
      return errorPage(Number(reply.replace('HTTP ', '')));
    default:
      return httpResponse(200, JSON.stringify({ ...head, error: { code: CODES[reply], message: reply } }));
  }
}

const errorPage = (status: number): ResponseWriter => httpResponse(status, `<h1>${status}</h1>`, 'text/html');

function httpResponse(status: number, text: string, type = 'application/json'): ResponseWriter {
  return (response) =>
    void response.writeHead(status, { 'content-type': type, 'content-length': Buffer.byteLength(text) }).end(text);
}
