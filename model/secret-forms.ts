/**
 * Finds the secrets in an HTTP header, and builds the regular expression that finds one secret in a text, however it is
 * escaped there. Reports and stored files show `***` in place of each match.
 */

export const SECRET_MASK = '***';

/** Matches `Name: value` in a command line with curl's option `-H 'Name: value'`. */
export const HEADER_OPTION = /(?<=\s(?:-H|--header)[\s=]*(["']))[\w-]+:.*?(?=\1)/g;

/** A secret with fewer characters is part of many unrelated words, so it is hidden only as a word of its own. */
export const SHORT_SECRET_LENGTH = 6;

/** All strings in a header line that may be secret. Some of them may be empty or equal. */
export function secretsOfHeader(line: string): readonly string[] {
  const value = line.replace(/^[\w-]+:/, '').trim();
  // `abc` in `Bearer abc`.
  const token = value.replace(/^[A-Za-z][\w-]*\s+/, '');
  // `abc` and `def` in the cookie `id=abc; key="def"`.
  const parts = token.split(/[;,]\s*/).map((part) => part.replace(/^[\w.-]+=(?=[^=])/, '').replace(/^"(.*)"$/, '$1'));
  // `user:password`, which the scheme `Basic` sends in base64.
  const login = /^basic\s/i.test(value) ? Buffer.from(token, 'base64').toString() : '';
  const password = login.slice(login.indexOf(':') + 1);
  return [value, token, ...parts, login, password];
}

const WHAT_PRECEDES_A_WORD = [
  '^',
  '[^\\w.-]',
  // A separator as a URL escapes it, such as `%20`.
  '%[\\dA-Fa-f]{2}',
  // A line break or tab as JSON escapes it.
  '\\\\[nrt]',
  // The option in `mysql -psecret`.
  '\\s-p',
];
const WORD_START = `(?<=${WHAT_PRECEDES_A_WORD.join('|')})`;
const WORD_END = '(?![\\w-]|\\.\\w)';

/** A password such as `postgres`, which may also be the scheme, the user and the database of a URL. */
const PLAIN_WORD = /^[a-z]{1,10}$/;
const NOT_AFTER_SLASH = '(?<!/)';
const NOT_IN_SCHEME = '(?![a-z:]*://)';

/** Matches the first 12 characters of a token that has at least 20. So many are unlikely to occur by chance. */
const START_OF_LONG_TOKEN = /^[\w+=.~-]{12}(?=[\w+/=.~-]{8,}$)/;
const REST_OF_TOKEN = '[\\w+/=.~%\\\\-]*';

/** The pattern that matches every occurrence of `secret` in a text. */
export function patternOfSecret(secret: string): RegExp {
  if (secret.length < SHORT_SECRET_LENGTH) return new RegExp(`${WORD_START}${anySpellingOf(secret)}${WORD_END}`, 'g');
  if (PLAIN_WORD.test(secret)) return new RegExp(`${NOT_AFTER_SLASH}${anySpellingOf(secret)}${NOT_IN_SCHEME}`, 'g');
  // A message may be cut off in the middle of a long token, so the beginning of the token is enough for a match.
  const start = START_OF_LONG_TOKEN.exec(secret)?.[0];
  return new RegExp(start === undefined ? anySpellingOf(secret) : `${anySpellingOf(start)}${REST_OF_TOKEN}`, 'g');
}

const anySpellingOf = (text: string): string => [...text].map(spellingsOfCharacter).join('');

/** Patterns for the escapes that only one character has. */
const SPECIAL_ESCAPES: Readonly<Record<string, string>> = {
  // HTML has named entities.
  '&': '&amp;',
  '<': '&lt;',
  '>': '&gt;',
  '"': '&quot;',
  // A query string has `+` for a space.
  ' ': '\\+',
  // A shell has `'\''` for a quote inside quotes.
  "'": `'\\\\''`,
};

const hex = (value: number, width: number): string => value.toString(16).padStart(width, '0');
const inEitherCase = (digits: string): string => digits.replace(/[a-f]/g, (each) => `[${each}${each.toUpperCase()}]`);

/** A pattern for one character, as it is or as URLs, JSON, HTML and shells escape it. The examples are for `/`. */
function spellingsOfCharacter(character: string): string {
  if (/[A-Za-z\d]/.test(character)) return character;
  const codeUnits = character.split('').map((unit) => hex(unit.charCodeAt(0), 4));
  const codePoint = character.codePointAt(0) ?? 0;
  // `/`, or `\/` in JSON, or `\\\/` in JSON that is itself inside a JSON string.
  const afterBackslashes = `\\\\{0,3}${codeUnits.map((unit) => `\\u${unit}`).join('')}`;
  // `%2F` in a URL, or `%252F` if that is encoded twice.
  const percentEncoded = [...Buffer.from(character)].map((byte) => `%(?:25)?${inEitherCase(hex(byte, 2))}`).join('');
  // A backslash and `u002f` in JSON. Each level of nesting doubles the backslashes.
  const unicodeEscape = codeUnits.map((unit) => `\\\\{1,4}u${inEitherCase(unit)}`).join('');
  // `&#47;` or `&#x2F;` in HTML.
  const numericEntity = `&#(?:0*${codePoint}|x${inEitherCase(hex(codePoint, 2))});`;
  const spellings = [afterBackslashes, percentEncoded, unicodeEscape, numericEntity, SPECIAL_ESCAPES[character] ?? []];
  return `(?:${spellings.flat().join('|')})`;
}
