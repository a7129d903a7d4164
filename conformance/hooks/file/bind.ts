/**
 * Turns the routes of an effects file into a *binding*, which says where each value of a request comes from. The file has one example
 * payment, and the kit must send the payment of any act. For these routes
 *
 *     prepare: { call: POST /payments, body: { order: "{order}", amount: 900 } }
 *     commit:  { call: POST /payments/:id/capture, body: { amount: 900, final: true } }
 *
 * the result is
 *
 *     binding  prepare  POST /payments               order: the hook's key, amount: act.amount
 *              commit   POST /payments/{id}/capture  amount: act.amount, final: the constant true
 *     sample   { amount: 900 }
 *
 * So a literal of the first request is a *sample*: it stands for the field of the act at the same place. The tests use the samples as
 * their act. A literal of a later request is that field again if it has the same place, and otherwise a constant.
 *
 * No sample may remain in a binding, since it would be paid in production. So a file is refused if a literal may be a sample and has no
 * place in the act: a number, or the name or value of a sample, in a later body, `where`, a path, a query, a header, or beside a
 * placeholder in a string. The message names the `bind` that settles it.
 *
 * Each piece of a request becomes a `Term`, whose field `from` names its source: the `act`, a `constant`, the `order`, `key` or `id` of the call, or an
 * `object`, `list` or `text` of further terms. The first route is `prepare` or `do`, for which `isCreating` is true.
 */

import { type InputProblem, type Parsed, parsed, pointerOf } from '../../../model/input.ts';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { isForOneOrder } from '../../harness/effects-file/items.ts';
import {
  type EffectSpec,
  isCreating,
  type RouteSpec,
  routeOf,
  type Spec,
  variableOf,
} from '../../harness/effects-file/spec.ts';
import { cloneInOurRealm } from '../../io/realms.ts';
import { isObject, leavesOf, PLACEHOLDER, placeholdersIn, valueAtFieldPath, withField } from '../../io/values.ts';
import {
  type ActFieldPath,
  type Binding,
  type BoundRoute,
  beginsWith,
  type NamedTerms,
  nameOfActField,
  type Term,
  type Text,
} from '../../kit/hooks/binding.ts';

export interface BindingWithSample {
  readonly binding: Binding;
  readonly sample: Readonly<Record<string, unknown>>;
}

/**
 * Decides where the value for a literal at this path of a body comes from, unless the route's `bind` says so. The result is a `Term`, such
 * as "this field of the act" or "this constant". With `in doubt`, the file is refused. Undefined means that the fields of an object are
 * decided one by one.
 */
type LiteralRule = (literal: unknown, path: ActFieldPath) => Term | 'in doubt' | undefined;

const namesIn = (template: unknown): readonly string[] => placeholdersIn(JSON.stringify(template ?? null));
/** True for a value without any placeholder, such as `900` or `{ currency: "EUR" }`. */
const isLiteralValue = (template: unknown): boolean => namesIn(template).length === 0;
/**
 * True for a value with a placeholder for a field of the act, such as `{amount}`. The other placeholders are `{order}`, `{key}`, `{id}` and
 * `{env.NAME}`.
 */
const usesActField = (template: unknown): boolean =>
  namesIn(template).some((name) => !/^(order|key|id|env\..*)$/.test(name));
const literalsIn = (template: unknown): readonly unknown[] =>
  leavesOf(template)
    .map(([, value]) => value)
    .filter(isLiteralValue);
/** True for what looks like an amount: 900, "9.00", "EUR 9", "9,00 EUR" or "$9". */
const isNumeric = (value: unknown): boolean =>
  typeof value === 'number' || /^([A-Z]{3} ?|\p{Sc})?-?\d[\d.,]*( ?[A-Z]{3})?$/u.test(String(value));
const isFlag = (value: unknown): boolean => value === null || typeof value === 'boolean';
/** A value under `metadata` is only a note for the provider, and moves no money. */
const isInMetadata = (path: ActFieldPath): boolean => path.slice(0, -1).includes('metadata');
/** Matches a number that stands by itself, as in "pay 900 for {order}". The numbers in "{amount}.00" and "2026-{order}" do not. */
const STANDALONE_NUMBER = /(^|[\s:=>"'(\p{Sc}])\d[\d.]*($|[\s,;&<"')}])/u;
/** A shorter sample, such as 42, may be in a string by chance. */
const SHORTEST_SAMPLE = 3;
/** Puts one space around each word, so that `includes` finds only whole words: "to:acct_7" gives " to acct_7 ". */
const wordsIn = (text: unknown): string => ` ${`${text}`.replace(/[^\p{L}\d_]+/gu, ' ').trim()} `;
const constant = (value: unknown): Term => ({ from: 'constant', value });
/** Returns the path of a route with placeholders in one form: `/payments/:id` gives `/payments/{id}`. */
const pathOf = ({ path }: RouteSpec): string => path.replace(/(?<=\/):(\w+)|(?<==):(id|order)\b/g, '{$1$2}');

/** Binds the routes of one effect, and collects the sample act and the reasons to refuse the file. */
class Binder {
  readonly problems: InputProblem[] = [];
  readonly sample: Record<string, unknown> = {};
  /** The paths in the act that have a sample. */
  private readonly samplePaths: ActFieldPath[] = [];
  /** The entries of the routes' `bind` that were applied, each as the verb and the pointer. Any other entry is a mistake. */
  private readonly usedBinds = new Set<string>();
  /** The strings that have a placeholder. `checkTexts` looks for samples in them at the end. */
  private readonly texts: (readonly [route: RouteSpec, pointer: string, template: string])[] = [];
  private readonly spec: Spec;
  private readonly effect: EffectSpec;

  constructor(spec: Spec, effect: EffectSpec) {
    this.spec = spec;
    this.effect = effect;
  }

  /**
   * Binds one route. Call this for the first route first, since its samples tell what the literals of the others are. `key` says where a
   * request has its idempotency key, as in "header:Idempotency-Key" or "body:request_id".
   */
  route(route: RouteSpec, key = ''): BoundRoute {
    const [, keyPlace, keyName = ''] = (route.method === 'GET' ? null : /^(\w+):(.*)/.exec(key)) ?? [];
    const part = route.form === undefined ? 'body' : 'form';
    const written = route[part] ?? {};
    if (!isObject(written) || (Array.isArray(written) && isCreating(route.verb)))
      this.refuse(route, `/${part}`, 'As hooks its body must be an object.', 'Write one, or write hooks of your own.');
    const isKeyInBody = keyPlace !== undefined && keyPlace !== 'header';
    const template = isKeyInBody ? withField(written, keyName.split('.'), '{key}') : written;
    const rule = isCreating(route.verb) ? this.ruleOfFirstRoute(Object(written)) : this.ruleOfLaterRoute(route);
    const body = route.method === 'GET' ? undefined : this.term(route, [part], template, rule);
    const headers = Object.entries({
      ...this.spec.server?.headers,
      ...(keyPlace === 'header' && { [keyName]: '{key}' }),
    });
    this.checkPath(route);
    return {
      verb: route.verb as BoundRoute['verb'],
      method: route.method,
      path: this.text(pathOf(route)),
      headers: headers.map(([header, text]) => [header, { from: 'text', parts: this.text(text) }]),
      body,
      isForm: part === 'form',
    };
  }

  /**
   * Binds the filter by which the route `list` finds the items of one order, such as `{ "/order": "{order}" }`. It is empty if the route
   * returns only that order's items, and undefined if nothing tells them apart.
   */
  where(list: RouteSpec): NamedTerms | undefined {
    if (list.count !== undefined) return [];
    if (list.where === undefined) return isForOneOrder(list) ? [] : undefined;
    const rule: LiteralRule = (literal, [pointer = '']) =>
      this.ruleOfLaterRoute(list)(literal, pointer.split('/').slice(1));
    return Object.entries(list.where).map(([pointer, is]) => [pointer, this.term(list, ['where', pointer], is, rule)]);
  }

  /**
   * Refuses a header, or a string beside a placeholder, that has a sample in it. With the sample 900, "pay 900 for {order}" is refused.
   * Call this once all samples are known.
   */
  checkTexts(): void {
    const samples = leavesOf(this.sample).filter(
      ([, each]) => !isFlag(each) && wordsIn(each).trim().length >= SHORTEST_SAMPLE,
    );
    const reason = 'This text would be sent for every act, and may hold a sample.';
    for (const [route, pointer, template] of this.texts) {
      const words = wordsIn(template.replace(PLACEHOLDER, ' '));
      const [name] = samples.find(([, each]) => words.includes(wordsIn(each))) ?? [];
      const remedy = `Write its field of the act, as in {${name ?? 'amount'}}, or add "bind": { "${pointer}": "constant" } to "${route.verb}".`;
      if (name !== undefined || STANDALONE_NUMBER.test(template)) this.refuse(route, pointer, reason, remedy);
    }
    for (const [header, text] of Object.entries(this.spec.server?.headers ?? {})) {
      const [name] = samples.find(([, each]) => `${each}` === text) ?? [];
      const remedy = `Write {${name}}, or {env.NAME} if it is the same for every act.`;
      if (name !== undefined) this.problems.push({ pointer: pointerOf(['serve', 'headers', header]), reason, remedy });
    }
  }

  /** Refuses an entry of `bind` that names no literal of the route, as a misspelt pointer does. */
  checkBind(route: RouteSpec): void {
    for (const pointer of Object.keys(route.bind ?? {}).filter((each) => !this.usedBinds.has(route.verb + each)))
      this.refuse(route, '/bind', `"${pointer}" names no literal of this request.`, 'Write one as in "/body/amount".');
  }

  /**
   * Decides the literals of the first request:
   *
   *     { amount: 900, order: "{order}" }              900 is a sample, as is every top field without a placeholder
   *     { payment: { amount: 900, id: "{order}" } }    900 is a sample, since `payment` only wraps the act
   *     { payment: { sum: "{amount}", to: "bob" } }    "bob" is in doubt, since it stands beside a named field of the act
   *     { payment: { sum: "{amount}", final: true } }  true is a constant, as is every such flag and all metadata
   *
   * A top field is a *wrapper* if it names no field of the act, and either has a number or is the only field with data.
   */
  private ruleOfFirstRoute(body: Readonly<Record<string, unknown>>): LiteralRule {
    const fieldsWithData = Object.entries(body).filter(
      ([name, each]) => name !== 'metadata' && (usesActField(each) || literalsIn(each).length > 0),
    );
    return (literal, path) => {
      const topField = body[path[0] ?? ''];
      const isWrapper =
        !usesActField(topField) && (fieldsWithData.length === 1 || literalsIn(topField).some(isNumeric));
      const isListItem = Array.isArray(valueAtFieldPath(body, path.slice(0, -1)));
      if (isLiteralValue(topField) || (isWrapper && !isInMetadata(path) && !isListItem)) return { from: 'act', path };
      if (isObject(literal)) return undefined;
      return isFlag(literal) || isInMetadata(path) ? constant(literal) : 'in doubt';
    };
  }

  /**
   * Decides the literals of a later request. A literal is a field of the act if the first request has a sample at the same path. Any other
   * is a constant, unless it is a number or resembles a sample, and so is in doubt. `agreesWith` makes the kit refuse an act that has
   * another value at that path.
   */
  private ruleOfLaterRoute({ verb }: RouteSpec): LiteralRule {
    return (literal, path) => {
      if (this.samplePaths.some((each) => beginsWith(path, each))) return { from: 'act', path };
      if (isObject(literal)) return undefined;
      if (isNumeric(literal) || this.sampleResembling(literal, path.at(-1)) !== undefined) return 'in doubt';
      return { from: 'constant', value: literal, ...(verb === 'commit' && { agreesWith: path }) };
    };
  }

  /**
   * Returns the field of the sample act that has this value, or else this name. With the sample `{ currency: "EUR" }`, the literal "eur"
   * gives "act.currency".
   */
  private sampleResembling(literal: unknown, name?: string): string | undefined {
    const leaves = leavesOf(this.sample, 'act');
    const same = leaves.find(([, each]) => !isFlag(each) && `${each}`.toLowerCase() === `${literal}`.toLowerCase());
    return (same ?? leaves.find(([each]) => !isNumeric(name) && each.split('.').at(-1) === name))?.[0];
  }

  /**
   * Binds the value that the file has at `place` of the route, such as ['body', 'payment', 'amount']. A literal is decided by `bind` or the
   * rule, an object field by field, and a string with placeholders piece by piece.
   */
  private term(route: RouteSpec, place: ActFieldPath, template: unknown, rule: LiteralRule): Term {
    const [pointer, path] = [pointerOf(place), place.slice(1)];
    const hasBindInside =
      isObject(template) && Object.keys(route.bind ?? {}).some((each) => each.startsWith(`${pointer}/`));
    const isLiteral = path.length > 0 && isLiteralValue(template) && !hasBindInside;
    const term = isLiteral ? (this.termFromBind(route, pointer, template) ?? rule(template, path)) : undefined;
    if (term === 'in doubt') {
      const likely = this.sampleResembling(template, path.at(-1)) ?? nameOfActField(path);
      const remedy = `Add "bind": { "${pointer}": "${likely}" } to "${route.verb}", or "constant" in place of "${likely}" if it is the same for every act.`;
      this.refuse(route, pointer, 'This value would be sent for every act, and may be a sample.', remedy);
      return constant(null);
    }
    if (term?.from === 'act') this.addToSample(term.path, template, route.form ?? route.body);
    if (term !== undefined) return term;
    if (isObject(template)) {
      const members: NamedTerms = Object.entries(template).map(([name, each]) => [
        name,
        this.term(route, [...place, name], each, rule),
      ]);
      return { from: Array.isArray(template) ? 'list' : 'object', members };
    }
    if (route.bind?.[pointer] === 'constant') this.usedBinds.add(route.verb + pointer);
    else if (!isInMetadata(path)) this.texts.push([route, pointer, String(template)]);
    const parts = this.text(String(template));
    return parts.length === 1 && typeof parts[0] === 'object' ? parts[0] : { from: 'text', parts };
  }

  /** Returns what the user has declared for this literal, as in `"bind": { "/body/total": "act.amount" }`. */
  private termFromBind({ verb, bind }: RouteSpec, pointer: string, literal: unknown): Term | undefined {
    const source = bind?.[pointer];
    if (source === undefined) return undefined;
    this.usedBinds.add(verb + pointer);
    return source === 'constant' ? constant(literal) : { from: 'act', path: source.split('.').slice(1) };
  }

  /** Adds a literal to the sample act at this path. The act gets a list where the body has one, and otherwise an object. */
  private addToSample(path: ActFieldPath, literal: unknown, body: unknown): void {
    this.samplePaths.push(path);
    let holder = this.sample;
    for (const [depth, name] of path.entries()) {
      const written = valueAtFieldPath(body, path.slice(0, depth + 1));
      const emptyContainer = Array.isArray(written) ? [] : {};
      const value = depth === path.length - 1 ? cloneInOurRealm(literal) : emptyContainer;
      while (Array.isArray(holder) && holder.length < Number(name)) holder.push({});
      if (!Object.hasOwn(holder, name)) Object.defineProperty(holder, name, { value, enumerable: true });
      holder = Object(holder[name]);
    }
  }

  /** Splits a string at its placeholders: "pay-{order}" gives "pay-" and the term for the key. */
  private text(template: string): Text {
    const parts = template.split(PLACEHOLDER).map((part, index) => (index % 2 === 0 ? part : this.placeholder(part)));
    return parts.filter((part) => part !== '');
  }

  private placeholder(name: string): Term {
    if (name === 'order' || name === 'key' || name === 'id') return { from: name };
    if (!name.startsWith('env.')) return { from: 'act', path: name.split('.') };
    const variable = name.slice('env.'.length);
    const [value, reason] = [variableOf(this.spec, variable), `{${name}} has no value.`];
    if (value === undefined && !this.problems.some((each) => each.reason === reason))
      this.problems.push({ pointer: '', reason, remedy: `Set ${variable}, and name it under "passEnv".` });
    return { from: 'constant', value, variable };
  }

  /**
   * Refuses a route whose URL has a sample in it, such as `/accounts/acct_7/payments` or `?amount=900`. The first segment names a
   * collection, and a number in the query of `list` is most often the size of a page, so neither counts.
   */
  private checkPath(route: RouteSpec): void {
    if (route.bind?.['/call'] === 'constant') return void this.usedBinds.add(`${route.verb}/call`);
    const [path = '', query] = pathOf(route).split('?');
    const isSample = ([name, value]: readonly [string, string]) =>
      (isNumeric(value) && route.verb !== 'list') ||
      this.sampleResembling(isNumeric(value) ? null : value, name) !== undefined;
    const segmentsAfterCollection = path.split('/').slice(2);
    const inPath = segmentsAfterCollection.filter(
      (each) => each !== '' && this.sampleResembling(decodeUrlPart(each)) !== undefined,
    );
    const inQuery = [...new URLSearchParams(query)].filter(isLiteralValue).filter(isSample);
    const [suspect] = [...inPath, ...inQuery.map(([name]) => name)];
    const remedy = 'Write its field of the act, as in {amount}, or add "bind": { "/call": "constant" } beside "call".';
    if (suspect !== undefined)
      this.refuse(route, '', `"${suspect}" in the path would be sent for every act, and may be a sample.`, remedy);
  }

  private refuse({ verb }: RouteSpec, within: string, reason: string, remedy: string): void {
    this.problems.push({ pointer: pointerOf(['effects', this.effect.name, verb]) + within, reason, remedy });
  }
}

/**
 * Returns the binding and the sample act, or all reasons to refuse the file. `key` says where requests have their idempotency key, and
 * `verbs` names the routes that are used after the first.
 */
export function bindRoutes(
  spec: Spec,
  effect: EffectSpec,
  key: string | undefined,
  verbs: readonly BoundRoute['verb'][],
): Parsed<BindingWithSample> {
  const binder = new Binder(spec, effect);
  const [first, list] = [effect.routes.find(({ verb }) => isCreating(verb)), routeOf(effect, 'list')] as [
    RouteSpec,
    RouteSpec,
  ];
  /** A later route without a body is sent as a form if the first one is. */
  const withFormOfFirst = (route: RouteSpec): RouteSpec =>
    first.form && route.body === undefined ? { form: {}, ...route } : route;
  const later = verbs.flatMap((verb) => routeOf(effect, verb) ?? []).map(withFormOfFirst);
  const { each, count, state, held, stands, gone } = list;
  /** For a URL such as `/payments/{id}`, 404 means that there is no such payment. For a search, it may mean a wrong path. */
  const isUrlOfOneItem = /\{id\}|\{order\}[^/]*\/?$/.test(pathOf(list).replace(/\?.*/, ''));
  const binding: Binding = {
    routes: [binder.route(first, key), ...later.map((route) => binder.route(route, key))],
    idAt: first.id ?? '/id',
    refusal: typeof effect.refusal === 'object' ? undefined : (effect.refusal ?? 402),
    listing: { each, count, state, held, stands, gone },
    where: binder.where(list),
    notFound: isUrlOfOneItem || list.absent === 404 ? 'absent' : 'unknown',
  };
  for (const route of [first, ...later]) binder.checkBind(route);
  binder.checkTexts();
  const { problems, sample } = binder;
  return problems.length > 0 ? { ok: false, problems } : parsed({ binding, sample });
}
