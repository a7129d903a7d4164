/** Guesses the effects of a program from its requests, by the words and ids in their routes. */
import type { EffectsFile, WrittenEffect, WrittenService } from '../file/schema.ts';
import { routeText, TOOL, type Verb } from '../file/spec.ts';
import { leavesOf } from '../file/values.ts';
import { PRESETS, presetAt } from '../presets/index.ts';
import { toolRequest } from '../provider/mcp.ts';
import { httpRequest, type RawRequest, type Request } from '../provider/request.ts';

export interface Seen {
  readonly service: string;
  readonly raw: RawRequest;
  /** The `{order}` of its run. */
  readonly order: string;
}

type Guessed = Required<Pick<EffectsFile, 'services' | 'effects' | 'guessed'>>;

const COMMITS = /capture|commit|confirm|settle/i;
const ABORTS = /cancel|void|abort|release/i;
const UNDOES = /refund|revers|revoke|undo|delete|remove|unbook|restock/i;
const READS = /^(get|list|read|find|search|lookup|check)|token$|login$|search$|completions$/i;

/** A segment with a digit is taken for an id, unless it is a version. */
function templateOf({ method, path }: Request, order: string): string {
  const segment = (text: string) =>
    text.includes(order) ? ':order' : /\d/.test(text) && !/^(v\d+|oauth2)$/.test(text) ? ':id' : text;
  return method === TOOL ? path : path.split('/').map(segment).join('/');
}

const lastWord = (path: string): string => path.split('/').findLast((word) => /^[A-Za-z]/.test(word)) ?? 'effect';

export function guessFrom(given: Readonly<Record<string, WrittenService>>, seen: readonly Seen[]): Guessed {
  const draft = new Draft(given);
  for (const each of seen) draft.add(each);
  return draft.finished();
}

interface Sketch {
  readonly name: string;
  readonly at: string;
  readonly path: string;
  readonly same: string | undefined;
  readonly routes: Partial<Record<Verb, string>>;
}

class Draft {
  private readonly services: Record<string, WrittenService>;
  private readonly sketches: Sketch[] = [];
  private readonly known = new Set<string>();
  private readonly guessed: string[] = [];

  constructor(services: Readonly<Record<string, WrittenService>>) {
    this.services = structuredClone(services);
  }

  add({ service: at, raw, order }: Seen): void {
    const service = this.services[at];
    const plain = httpRequest(raw);
    if (service === undefined) return;
    if (plain.fields.jsonrpc !== undefined && plain.fields.method === 'initialize') service.mcp = true;
    const request = service.mcp === true ? toolRequest(raw) : plain;
    if (request === undefined) return;
    const path = templateOf(request, order);
    const route = routeText({ method: request.method, path });
    if (this.known.has(`${at} ${route}`)) return;
    this.known.add(`${at} ${route}`);
    this.addKey(at, service, request);
    const own = this.sketches.filter((sketch) => sketch.at === at);
    if (service.preset !== undefined && PRESETS[service.preset].kinds.some((kind) => path.startsWith(kind.path)))
      return;
    const word = lastWord(path);
    const parent = own.findLast((sketch) => path === sketch.path || path.startsWith(`${sketch.path}/`));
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
    else this.begin(at, word, path, route, request, order);
  }

  finished(): Guessed {
    const effects = this.sketches.map((sketch) => [sketch.name, this.effectOf(sketch)] as const);
    for (const [name, { key, preset }] of Object.entries(this.services))
      if (key === undefined && preset === undefined)
        this.guessed.push(`${name} does not deduplicate: no request had a key`);
    return { services: this.services, effects: Object.fromEntries(effects), guessed: this.guessed };
  }

  private addKey(at: string, service: WrittenService, { raw, fields, method }: Request): void {
    const isKey = (name: string) => /idempoten/i.test(name);
    const header = Object.keys(raw.headers).find(isKey);
    const field = leavesOf(fields).find(([name]) => isKey(name))?.[0];
    const key =
      header === undefined ? field && `${method === TOOL ? 'argument' : 'body'}:${field}` : `header:${header}`;
    if (key === undefined || service.key !== undefined) return;
    service.key = key;
    this.guessed.push(
      `${at} deduplicates by ${key}: the program sends that; remove "key" if the real service ignores it`,
    );
  }

  private begin(at: string, word: string, path: string, route: string, { fields }: Request, order: string): void {
    const preset = presetAt(path);
    const base = preset !== undefined ? PRESETS[preset].kinds[0].name : word.replace(/[^\w-]/g, '_').slice(0, 30);
    const name = this.sketches.some((sketch) => sketch.name === base) ? `${base}-${this.sketches.length + 1}` : base;
    const leaves = leavesOf(fields).filter(([field]) => !/idempoten/i.test(field));
    const found =
      leaves.find(([, value]) => value === order) ?? leaves.find(([field]) => /order|reference/i.test(field));
    const same = found?.[0] ?? (path.includes(':order') ? 'order' : undefined);
    const service = this.services[at];
    if (preset !== undefined && service !== undefined) service.preset = preset;
    this.sketches.push({ name, at, path, same, routes: preset === undefined ? { do: route } : {} });
  }

  /** With a commit the first request is a hold. Without one there is nothing to abort, only to undo. */
  private effectOf({ name, at, same, routes: { do: first, commit, abort, undo, ...reads } }: Sketch): WrittenEffect {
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
      route.startsWith(`${TOOL} `) ? { tool: route.slice(TOOL.length + 1) } : route,
    ]);
    return { at, ...(same === undefined ? {} : { same }), ...Object.fromEntries(written) };
  }
}
