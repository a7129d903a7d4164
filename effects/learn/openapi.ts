/** Makes up the exchanges of a client that follows an OpenAPI 3 or Swagger 2 document: one order for each operation that matters. */

import { filledText, isObject, leavesOf, pointedAt, withField } from '../../io/values.ts';
import { type Parsed, parsed, refused } from '../../model/input.ts';
import { formOf } from '../drivers/client.ts';
import { type Exchange, type Recording, someOf } from './exchange.ts';
import { AMOUNT, numberFor, textFor } from './leaves.ts';
import {
  ABORTS,
  COMMITS,
  LOGS_IN,
  lastWord,
  MAKES,
  nounOf,
  objectOf,
  REGISTERS,
  STANDS,
  UNDOES,
  WEBHOOK,
} from './words.ts';

type Node = Readonly<Record<string, unknown>>;

interface Operation {
  readonly method: string;
  readonly path: string;
  /** The path of its server. */
  readonly base: string;
  readonly node: Node;
  readonly parameters: readonly Node[];
}

const MAX_ACTIONS = 6;
const MAX_DEPTH = 5;
const MAX_MEMBERS = 40;
/** Of one sample. Schemas that refer to each other have more paths than anybody can follow. */
const MAX_OBJECTS = 100;

const listOf = (value: unknown): readonly unknown[] => (Array.isArray(value) ? value : []);
const parentOf = (path: string): string => path.replace(/\/[^/]*\/?$/, '');
const shapeOf = (path: string): string => path.replace(/\{[^}]*\}/g, '{}').replace(/\/$/, '');
const has = (words: RegExp) => (operation: Operation) => words.test(lastWord(operation.path));

/** The servers of an operation replace those of its path, and those the document's. */
function baseOf(document: Node, ...inner: readonly Node[]): string {
  const [server] = [...inner, document].flatMap(({ servers }) => listOf(servers));
  const url = String(document.basePath ?? pointedAt(server, '/url') ?? '');
  const whole = filledText(url, (name) => pointedAt(server, `/variables/${name}/default`));
  return /^(?:[^/]*\/\/[^/]*)?(\/[^{?]*?)\/?$/.exec(whole)?.[1]?.replace(/^\/$|^\/\/.*/, '') ?? '';
}

export function openApiRecording(document: Node): Parsed<Recording> {
  const api = new Api(document);
  const writes = api.operations.filter(({ method, path }) => method !== 'GET' && !WEBHOOK.test(path));
  const open = writes.filter((each) => !api.logsIn(each));
  if (open.length === 0)
    return refused(
      '/paths',
      'It has no operation that writes.',
      'If its paths are in other files, bundle them into one.',
    );
  const telling = [MAKES, COMMITS, UNDOES, ABORTS, /^orders?$/].flatMap((words) => open.filter(has(words)));
  const posts = [...new Set(telling)].filter(({ method }) => method === 'POST');
  const deletes = open.filter(
    ({ method, path }) => method === 'DELETE' && posts.some((each) => each.path === parentOf(path)),
  );
  const chosen = (posts.length > 0 ? [...posts, ...deletes] : open).slice(0, MAX_ACTIONS);
  api.logIn();
  for (const operation of chosen) api.order(operation);
  const left = writes.filter((each) => !api.sent.has(each)).map(({ method, path }) => `${method} ${path}`);
  return parsed({
    exchanges: api.exchanges,
    hooks: api.operations.filter(({ path }) => WEBHOOK.test(path)).map(({ base, path }) => `${base}${path}`),
    notes: [
      "the values and the order of the requests are made up from the document's examples and schemas",
      ...(left.length === 0 ? [] : [`left out (${left.length}): ${someOf(left)}`]),
      ...(api.unresolved.length === 0 ? [] : [`these references were not followed: ${someOf(api.unresolved)}`]),
    ],
  });
}

class Api {
  readonly operations: readonly Operation[];
  readonly exchanges: Exchange[] = [];
  readonly sent = new Set<Operation>();
  readonly unresolved: string[] = [];
  private readonly document: Node;
  /** The ids of the present order, by the operation that has made each. */
  private readonly ids = new Map<Operation, string>();
  private readonly pathValues = new Map<string, string>();
  /** The last amount of the present order. */
  private amount: unknown = Infinity;
  /** The schemas of the objects in the present sample. */
  private readonly expanded: Node[] = [];
  private orderBegins = 0;
  private token = 'made-up-token';

  constructor(document: Node) {
    this.document = document;
    this.operations = Object.entries(this.node(document.paths)).flatMap(([path, written]) => {
      const item = path.startsWith('/') ? this.node(written) : {};
      return ['post', 'put', 'patch', 'delete', 'get']
        .filter((method) => isObject(item[method]))
        .map((method) => {
          const node = this.node(item[method]);
          const all = [item, node].flatMap((each) => listOf(each.parameters)).map((each) => this.node(each));
          const parameters = [...new Map(all.map((each) => [`${each.in} ${each.name}`, each])).values()];
          return { method: method.toUpperCase(), path, base: baseOf(document, node, item), node, parameters };
        });
    });
  }

  /** `/auth` may also authorize a card, and `/sessions` begin a checkout. */
  logsIn(operation: Operation): boolean {
    if (!has(LOGS_IN)(operation)) return false;
    const fields = leavesOf(this.sample(this.bodyOf(operation)[1], '', true))
      .map(([name]) => name)
      .join();
    return /passw|secret/i.test(fields) || !(AMOUNT.test(fields) || /card|iban|\bpan\b/i.test(fields));
  }

  logIn(): void {
    const posts = this.operations.filter(({ method, path }) => method === 'POST' && !path.includes('{'));
    const login = posts.filter((each) => !MAKES.test(each.path)).find((each) => this.logsIn(each));
    if (login === undefined) return;
    for (const operation of [posts.find(has(REGISTERS)), login]) if (operation !== undefined) this.send(operation);
  }

  /** What an operation undoes or commits is made first, by an operation on the same thing. Then that thing is read. */
  order(operation: Operation): void {
    this.ids.clear();
    this.amount = Infinity;
    this.orderBegins = this.exchanges.length;
    const isLater = has(UNDOES)(operation) || has(COMMITS)(operation);
    const thingOf = ({ path }: Operation) =>
      (path.endsWith('}') ? this.makerAt(parentOf(path))?.path : undefined) ?? parentOf(path);
    const siblings = this.operations.filter(
      (each) => each !== operation && each.method === 'POST' && thingOf(each) === thingOf(operation),
    );
    const maker =
      isLater && operation.path.includes('{') ? (siblings.find(has(MAKES)) ?? siblings.find(has(COMMITS))) : undefined;
    for (const each of maker === undefined ? [operation] : [maker, operation]) this.send(each);
    if (has(UNDOES)(operation) || has(ABORTS)(operation)) return;
    const read = this.at('GET', `${operation.path}/{}`) ?? this.at('GET', parentOf(operation.path));
    if (read?.path.includes('{') === true) this.send(read);
  }

  private at(method: string, path: string): Operation | undefined {
    return this.operations.find((each) => each.method === method && shapeOf(each.path) === shapeOf(path));
  }

  /** What makes the things of a collection. If the path is a verb, as `/capture_intent` is, that is one beside it. */
  private makerAt(path: string): Operation | undefined {
    const isLater = (word: string) => [COMMITS, UNDOES, ABORTS].some((words) => words.test(word));
    const beside = this.operations.filter(
      (each) => each.method === 'POST' && parentOf(each.path) === parentOf(path) && !isLater(lastWord(each.path)),
    );
    const noun = objectOf(lastWord(path)).toLowerCase();
    const makers = beside
      .filter(has(/^(create|new)/i))
      .filter((each) => !REGISTERS.test(objectOf(lastWord(each.path))));
    const guess = makers.find((each) => each.path.toLowerCase().includes(noun)) ?? beside.find(has(MAKES)) ?? makers[0];
    return this.at('POST', path) ?? (isLater(lastWord(path)) ? guess : undefined);
  }

  /** The id of the order's thing in a collection. A new thing gets its first item, as a cart does. */
  private idIn(path: string): string | undefined {
    const maker = this.makerAt(path);
    if (maker === undefined || this.ids.has(maker)) return maker && this.ids.get(maker);
    const id = this.send(maker);
    const fill = ['items', 'line-items', 'lines'].map((word) => this.at('POST', `${path}/{}/${word}`)).find(Boolean);
    if (fill !== undefined && !this.ids.has(fill)) this.send(fill);
    return id;
  }

  /** Returns the id of what it makes. */
  private send(operation: Operation): string {
    const { method, base, path, node, parameters } = operation;
    const id = `made-up-${this.exchanges.length}-${this.ids.size}`;
    this.ids.set(operation, id);
    this.sent.add(operation);
    const exampleOf = (parameter: Node) => String(this.sample(parameter, String(parameter.name), true));
    const given = (place: string) =>
      parameters
        .filter((each) => each.in === place && (each.required === true || /idempoten/i.test(String(each.name))))
        .map((each): [string, string] => [
          place === 'header' ? String(each.name).toLowerCase() : String(each.name),
          exampleOf(each),
        ]);
    const filledPath = path.replace(/\{([^}]*)\}/g, (_, name: string, at: number) => {
      const parameter = parameters.find((each) => each.name === name) ?? { name };
      return this.idIn(path.slice(0, at)) ?? this.pathValueOf(name, path.slice(0, at), exampleOf(parameter));
    });
    const [type, media] = this.bodyOf(operation);
    const fields = given('formData');
    const json =
      fields.length > 0
        ? Object.fromEntries(fields)
        : media && this.bounded(this.linked(this.sample(media, '', true), operation), operation);
    const isForm = fields.length > 0 || /form/.test(type);
    const body = json === undefined ? '' : isForm ? String(formOf(json)) : JSON.stringify(json);
    const sentIn = (place: string) => [
      ...given(place),
      ...(this.logsIn(operation) ? [] : this.credentialsOf(node, place)),
    ];
    const headers = {
      ...Object.fromEntries(sentIn('header')),
      'content-type': isForm ? 'application/x-www-form-urlencoded' : 'application/json',
    };
    const url = `${base}${filledPath}?${new URLSearchParams(Object.fromEntries(sentIn('query')))}`.replace(/\?$/, '');
    this.exchanges.push({
      request: { method, url, headers, body: Buffer.from(body) },
      answer: this.answerOf(operation, id),
      isFirst: this.exchanges.length === this.orderBegins,
    });
    return id;
  }

  /**
   * A parameter keeps the example that it was first sent with, since what is made under one merchant is not found under another. It is known by the path
   * before it, and by its name unless that is as plain as `id`.
   */
  private pathValueOf(name: string, pathBefore: string, example: string): string {
    const keys = [shapeOf(pathBefore), ...(/^(id|uuid|code|name|key|slug|number)$/i.test(name) ? [] : [name])];
    const value = keys.flatMap((key) => this.pathValues.get(key) ?? [])[0] ?? encodeURIComponent(example);
    for (const key of keys) this.pathValues.set(key, value);
    return value;
  }

  /** The examples of two operations know nothing of each other, but a capture or a refund is for no more than was paid. */
  private bounded(json: unknown, operation: Operation): unknown {
    const [name, value] =
      leavesOf(json).find(
        ([each, is]) => AMOUNT.test(each) && !/\b\d+\b/.test(each) && is !== true && Number(is) > 0,
      ) ?? [];
    if (name === undefined) return json;
    if ([UNDOES, COMMITS, ABORTS].some((words) => has(words)(operation)) && Number(value) > Number(this.amount))
      return withField(json, name.split('.'), typeof value === 'string' ? String(this.amount) : Number(this.amount));
    this.amount = value;
    return json;
  }

  private bodyOf({ node, parameters }: Operation): readonly [type: string, media: Node | undefined] {
    return this.mediaOf(node.requestBody ?? parameters.find((each) => each.in === 'body'));
  }

  /** A member such as `cartId` names a thing that another operation makes. */
  private linked(json: unknown, operation: Operation): unknown {
    if (!isObject(json) || Array.isArray(json)) return json;
    const makerOf = (name: string) =>
      this.operations.find(
        (each) =>
          each !== operation &&
          each.method === 'POST' &&
          !each.path.includes('{') &&
          nounOf(lastWord(each.path)) === nounOf(name),
      );
    return Object.fromEntries(
      Object.entries(json).map(([name, value]) => {
        const maker = isObject(value) ? undefined : makerOf(name);
        return [name, (maker && this.idIn(maker.path)) ?? value];
      }),
    );
  }

  private answerOf(operation: Operation, id: string): Exchange['answer'] {
    const responses = this.node(operation.node.responses);
    const code = Object.keys(responses).find((each) => each.startsWith('2')) ?? 'default';
    const [, media] = this.mediaOf(responses[code]);
    const sample = this.sample(media?.schema, '', false) ?? this.sample(media, '', false);
    const below = this.operations
      .find(({ path }) => path.startsWith(`${operation.path}/{`))
      ?.path.slice(operation.path.length);
    const parameter = /\w+/.exec(below ?? '')?.[0].toLowerCase();
    const names = leavesOf(sample)
      .map(([name]) => name)
      .sort((a, b) => a.split('.').length - b.split('.').length);
    const isLogin = this.logsIn(operation);
    if (isLogin && code === '204') return { status: 204, json: undefined, text: '' };
    const wanted = isLogin ? [/access/i, /token|jwt/i] : [/^id$/, /^[^.]*(id|reference)$/i, /\.id$/];
    const name =
      names.find((each) => parameter?.endsWith(each.toLowerCase())) ??
      wanted.flatMap((pattern) => names.filter((each) => pattern.test(each)))[0] ??
      (isLogin ? 'token' : 'id');
    if (isLogin) this.token = id;
    const json = operation.method === 'GET' ? sample : withField({}, name.split('.'), id);
    return { status: Number(code) || 200, json, text: JSON.stringify(json) ?? '' };
  }

  private credentialsOf(
    { security = this.document.security }: Node,
    wanted: string,
  ): readonly (readonly [string, string])[] {
    const schemes = this.node(
      this.document.securityDefinitions ?? pointedAt(this.document, '/components/securitySchemes'),
    );
    return Object.keys(this.node(listOf(security)[0])).flatMap((each) => {
      const { type, scheme, name, in: place } = this.node(schemes[each]);
      if (wanted !== (type === 'apiKey' ? place : 'header')) return [];
      if (type === 'apiKey')
        return [[place === 'header' ? String(name).toLowerCase() : String(name), this.token] as const];
      return [
        ['authorization', /^basic$/i.test(String(scheme ?? type)) ? 'Basic made-up-login' : `Bearer ${this.token}`],
      ];
    });
  }

  /** The content type of a body or a response, and the node with its schema and examples. */
  private mediaOf(written: unknown): readonly [type: string, media: Node | undefined] {
    const node = this.node(written);
    const content = this.node(node.content);
    const type = Object.keys(content).find((each) => each.includes('json')) ?? Object.keys(content)[0];
    return type === undefined ? ['', node.schema === undefined ? undefined : node] : [type, this.node(content[type])];
  }

  /** A value for a schema, a parameter or a media type. A request has only the members that it must have, if it names any. */
  private sample(written: unknown, name: string, isRequest: boolean, above: readonly Node[] = []): unknown {
    const node = this.node(written);
    if (above.length === 0) this.expanded.length = 0;
    if (
      written === undefined ||
      above.includes(node) ||
      above.filter((each) => each.properties).length > (isRequest ? MAX_DEPTH : 1)
    )
      return undefined;
    const inner = (each: unknown, member = name) => this.sample(each, member, isRequest, [...above, node]);
    const [first] = Object.values(isObject(node.examples) ? node.examples : {});
    const example = node.example ?? (Array.isArray(node.examples) ? first : this.node(first).value);
    const words = listOf(node.enum);
    const stated =
      words.find((word) => !isRequest && STANDS.test(String(word))) ??
      example ??
      node.const ??
      node.default ??
      words[0];
    if (stated !== undefined) return JSON.parse(JSON.stringify(stated));
    const type = [node.type].flat().find((each) => each !== 'null');
    const required = listOf(node.required);
    if (node.properties !== undefined || node.allOf !== undefined) {
      if (this.expanded.push(node) > MAX_OBJECTS) return undefined;
      /** Further down, a kind of object that the sample has already is left out where it may be. */
      const isSpare = (member: string, each: unknown) =>
        above.some(({ properties }) => properties) &&
        !required.includes(member) &&
        this.expanded.includes(this.node(each));
      const members = Object.entries(this.node(node.properties))
        .filter(
          ([member, each]) =>
            !isRequest || (this.node(each).readOnly !== true && (required.length === 0 || required.includes(member))),
        )
        .slice(0, isRequest ? MAX_MEMBERS : undefined)
        .map(([member, each]) => [member, isSpare(member, each) ? undefined : inner(each, member)]);
      const parts = listOf(node.allOf).map((each) => inner(each));
      return parts.find((each) => !isObject(each)) ?? Object.assign({}, ...parts, Object.fromEntries(members));
    }
    const choice = node.schema ?? listOf(node.oneOf ?? node.anyOf)[0];
    if (choice !== undefined) return inner(choice);
    if (type === 'array') {
      const item = inner(node.items);
      return item === undefined && above.filter(({ properties }) => properties).length > 1
        ? undefined
        : [item].filter((each) => each !== undefined);
    }
    if (type === 'integer' || type === 'number') return numberFor(node, name);
    if (type === 'object' || type === 'boolean') return type === 'object' ? {} : false;
    if (node.format === 'uuid') return `00000000-0000-4000-8000-${String(this.exchanges.length).padStart(12, '0')}`;
    return textFor(node, name);
  }

  /** Follows local references. Whatever is no object counts as an empty one. */
  private node(written: unknown, hops = 0): Node {
    if (!isObject(written)) return {};
    const { $ref } = written;
    if (typeof $ref !== 'string') return written;
    const target = $ref.startsWith('#')
      ? pointedAt(this.document, $ref.slice(1).replace(/%7B/gi, '{').replace(/%7D/gi, '}'))
      : undefined;
    if (target === undefined) this.unresolved.push($ref.replace(/^.*@|\?[^#]*/g, ''));
    return hops < MAX_DEPTH ? this.node(target, hops + 1) : {};
  }
}
