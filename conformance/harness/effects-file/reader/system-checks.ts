/**
 * Checks that the services of a file fit each other and the file's requests: names are unique, each field suits its kind of service, and each request has a
 * service to go to. `checks.ts` calls `checkSystem`. `problem(isWrong, path, reason, remedy)` reports only if `isWrong` is true.
 */
import { nearestName } from '../../../../model/nearest-name.ts';
import { CLIENT, CLOCK } from '../../events/events.ts';
import type { ReportProblemIf } from '../problem.ts';
import {
  databasesOf,
  type EffectSpec,
  flowPartsOf,
  type InstalledService,
  instanceNamesOf,
  isBroker,
  isDatabase,
  type RouteSpec,
  type Spec,
} from '../spec.ts';
import { type EffectsFile, isOwnService, type WrittenOwnService } from '../system-schema.ts';

/** No service may have these names, since traces, placeholders and host names use them. */
export const RESERVED_SERVICE_NAMES = [CLIENT, CLOCK, 'env', 'localhost'];

export function checkSystem(spec: Spec, file: EffectsFile, problem: ReportProblemIf, isOfHooks: boolean): void {
  const names = Object.keys(file.services);
  const ofReplicas = spec.ownServices.flatMap((each) => instanceNamesOf(each).filter((name) => name !== each.name));
  for (const [index, name] of names.entries()) {
    /** Host names ignore case. */
    const isTaken = [...RESERVED_SERVICE_NAMES, ...ofReplicas, ...names.slice(0, index)].some(
      (other) => other.toLowerCase() === name.toLowerCase(),
    );
    problem(
      isTaken,
      ['services', name],
      'This name is taken.',
      'Rename the service. If your code calls it by this name, add that to its "aliases".',
    );
  }
  const hosts = ['localhost', ...names, ...spec.services.flatMap(({ host }) => host ?? [])];
  for (const { name, aliases = [] } of [...spec.ownServices, ...spec.installed])
    for (const [index, alias] of aliases.entries()) {
      const isTaken = hosts.some((other) => other.toLowerCase() === alias.toLowerCase());
      problem(
        isTaken,
        ['services', name, 'aliases', index],
        'This host name is taken.',
        'Give each name to one service.',
      );
      hosts.push(alias);
    }
  for (const { name } of spec.ownServices.filter((each) => names.includes(each.name)))
    checkOwnService(name, file.services[name] ?? {}, spec, problem, isOfHooks);
  for (const service of spec.installed) checkInstalled(service, problem, isOfHooks);
  if (spec.oneHost === true) checkOneHost(spec, problem);
  for (const part of [...spec.effects, ...flowPartsOf(spec)])
    for (const route of part.routes) checkAddressee(route, part, spec, problem);
  for (const { name, webhook } of spec.services) {
    const takesRequests = spec.ownServices.some((each) => each.name === webhook?.at && each.kind === 'server');
    const place = ['services', name, 'webhook', 'at'];
    problem(webhook?.at !== undefined && !takesRequests, place, 'No service with a port has this name.', 'Correct it.');
  }
  for (const { name, at } of spec.effects)
    problem(
      [...spec.ownServices, ...spec.installed].some((each) => each.name === at),
      ['effects', name, 'at'],
      `The harness counts effects only at its mocks, and ${at} is none.`,
      `Move this to "books", as a query with "at": "${at}".`,
    );
}

function checkOwnService(
  name: string,
  service: object,
  spec: Spec,
  problem: ReportProblemIf,
  isOfHooks: boolean,
): void {
  const here = ['services', name];
  problem(!isOwnService(service), here, 'Nothing says how this service is started.', 'Add "run" with its command.');
  const written: WrittenOwnService = isOwnService(service) ? service : {};
  const { url, run, replicas = 1, faults } = written;
  const { kind } = spec.ownServices.find((each) => each.name === name) ?? {};
  const isFront = name === spec.ownServices[0].name;
  problem(url !== undefined && run !== undefined, here, 'It has "run" and "url".', 'Keep one of them.');
  /** On one host, a worker can find a server that is running already. */
  const linked = spec.ownServices.filter((each) => each.kind !== 'worker' || spec.oneHost !== true);
  problem(
    url !== undefined && linked.length + spec.installed.length + spec.services.length > 1,
    [...here, 'url'],
    'A service that is running already cannot be led to the harness.',
    'Give "run" in place of "url", or let it be the only service.',
  );
  for (const field of ['mcp', 'path', 'sign'] as const)
    problem(
      written[field] !== undefined && !isFront,
      [...here, field],
      `Only the first service with a port can have "${field}".`,
      'Move this service to the top.',
    );
  problem(written.path !== undefined && !written.mcp, [...here, 'path'], 'This is no MCP server.', 'Remove it.');
  for (const field of ['ready', 'headers', 'ports'] as const)
    problem(written[field] !== undefined && kind !== 'server', [...here, field], 'It has no port.', 'Add "port".');
  const isStartedByClient = (kind === 'script' && !isOfHooks) || written.mcp === true || url !== undefined;
  problem(replicas > 1 && isStartedByClient, [...here, 'replicas'], 'This service runs only once.', 'Remove it.');
  problem(faults === false && kind === 'script', [...here, 'faults'], 'A script is what is tested.', 'Remove it.');
}

/** On one host, no name leads to a service, and a fixed port can have only one owner. */
function checkOneHost(spec: Spec, problem: ReportProblemIf): void {
  const servers = spec.ownServices.filter(({ kind }) => kind === 'server');
  for (const { name, port, ports, aliases, replicas } of spec.ownServices) {
    const isPortShared = port !== undefined && (replicas > 1 || servers.length > 1);
    const remedy = `Write "port": "env:PORT" alone, and lead the others there by {${name}.url}. Or remove "oneHost".`;
    const needsHost = isPortShared || (ports ?? aliases) !== undefined;
    problem(needsHost, ['services', name], 'Its ports or aliases need a host of its own.', remedy);
  }
  const settings = JSON.stringify([spec.ownServices, spec.server, spec.env, spec.actions]);
  for (const { name, place } of spec.installed)
    problem(
      !settings.includes(`{${name}.`),
      place,
      `Nothing leads the program to this ${name}.`,
      `Add "env" (a variable for its URL), or write {${name}.port} in a variable.`,
    );
}

function checkInstalled(service: InstalledService, problem: ReportProblemIf, isOfHooks: boolean): void {
  const refuseUnless = (field: keyof InstalledService, isFitting: boolean, owner: string) =>
    problem(
      service[field] !== undefined && !isFitting,
      [...service.place, field],
      `Only ${owner} has "${field}".`,
      'Remove it.',
    );
  refuseUnless('setup', isDatabase(service), 'a database');
  refuseUnless('server', isDatabase(service) || isOfHooks, 'a database');
  refuseUnless('useServerLogin', service.server !== undefined, 'a database with "server"');
  refuseUnless('ignore', !isBroker(service), 'a database or Redis');
  refuseUnless('has', isBroker(service), 'a broker');
}

/** A query in SQL goes to a database, a request to a service with a port, and a command runs on the host of any own service. */
function checkAddressee(
  route: RouteSpec,
  { name, place = ['effects', name] }: EffectSpec,
  spec: Spec,
  problem: ReportProblemIf,
): void {
  const { at, sql, run } = route;
  const servers = spec.ownServices.filter(({ kind }) => kind === 'server');
  const ofRequests = run === undefined ? servers : spec.ownServices;
  const names = (sql === undefined ? ofRequests : databasesOf(spec)).map((each) => each.name);
  if (at === undefined) {
    const isAmbiguous = sql !== undefined && names.length > 1;
    problem(isAmbiguous, place, 'The file has several databases.', `Add "at", with one of: ${names.join(', ')}.`);
    return;
  }
  const what = sql === undefined ? `service of yours${run === undefined ? ' with a port' : ''}` : 'database';
  const remedy =
    names.length === 0 ? 'Add it under "services".' : `The nearest one is "${nearestName(at, names) ?? names[0]}".`;
  problem(!names.includes(at), [...place, 'at'], `No ${what} has the name "${at}".`, remedy);
}
