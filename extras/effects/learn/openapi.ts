/** Makes up the exchanges of a client that follows an OpenAPI 3 or Swagger 2 document: one order for each operation that matters. */

import { filledText, isObject, leavesOf, pointedAt, withField } from '../../../conformance/io/values.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { formOf } from '../drivers/client.ts';
import { oneForEachAction } from './body-actions.ts';
import { chosenOperations } from './chosen-operations.ts';
import { type Exchange, type Recording, someOf } from './exchange.ts';
import { fieldNamed, fieldOfNewId, type IdFields, idFieldsIn, namesOneKindOfId } from './id-fields.ts';
import { AMOUNT } from './leaves.ts';
import {
  actionOf,
  has,
  isLater,
  type Node,
  type Operation,
  parametersInPath,
  parentOf,
  shapeOf,
  stepsBefore,
} from './operations.ts';
import { listOf, Schemas } from './schemas.ts';
import {
  ABORTS,
  COMMITS,
  HOLDS,
  LOGS_IN,
  lastWord,
  MAKES,
  nounOf,
  objectOf,
  REGISTERS,
  UNDOES,
  WEBHOOK,
} from './words.ts';

/** A request names what an earlier one has made, outside its path. */
interface Link extends IdFields {
  readonly earlier: Operation;
  readonly later: Operation;
}

/** An operation that makes an id, and the field of its response that has the id. */
interface IdSource {
  readonly maker: Operation;
  readonly field: string;
}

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
  const open = writes.filter((each) => !api.logsIn(each) && !api.grantsAccess(each));
  if (open.length === 0)
    return refused(
      '/paths',
      'It has no operation that writes.',
      'If its paths are in other files, bundle them into one.',
    );
  const chosen = chosenOperations(open, (later) => api.makerOfSubject(later));
  api.logIn();
  for (const operation of chosen) api.order(operation);
  const left = writes
    .filter((each) => !api.sent.has(each))
    .map(({ method, path, choice }) => `${method} ${path}${choice === undefined ? '' : ` (${choice.value})`}`);
  return parsed({
    exchanges: api.exchanges,
    hooks: api.operations.filter(({ path }) => WEBHOOK.test(path)).map(({ base, path }) => `${base}${path}`),
    notes: [
      "the values and the order of the requests are made up from the document's examples and schemas",
      ...(left.length === 0 ? [] : [`left out (${left.length}): ${someOf(left)}`]),
      ...(api.schemas.unresolved.length === 0
        ? []
        : [`these references were not followed: ${someOf(api.schemas.unresolved)}`]),
    ],
  });
}

class Api {
  readonly operations: readonly Operation[];
  readonly exchanges: Exchange[] = [];
  readonly sent = new Set<Operation>();
  readonly schemas: Schemas;
  private readonly document: Node;
  /** The ids of the present order, by the operation that has made each. */
  private readonly ids = new Map<Operation, string>();
  private readonly pathValues = new Map<string, string>();
  /** The made-up responses of the present order. */
  private readonly responses = new Map<Operation, unknown>();
  private readonly sources = new Map<string, IdSource | undefined>();
  private readonly responseFields = new Map<Operation, ReturnType<typeof leavesOf>>();
  private idNames: readonly string[] | undefined;
  private links: readonly Link[] = [];
  private isLoggingIn = false;
  /** The last amount of the present order. */
  private amount: unknown = Infinity;
  private orderBegins = 0;
  private token = 'made-up-token';

  constructor(document: Node) {
    this.document = document;
    this.schemas = new Schemas(document, () => this.exchanges.length);
    this.operations = Object.entries(this.schemas.node(document.paths)).flatMap(([path, written]) => {
      const item = path.startsWith('/') ? this.schemas.node(written) : {};
      return ['post', 'put', 'patch', 'delete', 'get']
        .filter((method) => isObject(item[method]))
        .flatMap((method) => {
          const node = this.schemas.node(item[method]);
          const all = [item, node].flatMap((each) => listOf(each.parameters)).map((each) => this.schemas.node(each));
          const parameters = [...new Map(all.map((each) => [`${each.in} ${each.name}`, each])).values()];
          const operation = {
            method: method.toUpperCase(),
            path,
            base: baseOf(document, node, item),
            node,
            parameters,
          };
          return oneForEachAction(operation, this.bodyOf(operation)[1], this.schemas);
        });
    });
  }

  /** `/auth` may also authorize a card, and `/sessions` begin a checkout. */
  logsIn(operation: Operation): boolean {
    if (!has(LOGS_IN)(operation)) return false;
    const fields = this.fieldsOf(operation)
      .map(([name]) => name)
      .join();
    return /passw|secret/i.test(fields) || !(AMOUNT.test(fields) || /card|iban|\bpan\b/i.test(fields));
  }

  /** The `/authorize` of OAuth holds nothing. */
  grantsAccess(operation: Operation): boolean {
    if (!has(HOLDS)(operation)) return false;
    const names = [operation.path, ...this.fieldsOf(operation).map(([name]) => name)].join();
    return /oauth|oidc|openid|(response|grant).?type|redirect.?uri|\bscope\b/i.test(names);
  }

  /** Those of its body, its form and its query, with their examples. */
  private fieldsOf(operation: Operation): ReturnType<typeof leavesOf> {
    const named = operation.parameters.filter((each) => each.in === 'query' || each.in === 'formData');
    const examples = named.map(
      (each) => [String(each.name), this.schemas.sample(each, String(each.name), true)] as const,
    );
    return [...leavesOf(this.schemas.sample(this.bodyOf(operation)[1], '', true)), ...examples];
  }

  logIn(): void {
    const posts = this.operations.filter(({ method, path }) => method === 'POST' && !path.includes('{'));
    const login = posts.filter((each) => !MAKES.test(each.path)).find((each) => this.logsIn(each));
    if (login === undefined) return;
    this.isLoggingIn = true;
    for (const operation of [posts.find(has(REGISTERS)), login]) if (operation !== undefined) this.send(operation);
    this.isLoggingIn = false;
  }

  /** The operation that makes the thing which `later` commits, aborts or deletes. */
  makerOfSubject(later: Operation): Operation | undefined {
    const [name, pathBefore] = parametersInPath(later.path).at(-1) ?? [];
    if (name === undefined || pathBefore === undefined) return this.chainTo(later).find((each) => each !== later);
    return this.makerAt(pathBefore) ?? this.sourceOf(name)?.maker;
  }

  /** What an operation undoes or commits is made first, by an operation on the same thing. Then that thing is read. */
  order(operation: Operation): void {
    this.ids.clear();
    this.responses.clear();
    this.amount = Infinity;
    this.orderBegins = this.exchanges.length;
    const needsMaker = (has(UNDOES)(operation) || has(COMMITS)(operation)) && operation.path.includes('{');
    const thingOf = ({ path }: Operation) =>
      (path.endsWith('}') ? this.makerAt(parentOf(path))?.path : undefined) ?? parentOf(path);
    const siblings = this.operations.filter(
      (each) => each !== operation && each.method === 'POST' && thingOf(each) === thingOf(operation),
    );
    const makerWords = [MAKES, has(COMMITS)(operation) ? HOLDS : COMMITS, COMMITS];
    const [maker] = needsMaker ? makerWords.flatMap((words) => siblings.filter(has(words))) : [];
    const chain = maker === undefined ? this.chainTo(operation) : [maker, operation];
    this.links = maker === undefined ? chain.flatMap((each, index) => this.linkOf(each, chain.slice(0, index))) : [];
    for (const each of chain) this.send(each);
    if (has(UNDOES)(operation) || has(ABORTS)(operation)) return;
    const read = this.at('GET', `${operation.path}/{}`) ?? this.at('GET', parentOf(operation.path));
    if (read?.path.includes('{') === true) this.send(read);
  }

  /** The operation, after those that it must follow although its path does not say so. */
  private chainTo(operation: Operation): readonly Operation[] {
    const steps = stepsBefore(
      operation,
      this.operations.filter((each) => !this.grantsAccess(each)),
    );
    if (steps.length === 0) return [operation];
    const namesItsMaker = this.fieldsOf(operation).some(([name]) => this.makerOfField(name, operation));
    const follows = steps.some(has(HOLDS)) || this.linkOf(operation, steps).length > 0;
    return follows && !namesItsMaker ? [...steps, operation] : [operation];
  }

  /** At most one: to the last of the steps whose response shows the id, or else to the first. */
  private linkOf(later: Operation, steps: readonly Operation[]): readonly Link[] {
    const clientsOwn = steps.slice(0, 1).flatMap((first) => this.fieldsOf(first));
    const links = steps.flatMap((earlier) => {
      const fields = idFieldsIn(this.fieldsOf(later), clientsOwn, leavesOf(this.successOf(earlier)[1]));
      return fields === undefined ? [] : { ...fields, earlier, later };
    });
    return [links.findLast(({ given }) => given !== undefined) ?? links[0] ?? []].flat();
  }

  private at(method: string, path: string): Operation | undefined {
    return this.operations.find((each) => each.method === method && shapeOf(each.path) === shapeOf(path));
  }

  /** What makes the things of a collection. If the path is a verb, as `/capture_intent` is, that is one beside it. */
  private makerAt(path: string): Operation | undefined {
    const beside = this.operations.filter(
      (each) => each.method === 'POST' && parentOf(each.path) === parentOf(path) && !isLater(lastWord(each.path)),
    );
    const noun = objectOf(lastWord(path)).toLowerCase();
    const makers = beside
      .filter(has(/^(create|new)/i))
      .filter((each) => !REGISTERS.test(objectOf(lastWord(each.path))));
    const guess = makers.find((each) => each.path.toLowerCase().includes(noun)) ?? beside.find(has(MAKES)) ?? makers[0];
    return this.at('POST', path) ?? (isLater(lastWord(path)) ? guess : this.makerBelow(path));
  }

  /** A collection without a POST of its own may have a verb for that, as `/deposits` has `/deposits/authorize`. */
  private makerBelow(path: string): Operation | undefined {
    const verbs = this.operations
      .filter((each) => each.method === 'POST' && shapeOf(parentOf(each.path)) === shapeOf(path))
      .filter((each) => !each.path.endsWith('}') && !isLater(lastWord(each.path)) && !this.grantsAccess(each));
    return [HOLDS, /^(create|new)/i, MAKES].flatMap((words) => verbs.filter(has(words)))[0];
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

  /**
   * Finds the maker of an id by the fields of the responses, for an id whose maker no path shows. An operation that is given
   * the id only repeats it.
   */
  private sourceOf(name: string): IdSource | undefined {
    if (!namesOneKindOfId(name)) return undefined;
    if (this.sources.has(name)) return this.sources.get(name);
    const isGivenTheId = (each: Operation): boolean =>
      each.path.includes(`{${name}}`) || fieldNamed(name, this.fieldsOf(each)) !== undefined;
    const sources = this.operations
      .filter((each) => each.method === 'POST' && !isLater(actionOf(each)) && !WEBHOOK.test(each.path))
      .flatMap((maker) => {
        const field = fieldOfNewId(name, actionOf(maker), () => this.responseFieldsOf(maker));
        return field === undefined || isGivenTheId(maker) || this.logsIn(maker) ? [] : [{ maker, field }];
      });
    const [source] = [HOLDS, MAKES, /./].flatMap((words) => sources.filter(({ maker }) => has(words)(maker)));
    this.sources.set(name, source);
    return source;
  }

  /** The id of that name in the present order. Its maker is sent first, unless the order has done so. */
  private idFromResponse(name: string): string | undefined {
    const { maker, field } = this.sourceOf(name) ?? {};
    if (maker === undefined || field === undefined) return undefined;
    if (!this.ids.has(maker)) this.send(maker);
    const [, id] = leavesOf(this.responses.get(maker)).find(([each]) => each === field) ?? [];
    return id === undefined ? undefined : String(id);
  }

  /** The fields of an operation's response from which the paths or the bodies of other operations take an id. */
  private fieldsTakenFrom(maker: Operation): readonly string[] {
    this.idNames ??= this.namesOfAllIds();
    return this.idNames
      .filter((name) => fieldOfNewId(name, actionOf(maker), () => this.responseFieldsOf(maker)) !== undefined)
      .flatMap((name) => this.sourceOf(name) ?? [])
      .filter((source) => source.maker === maker)
      .map(({ field }) => field);
  }

  /** The ids that the paths and the bodies of the document take. A member of a nested object gets no id from a response. */
  private namesOfAllIds(): readonly string[] {
    const names = this.operations.flatMap((each) => [
      ...parametersInPath(each.path).map(([name]) => name),
      ...(each.method === 'GET' ? [] : this.fieldsOf(each).map(([name]) => name)),
    ]);
    return [...new Set(names)].filter((name) => !name.includes('.') && namesOneKindOfId(name));
  }

  private responseFieldsOf(operation: Operation): ReturnType<typeof leavesOf> {
    const fields = this.responseFields.get(operation) ?? leavesOf(this.successOf(operation)[1]);
    this.responseFields.set(operation, fields);
    return fields;
  }

  /** Returns the id of what it makes. */
  private send(operation: Operation): string {
    const { method, base, path, node, parameters } = operation;
    const id = `made-up-${this.exchanges.length}-${this.ids.size}`;
    this.ids.set(operation, id);
    this.sent.add(operation);
    const link = this.links.find(({ later }) => later === operation);
    const linkedId = link && this.ids.get(link.earlier);
    const isLinked = ({ name }: Node) => name === link?.sent;
    const exampleOf = (each: Node) =>
      String(isLinked(each) ? linkedId : this.schemas.sample(each, String(each.name), true));
    const withLinkedId = (json: unknown) =>
      link && leavesOf(json).some(([name]) => isLinked({ name }))
        ? withField(json, link.sent.split('.'), linkedId)
        : json;
    const given = (place: string) =>
      parameters
        .filter(
          (each) =>
            each.in === place && (each.required === true || isLinked(each) || /idempoten/i.test(String(each.name))),
        )
        .map((each): [string, string] => [
          place === 'header' ? String(each.name).toLowerCase() : String(each.name),
          exampleOf(each),
        ]);
    const filledPath = path.replace(/\{([^}]*)\}/g, (_, name: string, at: number) => {
      const parameter = parameters.find((each) => each.name === name) ?? { name };
      const pathBefore = path.slice(0, at);
      const madeId = this.idIn(pathBefore) ?? this.idFromResponse(name);
      return madeId ?? this.pathValueOf(name, pathBefore, exampleOf(parameter));
    });
    const [type, media] = this.bodyOf(operation);
    const fields = given('formData');
    const json =
      fields.length > 0
        ? Object.fromEntries(fields)
        : media && this.bounded(withLinkedId(this.linked(this.sampleOfBody(operation, media), operation)), operation);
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
    const answer = this.answerOf(operation, id);
    this.responses.set(operation, answer.json);
    this.exchanges.push({
      request: { method, url, headers, body: Buffer.from(body) },
      answer,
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
    if (isLater(actionOf(operation)) && Number(value) > Number(this.amount))
      return withField(json, name.split('.'), typeof value === 'string' ? String(this.amount) : Number(this.amount));
    this.amount = value;
    return json;
  }

  private sampleOfBody({ choice }: Operation, media: Node): unknown {
    const sample = this.schemas.sample(choice?.body ?? media, '', true);
    return choice === undefined ? sample : withField(sample, [choice.field], choice.value);
  }

  private bodyOf({ node, parameters }: Operation): readonly [type: string, media: Node | undefined] {
    return this.schemas.mediaOf(node.requestBody ?? parameters.find((each) => each.in === 'body'));
  }

  /** A member such as `cartId` names a thing that another operation makes. Nothing can be made before the login. */
  private linked(json: unknown, operation: Operation): unknown {
    if (!isObject(json) || Array.isArray(json) || this.isLoggingIn) return json;
    const isLinkedToEarlierStep = this.links.some(({ later }) => later === operation);
    return Object.fromEntries(
      Object.entries(json).map(([name, value]) => {
        if (isObject(value)) return [name, value];
        const maker = this.makerOfField(name, operation);
        if (maker !== undefined) return [name, this.idIn(maker.path) ?? value];
        return [name, isLinkedToEarlierStep ? value : (this.idFromResponse(name) ?? value)];
      }),
    );
  }

  private makerOfField(name: string, operation: Operation): Operation | undefined {
    const posts = this.operations.filter((each) => each !== operation && each.method === 'POST');
    const namesakes = posts.filter(({ path }) => !path.includes('{') && nounOf(lastWord(path)) === nounOf(name));
    /** A response without content gives no id. */
    return namesakes.find((each) => this.successOf(each)[0] !== '204');
  }

  private successOf(operation: Operation): readonly [code: string, sample: unknown] {
    const responses = this.schemas.node(operation.node.responses);
    const code = Object.keys(responses).find((each) => each.startsWith('2')) ?? 'default';
    const [, media] = this.schemas.mediaOf(responses[code]);
    return [code, this.schemas.sample(media?.schema, '', false) ?? this.schemas.sample(media, '', false)];
  }

  private answerOf(operation: Operation, id: string): Exchange['answer'] {
    const [code, sample] = this.successOf(operation);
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
      this.links.find(({ earlier }) => earlier === operation)?.given ??
      names.find((each) => parameter?.endsWith(each.toLowerCase())) ??
      wanted.flatMap((pattern) => names.filter((each) => pattern.test(each)))[0] ??
      (isLogin ? 'token' : 'id');
    if (isLogin) this.token = id;
    const furtherIds =
      operation.method === 'GET' ? [] : this.fieldsTakenFrom(operation).filter((each) => each !== name);
    const madeIds = furtherIds.reduce(
      (json, field, index) => withField(json, field.split('.'), `made-up-further-${this.exchanges.length}-${index}`),
      withField({}, name.split('.'), id),
    );
    const json = operation.method === 'GET' ? sample : madeIds;
    return { status: Number(code) || 200, json, text: JSON.stringify(json) ?? '' };
  }

  private credentialsOf(
    { security = this.document.security }: Node,
    wanted: string,
  ): readonly (readonly [string, string])[] {
    const schemes = this.schemas.node(
      this.document.securityDefinitions ?? pointedAt(this.document, '/components/securitySchemes'),
    );
    return Object.keys(this.schemas.node(listOf(security)[0])).flatMap((each) => {
      const { type, scheme, name, in: place } = this.schemas.node(schemes[each]);
      if (wanted !== (type === 'apiKey' ? place : 'header')) return [];
      if (type === 'apiKey')
        return [[place === 'header' ? String(name).toLowerCase() : String(name), this.token] as const];
      return [
        ['authorization', /^basic$/i.test(String(scheme ?? type)) ? 'Basic made-up-login' : `Bearer ${this.token}`],
      ];
    });
  }
}
