/**
 * Handles for `services.ts` three things that Docker gives to a container, and the harness does not. A health check becomes the field `ready` if it is a plain
 * GET. A named volume, and a call to the user's machine such as `host.docker.internal`, each get a line under `guessed` that says what to write instead.
 */
import type { Container } from './container.ts';
import { namesHost, portsAfter } from './hosts.ts';
import { namedVolumesOf } from './mounts.ts';
import { portPublishedAs } from './ports.ts';
import type { Project } from './project.ts';

/** This matches a URL of the container itself in a health check. Its groups are the port and the path. */
const LOCAL_URL =
  /(?:http:\/\/|(?:curl|wget)\b.*\s)(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::(\d+))?(\/[\w./-]*)?(?=$|[\s'"|;&)])/;
const MORE_THAN_GET = /\s(?:-[HXud]|--(?:header|request|user|data|post)\S*)\b/;
const NAMES_OF_MACHINE = ['host.docker.internal', 'gateway.docker.internal', 'host.containers.internal', '172.17.0.1'];

/** Returns the `ready` request of a service with this port, such as `GET /health`. */
export function readyOf(
  { name, written }: Container,
  port: number | undefined,
  { guess }: Project,
): string | undefined {
  const check = [written.healthcheck?.test ?? 'NONE'].flat().join(' ');
  if (check === 'NONE' || written.healthcheck?.disable === true || port === undefined) return undefined;
  const [url, checkedPort = '80', path = '/'] = LOCAL_URL.exec(check) ?? [];
  if (url !== undefined && Number(checkedPort) === port && !MORE_THAN_GET.test(check)) return `GET ${path}`;
  guess(`${name}: its healthcheck is no plain GET at port ${port}. Add "ready" if it listens before it can work.`);
  return undefined;
}

export function noteVolumes(own: readonly Container[], { guess }: Project): void {
  for (const { name, written } of own)
    for (const { source, target } of namedVolumesOf(written)) {
      const sharers = own.filter((each) => namedVolumesOf(each.written).some((other) => other.source === source));
      const folder = sharers.length > 1 ? `{${sharers[0]?.name}.dir}, in all services that share it` : '{dir}';
      guess(`${name}: the volume ${source} is not at ${target}. If it holds data, give the service ${folder}.`);
    }
}

export function noteCallsToMachine(
  { name, env, words }: Container,
  all: readonly Container[],
  { guess }: Project,
): void {
  for (const [variable, value] of [...Object.entries(env), ['its command', words.join(' ')] as const])
    for (const machine of NAMES_OF_MACHINE.filter((each) => value === each || namesHost(value, each))) {
      const [port = Number(env[variable.replace(/HOST\w*$/, 'PORT')])] = portsAfter(value, machine);
      const callee = all.find(({ written }) => portPublishedAs(port, written) !== undefined);
      const remedy = callee
        ? `Write the host ${callee.name} and the port ${portPublishedAs(port, callee.written)}.`
        : 'Add what runs there as a service, and write its name.';
      guess(`${name}: ${variable} has ${machine}, which cannot be reached. ${remedy}`);
    }
}
