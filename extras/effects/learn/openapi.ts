/**
 * Makes up a recording from an OpenAPI 3 or Swagger 2 document, for `source.ts`: the requests and responses of a client that logs in, and then makes one order
 * for each chosen operation. Each made-up id appears in a response and in the later requests that need it, so `templates.ts` can treat the result like a real
 * recording. `hasActionWord(PATTERN)` tests an operation's word against a pattern of `words.ts`.
 */

import { isObject, leavesOf, valueAtJsonPointer, withField } from '../../../conformance/io/values.ts';
import { type Parsed, parsed, refused } from '../../../model/input.ts';
import { urlEncodedFormOf } from '../drivers/client.ts';
import { ApiDocument } from './api-document.ts';
import { chosenOperations } from './chosen-operations.ts';
import { type RecordedExchange, type Recording, shortListOf } from './exchange.ts';
import { namesOneKindOfId } from './id-fields.ts';
import { type IdLink, IdMakers } from './id-makers.ts';
import { AMOUNT } from './leaves.ts';
import {
  type ApiOperation,
  actionWordOf,
  commitsAbortsOrUndoes,
  hasActionWord,
  isCommand,
  type OpenApiNode,
  parentOf,
  withoutParameterNames,
} from './operations.ts';
import { listOf, Schemas } from './schemas.ts';
import { ABORTS, COMMITS, HOLDS, MAKES, REGISTERS, UNDOES, WEBHOOK, WRAPPER_FIELD } from './words.ts';

const TOKEN_HEADER = /^(authorization|(x[-_])?((access|auth|session|user)[-_]?)?(token|jwt))$/i;

const plainName = (name: string): string => name.toLowerCase().replaceAll('_', '');

export function openApiRecording(document: OpenApiNode): Parsed<Recording> {
  const client = new MadeUpClient(document);
  const { api } = client;
  const writes = api.operations.filter(({ method, path }) => method !== 'GET' && !WEBHOOK.test(path));
  const open = writes.filter((each) => !api.logsIn(each) && !api.isOAuthAuthorize(each));
  if (open.length === 0)
    return refused(
      '/paths',
      'It has no operation that writes.',
      'If its paths are in other files, bundle them into one.',
    );
  const chosen = chosenOperations(open, (later) => client.makers.makerOfSubject(later));
  client.logIn();
  for (const operation of chosen) client.order(operation);
  const left = writes
    .filter((each) => !client.sent.has(each))
    .map(({ method, path, choice }) => `${method} ${path}${choice === undefined ? '' : ` (${choice.value})`}`);
  return parsed({
    exchanges: client.exchanges,
    hooks: api.operations.filter(({ path }) => WEBHOOK.test(path)).map(({ base, path }) => `${base}${path}`),
    notes: [
      "the values and the order of the requests are made up from the document's examples and schemas",
      ...(left.length === 0 ? [] : [`left out (${left.length}): ${shortListOf(left)}`]),
      ...(client.schemas.unresolved.length === 0
        ? []
        : [`these references were not followed: ${shortListOf(client.schemas.unresolved)}`]),
    ],
  });
}

/** This client sends no request. It makes up each request with its response, and keeps the ids of the present order. */
class MadeUpClient {
  readonly api: ApiDocument;
  readonly makers: IdMakers;
  readonly exchanges: RecordedExchange[] = [];
  readonly sent = new Set<ApiOperation>();
  readonly schemas: Schemas;
  private readonly document: OpenApiNode;
  /** The ids of the present order, by the operation that has made each. */
  private readonly ids = new Map<ApiOperation, string>();
  private readonly pathValues = new Map<string, string>();
  /** The made-up responses of the present order. */
  private readonly responses = new Map<ApiOperation, unknown>();
  /** The fields that the present order has sent in its bodies. */
  private readonly bodyFields = new Map<string, unknown>();
  private links: readonly IdLink[] = [];
  private isLoggingIn = false;
  private isLoggedIn = false;
  /** The last amount of the present order. */
  private amount: unknown = Infinity;
  private orderBegins = 0;
  private token = 'made-up-token';

  constructor(document: OpenApiNode) {
    this.document = document;
    this.schemas = new Schemas(document, () => this.exchanges.length);
    this.api = new ApiDocument(document, this.schemas);
    this.makers = new IdMakers(this.api);
  }

  logIn(): void {
    const posts = this.api.operations.filter(({ method, path }) => method === 'POST' && !path.includes('{'));
    const login = posts.filter((each) => !MAKES.test(each.path)).find((each) => this.api.logsIn(each));
    if (login === undefined) return;
    this.isLoggingIn = true;
    for (const operation of [posts.find(hasActionWord(REGISTERS)), login])
      if (operation !== undefined) this.send(operation);
    this.isLoggingIn = false;
    this.isLoggedIn = true;
  }

  /**
   * Makes up one order that ends with this operation. What the operation undoes or commits is made first, by an operation on the same resource. Then that
   * resource is read.
   */
  order(operation: ApiOperation): void {
    this.ids.clear();
    this.responses.clear();
    this.bodyFields.clear();
    this.amount = Infinity;
    this.orderBegins = this.exchanges.length;
    const needsMaker =
      (hasActionWord(UNDOES)(operation) || hasActionWord(COMMITS)(operation)) && operation.path.includes('{');
    const resourceOf = ({ path }: ApiOperation) =>
      (path.endsWith('}') ? this.makers.makerAt(parentOf(path))?.path : undefined) ?? parentOf(path);
    const siblings = this.api.operations.filter(
      (each) => each !== operation && isCommand(each) && resourceOf(each) === resourceOf(operation),
    );
    const makerWords = [MAKES, hasActionWord(COMMITS)(operation) ? HOLDS : COMMITS, COMMITS];
    const [maker] = needsMaker ? makerWords.flatMap((words) => siblings.filter(hasActionWord(words))) : [];
    const chain = maker === undefined ? this.makers.withPrerequisites(operation) : [maker, operation];
    this.links =
      maker === undefined ? chain.flatMap((each, index) => this.makers.linkOf(each, chain.slice(0, index))) : [];
    for (const each of chain) this.send(each);
    if (hasActionWord(UNDOES)(operation) || hasActionWord(ABORTS)(operation)) return;
    const read =
      this.api.operationAt('GET', `${operation.path}/{}`) ?? this.api.operationAt('GET', parentOf(operation.path));
    if (read?.path.includes('{') === true) this.send(read);
  }

  /** Returns the id of the order's resource in a collection, and makes that resource if need be. A new one gets its first item, as a cart does. */
  private idIn(path: string): string | undefined {
    const maker = this.makers.makerAt(path);
    if (maker === undefined || this.ids.has(maker)) return maker && this.ids.get(maker);
    const id = this.send(maker);
    const fill = ['items', 'line-items', 'lines']
      .map((word) => this.api.operationAt('POST', `${path}/{}/${word}`))
      .find(Boolean);
    if (fill !== undefined && !this.ids.has(fill)) this.send(fill);
    return id;
  }

  /** Returns the id of that name in the present order. Its maker is sent first, unless the order has done so. */
  private idFromResponse(name: string): string | undefined {
    const { maker, field } = this.makers.sourceOf(name) ?? {};
    if (maker === undefined || field === undefined) return undefined;
    if (!this.ids.has(maker)) this.send(maker);
    const [, id] = leavesOf(this.responses.get(maker)).find(([each]) => each === field) ?? [];
    return id === undefined ? undefined : String(id);
  }

  /** Makes up the request and the response of an operation, and returns the id of what it makes. */
  private send(operation: ApiOperation): string {
    const { method, base, path, node, parameters } = operation;
    const id = `made-up-${this.exchanges.length}-${this.ids.size}`;
    this.ids.set(operation, id);
    this.sent.add(operation);
    const link = this.links.find(({ later }) => later === operation);
    const linkedId = link && this.ids.get(link.earlier);
    const isLinked = ({ name }: OpenApiNode) => name === link?.sent;
    const exampleOf = (each: OpenApiNode) =>
      this.tokenFor(each) ?? String(isLinked(each) ? linkedId : this.schemas.sample(each, String(each.name), true));
    const withLinkedId = (json: unknown) =>
      link && leavesOf(json).some(([name]) => isLinked({ name }))
        ? withField(json, link.sent.split('.'), linkedId)
        : json;
    const given = (place: string) =>
      parameters
        .filter(
          (each) =>
            each.in === place &&
            (each.required === true || isLinked(each) || this.tokenFor(each) || /idempoten/i.test(String(each.name))),
        )
        .map((each): [string, string] => [
          place === 'header' ? String(each.name).toLowerCase() : String(each.name),
          exampleOf(each),
        ]);
    const filledPath = path.replace(/\{([^}]*)\}/g, (_, name: string, at: number) => {
      const parameter = parameters.find((each) => each.name === name) ?? { name };
      const pathBefore = path.slice(0, at);
      const madeId = this.idIn(pathBefore) ?? this.idFromResponse(name);
      return this.idSentEarlier(name) ?? madeId ?? this.pathValueOf(name, pathBefore, exampleOf(parameter));
    });
    const [type, media] = this.api.bodyOf(operation);
    const fields = given('formData');
    const json =
      fields.length > 0
        ? Object.fromEntries(fields)
        : media &&
          this.withBoundedAmount(withLinkedId(this.withIds(this.sampleOfBody(operation, media), operation)), operation);
    for (const [name, value] of leavesOf(json)) this.bodyFields.set(name, value);
    const isForm = fields.length > 0 || /form/.test(type);
    const body = json === undefined ? '' : isForm ? String(urlEncodedFormOf(json)) : JSON.stringify(json);
    const sentIn = (place: string) => [
      ...given(place),
      ...(this.api.logsIn(operation) ? [] : this.credentialsOf(node, place)),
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

  /** The client may choose an id itself: it sends `orderId` in one request's body, and then names it in `/payments/{orderId}/capture`. */
  private idSentEarlier(name: string): string | undefined {
    const value = this.bodyFields.get(name);
    return namesOneKindOfId(name) && typeof value === 'string' ? encodeURIComponent(value) : undefined;
  }

  /** Some documents list the header of the login's token as a parameter, and have no security scheme. */
  private tokenFor({ name, in: place }: OpenApiNode): string | undefined {
    if (place !== 'header' || !this.isLoggedIn || !TOKEN_HEADER.test(String(name))) return undefined;
    return /^authorization$/i.test(String(name)) ? `Bearer ${this.token}` : this.token;
  }

  /**
   * A parameter keeps the example that it was first sent with, since what is made under one merchant is not found under another. It is known by the path
   * before it, and by its name unless that is as plain as `id`.
   */
  private pathValueOf(name: string, pathBefore: string, example: string): string {
    const keys = [
      withoutParameterNames(pathBefore),
      ...(/^(id|uuid|code|name|key|slug|number)$/i.test(name) ? [] : [name]),
    ];
    const value = keys.flatMap((key) => this.pathValues.get(key) ?? [])[0] ?? encodeURIComponent(example);
    for (const key of keys) this.pathValues.set(key, value);
    return value;
  }

  /** Lowers the amount of a capture or a refund to what was paid, since the examples of two operations know nothing of each other. */
  private withBoundedAmount(json: unknown, operation: ApiOperation): unknown {
    const [name, value] =
      leavesOf(json).find(
        ([each, is]) => AMOUNT.test(each) && !/\b\d+\b/.test(each) && is !== true && Number(is) > 0,
      ) ?? [];
    if (name === undefined) return json;
    if (commitsAbortsOrUndoes(actionWordOf(operation)) && Number(value) > Number(this.amount))
      return withField(json, name.split('.'), typeof value === 'string' ? String(this.amount) : Number(this.amount));
    this.amount = value;
    return json;
  }

  private sampleOfBody({ choice }: ApiOperation, media: OpenApiNode): unknown {
    const sample = this.schemas.sample(choice?.body ?? media, '', true);
    return choice === undefined ? sample : withField(sample, [choice.field], choice.value);
  }

  /** Fills in the ids of a body. A field such as `cartId` names a resource that another operation makes. Nothing can be made before the login. */
  private withIds(json: unknown, operation: ApiOperation): unknown {
    if (!isObject(json) || Array.isArray(json) || this.isLoggingIn) return json;
    const isLinkedToEarlierStep = this.links.some(({ later }) => later === operation);
    return Object.fromEntries(
      Object.entries(json).map(([name, value]) => {
        if (isObject(value)) return [name, value];
        const maker = this.makers.makerOfField(name, operation);
        if (maker !== undefined) return [name, this.idIn(maker.path) ?? value];
        return [name, isLinkedToEarlierStep ? value : (this.idFromResponse(name) ?? value)];
      }),
    );
  }

  /** Makes up the response. For a write it has only ids, of which the main one is `id`, in the field from which a later request most likely takes it. */
  private answerOf(operation: ApiOperation, id: string): RecordedExchange['answer'] {
    const [code, sample] = this.api.successOf(operation);
    const below = this.api.operations
      .find(({ path }) => path.startsWith(`${operation.path}/{`))
      ?.path.slice(operation.path.length);
    const parameter = /\w+/.exec(below ?? '')?.[0].toLowerCase();
    const names = leavesOf(sample)
      .map(([name]) => name)
      .sort((a, b) => a.split('.').length - b.split('.').length);
    const isLogin = this.api.logsIn(operation);
    if (isLogin && code === '204') return { status: 204, json: undefined, text: '' };
    const wanted = isLogin ? [/access/i, /token|jwt/i] : [/^[^.]*(id|reference)$/i, /\.id$/];
    const isWrappedId = (field: string): boolean => {
      const [last, ...wrappers] = field.split('.').reverse();
      return !isLogin && last === 'id' && wrappers.length > 0 && wrappers.every((each) => WRAPPER_FIELD.test(each));
    };
    const name =
      this.links.find(({ earlier }) => earlier === operation)?.given ??
      names.find((each) => parameter?.endsWith(each.toLowerCase())) ??
      names.find((each) => each === 'id' && !isLogin) ??
      names.find((each) => parameter !== 'id' && plainName(each.replace(/.*\./, '')) === plainName(parameter ?? '?')) ??
      names.find(isWrappedId) ??
      wanted.flatMap((pattern) => names.filter((each) => pattern.test(each)))[0] ??
      (isLogin ? 'token' : 'id');
    if (isLogin) this.token = id;
    const furtherIds =
      operation.method === 'GET' ? [] : this.makers.fieldsTakenFrom(operation).filter((each) => each !== name);
    const madeIds = furtherIds.reduce(
      (json, field, index) => withField(json, field.split('.'), `made-up-further-${this.exchanges.length}-${index}`),
      withField({}, name.split('.'), id),
    );
    const json = operation.method === 'GET' ? sample : madeIds;
    return { status: Number(code) || 200, json, text: JSON.stringify(json) ?? '' };
  }

  /** Returns the names and values that the operation's security scheme asks for in the place `wanted`, which is `header` or `query`. */
  private credentialsOf(
    { security = this.document.security }: OpenApiNode,
    wanted: string,
  ): readonly (readonly [string, string])[] {
    const schemes = this.schemas.dereferenced(
      this.document.securityDefinitions ?? valueAtJsonPointer(this.document, '/components/securitySchemes'),
    );
    return Object.keys(this.schemas.dereferenced(listOf(security)[0])).flatMap((each) => {
      const { type, scheme, name, in: place } = this.schemas.dereferenced(schemes[each]);
      if (wanted !== (type === 'apiKey' ? place : 'header')) return [];
      if (type === 'apiKey')
        return [[place === 'header' ? String(name).toLowerCase() : String(name), this.token] as const];
      return [
        ['authorization', /^basic$/i.test(String(scheme ?? type)) ? 'Basic made-up-login' : `Bearer ${this.token}`],
      ];
    });
  }
}
