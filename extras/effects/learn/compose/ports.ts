/**
 * Finds the ports at which a container takes requests, for `services.ts`. It looks at the command, at `ports` and `expose`, and at the addresses by which other
 * services call it. If none of those has a port, it guesses one from PORT, EXPOSE or the server's default.
 */
import type { Container } from './container.ts';
import { hostsOf, portsAfter } from './hosts.ts';
import type { Project } from './project.ts';
import type { ComposeService } from './schema.ts';

/** Node, Java and Python are debugged at these ports. */
const DEBUG_PORTS = [9229, 5005, 5678];
const LISTENS_AT = /(?:0\.0\.0\.0:|\[::\]:|(?:\s-b|--bind)[ =]:|--(?:server\.)?port[ =]|runserver )(\d+)/;
/** Where these servers listen unless they are told otherwise. */
const DEFAULT_PORTS: readonly (readonly [RegExp, number])[] = [
  [/\b(?:uvicorn|gunicorn|hypercorn|daphne|runserver|fastapi (?:run|dev))\b/, 8000],
  [/\bflask run\b/, 5000],
  [/\brails s(?:erver)?\b/, 3000],
];
const WORKER = /(?<!--|uvicorn\.?|workers\.)worker|consumer|celery|sidekiq|relay|scheduler|cron/i;

/** Returns the first number of `80`, `80/tcp` or `80-89`. The result is undefined for UDP, and for what is no port. */
export function portIn(written: string | number | undefined): number | undefined {
  const port = Number(/^(\d+)(?:-\d+)?(?:\/tcp)?$/i.exec(String(written).trim())?.[1]);
  return port >= 1 && port <= 65_535 ? port : undefined;
}

type Mapping = NonNullable<ComposeService['ports']>[number];

function targetOf(mapping: Mapping): string {
  if (typeof mapping === 'object') return `${mapping.target}/${mapping.protocol ?? 'tcp'}`;
  return String(mapping).split(':').at(-1) ?? '';
}

const publishedOf = (mapping: Mapping): number | undefined =>
  portIn(typeof mapping === 'object' ? mapping.published : String(mapping).split(':').at(-2));

/** Whether the service can be reached from outside at a fixed port. */
export const isPublished = ({ ports }: ComposeService): boolean =>
  (ports ?? []).some((each) => publishedOf(each) !== undefined);

/** Returns the port of the container to which this port of the machine leads. */
export function portPublishedAs(port: number, { ports }: ComposeService): number | undefined {
  const mapping = ports?.find((each) => publishedOf(each) === port);
  return mapping === undefined ? undefined : portIn(targetOf(mapping));
}

/**
 * Returns the container's ports, of which the first is the one for clients. `callers` is the text of the variables, commands and configurations of the other
 * services, which may name a port of this one.
 */
export function portsOf(container: Container, callers: string, { guess }: Project): readonly number[] {
  const { name, written, words, env, exposed } = container;
  const command = words.join(' ');
  const published = (written.ports ?? []).map(targetOf);
  const listed = [...published, ...(written.expose ?? [])];
  for (const text of listed.filter((each) => portIn(each) === undefined))
    guess(`${name}: "${text}" is no TCP port, and was left out. Check "port".`);
  const portsIn = (texts: readonly (string | number | undefined)[]) => texts.flatMap((text) => portIn(text) ?? []);
  const called = hostsOf(container).flatMap((host) => portsAfter(callers, host));
  const stated = portsIn([LISTENS_AT.exec(command)?.[1], ...published, ...called, ...listed]);
  const ports = [...new Set(stated)].filter(
    (each) => !DEBUG_PORTS.includes(each) || called.includes(each) || stated.length === 1,
  );
  if (ports.length > 1)
    guess(`${name}: your requests go to its "port", ${ports[0]}. If they belong to one of its "ports", swap the two.`);
  if (ports.length > 0) return ports;

  /** A worker often shares its image and its variables with a server. */
  const isWorker = WORKER.test(`${name} ${command}`);
  const usual = DEFAULT_PORTS.find(([server]) => server.test(command))?.[1];
  const [likely] = isWorker ? [] : portsIn([env.PORT, env.SERVER_PORT, ...exposed, usual]);
  if (likely !== undefined)
    guess(
      `${name}: port ${likely} is from PORT, EXPOSE or the server's default. Remove it if the service does not listen.`,
    );
  else guess(`${name}: no port is known, so it is a worker. Add "port" if it takes requests.`);
  return portsIn([likely]);
}
