/**
 * Finds mistakes in an effects file that its schema lets through: unknown placeholders, such as `{ordr}`, and fields in a place where they do
 * nothing.
 *
 * Findings go to `lookups`, under their path in the file. `hint` notes a warning. `noteMissed` notes a name that was not found, and if its last argument
 * is true, the test cannot pass. In the `Spec`, `ownServices` are the user's code, `installed` are the stores and brokers, and `services` are the
 * mocked providers. An effect with `at` is made at that provider, and one without it by the program itself.
 */

import { MEANING_NAMES } from '../../../conformance/harness/effects-file/answer-schema.ts';
import {
  type EffectsFilePath,
  isPartOf,
  type NameLookupLog,
  nearestNameSuffix,
} from '../../../conformance/harness/effects-file/lookups.ts';
import { PROVIDER_EFFECT, PROVIDER_ROUTE } from '../../../conformance/harness/effects-file/provider-schema.ts';
import {
  type EffectSpec,
  flowPartsOf,
  isCreating,
  isDatabase,
  keptNamesOf,
  providerEffectsBehind,
  type RouteSpec,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { isObject, placeholdersIn, valueAtFieldPath } from '../../../conformance/io/values.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { isQuotedExitCode } from './queries.ts';

const ADDRESS_PARTS = ['url', 'host', 'port'];
const DATABASE_PARTS = [...ADDRESS_PARTS, 'name', 'user', 'password'];

const placeholdersOf = (service: string, parts: readonly string[]) => parts.map((part) => `${service}.${part}`);

export function reportUnusedNames(spec: Spec, lookups: NameLookupLog): void {
  const variables = [...Object.keys(spec.env ?? {}), ...(spec.passEnv ?? [])];
  /** These placeholders are known everywhere in the file. */
  const usual = [
    'order',
    'dir',
    'here',
    'port',
    'schedule',
    ...variables.map((name) => `env.${name}`),
    ...spec.installed.flatMap((each) => placeholdersOf(each.name, isDatabase(each) ? DATABASE_PARTS : ADDRESS_PARTS)),
    ...spec.ownServices.flatMap(({ name, kind }) =>
      placeholdersOf(name, kind === 'server' ? [...ADDRESS_PARTS, 'dir'] : ['dir', 'port']),
    ),
    ...spec.services.map(({ name }) => `${name}.url`),
  ];
  const check = (path: EffectsFilePath, template: unknown, known = usual) =>
    checkPlaceholders(lookups, path, template, known);
  for (const member of ['client', 'setup', 'recover', 'cwd'] as const)
    check([member], valueAtFieldPath(spec.written, [member]));
  check(['env'], spec.env);
  for (const { name, run, env, cwd } of spec.ownServices)
    for (const [field, value] of Object.entries({ run, env, cwd })) check(['services', name, field], value);
  for (const { place, setup } of spec.installed) check([...place, 'setup'], setup);
  /** Actions, their set-up steps, books and invariants may also use the key, and the values that a step saves by `keep`. */
  const inFlows = [...usual, 'key', 'order.uuid', ...keptNamesOf(spec)];
  check(['services', spec.ownServices[0].name, 'headers'], spec.server?.headers, inFlows);
  for (const { place = [], routes } of flowPartsOf(spec))
    for (const { call, run, sql, body, form, headers, with: input, where, count, done } of routes)
      checkPlaceholders(
        lookups,
        place,
        { call, run, sql, body, form, headers, with: input, where, count, done },
        inFlows,
      );
  /** A mock's responses and webhooks may use these values of the payment or other resource that they describe. */
  const ofResources = ['id', 'status', 'order', 'request.FIELD'];
  for (const { name, webhook } of spec.services)
    check(['services', name, 'webhook', 'body'], webhook?.body, [...ofResources, 'event', 'type']);
  for (const effect of spec.effects) {
    const here = ['effects', effect.name];
    const requests = spec.server === undefined ? [] : ['id', 'key'];
    for (const route of effect.at === undefined ? effect.routes : []) {
      const { call, run, sql, body, form, headers, with: input, where, count } = route;
      const path = call?.replace(/(?<=[/=]):([A-Za-z]\w*)/g, '{$1}');
      check([...here, route.verb], { call: path, run, sql, body, form, headers, with: input, where, count }, [
        ...usual,
        ...requests,
      ]);
    }
    for (const member of ['answer', 'refusal'] as const) check([...here, member], effect[member], ofResources);
    for (const { verb, reply, repeat } of effect.routes) check([...here, verb], { reply, repeat }, ofResources);
    checkFields(effect, spec, lookups);
  }
  for (const [outcome, matchers] of Object.entries(spec.outcome ?? {}))
    for (const [index, matcher] of (matchers ?? []).entries())
      if (isQuotedExitCode(matcher))
        lookups.hint(
          ['outcome', outcome, index],
          `"${matcher}" is in quotes, so it is first looked for on stdout; write ${matcher} for the exit code`,
        );
}

/** Braces are common in programs and queries, so only a name that is like a placeholder is taken for one. */
function checkPlaceholders(
  lookups: NameLookupLog,
  path: EffectsFilePath,
  template: unknown,
  known: readonly string[],
): void {
  if (isObject(template))
    for (const [name, each] of Object.entries(template)) checkPlaceholders(lookups, [...path, name], each, known);
  if (typeof template !== 'string') return;
  /** `%{…}` belongs to curl, and `#{…}` to Ruby. */
  for (const name of placeholdersIn(template.replace(/[%#]\{/g, ''))) {
    if (known.includes(name.replace(/^request\..*/, 'request.FIELD')) || !/^[A-Za-z_]/.test(name)) continue;
    /** The author likely meant a placeholder, and not literal braces. */
    const isMeant =
      name.endsWith('.url') ||
      known.some((each) => each.startsWith(name.replace(/\..*/, '.')) && name.includes('.')) ||
      intendedNameIfTypo(name, known) !== undefined ||
      known.some((each) => isPartOf(each, name));
    const text = `{${name}} is no placeholder, and is passed on as it is${nearestNameSuffix(name, known)}. If it is meant so, write { ${name} }`;
    lookups.noteMissed([...path, name], text, isMeant);
  }
}

function checkFields(effect: EffectSpec, spec: Spec, lookups: NameLookupLog): void {
  const here = ['effects', effect.name];
  const isOwn = effect.at === undefined;
  const reportUnused = (path: EffectsFilePath, where: string) =>
    lookups.hint([...here, ...path], `"${path.at(-1)}" does nothing ${where}`);
  const where = isOwn ? 'without "at"' : 'beside "at"';
  for (const member of isOwn ? OF_PROVIDERS : OF_SERVERS)
    if (effect[member] !== undefined) reportUnused([member], where);
  for (const route of effect.routes) {
    for (const member of unusedFieldsOf(route, isOwn))
      if (route[member] !== undefined) reportUnused([route.verb, member], where);
    if (route.unchecked !== undefined && route.verb !== 'undo')
      reportUnused([route.verb, 'unchecked'], 'outside an undo');
    if (isOwn && route.id !== undefined && !isCreating(route.verb))
      reportUnused([route.verb, 'id'], 'after the first request');
  }
  const isCounted = spec.effects.some(
    (own) => own.at === undefined && providerEffectsBehind(own, spec).includes(effect),
  );
  if (!isOwn && spec.server !== undefined && spec.actions.length === 0 && !isCounted)
    lookups.noteMissed([...here, 'at'], `no effect has "${effect.name}" under "through", so it is not counted`, true);
}

const OF_PROVIDERS = ['same', 'answer', 'unique', ...Object.keys(PROVIDER_EFFECT)] as (keyof EffectSpec)[];
const OF_SERVERS = ['idempotent', 'through'] as const;

function unusedFieldsOf({ tool }: RouteSpec, isOwn: boolean): readonly (keyof RouteSpec)[] {
  if (isOwn) return ['when', 'status', 'lags', ...(Object.keys(PROVIDER_ROUTE) as (keyof RouteSpec)[])];
  return [
    ...MEANING_NAMES,
    'event',
    'body',
    'form',
    'graphql',
    'headers',
    'where',
    'count',
    'state',
    ...(tool === undefined ? (['with'] as const) : []),
  ];
}
