/**
 * Tells `templates.ts` which requests of a recording are logins, and which values are secret because of where they were sent. The fields of a login, the
 * cookies and the tokens must not get into a draft. A request's *word* says what it does, and is usually the last word of its path.
 */
import { decodeUrlPart } from '../../../model/lenient.ts';
import type { RecordedExchange } from './exchange.ts';
import { LOGS_IN, MAKES } from './words.ts';

export const PASSWORD = /pass(w|phrase|code|\d*$)|pwd|(^|[_-])pw\d*$/i;
/** These fields of a login are no secrets: they say who logs in, how, and where to go next. */
const HARMLESS_FIELD =
  /^(user|login|identifier|(user|first|last|full|display)?.?name|e.?mail(.?address)?|(grant.?|response.?)?type|scope|role|remember.*|locale|lang(uage)?|next|(redirect|return).?(to|ur[il])?|submit|commit|action|method|jsonrpc)$/i;
/** This matches the paths of the later steps of a login. A `pre-auth` is that of a card, and does not match. */
const LOGIN_STEP = /(^|\/|(?<!\bpre)[_-])(o?auth2?|[2m]fa|t?otp|two.?factor|sso)([/_-]|$)/i;
const SHOPPING = new RegExp(`${MAKES.source}|cart|basket|order|item`, 'i');

export const isPublicLoginField = (field: string, text: string): boolean =>
  HARMLESS_FIELD.test(field) || /^(true|false|on|off|[01])$/.test(text);

const tokenOf = ({ request }: RecordedExchange) => request.headers.authorization?.replace(/^\w+ +/, '') ?? [];
const cookiesSetBy = ({ answer }: RecordedExchange): readonly string[] =>
  [answer.headers?.['set-cookie'] ?? []].flat().map((line) => line.replace(/;.*/s, ''));

/** Returns the values of all cookies and of `Authorization`. Short ones are left out, since they would be in other values by chance. */
export function credentialsIn(exchanges: readonly RecordedExchange[]): readonly string[] {
  const pairs = exchanges.flatMap((each) => [
    ...(each.request.headers.cookie?.split(';') ?? []),
    ...cookiesSetBy(each),
  ]);
  const values = [...pairs.map((pair) => pair.replace(/^[^=]*="?|"$/g, '')), ...exchanges.flatMap(tokenOf)];
  return [...new Set(values.flatMap((each) => [each, decodeUrlPart(each)]))].filter(({ length }) => length >= 6);
}

/**
 * Recognizes a login by its name, by a password, or by what it gets: a new cookie, or one of the `tokens` that are sent later. A first purchase may get those
 * too, so a request with a word of shopping is none. A cookie that is renewed counts only at the first write, since some servers renew it at each.
 */
export function isLogin(
  exchange: RecordedExchange,
  word: string,
  isWrite: boolean,
  tokens: readonly string[],
  isFirstWrite: boolean,
): boolean {
  const { request, answer, hasEffect } = exchange;
  const [path = '', search] = request.url.split('?');
  if (hasEffect === true || (SHOPPING.test(word) && !LOGS_IN.test(word)) || /checkout.sessions?$/i.test(path))
    return false;
  const fields = `${search} ${request.body}`.match(/\b\w+(?="?\s*[:=])/g) ?? [];
  if (
    [word, ...path.split('/').slice(-2)].some((each) => LOGS_IN.test(each)) ||
    fields.some((each) => PASSWORD.test(each))
  )
    return true;
  const sent = JSON.stringify(request.headers);
  const getsCookie = cookiesSetBy(exchange).some(
    (pair) => !sent.includes(isFirstWrite ? pair : pair.replace(/=.*/, '=')),
  );
  return (
    isWrite &&
    !SHOPPING.test(path) &&
    (getsCookie || LOGIN_STEP.test(path) || tokens.some((each) => answer.text.includes(each) && !sent.includes(each)))
  );
}
