/**
 * A vendor's commands must all find the same stores and provider: the hooks, their service, a migration, a query of the ledger. So one
 * function, `launchOf`, makes the command line, the folder and the variables of each, in a test and in the sidecar.
 *
 * For example, an effects file has `run: ./hooks --port {port}` and `env: { DB: "{books.url}" }`. The command becomes
 * `./hooks --port 40123`, runs in the folder of the file, and gets the URL of the store `books` in DB.
 *
 * Of two variables with the same name, the later row wins:
 *
 * | Variables | Come from |
 * | --- | --- |
 * | those of this process: all of them, or only those in `inherits` | the environment |
 * | those of the test, such as DATABASE_URL and the clock's, and then FINALITY_PROVIDER_URL | the launch context |
 * | `env`, and then the variable of each provider | the environment |
 * | PORT, or `portVariable` | the port of this start |
 */
import { resolve } from 'node:path';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { CannotStart } from '../../io/could-not-run.ts';
import { filledCommand } from '../../io/launch/filled-command.ts';
import type { Launch } from '../../io/launch/process.ts';
import { PLACEHOLDER, textWithPlaceholdersFilled } from '../../io/values.ts';

export type CommandVariables = Readonly<Record<string, string>>;

/** A provider or a store that an effects file names. `env` is the variable in which a program gets its URL. */
interface NamedServer {
  readonly name: string;
  readonly env?: string | undefined;
}

/** What the user's effects file says about the folder and the variables of a command. With no field, the command runs as in the user's shell. */
export interface Environment {
  /** The folder of the effects file, which is `{here}`. Without it, the placeholders of a command are not filled in, since a test computes its own. */
  readonly here?: string | undefined;
  /** The folder in which the command runs, relative to `here`. */
  readonly cwd?: string | undefined;
  /** The names of the variables that the command inherits. By default, it inherits all. */
  readonly inherits?: readonly string[] | undefined;
  readonly env?: CommandVariables;
  /** The variable with the port, if that is not PORT. */
  readonly portVariable?: string | undefined;
  /** The name of the program itself, as in `{NAME.url}`. */
  readonly name?: string;
  /** The providers that the program calls. Under test, `providerUrl` stands in for each of them. */
  readonly providers?: readonly NamedServer[];
  /** Only for the sidecar, which starts no store: the database whose variable has the values of placeholders such as `{NAME.host}`. */
  readonly database?: NamedServer | undefined;
}

/** What the caller provides to a command. The caller is the harness under test, and otherwise the sidecar. */
export interface LaunchContext {
  /** Only under test: the URL of the provider. */
  readonly providerUrl?: string;
  /** Only under test: the URL of the first store. */
  readonly databaseUrl?: string;
  /** Only under test: further variables, such as those of the stores and the clock. */
  readonly variables?: CommandVariables;
  /** Only under test: the values of placeholders such as `{db.url}`, for all that the harness has started. */
  readonly placeholders?: CommandVariables;
  /** Only under test: changes the variables once all others are set, so that the program is traced. */
  readonly adaptEnv?: (env: NodeJS.ProcessEnv) => NodeJS.ProcessEnv;
  readonly dataDir?: string;
  /** Receives what the command prints. */
  readonly printed?: (text: string) => void;
}

/** Returns how `command` is started. `port` is the port at which it must listen, if it is a server. */
export function launchOf(environment: Environment, setting: LaunchContext, command: string, port?: number): Launch {
  const { here, cwd = '', inherits = Object.keys(process.env), env = {}, providers = [] } = environment;
  const placeholders = placeholdersFor(environment, setting, port ?? 0);
  const valueOfPlaceholder = (name: string): unknown => placeholders.get(name);
  const fill = (text: string): string => textWithPlaceholdersFilled(text, valueOfPlaceholder);
  const variables = [
    ...inherits.map((name) => [name, process.env[name]]),
    ...Object.entries(setting.variables ?? {}),
    ...(setting.providerUrl === undefined ? [] : [['FINALITY_PROVIDER_URL', setting.providerUrl]]),
    ...Object.entries(env).map(([name, value]) => [name, fill(value)]),
    ...providers.flatMap((provider) => (provider.env ? [[provider.env, urlOfProvider(provider, setting)]] : [])),
    ...(port === undefined ? [] : [[environment.portVariable ?? 'PORT', String(port)]]),
  ];
  const { adaptEnv = (given) => given } = setting;
  const launch: Launch = { kind: 'program', ...setting, command, env: adaptEnv(Object.fromEntries(variables)) };
  if (here === undefined) return launch;
  return { ...launch, command: filledCommand(command, PLACEHOLDER, valueOfPlaceholder), cwd: resolve(here, fill(cwd)) };
}

const urlOfProvider = ({ env = '' }: NamedServer, { providerUrl }: LaunchContext): string | undefined =>
  providerUrl ?? process.env[env];

function placeholdersFor(environment: Environment, setting: LaunchContext, port: number): ReadonlyMap<string, unknown> {
  const { here, name, providers = [], database } = environment;
  const dir = setting.dataDir ?? process.env.FINALITY_DATA_DIR ?? resolve();
  const ofProgram = name === undefined ? {} : placeholdersOfStore(name, `http://127.0.0.1:${port}`);
  const ofProviders = Object.fromEntries(providers.map((each) => [`${each.name}.url`, urlOfProvider(each, setting)]));
  const ofStores = database === undefined ? setting.placeholders : placeholdersInProduction(database);
  return new Map(Object.entries({ dir, here, port, ...ofProgram, ...ofProviders, ...ofStores }));
}

/** In production, the URL of the database is that of the variable which the file names. */
function placeholdersInProduction({ name, env: variable }: NamedServer): CommandVariables {
  const url = process.env[variable ?? ''];
  if (url === undefined || !URL.canParse(url)) {
    const remedy =
      variable === undefined ? 'give it "env", and put the URL into that variable' : `set ${variable} to it`;
    throw new CannotStart(`only a test starts the "database" of the file, so its URL is needed: ${remedy}`);
  }
  return placeholdersOfStore(name, url);
}

const USUAL_PORTS = { postgres: '5432', mysql: '3306', redis: '6379', mongodb: '27017' } as const;

/** The values of `{SERVICE.url}` and its parts. A URL of a socket has no parts. */
export function placeholdersOfStore(service: string, url: string): CommandVariables {
  if (!URL.canParse(url)) return { [`${service}.url`]: url };
  const { protocol, hostname: host, port, pathname, username, password } = new URL(url);
  const usualPort =
    Object.entries(USUAL_PORTS).find(([scheme]) => protocol.startsWith(scheme))?.[1] ?? USUAL_PORTS.mysql;
  const login = { user: decodeUrlPart(username), password: decodeUrlPart(password) };
  const parts = Object.entries({
    url,
    host,
    port: port || usualPort,
    name: decodeUrlPart(pathname.slice(1)),
    ...login,
  });
  return Object.fromEntries(parts.map(([name, part]) => [`${service}.${name}`, part]));
}
