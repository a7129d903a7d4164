/** What an effects file says about hooks: which program or API they are, and what keeps the books. */

import { MEANING_NAMES } from '../../../effects/file/answer-schema.ts';
import { SUBJECT_KINDS } from '../../../effects/file/schema.ts';
import { databasesOf, type Effect, routeOf, type Spec } from '../../../effects/file/spec.ts';
import { isOwn } from '../../../effects/file/system-schema.ts';
import { PRESETS } from '../../../effects/provider/presets/index.ts';
import { EFFECTS_FILE, readSpec } from '../../../effects/reader/read.ts';
import { isObject, placeholdersIn } from '../../../io/values.ts';
import type { Described, Source as SourceOf } from '../../../kit/hooks/open.ts';
import type { DocumentKind, LineOf } from '../../../model/files/document.ts';
import { type Parsed, parsed, pointerOf, refused } from '../../../model/input.ts';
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
}

export const HOOKS_FILE: DocumentKind<HooksFile> = { ...EFFECTS_FILE, read: readHooksFile };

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

function unfitService(spec: Spec, isBare: boolean): Parsed<never> | undefined {
  const [database] = databasesOf(spec);
  const place = pointerOf(database?.place ?? []);
  if (database?.server !== undefined && database.setup !== undefined)
    return refused(
      `${place}/setup`,
      'For hooks the harness creates nothing on your server.',
      'Run it yourself, or remove "server".',
    );
  if (database !== undefined && isBare)
    return refused(place, 'The file names no program that could use it.', 'Add one with "run", or remove it.');
  if (spec.written.version !== 3) return undefined;
  const [program, ...others] = spec.ownServices;
  const [further] = [...others, ...spec.installed.filter((each) => each !== database)];
  if (further !== undefined)
    return refused(
      `/services/${further.name}`,
      'Hooks are one program, with at most one database.',
      'Remove it, or use `finality test effects`.',
    );
  const written = spec.written.services[program.name] ?? {};
  const idle = ['replicas', 'faults', 'mcp'].find((field) => field in written);
  if (idle !== undefined)
    return refused(`/services/${program.name}/${idle}`, `Hooks have no use for "${idle}".`, 'Remove it.');
  if (database === undefined || JSON.stringify([spec.env, program.run]).includes(`{${database.name}.`))
    return undefined;
  return refused(place, 'Nothing leads the hooks to this database.', 'Add "env", with the variable for its URL.');
}

function unfitLedger({ ledger, installed }: Spec): Parsed<never> | undefined {
  for (const name of ledger === undefined ? [] : (['open', 'balance'] as const)) {
    const { run, sql } = ledger?.[name] ?? {};
    if (!run === !sql) return refused(`/ledger/${name}`, 'It needs either "run" or "sql".', 'Give one of them.');
    if (sql !== undefined && installed.length === 0)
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
  const unfit = unfitService(spec, isBare) ?? unfitLedger(spec);
  if (unfit !== undefined) return unfit;
  for (const service of spec.services) {
    const other = (['host', 'command', 'upstream'] as const).find((name) => name in service);
    if (other !== undefined || service.mcp === true)
      return refused(`/services/${service.name}`, 'Hooks reach only a mock over HTTP.', 'Lead them there by "env".');
  }
  if (spec.actions.length > 0) return refused('/actions', 'Hooks have no use for "actions".', 'See docs/hooks.md.');
  for (const [name, { run, sql, ...more }] of Object.entries(spec.written?.always ?? {}))
    if (Object.keys(more).length > 0 || /\{(order|key)\}/.test(run ?? sql ?? '') || !run === !sql)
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
  const file = { spec, own, provided };
  if (isBare) return withPreset(file);
  if (spec.server === undefined || own === undefined) return parsed(file);
  const lacks = lackIn(own);
  if (lacks !== undefined) return refused(`/effects/${own.name}`, `As hooks it needs ${lacks}.`, 'See docs/hooks.md.');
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
