/**
 * Notices a success that may be none. Suppose that a server responds `200 { "state": "paid" }` without faults, and `200 {
 * "state": "declined" }` after a fault. If the file has no matcher for it, only the status says that the second is a success.
 * The harness must then not blame the program for the missing effect, but ask the user what that response means.
 *
 * So responses are compared by their *shape*: what they say, without ids, times and counts. A *usual* response has a shape that
 * the run without faults has seen for the same request.
 */
import { hash } from 'node:crypto';
import type { KeyForm } from '../../../conformance/harness/effects-file/answer-schema.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  type Event,
  requestsFor,
} from '../../../conformance/harness/events/events.ts';
import { LongInteger } from '../../../conformance/io/exact-json.ts';
import { leavesOf, parseUntrustedJson } from '../../../conformance/io/values.ts';
import { type CompleteResponse, isRedirect } from './response-meanings.ts';

/** Matches the name of a field whose last word is one of these. */
const endsIn = (words: string): RegExp => new RegExp(`(^|[ ._-])(${words})$`, 'i');
const ID_OR_TIME = endsIn(
  'ids?|uuid|key|token|ref|reference|etag|hash|digest|nonce|at|time|date|timestamp|created|updated|ms|duration|elapsed|took',
);
/** Such a number depends on what other orders have done, so only its sign is compared. */
const COUNTER = endsIn('count|total|size|length|index|position|seq|sequence|number|version|revision|balance|attempts?');
/** In such a field, a short value with digits, as "E12", is a code and not an id. */
const CODE = endsIn('code|status|state|result');
/** A larger number is taken for an id or a time. */
const MAX_MEANINGFUL_NUMBER = 1e9;

/** One part of a response, such as a field. */
interface ResponsePart {
  /** What the part says besides ids and times. It is empty if that is nothing. */
  readonly stableText: string;
  /** A matcher that fits it, which can be suggested to the user. */
  readonly matcher: object;
}

/** The words of a text, sorted and each once. A word with a digit may be an id, and is left out. */
function wordsIn(text: string): string {
  const words = text.match(/[\p{L}\d_.:+-]+/gu)?.filter((word) => !/\d/.test(word));
  return [...new Set(words)].sort().join(' ');
}

function stableTextOf(name: string, value: unknown): string {
  const isLongNumber = value instanceof LongInteger || (typeof value === 'number' && value > MAX_MEANINGFUL_NUMBER);
  if (ID_OR_TIME.test(name) || isLongNumber) return '';
  if (typeof value === 'number') return String(COUNTER.test(name) ? Math.sign(value) : value);
  const text = String(value);
  return CODE.test(name) && /^[A-Z]?\d{1,3}$/.test(text) ? text : wordsIn(text);
}

/** Splits camel case into words, and drops each index or id from the path: `items.0.paidAt` becomes `items.paid At`. */
const comparableName = (path: string): string =>
  path.replace(/([a-z])([A-Z])/g, '$1 $2').replace(/(^|\.)[^.]*\d[^.]*/g, '');

/**
 * A shape maps the digest of each part's stable text to a matcher for that part. Two responses get the same digests if they differ only in
 * the values of ids, times and counts, or in how often and in which order they say something. `scrubbed` takes out what is new in
 * every run, such as its folder.
 */
export function shapeOf(
  { status, text, json, location = '' }: CompleteResponse,
  scrubbed: (text: string) => string,
): NonNullable<CallEvent['shape']> {
  const fields = leavesOf(json).map(([path, value]): ResponsePart => {
    const name = comparableName(path);
    const stableText = stableTextOf(name, typeof value === 'string' ? scrubbed(value) : value);
    const isWholeBody = path === '';
    const matcher = isWholeBody ? { text: String(value) } : { [`/${path.replaceAll('.', '/')}`]: value };
    return { stableText: stableText && `${name} ${stableText}`, matcher };
  });
  /** A 201 and a 200 say the same, but "accepted" and a redirect do not. */
  const isStatusSignificant = status === 202 || isRedirect(status);
  const parts: readonly ResponsePart[] = [
    ...fields,
    { stableText: wordsIn(scrubbed(location)), matcher: { location: location.replace(/\?.*/, '') } },
    { stableText: isStatusSignificant ? String(status) : '', matcher: { status } },
    { stableText: json === undefined ? wordsIn(scrubbed(text)) : '', matcher: { text: '…' } },
  ];
  const digestOf = (stableText: string) => hash('sha256', stableText).slice(0, 8);
  return Object.fromEntries(
    parts
      .filter(({ stableText }) => stableText !== '')
      .map(({ stableText, matcher }) => [digestOf(stableText), matcher]),
  );
}

/** The request and the digests of its response, as one text: "pay.do 1f0c9a2e 77b3d410". */
function signatureOf({ effect, verb, shape = {} }: CallEvent): string {
  const digests = Object.keys(shape).sort();
  return `${effect}.${verb} ${digests.join(' ')}`;
}

const UUID = /^"?[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}"?$/;

function formOfKey(key: string): KeyForm {
  if (!UUID.test(key)) return 'plain';
  return key.startsWith('"') ? 'quoted' : 'uuid';
}

/**
 * What later runs need from the run without faults: the signatures of its successes, and the forms of the keys that were not
 * refused.
 */
export function responseSignaturesIn(events: readonly Event[]): string[] {
  const accepted = callsIn(events).filter(({ from, outcome }) => from === CLIENT && outcome !== 'refused');
  const signatures = accepted.filter(({ shape }) => shape !== undefined).map(signatureOf);
  const keyForms = accepted.flatMap(({ key }) => (key === null ? [] : [formOfKey(key)]));
  return [...new Set([...signatures, ...keyForms])];
}

const DONE_ALREADY = /duplicate|dedup|already|replay|idempotent/i;
const NOT_DONE = /fail|error|declin|reject|refus|cancel|progress|pending|processing|running|retry|later/i;

/**
 * Whether the response only says that the request was a duplicate, as `{ "duplicate": true }` does. That confirms the first
 * try.
 */
function saysDoneAlready({ text = '' }: CallEvent): boolean {
  const json = parseUntrustedJson(text);
  const fields = leavesOf(json);
  /** `"duplicate": false` and `"error": ""` do not say what their names do. */
  const affirmedFields = fields.filter(([, value]) => value !== false && value !== '');
  const words = json === undefined ? text : String(affirmedFields);
  const deniesSuccess = fields.some(([name, value]) => value === false && /(ok|success)$/i.test(name));
  return DONE_ALREADY.test(words) && !NOT_DONE.test(words) && !deniesSuccess;
}

/**
 * Looks at the tries of the order's last request. If all its successes are in doubt, it returns the last of them, with a matcher to
 * suggest. `usual` comes from `responseSignaturesIn`. It is undefined in the run without faults, where only a redirect is in doubt.
 */
export function doubtfulSuccess(
  events: readonly Event[],
  order: string,
  usual: readonly string[] | undefined,
): { readonly call: CallEvent; readonly sign: object | undefined } | undefined {
  const requests = requestsFor(order, events);
  const last = requests.at(-1);
  const tries = requests.filter(({ effect, verb }) => effect === last?.effect && verb === last.verb);
  const isDoubtful = (call: CallEvent) => {
    const isSuccessByStatusAlone = call.shape !== undefined;
    const isUnusual = usual === undefined ? isRedirect(call.status ?? 200) : !usual.includes(signatureOf(call));
    const isRetry = call !== tries[0];
    return isSuccessByStatusAlone && isUnusual && !(isRetry && saysDoneAlready(call));
  };
  const successes = tries.filter(({ outcome }) => outcome === 'ok');
  const call = successes.every(isDoubtful) ? successes.at(-1) : undefined;
  return call && { call, sign: matcherForNewPart(call, usual) };
}

/** A matcher for the first part of the response that no usual response has. */
function matcherForNewPart(
  { effect, verb, shape = {} }: CallEvent,
  usual: readonly string[] | undefined,
): object | undefined {
  const isUsualPart = (digest: string) => usual?.some((signature) => signature.includes(digest));
  const matchers = Object.entries(shape).flatMap(([digest, matcher]) => (isUsualPart(digest) ? [] : [matcher]));
  const hasUsualShape = usual?.some((signature) => signature.startsWith(`${effect}.${verb} `)) ?? true;
  /**
   * A response that a matcher of the file fits has no shape. If the usual one is such, all parts seem new, so one that sounds
   * like a failure is chosen.
   */
  return hasUsualShape ? matchers[0] : matchers.find((matcher) => NOT_DONE.test(JSON.stringify(matcher)));
}
