/** How the harness calls a program that serves: over HTTP, or by MCP over stdio or HTTP. */
import { once } from 'node:events';
import { type IncomingHttpHeaders, request } from 'node:http';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { jsonText } from '../../../../io/exact-json.ts';
import { filled, filledText, isObject, jsonIn, placeholdersIn, type Values, withField } from '../../../../io/values.ts';
import { keptNamesOf, type Route, type ServerSpec } from '../file/spec.ts';
import { signed } from '../provider/webhooks.ts';
import type { Program } from '../sandbox/program.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import type { RunContext } from './run-context.ts';

export interface Answer {
  /** Null if no whole reply came. */
  readonly status: number | null;
  readonly text: string;
  readonly json: unknown;
  readonly location?: string | undefined;
  readonly headers?: IncomingHttpHeaders;
}

export const NO_ANSWER: Answer = { status: null, text: '', json: undefined };

export interface Sending<Reply = Answer> {
  readonly answer: Promise<Reply>;
  hangUp(): void;
}

export interface Message {
  readonly route: Route;
  readonly values: Values;
  /** With the placeholders filled. */
  readonly payload: unknown;
  readonly key: string | null;
  /** Those of the request and of its customer. */
  readonly headers?: Readonly<Record<string, string>>;
}

export interface Client {
  /** Its requests are calls of tools, whose errors do not say that nothing happened. */
  readonly isMcp: boolean;
  /** After the server was started, until it answers. */
  open(): Promise<void>;
  /** Connects, and returns a function that sends at once: several messages can then leave at the same moment. */
  prepare(message: Message): Promise<() => Sending>;
  /** What the server says about repeats of this route; undefined if it says nothing. */
  isIdempotent(route: Route): boolean | undefined;
}

export type ClientOf = (context: RunContext, server: ServerSpec) => Client;

export const payloadOf = (route: Route, values: Values): unknown =>
  filled(route.with ?? route.form ?? route.body, values);

function pairsOf(value: unknown, name: string): [string, string][] {
  if (!isObject(value)) return value === undefined || value === null ? [] : [[name, String(value)]];
  return Object.entries(value).flatMap(([key, inner]) => pairsOf(inner, name === '' ? key : `${name}[${key}]`));
}

/** As browsers send it, and with nested members as `metadata[order]`. */
export const formOf = (fields: unknown): URLSearchParams => new URLSearchParams(pairsOf(fields, ''));

/** The message's payload and headers, with its key where the file wants it. */
export function keyed(
  place: string | undefined,
  { payload, key, headers = {} }: Message,
): readonly [unknown, Record<string, string>] {
  if (place === undefined || key === null) return [payload, headers];
  const name = place.slice(place.indexOf(':') + 1);
  return place.startsWith('header:')
    ? [payload, { ...headers, [name]: key }]
    : [withField(payload, name.split('.'), key), headers];
}

export interface HttpReply extends Answer {
  readonly headers: IncomingHttpHeaders;
}

const POLL_MS = 15;
const MAX_REPLY = 16 * 2 ** 20;

/** The server's HTTP port. Every request has a connection of its own. */
export class HttpPort {
  private readonly context: RunContext;
  private readonly server: ServerSpec;
  private readonly url: URL;

  constructor(context: RunContext, server: ServerSpec) {
    this.context = context;
    this.server = server;
    this.url = new URL(
      server.url ?? `http://localhost:${typeof server.port === 'number' ? server.port : context.site.programPort}`,
    );
  }

  async ready(program: Program | undefined): Promise<void> {
    const { context, server } = this;
    const [method = '', path = ''] = server.ready?.split(' ') ?? [];
    const place = [context.spec.kind, 'ready'];
    for (;;) {
      const socket = server.ready === undefined ? await this.socket() : undefined;
      socket?.destroy();
      const reply = server.ready === undefined ? undefined : await (await this.prepare(method, path, {}))().answer;
      if (socket !== undefined) return;
      if ((reply?.status ?? 500) < 400) return context.lookups.find(place);
      if (reply?.status != null)
        context.lookups.miss(place, `"ready" never succeeded: ${server.ready} was answered ${reply.status}`, false);
      if (program === undefined) throw new CouldNotRun('target', `${this.url.origin} does not answer`);
      if (program.exit !== undefined)
        throw new CouldNotRun('target', `the server ${program.exit.text} before it was ready: ${program.said}`);
      await context.until(context.pause(POLL_MS));
      context.signal.throwIfAborted();
    }
  }

  async prepare(
    method: string,
    path: string,
    headers: Record<string, string>,
    json?: unknown,
    grown?: (soFar: string) => void,
  ): Promise<() => Sending<HttpReply>> {
    const { context, server, url } = this;
    const socket = await this.socket();
    const silence = { ...NO_ANSWER, headers: {} };
    if (socket === undefined) return () => ({ answer: Promise.resolve(silence), hangUp: () => {} });
    const isForm = json instanceof URLSearchParams;
    const body = json === undefined ? undefined : isForm ? String(json) : jsonText(json);
    const type = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
    /** A header with a kept value comes with the message, once that value is known. */
    const kept = keptNamesOf(context.spec);
    const fixed = Object.entries(server.headers ?? {}).filter(([, text]) =>
      placeholdersIn(text).every((name) => !kept.includes(name)),
    );
    const all = {
      host: url.host,
      ...(body === undefined ? {} : { 'content-type': type, 'content-length': Buffer.byteLength(body) }),
      ...(filled(Object.fromEntries(fixed), context.values) as object),
      ...headers,
    };
    const { credentials } = context.deployment;
    credentials.addRequest(path, all, context.spec.key);
    return () => {
      const sent = request({
        method,
        path: `${url.pathname.replace(/\/$/, '')}${path.replace(/[^!-~]+/g, encodeURIComponent)}` || '/',
        headers: all,
        maxHeaderSize: MAX_HEADER_BYTES,
        createConnection: () => socket,
      });
      const answer = new Promise<HttpReply>((resolve) => {
        sent.on('error', () => resolve(silence)).end(body);
        sent.on('response', (response) => {
          let text = '';
          response.setEncoding('utf8').on('data', (part: string) => {
            text += part;
            grown?.(text);
            if (text.length > MAX_REPLY)
              context.halt(new CouldNotRun('target', 'the server sent a reply of more than 16 MiB'));
          });
          response.on('error', () => resolve(silence));
          const { statusCode: status = null, headers: got } = response;
          credentials.addCookies(got['set-cookie']);
          response.on('end', () => resolve({ status, headers: got, location: got.location, text, json: jsonIn(text) }));
        });
      });
      return {
        answer: context
          .until(answer)
          .catch(() => silence)
          .finally(() => socket.destroy()),
        hangUp: () => void sent.destroy(),
      };
    };
  }

  /** Undefined if nothing listens. */
  private async socket(): Promise<Socket | undefined> {
    const { protocol, hostname, port } = this.url;
    const host = hostname.replace(/^\[|\]$/g, '');
    try {
      let socket: Socket;
      if (this.server.url === undefined) socket = await this.context.site.network.connect(Number(port || 80));
      else if (protocol === 'https:') {
        socket = connectSecurely({
          host,
          port: Number(port || 443),
          ...(isIP(host) === 0 ? { servername: host } : {}),
        });
        await once(socket, 'secureConnect', { signal: this.context.signal });
      } else {
        socket = connect(Number(port || 80), host);
        await once(socket, 'connect', { signal: this.context.signal });
      }
      return socket.setNoDelay().on('error', () => {});
    } catch {
      return undefined;
    }
  }
}

export function pathOf({ route, values }: Pick<Message, 'route' | 'values'>): string {
  const encoded: Values = (name) => (values(name) === undefined ? undefined : encodeURIComponent(String(values(name))));
  return filledText(route.path.replace(/(?<=[/=]):(id|order)\b/g, '{$1}'), encoded);
}

/** With the path of the server's URL. A tool or a command has none. */
export function sentPathOf({ url }: ServerSpec, message: Pick<Message, 'route' | 'values'>): string | undefined {
  const base = url === undefined ? '' : new URL(url).pathname.replace(/\/$/, '');
  return message.route.call === undefined ? undefined : `${base}${pathOf(message)}`;
}

export function httpClient(context: RunContext, server: ServerSpec): Client {
  const port = new HttpPort(context, server);
  return {
    isMcp: false,
    open: () => port.ready(context.target),
    prepare(message) {
      const [payload, headers] = keyed(context.spec.key, message);
      const { method, form, graphql: query } = message.route;
      const body = form !== undefined ? formOf(payload) : query === undefined ? payload : { query, variables: payload };
      const sealed = signed(context.spec, form === undefined ? server.sign : undefined, body, context.now());
      return port.prepare(method, pathOf(message), { ...headers, ...sealed.headers }, sealed.json);
    },
    isIdempotent: () => true,
  };
}
