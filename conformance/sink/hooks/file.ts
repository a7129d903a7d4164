/** What an effects file says about hooks: which program or API they are, and what keeps the books. */

import { MEANING_NAMES } from '../../../effects/file/answer-schema.ts';
import { databasesOf, type Effect, routeOf, type Spec } from '../../../effects/file/spec.ts';
import { PRESETS } from '../../../effects/provider/presets/index.ts';
import { EFFECTS_FILE, readSpec } from '../../../effects/reader/read.ts';
import { isObject } from '../../../io/values.ts';
import type { Described, Source as SourceOf } from '../../../kit/hooks/open.ts';
import type { DocumentKind, LineOf } from '../../../model/files/document.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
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
  const [database] = databasesOf(spec).map(({ env }) => ({ env }));
  return { spec: { run, server, env, passEnv, cwd, services, database }, binding, urlIn };
}

const IDLE = ['mcp', 'worker', 'recover', 'outcome', 'allOrNone', 'answers', 'keyForm', 'clock'] as const;
const LATER = ['commit', 'abort', 'list'] as const;

const withBinding = (file: HooksFile, bound: Parsed<Bound>): Parsed<HooksFile> =>
  bound.ok ? parsed({ ...file, ...bound.value }) : bound;

function readHooksFile(value: unknown, lineOf?: LineOf): Parsed<HooksFile> {
  const isBare =
    isObject(value) && value.version !== 3 && ['run', 'serve', 'mcp'].every((kind) => value[kind] === undefined);
  /** In a file without a program, the sidecar is the program that calls. */
  const read = readSpec(isBare ? { ...value, run: 'finality sidecar' } : value, lineOf, { isOfHooks: true });
  if (!read.ok) return read;
  const spec = read.value;
  const idle = IDLE.find((name) => name in spec);
  if (idle !== undefined) return refused(`/${idle}`, `Hooks have no use for "${idle}".`, 'Remove it.');
  if (spec.isSystem) return refused('/version', 'Hooks are one program, and no system.', 'Write "version": 2.');
  const [database] = databasesOf(spec);
  if (database?.server !== undefined)
    return refused('/database/server', 'For hooks the harness starts the database itself.', 'Remove "server".');
  if (database !== undefined && isBare)
    return refused('/database', 'The file names no program that could use it.', 'Add "serve" or "run", or remove it.');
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
