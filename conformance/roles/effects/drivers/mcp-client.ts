/** The client of an MCP server. It writes the messages itself, because it must send several at once and give up on one. */
import type { ChildProcessWithoutNullStreams } from 'node:child_process';
import { createInterface } from 'node:readline';
import { CouldNotRun } from '../../../../io/could-not-run.ts';
import { jsonText } from '../../../../io/exact-json.ts';
import { asText, fieldOf, isObject, jsonIn } from '../../../../io/values.ts';
import { nearestOf } from '../file/lookups.ts';
import { isFirst, type ServerSpec, TOOL } from '../file/spec.ts';
import { MCP_VERSION, messagesIn, responseIn, STATELESS_VERSION, toolResult, VERSION_KEY } from '../provider/mcp.ts';
import type { Program } from '../sandbox/program.ts';
import { type Client, HttpPort, keyed, NO_ANSWER, type Sending } from './client.ts';
import type { RunContext } from './run-context.ts';

/** The answer is a JSON-RPC response, or undefined if none came. */
type Transport = (message: object, headers?: Record<string, string>) => Promise<() => Sending<unknown>>;

const CLIENT_INFO = { name: 'composite-finality', version: '1' };
const STATELESS_META = {
  [VERSION_KEY]: STATELESS_VERSION,
  'io.modelcontextprotocol/clientInfo': CLIENT_INFO,
  'io.modelcontextprotocol/clientCapabilities': {},
};

/** The answer to a request of the server; undefined for any other message. The harness offers nothing but pings. */
function answerTo(message: unknown): object | undefined {
  const [id, method] = [fieldOf(message, 'id'), fieldOf(message, 'method')];
  if (id === undefined || method === undefined) return undefined;
  const member = method === 'ping' ? { result: {} } : { error: { code: -32601, message: 'Method not found' } };
  return { jsonrpc: '2.0', id, ...member };
}

function overStdio(program: Program): Transport {
  const waiting = new Map<unknown, (response: unknown) => void>();
  const { stdin, stdout } = program.process.child as ChildProcessWithoutNullStreams;
  createInterface(stdout).on('line', (line) => {
    const message = jsonIn(line);
    const answer = answerTo(message);
    if (answer !== undefined) stdin.write(`${JSON.stringify(answer)}\n`);
    if (fieldOf(message, 'method') === undefined) waiting.get(fieldOf(message, 'id'))?.(message);
  });
  return async (message) => () => {
    const id = fieldOf(message, 'id');
    /** Messages of one moment leave in one write. */
    stdin.cork();
    process.nextTick(() => stdin.uncork());
    stdin.write(`${jsonText(message)}\n`);
    const answer = new Promise((resolve) => {
      if (id === undefined) resolve(undefined);
      waiting.set(id, resolve);
      void program.exited.then(() => resolve(undefined));
    });
    return { answer, hangUp: () => waiting.get(id)?.(undefined) };
  };
}

function overHttp(port: HttpPort, path: string): Transport {
  const session: Record<string, string> = { accept: 'application/json, text/event-stream' };
  return async (message, headers) => {
    let answered = 0;
    const answerRequests = (soFar: string) => {
      const answers = soFar.includes('"method"') ? messagesIn(soFar).flatMap((each) => answerTo(each) ?? []) : [];
      for (const each of answers.slice(answered)) void port.prepare('POST', path, session, each).then((post) => post());
      answered = answers.length;
    };
    const send = await port.prepare('POST', path, { ...session, ...headers }, message, answerRequests);
    return () => {
      const { answer, hangUp } = send();
      const response = answer.then((reply) => {
        const found = responseIn(reply.text);
        const id = asText(reply.headers['mcp-session-id']);
        const version = asText(fieldOf(found, 'result.protocolVersion'));
        Object.assign(session, id && { 'mcp-session-id': id }, version && { 'mcp-protocol-version': version });
        return found;
      });
      return { answer: response, hangUp };
    };
  };
}

/** A server may ignore an argument that its tool does not declare. */
function lookUpArguments({ spec, lookups }: RunContext, tool: unknown): void {
  const properties = fieldOf(tool, 'inputSchema.properties');
  if (!isObject(properties)) return;
  const declared = Object.keys(properties);
  const key = /^(?:argument|body):([^.]+)/.exec(spec.key ?? '')?.[1];
  for (const effect of spec.effects.filter(({ at }) => at === undefined))
    for (const route of effect.routes.filter(({ path }) => path === fieldOf(tool, 'name'))) {
      const given = Object.keys(route.with ?? {}).map((name) => [
        name,
        'effects',
        effect.name,
        route.verb,
        'with',
        name,
      ]);
      for (const [name = '', ...path] of key !== undefined && isFirst(route.verb) ? [...given, [key, 'key']] : given)
        if (!declared.includes(name))
          lookups.miss(path, `the tool ${route.path} declares no "${name}"${nearestOf(name, declared)}`, false);
    }
}

export function mcpClient(context: RunContext, server: ServerSpec): Client {
  const isHttp = server.port !== undefined || server.url !== undefined || server.run?.includes('{port}') === true;
  const hints = new Map<unknown, unknown>();
  let transport: Transport;
  let ids = 0;
  let isStateless = false;
  /** A stateless request repeats in its headers what a gateway needs. */
  const prepared = (id: number | undefined, method: string, params: { name?: string }, headers = {}) => {
    if (!isStateless) return transport({ jsonrpc: '2.0', id, method, params }, headers);
    const named = params.name === undefined ? {} : { 'mcp-name': params.name };
    const routing = { 'mcp-protocol-version': STATELESS_VERSION, 'mcp-method': method, ...named, ...headers };
    return transport({ jsonrpc: '2.0', id, method, params: { ...params, _meta: STATELESS_META } }, routing);
  };
  const notify = async (method: string, params: object = {}) => (await prepared(undefined, method, params))().answer;
  const request = async (method: string, params: object) =>
    context.until((await prepared(++ids, method, params))().answer);
  const resultIn = (response: unknown, method: string): unknown => {
    const result = fieldOf(response, 'result');
    if (result !== undefined) return result;
    const why = asText(fieldOf(response, 'error.message')) ?? context.target?.said ?? '';
    throw new CouldNotRun('target', `the server did not answer ${method}: ${why}`);
  };
  /** The handshake comes first, because an older server may stay silent at a method that it does not know. */
  const greet = async () => {
    isStateless = false;
    const hello = await request('initialize', {
      protocolVersion: MCP_VERSION,
      capabilities: {},
      clientInfo: CLIENT_INFO,
    });
    isStateless = fieldOf(hello, 'error') !== undefined;
    const versions = isStateless ? fieldOf(await request('server/discover', {}), 'result.supportedVersions') : [];
    if (Array.isArray(versions) && versions.includes(STATELESS_VERSION)) return;
    resultIn(hello, 'initialize');
    await notify('notifications/initialized');
  };
  const learnTools = async () => {
    for (let cursor: unknown, page = 0; page === 0 || cursor !== undefined; page++) {
      const result = resultIn(await request('tools/list', cursor === undefined ? {} : { cursor }), 'tools/list');
      const tools = fieldOf(result, 'tools');
      for (const tool of Array.isArray(tools) ? tools : []) {
        hints.set(fieldOf(tool, 'name'), fieldOf(tool, 'annotations.idempotentHint'));
        lookUpArguments(context, tool);
      }
      cursor = fieldOf(result, 'nextCursor') ?? undefined;
    }
    const routes = context.spec.effects.flatMap((effect) => (effect.at === undefined ? effect.routes : []));
    const absent = routes.find(({ method, path }) => method === TOOL && !hints.has(path));
    if (absent === undefined) return;
    const names = [...hints.keys()].map(String);
    const why = `the server has no tool ${absent.path}; it has ${names.join(', ')}${nearestOf(absent.path, names)}`;
    throw new CouldNotRun('adapter', why);
  };
  return {
    isMcp: true,
    async open() {
      if (!isHttp && context.target !== undefined) transport = overStdio(context.target);
      else {
        const port = new HttpPort(context, server);
        await port.ready(context.target);
        transport = overHttp(port, server.path ?? (server.url === undefined ? '/mcp' : ''));
      }
      await greet();
      if (hints.size === 0) await learnTools();
    },
    async prepare(message) {
      const id = ++ids;
      const [payload, headers] = keyed(context.spec.key, message);
      const params = { name: message.route.path, arguments: payload ?? {} };
      const send = await prepared(id, 'tools/call', params, headers);
      return () => {
        const { answer, hangUp } = send();
        return {
          answer: answer.then((response) => (response === undefined ? NO_ANSWER : toolResult(response))),
          /** Without a session, closing the connection is what cancels. */
          hangUp:
            isHttp && isStateless
              ? hangUp
              : () => void notify('notifications/cancelled', { requestId: id }).then(hangUp),
        };
      };
    },
    isIdempotent: ({ path }) => (hints.get(path) === true ? true : undefined),
  };
}
