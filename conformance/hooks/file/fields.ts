/**
 * Finds the fields of an effects file that the suite for hooks does not obey. One file may also serve `finality test effects`, so such a
 * field is no error, but a line under `Not tested` names it. For example, `"key"` gives the pointer `/key` in a file whose program serves
 * the hooks itself.
 *
 * The table lists the fields that are obeyed. So a field that is added to the format is named as ignored until it is listed here.
 */

import { pointerInSource, VERBS } from '../../harness/effects-file/spec.ts';
import { isOwnService, isStoreOrBroker } from '../../harness/effects-file/system-schema.ts';
import { isObject } from '../../io/values.ts';
import { SUPPORTED_PROVIDER_FAULTS } from '../provider/provider-faults.ts';
import type { HooksFile } from './file.ts';

// biome-ignore format: each row is a list of names
export const SUPPORTED_FIELDS = {
  file: ['$schema', 'format', 'version', 'guessed', 'oneHost', 'setup', 'cwd', 'env', 'passEnv', 'services', 'effects', 'always', 'without', 'ledger', 'longSkips', 'failOnWarnings', 'acceptWarnings'],
  program: ['run', 'port', 'url', 'env', 'cwd', 'replicas', 'kills'],
  database: ['kind', 'env', 'setup', 'server', 'ignore'],
  redis: ['kind', 'env', 'password', 'server'],
  mock: ['env', 'key', 'preset', 'routes', 'replies', 'webhook', 'has'],
  /** This row is also for a provider at which no effect is counted. */
  upstream: ['env', 'upstream'],
  'effect at a mock': ['at', ...VERBS, 'same', 'answer', 'states', 'refusal', 'amount', 'currency', 'balance', 'fenced', 'unique', 'optional', 'without'],
  'own effect': ['do', 'prepare', 'commit', 'abort', 'list', 'through'],
  'own route': ['call', 'body', 'form', 'bind', 'id', 'absent', 'run', 'sql', 'each', 'where', 'count', 'state', 'held', 'stands', 'gone', 'at'],
} as const satisfies Readonly<Record<string, readonly string[]>>;

/** Returns the JSON pointer of each field of `written` that is not obeyed. `written` is the part of the user's file at `place`. */
const fieldsBeyond = (obeyed: readonly string[], place: string, written: unknown): readonly string[] =>
  Object.keys(isObject(written) ? written : {}).flatMap((field) => (obeyed.includes(field) ? [] : `${place}/${field}`));

/**
 * Adds `fields` to the obeyed fields if the hooks are the routes of an existing API. Only such routes, which have a `binding`, are sent with the file's
 * `headers` and `key`, and are not told how long a hold must last.
 */
const withBinding = (
  { binding }: HooksFile,
  obeyed: readonly string[],
  ...fields: readonly string[]
): readonly string[] => (binding === undefined ? obeyed : [...obeyed, ...fields]);

/** An entry of `services` may be a store (`isStoreOrBroker`), a program of the vendor (`isOwnService`), a provider that runs already, or a mock. */
function ignoredInService(file: HooksFile, name: string, written: object): readonly string[] {
  const place = `/services/${name}`;
  if (isStoreOrBroker(written))
    return fieldsBeyond(SUPPORTED_FIELDS[written.kind === 'redis' ? 'redis' : 'database'], place, written);
  if (name === file.spec.ownServices[1]?.name) return fieldsBeyond(SUPPORTED_FIELDS.program, place, written);
  if (isOwnService(written))
    return fieldsBeyond(withBinding(file, SUPPORTED_FIELDS.program, 'headers', 'expires'), place, written);
  if (file.provided === undefined) return fieldsBeyond(SUPPORTED_FIELDS.upstream, place, written);
  const { has = [] } = file.spec.services.find((each) => each.name === name) ?? {};
  /** `has` lists the faults that only this provider has, such as a capture that stays pending. */
  const otherFaults = has.filter((fault) => !SUPPORTED_PROVIDER_FAULTS.some((each) => each === fault));
  return [
    ...fieldsBeyond(SUPPORTED_FIELDS.mock, place, written),
    ...otherFaults.map((fault) => `${fault} in ${place}/has`),
  ];
}

/**
 * An effect with `at` happens at the mock of that provider. Any other is in the program's own books, and has a route for each of its verbs.
 */
function ignoredInEffect(name: string, written: Readonly<Record<string, unknown>>): readonly string[] {
  const place = `/effects/${name}`;
  if (written.at !== undefined) return fieldsBeyond(SUPPORTED_FIELDS['effect at a mock'], place, written);
  const obeyed = [...SUPPORTED_FIELDS['own effect'], ...(typeof written.refusal === 'number' ? ['refusal'] : [])];
  const verbs = VERBS.filter((verb) => obeyed.includes(verb));
  const inRoutes = verbs.flatMap((verb) =>
    fieldsBeyond(SUPPORTED_FIELDS['own route'], `${place}/${verb}`, written[verb]),
  );
  return [...fieldsBeyond(obeyed, place, written), ...inRoutes];
}

/**
 * Returns the JSON pointers of all ignored fields. `pointerInSource` leads each back to where it stands in the file as the user wrote it, before any migration.
 */
export function ignoredFields(file: HooksFile): readonly string[] {
  const { written, source } = file.spec;
  return [
    ...fieldsBeyond(withBinding(file, SUPPORTED_FIELDS.file, 'key'), '', written),
    ...Object.entries(written.services).flatMap(([name, service]) => ignoredInService(file, name, service)),
    ...Object.entries(written.effects).flatMap(([name, effect]) => ignoredInEffect(name, effect)),
  ].map((pointer) => pointerInSource(source, pointer));
}
