/**
 * The last step of `draft.ts`: it replaces each secret's token (`secrets.ts`) in the drafted services. A password of a server that the harness starts is made
 * up, and is the same everywhere, so Redis and its clients agree. Any other secret comes from a variable under `passEnv`.
 *
 * A secret's `sort` is `whole` for a variable's whole value, `part` for a password inside one, and `setting` for a value that is hidden only because it comes
 * from the environment or a file of variables.
 */
import type { Container } from './container.ts';
import { namesHost } from './hosts.ts';
import { installedKindOf } from './installed.ts';
import { type DraftedService, mapValues, type Project } from './project.ts';
import { MADE_UP_PASSWORD, type Secret, type Secrets } from './secrets.ts';

/** The variable in which a client gets its password for a kind of server. */
const PASSWORD_NAMES = {
  postgres: /(?:^|_)(?:PG|POSTGRES|DB|DATABASE).*(?:PASS|PWD)/i,
  mysql: /(?:^|_)(?:MYSQL|MARIADB|DB|DATABASE).*(?:PASS|PWD)/i,
  redis: /(?:REDIS|VALKEY).*(?:PASS|PWD|AUTH)/i,
  rabbitmq: /(?:RABBIT|AMQP|RMQ).*(?:PASS|PWD)/i,
  nats: /NATS.*(?:PASS|PWD|TOKEN)/i,
} as const;

export interface WithoutSecrets {
  readonly services: Readonly<Record<string, DraftedService>>;
  readonly passEnv: readonly string[];
}

export function withoutSecrets(
  drafted: WithoutSecrets['services'],
  containers: readonly Container[],
  secrets: Secrets,
  { guess }: Project,
): WithoutSecrets {
  const logins = loginsOf(drafted, containers, secrets);
  const writtenOut = Object.values(drafted).flatMap(({ password }) => password ?? []);
  const madeUp = new Set<string>();
  const valuesByVariable = new Map<string, string | undefined>();

  /** Two files may give different values to one name, and `passEnv` has one value for all services. */
  const variableFor = ({ name, value, sort }: Secret): string => {
    const stem = `${name.replace(/\W|^(?=\d)/g, '_')}${sort === 'part' ? '_PASSWORD' : ''}`;
    const isTaken = (each: string) => valuesByVariable.has(each) && valuesByVariable.get(each) !== value;
    let variable = stem;
    for (let count = 2; isTaken(variable); count += 1) variable = `${stem}_${count}`;
    valuesByVariable.set(variable, value);
    return variable;
  };
  const replacement = (secret: Secret): string => {
    /** A password of Redis that the Compose file itself spells out is no secret, and the code may have it too. */
    const known = writtenOut.find((password) => password === secret.value);
    if (known !== undefined) return known;
    if (!logins.has(identityOf(secret))) return `{env.${variableFor(secret)}}`;
    madeUp.add(secret.name);
    return MADE_UP_PASSWORD;
  };
  const clean = (text: string | undefined) => text && secrets.withTokensReplaced(text, replacement);
  const cleanPort = (port: number | string) =>
    typeof port === 'string' ? secrets.withTokensReplaced(port, replacement) : port;

  const services = mapValues(drafted, (service) => {
    const variables = Object.entries(service.env ?? {}).map(([name, value]) => [name, clean(value) ?? ''] as const);
    const own = variables.filter(([name, value]) => value !== `{env.${name}}`);
    const { run, cwd, password, setup, ready, port, ports, aliases } = service;
    const texts = {
      run: clean(run),
      cwd: clean(cwd),
      password: clean(password),
      setup: clean(setup),
      ready: clean(ready),
      port: port && cleanPort(port),
      ports: ports?.map(cleanPort),
      aliases: aliases?.map((alias) => secrets.withTokensReplaced(alias, replacement)),
    };
    return { ...service, ...texts, env: own.length > 0 ? Object.fromEntries(own) : undefined };
  });
  if (madeUp.size > 0)
    guess(`The passwords in ${[...madeUp].join(', ')} are made up. Keep them: the harness's own servers take them.`);
  const passEnv = [...valuesByVariable.keys()];
  if (passEnv.length > 0)
    guess(`These may be secret, so they are under "passEnv": ${passEnv.join(', ')}. Set them when you run the test.`);
  return { services, passEnv };
}

/**
 * Returns a text that is equal for the same secret. A password in a URL is encoded, and is still the same as the server's. An unset one is known by its name.
 */
function identityOf({ name, value }: Secret): string {
  if (value === undefined) return `\0${name}`;
  return value.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
}

/**
 * Returns the identities of the servers' passwords: the secrets that a server is started with, that stand beside its host name, or that are named after its
 * kind.
 */
function loginsOf(
  drafted: WithoutSecrets['services'],
  containers: readonly Container[],
  secrets: Secrets,
): ReadonlySet<string> {
  const servers = containers.filter((container) => installedKindOf(container) !== undefined);
  const passwordNames = servers.flatMap((server) => PASSWORD_NAMES[installedKindOf(server) ?? 'postgres']);
  const hosts = Object.entries(drafted).flatMap(([name, { kind, aliases = [] }]) =>
    kind === undefined ? [] : [name, ...aliases],
  );
  /** Of a server, only the command counts as a whole, since its variables may come from a shared `env_file` with the keys of providers. */
  const ofServers = servers.flatMap(({ words }) => words);
  const variables = [...servers, ...Object.values(drafted)].flatMap(({ env = {} }) => Object.entries(env));
  const isLogin = ([name, value]: readonly [string, string]) =>
    passwordNames.some((pattern) => pattern.test(name)) || hosts.some((host) => namesHost(value, host));
  const passwords = Object.values(drafted).map(({ password = '' }) => password);
  const secretsIn = (texts: readonly string[]) => texts.flatMap((text) => secrets.secretsIn(text));
  /** An address may also have a port, the name of a database and options, which must keep their values. */
  const beside = secretsIn([...ofServers, ...variables.filter(isLogin).map(([, value]) => value)]);
  return new Set([...secretsIn(passwords), ...beside.filter(({ sort }) => sort !== 'setting')].map(identityOf));
}
