/** The command line, folder and environment with which a vendor's program is started. */
import { dirname, resolve } from 'node:path';
import { decoded } from '../../../model/lenient.ts';
import { CannotStart } from '../../io/could-not-run.ts';
import { filledCommand } from '../../io/launch/filled-command.ts';
import type { Launch } from '../../io/launch/process.ts';
import { filledText, PLACEHOLDER } from '../../io/values.ts';
import type { Described, Setting, Source } from './source.ts';

/** A command that is given as the target inherits the whole environment. One of an effects file does not (`launchOfFile`). */
export function launchOf({ where, file }: Source, setting: Setting, command: string, port: number): Launch {
  if (file !== undefined) return launchOfFile(file.spec, resolve(dirname(where)), setting, command, port);
  const ownVariables = { PORT: String(port), FINALITY_PROVIDER_URL: setting.providerUrl };
  return { kind: 'program', ...setting, command, env: { ...process.env, ...setting.variables, ...ownVariables } };
}

/** Fills placeholders such as `{port}` and `{bank.url}`. `{here}` is `folder`, in which the effects file lies. */
function launchOfFile(
  spec: Described['spec'],
  folder: string,
  setting: Setting,
  command: string,
  port: number,
): Launch {
  const { providerUrl, dataDir = process.env.FINALITY_DATA_DIR ?? resolve() } = setting;
  const { programName, database, server, env, passEnv = [], cwd = '' } = spec;
  /** The services that the program calls. Under test, the harness's provider stands in for each of them. */
  const services = spec.services.map(({ name, env: variable = '' }) => ({
    name,
    variable,
    url: providerUrl ?? process.env[variable],
  }));
  const ofServices = Object.fromEntries(services.map(({ name, url }) => [`${name}.url`, url]));
  const ofStores = setting.placeholders ?? (database && databaseValues(database));
  const ofProgram = programName === undefined ? {} : placeholdersOfStore(programName, `http://127.0.0.1:${port}`);
  const values = { dir: dataDir, here: folder, port, ...ofProgram, ...ofServices, ...ofStores };
  const placeholderValue = (name: string) => Reflect.get(values, name);
  const fill = (text: string): string => filledText(text, placeholderValue);
  /** Under test, the program inherits only what the file names, so that it finds no key of a real provider. */
  const isUnderTest = providerUrl !== undefined;
  const inherited = isUnderTest ? ['PATH', 'HOME', 'LANG', ...passEnv] : Object.keys(process.env);
  const portVariable = typeof server?.port === 'string' ? server.port.slice('env:'.length) : 'PORT';
  /** A later entry replaces an earlier one of the same name. */
  const variables = [
    ...inherited.map((name) => [name, process.env[name]]),
    ...Object.entries(setting.variables ?? {}),
    ...Object.entries({ ...env, ...server?.env }).map(([name, value]) => [name, fill(value)]),
    ...services.filter(({ variable }) => variable !== '').map(({ variable, url }) => [variable, url]),
    [portVariable, String(port)],
  ];
  return {
    kind: 'program',
    ...setting,
    command: filledCommand(command, PLACEHOLDER, placeholderValue),
    cwd: resolve(folder, fill(cwd)),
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

const USUAL_PORTS = { postgres: '5432', mysql: '3306', redis: '6379', mongodb: '27017' } as const;

/** The values of `{SERVICE.url}` and its parts. A URL of a socket has no parts. */
export function placeholdersOfStore(service: string, url: string): Readonly<Record<string, string>> {
  if (!URL.canParse(url)) return { [`${service}.url`]: url };
  const { protocol, hostname: host, port, pathname, username, password } = new URL(url);
  const usualPort =
    Object.entries(USUAL_PORTS).find(([scheme]) => protocol.startsWith(scheme))?.[1] ?? USUAL_PORTS.mysql;
  const login = { user: decoded(username), password: decoded(password) };
  const parts = Object.entries({ url, host, port: port || usualPort, name: decoded(pathname.slice(1)), ...login });
  return Object.fromEntries(parts.map(([name, part]) => [`${service}.${name}`, part]));
}
