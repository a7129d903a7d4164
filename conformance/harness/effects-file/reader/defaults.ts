/** Fills in what an effects file leaves to defaults and presets. */

import { PRESETS, presetAt } from '../../mocks/presets/index.ts';
import { flowsOf } from '../flows.ts';
import type { EffectsFile, PresetName, WrittenEffect } from '../schema.ts';
import {
  type CoreFile,
  type Effect,
  EVENTS_PATH,
  isCreating,
  LIMITS,
  type Route,
  routeFrom,
  routeText,
  type Service,
  type Spec,
  TOOL,
  VERBS,
} from '../spec.ts';
import type { SystemFile } from '../system-schema.ts';
import { translated } from './services.ts';

const firstPaths = (routes: readonly Route[]): readonly string[] =>
  routes.filter(({ verb }) => isCreating(verb)).map(({ path }) => path);

const impliedBy = (routes: readonly Route[]): PresetName | undefined =>
  firstPaths(routes)
    .map(presetAt)
    .find((name) => name !== undefined);

const WEBHOOK_PATH = /^[^:]*(webhook|\bhooks?\b|\bipn\b|callback)[^:]*$/i;

/** A commit and an abort that are sent to a webhook are events, if a `list` can tell what became of them. */
function routesIn(written: WrittenEffect, version: CoreFile['version']): readonly Route[] {
  const isHook = (path: string) => WEBHOOK_PATH.test(path) || (version > 1 && EVENTS_PATH.test(path));
  const routes = VERBS.flatMap((verb) => (written[verb] === undefined ? [] : [routeFrom(verb, written[verb])]));
  const atHooks = routes.filter(({ verb, path }) => (verb === 'commit' || verb === 'abort') && isHook(path));
  const areEvents = written.at === undefined && written.list !== undefined && atHooks.length === 2;
  return routes.map((route) => (areEvents && atHooks.includes(route) ? { event: true, ...route } : route));
}

/** A route, whatever its parameters are called. */
const shapeOf = (route: string): string => route.replace(/\?.*/, '').replace(/:\w+|\{\w+\}/g, ':');

/** The shapes of the routes that the file itself gives to a service. */
function namedAt({ effects, services = {}, version }: CoreFile, service: string): readonly string[] {
  const ofEffects = Object.values(effects).flatMap((each) => (each.at === service ? routesIn(each, version) : []));
  const { routes, replies } = services[service] ?? {};
  return [...ofEffects.map(routeText), ...Object.keys({ ...routes, ...replies })].map(shapeOf);
}

function effectFrom(name: string, written: WrittenEffect, file: CoreFile): Effect {
  const own = routesIn(written, file.version);
  const preset = written.at === undefined ? undefined : (file.services?.[written.at]?.preset ?? impliedBy(own));
  const paths = firstPaths(own);
  const kind = preset && PRESETS[preset].kinds.find(({ path }) => paths.length === 0 || paths.includes(path));
  if (kind === undefined) return { ...written, name, routes: own };
  const named = namedAt(file, written.at ?? '');
  /** Refunds that the file counts as an effect of their own are no undo of the payment. */
  const others = Object.values(file.effects).filter((each) => each !== written && each.at === written.at);
  const taken = firstPaths(others.flatMap((each) => routesIn(each, file.version)));
  const offered = [
    ...kind.routes.filter(({ verb, path }) => verb !== 'undo' || !taken.includes(path)),
    ...(kind.optionalRoutes ?? []).filter((each) => !named.includes(shapeOf(routeText(each)))),
  ];
  const twinOf = (route: Route, among: readonly Route[]) => among.find((each) => routeText(each) === routeText(route));
  const routes = [
    ...own.map((route) => ({ ...twinOf(route, kind.routes), ...route })),
    ...offered.filter((route) => twinOf(route, own) === undefined),
  ];
  return { ...kind.defaults, ...written, name, routes };
}

export function specOf(asWritten: EffectsFile | SystemFile): Spec {
  const { core: file, ...parts } = translated(asWritten);
  const effects = Object.entries(file.effects).map(([name, written]) => effectFrom(name, written, file));
  const services = Object.entries(file.services ?? {}).map(([name, written]): Service => {
    const own = effects.filter(({ at }) => at === name);
    const routes = own.flatMap((effect) => effect.routes);
    const preset = written.preset ?? impliedBy(routes);
    return {
      ...(preset === undefined ? {} : { preset, key: PRESETS[preset].key }),
      mcp: routes.some(({ method }) => method === TOOL),
      ...(written.run === undefined ? {} : { upstream: 'http://localhost' }),
      ...written,
      ...(written.host === undefined ? {} : { host: written.host.toLowerCase() }),
      name,
      effects: own,
    };
  });
  const urls = parts.installed.flatMap(({ name, env }) => (env === undefined ? [] : [[env, `{${name}.url}`]]));
  return {
    ...file,
    ...flowsOf(file),
    ...(urls.length === 0 ? {} : { env: { ...Object.fromEntries(urls), ...file.env } }),
    allow: file.allow?.map((each) => (typeof each === 'object' ? each.port : each)),
    exemptPorts: (file.allow ?? []).flatMap((each) =>
      typeof each === 'object' && each.faults === false ? each.port : [],
    ),
    written: asWritten,
    isSystem: file.version === 3,
    ...parts,
    services,
    effects,
    limits: { ...LIMITS, ...(file.limits as Partial<typeof LIMITS>) },
  };
}
