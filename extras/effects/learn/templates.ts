/**
 * Turns recorded requests into *templates*, which any customer can send, for `sketch.ts`. A value that an earlier response gave is kept from there, as the 17
 * in `POST /carts/17/checkout` becomes `{cart}`. The client's name for its order becomes `{order}`, personal data is made up, and a secret becomes a variable.
 * `scalar` decides that for each value, and no secret may get past it into a draft.
 *
 * A value's `origin` says where it came from, and values of one origin share a placeholder. `ID`, `ORDER`, `PERSON`, `SECRET` and `SIGNATURE` match the names
 * of fields. `nounOf` gives the noun of a name, as `cart` for `cartId`.
 */
import { isDeepStrictEqual } from 'node:util';
import type { WrittenAction } from '../../../conformance/harness/effects-file/flow-schema.ts';
import type { EffectsFile, WrittenOwnService } from '../../../conformance/harness/effects-file/system-schema.ts';
import type { RawRequest } from '../../../conformance/harness/mocks/request.ts';
import { isObject, parseUntrustedJson, valueAtJsonPointer } from '../../../conformance/io/values.ts';
import type { ServerResponseData } from '../drivers/client.ts';
import { type RecordedExchange, type Recording, shortListOf } from './exchange.ts';
import {
  AUTOMATIC_HEADER,
  DIGEST,
  ID,
  ORDER,
  PERSON,
  SECRET,
  SECRET_LOOKING_VALUE,
  SIGNATURE,
  USUAL_CONTENT_TYPE,
  UUID,
} from './fields.ts';
import { credentialsIn, isLogin, isPublicLoginField, PASSWORD } from './logins.ts';
import { madeUpFor } from './personal-data.ts';
import { ValuePlacesInResponse } from './places.ts';
import { SubstringIndex } from './text-index.ts';
import { isUnlikelyByChance, type PlaceholderValue, PlaceholderValues, ResponseIndex, UniqueNames } from './values.ts';
import {
  isLookUp,
  LOGS_IN,
  lastWord,
  nounOf,
  PRODUCT_WORDS,
  REGISTERS,
  RETURN_PAGE_WORDS,
  ROW_ID,
  wordOf,
} from './words.ts';

export interface Template {
  /** The request as the effects file has it. */
  readonly written: Pick<WrittenAction, 'call' | 'body' | 'form' | 'graphql' | 'headers' | 'unknown'>;
  /** What the request does, usually the last word of its path. */
  readonly word: string;
  readonly isWrite: boolean;
  /** True if the request has the method of a write, and by its route only asks for something. */
  readonly isLookup: boolean;
  readonly isLogin: boolean;
  /** True if the user's file has an action of this name. */
  readonly isNamed: boolean;
  readonly hasEffect: boolean;
  readonly answer: ServerResponseData;
  readonly places: ValuePlacesInResponse;
  /** The number of the client's session in which the request was sent. */
  readonly session: number;
  readonly hasKey: boolean;
  /** Why the harness cannot send the request as the client did. */
  readonly flaws: readonly string[];
  /** The values that the request sends. `gives` has those that later requests take from its response. */
  readonly uses: ReadonlySet<PlaceholderValue>;
  readonly gives: PlaceholderValue[];
}

export interface Templates extends Pick<EffectsFile, 'key' | 'keyForm'> {
  readonly all: readonly Template[];
  /** The values of the secrets, by the names of their variables. */
  readonly secrets: Readonly<Record<string, string>>;
  readonly notes: readonly string[];
}

/**
 * The choices of which names become `{order}`, beside those that surely are the client's own. They are tried in this order, since the server may accept only
 * names that it knows already.
 */
export const NAME_REPLACEMENT_LEVELS = ['orders and users', 'orders', 'none'] as const;
export type NameReplacementLevel = (typeof NAME_REPLACEMENT_LEVELS)[number];

const CREATED = 201;
const MADE_UP_PASSWORD = 'Made-up-passw0rd!';

function decoded(text: string): string {
  return new URLSearchParams(`x=${text.replace(/[+&]/g, encodeURIComponent)}`).get('x') ?? text;
}

/** What the file says already. */
export type UserWrittenFields = Pick<EffectsFile, 'actions'> & { readonly serve?: WrittenOwnService };

export function templatesOf(recording: Recording, own: NameReplacementLevel, file: UserWrittenFields): Templates {
  /** A first pass finds the origins of which one request uses two values. A transfer names two accounts, which must then stay two. */
  const distinctOrigins = new Generalizer(recording, own, file, []).all.flatMap(({ uses }) =>
    [...uses].map(({ origin }) => origin).filter((origin, index, all) => all.indexOf(origin) < index),
  );
  const { all, key, keyForm, secrets, notes } = new Generalizer(recording, own, file, distinctOrigins);
  /** What was kept only for a page that the client looked at is not needed. */
  const needed = new Set<PlaceholderValue>();
  for (const { isWrite, hasEffect, uses, gives } of all.toReversed()) {
    gives.splice(0, gives.length, ...gives.filter((value) => needed.has(value)));
    if (isWrite || hasEffect || gives.length > 0 || [...uses].some(({ namesResource }) => namesResource))
      for (const value of uses) needed.add(value);
  }
  return { all, secrets, notes, ...(key && { key }), ...(keyForm && { keyForm }) };
}

class Generalizer {
  readonly all: Template[] = [];
  readonly secrets: Record<string, string> = {};
  readonly notes: string[] = [];
  key: string | undefined;
  keyForm: EffectsFile['keyForm'];
  private readonly values: PlaceholderValues;
  private readonly responses = new ResponseIndex<Template>();
  private readonly variables = new Map<string, string>();
  private readonly variableNames = new UniqueNames();
  /** The fields whose values were made up. Undefined if the recording has no personal data. */
  private readonly personalFields: string[] | undefined;
  /** The values that the client has sent as they are. A response that has such a value only echoes it. */
  private readonly literals = new Set<string>();
  private readonly credentialIndex: SubstringIndex;
  private readonly order: string | undefined;
  private readonly ownNames: NameReplacementLevel;
  private readonly server: WrittenOwnService;
  private readonly named: readonly string[];
  private hasWritten = false;
  /** What is known so far of the request that is being generalized. */
  private current = {
    word: '',
    isLogin: false,
    hasPassword: false,
    uses: new Set<PlaceholderValue>(),
    flaws: [] as string[],
    hasKey: false,
  };

  constructor(
    { exchanges, order, mayBePersonal }: Recording,
    own: NameReplacementLevel,
    { serve = {}, actions = {} }: UserWrittenFields,
    distinctOrigins: readonly string[],
  ) {
    [this.order, this.ownNames, this.server] = [order, own, serve];
    this.values = new PlaceholderValues(distinctOrigins);
    this.personalFields = mayBePersonal ? [] : undefined;
    this.named = Object.keys(actions);
    this.credentialIndex = new SubstringIndex(credentialsIn(exchanges));
    const failed = exchanges.map((exchange) => this.add(exchange)).filter((word) => word !== undefined);
    if (failed.length > 0)
      this.notes.push(`left out (${failed.length}): writes that got no success: ${shortListOf(failed)}`);
    if (this.personalFields?.length)
      this.notes.push(`personal data was replaced by made-up values: ${shortListOf(this.personalFields)}`);
  }

  /** Adds the template of an exchange that has succeeded. Returns the word of a write that has failed. */
  private add(exchange: RecordedExchange): string | undefined {
    const { request, answer, isFirst, hasEffect = false } = exchange;
    const { method, url, headers } = request;
    const [path = '', search = ''] = url.split(/\?(.*)/s);
    const json = parseUntrustedJson(request.body.toString());
    const query = valueAtJsonPointer(json, '/query');
    const field = typeof query === 'string' ? /^[^{]*\{\s*(?:\w+\s*:\s*)?(\w+)/.exec(query)?.[1] : undefined;
    const writes = field === undefined ? !/^(GET|HEAD|OPTIONS)$/.test(method) : /^\s*mutation\b/m.test(String(query));
    const isTaken = (text: string) =>
      this.values.withText(text).length > 0 || this.credentialIndex.within(text).includes(text);
    const parts = path.split(/;[^/]*|\//);
    const plain = parts.filter((each) => !isUnlikelyByChance(each) && !isTaken(each));
    const last = lastWord(plain.join('/').replace(/\.\w+$/, ''));
    const hasId = parts.some((each) => each !== '' && (!plain.includes(each) || /^\d+$/.test(each)));
    const word = field ?? wordOf({ method, last, hasId }, json);
    const isNamed = writes && this.named.includes(word);
    const isWrite = writes || RETURN_PAGE_WORDS.test(word);
    const hasErrors = field !== undefined && valueAtJsonPointer(answer.json, '/errors/0') !== undefined;
    if ((answer.status ?? 500) >= 400 || answer.status === 307 || answer.status === 308 || hasErrors)
      return isWrite ? word : undefined;
    const logsIn = isLogin(exchange, word, writes, this.credentialIndex.within(answer.text), !this.hasWritten);
    this.hasWritten ||= isWrite;
    const hasPassword = /passw|pwd|\bpw\b/i.test(request.body.toString());
    this.current = { word, isLogin: logsIn, hasPassword, uses: new Set(), flaws: [], hasKey: false };
    const encoded = (value: unknown) =>
      String(value).replace(/\{[\w.-]+\}|[^\w@:,]/gu, (part) => (/^\{./.test(part) ? part : encodeURIComponent(part)));
    const segments = path.split(/(\/|;[\w.-]+=)/).map((each, index, all) => {
      const name = all[index - 1] === '/' ? `/${all[index - 2]}` : String(all[index - 1]).slice(1, -1);
      const template = index % 2 === 1 || /^(v\d+|oauth2)$/.test(each) ? each : this.scalar(decoded(each), name);
      return template === decoded(each) ? each : encoded(template);
    });
    const pairs = [...new URLSearchParams(search)].map(
      ([name, value]) => `${encoded(name)}=${encoded(this.scalar(value, name))}`,
    );
    const call = `${method} ${segments.join('')}${pairs.length === 0 ? '' : `?${pairs.join('&')}`}`;
    const written = {
      call,
      ...(field === undefined ? this.payloadOf(request, json) : this.graphqlOf(String(query), json)),
      ...this.headersOf(request),
    };
    const isAgain = LOGS_IN.test(word) && this.all.some((each) => isDeepStrictEqual(each.written, written));
    const isNew =
      isFirst === true || isAgain || (headers.cookie === undefined && answer.headers?.['set-cookie'] !== undefined);
    const session = (this.all.at(-1)?.session ?? 0) + Number(isNew);
    const places = new ValuePlacesInResponse(answer, this.credentialIndex);
    const isLookup = method === 'POST' && writes && answer.status !== CREATED && isLookUp(word);
    const template = {
      ...this.current,
      written,
      isWrite,
      isLookup,
      isNamed,
      hasEffect,
      answer,
      places,
      session,
      gives: [],
    };
    this.all.push(template);
    this.responses.add(template);
    return undefined;
  }

  private payloadOf({ headers, body }: RawRequest, json: unknown): Template['written'] {
    if (json !== undefined || body.length === 0) return json === undefined ? {} : { body: this.generalized(json, '') };
    const pairs = /urlencoded/.test(headers['content-type'] ?? '') ? [...new URLSearchParams(body.toString())] : [];
    const form = Object.fromEntries(pairs);
    if (pairs.length === 0) this.current.flaws.push('its body is neither JSON nor a URL-encoded form');
    else if (Object.keys(form).length < pairs.length) this.current.flaws.push('its form has a field twice');
    return { form: Object(this.generalized(form, '')) };
  }

  /** No placeholder is filled in under `graphql`, so a query with a value in its text is sent as a plain body. */
  private graphqlOf(query: string, json: unknown): Template['written'] {
    const variables = this.generalized(valueAtJsonPointer(json, '/variables') ?? undefined, '');
    const spaced = query.replace(/\{(\w+)\}/g, '{ $1 }');
    let field = '';
    const text = spaced.replace(
      /(\w+)\s*:|("{3}|")((?:\\.|[^\\])*?)\2|(?<=:\s*)\d+\b/g,
      (whole, name, quote = '', value = whole) => {
        field = name ?? field;
        return name === undefined ? `${quote}${this.scalar(value, field)}${quote}` : whole;
      },
    );
    return text === spaced
      ? { graphql: query, body: variables }
      : { body: { query: text, variables }, unknown: { '/errors': '*' } };
  }

  private headersOf({ headers }: RawRequest): Template['written'] {
    const fixed = Object.keys(this.server.headers ?? {}).map((name) => name.toLowerCase());
    const own = Object.entries(headers).flatMap(([name, given]) => {
      if (given === undefined) return [];
      const value = String(given);
      if (
        AUTOMATIC_HEADER.test(name) ||
        fixed.includes(name) ||
        !/^[\w-]+$/.test(name) ||
        this.isKey(`header:${name}`, value)
      )
        return [];
      if (name === 'origin')
        return value.endsWith(`//${headers.host}`)
          ? [[name, `http://localhost:${typeof this.server.port === 'number' ? this.server.port : '{port}'}`]]
          : [];
      if (name === 'accept') return /^application\/[\w.+-]*json/.test(value) ? [[name, value]] : [];
      if (name === 'content-type') return USUAL_CONTENT_TYPE.test(value) ? [] : [[name, value]];
      if (this.server.sign !== undefined && (SIGNATURE.test(name) || name.startsWith('webhook-'))) return [];
      return [[name, this.headerOf(name, value)]];
    });
    return own.length === 0 ? {} : { headers: Object.fromEntries(own) };
  }

  /**
   * Returns the template of a header. A value that looks like an id, and is from no response, may be an API key. If it differs between requests, the client has
   * computed it.
   */
  private headerOf(name: string, value: string): string {
    const [, scheme = '', rest = ''] = /^((?:Bearer|Basic|Token) )?(.*)$/is.exec(value) ?? [];
    const plain = String(this.scalar(rest, name, this.current.isLogin && !/version|agent|requested-with/.test(name)));
    const template =
      plain === rest && isUnlikelyByChance(rest) && !/version|agent/.test(name)
        ? this.use(this.secret(rest, name))
        : plain;
    const before = this.all.findLast(({ written }) => written.headers?.[name])?.written.headers?.[name];
    const isComputed =
      (before?.startsWith('{env.') === true && before !== template) || (DIGEST.test(rest) && !name.endsWith('key'));
    if (isComputed && scheme === '' && template.startsWith('{env.') && !SIGNATURE.test(name))
      this.current.flaws.push(`its ${name} looks like a signature`);
    return `${scheme}${template.replace(/[^ -~]/gu, '')}`;
  }

  /** Whether the place has the idempotency key, which is then noted. The harness sends keys of its own, in the form that the client's have. */
  private isKey(place: string, value: unknown): boolean {
    if (!/idempoten/i.test(place) || (this.key ?? place) !== place) return false;
    this.key = place;
    this.keyForm = UUID.test(String(value)) ? 'uuid' : /^".*"$/.test(String(value)) ? 'quoted' : undefined;
    this.current.hasKey = true;
    return true;
  }

  /** Applies `scalar` to each value of a JSON body, and removes the idempotency key. */
  private generalized(value: unknown, path: string): unknown {
    if (Array.isArray(value)) return value.map((each) => this.generalized(each, path));
    if (typeof value === 'string' || typeof value === 'number') {
      const names = path.split(/[.[\]]+/).filter(Boolean);
      const field = names.findLast((name) => PASSWORD.test(name)) ?? names.at(-1) ?? '';
      return this.scalar(
        value,
        field === 'number' && path.includes('card') ? 'card_number' : field,
        this.current.isLogin,
        path,
      );
    }
    if (!isObject(value)) return value;
    const members = Object.entries(value).map(
      ([name, each]) => [name, `${path}.${name}`.replace(/^\./, ''), each] as const,
    );
    return Object.fromEntries(
      members
        .filter(([, at, each]) => !this.isKey(`body:${at}`, each))
        .map(([name, at, each]) => [name, this.generalized(each, at)]),
    );
  }

  /** Returns a value, or the placeholder that replaces it. The `field` of a segment of the path is a slash and the segment before it. */
  private scalar(
    value: string | number,
    field: string,
    isOfLogin = this.current.isLogin,
    path = field,
  ): string | number {
    const text = String(value);
    if (text === '') return text;
    const isName = field.startsWith('/') || ID.test(field) || ORDER.test(nounOf(field));
    const isClear = isUnlikelyByChance(text) || isName || /\D../.test(text);
    const known = this.values
      .withText(text)
      .find((each) => (each.keep === undefined ? isClear : isUnlikelyByChance(text)));
    const found = known ?? this.kept(text, field, isName) ?? this.own(value, field) ?? this.personal(text, field, path);
    const keepsType = typeof value === 'number' && found?.origin.startsWith('personal') === true;
    if (found !== undefined) return keepsType ? Number(found.placeholder) || 0 : this.use(found);
    const parts = this.values.within(text);
    const rest = parts.reduce((now, each) => now.replaceAll(each.text, () => this.use(each)), text);
    if (SIGNATURE.test(field)) this.current.flaws.push(`its ${field} looks like a signature`);
    const isNamed = !field.startsWith('/') && [SECRET, PASSWORD, SIGNATURE].some((words) => words.test(field));
    const isRowId = ROW_ID.test(text) && ((ID.test(field) && /ids?$/i.test(field)) || PRODUCT_WORDS.test(field));
    const isCredential =
      (isOfLogin && !field.startsWith('/') && !isPublicLoginField(field, text)) ||
      this.credentialIndex.within(rest).length > 0;
    if (isNamed || isCredential || (!isRowId && SECRET_LOOKING_VALUE.test(rest.replace(/[\w"]*[=:]\{/g, ''))))
      return this.use(this.secret(text, field));
    this.literals.add(text);
    return parts.length === 0 ? value : rest;
  }

  private use(value: PlaceholderValue): string {
    this.current.uses.add(value);
    return value.placeholder;
  }

  /**
   * Finds an earlier response that gave the text, and keeps the value from there. A short value, such as a row number, counts only where the words around it
   * speak of the same kind of resource.
   */
  private kept(text: string, field: string, isName: boolean): PlaceholderValue | undefined {
    const isSure = isUnlikelyByChance(text) ? !this.literals.has(text) : SECRET.test(field) && text.length > 3;
    if (!isSure && (!isName || isUnlikelyByChance(text))) return undefined;
    const noun = nounOf(field.replace(/^\/|^x-/, '')).replace(/^id$/, '');
    for (const template of this.responses.mayHave(text)) {
      const { word, written, places, isWrite, gives } = template;
      const isAbout = (source: string) =>
        (source.startsWith('/')
          ? ID.test(source.replace(/.*\//, '')) || nounOf(source.slice(1)) === noun
          : /\d/.test(text)) && `${source} ${source.startsWith('/') ? word : ''}`.toLowerCase().includes(noun);
      const source = places.of(text, isSure).find((each) => isSure || isAbout(each));
      if (source === undefined) continue;
      const namesResource = isWrite && !SECRET.test(field) && !LOGS_IN.test(word);
      const wanted = /^authorization$/.test(field) ? 'token' : noun || nounOf(word);
      const origin = JSON.stringify([written.call, word, source, namesResource ? null : written]);
      const value = this.values.add(text, origin, () => {
        const name = this.values.takeName(wanted).replace(/^(order|id)-2$/, '$1Id');
        return { placeholder: `{${name}}`, namesResource, keep: { [name]: source } };
      });
      if (!gives.includes(value)) gives.push(value);
      return value;
    }
    return undefined;
  }

  /** Recognizes a name that the client has chosen for its order or its user, and bases it on `{order}`. A new user's password is made up. */
  private own(value: string | number, field: string): PlaceholderValue | undefined {
    const [text, noun, { word }] = [String(value), nounOf(field.replace('/', '')), this.current];
    const isRegistering = REGISTERS.test(word);
    if (PASSWORD.test(field) && isRegistering)
      return this.values.add(text, 'password', () => ({ placeholder: MADE_UP_PASSWORD, namesResource: false }));
    const isGiven = this.order !== undefined && text.includes(this.order);
    const isOrder = ORDER.test(noun) && (UUID.test(text) || (this.ownNames !== 'none' && /\d/.test(text)));
    const isPerson =
      PERSON.test(noun) &&
      !field.startsWith('/') &&
      (isRegistering || (this.ownNames === 'orders and users' && !this.current.hasPassword));
    if (typeof value === 'number' || this.literals.has(text) || !(isGiven || isOrder || isPerson)) return undefined;
    const origin = `own ${isPerson ? word : ''} ${noun}`;
    const count = this.values.countOf(origin);
    const name = `{order}${count === 0 ? '' : `-${count + 1}`}`;
    const placeholder = isGiven
      ? text.replaceAll(this.order ?? '', '{order}')
      : UUID.test(text)
        ? '{order.uuid}'
        : text.includes('@')
          ? `${name}@example.test`
          : name;
    return this.values.add(text, origin, () => ({ placeholder, namesResource: !isPerson }));
  }

  /** Replaces personal data by a made-up value. A login needs the real value, so there it becomes a variable. */
  private personal(text: string, field: string, path: string): PlaceholderValue | undefined {
    const placeholder = this.personalFields && madeUpFor(field.startsWith('/') ? '' : path, text);
    if (placeholder === undefined || SECRET.test(field) || PASSWORD.test(field)) return undefined;
    if (this.current.isLogin && !REGISTERS.test(this.current.word)) return this.secret(text, field);
    if (placeholder.length > 20 && SECRET_LOOKING_VALUE.test(text)) return this.secret(text, field);
    this.personalFields?.push(field.replace(/^\//, ''));
    return this.values.add(text, `personal ${placeholder}`, () => ({ placeholder, namesResource: false }));
  }

  private secret(text: string, field: string): PlaceholderValue {
    const base =
      `CLIENT_${field.replace(/^\/|^x-/, '').replace(/(?<=[a-z])(?=[A-Z])/g, '_') || 'secret'}`.toUpperCase();
    const name = this.variables.get(text) ?? this.variableNames.take(base.replace(/\W/g, '_')).replace('-', '_');
    this.variables.set(text, name);
    this.secrets[name] = text;
    return this.values.add(text, `secret ${name}`, () => ({ placeholder: `{env.${name}}`, namesResource: false }));
  }
}
