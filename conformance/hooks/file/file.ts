/**
 * Reads an *effects file* as hooks. Such a JSON or YAML file describes a program, its stores, its providers and the effect that it makes.
 * It may be one of three things:
 *
 * - a program that serves the hooks itself, with its database, ledger and invariants;
 * - an existing HTTP API, whose routes `prepare`, `commit`, `abort` and `list` are used as the hooks (`bind.ts`);
 * - no program at all, but the preset of a provider such as Stripe, whose routes are used as the hooks.
 *
 * The harness's reader migrates and parses the file into a `Spec`, and `refusals.ts` refuses what cannot work for hooks.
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
  type EffectSpec,
  type InstalledService,
  type OwnService,
  pointerInSource,
  routeOf,
  type Source as SourceOfSpec,
  type Spec,
} from '../../harness/effects-file/spec.ts';
import { isOwnService } from '../../harness/effects-file/system-schema.ts';
import { PRESETS } from '../../harness/mocks/presets/index.ts';
import { isObject } from '../../io/values.ts';
import type { Environment } from '../../kit/hooks/environment.ts';
import type { HooksDescription } from '../../kit/hooks/source.ts';
import { type BindingWithSample, bindRoutes } from './bind.ts';
import { refusalOfFile } from './refusals.ts';

export interface HooksFile extends Pick<HooksDescription, 'binding' | 'urlIn'> {
  /** The parsed file. Its `ownServices` are the hooks and then their service, `installed` the stores, and `services` the providers. */
  readonly spec: Spec;
  /** The act that the tests use, if routes are the hooks. It has the example values of the first route. */
  readonly sample?: BindingWithSample['sample'];
  /** The effect in the program's own books, which its `list` shows. */
  readonly own: EffectSpec | undefined;
  /** The effect at the mock of a provider. */
  readonly provided: EffectSpec | undefined;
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
  /**
   * The sidecar ignores a store that the upgrade of an older file has moved into `services` (`origins` lists such moves), so that such a file still starts it.
   */
  const isMigrated = ({ place }: InstalledService) => pointerOf(place) in spec.source.origins;
  const furtherStores = spec.installed.filter((each) => each !== database && !isMigrated(each));
  return [
    ...spec.services.flatMap(({ name, upstream }) => (upstream === undefined ? [] : `/services/${name}/upstream`)),
    ...[...further, ...furtherStores].map(({ name }) => `/services/${name}`),
    ...(program.replicas > 1 ? [`/services/${program.name}/replicas`] : []),
  ][0];
}

/** A program under test inherits only these variables and those of `passEnv`, so that it finds no key of a real provider. */
const HARMLESS_VARIABLES = ['PATH', 'HOME', 'LANG'];

/** Returns the folder and the variables of the hooks or of their service under test. The program's own win over those of the whole file. */
export const environmentOf = (spec: Spec, { name, cwd, env }: OwnService): Environment => ({
  name,
  cwd: cwd ?? spec.cwd,
  env: { ...spec.env, ...env },
  inherits: [...HARMLESS_VARIABLES, ...(spec.passEnv ?? [])],
});

/** Returns how the hooks are started or reached under test. */
export function hooksOfFile({ spec, binding, urlIn }: HooksFile): HooksDescription {
  const [program] = spec.ownServices;
  const { port, url } = spec.server ?? {};
  const providers = spec.services.map(({ name, env }) => ({ name, env }));
  const portVariable = typeof port === 'string' ? port.slice('env:'.length) : undefined;
  const environment = { ...environmentOf(spec, program), providers, portVariable };
  return { run: program.run, port: program.port, environment, url, binding, urlIn };
}

/** Returns all that the sidecar gets of a file. No example value is in it, so none can be paid in production. */
export function withoutSamples(file: HooksFile): HooksDescription {
  const hooks = hooksOfFile(file);
  const [database] = databasesOf(file.spec).map(({ name, env }) => ({ name, env }));
  return { ...hooks, environment: { ...hooks.environment, database } };
}

/** The routes that are used after the first, which is `prepare`, or `do` for hooks that cannot reserve. */
const LATER_VERBS = ['commit', 'abort', 'list'] as const;

/** `holdMs` says how long the API keeps a hold, and is infinite if the file does not say. */
function withBinding(file: HooksFile, bound: Parsed<BindingWithSample>, holdMs: number): Parsed<HooksFile> {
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
  if (!isObject(services) || Object.values(services).some((each) => isOwnService(Object(each)))) return undefined;
  return { ...file, services: { sidecar, ...services } };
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
  const spec = read.value;
  const refusal = refusalOfFile(spec, hasNoProgram);
  if (refusal !== undefined) return refusal;
  const own = spec.effects.find(({ at }) => at === undefined);
  const provided = spec.effects.find(({ at, optional }) => at !== undefined && optional !== true);
  const file = { spec, own, provided };
  if (hasNoProgram) return withPreset(file);
  if (spec.server === undefined || own === undefined) return parsed(file);
  const lacks = whatRoutesLack(own);
  if (lacks !== undefined)
    return refused(`/effects/${own.name}`, `As hooks it needs ${lacks}.`, 'See docs/guides/existing-service.md.');
  const [{ expires, env }] = spec.ownServices;
  const holdMs = expires === undefined ? Infinity : msOf(expires.hold);
  /** A route may use each variable of the hooks, as `{env.NAME}`. */
  const withVariables = { ...spec, env: { ...spec.env, ...env } };
  return withBinding(file, bindRoutes(withVariables, own, spec.key, LATER_VERBS), holdMs);
}

/**
 * Says what the routes of an existing API lack in order to serve as hooks, if they lack anything. `MEANING_NAMES` are the fields by which a route says what its
 * response means.
 */
function whatRoutesLack(effect: EffectSpec): string | undefined {
  const meaning = [...MEANING_NAMES, 'graphql', 'headers'].find((name) => effect.routes.some((route) => name in route));
  if (meaning !== undefined) return `plain requests whose status says what happened, without "${meaning}"`;
  const list = routeOf(effect, 'list');
  if (list?.call === undefined) return '"list" with a "call", to look an effect up';
  if (routeOf(effect, 'prepare') === undefined) return undefined;
  if (routeOf(effect, 'abort') === undefined) return '"abort", to release a hold';
  return list.held === undefined ? '"state" and "held" in its "list", to tell a hold from a payment' : undefined;
}

/**
 * For a file without a program, the hooks are the routes that the preset of its provider has. A *preset* is the built-in description of a real provider, and
 * `urlIn` names the variable with that provider's URL.
 */
function withPreset(file: HooksFile): Parsed<HooksFile> {
  const service = file.spec.services.find(({ name }) => name === file.provided?.at);
  const { preset, env, key } = service ?? {};
  if (service === undefined || preset === undefined || env === undefined)
    return refused('', 'The file names no program.', 'Add one with "run", or give its service "preset" and "env".');
  const { hooks } = PRESETS[preset];
  if (hooks === undefined) return refused('', `The preset ${preset} has no hooks.`, 'Add a program with "run".');
  return withBinding(
    { ...file, urlIn: env },
    bindRoutes(file.spec, { name: preset, ...hooks }, key, [...LATER_VERBS, 'read']),
    lifetimeOf(service, 'hold'),
  );
}
