/** Hooks by the name of their target. The sidecar and the suite both reach them through `connect`. */
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { decoded } from '../../../model/lenient.ts';
import { CannotStart, unlessEnded } from '../../io/could-not-run.ts';
import { filledCommand } from '../../io/launch/filled-command.ts';
import type { Launch } from '../../io/launch/process.ts';
import { moduleAt } from '../../io/module.ts';
import { filledText, PLACEHOLDER } from '../../io/values.ts';
import { kitHooks } from '../sink/hook-names.ts';
import { type HookCall, type HookName, type Hooks, hookFor } from '../sink/hooks.ts';
import type { Binding } from './binding.ts';
import { Program, QUOTE_PORT } from './program.ts';
import { byRoutes } from './routes.ts';
import { withWatchdog } from './watchdog.ts';
import { hear, overHttp, SECRET_VARIABLE, type Transport } from './wire.ts';

type Optional<Members> = { readonly [Name in keyof Members]?: Members[Name] | undefined };
type Command = { run: string; env: Readonly<Record<string, string>> };

/** What a file says of hooks. */
export interface Described {
  /** How their program is started. */
  readonly spec: Optional<Command & { cwd: string; passEnv: readonly string[] }> & {
    readonly server: Optional<Command & { url: string; port: string | number }> | undefined;
    readonly services: readonly { readonly name: string; readonly env?: string | undefined }[];
    readonly database?: { readonly name?: string; readonly env?: string | undefined } | undefined;
  };
  /** The routes that are the hooks. Absent if `run` serves hooks itself. */
  readonly binding?: Binding | undefined;
  /** The variable with the URL of the API, if the file has no program. */
  readonly urlIn?: string | undefined;
}

export interface Source<File extends Described = Described> {
  /** What follows `hooks:`, `post-only:` and `reversible:`. */
  readonly where: string;
  readonly isPostOnly: boolean;
  /** Declared, and never found by a trial: hooks without `reverse` may take any name for that of another hook. */
  readonly isReversible?: boolean;
  readonly file?: File;
}

export interface Setting {
  /** Only under test: where the harness plays the provider. */
  readonly providerUrl?: string;
  /** Only under test: the URL of their first store. */
  readonly databaseUrl?: string;
  /** Only under test: further variables for a command, such as those of its clock. */
  readonly variables?: Readonly<Record<string, string>>;
  /** Only under test: the values of placeholders such as `{db.url}`, for all that the harness has started. */
  readonly placeholders?: Readonly<Record<string, string>>;
  readonly dataDir?: string;
  /** Told of what a command prints. */
  readonly printed?: (text: string) => void;
}

export interface Connection {
  readonly send: Transport;
  /** They run in a process that `start` makes. */
  readonly isCommand?: boolean;
  /** Resolves once the hooks can be called, with their URL if they have one. It rejects with `CannotStart`. */
  start(): Promise<string>;
  /** Whether they have the hook `reverse`, which gets each `post` with a `parent`. */
  canReverse(): Promise<boolean>;
  /** As SIGKILL. The next call starts them again. */
  kill(): Promise<void>;
  /** Of another command of their file, in their surroundings. `instead` replaces parts of their setting. */
  launchOf(command: string, instead?: Setting): Launch;
}

export function sourceOf(target: string): Source<never> {
  const [, kinds = '', where = ''] = /^(?:hooks:)?((?:post-only:|reversible:)*)\s*(.*)$/s.exec(target) ?? [];
  return { where, isPostOnly: kinds.includes('post-only:'), isReversible: kinds.includes('reversible:') };
}

/** A command may end in the name of a document too, so a name with a space or a colon must be that of a file that exists. */
export const isFile = ({ where }: Source): boolean =>
  /\.(jsonc?|ya?ml|gz)$/i.test(where) && (!/[\s:]/.test(where) || existsSync(where));

/** What is left of `127.0.0.1:$PORT` or `--port $PORT` once the user's own shell has put nothing in the place of the variable. */
const LOST_PORT = /(?:localhost|\d+\.\d+\.\d+\.\d+|\]):(?:\s|$)|\s--port(?:=(?:\s|$)|\s*$|\s+-)/;

/** Of hooks that run already. */
export const urlOf = ({ where, file }: Source): string | undefined =>
  /^https?:/.test(where) ? where : file?.spec.server?.url;

export const canReserve = ({ isPostOnly, file }: Source): boolean =>
  file?.binding?.routes.some(({ verb }) => verb === 'prepare') ?? !isPostOnly;

export function connect(source: Source, setting: Setting): Connection {
  const { where, file, isReversible = false } = source;
  if (isReversible && file?.binding)
    throw new CannotStart('routes have no hook reverse: leave out "reversible:", or write hooks');
  if (file === undefined && !/^(stdio|module|https?):/.test(where) && LOST_PORT.test(where))
    throw new CannotStart(`the command has no port where one belongs: ${QUOTE_PORT}`);
  const { server, run = where } = file?.spec ?? {};
  const [, isStdio, command = ''] = /^(stdio:)?(.*)$/s.exec(server?.run ?? run) ?? [];
  const launchOf = (text: string, instead?: Setting): Launch => ({
    kind: 'program',
    ...surroundings(source, { ...setting, ...instead }, text, program.port),
  });
  const program: Program = new Program(
    () => {
      if (isStdio) return { ...launchOf(command), kind: 'peer' };
      return file?.binding ? launchOf(command) : withSecret(launchOf(command), program.secret);
    },
    typeof server?.port === 'number' ? server.port : undefined,
  );
  if (where.startsWith('module:'))
    return { ...inProcess(where.slice('module:'.length), setting, isReversible), launchOf };
  const url = file?.urlIn === undefined ? urlOf(source) : (setting.providerUrl ?? process.env[file.urlIn] ?? '');
  if (url !== undefined && !URL.canParse(url)) throw new CannotStart(`${file?.urlIn ?? 'the target'} holds no URL`);
  const base = async () => url ?? program.url();
  const secret = () => (url === undefined ? program.secret : process.env[SECRET_VARIABLE]);
  const send = file?.binding ? byRoutes(file.binding, base) : isStdio ? program.overStdio : overHttp(base, secret);
  return {
    send,
    isCommand: url === undefined,
    start: base,
    canReverse: async () => isReversible,
    kill: () => program.kill(),
    launchOf,
  };
}

function withSecret(launch: Launch, secret: string): Launch {
  const { env, printed } = launch;
  const hiding = (text: string) => printed?.(text.replaceAll(secret, '***'));
  return { ...launch, env: { ...env, [SECRET_VARIABLE]: secret }, ...(printed && { printed: hiding }) };
}

/** Under test, the program of a file gets only the variables that the file names, so that it finds no live key. */
function surroundings({ where, file }: Source, setting: Setting, command: string, port: number): Omit<Launch, 'kind'> {
  const { providerUrl, dataDir = process.env.FINALITY_DATA_DIR ?? resolve() } = setting;
  const told = { PORT: String(port), FINALITY_PROVIDER_URL: providerUrl };
  if (file === undefined) return { ...setting, command, env: { ...process.env, ...setting.variables, ...told } };
  const { services, database, server, env, passEnv = [], cwd = '' } = file.spec;
  const here = resolve(dirname(where));
  const urls = services.map(({ name, env = '' }) => [name, env, providerUrl ?? process.env[env]] as const);
  const ofServices = Object.fromEntries(urls.map(([name, , is]) => [`${name}.url`, is]));
  const ofStores = setting.placeholders ?? (database && databaseValues(database));
  const values = { dir: dataDir, here, port, ...ofServices, ...ofStores };
  const fill = (text: string): string => filledText(text, (name) => Reflect.get(values, name));
  const inherited = providerUrl === undefined ? Object.keys(process.env) : ['PATH', 'HOME', 'LANG', ...passEnv];
  const variables = [
    ...inherited.map((name) => [name, process.env[name]]),
    ...Object.entries(setting.variables ?? {}),
    ...Object.entries({ ...env, ...server?.env }).map(([name, value]) => [name, fill(value)]),
    ...urls.filter(([, name]) => name !== '').map(([, name, is]) => [name, is]),
    [typeof server?.port === 'string' ? server.port.slice('env:'.length) : 'PORT', told.PORT],
  ];
  return {
    ...setting,
    command: filledCommand(command, PLACEHOLDER, (name) => Reflect.get(values, name)),
    cwd: resolve(here, fill(cwd)),
    env: Object.fromEntries(variables),
  };
}

/** In production, the URL of the database is that of the variable which the file names. */
function databaseValues({
  name: service = 'database',
  env: variable,
}: NonNullable<Described['spec']['database']>): Readonly<Record<string, string>> {
  const url = process.env[variable ?? ''];
  if (url === undefined || !URL.canParse(url)) {
    const remedy =
      variable === undefined ? 'give it "env", and put the URL into that variable' : `set ${variable} to it`;
    throw new CannotStart(`only a test starts the "database" of the file, so its URL is needed: ${remedy}`);
  }
  return placeholdersOfStore(service, url);
}

/** The values of `{SERVICE.url}` and its parts. A URL of a socket has no parts. */
export function placeholdersOfStore(service: string, url: string): Readonly<Record<string, string>> {
  if (!URL.canParse(url)) return { [`${service}.url`]: url };
  const { protocol, hostname: host, port, pathname, username, password } = new URL(url);
  const usualPort = protocol.startsWith('postgres') ? '5432' : '3306';
  const login = { user: decoded(username), password: decoded(password) };
  const parts = Object.entries({ url, host, port: port || usualPort, name: decoded(pathname.slice(1)), ...login });
  return Object.fromEntries(parts.map(([name, part]) => [`${service}.${name}`, part]));
}

/** A module exports `createHooks(setting)`. The sidecar runs it in its own process. */
function inProcess(path: string, setting: Setting, isReversible: boolean): Omit<Connection, 'launchOf'> {
  let made: Promise<Hooks> | undefined;
  const create = async (): Promise<Hooks> => {
    const { createHooks } = await moduleAt(resolve(path));
    if (typeof createHooks !== 'function') throw new Error('it exports no function createHooks');
    const hooks = kitHooks(await createHooks(setting));
    if (isReversible && typeof hooks.reverse !== 'function')
      throw new Error('it has no hook reverse: write one, or leave out "reversible:"');
    return hooks;
  };
  const start = (): Promise<Hooks> => {
    made ??= create().catch((error: unknown) => Promise.reject(new CannotStart(`${path} cannot be used: ${error}`)));
    return made;
  };
  const send: Transport = async (hook, call, signal) => {
    const answer = await unlessEnded(Promise.resolve((await start())[hookFor(hook, call)]?.(call)), signal);
    return typeof answer === 'object' ? answer : { outcome: answer ?? 'unknown' };
  };
  const kill = async (): Promise<void> => {
    made = undefined;
  };
  const canReverse = async (): Promise<boolean> => typeof (await start()).reverse === 'function';
  return { send, start: () => start().then(() => ''), canReverse, kill };
}

/** The functions that the kit is given. `ask` keeps to the answers that each may give. */
export function hooksOf(source: Source, ask: (hook: HookName, call: HookCall) => Promise<object>): Hooks {
  const names = canReserve(source)
    ? (['reserve', 'post', 'release', 'lookUp'] as const)
    : (['post', 'lookUp'] as const);
  return Object.fromEntries(names.map((hook) => [hook, (call: HookCall) => ask(hook, call)])) as unknown as Hooks;
}

export interface OpenOptions extends Setting {
  readonly timeoutMs: number;
  /** Told before a wedged command is killed. */
  readonly wedged?: (why: string) => void;
  readonly readFile: (path: string) => Described | Promise<Described>;
}

export async function openHooks(target: string, options: OpenOptions): Promise<Hooks & { close(): Promise<void> }> {
  const { timeoutMs, readFile, wedged, ...setting } = options;
  const named = sourceOf(target);
  const source = isFile(named) ? { ...named, file: await readFile(named.where) } : named;
  const { send, start, canReverse, kill, isCommand } = connect(source, setting);
  await start();
  const restart = (why: string): Promise<void> => {
    wedged?.(why);
    return kill();
  };
  const watched = isCommand ? withWatchdog(send, restart) : send;
  const hooks = hooksOf(source, (hook, call) => hear(watched, hook, call, timeoutMs));
  return { ...hooks, ...((await canReverse()) && { reverse: hooks.post }), close: kill };
}
