/**
 * Decides what a server's response means: `done`, `failed`, `pending` or `unknown`. The effects file may say so by *matchers*, which messages call signs, as
 * in `failed: { /state: Declined }`. If none fits, the status decides. `response-shapes.ts` guards against a success that the status alone gets
 * wrong.
 */

import {
  MEANING_NAMES,
  type Meaning,
  type Meanings,
  type ResponseMatcher,
} from '../../../conformance/harness/effects-file/answer-schema.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import {
  isObject,
  type PlaceholderLookup,
  textWithPlaceholdersFilled,
  valueAtJsonPointer,
  withPlaceholdersFilled,
} from '../../../conformance/io/values.ts';
import { excerpt } from '../../../model/excerpt.ts';
import { outcomeOfStatus } from '../history/calls.ts';

export interface CompleteResponse {
  readonly status: number;
  readonly text: string;
  readonly json: unknown;
  readonly location?: string | undefined;
}

export const isRedirect = (status: number): boolean => status >= 300 && status < 400;

const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || (isObject(value) && Object.keys(value).length === 0);

/**
 * Whether a matcher without a `status` may give this meaning. It never turns an error into a success, nor "try again" into a
 * definite answer.
 */
function mayMean(meaning: Meaning, status: number): boolean {
  if (meaning === 'unknown' || status < 400) return true;
  return meaning !== 'done' && outcomeOfStatus(status) === 'refused';
}

function fits(
  meaning: Meaning,
  { status, text, location, ...pointers }: ResponseMatcher,
  reply: CompleteResponse,
  values: PlaceholderLookup,
): boolean {
  /** `wanted` is one value, or a list of alternatives. */
  const hasValue = ([pointer, wanted]: readonly [string, unknown]) => {
    const found = valueAtJsonPointer(reply.json, pointer);
    return [wanted]
      .flat()
      .some((each) => (each === '*' ? !isEmpty(found) : withPlaceholdersFilled(each, values) === (found ?? null)));
  };
  return (
    (status === undefined ? mayMean(meaning, reply.status) : [status].flat().includes(reply.status)) &&
    (text === undefined || reply.text.includes(textWithPlaceholdersFilled(text, values))) &&
    (location === undefined || reply.location?.includes(textWithPlaceholdersFilled(location, values)) === true) &&
    Object.entries(pointers).every(hasValue)
  );
}

/** A part of the file that has matchers: a route, or `answers`, which holds for all routes. */
type MatcherSource = Meanings & { readonly graphql?: string | undefined };

/** Returns the first meaning in `MEANING_NAMES`, which has the most cautious first, for which a matcher fits. It is undefined if none does. */
export function meaningOf(
  reply: CompleteResponse,
  sources: readonly MatcherSource[],
  values: PlaceholderLookup,
): Meaning | undefined {
  const matchersFor = (meaning: Meaning) => sources.flatMap((source) => source[meaning] ?? []);
  const matched = MEANING_NAMES.find((meaning) =>
    matchersFor(meaning).some((matcher) => fits(meaning, matcher, reply, values)),
  );
  const isGraphql = sources.some(({ graphql }) => graphql !== undefined);
  if (!isGraphql || isEmpty(valueAtJsonPointer(reply.json, '/errors'))) return matched;
  /** A GraphQL error does not prove that nothing happened. So a matcher counts then only if the file has one for `/errors`. */
  const fileReadsErrors = JSON.stringify(sources).includes('"/errors');
  return matched !== undefined && fileReadsErrors ? matched : 'unknown';
}

/** The statuses with which a server may ask for a signature or an idempotency key. */
const MAY_DEMAND = [400, 401, 403, 422, 428];

/** Returns what an error says the request lacks, a signature or an idempotency key, since a field of the file can put that right. */
export function missingRequestPartIn({ status, text }: CompleteResponse): CallEvent['demands'] {
  if (!MAY_DEMAND.includes(status)) return undefined;
  if (/signature|hmac/i.test(text)) return 'signature';
  return /idempoten|key.*uuid|uuid.*key/is.test(text) ? 'key' : undefined;
}

/** Asks the user to say in the file what a response means. `matcher` is one that would fit it. */
export function textAskingForMatcher(seen: string, matcher?: object): string {
  const example = matcher === undefined ? '' : `, by a sign such as ${excerpt(JSON.stringify(matcher))}`;
  return `${seen}: say what this answer means, under "done", "failed", "pending" or "unknown" of its request${example}`;
}

/** For a message: the status, where a redirect leads, and the beginning of the body. */
export function describeResponse({ status, text, location }: CompleteResponse): string {
  const destination = isRedirect(status) ? ` to ${excerpt(location ?? 'nowhere')}` : '';
  return `${status}${destination} ${excerpt(text.replace(/\s+/g, ' '))}`.trimEnd();
}

/** The statuses with which a server turns away a client that is not logged in. */
const LOGGED_OUT = [302, 303, 401, 403, 419, 440];

export const isLoggedOut = (status: number | null | undefined): boolean => LOGGED_OUT.includes(status ?? 0);
