/** What a valid file names although no run could use it: unknown placeholders, and members in a place where they do nothing. */

import { MEANING_NAMES } from '../../../conformance/harness/effects-file/answer-schema.ts';
import { isPartOf, type Lookups, nearestOf, type Path } from '../../../conformance/harness/effects-file/lookups.ts';
import { PROVIDER_EFFECT, PROVIDER_ROUTE } from '../../../conformance/harness/effects-file/provider-schema.ts';
import {
  type Effect,
  flowPartsOf,
  isCreating,
  isDatabase,
  keptNamesOf,
  providersOf,
  type Route,
  type Spec,
} from '../../../conformance/harness/effects-file/spec.ts';
import { isObject, memberAt, placeholdersIn } from '../../../conformance/io/values.ts';
import { misspeltName } from '../../../model/nearest-name.ts';
import { isQuotedCode } from './queries.ts';

const ADDRESS_PARTS = ['url', 'host', 'port'];
const DATABASE_PARTS = [...ADDRESS_PARTS, 'name', 'user', 'password'];

const placeholdersOf = (service: string, parts: readonly string[]) => parts.map((part) => `${service}.${part}`);

export function reportIdleNames(spec: Spec, lookups: Lookups): void {
  const variables = [...Object.keys(spec.env ?? {}), ...(spec.passEnv ?? [])];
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
  const check = (path: Path, template: unknown, known = usual) => checkPlaceholders(lookups, path, template, known);
  for (const member of ['client', 'setup', 'recover', 'cwd'] as const)
    check([member], memberAt(spec.written, [member]));
  check(['env'], spec.env);
  for (const { name, run, env, cwd } of spec.ownServices)
    for (const [field, value] of Object.entries({ run, env, cwd })) check(['services', name, field], value);
  for (const { place, setup } of spec.installed) check([...place, 'setup'], setup);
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
  const ofThings = ['id', 'status', 'order', 'request.FIELD'];
  for (const { name, webhook } of spec.services)
    check(['services', name, 'webhook', 'body'], webhook?.body, [...ofThings, 'event', 'type']);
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
    for (const member of ['answer', 'refusal'] as const) check([...here, member], effect[member], ofThings);
    for (const { verb, reply, repeat } of effect.routes) check([...here, verb], { reply, repeat }, ofThings);
    checkMembers(effect, spec, lookups);
  }
  for (const [outcome, signs] of Object.entries(spec.outcome ?? {}))
    for (const [index, sign] of (signs ?? []).entries())
      if (isQuotedCode(sign))
        lookups.hint(
          ['outcome', outcome, index],
          `"${sign}" is in quotes, so it is first looked for on stdout; write ${sign} for the exit code`,
        );
}

/** Braces are common in programs and queries, so only a name that is like a placeholder is taken for one. */
function checkPlaceholders(lookups: Lookups, path: Path, template: unknown, known: readonly string[]): void {
  if (isObject(template))
    for (const [name, each] of Object.entries(template)) checkPlaceholders(lookups, [...path, name], each, known);
  if (typeof template !== 'string') return;
  /** `%{…}` belongs to curl, and `#{…}` to Ruby. */
  for (const name of placeholdersIn(template.replace(/[%#]\{/g, ''))) {
    if (known.includes(name.replace(/^request\..*/, 'request.FIELD')) || !/^[A-Za-z_]/.test(name)) continue;
    const isMeant =
      name.endsWith('.url') ||
      known.some((each) => each.startsWith(name.replace(/\..*/, '.')) && name.includes('.')) ||
      misspeltName(name, known) !== undefined ||
      known.some((each) => isPartOf(each, name));
    const text = `{${name}} is no placeholder, and is passed on as it is${nearestOf(name, known)}. If it is meant so, write { ${name} }`;
    lookups.miss([...path, name], text, isMeant);
  }
}

function checkMembers(effect: Effect, spec: Spec, lookups: Lookups): void {
  const here = ['effects', effect.name];
  const isOwn = effect.at === undefined;
  const idle = (path: Path, where: string) =>
    lookups.hint([...here, ...path], `"${path.at(-1)}" does nothing ${where}`);
  const where = isOwn ? 'without "at"' : 'beside "at"';
  for (const member of isOwn ? OF_PROVIDERS : OF_SERVERS) if (effect[member] !== undefined) idle([member], where);
  for (const route of effect.routes) {
    for (const member of idleIn(route, isOwn)) if (route[member] !== undefined) idle([route.verb, member], where);
    if (route.unchecked !== undefined && route.verb !== 'undo') idle([route.verb, 'unchecked'], 'outside an undo');
    if (isOwn && route.id !== undefined && !isCreating(route.verb)) idle([route.verb, 'id'], 'after the first request');
  }
  const isJudged = spec.effects.some((own) => own.at === undefined && providersOf(own, spec).includes(effect));
  if (!isOwn && spec.server !== undefined && spec.actions.length === 0 && !isJudged)
    lookups.miss([...here, 'at'], `no effect has "${effect.name}" under "through", so it is not counted`, true);
}

const OF_PROVIDERS = ['same', 'answer', 'unique', ...Object.keys(PROVIDER_EFFECT)] as (keyof Effect)[];
const OF_SERVERS = ['idempotent', 'through'] as const;

function idleIn({ tool }: Route, isOwn: boolean): readonly (keyof Route)[] {
  if (isOwn) return ['when', 'status', 'lags', ...(Object.keys(PROVIDER_ROUTE) as (keyof Route)[])];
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
