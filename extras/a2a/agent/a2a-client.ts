/**
 * The A2A client by which the harness, as the delegator, talks to the agent under test. Only this file knows the wire format: JSON-RPC of A2A 1.0, or of 0.3 if
 * the agent speaks nothing newer. An order, a poll, a cancel or a question never rejects: a timeout or an unreadable response is a reply too. `sendHttpRequest` makes
 * one HTTP request, and stops reading once `isEnough` is true. `most` limits the bytes of its response.
 */

import * as z from 'zod';
import {
  EXTENSIONS_HEADER_03,
  requestIn03,
  responseFrom03,
} from '../../../conformance/harness/process/wire/a2a-0-3.ts';
import { sleep } from '../../../conformance/io/clock.ts';
import {
  type HttpAnswer,
  type HttpRequest,
  reasonOfFetchError,
  sendHttpRequest,
} from '../../../conformance/io/http-request.ts';
import { clearInterval, setInterval } from '../../../conformance/io/timers.ts';
import { COMPENSATION_URI } from '../../../model/delegation/extension.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { parseJsonOrUndefined } from '../../../model/lenient.ts';

const TERMINAL: readonly string[] = ['completed', 'failed', 'canceled', 'rejected'];
export const isTerminal = ({ state }: SeenTask): boolean => TERMINAL.includes(state);

export interface SeenTask {
  readonly id: string;
  readonly contextId?: string | undefined;
  /** `canceled` for TASK_STATE_CANCELED. */
  readonly state: string;
  /** The task's metadata under the URI of the compensation extension. */
  readonly data: unknown;
}

export type AgentReply =
  | { readonly kind: 'task'; readonly task: SeenTask }
  | { readonly kind: 'message'; readonly text: string; readonly data: unknown }
  | { readonly kind: 'error'; readonly error: ErrorName; readonly saw: string }
  /** No readable response came. `saw` describes what happened, for the report. */
  | { readonly kind: 'nothing'; readonly saw: string };

export type ErrorName = 'task not found' | 'task not cancelable' | 'extension required' | 'another';
const ERRORS: Readonly<Record<number, ErrorName>> = {
  [-32001]: 'task not found',
  [-32002]: 'task not cancelable',
  [-32008]: 'extension required',
};

/** Where an agent answers, as its card says. */
export interface Address {
  readonly url: string;
  readonly tenant?: string;
  /** True if the agent speaks A2A 0.3, and not 1.0. */
  readonly isEarlier?: true;
}

export interface ClientOptions {
  /** These headers go with every request, for example credentials. */
  readonly headers: Readonly<Record<string, string>>;
  readonly responseTimeoutMs: number;
  /** Aborted when the case is over. */
  readonly signal: AbortSignal;
  /** Writes a line to the transcript. `>` marks a request, `<` a response, and `!` a transport error. */
  readonly note: (sign: '>' | '<' | '!', what: object) => void;
}

/** The size limit of a response leaves room for the longest statement and its envelope. */
const MAX_RESPONSE_BYTES = 2 ** 21;
/** The timeout counts ticks of this length, so that time in which the harness itself was too busy to read does not count against the agent. */
const TICK_MS = 50;

/** An agent may limit the rate of requests. A throttled request is retried until the timeout. */
const TOO_MANY_REQUESTS = 429;
const THROTTLED_MS = 500;
/** A busy agent may close an idle connection without reading the request that has just come on it. */
const CLOSED_RETRIES = 3;

/** The connection ended before any answer began. */
const isClosed = (error: unknown): boolean =>
  Object(error).message === 'fetch failed' &&
  ['UND_ERR_SOCKET', 'ECONNRESET', 'EPIPE'].includes(Object(error).cause?.code);

const text = z.string();
const metadata = z.record(z.string(), z.unknown()).nullish();
const taskSchema = z.object({ id: text.min(1).max(1024), status: z.object({ state: text.max(256) }), metadata });
const messageSchema = z.object({ parts: z.array(z.unknown()).nullish(), metadata });
const updateSchema = z.object({ taskId: text.min(1).max(1024), status: z.object({ state: text.max(256) }) });
const interfaceSchema = z.object({
  url: z.url(),
  protocolBinding: text,
  protocolVersion: text,
  tenant: text.nullish(),
});

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);

/** A card of 0.3 has one version, a main URL and further ones. Version and transport may be left at their defaults. */
function interfacesIn03(card: Readonly<Record<string, unknown>>): readonly unknown[] {
  const main = { url: card.url, transport: card.preferredTransport ?? 'JSONRPC' };
  return [main, ...listOf(card.additionalInterfaces)].map((each) => {
    const { url, transport } = Object(each) as Readonly<Record<string, unknown>>;
    return { url, protocolBinding: transport, protocolVersion: card.protocolVersion ?? '0.3.0' };
  });
}

/** The first interface of a card that this client speaks; undefined if there is none. */
export function addressIn(card: Readonly<Record<string, unknown>>): Address | undefined {
  const offered = [...listOf(card.supportedInterfaces), ...interfacesIn03(card)].flatMap((each) => {
    const { data } = interfaceSchema.safeParse(each);
    return data?.protocolBinding === 'JSONRPC' ? [data] : [];
  });
  const speaks = (version: RegExp) => offered.find(({ protocolVersion }) => version.test(protocolVersion));
  const found = speaks(/^1(\.|$)/);
  if (found !== undefined) return { url: found.url, ...(found.tenant ? { tenant: found.tenant } : {}) };
  const earlier = speaks(/^0\.3(\.|$)/);
  return earlier && { url: earlier.url, isEarlier: true };
}

export class A2aClient {
  private readonly options: ClientOptions;
  private lastId = 0;

  constructor(options: ClientOptions) {
    this.options = options;
  }

  /** Fetches JSON from a URL, bypassing caches. It rejects with the reason if there is no JSON. */
  async fetchJson(url: string): Promise<unknown> {
    const { status, text: body } = await this.sendWithRetries(url, {
      method: 'GET',
      headers: { 'cache-control': 'no-cache', 'a2a-version': '1.0' },
    });
    if (status !== 200) throw new Error(`${url} answers HTTP ${status}`);
    const read = parseJsonOrUndefined(body);
    if (read === undefined) throw new Error(`${url} is no JSON: ${oneLine(body)}`);
    this.options.note('<', Object(read) as object);
    return read;
  }

  /** Sends the text `words` as new work. With `stream`, the response is a stream that begins before the work is done. */
  order(
    at: Address,
    words: string,
    contextId: string | undefined,
    messageId: string,
    stream: boolean,
  ): Promise<AgentReply> {
    const message = { messageId, contextId, role: 'ROLE_USER', parts: [{ text: words }] };
    return stream
      ? this.call(at, 'SendStreamingMessage', { message }, false)
      : this.call(at, 'SendMessage', { message, configuration: { returnImmediately: true } }, false);
  }

  getTask(at: Address, id: string): Promise<AgentReply> {
    return this.call(at, 'GetTask', { id }, false);
  }

  /** Lists the tasks of a context. This finds a task whose order has no response yet. */
  async list(at: Address, contextId: string): Promise<readonly SeenTask[]> {
    const { result } = Object(await this.ask(at, 'ListTasks', { contextId }, false)) as { readonly result?: unknown };
    const { tasks } = Object(result) as { readonly tasks?: unknown };
    return Array.isArray(tasks) ? tasks.flatMap((task) => seenTask(task) ?? []) : [];
  }

  /** `data` is the extension's metadata, or undefined for a plain A2A cancel. */
  cancel(at: Address, id: string, data: object | undefined): Promise<AgentReply> {
    const params = data === undefined ? { id } : { id, metadata: { [COMPENSATION_URI]: data } };
    return this.call(at, 'CancelTask', params, data !== undefined);
  }

  /** Asks for compensation. `isActive` sends the header that activates the extension. `together` delays the last byte, so that requests arrive at once. */
  askForCompensation(
    at: Address,
    messageId: string,
    taskId: string,
    data: object,
    isActive: boolean,
    together?: HttpRequest['beforeLastByte'],
  ): Promise<AgentReply> {
    const parts = [{ text: 'Data of an extension. There is nothing to do for an agent that does not know it.' }];
    const message = {
      messageId,
      role: 'ROLE_USER',
      parts,
      extensions: [COMPENSATION_URI],
      referenceTaskIds: [taskId],
      metadata: { [COMPENSATION_URI]: data },
    };
    return this.call(at, 'SendMessage', { message }, isActive, together);
  }

  private async call(
    at: Address,
    method: string,
    params: object,
    isActive: boolean,
    together?: HttpRequest['beforeLastByte'],
  ): Promise<AgentReply> {
    const answer = await this.ask(at, method, params, isActive, together);
    return typeof answer === 'string' ? { kind: 'nothing', saw: answer } : replyIn(answer);
  }

  /** Returns the JSON-RPC response in the form of A2A 1.0, or a string that says why there is none. */
  private async ask(
    { url, tenant, isEarlier }: Address,
    method: string,
    params: object,
    isActive: boolean,
    beforeLastByte?: HttpRequest['beforeLastByte'],
  ): Promise<Readonly<Record<string, unknown>> | string> {
    const id = ++this.lastId;
    const requestIn10 = { jsonrpc: '2.0', id, method, params: tenant === undefined ? params : { ...params, tenant } };
    const message = isEarlier ? requestIn03(requestIn10) : requestIn10;
    this.options.note('>', message);
    const headers = {
      'content-type': 'application/json',
      accept: method === 'SendStreamingMessage' ? 'text/event-stream' : 'application/json, text/event-stream',
      'a2a-version': isEarlier ? '0.3' : '1.0',
      ...(isActive ? { [isEarlier ? EXTENSIONS_HEADER_03 : 'a2a-extensions']: COMPENSATION_URI } : {}),
    };
    try {
      const isEnough = (soFar: string) => firstEvent(soFar) !== undefined;
      const { status, text: body } = await this.sendWithRetries(url, {
        method: 'POST',
        headers,
        body: JSON.stringify(message),
        isEnough,
        beforeLastByte,
      });
      const answer = parseJsonOrUndefined(firstEvent(body) ?? body);
      if (typeof answer !== 'object' || answer === null || !('result' in answer || 'error' in answer))
        return `HTTP ${status}, and no JSON-RPC answer: ${oneLine(body)}`;
      this.options.note('<', answer);
      const response = answer as Readonly<Record<string, unknown>>;
      return isEarlier ? responseFrom03(response) : response;
    } catch (error) {
      const why = reasonOfFetchError(error);
      this.options.note('!', { to: id, why });
      return why;
    }
  }

  private async sendWithRetries(url: string, question: HttpRequest): Promise<HttpAnswer> {
    const { headers, responseTimeoutMs, signal } = this.options;
    /** The signals are combined by hand: that of `AbortSignal.any` may be garbage-collected while a body is read, and then it never fires. */
    const end = new AbortController();
    const cut = () => end.abort(new Error('the case is over'));
    let left = responseTimeoutMs;
    const late = setInterval(() => {
      left -= TICK_MS;
      if (left <= 0) end.abort(new Error(`no whole answer in ${responseTimeoutMs} ms`));
    }, TICK_MS);
    signal.addEventListener('abort', cut, { once: true });
    if (signal.aborted) cut();
    try {
      const all = { ...question, headers: { ...headers, ...question.headers }, most: MAX_RESPONSE_BYTES };
      for (let closed = 0; ;) {
        const answer = await sendHttpRequest(url, all, { signal: end.signal }).catch((error: unknown) => {
          if (!isClosed(error) || ++closed > CLOSED_RETRIES) throw error;
        });
        if (answer === undefined) continue;
        if (answer.status !== TOO_MANY_REQUESTS || left <= 2 * THROTTLED_MS) return answer;
        await sleep(THROTTLED_MS);
      }
    } catch (error) {
      throw end.signal.aborted ? end.signal.reason : error;
    } finally {
      clearInterval(late);
      signal.removeEventListener('abort', cut);
    }
  }
}

/** Returns the data of the first complete server-sent event, or undefined if the text has none. */
function firstEvent(stream: string): string | undefined {
  if (!/^(?:data|event|id|retry|:)/.test(stream.trimStart())) return undefined;
  const whole = stream.split(/\r?\n\r?\n/).slice(0, -1);
  for (const event of whole) {
    const data = event.split(/\r?\n/).flatMap((line) => (line.startsWith('data:') ? [line.slice(5)] : []));
    if (data.length > 0) return data.join('\n');
  }
  return undefined;
}

function replyIn({ result, error }: Readonly<Record<string, unknown>>): AgentReply {
  if (error !== undefined && error !== null) {
    const { code, message } = Object(error) as { readonly code?: unknown; readonly message?: unknown };
    return {
      kind: 'error',
      error: ERRORS[Number(code)] ?? 'another',
      saw: `error ${code}, ${oneLine(String(message))}`,
    };
  }
  const { task, message, statusUpdate } = Object(result) as Readonly<Record<string, unknown>>;
  const update = updateSchema.safeParse(statusUpdate).data;
  const seen = seenTask(task ?? result) ?? (update && seenTask({ ...update, id: update.taskId }));
  if (seen !== undefined) return { kind: 'task', task: seen };
  const agentMessage = messageSchema.safeParse(message).data;
  if (agentMessage === undefined)
    return { kind: 'nothing', saw: `neither task nor message: ${oneLine(JSON.stringify(result))}` };
  const words = (agentMessage.parts ?? []).map((part) =>
    String((Object(part) as { readonly text?: unknown }).text ?? ''),
  );
  return { kind: 'message', text: oneLine(words.join(' ')), data: agentMessage.metadata?.[COMPENSATION_URI] };
}

function seenTask(value: unknown): SeenTask | undefined {
  const task = taskSchema.safeParse(value).data;
  if (task === undefined) return undefined;
  const state = task.status.state.replace(/^TASK_STATE_/, '').toLowerCase();
  const { contextId } = z.object({ contextId: z.string() }).safeParse(value).data ?? {};
  return { id: task.id, state, contextId, data: task.metadata?.[COMPENSATION_URI] };
}

/** Shortens a text of the agent to one line, for a report. */
function oneLine(words: string | undefined): string {
  const line = (words ?? '').replaceAll(/\s+/g, ' ').trim();
  if (line === '') return 'an empty text';
  return excerpt(line);
}
