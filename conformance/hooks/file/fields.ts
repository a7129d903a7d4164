/**
 * The fields of an effects file that the suite for hooks obeys. One file may serve `test effects` too, so any other field that
 * `file.ts` lets pass is named under `Not tested`. A field that is added to the format is therefore named until it is listed here.
 */

import { VERBS } from '../../harness/effects-file/spec.ts';
import { isInstalled, isOwn } from '../../harness/effects-file/system-schema.ts';
import { isObject } from '../../io/values.ts';
import { OBEYED_QUIRKS } from '../provider/quirks.ts';
import type { HooksFile } from './file.ts';

// biome-ignore format: each row is a list of names
export const OBEYED_FIELDS = {
  file: ['$schema', 'format', 'version', 'guessed', 'run', 'serve', 'setup', 'cwd', 'env', 'passEnv', 'services', 'database', 'redis', 'effects', 'always', 'without', 'ledger'],
  program: ['run', 'port', 'url', 'env', 'cwd', 'replicas'],
  database: ['kind', 'env', 'setup', 'server', 'ignore'],
  redis: ['kind', 'env', 'password'],
  mock: ['env', 'key', 'preset', 'routes', 'replies', 'webhook', 'has'],
  /** Also a provider at which no effect is counted. */
  upstream: ['env', 'upstream'],
  'effect at a mock': ['at', ...VERBS, 'same', 'answer', 'states', 'refusal', 'amount', 'currency', 'balance', 'fenced', 'unique', 'optional', 'without'],
  'own effect': ['do', 'prepare', 'commit', 'abort', 'list', 'through'],
  'own route': ['call', 'body', 'form', 'bind', 'id', 'absent', 'run', 'sql', 'each', 'where', 'count', 'state', 'held', 'stands', 'gone', 'at'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

const fieldsBeyond = (obeyed: readonly string[], place: string, written: unknown): readonly string[] =>
  Object.keys(isObject(written) ? written : {}).flatMap((field) => (obeyed.includes(field) ? [] : `${place}/${field}`));

/** Only the routes of an existing API are sent with the file's `headers` and `key`. */
const withBinding = ({ binding }: HooksFile, obeyed: readonly string[], field: string): readonly string[] =>
  binding === undefined ? obeyed : [...obeyed, field];

function ignoredInService(file: HooksFile, name: string, written: object): readonly string[] {
  const place = `/services/${name}`;
  if (isInstalled(written))
    return fieldsBeyond(OBEYED_FIELDS[written.kind === 'redis' ? 'redis' : 'database'], place, written);
  if (name === file.service?.name) return fieldsBeyond(OBEYED_FIELDS.program, place, written);
  if (isOwn(written)) return fieldsBeyond(withBinding(file, OBEYED_FIELDS.program, 'headers'), place, written);
  if (file.provided === undefined) return fieldsBeyond(OBEYED_FIELDS.upstream, place, written);
  const { has = [] } = file.spec.services.find((each) => each.name === name) ?? {};
  const otherQuirks = has.filter((quirk) => !OBEYED_QUIRKS.some((each) => each === quirk));
  return [
    ...fieldsBeyond(OBEYED_FIELDS.mock, place, written),
    ...otherQuirks.map((quirk) => `${quirk} in ${place}/has`),
  ];
}

function ignoredInEffect(name: string, written: Readonly<Record<string, unknown>>): readonly string[] {
  const place = `/effects/${name}`;
  if (written.at !== undefined) return fieldsBeyond(OBEYED_FIELDS['effect at a mock'], place, written);
  const obeyed = [...OBEYED_FIELDS['own effect'], ...(typeof written.refusal === 'number' ? ['refusal'] : [])];
  const verbs = VERBS.filter((verb) => obeyed.includes(verb));
  const inRoutes = verbs.flatMap((verb) => fieldsBeyond(OBEYED_FIELDS['own route'], `${place}/${verb}`, written[verb]));
  return [...fieldsBeyond(obeyed, place, written), ...inRoutes];
}

/** As JSON pointers. */
export function ignoredFields(file: HooksFile): readonly string[] {
  const { written } = file.spec;
  const { serve, redis } = written.version === 3 ? {} : written;
  return [
    ...fieldsBeyond(withBinding(file, OBEYED_FIELDS.file, 'key'), '', written),
    ...fieldsBeyond(withBinding(file, OBEYED_FIELDS.program, 'headers'), '/serve', serve),
    ...fieldsBeyond(OBEYED_FIELDS.redis, '/redis', redis),
    ...Object.entries(written.services ?? {}).flatMap(([name, service]) => ignoredInService(file, name, service)),
    ...Object.entries(written.effects).flatMap(([name, effect]) => ignoredInEffect(name, effect)),
  ];
}
