/**
 * Turns the program, the worker and the stores of version 2 into the services of version 3:
 *
 *     serve: { run: node shop.js, port: env:PORT }        oneHost: true
 *     worker: node jobs.js                                services:
 *     database: { kind: postgres, env: DB }        →        program: { run: node shop.js, port: env:PORT }
 *                                                           worker: { run: node jobs.js }
 *                                                           database: { kind: postgres, env: DB }
 */
import { PROGRAM } from '../../events/events.ts';
import { RESERVED_SERVICE_NAMES } from '../reader/system-checks.ts';
import type { Source } from '../spec.ts';
import type { EffectsFile } from '../system-schema.ts';
import { type OlderFile, PROGRAM_FIELDS } from './older-schema.ts';

type Services = EffectsFile['services'];

const WORKER = 'worker';
/** However many `workers` a file allows, only a second one races with the first. */
const MAX_WORKERS = 2;

export function fromVersion2(older: OlderFile): { readonly file: EffectsFile; readonly origins: Source['origins'] } {
  const namesInUse = Object.keys({ ...ownServicesOf(older), ...storesOf(older) });
  const replicas = (older.workers ?? 1) > 1 ? [`${WORKER}-1`, `${WORKER}-2`] : [];
  const newNames = freeNamesOfProviders(older, [...RESERVED_SERVICE_NAMES, PROGRAM, ...namesInUse, ...replicas]);
  const renamed = withProvidersRenamed(older, newNames);
  const { run, serve, mcp, worker, workers, database, redis, services = {}, ...general } = renamed;
  const providers = Object.entries(services).map(([name, { run: sandbox, ...provider }]) => [
    name,
    { ...provider, ...(sandbox !== undefined && { sandbox }) },
  ]);
  const file: EffectsFile = {
    ...general,
    version: 3,
    oneHost: true,
    services: { ...ownServicesOf(renamed), ...storesOf(renamed), ...Object.fromEntries(providers) },
  };
  return { file, origins: originsOf(older, newNames) };
}

/** In version 3, `{port}` in its command would make a script or a worker a server. */
const withoutOwnPort = (command: string): string => command.replaceAll('{port}', `{${PROGRAM}.port}`);

function ownServicesOf({ run, serve, mcp, worker, workers = 1 }: OlderFile): Services {
  const script = run === undefined ? undefined : { run: withoutOwnPort(run) };
  const program = script ?? serve ?? (mcp && { ...mcp, mcp: true });
  const { env } = serve ?? mcp ?? {};
  const replicas = Math.min(workers, MAX_WORKERS);
  return {
    ...(program && { [PROGRAM]: program }),
    ...(worker && {
      [WORKER]: { run: withoutOwnPort(worker), ...(env && { env }), ...(replicas > 1 && { replicas }) },
    }),
  };
}

/** The database's setup may need Redis, so Redis comes first. */
function storesOf({ database, redis }: OlderFile): Services {
  const stores: Services = redis === undefined ? {} : { redis: { kind: 'redis', ...redis } };
  if (database === undefined) return stores;
  /** Version 3 refuses `useServerLogin` without a `server`, where it does nothing. */
  const { useServerLogin, ...withoutLogin } = database;
  return { ...stores, database: database.server === undefined ? withoutLogin : database };
}

/** In version 3, a service's name is a host name too. So some are reserved, and two must differ by more than their case. */
function freeNamesOfProviders({ services = {} }: OlderFile, reserved: readonly string[]): ReadonlyMap<string, string> {
  const taken = new Set(reserved.map((name) => name.toLowerCase()));
  const newNames = new Map<string, string>();
  for (const name of Object.keys(services)) {
    let free = name;
    for (let number = 1; taken.has(free.toLowerCase()); number++) free = `provider-${number}`;
    taken.add(free.toLowerCase());
    newNames.set(name, free);
  }
  return newNames;
}

function withProvidersRenamed(file: OlderFile, newNames: ReadonlyMap<string, string>): OlderFile {
  const newNameOf = (name: string): string => newNames.get(name) ?? name;
  const text = JSON.stringify(file).replace(/\{([\w-]+)\.url\}/g, (_, name) => `{${newNameOf(name)}.url}`);
  const renamed: OlderFile = JSON.parse(text);
  for (const part of [...Object.values(renamed.effects), ...(renamed.given ?? [])])
    if (part.at !== undefined) part.at = newNameOf(part.at);
  const services = Object.entries(renamed.services ?? {}).map(([name, provider]) => [newNameOf(name), provider]);
  return { ...renamed, services: Object.fromEntries(services) };
}

function originsOf(older: OlderFile, newNames: ReadonlyMap<string, string>): Source['origins'] {
  const programField = PROGRAM_FIELDS.find((field) => older[field] !== undefined);
  const ofProviders = [...newNames].flatMap(([name, newName]) => [
    [`/services/${newName}`, `/services/${name}`],
    [`/services/${newName}/sandbox`, `/services/${name}/run`],
  ]);
  return {
    [`/services/${PROGRAM}`]: `/${programField ?? 'actions'}`,
    ...(older.run && { [`/services/${PROGRAM}/run`]: '/run' }),
    ...(older.worker && {
      [`/services/${WORKER}`]: '/worker',
      [`/services/${WORKER}/run`]: '/worker',
      [`/services/${WORKER}/env`]: `/${programField}/env`,
      [`/services/${WORKER}/replicas`]: '/workers',
    }),
    ...(older.database && { '/services/database': '/database' }),
    ...(older.redis && { '/services/redis': '/redis' }),
    ...Object.fromEntries(ofProviders),
  };
}
