/**
 * Reads an *effects file* as hooks. Such a JSON or YAML file describes a program, its stores, its providers and the effect that it makes.
 * It may be one of three things:
 *
 * - a program that serves the hooks itself, with its database, ledger and invariants;
 * - an existing HTTP API, whose routes `prepare`, `commit`, `abort` and `list` are used as the hooks (`bind.ts`);
 * - no program at all, but the preset of a provider such as Stripe, whose routes are used as the hooks.
 *
 * The harness's reader parses the file into a `Spec`. This file refuses what cannot work for hooks, with the place and a remedy.
 */

import type { DocumentKind, LineOf } from '../../../model/files/document.ts';
import { type Parsed, parsed, pointerOf, refused } from '../../../model/input.ts';
import { MEANING_NAMES } from '../../harness/effects-file/answer-schema.ts';
import { msOf } from '../../harness/effects-file/lengths.ts';
import { lifetimeOf } from '../../harness/effects-file/lifetimes.ts';
import { migrated } from '../../harness/effects-file/migration/migrated.ts';
import { checkedSpec, EFFECTS_FILE, withProblemsInSource } from '../../harness/effects-file/reader/read.ts';
import {
  databasesOf,
  type Effect,
  type InstalledService,
  isBroker,
  isDatabase,
  type OwnService,
  pointerInSource,
  routeOf,
  type Source as SourceOfSpec,
  type Spec,
} from '../../harness/effects-file/spec.ts';
import { isOwn } from '../../harness/effects-file/system-schema.ts';
import { PRESETS } from '../../harness/mocks/presets/index.ts';
import { isObject, placeholdersIn } from '../../io/values.ts';
import type { Described, Source as SourceOf } from '../../kit/hooks/source.ts';
import { type Bound, bind } from './bind.ts';

export type Source = SourceOf<HooksFile>;

export interface HooksFile extends Described {
  /** The parsed file. Its `ownServices` are the vendor's programs, `installed` the stores, and `services` the providers. */
  readonly spec: Spec;
  /** The act that the tests use, if routes are the hooks. It has the example values of the first route. */
  readonly sample?: Bound['sample'];
  /** The effect in the program's own books, which its `list` shows. */
  readonly own: Effect | undefined;
  /** The effect at the mock of a provider. */
  readonly provided: Effect | undefined;
  /** The URL of the vendor's service, if that runs already. */
  readonly upstream?: string | undefined;
  /** The vendor's service, if the test starts it. Its `env` and `cwd` include those of the whole file. */
  readonly service?: (OwnService & { readonly run: string }) | undefined;
}

/** The reader for tests. */
export const HOOKS_FILE: DocumentKind<HooksFile> = { ...EFFECTS_FILE, read: readHooksFile };

/**
 * The reader for `finality sidecar`, which runs the hooks in production. The sidecar starts one process of the hooks and nothing else, so
 * it refuses the fields that only a test obeys.
 */
export const SIDECAR_FILE: DocumentKind<HooksFile> = {
  ...HOOKS_FILE,
  read(value, lineOf) {
    const file = readHooksFile(value, lineOf);
    if (!file.ok) return file;
    const pointer = firstFieldOfTests(file.value.spec);
    if (pointer === undefined) return file;
    const remedy =
      'Give the sidecar a file without it, and pass each URL on under "passEnv". Or give it the command of the hooks.';
    return refused(
      pointerInSource(file.value.spec.source, pointer),
      'Only a test obeys this. The sidecar runs one process of the hooks, with at most one database.',
      remedy,
    );
  },
};

/** Returns the JSON pointer of the first field that only a test obeys, if there is one. */
function firstFieldOfTests(spec: Spec): string | undefined {
  const [program, ...further] = spec.ownServices;
  const [database] = databasesOf(spec);
  /** The sidecar ignores a store that a migration has made a service, so that such a file still starts it. */
  const isMigrated = ({ place }: InstalledService) => pointerOf(place) in spec.source.origins;
  const furtherStores = spec.installed.filter((each) => each !== database && !isMigrated(each));
  return [
    ...spec.services.flatMap(({ name, upstream }) => (upstream === undefined ? [] : `/services/${name}/upstream`)),
    ...[...further, ...furtherStores].map(({ name }) => `/services/${name}`),
    ...(program.replicas > 1 ? [`/services/${program.name}/replicas`] : []),
  ][0];
}

/** Returns all that the sidecar gets of a file. No example value is in it, so none can be paid in production. */
export function withoutSamples({ spec, binding, urlIn }: HooksFile): Described {
  const { run, server, env, passEnv, cwd } = spec;
  const services = spec.services.map(({ name, env }) => ({ name, env }));
  const [database] = databasesOf(spec).map(({ name, env }) => ({ name, env }));
  const programName = spec.ownServices[0].name;
  return { spec: { run, server, env, passEnv, cwd, programName, services, database }, binding, urlIn };
}

/** The fields at the top of a file that only `finality test effects` has a use for. */
const UNUSED_FIELDS = ['client', 'recover', 'outcome', 'allOrNone', 'answers', 'keyForm', 'clock'] as const;
/** The routes that are used after the first, which is `prepare`, or `do` for hooks that cannot reserve. */
const LATER_VERBS = ['commit', 'abort', 'list'] as const;

/** `holdMs` says how long the API keeps a hold, and is infinite if the file does not say. */
function withBinding(file: HooksFile, bound: Parsed<Bound>, holdMs: number): Parsed<HooksFile> {
  if (!bound.ok) return bound;
  const binding = { ...bound.value.binding, ...(holdMs < Infinity && { longestHoldMs: holdMs }) };
  return parsed({ ...file, ...bound.value, binding });
}

/**
 * The harness's reader demands a program. So a file without one gets the sidecar as its program. Returns undefined if the file has a
 * program.
 */
function withSidecarAsProgram(file: unknown): object | undefined {
  if (!isObject(file)) return undefined;
  const sidecar = { run: 'finality sidecar' };
  const { services } = file;
  if (!isObject(services) || Object.values(services).some((each) => isOwn(Object(each)))) return undefined;
  return { ...file, services: { sidecar, ...services } };
}

/**
 * A file lists several services, each with its own folder and variables. The kit knows one program and one
 * database, so this moves those of the first service to the top.
 */
function asOneProgram(spec: Spec): Spec & Pick<Described['spec'], 'database' | 'programName'> {
  const [{ name: programName, env, cwd = spec.cwd }] = spec.ownServices;
  return { ...spec, env: { ...spec.env, ...env }, cwd, programName, database: databasesOf(spec)[0] };
}

/** True if a command or a variable has a placeholder such as `{NAME.url}`, without which no program could find that store or service. */
const isMentioned = (name: string, { env, ownServices }: Spec): boolean =>
  JSON.stringify([env, ownServices]).includes(`{${name}.`);

function refusalOfStore(store: InstalledService, spec: Spec, hasNoProgram: boolean): Parsed<never> | undefined {
  const place = pointerOf(store.place);
  if (isBroker(store))
    return refused(place, 'The suite for hooks starts no broker.', 'Remove it, or use `finality test effects`.');
  if (store.server !== undefined && store.setup !== undefined)
    return refused(
      `${place}/setup`,
      'For hooks the harness creates nothing on your server.',
      'Run it yourself, or remove "server".',
    );
  if (hasNoProgram && isDatabase(store))
    return refused(place, 'The file names no program that could use it.', 'Add one with "run", or remove it.');
  if (isMentioned(store.name, spec)) return undefined;
  return refused(place, 'Nothing leads the hooks to this database.', 'Add "env", with the variable for its URL.');
}

/** The first of the vendor's own services is the hooks. A second one is the HTTP service that the hooks call, and a third is refused. */
function refusalOfOwnService(spec: Spec): Parsed<never> | undefined {
  const [, service, further] = spec.ownServices;
  for (const { name } of spec.ownServices) {
    const written = spec.written.services[name] ?? {};
    const unused = ['faults', 'mcp'].find((field) => field in written);
    if (unused !== undefined)
      return refused(`/services/${name}/${unused}`, `Hooks have no use for "${unused}".`, 'Remove it.');
  }
  if (service === undefined) return undefined;
  if (further !== undefined || service.kind !== 'server')
    return refused(
      `/services/${(further ?? service).name}`,
      'Hooks are one program, which may call one HTTP service of yours.',
      'Name the hooks first, and give their service a "port". For more, use `finality test effects`.',
    );
  if (isMentioned(service.name, spec)) return undefined;
  return refused(
    `/services/${service.name}`,
    'Nothing leads the hooks to this service.',
    `Give them {${service.name}.url} in their "env".`,
  );
}

/** Hooks call either mocks of providers, or one real service of the vendor. That service is an `upstream` if it runs already. */
function refusalOfProvider({ services, ownServices }: Spec): Parsed<never> | undefined {
  const hasOwnService = ownServices.length > 1 || services.some(({ upstream }) => upstream !== undefined);
  for (const service of services) {
    const place = `/services/${service.name}`;
    if (['host', 'command', 'sandbox'].some((name) => name in service) || service.mcp === true)
      return refused(place, 'Hooks reach a provider only by its URL, over HTTP.', 'Lead them there by "env".');
    if (hasOwnService && services.length + ownServices.length > 2)
      return refused(
        place,
        'Hooks call either mocks, or one service of yours.',
        'Keep one of them, or use `finality test effects`.',
      );
    const [effect] = service.effects;
    if (hasOwnService && effect !== undefined)
      return refused(
        `/effects/${effect.name}`,
        'For hooks, no route of an "upstream" is described.',
        'Remove it, and let a "ledger" show the money.',
      );
  }
  return undefined;
}

/** Returns the vendor's service: its URL if it runs already, or its command, folder and variables if the test starts it. */
function vendorsServiceIn({ services, ownServices, env, cwd }: Spec): Pick<HooksFile, 'upstream' | 'service'> {
  const [, own] = ownServices;
  const service = own && { ...own, run: own.run ?? '', env: { ...env, ...own.env }, cwd: own.cwd ?? cwd };
  return { upstream: services[0]?.upstream, service };
}

const hasExactlyOne = (run: string | undefined, sql: string | undefined): boolean => Boolean(run) !== Boolean(sql);

function refusalOfLedger({ ledger, installed }: Spec): Parsed<never> | undefined {
  for (const name of ['open', 'balance', 'deposit'] as const) {
    if (ledger?.[name] === undefined) continue;
    const { run, sql } = ledger[name];
    if (!hasExactlyOne(run, sql))
      return refused(`/ledger/${name}`, 'It needs either "run" or "sql".', 'Give one of them.');
    if (sql !== undefined && !installed.some(isDatabase))
      return refused(`/ledger/${name}`, '"sql" needs a database.', 'Add a service with "kind": "postgres" or "mysql".');
  }
  const placeholders = placeholdersIn(JSON.stringify(ledger?.act ?? '{account} {amount}'));
  const missing = ['account', 'amount'].find((name) => !placeholders.includes(name));
  return missing === undefined
    ? undefined
    : refused('/ledger/act', `It has no {${missing}}.`, `Give one field the value "{${missing}}".`);
}

/** Each invariant must be one command, or one query with an optional `at` that names its database. */
function refusalOfInvariants({ written }: Spec): Parsed<never> | undefined {
  for (const [name, { run, sql, ...more }] of Object.entries(written?.always ?? {})) {
    const hasOtherField = Object.keys(more).some((field) => field !== 'at' || sql === undefined);
    const isForOneOrder = /\{(order|key)\}/.test(run ?? sql ?? '');
    if (hasOtherField || isForOneOrder || !hasExactlyOne(run, sql))
      return refused(
        `/always/${name}`,
        'For hooks an invariant is one command or query for all orders.',
        'Give only "run" or "sql", without {order} or {key}.',
      );
  }
  return undefined;
}

function readHooksFile(value: unknown, lineOf?: LineOf): Parsed<HooksFile> {
  const current = migrated(value, { isOfHooks: true });
  if (!current.ok) return current;
  const { file, source } = current.value;
  return withProblemsInSource(source, hooksIn(file, source, lineOf));
}

function hooksIn(value: unknown, source: SourceOfSpec, lineOf?: LineOf): Parsed<HooksFile> {
  const withSidecar = withSidecarAsProgram(value);
  const hasNoProgram = withSidecar !== undefined;
  const read = checkedSpec(withSidecar ?? value, source, lineOf, { isOfHooks: true });
  if (!read.ok) return read;
  const spec = asOneProgram(read.value);
  const unused = UNUSED_FIELDS.find((name) => name in spec);
  if (unused !== undefined) return refused(`/${unused}`, `Hooks have no use for "${unused}".`, 'Remove it.');
  const [ofStores] = spec.installed.flatMap((store) => refusalOfStore(store, spec, hasNoProgram) ?? []);
  const refusal = ofStores ?? refusalOfOwnService(spec) ?? refusalOfProvider(spec) ?? refusalOfLedger(spec);
  if (refusal !== undefined) return refusal;
  if (spec.actions.length > 0)
    return refused('/actions', 'Hooks have no use for "actions".', 'See docs/guides/existing-service.md.');
  const ofInvariants = refusalOfInvariants(spec);
  if (ofInvariants !== undefined) return ofInvariants;
  const [own, ...moreOwn] = spec.effects.filter(({ at }) => at === undefined);
  const [provided, ...moreProvided] = spec.effects.filter(({ at, optional }) => at !== undefined && optional !== true);
  const [second] = [...moreOwn, ...moreProvided];
  if (second !== undefined)
    return refused(`/effects/${second.name}`, 'Hooks carry out one effect.', 'Keep one, and one at its provider.');
  const file = { spec, own, provided, ...vendorsServiceIn(read.value) };
  if (hasNoProgram) return withPreset(file);
  if (spec.server === undefined || own === undefined) return parsed(file);
  const lacks = whatRoutesLack(own);
  if (lacks !== undefined)
    return refused(`/effects/${own.name}`, `As hooks it needs ${lacks}.`, 'See docs/guides/existing-service.md.');
  const [{ expires }] = spec.ownServices;
  const holdMs = expires === undefined ? Infinity : msOf(expires.hold);
  return withBinding(file, bind(spec, own, spec.key, LATER_VERBS), holdMs);
}

/** Says what the routes of an existing API lack in order to serve as hooks, if they lack anything. */
function whatRoutesLack(effect: Effect): string | undefined {
  const meaning = [...MEANING_NAMES, 'graphql', 'headers'].find((name) => effect.routes.some((route) => name in route));
  if (meaning !== undefined) return `plain requests whose status says what happened, without "${meaning}"`;
  const list = routeOf(effect, 'list');
  if (list?.call === undefined) return '"list" with a "call", to look an effect up';
  if (routeOf(effect, 'prepare') === undefined) return undefined;
  if (routeOf(effect, 'abort') === undefined) return '"abort", to release a hold';
  return list.held === undefined ? '"state" and "held" in its "list", to tell a hold from a payment' : undefined;
}

/** For a file without a program, the hooks are the routes that the preset of its provider has. */
function withPreset(file: HooksFile): Parsed<HooksFile> {
  const service = file.spec.services.find(({ name }) => name === file.provided?.at);
  const { preset, env, key } = service ?? {};
  if (service === undefined || preset === undefined || env === undefined)
    return refused('', 'The file names no program.', 'Add one with "run", or give its service "preset" and "env".');
  const { hooks } = PRESETS[preset];
  if (hooks === undefined) return refused('', `The preset ${preset} has no hooks.`, 'Add a program with "run".');
  return withBinding(
    { ...file, urlIn: env },
    bind(file.spec, { name: preset, ...hooks }, key, [...LATER_VERBS, 'read']),
    lifetimeOf(service, 'hold'),
  );
}
