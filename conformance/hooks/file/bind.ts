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
 */

import { type InputProblem, type Parsed, parsed, pointerOf } from '../../../model/input.ts';
import { decoded } from '../../../model/lenient.ts';
import { isForOneOrder } from '../../harness/effects-file/items.ts';
import { type Effect, isFirst, type Route, routeOf, type Spec, variableOf } from '../../harness/effects-file/spec.ts';
import { cloneInOurRealm } from '../../io/realms.ts';
import { isObject, leavesOf, memberAt, PLACEHOLDER, placeholdersIn, withField } from '../../io/values.ts';
import {
  type Binding,
  type BoundRoute,
  beginsWith,
  type Members,
  nameOf,
  type Path,
  type Term,
  type Text,
} from '../../kit/hooks/binding.ts';

export interface Bound {
  readonly binding: Binding;
  readonly sample: Readonly<Record<string, unknown>>;
}

/**
 * Decides where the value for a literal at this path of a body comes from, unless `bind` says so. With `in doubt`, the file is refused.
 * Undefined is for an object whose fields are decided one by one.
 */
type Rule = (literal: unknown, path: Path) => Term | 'in doubt' | undefined;

const namesIn = (template: unknown): readonly string[] => placeholdersIn(JSON.stringify(template ?? null));
/** Whether it has no placeholder. */
const isPlain = (template: unknown): boolean => namesIn(template).length === 0;
/** Whether it has a placeholder for a field of the act, such as {amount}. */
const namesAct = (template: unknown): boolean =>
  namesIn(template).some((name) => !/^(order|key|id|env\..*)$/.test(name));
const literalsIn = (template: unknown): readonly unknown[] =>
  leavesOf(template)
    .map(([, value]) => value)
    .filter(isPlain);
const isNumeric = (value: unknown): boolean =>
  typeof value === 'number' || /^([A-Z]{3} ?|\p{Sc})?-?\d[\d.,]*( ?[A-Z]{3})?$/u.test(String(value));
const isFlag = (value: unknown): boolean => value === null || typeof value === 'boolean';
const isNote = (path: Path): boolean => path.slice(0, -1).includes('metadata');
/** A number that stands by itself in a text, unlike those of "{amount}.00" and "2026-{order}". */
const FREE_NUMBER = /(^|[\s:=>"'(\p{Sc}])\d[\d.]*($|[\s,;&<"')}])/u;
const wordsIn = (text: unknown): string => ` ${`${text}`.replace(/[^\p{L}\d_]+/gu, ' ').trim()} `;
const constant = (value: unknown): Term => ({ from: 'constant', value });
const pathOf = ({ path }: Route): string => path.replace(/(?<=\/):(\w+)|(?<==):(id|order)\b/g, '{$1$2}');

class Binder {
  readonly problems: InputProblem[] = [];
  readonly sample: Record<string, unknown> = {};
  private readonly sampled: Path[] = [];
  /** The places of `bind` that have named a literal. */
  private readonly used = new Set<string>();
  private readonly texts: (readonly [route: Route, pointer: string, template: string])[] = [];
  private readonly spec: Spec;
  private readonly effect: Effect;

  constructor(spec: Spec, effect: Effect) {
    this.spec = spec;
    this.effect = effect;
  }

  /** The first route comes first: its samples tell what the literals of the others are. */
  route(route: Route, key = ''): BoundRoute {
    const [, place, name = ''] = (route.method === 'GET' ? null : /^(\w+):(.*)/.exec(key)) ?? [];
    const part = route.form === undefined ? 'body' : 'form';
    const written = route[part] ?? {};
    if (!isObject(written) || (Array.isArray(written) && isFirst(route.verb)))
      this.refuse(route, `/${part}`, 'As hooks its body must be an object.', 'Write one, or write hooks of your own.');
    const template = place === undefined || place === 'header' ? written : withField(written, name.split('.'), '{key}');
    const rule = isFirst(route.verb) ? this.firstRule(Object(written)) : this.laterRule(route);
    const body = route.method === 'GET' ? undefined : this.term(route, [part], template, rule);
    const headers = Object.entries({ ...this.spec.server?.headers, ...(place === 'header' && { [name]: '{key}' }) });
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

  where(list: Route): Members | undefined {
    if (list.count !== undefined) return [];
    if (list.where === undefined) return isForOneOrder(list) ? [] : undefined;
    const rule: Rule = (literal, [pointer = '']) => this.laterRule(list)(literal, pointer.split('/').slice(1));
    return Object.entries(list.where).map(([pointer, is]) => [pointer, this.term(list, ['where', pointer], is, rule)]);
  }

  /** Headers, and the text around placeholders, once all samples are known. A short sample may be there by chance. */
  checkTexts(): void {
    const samples = leavesOf(this.sample).filter(([, each]) => !isFlag(each) && wordsIn(each).trim().length > 2);
    const reason = 'This text would be sent for every act, and may hold a sample.';
    for (const [route, pointer, template] of this.texts) {
      const words = wordsIn(template.replace(PLACEHOLDER, ' '));
      const [name] = samples.find(([, each]) => words.includes(wordsIn(each))) ?? [];
      const remedy = `Write its field of the act, as in {${name ?? 'amount'}}, or add "bind": { "${pointer}": "constant" } to "${route.verb}".`;
      if (name !== undefined || FREE_NUMBER.test(template)) this.refuse(route, pointer, reason, remedy);
    }
    for (const [header, text] of Object.entries(this.spec.server?.headers ?? {})) {
      const [name] = samples.find(([, each]) => `${each}` === text) ?? [];
      const remedy = `Write {${name}}, or {env.NAME} if it is the same for every act.`;
      if (name !== undefined) this.problems.push({ pointer: pointerOf(['serve', 'headers', header]), reason, remedy });
    }
  }

  checkBind(route: Route): void {
    for (const pointer of Object.keys(route.bind ?? {}).filter((each) => !this.used.has(route.verb + each)))
      this.refuse(route, '/bind', `"${pointer}" names no literal of this request.`, 'Write one as in "/body/amount".');
  }

  /**
   * A member without a placeholder is a sample. So are the literals of a member that wraps the act: it takes nothing from
   * the act by name, and has a number or is all that the body has.
   */
  private firstRule(body: Readonly<Record<string, unknown>>): Rule {
    const telling = Object.entries(body).filter(
      ([name, each]) => name !== 'metadata' && (namesAct(each) || literalsIn(each).length > 0),
    );
    return (literal, path) => {
      const member = body[path[0] ?? ''];
      const isWrapper = !namesAct(member) && (telling.length === 1 || literalsIn(member).some(isNumeric));
      const isItem = Array.isArray(memberAt(body, path.slice(0, -1)));
      if (isPlain(member) || (isWrapper && !isNote(path) && !isItem)) return { from: 'act', path };
      if (isObject(literal)) return undefined;
      return isFlag(literal) || isNote(path) ? constant(literal) : 'in doubt';
    };
  }

  /** A literal is a field of the act if the first request has a sample at its place. Any other must not look like a sample. */
  private laterRule({ verb }: Route): Rule {
    return (literal, path) => {
      if (this.sampled.some((each) => beginsWith(path, each))) return { from: 'act', path };
      if (isObject(literal)) return undefined;
      if (isNumeric(literal) || this.sampleLike(literal, path.at(-1)) !== undefined) return 'in doubt';
      return { from: 'constant', value: literal, ...(verb === 'commit' && { agreesWith: path }) };
    };
  }

  /** The member of the sample act that has this value, or this name. */
  private sampleLike(literal: unknown, name?: string): string | undefined {
    const leaves = leavesOf(this.sample, 'act');
    const same = leaves.find(([, each]) => !isFlag(each) && `${each}`.toLowerCase() === `${literal}`.toLowerCase());
    return (same ?? leaves.find(([each]) => !isNumeric(name) && each.split('.').at(-1) === name))?.[0];
  }

  /** Binds the value that the file has at `place` of the route, such as body, payment, amount. */
  private term(route: Route, place: Path, template: unknown, rule: Rule): Term {
    const [pointer, path] = [pointerOf(place), place.slice(1)];
    const isSplit = isObject(template) && Object.keys(route.bind ?? {}).some((each) => each.startsWith(`${pointer}/`));
    const isLiteral = path.length > 0 && isPlain(template) && !isSplit;
    const term = isLiteral ? (this.declared(route, pointer, template) ?? rule(template, path)) : undefined;
    if (term === 'in doubt') {
      const likely = this.sampleLike(template, path.at(-1)) ?? nameOf(path);
      const remedy = `Add "bind": { "${pointer}": "${likely}" } to "${route.verb}", or "constant" in place of "${likely}" if it is the same for every act.`;
      this.refuse(route, pointer, 'This value would be sent for every act, and may be a sample.', remedy);
      return constant(null);
    }
    if (term?.from === 'act') this.keep(term.path, template, route.form ?? route.body);
    if (term !== undefined) return term;
    if (isObject(template)) {
      const members: Members = Object.entries(template).map(([name, each]) => [
        name,
        this.term(route, [...place, name], each, rule),
      ]);
      return { from: Array.isArray(template) ? 'list' : 'object', members };
    }
    if (route.bind?.[pointer] === 'constant') this.used.add(route.verb + pointer);
    else if (!isNote(path)) this.texts.push([route, pointer, String(template)]);
    const parts = this.text(String(template));
    return parts.length === 1 && typeof parts[0] === 'object' ? parts[0] : { from: 'text', parts };
  }

  private declared({ verb, bind }: Route, pointer: string, literal: unknown): Term | undefined {
    const source = bind?.[pointer];
    if (source === undefined) return undefined;
    this.used.add(verb + pointer);
    return source === 'constant' ? constant(literal) : { from: 'act', path: source.split('.').slice(1) };
  }

  /** Adds a literal to the sample act, which has a list where the body has one. */
  private keep(path: Path, literal: unknown, body: unknown): void {
    this.sampled.push(path);
    let holder = this.sample;
    for (const [depth, name] of path.entries()) {
      const written = memberAt(body, path.slice(0, depth + 1));
      const value = depth === path.length - 1 ? cloneInOurRealm(literal) : Array.isArray(written) ? [] : {};
      while (Array.isArray(holder) && holder.length < Number(name)) holder.push({});
      if (!Object.hasOwn(holder, name)) Object.defineProperty(holder, name, { value, enumerable: true });
      holder = Object(holder[name]);
    }
  }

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

  /** The first segment names a collection, and a number in the query of `list` is most often the size of a page. */
  private checkPath(route: Route): void {
    if (route.bind?.['/call'] === 'constant') return void this.used.add(`${route.verb}/call`);
    const [path = '', query] = pathOf(route).split('?');
    const isSample = ([name, value]: readonly [string, string]) =>
      (isNumeric(value) && route.verb !== 'list') ||
      this.sampleLike(isNumeric(value) ? null : value, name) !== undefined;
    const [suspect] = [
      ...path
        .split('/')
        .slice(2)
        .filter((each) => each !== '' && this.sampleLike(decoded(each)) !== undefined),
      ...[...new URLSearchParams(query)]
        .filter(isPlain)
        .filter(isSample)
        .map(([name]) => name),
    ];
    const remedy = 'Write its field of the act, as in {amount}, or add "bind": { "/call": "constant" } beside "call".';
    if (suspect !== undefined)
      this.refuse(route, '', `"${suspect}" in the path would be sent for every act, and may be a sample.`, remedy);
  }

  private refuse({ verb }: Route, within: string, reason: string, remedy: string): void {
    this.problems.push({ pointer: pointerOf(['effects', this.effect.name, verb]) + within, reason, remedy });
  }
}

/** `key`: where requests have their idempotency key. `verbs`: the routes that are used after the first. */
export function bind(
  spec: Spec,
  effect: Effect,
  key: string | undefined,
  verbs: readonly BoundRoute['verb'][],
): Parsed<Bound> {
  const binder = new Binder(spec, effect);
  const [first, list] = [effect.routes.find(({ verb }) => isFirst(verb)), routeOf(effect, 'list')] as [Route, Route];
  const unwritten = (route: Route): Route => (first.form && route.body === undefined ? { form: {}, ...route } : route);
  const later = verbs.flatMap((verb) => routeOf(effect, verb) ?? []).map(unwritten);
  const { each, count, state, held, stands, gone } = list;
  const isItem = /\{id\}|\{order\}[^/]*\/?$/.test(pathOf(list).replace(/\?.*/, ''));
  const binding: Binding = {
    routes: [binder.route(first, key), ...later.map((route) => binder.route(route, key))],
    idAt: first.id ?? '/id',
    refusal: typeof effect.refusal === 'object' ? undefined : (effect.refusal ?? 402),
    listing: { each, count, state, held, stands, gone },
    where: binder.where(list),
    notFound: isItem || list.absent === 404 ? 'absent' : 'unknown',
  };
  for (const route of [first, ...later]) binder.checkBind(route);
  binder.checkTexts();
  const { problems, sample } = binder;
  return problems.length > 0 ? { ok: false, problems } : parsed({ binding, sample });
}
