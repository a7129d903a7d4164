/**
 * Relays an HTTP request from one of the user's services to another, and its response back. `relayWithFaults` chooses the fault, and `HttpCall` carries
 * out its steps. Each try has a connection of its own to the callee, so a fault that breaks one try affects no other.
 */
import { type IncomingMessage, request, type ServerResponse } from 'node:http';
import type { Socket } from 'node:net';
import { buffer } from 'node:stream/consumers';
import { pipeline } from 'node:stream/promises';
import { horizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import type { OwnService } from '../../../conformance/harness/effects-file/spec.ts';
import { type CallEvent, HUNG_UP, NO_REPLY } from '../../../conformance/harness/events/events.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { outcomeOfStatus } from '../history/calls.ts';
import { fieldsIn } from '../history/content.ts';
import type { Transport } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import type { EdgeContext } from './context.ts';
import { nameWithoutIds, relayWithFaults } from './edge-messages.ts';

/** These headers concern one connection, and are not passed on. */
const HOP_BY_HOP = /^(connection|keep-alive|transfer-encoding|expect|upgrade|http2-settings)$/i;
const READING_METHODS = ['GET', 'HEAD', 'OPTIONS'];

/** `rawHeaders` alternates names and values. */
const endToEnd = (rawHeaders: readonly string[]): string[] =>
  rawHeaders.filter((_, index) => !HOP_BY_HOP.test(rawHeaders[index - (index % 2)] ?? ''));

export async function passHttpCall(
  context: EdgeContext,
  callee: OwnService,
  incoming: IncomingMessage,
  outgoing: ServerResponse,
): Promise<void> {
  const { method = '', url = '', headers, socket } = incoming;
  const caller = context.deployment.callerOf(socket);
  const port = socket.localPort;
  const body = await buffer(incoming);
  context.deployment.notice({ method, url, headers, body });
  context.deployment.credentials.addRequest(url, headers);
  const [path = '', query = ''] = url.split(/\?(.*)/s);
  const text = body.toString('latin1');
  await relayWithFaults(context, {
    caller,
    callee: callee.name,
    mayRestartCallee: callee.hasFaults,
    sort: READING_METHODS.includes(method) ? 'read' : 'call',
    label: `${method} ${nameWithoutIds(path, context)}`,
    content: `${query} ${text}`,
    fields: () => [...path.split('/'), query, text].map(context.withNames).flatMap(fieldsIn),
    isGone: () => !socket.readable,
    open: (event) => new HttpCall(context, event, { incoming, outgoing, body, port }),
  });
}

interface HttpExchange {
  readonly port: number | undefined;
  readonly incoming: IncomingMessage;
  readonly body: Buffer;
  readonly outgoing: ServerResponse;
}

/** One call. `carryOut` sends it to the callee, and `answer` gives the caller whatever the fault leaves of the response. */
class HttpCall implements Transport {
  private readonly context: EdgeContext;
  private readonly event: CallEvent;
  private readonly exchange: HttpExchange;
  private receiver: Instance | undefined;
  /** A whole response that the caller has not got yet. */
  private kept: { readonly head: IncomingMessage; readonly body: Buffer } | undefined;

  constructor(context: EdgeContext, event: CallEvent, exchange: HttpExchange) {
    this.context = context;
    this.event = event;
    this.exchange = exchange;
  }

  async carryOut(how: string, reply: 'prompt' | 'held' | 'lost'): Promise<void> {
    const { context, event } = this;
    const { scheduler, spec } = context;
    if (how !== 'late') return this.forward(reply === 'prompt' && event.fault === null);
    context.record({ type: 'late', call: event, changes: [] });
    /** No client waits for this call, so it must let the callee's sleeps pass by itself. */
    const handled = Promise.race([this.forward(false), scheduler.after(spec.limits.runMs)]);
    await scheduler.awaitSkippingSleeps(handled, horizonOf(spec));
  }

  async answer(what: Parameters<Transport['answer']>[0]): Promise<void> {
    const { context, event, receiver, kept } = this;
    const { outgoing } = this.exchange;
    if (event.fault === 'restart' && receiver !== undefined) await context.killCaller(receiver);
    event.endedAt ??= preciseTime();
    /** `what` is an error status, `'true'` for the real response, or else a reason to break the connection. */
    if (typeof what === 'number') outgoing.writeHead(what).end();
    else if (what === 'true' && kept !== undefined) this.writeHead(kept.head).end(kept.body);
    else if (!outgoing.writableEnded) outgoing.destroy();
  }

  /** With `isPrompt`, the response goes to the caller as it comes. */
  private async forward(isPrompt: boolean): Promise<void> {
    const { context, event } = this;
    const { outgoing } = this.exchange;
    const receiver = await context.supervisor.reach(event.to);
    this.receiver = receiver;
    event.receiver = receiver.name;
    /** `withClockHeld` keeps the virtual clock still while the harness connects. */
    const socket = await context.scheduler.withClockHeld(() => receiver.connect(this.exchange.port));
    /** A callee sees it when its caller hangs up, and may then stop its work. */
    if (isPrompt) outgoing.once('close', () => socket?.destroy());
    try {
      if (socket === undefined) throw new Error('nothing listens');
      const head = await this.send(socket);
      this.noteResponse(head);
      if (isPrompt && (head.statusCode ?? 0) >= 500) head.once('data', (chunk) => (event.text = String(chunk)));
      if (isPrompt) await pipeline(head, this.writeHead(head));
      else this.kept = { head, body: await buffer(head) };
    } catch {
      this.noteBreak();
    } finally {
      socket?.destroy();
    }
  }

  private send(socket: Socket): Promise<IncomingMessage> {
    const { incoming, body } = this.exchange;
    const wasChunked = incoming.headers['transfer-encoding'] !== undefined;
    const length = wasChunked ? ['Content-Length', String(body.length)] : [];
    const headers = [...endToEnd(incoming.rawHeaders), ...length, 'Connection', 'close'];
    const { method, url: path } = incoming;
    return new Promise((resolve, reject) => {
      request({ method, path, headers, maxHeaderSize: MAX_HEADER_BYTES, createConnection: () => socket }, resolve)
        .on('error', reject)
        .end(body);
    });
  }

  private writeHead({ statusCode = 502, statusMessage, rawHeaders }: IncomingMessage): ServerResponse {
    return this.exchange.outgoing.writeHead(statusCode, statusMessage, endToEnd(rawHeaders));
  }

  private noteResponse({ statusCode = 502 }: IncomingMessage): void {
    const { event } = this;
    const reachesCaller = event.fault === null || event.fault === 'restart';
    event.status = statusCode;
    event.doneAt = preciseTime();
    if (event.fault === null) event.endedAt = event.doneAt;
    event.reply = reachesCaller ? `answered ${statusCode}` : `${event.receiver} had answered ${statusCode}`;
    if (reachesCaller) event.outcome = outcomeOfStatus(statusCode);
  }

  private noteBreak(): void {
    const { event } = this;
    if (event.status !== undefined) return;
    event.outcome = 'unknown';
    event.reply = this.exchange.incoming.socket.destroyed && event.fault === null ? HUNG_UP : NO_REPLY;
  }
}
