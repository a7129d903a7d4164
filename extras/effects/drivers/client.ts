/**
 * The transport to the server under test: the interface `Client`, and its implementation for HTTP. `mcp-client.ts` has the
 * other one.
 *
 * A request is sent in two stages. `prepare` opens the connection, and returns a function that writes the request without
 * waiting for anything. So a caller can prepare several requests, and let them leave at the same moment.
 */
import { once } from 'node:events';
import { type ClientRequest, type IncomingHttpHeaders, request } from 'node:http';
import { connect, isIP, type Socket } from 'node:net';
import { connect as connectSecurely } from 'node:tls';
import {
  keptNamesOf,
  type RouteSpec,
  type ServerSpec,
  serverAt,
} from '../../../conformance/harness/effects-file/spec.ts';
import { signWebhook } from '../../../conformance/harness/mocks/webhooks.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { stringifyKeepingLongIntegers } from '../../../conformance/io/exact-json.ts';
import {
  isObject,
  type PlaceholderLookup,
  parseUntrustedJson,
  placeholdersIn,
  textWithPlaceholdersFilled,
  withField,
  withPlaceholdersFilled,
} from '../../../conformance/io/values.ts';
import type { Program } from '../sandbox/program.ts';
import { MAX_HEADER_BYTES } from '../sandbox/site.ts';
import type { RunContext } from './run-context.ts';

export interface ServerResponseData {
  /** Null if no whole reply came. */
  readonly status: number | null;
  readonly text: string;
  readonly json: unknown;
  readonly location?: string | undefined;
  readonly headers?: IncomingHttpHeaders;
}

export const NO_RESPONSE: ServerResponseData = { status: null, text: '', json: undefined };

/** A request that has been sent. */
export interface SentRequest<Reply = ServerResponseData> {
  readonly answer: Promise<Reply>;
  hangUp(): void;
}

export interface ClientRequestData {
  readonly route: RouteSpec;
  readonly values: PlaceholderLookup;
  /** The body or the arguments, with the placeholders filled. */
  readonly payload: unknown;
  readonly key: string | null;
  /** The headers of the route and of the customer. */
  readonly headers?: Readonly<Record<string, string>>;
  /** By default the supervisor chooses a replica of the route's service. */
  readonly receiver?: Receiver;
}

/** The target of a request: an instance of the program, or a mock. */
export interface Receiver {
  readonly host: { readonly port: number };
  /** Undefined if nothing listens. */
  connect(): Promise<Socket | undefined>;
}

export interface Client {
  /** True if the requests are calls of MCP tools. Unlike a 4xx, the error of a tool does not prove that nothing happened. */
  readonly isMcp: boolean;
  /** Called after each start of the server. Resolves when the server is ready. */
  open(): Promise<void>;
  /** Connects, and returns a function that sends at once: several messages can then leave at the same moment. */
  prepare(message: ClientRequestData): Promise<() => SentRequest>;
  /** What the server says about repeats of this route; undefined if it says nothing. */
  isIdempotent(route: RouteSpec): boolean | undefined;
}

export type ClientFactory = (context: RunContext, server: ServerSpec) => Client;

export const payloadOf = (route: RouteSpec, values: PlaceholderLookup): unknown =>
  withPlaceholdersFilled(route.with ?? route.form ?? route.body, values);

function formPairsOf(value: unknown, name: string): [name: string, value: string][] {
  if (value === undefined || value === null) return [];
  if (!isObject(value)) return [[name, String(value)]];
  return Object.entries(value).flatMap(([key, inner]) => formPairsOf(inner, name === '' ? key : `${name}[${key}]`));
}

/** Encodes a form as browsers send it. A nested field gets a name such as `metadata[order]`. */
export const urlEncodedFormOf = (fields: unknown): URLSearchParams => new URLSearchParams(formPairsOf(fields, ''));

/** Returns the message's payload and headers, with its idempotency key added at `place`, such as `header:Idempotency-Key` or `body:meta.key`. */
export function withIdempotencyKey(
  place: string | undefined,
  { payload, key, headers = {} }: ClientRequestData,
): readonly [unknown, Record<string, string>] {
  if (place === undefined || key === null) return [payload, headers];
  const name = place.slice(place.indexOf(':') + 1);
  return place.startsWith('header:')
    ? [payload, { ...headers, [name]: key }]
    : [withField(payload, name.split('.'), key), headers];
}

export interface HttpReply extends ServerResponseData {
  readonly headers: IncomingHttpHeaders;
}

const POLL_MS = 15;
const MAX_REPLY = 16 * 2 ** 20;
const NO_HTTP_REPLY: HttpReply = { ...NO_RESPONSE, headers: {} };

interface Body {
  readonly text: string;
  readonly type: string;
}

function encodedBody(payload: unknown): Body | undefined {
  if (payload === undefined) return undefined;
  if (payload instanceof URLSearchParams) return { text: String(payload), type: 'application/x-www-form-urlencoded' };
  return { text: stringifyKeepingLongIntegers(payload), type: 'application/json' };
}

/** The server's HTTP port. Every request has a connection of its own. */
export class HttpPort {
  private readonly context: RunContext;
  private readonly server: ServerSpec;
  private readonly receiver: Receiver;
  private readonly url: URL;

  constructor(context: RunContext, server: ServerSpec, receiver: Receiver = context.deployment.front) {
    this.context = context;
    this.server = server;
    this.receiver = receiver;
    this.url = new URL(server.url ?? `http://localhost:${receiver.host.port}`);
  }

  /**
   * Waits until the file's `ready` request succeeds, or without one until the port accepts. `program` is undefined if the
   * harness has not started the server.
   */
  async ready(program: Program | undefined): Promise<void> {
    const { context, server } = this;
    const [method = '', path = ''] = server.ready?.split(' ') ?? [];
    const place = [context.spec.kind, 'ready'];
    for (;;) {
      if (server.ready === undefined) {
        const socket = await this.socket();
        socket?.destroy();
        if (socket !== undefined) return;
      } else {
        const send = await this.prepare(method, path, {});
        const { status } = await send().answer;
        if (status !== null && status < 400) return context.lookups.noteFound(place);
        if (status !== null)
          context.lookups.hint(place, `"ready" never succeeded: ${server.ready} was answered ${status}`);
      }
      if (program === undefined) throw new CouldNotRun('target', `${this.url.origin} does not answer`);
      if (program.exit !== undefined)
        throw new CouldNotRun('target', `the server ${program.exit.text} before it was ready: ${program.lastOutput}`);
      await context.until(context.pause(POLL_MS));
      context.signal.throwIfAborted();
    }
  }

  /** `payload` is sent as JSON, unless it is a form. `onData` gets the whole response so far, each time that it grows. */
  async prepare(
    method: string,
    path: string,
    ownHeaders: Record<string, string>,
    payload?: unknown,
    onData?: (soFar: string) => void,
  ): Promise<() => SentRequest<HttpReply>> {
    const { context, url } = this;
    /** `withClockHeld` keeps the virtual clock still while the harness connects. */
    const socket = await context.scheduler.withClockHeld(() => this.socket());
    if (socket === undefined) return () => ({ answer: Promise.resolve(NO_HTTP_REPLY), hangUp: () => {} });
    const body = encodedBody(payload);
    const headers = {
      host: url.host,
      ...(body && { 'content-type': body.type, 'content-length': Buffer.byteLength(body.text) }),
      ...this.commonHeaders(),
      ...ownHeaders,
    };
    context.deployment.credentials.addRequest(path, headers, context.spec.key);
    return () => {
      const basePath = url.pathname.replace(/\/$/, '');
      const printablePath = path.replace(/[^!-~]+/g, encodeURIComponent);
      const sent = request({
        method,
        path: `${basePath}${printablePath}` || '/',
        headers,
        maxHeaderSize: MAX_HEADER_BYTES,
        createConnection: () => socket,
      });
      const answer = context
        .until(this.exchange(sent, body?.text, onData))
        .catch(() => NO_HTTP_REPLY)
        .finally(() => socket.destroy());
      return { answer, hangUp: () => void sent.destroy() };
    };
  }

  /**
   * The headers that the file gives for all requests. One with a value that a customer keeps is left out, and comes with the
   * message.
   */
  private commonHeaders(): object {
    const { context, server } = this;
    const kept = keptNamesOf(context.spec);
    const common = Object.entries(server.headers ?? {}).filter(([, text]) =>
      placeholdersIn(text).every((name) => !kept.includes(name)),
    );
    return withPlaceholdersFilled(Object.fromEntries(common), context.values) as object;
  }

  /** Writes the body, and reads the response to its end. */
  private exchange(
    sent: ClientRequest,
    body: string | undefined,
    onData?: (soFar: string) => void,
  ): Promise<HttpReply> {
    const { context } = this;
    return new Promise((resolve) => {
      sent.on('error', () => resolve(NO_HTTP_REPLY)).end(body);
      sent.on('response', (response) => {
        let text = '';
        response.setEncoding('utf8').on('data', (part: string) => {
          text += part;
          onData?.(text);
          if (text.length > MAX_REPLY)
            context.halt(new CouldNotRun('target', 'the server sent a reply of more than 16 MiB'));
        });
        response.on('error', () => resolve(NO_HTTP_REPLY));
        const { statusCode: status = null, headers } = response;
        context.deployment.credentials.addCookies(headers['set-cookie']);
        response.on('end', () =>
          resolve({ status, headers, location: headers.location, text, json: parseUntrustedJson(text) }),
        );
      });
    });
  }

  /**
   * Opens a connection; undefined if nothing listens. A server that the harness has started is reached in the network of its
   * sandbox.
   */
  private async socket(): Promise<Socket | undefined> {
    if (this.server.url === undefined) return this.receiver.connect();
    const { protocol, hostname, port } = this.url;
    /** A URL has an IPv6 address in brackets. */
    const host = hostname.replace(/^\[|\]$/g, '');
    try {
      let socket: Socket;
      if (protocol === 'https:') {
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

/** The route's path with its placeholders filled. `:id` and `:order` are other spellings of `{id}` and `{order}`. */
export function pathOf({ route, values }: Pick<ClientRequestData, 'route' | 'values'>): string {
  const encoded: PlaceholderLookup = (name) =>
    values(name) === undefined ? undefined : encodeURIComponent(String(values(name)));
  return textWithPlaceholdersFilled(route.path.replace(/(?<=[/=]):(id|order)\b/g, '{$1}'), encoded);
}

/** The whole path as the server sees it, which begins with the path of the server's URL. A tool or a command has none. */
export function sentPathOf(
  { url }: ServerSpec,
  message: Pick<ClientRequestData, 'route' | 'values'>,
): string | undefined {
  const base = url === undefined ? '' : new URL(url).pathname.replace(/\/$/, '');
  return message.route.call === undefined ? undefined : `${base}${pathOf(message)}`;
}

function bodyOf({ form, graphql }: RouteSpec, payload: unknown): unknown {
  if (form !== undefined) return urlEncodedFormOf(payload);
  return graphql === undefined ? payload : { query: graphql, variables: payload };
}

/** `first` is the server that gets the requests without `at`. */
export function httpClient(context: RunContext, first: ServerSpec): Client {
  return {
    isMcp: false,
    open: () => new HttpPort(context, first).ready(context.target),
    prepare(message) {
      const [payload, headers] = withIdempotencyKey(context.spec.key, message);
      const { route, receiver = context.supervisor.replicaOf(route.at) } = message;
      const server = route.at === undefined ? first : serverAt(route.at, context.spec);
      const port = new HttpPort(context, server, receiver);
      const signing = route.form === undefined ? server.sign : undefined;
      const signedBody = signWebhook(context.spec, signing, bodyOf(route, payload), context.now());
      return port.prepare(route.method, pathOf(message), { ...headers, ...signedBody.headers }, signedBody.json);
    },
    isIdempotent: () => true,
  };
}
