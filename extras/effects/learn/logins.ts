/** Which requests of a recording are logins, and which of its values are secret because of where they were sent. */
import { decoded } from '../../../model/lenient.ts';
import type { Exchange } from './exchange.ts';
import { LOGS_IN, MAKES } from './words.ts';

export const PASSWORD = /pass(w|phrase|code|\d*$)|pwd|(^|[_-])pw\d*$/i;
/** Who logs in, how, and where to go next. */
const HARMLESS_FIELD =
  /^(user|login|identifier|(user|first|last|full|display)?.?name|e.?mail(.?address)?|(grant.?|response.?)?type|scope|role|remember.*|locale|lang(uage)?|next|(redirect|return).?(to|ur[il])?|submit|commit|action|method|jsonrpc)$/i;
/** The later steps of a login. A `pre-auth` is of a card. */
const PROVES = /(^|\/|(?<!\bpre)[_-])(o?auth2?|[2m]fa|t?otp|two.?factor|sso)([/_-]|$)/i;
const SHOPS = new RegExp(`${MAKES.source}|cart|basket|order|item`, 'i');

export const isHarmless = (field: string, text: string): boolean =>
  HARMLESS_FIELD.test(field) || /^(true|false|on|off|[01])$/.test(text);

const tokenOf = ({ request }: Exchange) => request.headers.authorization?.replace(/^\w+ +/, '') ?? [];
const cookiesSetBy = ({ answer }: Exchange): readonly string[] =>
  [answer.headers?.['set-cookie'] ?? []].flat().map((line) => line.replace(/;.*/s, ''));

/** The values of all cookies and of `Authorization`. A short one would be in other values by chance. */
export function credentialsIn(exchanges: readonly Exchange[]): readonly string[] {
  const pairs = exchanges.flatMap((each) => [
    ...(each.request.headers.cookie?.split(';') ?? []),
    ...cookiesSetBy(each),
  ]);
  const values = [...pairs.map((pair) => pair.replace(/^[^=]*="?|"$/g, '')), ...exchanges.flatMap(tokenOf)];
  return [...new Set(values.flatMap((each) => [each, decoded(each)]))].filter(({ length }) => length >= 6);
}

/**
 * By its name, by a password, or by what it gets: a new cookie, or a token that is then sent. A first purchase may get those too.
 * A cookie that is renewed counts only at the first write, since some servers renew it at each.
 */
export function isLogin(
  exchange: Exchange,
  word: string,
  isWrite: boolean,
  tokens: readonly string[],
  isFirstWrite: boolean,
): boolean {
  const { request, answer, hasEffect } = exchange;
  const [path = '', search] = request.url.split('?');
  if (hasEffect === true || (SHOPS.test(word) && !LOGS_IN.test(word)) || /checkout.sessions?$/i.test(path))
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
    !SHOPS.test(path) &&
    (getsCookie || PROVES.test(path) || tokens.some((each) => answer.text.includes(each) && !sent.includes(each)))
  );
}
