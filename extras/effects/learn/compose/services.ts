/**
 * Turns the containers of a Compose file into the services of a draft, for `draft.ts`. A container is a server that the harness starts itself (`installed.ts`),
 * a job that becomes a database's `setup` (`jobs.ts`), or one of the user's own services. The order of the result matters: the first service gets the client's
 * requests.
 */
import { relative } from 'node:path';
import { commandOf } from './command.ts';
import { type Container, dependsOn } from './container.ts';
import { noteCallsToMachine, noteVolumes, readyOf } from './differences.ts';
import { callsHost, hostsOf, namesHost, withHostNames } from './hosts.ts';
import { installedKindOf, installedService, isDatabase } from './installed.ts';
import { runsOnce, setupStepOf } from './jobs.ts';
import { nginxConfigurationOf, nginxService } from './nginx.ts';
import { isPublished, portsOf } from './ports.ts';
import { type DraftedService, type Project, unlessEmpty } from './project.ts';

/** A retry or a concurrent request goes to the next replica, so a third shows nothing new. */
const ENOUGH_REPLICAS = 2;

interface System {
  readonly containers: readonly Container[];
  readonly project: Project;
}

export function servicesOf(written: readonly Container[], project: Project): Record<string, DraftedService> {
  const containers = withHostNames(written, project);
  const system = { containers, project };
  const others = containers.filter((container) => installedKindOf(container) === undefined);
  noteVolumes(others, project);
  for (const container of others) noteCallsToMachine(container, containers, project);
  const jobs = others.filter((container) => runsOnce(container, containers));
  const own = others
    .filter((container) => !jobs.includes(container))
    .map((container) => ({ container, service: ownService(container, system) }))
    .map((each) => ({ ...each, rank: rankOf(each.container, each.service, system) }))
    .toSorted((a, b) => b.rank - a.rank);
  const [front, ...further] = own.filter(({ service }) => service.port !== undefined);
  if (front !== undefined && further.length > 0)
    project.guess(
      `${front.container.name}: it is first, so it gets the requests without "at". Move another up if not.`,
    );

  const databases = containers.filter((container) => isDatabase(installedKindOf(container)));
  const steps = jobs.flatMap((job) => setupStepOf(job, databases, project) ?? []);
  const installed = containers.flatMap((container) => {
    const kind = installedKindOf(container);
    if (kind === undefined) return [];
    const service = installedService(container, kind, project);
    const ofJobs = steps.filter(({ database }) => database === container.name).map(({ run }) => run);
    const setup = [service.setup ?? [], ofJobs].flat().join(' && ') || undefined;
    return { container, service: { ...service, setup } };
  });
  for (const kind of ['rabbitmq', 'nats']) {
    const names = containers.filter((container) => installedKindOf(container) === kind).map(({ name }) => name);
    if (names.length > 1)
      project.guess(
        `${names.join(', ')}: these brokers run separately, and share no messages. If they are a cluster, keep one, and let all services call that.`,
      );
  }
  return Object.fromEntries(
    [...own, ...installed].map(({ container, service }) => [
      container.name,
      { ...service, aliases: unlessEmpty(container.aliases) },
    ]),
  );
}

const isGateway = ({ sort }: Container): boolean => sort === 'nginx' || sort === 'proxy';

function ownService(container: Container, { containers, project }: System): DraftedService {
  const configuration = nginxConfigurationOf(container, project);
  if (configuration !== undefined) return nginxService(container, configuration, project);
  const { name, written, sort } = container;
  const callers = containers
    .filter((other) => other !== container)
    .flatMap((other) => [
      ...Object.values(other.env),
      ...other.words,
      nginxConfigurationOf(other, project)?.text ?? '',
    ]);
  const isOwnCode = sort !== 'server' && !isGateway(container);
  const { run, cwd, env } = isOwnCode ? commandOf(container, project) : { run: undefined, cwd: project.here, env: {} };
  if (run === undefined) project.guess(`${name}: ${adviceWithoutCommand(container)}`);
  const count = Number(written.deploy?.replicas ?? written.scale ?? 1);
  if (count > ENOUGH_REPLICAS)
    project.guess(`${name}: it has 2 replicas in place of ${count}. Keep that: two are enough.`);
  const [port, ...ports] = portsOf(container, callers.join('\n'), project);
  const folder = relative(project.here, cwd);
  return {
    run,
    /** Without `run`, it is `cwd` that tells the service from a mock, so that the parser of effects files asks for its command. */
    cwd: folder || (run === undefined ? '.' : undefined),
    port,
    ports: unlessEmpty(ports),
    ready: readyOf(container, port, project),
    replicas: count > 1 ? ENOUGH_REPLICAS : undefined,
    faults: isGateway(container) ? false : undefined,
    env,
  };
}

function adviceWithoutCommand(container: Container): string {
  const { image, sort, context } = container;
  if (sort === 'server')
    return `the harness cannot start ${image}. Add "run" with a command that starts it with its data in {dir}, or delete the service.`;
  if (sort === 'nginx')
    return 'no configuration of nginx was found. Mount one as /etc/nginx/nginx.conf and draft again, or delete the service and give each request "at".';
  if (sort === 'proxy')
    return `${image} is a gateway. Add "run" with a command that starts it in the foreground and writes only in {dir}, or delete the service and give each request "at".`;
  const what = context === undefined && image !== '' ? `the image ${image}` : 'it';
  return `no command is known for ${what}. Add "run" and "cwd", or delete the service.`;
}

/**
 * Ranks a service as a candidate for the first place, which gets the requests. A published port counts most, then a known command, then that it is a gateway or
 * that no other service calls it.
 */
function rankOf(container: Container, { port, run }: DraftedService, { containers, project }: System): number {
  if (port === undefined || container.sort === 'server') return 0;
  const calls = (other: Container) =>
    callsHost(other, container) ||
    dependsOn(other, container) ||
    hostsOf(container).some((host) => namesHost(nginxConfigurationOf(other, project)?.text ?? '', host));
  const isCalled = containers.some((other) => other !== container && calls(other));
  const merits = [
    isPublished(container.written),
    run !== undefined,
    !isCalled || isGateway(container),
    isGateway(container),
  ];
  /** Each merit counts for more than all later ones. */
  return merits.reduce((rank, isMet) => 2 * rank + Number(isMet), 1);
}
