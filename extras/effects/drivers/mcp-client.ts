/**
 * The client of an MCP server, over stdio or HTTP. It writes the JSON-RPC messages itself and uses no SDK, because it must send
 * several at the same moment, and give up on one. It speaks two versions of the protocol: the older one begins with the handshake
 * `initialize`, and in the newer, *stateless* one each request carries what the handshake would have said.
 */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { type EffectsFilePath, nearestNameSuffix } from '../../../conformance/harness/effects-file/lookups.ts';
import {
  type EffectSpec,
  isCreating,
  MCP_TOOL_METHOD,
  type RouteSpec,
  type ServerSpec,
} from '../../../conformance/harness/effects-file/spec.ts';
import {
  MCP_VERSION,
  mcpMessagesIn,
  mcpResponseIn,
  STATELESS_VERSION,
  toolResult,
  VERSION_KEY,
} from '../../../conformance/harness/mocks/mcp.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { stringifyKeepingLongIntegers } from '../../../conformance/io/exact-json.ts';
import { MAX_OUTPUT } from '../../../conformance/io/launch/process.ts';
import { LineReader, lineOfJson } from '../../../conformance/io/lines.ts';
import { asText, isObject, parseUntrustedJson, valueAtDottedName } from '../../../conformance/io/values.ts';
import type { Program } from '../sandbox/program.ts';
import {
  type Client,
  type ClientRequestData,
  HttpPort,
  NO_RESPONSE,
  type SentRequest,
  withIdempotencyKey,
} from './client.ts';
import type { RunContext } from './run-context.ts';

/** Prepares a JSON-RPC message, as `Client.prepare` does. Its answer is the JSON-RPC response, or undefined if none came. */
type Transport = (message: object, headers?: Record<string, string>) => Promise<() => SentRequest<unknown>>;

const CLIENT_INFO = { name: 'composite-finality', version: '1' };
const STATELESS_META = {
  [VERSION_KEY]: STATELESS_VERSION,
  'io.modelcontextprotocol/clientInfo': CLIENT_INFO,
  'io.modelcontextprotocol/clientCapabilities': {},
};

/** The answer to a request of the server; undefined for any other message. The harness offers nothing but pings. */
function answerTo(message: unknown): object | undefined {
  const [id, method] = [valueAtDottedName(message, 'id'), valueAtDottedName(message, 'method')];
  if (id === undefined || method === undefined) return undefined;
  const resultOrError = method === 'ping' ? { result: {} } : { error: { code: -32601, message: 'Method not found' } };
  return { jsonrpc: '2.0', id, ...resultOrError };
}

function overStdio(program: Program): Transport {
  const waiting = new Map<unknown, (response: unknown) => void>();
  const { stdin, stdout } = program.process.child as ChildProcessWithoutNullStreams;
  const onLine = (line: string): void => {
    const message = parseUntrustedJson(line);
    const answer = answerTo(message);
    if (answer !== undefined) stdin.write(lineOfJson(JSON.stringify(answer)));
    if (valueAtDottedName(message, 'method') === undefined) waiting.get(valueAtDottedName(message, 'id'))?.(message);
  };
  const lines = new LineReader({ onLine }, MAX_OUTPUT);
  stdout.on('data', (chunk: Buffer | string) => lines.write(Buffer.from(chunk)));
  return async (message) => () => {
    const id = valueAtDottedName(message, 'id');
    /** Messages that are sent in the same tick leave in one write, so the server gets them together. */
    stdin.cork();
    process.nextTick(() => stdin.uncork());
    stdin.write(lineOfJson(stringifyKeepingLongIntegers(message)));
    const answer = new Promise((resolve) => {
      if (id === undefined) resolve(undefined);
      waiting.set(id, resolve);
      void program.exited.then(() => resolve(undefined));
    });
    return { answer, hangUp: () => waiting.get(id)?.(undefined) };
  };
}

function overHttp(port: HttpPort, path: string): Transport {
  /** The headers of every request. The server's responses add the id of the session and the version. */
  const session: Record<string, string> = { accept: 'application/json, text/event-stream' };
  return async (message, headers) => {
    let answeredCount = 0;
    /** A response may be a stream, in which the server sends requests of its own. Each is answered once, by a new POST. */
    const answerRequests = (soFar: string) => {
      const answers = soFar.includes('"method"') ? mcpMessagesIn(soFar).flatMap((each) => answerTo(each) ?? []) : [];
      for (const each of answers.slice(answeredCount))
        void port.prepare('POST', path, session, each).then((post) => post());
      answeredCount = answers.length;
    };
    const send = await port.prepare('POST', path, { ...session, ...headers }, message, answerRequests);
    return () => {
      const { answer, hangUp } = send();
      const response = answer.then((reply) => {
        const found = mcpResponseIn(reply.text);
        const id = asText(reply.headers['mcp-session-id']);
        const version = asText(valueAtDottedName(found, 'result.protocolVersion'));
        if (id) session['mcp-session-id'] = id;
        if (version) session['mcp-protocol-version'] = version;
        return found;
      });
      return { answer: response, hangUp };
    };
  };
}

/** The arguments that the client gives to this route's tool, each with its place in the file. The idempotency key may be one. */
function argumentsOf(
  effect: EffectSpec,
  route: RouteSpec,
  keyPlace = '',
): readonly { name: string; path: EffectsFilePath }[] {
  const given = Object.keys(route.with ?? {}).map((name) => ({
    name,
    path: ['effects', effect.name, route.verb, 'with', name],
  }));
  const keyName = /^(?:argument|body):([^.]+)/.exec(keyPlace)?.[1];
  return keyName !== undefined && isCreating(route.verb) ? [...given, { name: keyName, path: ['key'] }] : given;
}

/** Warns of each argument in the file that the tool does not declare, since the server may silently ignore it. */
function lookUpArguments({ spec, lookups }: RunContext, tool: unknown): void {
  const properties = valueAtDottedName(tool, 'inputSchema.properties');
  if (!isObject(properties)) return;
  const declared = Object.keys(properties);
  for (const effect of spec.effects.filter(({ at }) => at === undefined))
    for (const route of effect.routes.filter(({ path }) => path === valueAtDottedName(tool, 'name')))
      for (const { name, path } of argumentsOf(effect, route, spec.key))
        if (!declared.includes(name))
          lookups.noteMissed(
            path,
            `the tool ${route.path} declares no "${name}"${nearestNameSuffix(name, declared)}`,
            false,
          );
}

export const mcpClient = (context: RunContext, server: ServerSpec): Client => new McpClient(context, server);

class McpClient implements Client {
  readonly isMcp = true;
  private readonly context: RunContext;
  private readonly server: ServerSpec;
  private readonly isHttp: boolean;
  /** The `idempotentHint` of each tool that the server has, by the tool's name. */
  private readonly hints = new Map<unknown, unknown>();
  /** `open` sets it anew for each start of the server. */
  private transport!: Transport;
  private lastId = 0;
  private isStateless = false;

  constructor(context: RunContext, server: ServerSpec) {
    this.context = context;
    this.server = server;
    this.isHttp = server.port !== undefined || server.url !== undefined || server.run?.includes('{port}') === true;
  }

  async open(): Promise<void> {
    const { context, server } = this;
    if (!this.isHttp && context.target !== undefined) this.transport = overStdio(context.target);
    else {
      const port = new HttpPort(context, server);
      await port.ready(context.target);
      this.transport = overHttp(port, server.path ?? (server.url === undefined ? '/mcp' : ''));
    }
    await this.agreeOnVersion();
    if (this.hints.size === 0) await this.learnTools();
  }

  async prepare(message: ClientRequestData): Promise<() => SentRequest> {
    const id = ++this.lastId;
    const [payload, headers] = withIdempotencyKey(this.context.spec.key, message);
    const params = { name: message.route.path, arguments: payload ?? {} };
    const send = await this.prepareRpc(id, 'tools/call', params, headers);
    return () => {
      const { answer, hangUp } = send();
      const cancelAndHangUp = () => void this.notify('notifications/cancelled', { requestId: id }).then(hangUp);
      return {
        answer: answer.then((response) => (response === undefined ? NO_RESPONSE : toolResult(response))),
        /** Without a session, closing the connection is what cancels. */
        hangUp: this.isHttp && this.isStateless ? hangUp : cancelAndHangUp,
      };
    };
  }

  isIdempotent({ path }: RouteSpec): true | undefined {
    return this.hints.get(path) === true ? true : undefined;
  }

  /** The handshake is tried first, because an older server may stay silent at a method that it does not know. */
  private async agreeOnVersion(): Promise<void> {
    this.isStateless = false;
    const handshake = await this.request('initialize', {
      protocolVersion: MCP_VERSION,
      capabilities: {},
      clientInfo: CLIENT_INFO,
    });
    this.isStateless = valueAtDottedName(handshake, 'error') !== undefined;
    if (this.isStateless) {
      const versions = valueAtDottedName(await this.request('server/discover', {}), 'result.supportedVersions');
      if (Array.isArray(versions) && versions.includes(STATELESS_VERSION)) return;
    }
    this.requireResult(handshake, 'initialize');
    await this.notify('notifications/initialized');
  }

  /** Reads all pages of the server's list of tools, and compares the file with them. */
  private async learnTools(): Promise<void> {
    let cursor: unknown;
    do {
      const response = await this.request('tools/list', cursor === undefined ? {} : { cursor });
      const page = this.requireResult(response, 'tools/list');
      const tools = valueAtDottedName(page, 'tools');
      for (const tool of Array.isArray(tools) ? tools : []) {
        this.hints.set(valueAtDottedName(tool, 'name'), valueAtDottedName(tool, 'annotations.idempotentHint'));
        lookUpArguments(this.context, tool);
      }
      cursor = valueAtDottedName(page, 'nextCursor') ?? undefined;
    } while (cursor !== undefined);
    this.requireToolsOfFile();
  }

  private requireToolsOfFile(): void {
    const routes = this.context.spec.effects.flatMap((effect) => (effect.at === undefined ? effect.routes : []));
    const absent = routes.find(({ method, path }) => method === MCP_TOOL_METHOD && !this.hints.has(path));
    if (absent === undefined) return;
    const names = [...this.hints.keys()].map(String);
    const why = `the server has no tool ${absent.path}; it has ${names.join(', ')}${nearestNameSuffix(absent.path, names)}`;
    throw new CouldNotRun('adapter', why);
  }

  private requireResult(response: unknown, method: string): unknown {
    const result = valueAtDottedName(response, 'result');
    if (result !== undefined) return result;
    const why = asText(valueAtDottedName(response, 'error.message')) ?? this.context.target?.lastOutput ?? '';
    throw new CouldNotRun('target', `the server did not answer ${method}: ${why}`);
  }

  private async request(method: string, params: object): Promise<unknown> {
    const send = await this.prepareRpc(++this.lastId, method, params);
    return this.context.until(send().answer);
  }

  private async notify(method: string, params: object = {}): Promise<unknown> {
    const send = await this.prepareRpc(undefined, method, params);
    return send().answer;
  }

  /** A notification has no id. A stateless message repeats its method and its tool in headers, by which a gateway can route it. */
  private prepareRpc(
    id: number | undefined,
    method: string,
    params: { name?: string },
    headers = {},
  ): ReturnType<Transport> {
    if (!this.isStateless) return this.transport({ jsonrpc: '2.0', id, method, params }, headers);
    const toolHeader = params.name === undefined ? {} : { 'mcp-name': params.name };
    const routing = { 'mcp-protocol-version': STATELESS_VERSION, 'mcp-method': method, ...toolHeader, ...headers };
    return this.transport({ jsonrpc: '2.0', id, method, params: { ...params, _meta: STATELESS_META } }, routing);
  }
}
