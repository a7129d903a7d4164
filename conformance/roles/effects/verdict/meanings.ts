/** What an answer of a server means: by the signs in the file, or else by its status. */
import { createHash } from 'node:crypto';
import { MEANING_NAMES, type Meaning, type Meanings, type Sign } from '../file/answer-schema.ts';
import { filled, filledText, isObject, leavesOf, pointedAt, type Values } from '../file/values.ts';
import { type CallEvent, CLIENT, callsIn, type Event, heardFrom } from './events.ts';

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
  return meaning !== 'done' && heardFrom(status) === 'refused';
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

const ID_OR_TIME = /(^|[._-])(id|uuid|key|token|at|time|date|timestamp|created|updated)$|[a-z](Id|ID|At|Time|Date)$/;
const withoutNumbers = (text: string): string => text.replace(/[\w.:+-]*\d[\w.:+-]*/g, '');

/** Equal for two answers that differ only in ids and times. An id that is missing is such a difference. */
export function shapeOf({ status, text, json, location = '' }: Reply): string {
  const words = leavesOf(json)
    .filter(([name, value]) => !ID_OR_TIME.test(name) && !(typeof value === 'number' && value > 1e9))
    .map(([name, value]) => [name, typeof value === 'string' ? withoutNumbers(value) : value])
    .filter(([, value]) => value !== '');
  const kind = status === 202 || isRedirect(status) ? status : 200;
  return createHash('sha256')
    .update(JSON.stringify([kind, withoutNumbers(location), json === undefined ? withoutNumbers(text) : words.sort()]))
    .digest('hex')
    .slice(0, 12);
}

const nameOf = ({ effect, verb, shape }: CallEvent): string => `${effect}.${verb} ${shape}`;

/** The successes of the run without faults, which later runs are compared with. */
export const usualAnswersIn = (events: readonly Event[]): string[] => [
  ...new Set(callsIn(events).flatMap((call) => (call.shape === undefined ? [] : [nameOf(call)]))),
];

/**
 * The last success of an order, if it may be none: only its status says that it is one, and it is not the usual answer.
 * `usual` is undefined in the run without faults, where only a redirect is in doubt.
 */
export function doubtfulSuccess(
  events: readonly Event[],
  order: string,
  usual: readonly string[] | undefined,
): CallEvent | undefined {
  const requests = callsIn(events).filter(({ from, subject }) => from === CLIENT && subject === order);
  const last = requests.at(-1);
  const successes = requests.filter(
    ({ effect, verb, heard }) => effect === last?.effect && verb === last.verb && heard === 'ok',
  );
  const isDoubtful = (call: CallEvent) =>
    call.shape !== undefined && (usual === undefined ? call.isRedirect === true : !usual.includes(nameOf(call)));
  return successes.every(isDoubtful) ? successes.at(-1) : undefined;
}
