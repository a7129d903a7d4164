/**
 * The routes of an API as the kit gets them: plain data, in which each value of a request names its source. A binding
 * has no sample, so none can be paid.
 */
import { isDeepStrictEqual } from 'node:util';
import type { Listing } from '../../io/listing.ts';
import { asText, isObject, memberAt } from '../../io/values.ts';

export type Path = readonly string[];

export type Term =
  | { readonly from: 'act'; readonly path: Path }
  /** The key of the hooks, the idempotency key of the route, and the API's id. */
  | { readonly from: 'order' | 'key' | 'id' }
  /** `variable`: it was read from there, and may be a secret. `agreesWith`: if the act has that member, it must be equal. */
  | { readonly from: 'constant'; readonly value: unknown; readonly variable?: string; readonly agreesWith?: Path }
  | { readonly from: 'text'; readonly parts: Text }
  | { readonly from: 'object' | 'list'; readonly members: Members };

export type Text = readonly (string | Term)[];
export type Members = readonly (readonly [name: string, term: Term])[];

export interface BoundRoute {
  readonly verb: 'do' | 'prepare' | 'commit' | 'abort' | 'list' | 'read';
  readonly method: string;
  readonly path: Text;
  readonly headers: Members;
  /** That of the first route is laid over the whole act. */
  readonly body: Term | undefined;
  readonly isForm: boolean;
}

export interface Binding {
  /** The first one begins the effect. With `read`, a known id is looked up there. */
  readonly routes: readonly [BoundRoute, ...BoundRoute[]];
  /** Where the first answer has the id. */
  readonly idAt: string;
  /** The status by which the API declines for good, if a status alone says that. */
  readonly refusal: number | undefined;
  readonly listing: Listing;
  /** What the items of one order have, by JSON pointer. Undefined: its key, anywhere. */
  readonly where: Members | undefined;
  /** What a 404 at `list` means until the API has accepted the order. Afterwards it is always unknown. */
  readonly notFound: 'absent' | 'unknown';
}

export interface Sources extends Readonly<Record<'order' | 'key' | 'id', string>> {
  readonly act: object;
}

/** The request could not carry the act as it was signed. The message names members, and none of their values. */
export class Unfit extends Error {}

export const nameOf = (path: Path): string => ['act', ...path].join('.');
export const beginsWith = (path: Path, start: Path): boolean => start.every((name, index) => path[index] === name);

/** The terms that it is made of, down to their sources. */
export function sourcesOf(term: string | Term): readonly Term[] {
  if (typeof term === 'string') return [];
  if ('members' in term) return term.members.flatMap(([, each]) => sourcesOf(each));
  return term.from === 'text' ? term.parts.flatMap(sourcesOf) : [term];
}

const clash = (path: Path): Unfit => new Unfit(`the file would send another value in place of ${nameOf(path)}`);
const joined = (kind: 'object' | 'list', members: readonly (readonly [string, unknown])[]): unknown =>
  kind === 'list' ? members.map(([, value]) => value) : Object.fromEntries(members);

export function evaluate(term: Term, sources: Sources): unknown {
  if ('members' in term)
    return joined(
      term.from,
      term.members.map(([name, each]) => [name, evaluate(each, sources)]),
    );
  if (term.from === 'text') return textOf(term.parts, sources, String);
  if (term.from === 'constant') {
    const signed = term.agreesWith && memberAt(sources.act, term.agreesWith);
    if (signed !== undefined && !isDeepStrictEqual(signed, term.value)) throw clash(term.agreesWith ?? []);
    return term.value;
  }
  const value = term.from === 'act' ? memberAt(sources.act, term.path) : sources[term.from] || undefined;
  if (value === undefined) throw new Unfit(`${term.from === 'act' ? nameOf(term.path) : 'the id'} is missing`);
  return value;
}

function textOf(parts: Text, sources: Sources, encode: (text: string) => string): string {
  const texts = parts.map((part) => {
    if (typeof part === 'string') return part;
    const value = evaluate(part, sources);
    if (typeof value !== 'object') return encode(String(value));
    throw new Unfit(`${'path' in part ? nameOf(part.path) : 'a constant'} must be a text or a number`);
  });
  return texts.join('');
}

/** Adds to the act, and replaces a member only by a term that is made of that member, such as "{amount}.00". */
function overAct(term: Term, sources: Sources, path: Path): unknown {
  const signed = memberAt(sources.act, path);
  if ('members' in term && isObject(signed) && Array.isArray(signed) === (term.from === 'list')) {
    const own = term.members.map(([name, each]) => [name, overAct(each, sources, [...path, name])] as const);
    return joined(term.from, [...new Map([...Object.entries(signed), ...own])]);
  }
  const value = evaluate(term, sources);
  const isMadeOfIt = sourcesOf(term).some((each) => each.from === 'act' && beginsWith(each.path, path));
  if (signed === undefined || isMadeOfIt || isDeepStrictEqual(signed, value)) return value;
  throw clash(path);
}

/** `{ metadata: { order } }` is the field `metadata[order]`. A member that is null or empty has no field. */
function fieldsOf(value: unknown, name: string): readonly string[] {
  if (!isObject(value)) return value === null ? [] : [[name, String(value)].map(encodeURIComponent).join('=')];
  return Object.entries(value).flatMap(([member, inner]) => {
    const field = name === '' ? member : `${name}[${member}]`;
    const fields = fieldsOf(inner, field);
    const isMisread = Array.isArray(value) ? fields.length === 0 : /^$|[[\]]/.test(member);
    if (isMisread)
      throw new Unfit(`a form cannot carry "${field}": a name is empty or has brackets, or an item is empty`);
    return fields;
  });
}

/** An empty segment, or one of dots, would lead to another route. */
function pathOf({ path }: BoundRoute, sources: Sources): string {
  const strays = (text: string) => text.replace(/\?.*/, '').match(/\/\.{0,2}(?=\/|$)/g)?.length;
  const text = textOf(path, sources, encodeURIComponent);
  if (strays(text) === strays(textOf(path, sources, () => 'x'))) return text;
  throw new Unfit('a value in the path is empty, or only dots');
}

/** An API may prefer the query to the body, so a literal there must agree with the act's member of that name. */
function checkQuery({ path }: BoundRoute, sources: Sources): void {
  const [, query] = textOf(path, sources, () => '\0').split('?');
  for (const [name, value] of new URLSearchParams(query)) {
    const member = name.replaceAll(']', '').split(/[.[]/);
    if (!value.includes('\0') && (asText(memberAt(sources.act, member)) ?? value) !== value) throw clash(member);
  }
}

export interface Request {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: string | undefined;
}

/** Throws {@link Unfit}. */
export function requestOf(route: BoundRoute, sources: Sources): Request {
  const { verb, body, isForm } = route;
  if (['do', 'prepare', 'commit'].includes(verb)) checkQuery(route, sources);
  const content = body && (verb === 'do' || verb === 'prepare' ? overAct(body, sources, []) : evaluate(body, sources));
  const type = isForm ? 'application/x-www-form-urlencoded' : 'application/json';
  const headers = route.headers.map(([name, term]) => [name, textOf([term], sources, String)] as const);
  const [broken] = headers.find(([, text]) => /[^\t -~\x80-\xff]/.test(text)) ?? [];
  if (broken !== undefined) throw new Unfit(`the header ${broken} cannot carry its value`);
  return {
    path: pathOf(route, sources),
    headers: { 'content-type': type, ...Object.fromEntries(headers) },
    body: body && (isForm ? fieldsOf(content, '').join('&') : JSON.stringify(content)),
  };
}
