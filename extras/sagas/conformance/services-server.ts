/**
 * The HTTP server, on a loopback port, at which the orchestrator calls the services of all sagas. It parses `/SAGA/STEP`, and leaves the response to
 * `serve`. The server outlives the restarts of the orchestrator.
 */

import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { connect } from 'node:net';
import {
  CrashSurvivingServer,
  type ResponseWriter,
} from '../../../conformance/harness/process/wire/outliving-server.ts';
import { yieldToEventLoop } from '../../../conformance/io/clock.ts';
import { decodeUrlPart, parseJsonOrUndefined } from '../../../model/lenient.ts';
import type { Body } from './call-rules.ts';
import type { ReplyOrNone, ServiceReply } from './services.ts';

export interface ServiceCall {
  readonly method: string;
  /** The parts of the path below the saga's URL. */
  readonly path: readonly string[];
  readonly key: unknown;
  readonly body: Body;
}

export class ServicesServer extends CrashSurvivingServer {
  /** The current trial sets this function. It returns undefined if there is no such saga, and a promise of null to send no response. */
  serve: (saga: string, call: ServiceCall) => Promise<ReplyOrNone> | undefined = () => undefined;

  urlOf(saga: string): string {
    return `${this.base}/${encodeURIComponent(saga)}`;
  }

  /**
   * Discards the requests of a killed orchestrator. Call it while the orchestrator is dead. Connections are accepted in order, so once a new one was
   * served, no old request is left that could be taken for one of the next process.
   */
  async drain(): Promise<void> {
    const socket = connect(Number(new URL(this.base).port), '127.0.0.1');
    socket.resume().write('GET / HTTP/1.1\r\nhost: drain\r\nconnection: close\r\n\r\n');
    await once(socket, 'close').catch(() => {});
    await yieldToEventLoop();
  }

  /** The base class calls this for each request. `text` is undefined if the body is too long or was cut off. Null sends no response. */
  protected async answer(
    { method = 'GET', url = '/', headers }: IncomingMessage,
    text?: string,
  ): Promise<ResponseWriter> {
    if (text === undefined) return null;
    const [, saga = '', ...path] = (url.split('?')[0] ?? '').split('/').map(decodeUrlPart);
    const served = await this.serve(saga, { method, path, key: headers['idempotency-key'], body: bodyIn(text) });
    if (served === null) return null;
    return (response) => send(response, served ?? { status: 400, body: { error: `there is no saga at ${url}` } });
  }
}

function send(response: ServerResponse, { status, body, retryAfterMs, isCut, sent }: ServiceReply): void {
  const text = typeof body === 'string' ? body : JSON.stringify(body);
  response.writeHead(status, {
    'content-type': typeof body === 'string' ? 'text/html' : 'application/json',
    'content-length': Buffer.byteLength(text),
    ...(retryAfterMs === undefined ? {} : { 'retry-after': String(retryAfterMs / 1_000) }),
  });
  if (isCut === true) response.write(text.slice(0, 1), () => response.destroy());
  else response.end(text, sent);
}

const bodyIn = (text: string): Body => Object(parseJsonOrUndefined(text));
