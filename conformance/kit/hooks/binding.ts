/**
 * Builds the requests to an existing API. A *binding* is the API's routes as plain data, in which each value of a
 * request is a *term* that names its source. A binding keeps none of the sample values of the effects file, so no test
 * amount can be paid by accident.
 *
 * The rule is that a request never contradicts the act that was signed. If it would, `RequestCannotCarryAct` is thrown and nothing is sent. `routes.ts` calls
 * `requestOf` for each request.
 *
 * For the act `{ "amount": 5 }`, a body with the terms `{ amount: act.amount, ref: order }` becomes `{ "amount": 5,
 * "ref": "9f2c…" }`. With the constant `amount: 7`, the request cannot carry the act.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Listing } from '../../io/listing.ts';
import { asText, isObject, valueAtFieldPath } from '../../io/values.ts';

/** The names that lead to a field of the act, such as `['to', 'iban']`. */
export type ActFieldPath = readonly string[];

export type Term =
  | { readonly from: 'act'; readonly path: ActFieldPath }
  /**
   * `order`: the one key that all hooks get for this payment. `key`: the idempotency key of one route, which is `order`
   * and the route's verb. `id`: the API's own id for the payment.
   */
  | { readonly from: 'order' | 'key' | 'id' }
  /**
   * `variable`: the environment variable that gave the value, which may be a secret. `agreesWith`: a field that, if the
   * act has it, must equal the value.
   */
  | {
      readonly from: 'constant';
      readonly value: unknown;
      readonly variable?: string;
      readonly agreesWith?: ActFieldPath;
    }
  | { readonly from: 'text'; readonly parts: Text }
  | { readonly from: 'object' | 'list'; readonly members: NamedTerms };

/** A string as its literal parts and terms, such as `/holds/` followed by the id. */
export type Text = readonly (string | Term)[];
/** The fields of an object, or the items of a list by their index. */
export type NamedTerms = readonly (readonly [name: string, term: Term])[];

export interface BoundRoute {
  /**
   * `do` pays at once. `prepare` reserves, `commit` pays the reservation, and `abort` releases it. `list` and `read`
   * show what exists.
   */
  readonly verb: 'do' | 'prepare' | 'commit' | 'abort' | 'list' | 'read';
  readonly method: string;
  readonly path: Text;
  readonly headers: NamedTerms;
  /** The body of `do` and `prepare` is merged into the whole act (`mergeIntoAct`). Any other body is sent as it is. */
  readonly body: Term | undefined;
  /** Whether the body is sent as a URL-encoded form, and not as JSON. */
  readonly isForm: boolean;
}

export interface Binding {
  /** The first route begins the effect. If there is a route `read`, it is used to look up a known id. */
  readonly routes: readonly [BoundRoute, ...BoundRoute[]];
  /** The JSON pointer to the id in the response to the first route. */
  readonly idAt: string;
  /** The status by which the API declines permanently, if a status alone says that. */
  readonly refusal: number | undefined;
  /** Where the response to `list` has its items, and what their states mean. */
  readonly listing: Listing;
  /**
   * The values, by JSON pointer, that mark a listed item as this order's. If undefined, the item has the order's key
   * anywhere.
   */
  readonly where: NamedTerms | undefined;
  /** What a 404 at `list` means until the API has accepted the order. Afterwards it is always unknown. */
  readonly notFound: 'absent' | 'unknown';
  /** How long the API keeps a reservation, if that is known. No request carries the length, so a longer reservation is refused. */
  readonly longestHoldMs?: number;
}

/** The values that terms are evaluated with. An empty string is a value that is not known yet. */
export interface TermValues extends Readonly<Record<'order' | 'key' | 'id', string>> {
  readonly act: object;
}

/** The request could not carry the act as it was signed. The message names fields, and none of their values. */
export class RequestCannotCarryAct extends Error {}

export const nameOfActField = (path: ActFieldPath): string => ['act', ...path].join('.');
export const beginsWith = (path: ActFieldPath, start: ActFieldPath): boolean =>
  start.every((name, index) => path[index] === name);

/** Returns the leaves of a term: all that it contains, without the objects, lists and strings around them. */
export function leafTermsOf(term: string | Term): readonly Term[] {
  if (typeof term === 'string') return [];
  if ('members' in term) return term.members.flatMap(([, each]) => leafTermsOf(each));
  return term.from === 'text' ? term.parts.flatMap(leafTermsOf) : [term];
}

const contradictionAt = (path: ActFieldPath): RequestCannotCarryAct =>
  new RequestCannotCarryAct(`the file would send another value in place of ${nameOfActField(path)}`);
const objectOrList = (kind: 'object' | 'list', members: readonly (readonly [string, unknown])[]): unknown =>
  kind === 'list' ? members.map(([, value]) => value) : Object.fromEntries(members);

/** Computes the value of a term. It throws if a value is missing, or if a constant contradicts the act. */
export function evaluate(term: Term, sources: TermValues): unknown {
  if ('members' in term)
    return objectOrList(
      term.from,
      term.members.map(([name, each]) => [name, evaluate(each, sources)]),
    );
  if (term.from === 'text') return textOf(term.parts, sources, String);
  if (term.from === 'constant') {
    const signed = term.agreesWith && valueAtFieldPath(sources.act, term.agreesWith);
    if (signed !== undefined && !isDeepStrictEqual(signed, term.value)) throw contradictionAt(term.agreesWith ?? []);
    return term.value;
  }
  const value = term.from === 'act' ? valueAtFieldPath(sources.act, term.path) : sources[term.from] || undefined;
  if (value === undefined)
    throw new RequestCannotCarryAct(`${term.from === 'act' ? nameOfActField(term.path) : 'the id'} is missing`);
  return value;
}

function textOf(parts: Text, sources: TermValues, encode: (text: string) => string): string {
  const texts = parts.map((part) => {
    if (typeof part === 'string') return part;
    const value = evaluate(part, sources);
    if (typeof value !== 'object') return encode(String(value));
    throw new RequestCannotCarryAct(
      `${'path' in part ? nameOfActField(part.path) : 'a constant'} must be a text or a number`,
    );
  });
  return texts.join('');
}

/**
 * Adds the term's fields to those of the act. It replaces a field of the act only by an equal value, or by a term that
 * is made from that field, such as "{amount}.00".
 */
function mergeIntoAct(term: Term, sources: TermValues, path: ActFieldPath): unknown {
  const signed = valueAtFieldPath(sources.act, path);
  if ('members' in term && isObject(signed) && Array.isArray(signed) === (term.from === 'list')) {
    const merged = term.members.map(([name, each]) => [name, mergeIntoAct(each, sources, [...path, name])] as const);
    return objectOrList(term.from, [...new Map([...Object.entries(signed), ...merged])]);
  }
  const value = evaluate(term, sources);
  const isMadeFromField = leafTermsOf(term).some((each) => each.from === 'act' && beginsWith(each.path, path));
  if (signed === undefined || isMadeFromField || isDeepStrictEqual(signed, value)) return value;
  throw contradictionAt(path);
}

/** Encodes a value as form fields, so that `{ metadata: { order } }` becomes `metadata[order]`. Null, `{}` and `[]` give no field. */
function formFieldsOf(value: unknown, name: string): readonly string[] {
  if (!isObject(value)) return value === null ? [] : [[name, String(value)].map(encodeURIComponent).join('=')];
  return Object.entries(value).flatMap(([key, inner]) => {
    const field = name === '' ? key : `${name}[${key}]`;
    const fields = formFieldsOf(inner, field);
    const isMisread = Array.isArray(value) ? fields.length === 0 : /^$|[[\]]/.test(key);
    if (isMisread)
      throw new RequestCannotCarryAct(
        `a form cannot carry "${field}": a name is empty or has brackets, or an item is empty`,
      );
    return fields;
  });
}

/** Counts the segments of a URL's path that are empty, `.` or `..`. */
const countDotOrEmptySegments = (url: string): number =>
  url.replace(/\?.*/, '').match(/\/\.{0,2}(?=\/|$)/g)?.length ?? 0;

/** Builds the path. It throws if a value adds such a segment, which would lead to another route. The route itself may have some, such as a final slash. */
function pathOf({ path }: BoundRoute, sources: TermValues): string {
  const text = textOf(path, sources, encodeURIComponent);
  const withHarmlessValues = textOf(path, sources, () => 'x');
  if (countDotOrEmptySegments(text) === countDotOrEmptySegments(withHarmlessValues)) return text;
  throw new RequestCannotCarryAct('a value in the path is empty, or only dots');
}

/** An API may prefer the query to the body, so a literal there must agree with the act's field of that name. */
function checkQuery({ path }: BoundRoute, sources: TermValues): void {
  const termMark = '\0';
  const [, query] = textOf(path, sources, () => termMark).split('?');
  for (const [name, value] of new URLSearchParams(query)) {
    const isLiteral = !value.includes(termMark);
    if (!isLiteral) continue;
    /** Both `to[iban]` and `to.iban` name a nested field. */
    const field = name.replaceAll(']', '').split(/[.[]/);
    const signed = asText(valueAtFieldPath(sources.act, field));
    if (signed !== undefined && signed !== value) throw contradictionAt(field);
  }
}

export interface BoundRequest {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
}

/** Builds the request of a route. Throws {@link RequestCannotCarryAct}. */
export function requestOf(route: BoundRoute, sources: TermValues): BoundRequest {
  const { verb, body, isForm } = route;
  if (['do', 'prepare', 'commit'].includes(verb)) checkQuery(route, sources);
  const content =
    body && (verb === 'do' || verb === 'prepare' ? mergeIntoAct(body, sources, []) : evaluate(body, sources));
  const type = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
  const headers = route.headers.map(([name, term]) => [name, textOf([term], sources, String)] as const);
  // A header may have only tabs, printable ASCII and the upper half of Latin-1.
  const [broken] = headers.find(([, text]) => /[^\t -~\x80-\xff]/.test(text)) ?? [];
  if (broken !== undefined) throw new RequestCannotCarryAct(`the header ${broken} cannot carry its value`);
  return {
    path: pathOf(route, sources),
    headers: { 'content-type': type, ...Object.fromEntries(headers) },
    body: body && (isForm ? formFieldsOf(content, '').join('&') : JSON.stringify(content)),
  };
}
