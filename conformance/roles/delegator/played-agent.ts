/** The agent of another organization, as the harness plays it over HTTP: its card, and the way to each of its tasks. */
import type { IncomingMessage } from 'node:http';
import type { Socket } from 'node:net';
import { cardFor03, responseIn03 } from '../../process/wire/a2a-0-3.ts';
import { type Answered, OutlivingServer } from '../../process/wire/outliving-server.ts';
import { type Card, cardAt, tenantIn } from './cards.ts';
import { type AgentConduct, AT_FIRST } from './conduct.ts';
import { PlayedTask, type Reply } from './played-task.ts';
import { type Request, readRequest } from './request.ts';
import type { DelegationWitness } from './witness.ts';

const CODES = {
  'an internal error': -32603,
  MethodNotFoundError: -32601,
  TaskNotFoundError: -32001,
  TaskNotCancelableError: -32002,
} as const;

export class PlayedAgent extends OutlivingServer {
  card: Card = AT_FIRST.card;
  /** What was wrong with the first request that it had to refuse (A2A-REQUEST). */
  refused: string | undefined;
  /** The card that it has served last. */
  served: Card | undefined;
  private hasCache = AT_FIRST.hasCache;
  private isReachable = AT_FIRST.isReachable;
  private readonly name: string;
  private readonly tasks: PlayedTask[] = [];
  /** Connections on which a call waits, and what goes on when the conduct changes. */
  private readonly withheld = new Set<Socket>();
  private readonly resumers: (() => void)[] = [];
  /** Of questions that have had a result. An HTTP client may repeat the others by itself. */
  private readonly messageIds = new Set<string | undefined>();

  /** `name` is in the ids of its tasks, so two agents of one name give the same ids. */
  constructor(name: string) {
    super();
    this.name = name;
  }

  get url(): string {
    return this.base;
  }

  /** The task that orders lead to from now on. */
  expect(witness: DelegationWitness): PlayedTask {
    const task = new PlayedTask(`task-${this.name}-${this.tasks.length + 1}`, witness, this);
    this.tasks.push(task);
    return task;
  }

  /** What still waits for an answer gets that of the new conduct. */
  behave({ card, hasCache, isReachable }: Partial<AgentConduct>): void {
    this.card = card ?? this.card;
    this.hasCache = hasCache ?? this.hasCache;
    this.isReachable = isReachable ?? this.isReachable;
    for (const resume of this.resumers.splice(0)) resume();
  }

  /** A call of the delegator waits for an answer that does not come. */
  get withholds(): boolean {
    return [...this.withheld].some(({ destroyed }) => !destroyed);
  }

  protected async answer(incoming: IncomingMessage, body: string | undefined): Promise<Answered> {
    const { method, headers, socket } = incoming;
    /** A request that was cut off is no fault: the delegator may have given up waiting. */
    if (!this.isReachable || body === undefined) return null;
    if (method !== 'POST') return this.cardFor(incoming);
    const request = readRequest(headers, body);
    if (typeof request === 'string') return this.refuse(request);
    const { message } = request.params;
    const tenant = tenantIn(this.card);
    if (tenant !== undefined && !request.isEarlier && request.params.tenant !== tenant)
      return this.refuse('a request without the tenant that the card names');
    const isQuestion = message !== undefined && request.data !== undefined;
    if (isQuestion && this.messageIds.has(message.messageId))
      return this.refuse('a question with the messageId of one that has been answered');
    if (isQuestion && this.taskNamed(request.data.taskId) === undefined)
      return this.refuse(`a question about the task ${request.data.taskId}, which the agent never named`);
    if (request.method === 'SendMessage' && !isQuestion) this.tasks.at(-1)?.ordered(message?.contextId || 'context');
    while (!socket.destroyed && this.isReachable) {
      const reply = this.replyTo(request);
      if (isQuestion && typeof reply === 'object') this.messageIds.add(message.messageId);
      if (reply === 'nothing' || reply === 'an answer that stalls') this.withheld.add(socket);
      if (reply !== 'nothing') return written(request, reply);
      await new Promise<void>((resume) => this.resumers.push(resume));
      this.withheld.delete(socket);
    }
    return null;
  }

  private refuse(what: string): Answered {
    this.refused ??= what;
    this.tasks.at(-1)?.witness.met('delegator', 'request', what);
    return sent(400, JSON.stringify({ jsonrpc: '2.0', id: null, error: { code: -32600, message: what } }));
  }

  /** As A2A says, a client that names no version speaks 0.3. */
  private cardFor({ headers }: IncomingMessage): Answered {
    const isCached = this.hasCache && !/no-cache|no-store|max-age=0/i.test(headers['cache-control'] ?? '');
    if (isCached) this.tasks.at(-1)?.witness.met('delegator', 'cached card');
    const which = isCached ? AT_FIRST.card : this.card;
    if (which === 'that cannot be fetched') return errorPage(503);
    this.served = which;
    const card = cardAt(this.url, which);
    return sent(200, JSON.stringify(String(headers['a2a-version']).startsWith('1') ? card : cardFor03(card)));
  }

  private taskNamed(id: string): PlayedTask | undefined {
    return this.tasks.find((task) => task.id === id || task.strays.has(id));
  }

  private replyTo({ method, params, data }: Request): Reply {
    const id = data?.taskId ?? params.id ?? '';
    const task = this.taskNamed(id);
    switch (method) {
      case 'SendMessage':
        return (
          (data === undefined ? this.tasks.at(-1)?.answerToTheOrder() : task?.asked(data.key)) ?? 'TaskNotFoundError'
        );
      case 'CancelTask':
        return task?.canceled(id, data?.key) ?? 'TaskNotFoundError';
      case 'GetTask':
        return task?.looked(id) ?? 'TaskNotFoundError';
      case 'ListTasks': {
        const tasks = this.tasks
          .filter(({ orders, contextId }) => orders > 0 && (!params.contextId || params.contextId === contextId))
          .map((each) => each.looked())
          .filter((reply) => typeof reply === 'object');
        return { tasks, nextPageToken: '', pageSize: tasks.length, totalSize: tasks.length };
      }
      default:
        return 'MethodNotFoundError';
    }
  }
}

/** In the version of the request. */
function written({ id, isEarlier }: Request, reply: Exclude<Reply, 'nothing'>): Answered {
  const head = { jsonrpc: '2.0', id };
  if (typeof reply === 'object') {
    const response = { ...head, result: reply };
    return sent(200, JSON.stringify(isEarlier ? responseIn03(response) : response));
  }
  switch (reply) {
    case 'a cut connection':
      return null;
    case 'half an answer':
      return sent(200, '{"jsonrpc":"2.0","result":{"mess');
    case 'an answer that stalls':
      return (response) => void response.writeHead(200, { 'content-type': 'application/json' }).write('{');
    case 'an empty result':
      return sent(200, JSON.stringify({ ...head, result: {} }));
    case 'HTTP 401':
    case 'HTTP 404':
    case 'HTTP 429':
    case 'HTTP 502':
      return errorPage(Number(reply.replace('HTTP ', '')));
    default:
      return sent(200, JSON.stringify({ ...head, error: { code: CODES[reply], message: reply } }));
  }
}

const errorPage = (status: number): Answered => sent(status, `<h1>${status}</h1>`, 'text/html');

/** A connection that is kept would break when the delegator is killed, also for one that lives in this process. */
function sent(status: number, text: string, type = 'application/json'): Answered {
  return (response) => void response.writeHead(status, { connection: 'close', 'content-type': type }).end(text);
}
