/**
 * Turns a validated effects file into a `Spec`, by filling in what the file leaves to defaults and presets. `read.ts` calls `specOf`, and checks the result
 * afterwards. So this code must not throw on a file whose parts do not fit together.
 */

import { PRESETS, presetAt } from '../../mocks/presets/index.ts';
import { MINUTE } from '../lengths.ts';
import type { PresetName, WrittenEffect } from '../schema.ts';
import {
  type EffectSpec,
  EVENTS_PATH,
  type FileWithOnlyMocks,
  isCreating,
  LIMITS,
  MCP_TOOL_METHOD,
  type RouteSpec,
  routeFrom,
  routeText,
  type Service,
  type Spec,
  VERBS,
  WEBHOOK_PATH,
} from '../spec.ts';
import type { EffectsFile } from '../system-schema.ts';
import { flowsOf } from './flow-defaults.ts';
import { groupServices } from './services.ts';

const creatingPathsOf = (routes: readonly RouteSpec[]): readonly string[] =>
  routes.filter(({ verb }) => isCreating(verb)).map(({ path }) => path);

/** A file that creates an effect at `/v1/payment_intents` gets the preset for Stripe without naming it. */
const presetImpliedBy = (routes: readonly RouteSpec[]): PresetName | undefined =>
  creatingPathsOf(routes)
    .map(presetAt)
    .find((name) => name !== undefined);

/**
 * Returns the routes that the file writes for an effect. If both the commit and the abort of the program's own effect go to a webhook,
 * they are by default *events*: their response only acknowledges them. That needs a `list`, which tells what became of them.
 */
function routesIn(written: WrittenEffect): readonly RouteSpec[] {
  const isWebhookPath = (path: string) => WEBHOOK_PATH.test(path) || EVENTS_PATH.test(path);
  const routes = VERBS.flatMap((verb) => (written[verb] === undefined ? [] : [routeFrom(verb, written[verb])]));
  const atWebhooks = routes.filter(({ verb, path }) => (verb === 'commit' || verb === 'abort') && isWebhookPath(path));
  const areEvents = written.at === undefined && written.list !== undefined && atWebhooks.length === 2;
  return routes.map((route) => (areEvents && atWebhooks.includes(route) ? { event: true, ...route } : route));
}

/** `GET /charges/:id` and `GET /charges/{charge}?expand=x` have the same shape. */
const shapeOf = (route: string): string => route.replace(/\?.*/, '').replace(/:\w+|\{\w+\}/g, ':');

/** The shapes of the routes that the file itself gives to a service. */
function shapesWrittenAt({ effects, services = {} }: FileWithOnlyMocks, service: string): readonly string[] {
  const ofEffects = Object.values(effects).flatMap((each) => (each.at === service ? routesIn(each) : []));
  const { routes, replies } = services[service] ?? {};
  return [...ofEffects.map(routeText), ...Object.keys({ ...routes, ...replies })].map(shapeOf);
}

/**
 * Completes an effect from its provider's preset. What the file writes always wins. For example, `pay: { at: stripe }` gets all routes
 * of Stripe's payments, and a file that writes one of those routes itself keeps the preset's values for the fields that it leaves out.
 */
function effectFrom(name: string, written: WrittenEffect, file: FileWithOnlyMocks): EffectSpec {
  const writtenRoutes = routesIn(written);
  const { at } = written;
  const preset = at === undefined ? undefined : (file.services?.[at]?.preset ?? presetImpliedBy(writtenRoutes));
  const paths = creatingPathsOf(writtenRoutes);
  const kind = preset && PRESETS[preset].kinds.find(({ path }) => paths.length === 0 || paths.includes(path));
  if (kind === undefined) return { ...written, name, routes: writtenRoutes };

  // If the file counts refunds as an effect of their own, the refund route is no undo of the payment.
  const otherEffects = Object.values(file.effects).filter((each) => each !== written && each.at === at);
  const pathsOfOthers = creatingPathsOf(otherEffects.flatMap((each) => routesIn(each)));
  const mainRoutes = kind.routes.filter(({ verb, path }) => verb !== 'undo' || !pathsOfOthers.includes(path));
  // An optional route is left out if the file gives a route of that shape any meaning at this provider.
  const writtenShapes = shapesWrittenAt(file, at ?? '');
  const optionalRoutes = (kind.optionalRoutes ?? []).filter(
    (each) => !writtenShapes.includes(shapeOf(routeText(each))),
  );

  const sameRouteIn = (routes: readonly RouteSpec[], route: RouteSpec) =>
    routes.find((each) => routeText(each) === routeText(route));
  const routes = [
    ...writtenRoutes.map((route) => ({ ...sameRouteIn(kind.routes, route), ...route })),
    ...[...mainRoutes, ...optionalRoutes].filter((route) => sameRouteIn(writtenRoutes, route) === undefined),
  ];
  return { ...kind.defaults, ...written, name, routes };
}

/** The server that `sandbox` starts has no address yet. This one only marks it as an upstream: the harness connects to it directly. */
const UPSTREAM_OF_SANDBOX = 'http://localhost';

/** By default, two days pass in a test, and a message is delayed for at most six minutes, which outlasts a timeout of five. */
const DEFAULT_TIME = { clock: '2d', holdMs: 6 * MINUTE } as const;

/** Later spreads override earlier ones: first come the defaults, then what the file writes, then the completed lists. */
export function specOf(asWritten: EffectsFile, { isOfHooks = false } = {}): Spec {
  const { core: file, ...parts } = groupServices(asWritten);
  const effects = Object.entries(file.effects).map(([name, written]) => effectFrom(name, written, file));
  const services = Object.entries(file.services ?? {}).map(([name, written]): Service => {
    const own = effects.filter(({ at }) => at === name);
    const routes = own.flatMap((effect) => effect.routes);
    const preset = written.preset ?? presetImpliedBy(routes);
    return {
      ...(preset === undefined ? {} : { preset, key: PRESETS[preset].key }),
      mcp: routes.some(({ method }) => method === MCP_TOOL_METHOD),
      ...(written.sandbox === undefined ? {} : { upstream: UPSTREAM_OF_SANDBOX }),
      ...written,
      ...(written.host === undefined ? {} : { host: written.host.toLowerCase() }),
      name,
      effects: own,
    };
  });
  const urls = parts.installed.flatMap(({ name, env }) => (env === undefined ? [] : [[env, `{${name}.url}`]]));
  /** The suite for hooks has a clock of its own. */
  const hasDefaultTime = !isOfHooks && file.clock === undefined;
  return {
    ...file,
    ...(hasDefaultTime && { clock: DEFAULT_TIME.clock }),
    ...flowsOf(file),
    ...(urls.length === 0 ? {} : { env: { ...Object.fromEntries(urls), ...file.env } }),
    allow: file.allow?.map((each) => (typeof each === 'object' ? each.port : each)),
    exemptPorts: (file.allow ?? []).flatMap((each) =>
      typeof each === 'object' && each.faults === false ? each.port : [],
    ),
    written: asWritten,
    source: { file: asWritten, origins: {} },
    ...parts,
    services,
    effects,
    limits: {
      ...LIMITS,
      ...(hasDefaultTime && { holdMs: DEFAULT_TIME.holdMs }),
      ...(file.limits as Partial<typeof LIMITS>),
    },
  };
}
