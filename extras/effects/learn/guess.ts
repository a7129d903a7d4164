/**
 * Guesses the `services` and `effects` of a draft from the requests that the program has sent to its providers, by the words and ids in their routes. For
 * example, `POST /holds` and `POST /holds/7/capture` become one effect with a `prepare` and a `commit`. `learner.ts` calls it after each run. A *preset* is the
 * built-in mock of a known provider, such as Stripe. An effect's `same` names the field that says which order a request is for. Each guess gets a line under
 * `guessed`.
 *
 * A preset's `kinds` are its kinds of resource, and a payment provider's first kind is the payment. A service with
 * `upstream` is a real test server, and `has` lists the faults that only some providers have.
 */

import { PAYMENT_PRESETS } from '../../../conformance/harness/effects-file/provider-schema.ts';
import type { PresetName, WrittenEffect, WrittenService } from '../../../conformance/harness/effects-file/schema.ts';
import { MCP_TOOL_METHOD, routeFrom, routeText, type Verb } from '../../../conformance/harness/effects-file/spec.ts';
import { toolRequest } from '../../../conformance/harness/mocks/mcp.ts';
import { PRESETS, presetAt } from '../../../conformance/harness/mocks/presets/index.ts';
import {
  httpRequest,
  type MockRequest,
  pathParametersOf,
  type RawRequest,
} from '../../../conformance/harness/mocks/request.ts';
import type { ProviderFault } from '../../../conformance/harness/search/faults.ts';
import { leavesOf } from '../../../conformance/io/values.ts';
import { ABORTS, COMMITS, freeName, lastWord, PAYS, READS, UNDOES } from './words.ts';

export interface SeenRequest {
  readonly service: string;
  readonly raw: RawRequest;
  /** The `{order}` of its run. */
  readonly order: string;
}

export interface GuessedProviders {
  services: Record<string, WrittenService>;
  effects: Record<string, WrittenEffect>;
  guessed: string[];
}

/** Returns the path with placeholders. A segment with a digit is taken for an id, unless it is a version. */
function templateOf({ method, path }: MockRequest, order: string): string {
  const segment = (text: string) =>
    text.includes(order) ? ':order' : /\d/.test(text) && !/^(v\d+|oauth2)$/.test(text) ? ':id' : text;
  return method === MCP_TOOL_METHOD ? path : path.split('/').map(segment).join('/');
}

/** Finds the preset that has this route for a payment. Others may have the same route, so the service must also have the preset's name. */
function presetFor(at: string, request: MockRequest): PresetName | undefined {
  const fits = (name: PresetName) => {
    const {
      kinds: [{ routes, optionalRoutes = [] }],
      replies = {},
    } = PRESETS[name];
    const fixed = Object.keys(replies).map((call) => routeFrom('read', call));
    return [...routes, ...optionalRoutes, ...fixed].some((route) => pathParametersOf(route, request) !== undefined);
  };
  return presetAt(request.path) ?? PAYMENT_PRESETS.find((name) => at.includes(name) && fits(name));
}

/** A server needs no `same`, since the request that causes a call says which order it is for. It needs amounts, for partial refunds. */
export function guessFrom(
  given: Readonly<Record<string, WrittenService>>,
  seen: readonly SeenRequest[],
  isServer: boolean,
): GuessedProviders {
  const draft = new Draft(given, isServer);
  for (const each of seen) draft.add(each);
  return draft.finished();
}

/** An effect as far as it is known. `at` is its service, and `path` that of the request which begins it. */
interface PartialEffect {
  readonly name: string;
  readonly at: string;
  readonly path: string;
  readonly same: string | undefined;
  readonly amount: string | undefined;
  readonly isMoney: boolean;
  readonly routes: Partial<Record<Verb, string>>;
}

class Draft {
  private readonly services: Record<string, WrittenService>;
  private readonly partialEffects: PartialEffect[] = [];
  private readonly known = new Set<string>();
  private readonly guessed: string[] = [];
  private readonly isServer: boolean;
  /** The services at which the program has confirmed a payment itself. */
  private readonly confirming = new Set<string>();
  /** The services with a preset at which it has captured or released a payment. */
  private readonly capturing = new Set<string>();

  constructor(services: Readonly<Record<string, WrittenService>>, isServer: boolean) {
    this.isServer = isServer;
    this.services = structuredClone(services);
  }

  add({ service: at, raw, order }: SeenRequest): void {
    const service = this.services[at];
    const plain = httpRequest(raw);
    if (service === undefined) return;
    if (plain.fields.jsonrpc !== undefined && plain.fields.method === 'initialize') service.mcp = true;
    const request = service.mcp === true ? toolRequest(raw) : plain;
    if (request === undefined) return;
    const path = templateOf(request, order);
    const route = routeText({ method: request.method, path });
    if (/^true$/i.test(String(request.fields.confirm)) || /\/(confirm|charges|sessions)$/.test(path))
      this.confirming.add(at);
    if (this.known.has(`${at} ${route}`)) return;
    this.known.add(`${at} ${route}`);
    this.addKey(service, request);
    const own = this.partialEffects.filter((partial) => partial.at === at);
    const preset = presetFor(service.preset ?? at, request);
    const ends = preset && PRESETS[preset].kinds[0].routes.filter(({ verb }) => verb === 'commit' || verb === 'abort');
    if (ends?.some((each) => pathParametersOf(each, request) !== undefined)) this.capturing.add(at);
    if (
      service.preset !== undefined &&
      (preset !== undefined || PRESETS[service.preset].kinds.some((kind) => path.startsWith(kind.path)))
    )
      return;
    if (preset !== undefined) {
      this.begin(at, path, request, order, preset);
      return;
    }
    const word = lastWord(path);
    const parent = own.findLast((partial) => path === partial.path || path.startsWith(`${partial.path}/`));
    if (request.method === 'GET' || request.method === 'HEAD' || READS.test(word)) {
      const verb = path.includes(':id') ? 'read' : 'list';
      if (parent !== undefined && parent.routes[verb] === undefined) parent.routes[verb] = route;
      else {
        service.routes = { ...service.routes, [route]: {} };
        this.guessed.push(`${route} at ${at} has no effect; write its answer in place of {}`);
      }
      return;
    }
    const target = parent ?? own.at(-1);
    const verb = COMMITS.test(word)
      ? 'commit'
      : ABORTS.test(word)
        ? 'abort'
        : UNDOES.test(word) || request.method === 'DELETE'
          ? 'undo'
          : undefined;
    if (target !== undefined && verb !== undefined && target.routes[verb] === undefined) target.routes[verb] = route;
    else this.begin(at, path, request, order, undefined);
  }

  finished(): GuessedProviders {
    const effects = this.partialEffects.map((partial) => [partial.name, this.effectOf(partial)] as const);
    for (const [name, service] of Object.entries(this.services)) {
      if (service.preset !== undefined) delete service.key;
      else if (service.key === undefined) this.guessed.push(`${name} does not deduplicate: no request had a key`);
      else
        this.guessed.push(
          `${name} deduplicates by ${service.key}: the program sends that; remove "key" if the real service ignores it`,
        );
      const has = this.faultsOf(name, service);
      if (has.length === 0) continue;
      service.has = has;
      this.guessed.push(`${name} has the faults ${has.join(', ')}; remove from "has" what the real service never does`);
    }
    return { services: this.services, effects: Object.fromEntries(effects), guessed: this.guessed };
  }

  /** Returns the faults for the service's `has`: those that are tried only where a file asks, and that a service with such effects may have. */
  private faultsOf(at: string, { key, preset, upstream }: WrittenService): ProviderFault[] {
    const own = upstream === undefined ? this.partialEffects.filter((partial) => partial.at === at) : [];
    const isPreset = preset !== undefined && own.length > 0;
    const payments = own.filter(({ isMoney }) => isMoney);
    const faults: readonly (readonly [ProviderFault, boolean])[] = [
      ...(['pending', 'pending-fails', 'needs-action'] as const).map((fault) => [fault, payments.length > 0] as const),
      [
        'refund-fails',
        isPreset ||
          payments.some(({ routes }) => (routes.undo ?? (routes.commit ? undefined : routes.abort)) !== undefined),
      ],
      ['hold-expired', isPreset || own.some(({ routes }) => routes.commit !== undefined)],
      ['key-forgotten', isPreset || (key !== undefined && own.length > 0)],
    ];
    return faults.flatMap(([fault, isSo]) => (isSo ? fault : []));
  }

  private addKey(service: WrittenService, { raw, fields, method }: MockRequest): void {
    const isKey = (name: string) => /idempoten/i.test(name);
    const header = Object.keys(raw.headers).find(isKey);
    const field = leavesOf(fields).find(([name]) => isKey(name))?.[0];
    const key =
      header === undefined
        ? field && `${method === MCP_TOOL_METHOD ? 'argument' : 'body'}:${field}`
        : `header:${header}`;
    if (key !== undefined) service.key ??= key;
  }

  private begin(
    at: string,
    path: string,
    { method, fields }: MockRequest,
    order: string,
    preset: PresetName | undefined,
  ): void {
    const word = preset === undefined ? lastWord(path) : PRESETS[preset].kinds[0].name;
    const name = freeName(
      word,
      this.partialEffects.map((partial) => partial.name),
    );
    const leaves = leavesOf(fields).filter(([field]) => !/idempoten/i.test(field));
    const found =
      leaves.find(([, value]) => value === order) ?? leaves.find(([field]) => /order|reference/i.test(field));
    const same = found?.[0] ?? (path.includes(':order') ? 'order' : undefined);
    const service = this.services[at];
    if (preset !== undefined && service !== undefined) service.preset = preset;
    const amount = leaves.find(([field]) => /(^|\.)(amount|cents)$/i.test(field))?.[0];
    this.partialEffects.push({
      name,
      at,
      path,
      same: this.isServer ? undefined : same,
      amount: this.isServer && preset === undefined ? amount : undefined,
      isMoney: PAYS.test(word) || amount !== undefined,
      routes: preset === undefined ? { do: routeText({ method, path }) } : {},
    });
  }

  /** With a commit the first request is a hold. Without one there is nothing to abort, only to undo. */
  private effectOf({
    name,
    at,
    path,
    same,
    amount,
    routes: { do: first, commit, abort, undo, ...reads },
  }: PartialEffect): WrittenEffect {
    const all =
      commit === undefined
        ? { do: first, undo: undo ?? abort, ...reads }
        : { prepare: first, commit, abort, undo, ...reads };
    const routes = Object.entries(all).flatMap(([verb, route]) =>
      route === undefined ? [] : [[verb, route] as const],
    );
    if (routes.length > 0)
      this.guessed.push(`${name}: ${routes.map(([verb, route]) => `${route} is its ${verb}`).join(', ')}`);
    if (same !== undefined) this.guessed.push(`${name}: the field ${same} says which order it is for`);
    const written = routes.map(([verb, route]) => [
      verb,
      route.startsWith(`${MCP_TOOL_METHOD} `) ? { tool: route.slice(MCP_TOOL_METHOD.length + 1) } : route,
    ]);
    const customer = this.isServer && presetAt(path) !== undefined && !this.confirming.has(at);
    if (customer) this.guessed.push(`${name}: the customer confirms it in the browser`);
    /** A preset that begins with a `do` captures at once, unless the account is set otherwise. */
    const { preset } = this.services[at] ?? {};
    const [usual] = preset === undefined || first !== undefined ? [] : PRESETS[preset].kinds[0].routes;
    const prepare = usual?.verb === 'do' && this.capturing.has(at) ? routeText(usual) : undefined;
    if (prepare) this.guessed.push(`${name}: the account captures manually, since the program captures or cancels`);
    return {
      at,
      ...(prepare && { prepare }),
      ...(same && { same }),
      ...(amount && { amount }),
      ...(customer && { customer }),
      ...Object.fromEntries(written),
    };
  }
}
