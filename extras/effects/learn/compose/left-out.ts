/**
 * Decides for `draft.ts` which services of a Compose file the draft keeps. It leaves out tools such as Grafana, services of inactive profiles, and those with
 * no replica. Each of these, and each field that is not read, gets a line under `guessed`.
 */
import { intendedNameIfTypo } from '../../../../model/nearest-name.ts';
import { imageSortOf } from './images.ts';
import type { Project } from './project.ts';
import { type ComposeFile, type ComposeService, serviceSchema } from './schema.ts';

const READ_FIELDS = [...Object.keys(serviceSchema.shape), 'extends'];
/** These fields say how Docker looks after a container, and change nothing that the service does. */
const DOCKER_FIELDS =
  /^(?:x-.*|restart|logging|labels|platform|pull_policy|tty|stdin_open|init|develop|stop_\w+|mem_\w+|cpu\w+|shm_size|ulimits|cap_\w+|security_opt|read_only|user)$/;
const TOP_FIELDS = /^(?:x-.*|version|name|include|services|networks|volumes|secrets|configs)$/;

const ADVICE = new Map([
  ['secrets', 'Give the service its secrets through "passEnv".'],
  ['configs', 'Give the service the paths of these files in your project.'],
  ['network_mode', 'Each service has a host of its own here, so let it call the others by their names.'],
  ['extra_hosts', 'Add a mock with "host" for each that it calls.'],
]);

function lineAbout(field: string): string {
  const meant = ADVICE.has(field) ? undefined : intendedNameIfTypo(field, READ_FIELDS);
  const advice = meant === undefined ? 'Check that nothing depends on it.' : `If "${meant}" is meant, correct it.`;
  return `"${field}" was left out. ${ADVICE.get(field) ?? advice}`;
}

function whyLeftOut(
  { image, build, profiles, deploy, scale }: ComposeService,
  activeProfiles: readonly string[],
): string | undefined {
  if (!build && imageSortOf(image ?? '') === 'tool') return `${image} only watches or manages other services`;
  const isActive = (profile: string) => activeProfiles.includes(profile) || activeProfiles.includes('*');
  if (profiles?.length && !profiles.some(isActive)) return `COMPOSE_PROFILES does not have ${profiles.join(' or ')}`;
  return String(deploy?.replicas ?? scale) === '0' ? 'it has no replica' : undefined;
}

export function keptServicesOf(
  file: ComposeFile,
  activeProfiles: readonly string[],
  { guess }: Project,
): readonly (readonly [string, ComposeService])[] {
  for (const field of Object.keys(file)) if (!TOP_FIELDS.test(field)) guess(lineAbout(field));
  const ofDocker = new Set<string>();
  const kept = Object.entries(file.services).filter(([name, service]) => {
    const why = whyLeftOut(service, activeProfiles);
    if (why !== undefined) guess(`${name}: it was left out, since ${why}. Add it if a transaction needs it.`);
    return why === undefined;
  });
  for (const [name, service] of kept)
    for (const field of Object.keys(service).filter((each) => !READ_FIELDS.includes(each))) {
      if (DOCKER_FIELDS.test(field)) ofDocker.add(field);
      else guess(`${name}: ${lineAbout(field)}`);
    }
  if (ofDocker.size > 0) guess(`These fields are for Docker, and need nothing here: ${[...ofDocker].join(', ')}.`);
  return kept;
}
