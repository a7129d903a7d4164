/**
 * Recognizes a container that runs once and ends, such as a migration, and turns its command into a step of the `setup` of its database. `services.ts` calls
 * it. The database's address and login in the job's variables become placeholders such as `{db.host}`, which the harness fills in.
 */
import { relative } from 'node:path';
import { INSTALLED_KINDS } from '../../../../conformance/harness/effects-file/system-schema.ts';
import { shellWord } from '../../../../conformance/io/launch/shell.ts';
import { commandOf } from './command.ts';
import { type Container, dependsOn } from './container.ts';
import { callsHost, hostsOf, namesHost } from './hosts.ts';
import type { Project } from './project.ts';

const JOB_NAME = /(?:^|[-_.])(?:migrat(?:e|ions?|or)|flyway|liquibase|seed(?:er)?|init|setup)(?:$|[-_.])/i;
const OF_DATABASE = /^(?:PG|(?:\w+_)?(?:DB|DATABASE|POSTGRES|POSTGRESQL|MYSQL|MARIADB|SQL)_+)([A-Z]+)$/;
/** The part of a database's placeholder, by the last word of a variable's name. */
const PARTS: Readonly<Record<string, string>> = {
  PORT: 'port',
  USER: 'user',
  USERNAME: 'user',
  PASSWORD: 'password',
  PASS: 'password',
  NAME: 'name',
  DB: 'name',
  DATABASE: 'name',
};

/** Whether the container runs once. It must not be a server that the harness starts, so one with a server's image runs a client, such as `psql`. */
export function runsOnce(container: Container, all: readonly Container[]): boolean {
  const { name, written, sort } = container;
  const isAwaited = all.some(({ written: { depends_on: dependencies } }) =>
    Object.entries(Array.isArray(dependencies) ? {} : (dependencies ?? {})).some(
      ([each, wait]) => hostsOf(container).includes(each) && wait?.condition === 'service_completed_successfully',
    ),
  );
  const isClientOfServer = INSTALLED_KINDS.some((kind) => kind === sort);
  return isAwaited || isClientOfServer || (JOB_NAME.test(name) && !written.ports?.length && !written.expose?.length);
}

export interface SetupStep {
  readonly database: string;
  readonly run: string;
}

export function setupStepOf(job: Container, databases: readonly Container[], project: Project): SetupStep | undefined {
  const called = databases.filter((each) => callsHost(job, each));
  const [database, ...others] = called.length > 0 ? called : databases.filter((each) => dependsOn(job, each));
  const { run, cwd, env } = commandOf(job, project);
  if (run === undefined || database === undefined || others.length > 0) {
    project.guess(
      `${job.name}: it seems to run once, and was left out. Put its command into the "setup" of its database, with {NAME.url}, or under "given".`,
    );
    return undefined;
  }
  project.guess(
    `${job.name}: it seems to run once, so it is in the "setup" of ${database.name}. Check that it takes its address and login from the placeholders there.`,
  );
  const assignments = Object.entries(env).map(
    ([name, value]) => `${name}=${shellWord(valueFor(name, value, database))}`,
  );
  const steps = [
    `cd ${shellWord(relative(project.here, cwd) || '.')}`,
    ...(assignments.length > 0 ? [`export ${assignments.join(' ')}`] : []),
    withUrls(run, database),
  ];
  return { database: database.name, run: `(${steps.join(' && ')})` };
}

/** While `setup` runs, the database has another address, name and login than the services use. */
function valueFor(variable: string, value: string, database: Container): string {
  if (hostsOf(database).includes(value) && namesHost(value, value, variable)) return `{${database.name}.host}`;
  const part = PARTS[OF_DATABASE.exec(variable)?.[1] ?? ''];
  return part === undefined ? withUrls(value, database) : `{${database.name}.${part}}`;
}

function withUrls(text: string, container: Container): string {
  const database = container.name;
  const host = hostsOf(container).join('|').replaceAll('.', '\\.');
  const url = new RegExp(String.raw`://([^\s/]*@)?(?:${host})(?::\d+)?(?:/[\w-]*)?(?![\w.:-])`, 'g');
  const login = `{${database}.user}:{${database}.password}@`;
  const address = `{${database}.host}:{${database}.port}/{${database}.name}`;
  return text.replace(url, (_, oldLogin?: string) => `://${oldLogin === undefined ? '' : login}${address}`);
}
