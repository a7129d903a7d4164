/**
 * Drafts the service for a container whose image is a server that the harness starts itself: PostgreSQL, MySQL, Redis, RabbitMQ or NATS. `services.ts` calls
 * it. The draft keeps the port, the password of Redis, and a database's init scripts as its `setup`. Other settings get a line under `guessed`.
 */
import { relative } from 'node:path';
import {
  INSTALLED_KINDS,
  type InstalledKind,
  USUAL_PORTS,
} from '../../../../conformance/harness/effects-file/system-schema.ts';
import { shellWord } from '../../../../conformance/io/launch/shell.ts';
import type { Container } from './container.ts';
import { interpolateToParts, textOfParts } from './interpolation.ts';
import { filesIn } from './mounts.ts';
import { portIn } from './ports.ts';
import type { DraftedService, Project } from './project.ts';
import { commandWordsOf } from './words.ts';

const INIT_FOLDER = '/docker-entrypoint-initdb.d';
const PORT_VARIABLE =
  /^(?:PGPORT|MYSQL_TCP_PORT|RABBITMQ_NODE_PORT(?:_NUMBER)?|(?:POSTGRESQL|MYSQL|MARIADB|REDIS|VALKEY|NATS_CLIENT)_PORT_NUMBER)$/;
/** The image of a server is also used for its client, as in a job that runs `psql`. */
const CLIENT = /(?:^|[\s/])(?:psql|pg_restore|mysql|mariadb|redis-cli|valkey-cli)\s/;
const SERVER = /(?:redis|valkey)-server|mysqld|mariadbd|docker-entrypoint/;

export function installedKindOf({ sort, words }: Container): InstalledKind | undefined {
  const command = words.join(' ');
  const isClient = CLIENT.test(command) && !SERVER.test(command);
  return isClient ? undefined : INSTALLED_KINDS.find((kind) => kind === sort);
}

export const isDatabase = (kind: string | undefined): boolean => kind === 'postgres' || kind === 'mysql';

export function installedService(container: Container, kind: InstalledKind, project: Project): DraftedService {
  const { name, env, mounts, image } = container;
  const options = optionsOf(container);
  const after = (...names: string[]) => options.find((_, index) => names.includes(options[index - 1] ?? ''));
  const fromVariable = Object.entries(env).find(([variable]) => PORT_VARIABLE.test(variable))?.[1];
  const port = portIn(after('--port', '-p', 'port') ?? fromVariable);
  /** The official image of Redis reads no password from a variable. */
  const ofBitnami = /bitnami/.test(image) ? (env.REDIS_PASSWORD ?? env.VALKEY_PASSWORD) : undefined;
  const password = kind === 'redis' ? (after('--requirepass') ?? ofBitnami) : undefined;

  const settings = options.filter((word) => /^--?[a-z]/.test(word) && !/^(?:--port|-p|--requirepass)$/.test(word));
  if (settings.length > 0)
    project.guess(`${name}: its options ${settings.join(' ')} were left out. Check that your services do without.`);
  if (/replicaof|slaveof|sentinel|cluster|REPLICATION_MODE/i.test([...options, ...Object.keys(env)].join(' ')))
    project.guess(
      `${name}: the harness has no replication and no cluster. Keep one server, and let all services call that.`,
    );
  const configurations = mounts.filter(({ inContainer }) => /^(?:\/usr\/local)?\/etc\/|\.conf$/.test(inContainer));
  for (const { onHost } of configurations)
    project.guess(
      `${name}: ${relative(project.here, onHost)} is not used. Give a "port" or Redis's "password" from it here, and let the services declare their queues.`,
    );
  if (/postgis|pgvector|timescale|redis-stack|redismod/.test(image))
    project.guess(`${name}: ${image} has extensions. Install those that you use beside the machine's server.`);
  return {
    kind,
    port: port === USUAL_PORTS[kind] ? undefined : port,
    password: password || undefined,
    setup: isDatabase(kind) ? setupOf(container, kind, project) : undefined,
  };
}

/** Returns the words of the server's command, also inside `sh -c`, with `--port=1` as two words. */
function optionsOf({ words, env }: Container): readonly string[] {
  const isScript = /sh$/.test(words[0] ?? '') && words[1] === '-c';
  const variables = new Map(Object.entries(env));
  const expanded = (word: string) => textOfParts(interpolateToParts(word, (name) => variables.get(name)));
  const command = isScript ? commandWordsOf(words[2] ?? '').map(expanded) : words;
  const all = [...command, ...commandWordsOf(env.REDIS_ARGS ?? env.REDIS_EXTRA_FLAGS ?? '')];
  return all.flatMap((word) => /^(--[\w-]+|port)[= ](.*)$/s.exec(word)?.slice(1) ?? word);
}

/** Returns a shell command that runs the SQL scripts which the image would run at its first start. */
function setupOf(
  { name, mounts }: Container,
  kind: InstalledKind,
  { files, here, guess }: Project,
): string | undefined {
  const client =
    kind === 'postgres'
      ? `psql -q -v ON_ERROR_STOP=1 {${name}.url}`
      : `mariadb --no-defaults --skip-ssl -h{${name}.host} -P{${name}.port} -u{${name}.user} --password={${name}.password} {${name}.name}`;
  const scripts = filesIn(INIT_FOLDER, mounts, files);
  if (scripts.length === 0 && mounts.some(({ inContainer }) => inContainer.startsWith(INIT_FOLDER)))
    guess(`${name}: no script was found for ${INIT_FOLDER}. Add a "setup" that makes the tables.`);
  const steps = scripts.flatMap(({ inContainer, onHost }) => {
    const path = relative(here, onHost);
    if (!files.exists(onHost)) guess(`${name}: ${path} is missing. Make it, or remove it from "setup".`);
    if (/^\s*(?:create\s+(?:database|user|role)|use\s|\\c(?:onnect)?\s)/im.test(files.text(onHost) ?? ''))
      guess(
        `${name}: ${path} makes or chooses databases or users. Remove that, unless the services use several databases of it.`,
      );
    if (inContainer.endsWith('.sql')) return `${client} < ${shellWord(path)}`;
    if (inContainer.endsWith('.sql.gz')) return `gzip -dc ${shellWord(path)} | ${client}`;
    if (inContainer.endsWith('.sh')) guess(`${name}: ${path} is not run. Add what it does to "setup", with: ${client}`);
    return [];
  });
  return steps.join(' && ') || undefined;
}
