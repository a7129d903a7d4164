/** What an answer of a server means: by the signs in the file, or else by its status. */

import { createHash } from 'node:crypto';
import { Digits } from '../../../../io/exact-json.ts';
import { filled, filledText, isObject, jsonIn, leavesOf, pointedAt, type Values } from '../../../../io/values.ts';
import { excerpt } from '../../../../model/excerpt.ts';
import { type KeyForm, MEANING_NAMES, type Meaning, type Meanings, type Sign } from '../file/answer-schema.ts';
import { type CallEvent, CLIENT, callsIn, type Event, outcomeOfStatus } from '../history/events.ts';

export interface Reply {
  readonly status: number;
  readonly text: string;
  readonly json: unknown;
  readonly location?: string | undefined;
}

export const isRedirect = (status: number): boolean => status >= 300 && status < 400;

const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || (isObject(value) && Object.keys(value).length === 0);

/** A sign without a status never turns an error into a success, nor "try again" into a definite answer. */
function mayMean(meaning: Meaning, status: number): boolean {
  if (meaning === 'unknown' || status < 400) return true;
  return meaning !== 'done' && outcomeOfStatus(status) === 'refused';
}

function fits(meaning: Meaning, { status, text, location, ...pointers }: Sign, reply: Reply, values: Values): boolean {
  const has = ([pointer, wanted]: readonly [string, unknown]) => {
    const found = pointedAt(reply.json, pointer);
    return [wanted].flat().some((each) => (each === '*' ? !isEmpty(found) : filled(each, values) === (found ?? null)));
  };
  return (
    (status === undefined ? mayMean(meaning, reply.status) : [status].flat().includes(reply.status)) &&
    (text === undefined || reply.text.includes(filledText(text, values))) &&
    (location === undefined || reply.location?.includes(filledText(location, values)) === true) &&
    Object.entries(pointers).every(has)
  );
}

/** What a request says of its answers, or what the file says of all. */
type Said = Meanings & { readonly graphql?: string | undefined };

/** Undefined if no sign fits. A GraphQL error does not say that nothing happened, unless the file says what it means. */
export function meaningOf(reply: Reply, said: readonly Said[], values: Values): Meaning | undefined {
  const meant = MEANING_NAMES.find((meaning) =>
    said.flatMap((each) => each[meaning] ?? []).some((sign) => fits(meaning, sign, reply, values)),
  );
  const isError = said.some(({ graphql }) => graphql !== undefined) && !isEmpty(pointedAt(reply.json, '/errors'));
  return isError && (meant === undefined || !JSON.stringify(said).includes('"/errors')) ? 'unknown' : meant;
}

/** What an error says is wrong with the request, if a member of the file can put that right. */
export function demandOf({ status, text }: Reply): CallEvent['demands'] {
  if (![400, 401, 403, 422, 428].includes(status)) return undefined;
  return /signature|hmac/i.test(text) ? 'signature' : /idempoten|key.*uuid|uuid.*key/is.test(text) ? 'key' : undefined;
}

/** The name of a member is taken word by word: `paidAt` and `paid_at` end in "at". */
const endsIn = (words: string): RegExp => new RegExp(`(^|[ ._-])(${words})$`, 'i');
const ID_OR_TIME = endsIn(
  'ids?|uuid|key|token|ref|reference|etag|hash|digest|nonce|at|time|date|timestamp|created|updated|ms|duration|elapsed|took',
);
/** It depends on what other orders have done, so only whether it is zero tells something. */
const COUNTER = endsIn('count|total|size|length|index|position|seq|sequence|number|version|revision|balance|attempts?');
const CODE = endsIn('code|status|state|result');

/** Each word once, and none that has a digit. */
const wordsIn = (text: string): string =>
  [...new Set(text.match(/[\p{L}\d_.:+-]+/gu)?.filter((word) => !/\d/.test(word)))].sort().join(' ');

/** What a member says besides ids and times; empty if that is nothing. */
function gistOf(name: string, value: unknown): string {
  if (ID_OR_TIME.test(name)) return '';
  if (value instanceof Digits) return '';
  if (typeof value === 'number') return value > 1e9 ? '' : String(COUNTER.test(name) ? Math.sign(value) : value);
  const text = String(value);
  return CODE.test(name) && /^[A-Z]?\d{1,3}$/.test(text) ? text : wordsIn(text);
}

/**
 * The same digests for two answers that differ only in ids, times and counts, or in how often and in which order they say
 * something. An id that is missing is such a difference. `scrubbed` replaces what is new in every run, such as its folder.
 */
export function shapeOf(
  { status, text, json, location = '' }: Reply,
  scrubbed: (text: string) => string,
): NonNullable<CallEvent['shape']> {
  const members = leavesOf(json).map(([dotted, value]) => {
    const name = dotted.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/(^|\.)[^.]*\d[^.]*/g, '');
    const gist = gistOf(name, typeof value === 'string' ? scrubbed(value) : value);
    const sign = dotted === '' ? { text: String(value) } : { [`/${dotted.replaceAll('.', '/')}`]: value };
    return [gist && `${name} ${gist}`, sign] as const;
  });
  const said: readonly (readonly [gist: string, sign: object])[] = [
    ...members,
    [wordsIn(scrubbed(location)), { location: location.replace(/\?.*/, '') }],
    [status === 202 || isRedirect(status) ? String(status) : '', { status }],
    [json === undefined ? wordsIn(scrubbed(text)) : '', { text: '…' }],
  ];
  const digest = (gist: string) => createHash('sha256').update(gist).digest('hex').slice(0, 8);
  return Object.fromEntries(said.flatMap(([gist, sign]) => (gist === '' ? [] : [[digest(gist), sign]])));
}

const nameOf = ({ effect, verb, shape }: CallEvent): string =>
  `${effect}.${verb} ${Object.keys(shape ?? {})
    .sort()
    .join(' ')}`;

const UUID = /^"?[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}"?$/;
const formOf = (key: string): KeyForm => (!UUID.test(key) ? 'plain' : key.startsWith('"') ? 'quoted' : 'uuid');

/** The successes of the run without faults, which later runs are compared with, and the forms of their keys. */
export function usualAnswersIn(events: readonly Event[]): string[] {
  const successes = callsIn(events).filter(({ from, outcome }) => from === CLIENT && outcome !== 'refused');
  const forms = successes.flatMap(({ key }) => (key === null ? [] : [formOf(key)]));
  return [...new Set([...successes.filter(({ shape }) => shape !== undefined).map(nameOf), ...forms])];
}

const DONE_ALREADY = /duplicate|dedup|already|replay|idempotent/i;
const NOT_DONE = /fail|error|declin|reject|refus|cancel|progress|pending|processing|running|retry|later/i;

/** A success that only tells a repeat that it is one stands for the success of the first try. */
function saysDoneAlready({ text = '' }: CallEvent): boolean {
  const json = jsonIn(text);
  const said =
    json === undefined ? text : String(leavesOf(json).filter(([, value]) => value !== false && value !== ''));
  const isDenied = leavesOf(json).some(([name, value]) => value === false && /(ok|success)$/i.test(name));
  return DONE_ALREADY.test(said) && !NOT_DONE.test(said) && !isDenied;
}

/**
 * The last success of an order, if it may be none: only its status says that it is one, and it is not the usual answer.
 * `usual` is undefined in the run without faults, where only a redirect is in doubt. `sign` fits what is new in it.
 */
export function doubtfulSuccess(
  events: readonly Event[],
  order: string,
  usual: readonly string[] | undefined,
): { readonly call: CallEvent; readonly sign: object | undefined } | undefined {
  const requests = callsIn(events).filter(({ from, subject }) => from === CLIENT && subject === order);
  const last = requests.at(-1);
  const successes = requests.filter(
    ({ effect, verb, outcome }) => effect === last?.effect && verb === last.verb && outcome === 'ok',
  );
  const isRepeat = (call: CallEvent) =>
    requests.find(({ effect, verb }) => effect === call.effect && verb === call.verb) !== call;
  const isDoubtful = (call: CallEvent) =>
    call.shape !== undefined &&
    (usual === undefined ? isRedirect(call.status ?? 200) : !usual.includes(nameOf(call))) &&
    !(isRepeat(call) && saysDoneAlready(call));
  const call = successes.every(isDoubtful) ? successes.at(-1) : undefined;
  const news = Object.entries(call?.shape ?? {}).filter(([digest]) => !usual?.some((each) => each.includes(digest)));
  /** If the usual answer has a sign, all of this one seems new. */
  const hasUsual = usual?.some((each) => each.startsWith(`${call?.effect}.${call?.verb} `)) ?? true;
  const [, sign] = news.find(([, each]) => hasUsual || NOT_DONE.test(JSON.stringify(each))) ?? [];
  return call && { call, sign };
}

/** Asks the user to say in the file what a response means. `matcher` is one that would fit it. */
export function askForMeaning(seen: string, matcher?: object): string {
  const example = matcher === undefined ? '' : `, by a sign such as ${excerpt(JSON.stringify(matcher))}`;
  return `${seen}: say what this answer means, under "done", "failed", "pending" or "unknown" of its request${example}`;
}

export const answerText = ({ status, text, location }: Reply): string =>
  `${status}${isRedirect(status) ? ` to ${excerpt(location ?? 'nowhere')}` : ''} ${excerpt(text.replace(/\s+/g, ' '))}`.trimEnd();
