/**
 * Hides the secrets of a service's URL in the text of a report. The login, the path and the query may hold a credential, and HTTP clients quote URLs in their
 * errors. For example, with the URL `https://pay.example/t/s3cr3tT0ken`, the text `POST /t/s3cr3tT0ken` becomes `POST /***`.
 */
import { decodeUrlPart } from '../../../model/lenient.ts';

const MASK = '***';
/** A message may be cut off within a token, so a token is recognised by so many of its first characters. */
const TOKEN_START = 8;

export const escapedForRegExp = (text: string): string => text.replace(/[^\w]/g, (sign) => `\\${sign}`);

/** True if a part is long, or has eight characters with a digit or a capital. A plain word, such as "payments", is hidden only as a part of the URL. */
const looksLikeToken = (part: string): boolean => part.length >= 2 * TOKEN_START || /^(?=.*[\dA-Z]).{8}/.test(part);

const spellingsOf = (part: string): readonly string[] => [
  ...new Set([part, decodeUrlPart(part), encodeURIComponent(part)]),
];

/** Returns a function that hides those parts of this URL in any text. */
export function secretsHider(url: string): (text: string) => string {
  const { username, password, pathname, search, searchParams } = new URL(url);
  const path = pathname.replace(/\/$/, '');
  const parts = [username, password, ...path.split('/'), ...searchParams.values()];
  const login = password === '' ? username : `${username}:${password}`;
  const sections = [login && `${login}@`, path, search].filter((section) => section !== '').flatMap(spellingsOf);
  const tokens = parts.filter(looksLikeToken).flatMap(spellingsOf);
  const patterns = [
    ...sections.map((section) => `${escapedForRegExp(section)}${/\w$/.test(section) ? '(?!\\w)' : ''}`),
    ...tokens.map(escapedForRegExp),
    ...tokens.map((token) => `${escapedForRegExp(token.slice(0, TOKEN_START))}[\\w.~%+=-]*`),
  ];
  if (patterns.length === 0) return (text) => text;
  const secret = new RegExp(patterns.join('|'), 'g');
  /** The signs around a part stay, so that the rest still reads as a URL. */
  return (text) => text.replace(secret, (found) => found.replace(/^([/?]?).*?(@?)$/s, `$1${MASK}$2`));
}
