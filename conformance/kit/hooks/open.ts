/**
 * Connects to a vendor's hooks, wherever they are (`source.ts`): in a module, in a command over stdio or HTTP, at a running server, or behind the
 * routes of an existing API. The test suite uses `connect`. The sidecar uses `openHooks`, which adds timeouts and restarts.
 *
 * `source.where` is the target without its prefixes such as `hooks:`, and `source.run` is the command that starts the hooks, if there is one.
 */
import { resolve } from 'node:path';
import { CannotStart, unlessSignalAborts } from '../../io/could-not-run.ts';
import type { Launch } from '../../io/launch/process.ts';
import { importUserModule } from '../../io/module.ts';
import { adaptVendorHooks } from '../sink/hook-names.ts';
import { type HookCall, type HookName, type Hooks, hookFor } from '../sink/hooks.ts';
import { type LaunchContext, launchOf } from './environment.ts';
import { Program, QUOTE_PORT_ADVICE } from './program.ts';
import { routesTransport } from './route-hooks.ts';
import {
  canReserve,
  type HooksDescription,
  type HooksSource,
  isEffectsFileTarget,
  parseHooksTarget,
  withEffectsFile,
} from './source.ts';
import { withWatchdog } from './watchdog.ts';
import { callWithTimeout, httpHookTransport, SECRET_VARIABLE, type Transport } from './wire.ts';

export interface Connection {
  readonly send: Transport;
  /** True if the hooks run in a process that `start` makes. */
  readonly isCommand?: boolean;
  /** Resolves once the hooks can be called, with their URL if they have one. It rejects with `CannotStart`. */
  start(): Promise<string>;
  /** Whether the hooks include `reverse`, which gets each `post` that has a `parent`. */
  canReverse(): Promise<boolean>;
  /** Kills the hooks, as SIGKILL does. The next call starts them again. */
  kill(): Promise<void>;
  /** Says how to start another command in the environment of the hooks. `overrides` replaces parts of the launch context. */
  launchOf(command: string, overrides?: LaunchContext): Launch;
}

/** Matches what is left of `127.0.0.1:$PORT` or `--port $PORT` once the user's own shell has replaced the variable by nothing. */
const LOST_PORT = /(?:localhost|\d+\.\d+\.\d+\.\d+|\]):(?:\s|$)|\s--port(?:=(?:\s|$)|\s*$|\s+-)/;

const MODULE = 'module:';
const STDIO = 'stdio:';

/** Returns the connection, and starts nothing yet. It throws `CannotStart` for a target that cannot work. */
export function connect(source: HooksSource, context: LaunchContext): Connection {
  const { where, run, binding, isReversible = false } = source;
  if (isReversible && binding)
    throw new CannotStart('routes have no hook reverse: leave out "reversible:", or write hooks');
  const isServerOnCommandLine = run === where && !run.startsWith(STDIO);
  if (isServerOnCommandLine && LOST_PORT.test(where))
    throw new CannotStart(`the command has no port where one belongs: ${QUOTE_PORT_ADVICE}`);
  return where.startsWith(MODULE) ? connectToModule(source, context) : connectToProcess(source, context);
}

/** The hooks run in another process: a server that runs already, or else a program that the first call starts. */
function connectToProcess(source: HooksSource, context: LaunchContext): Connection {
  const { run = '', environment = {}, binding, isReversible = false } = source;
  const program = programOf(source, context);
  const runningUrl = runningUrlOf(source, context);
  const baseUrl = async () => runningUrl ?? program.url();
  const secret = () => (runningUrl === undefined ? program.secret : process.env[SECRET_VARIABLE]);
  const transport = (): Transport => {
    if (binding) return routesTransport(binding, baseUrl);
    return run.startsWith(STDIO) ? program.overStdio : httpHookTransport(baseUrl, secret);
  };
  return {
    send: transport(),
    isCommand: runningUrl === undefined,
    start: baseUrl,
    canReverse: async () => isReversible,
    kill: () => program.kill(),
    launchOf: (command, overrides) => launchOf(environment, { ...context, ...overrides }, command, program.port),
  };
}

/** Returns the URL of a server that runs already, or undefined. Under test, the harness's provider stands in for the API that `urlIn` names. */
function runningUrlOf({ url: givenUrl, urlIn }: HooksSource, { providerUrl }: LaunchContext): string | undefined {
  const url = urlIn === undefined ? givenUrl : (providerUrl ?? process.env[urlIn] ?? '');
  if (url !== undefined && !URL.canParse(url)) throw new CannotStart(`${urlIn ?? 'the target'} holds no URL`);
  return url;
}

/** Only hooks over HTTP get the secret. A pipe needs none, and an existing API would not check it. */
function programOf(
  { run = '', port: fixedPort, environment = {}, binding }: HooksSource,
  context: LaunchContext,
): Program {
  const launchAt = (port: number, secret: string): Launch => {
    if (run.startsWith(STDIO))
      // A launch of the kind `peer` talks over stdin and stdout.
      return { ...launchOf(environment, context, run.slice(STDIO.length), port), kind: 'peer' };
    const launch = launchOf(environment, context, run, port);
    return binding ? launch : withSecret(launch, secret);
  };
  return new Program(launchAt, fixedPort);
}

/** Gives the program the secret, and hides it in what the program prints. */
function withSecret(launch: Launch, secret: string): Launch {
  const { env, printed } = launch;
  const hiding = (text: string) => printed?.(text.replaceAll(secret, '***'));
  return { ...launch, env: { ...env, [SECRET_VARIABLE]: secret }, ...(printed && { printed: hiding }) };
}

/** The hooks are in a module that exports `createHooks`, and run in this process. A kill only makes the next call create them again. */
function connectToModule(source: HooksSource, context: LaunchContext): Connection {
  const { where, isReversible = false } = source;
  const path = where.slice(MODULE.length);
  let created: Promise<Hooks> | undefined;
  const create = async (): Promise<Hooks> => {
    const { createHooks } = await importUserModule(resolve(path));
    if (typeof createHooks !== 'function') throw new Error('it exports no function createHooks');
    const hooks = adaptVendorHooks(await createHooks(context));
    if (isReversible && typeof hooks.reverse !== 'function')
      throw new Error('it has no hook reverse: write one, or leave out "reversible:"');
    return hooks;
  };
  const start = (): Promise<Hooks> => {
    created ??= create().catch((error: unknown) => Promise.reject(new CannotStart(`${path} cannot be used: ${error}`)));
    return created;
  };
  const send: Transport = async (hook, call, signal) => {
    const answer = await unlessSignalAborts(Promise.resolve((await start())[hookFor(hook, call)]?.(call)), signal);
    return typeof answer === 'object' ? answer : { outcome: answer ?? 'unknown' };
  };
  const kill = async (): Promise<void> => {
    created = undefined;
  };
  const canReverse = async (): Promise<boolean> => typeof (await start()).reverse === 'function';
  return {
    send,
    start: () => start().then(() => ''),
    canReverse,
    kill,
    launchOf: (command, overrides) => launchOf({}, { ...context, ...overrides }, command),
  };
}

/** Makes the functions that the kit is given. Each one calls `ask`, which must return only outcomes of that hook. */
export function hooksOf(source: HooksSource, ask: (hook: HookName, call: HookCall) => Promise<object>): Hooks {
  const names = canReserve(source)
    ? (['reserve', 'post', 'release', 'lookUp'] as const)
    : (['post', 'lookUp'] as const);
  return Object.fromEntries(names.map((hook) => [hook, (call: HookCall) => ask(hook, call)])) as unknown as Hooks;
}

export interface OpenOptions extends LaunchContext {
  readonly timeoutMs: number;
  /** Is called before a command that no longer responds is killed. */
  readonly onUnresponsive?: (why: string) => void;
  /** Reads the effects file, if the target names one. */
  readonly readFile: (path: string) => HooksDescription | Promise<HooksDescription>;
}

/** Starts the hooks for the sidecar. Each call has a timeout, and a command that no longer responds is restarted. */
export async function openHooks(target: string, options: OpenOptions): Promise<Hooks & { close(): Promise<void> }> {
  const { timeoutMs, readFile, onUnresponsive, ...context } = options;
  const named = parseHooksTarget(target);
  const source = isEffectsFileTarget(named) ? withEffectsFile(named, await readFile(named.where)) : named;
  /** Only a test keeps the keys of real providers from the program. In production, the program inherits all variables. */
  const environment = { ...source.environment, ...(context.providerUrl === undefined && { inherits: undefined }) };
  const { send, start, canReverse, kill, isCommand } = connect({ ...source, environment }, context);
  await start();
  const restart = (why: string): Promise<void> => {
    onUnresponsive?.(why);
    return kill();
  };
  const watched = isCommand ? withWatchdog(send, restart) : send;
  const hooks = hooksOf(source, (hook, call) => callWithTimeout(watched, hook, call, timeoutMs));
  /** Every transport sends a post that has a `parent` to the hook `reverse` (`hookFor`), so one function serves both. */
  return { ...hooks, ...((await canReverse()) && { reverse: hooks.post }), close: kill };
}
