/** What an effects file says about hooks: which program or API they are, and what keeps the books. */

import type { DocumentKind, LineOf } from '../../../model/files/document.ts';
import { type Parsed, parsed, pointerOf, refused } from '../../../model/input.ts';
import { MEANING_NAMES } from '../../harness/effects-file/answer-schema.ts';
import { EFFECTS_FILE, readSpec } from '../../harness/effects-file/reader/read.ts';
import { SUBJECT_KINDS } from '../../harness/effects-file/schema.ts';
import {
  databasesOf,
  type Effect,
  type InstalledService,
  isBroker,
  isDatabase,
  type OwnService,
  routeOf,
  type Spec,
} from '../../harness/effects-file/spec.ts';
import { isOwn } from '../../harness/effects-file/system-schema.ts';
import { PRESETS } from '../../harness/mocks/presets/index.ts';
import { isObject, placeholdersIn } from '../../io/values.ts';
import type { Described, Source as SourceOf } from '../../kit/hooks/open.ts';
import { type Bound, bind } from './bind.ts';

export type Source = SourceOf<HooksFile>;

export interface HooksFile extends Described {
  readonly spec: Spec;
  /** With a binding: the act of tests. */
  readonly sample?: Bound['sample'];
  /** The effect that the program lists. */
  readonly own: Effect | undefined;
  /** The effect that is counted at a provider. */
  readonly provided: Effect | undefined;
  /** The URL of the vendor's service, if that runs already. */
  readonly upstream?: string | undefined;
  /** The vendor's service, if the test starts it. Its `env` and `cwd` include those of the whole file. */
  readonly service?: (OwnService & { readonly run: string }) | undefined;
}

export const HOOKS_FILE: DocumentKind<HooksFile> = { ...EFFECTS_FILE, read: readHooksFile };

/** The sidecar runs one process of the hooks, and starts nothing else. So it refuses the fields that only a test obeys. */
export const SIDECAR_FILE: DocumentKind<HooksFile> = {
  ...HOOKS_FILE,
  read(value, lineOf) {
    const file = readHooksFile(value, lineOf);
    const pointer = file.ok ? firstFieldOfTests(file.value.spec) : undefined;
    if (pointer === undefined) return file;
    const remedy =
      'Give the sidecar a file without it, and pass each URL on under "passEnv". Or give it the command of the hooks.';
    return refused(
      pointer,
      'Only a test obeys this. The sidecar runs one process of the hooks, with at most one database.',
      remedy,
    );
  },
};

function firstFieldOfTests(spec: Spec): string | undefined {
  const [program, ...further] = spec.ownServices;
  const [database] = databasesOf(spec);
  const furtherStores = spec.isSystem ? spec.installed.filter((each) => each !== database) : [];
  return [
    ...spec.services.flatMap(({ name, upstream }) => (upstream === undefined ? [] : `/services/${name}/upstream`)),
    ...[...further, ...furtherStores].map(({ name }) => `/services/${name}`),
    ...(program.replicas > 1 ? [`/services/${program.name}/replicas`] : []),
  ][0];
}

/** All that the sidecar gets of a file. No sample is in it. */
export function withoutSamples({ spec, binding, urlIn }: HooksFile): Described {
  const { run, server, env, passEnv, cwd } = spec;
  const services = spec.services.map(({ name, env }) => ({ name, env }));
  const [database] = databasesOf(spec).map(({ name, env }) => ({ name, env }));
  return { spec: { run, server, env, passEnv, cwd, services, database }, binding, urlIn };
}

const IDLE = ['mcp', 'worker', 'recover', 'outcome', 'allOrNone', 'answers', 'keyForm', 'clock'] as const;
const LATER = ['commit', 'abort', 'list'] as const;

const withBinding = (file: HooksFile, bound: Parsed<Bound>): Parsed<HooksFile> =>
  bound.ok ? parsed({ ...file, ...bound.value }) : bound;

/** In a file without a program, the sidecar is the program that calls. Undefined if the file has one. */
function withSidecarAsProgram(file: unknown): object | undefined {
  if (!isObject(file)) return undefined;
  const sidecar = { run: 'finality sidecar' };
  if (file.version !== 3)
    return SUBJECT_KINDS.some((kind) => file[kind] !== undefined) ? undefined : { ...file, ...sidecar };
  const { services } = file;
  if (!isObject(services) || Object.values(services).some((each) => isOwn(Object(each)))) return undefined;
  return { ...file, services: { sidecar, ...services } };
}

/** The kit knows one program and one database. In version 3 each is a service, which has its own folder and variables. */
function asOneProgram(spec: Spec): Spec & Pick<Described['spec'], 'database'> {
  if (!spec.isSystem) return spec;
  const [{ env, cwd = spec.cwd }] = spec.ownServices;
  return { ...spec, env: { ...spec.env, ...env }, cwd, database: databasesOf(spec)[0] };
}

const isMentioned = (name: string, { env, ownServices }: Spec): boolean =>
  JSON.stringify([env, ownServices]).includes(`{${name}.`);

function unfitStore(store: InstalledService, spec: Spec, isBare: boolean): Parsed<never> | undefined {
  const place = pointerOf(store.place);
  if (isBroker(store))
    return refused(place, 'The suite for hooks starts no broker.', 'Remove it, or use `finality test effects`.');
  if (store.server !== undefined && store.setup !== undefined)
    return refused(
      `${place}/setup`,
      'For hooks the harness creates nothing on your server.',
      'Run it yourself, or remove "server".',
    );
  if (isBare && isDatabase(store))
    return refused(place, 'The file names no program that could use it.', 'Add one with "run", or remove it.');
  if (!spec.isSystem || isMentioned(store.name, spec)) return undefined;
  return refused(place, 'Nothing leads the hooks to this database.', 'Add "env", with the variable for its URL.');
}

/** The first of the vendor's own services is the hooks. A second one is the HTTP service that the hooks call. */
function unfitOwnService(spec: Spec): Parsed<never> | undefined {
  if (spec.written.version !== 3) return undefined;
  const [program, service, further] = spec.ownServices;
  for (const { name } of spec.ownServices) {
    const written = spec.written.services[name] ?? {};
    const idle = ['faults', 'mcp', ...(name === program.name ? [] : ['replicas'])].find((field) => field in written);
    if (idle !== undefined)
      return refused(`/services/${name}/${idle}`, `Hooks have no use for "${idle}".`, 'Remove it.');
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

function unfitProvider({ services, ownServices }: Spec): Parsed<never> | undefined {
  const hasOwnService = ownServices.length > 1 || services.some(({ upstream }) => upstream !== undefined);
  for (const service of services) {
    const place = `/services/${service.name}`;
    if (['host', 'command', 'run'].some((name) => name in service) || service.mcp === true)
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

function vendorsServiceIn({ services, ownServices, env, cwd }: Spec): Pick<HooksFile, 'upstream' | 'service'> {
  const [, own] = ownServices;
  const service = own && { ...own, run: own.run ?? '', env: { ...env, ...own.env }, cwd: own.cwd ?? cwd };
  return { upstream: services[0]?.upstream, service };
}

function unfitLedger({ ledger, installed }: Spec): Parsed<never> | undefined {
  for (const name of ledger === undefined ? [] : (['open', 'balance'] as const)) {
    const { run, sql } = ledger?.[name] ?? {};
    if (!run === !sql) return refused(`/ledger/${name}`, 'It needs either "run" or "sql".', 'Give one of them.');
    if (sql !== undefined && !installed.some(isDatabase))
      return refused(`/ledger/${name}`, '"sql" needs a database.', 'Add a service with "kind": "postgres" or "mysql".');
  }
  const placeholders = placeholdersIn(JSON.stringify(ledger?.act ?? '{account} {amount}'));
  const missing = ['account', 'amount'].find((name) => !placeholders.includes(name));
  return missing === undefined
    ? undefined
    : refused('/ledger/act', `It has no {${missing}}.`, `Give one field the value "{${missing}}".`);
}

function readHooksFile(value: unknown, lineOf?: LineOf): Parsed<HooksFile> {
  const withSidecar = withSidecarAsProgram(value);
  const isBare = withSidecar !== undefined;
  const read = readSpec(withSidecar ?? value, lineOf, { isOfHooks: true });
  if (!read.ok) return read;
  const spec = asOneProgram(read.value);
  const idle = IDLE.find((name) => name in spec);
  if (idle !== undefined) return refused(`/${idle}`, `Hooks have no use for "${idle}".`, 'Remove it.');
  const [unfitOfStores] = spec.installed.flatMap((store) => unfitStore(store, spec, isBare) ?? []);
  const unfit = unfitOfStores ?? unfitOwnService(spec) ?? unfitProvider(spec) ?? unfitLedger(spec);
  if (unfit !== undefined) return unfit;
  if (spec.actions.length > 0)
    return refused('/actions', 'Hooks have no use for "actions".', 'See docs/guides/existing-service.md.');
  for (const [name, { run, sql, ...more }] of Object.entries(spec.written?.always ?? {}))
    if (
      Object.keys(more).some((field) => field !== 'at' || sql === undefined) ||
      /\{(order|key)\}/.test(run ?? sql ?? '') ||
      !run === !sql
    )
      return refused(
        `/always/${name}`,
        'For hooks an invariant is one command or query for all orders.',
        'Give only "run" or "sql", without {order} or {key}.',
      );
  const [own, ...moreOwn] = spec.effects.filter(({ at }) => at === undefined);
  const [provided, ...moreProvided] = spec.effects.filter(({ at, optional }) => at !== undefined && optional !== true);
  const [second] = [...moreOwn, ...moreProvided];
  if (second !== undefined)
    return refused(`/effects/${second.name}`, 'Hooks carry out one effect.', 'Keep one, and one at its provider.');
  const file = { spec, own, provided, ...vendorsServiceIn(read.value) };
  if (isBare) return withPreset(file);
  if (spec.server === undefined || own === undefined) return parsed(file);
  const lacks = lackIn(own);
  if (lacks !== undefined)
    return refused(`/effects/${own.name}`, `As hooks it needs ${lacks}.`, 'See docs/guides/existing-service.md.');
  return withBinding(file, bind(spec, own, spec.key, LATER));
}

function lackIn(effect: Effect): string | undefined {
  const meaning = [...MEANING_NAMES, 'graphql', 'headers'].find((name) => effect.routes.some((route) => name in route));
  if (meaning !== undefined) return `plain requests whose status says what happened, without "${meaning}"`;
  const list = routeOf(effect, 'list');
  if (list?.call === undefined) return '"list" with a "call", to look an effect up';
  if (routeOf(effect, 'prepare') === undefined) return undefined;
  if (routeOf(effect, 'abort') === undefined) return '"abort", to release a hold';
  return list.held === undefined ? '"state" and "held" in its "list", to tell a hold from a payment' : undefined;
}

function withPreset(file: HooksFile): Parsed<HooksFile> {
  const { preset, env, key } = file.spec.services.find(({ name }) => name === file.provided?.at) ?? {};
  if (preset === undefined || env === undefined)
    return refused('', 'The file names no program.', 'Add "serve" or "run", or give its service "preset" and "env".');
  const { hooks } = PRESETS[preset];
  if (hooks === undefined) return refused('', `The preset ${preset} has no hooks.`, 'Add "serve" or "run".');
  return withBinding({ ...file, urlIn: env }, bind(file.spec, { name: preset, ...hooks }, key, [...LATER, 'read']));
}
