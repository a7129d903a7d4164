/**
 * Hides the credentials in lines of code that a report quotes. The run does not know such a secret by its value, since only the code has it.
 *
 * | A line has | Example | Shown as |
 * | --- | --- | --- |
 * | a long run of letters and digits | a line of a private key | `***` |
 * | a string that mixes letters and digits | `connect('shop', 'hunter2')` | `connect('shop', '***')` |
 * | such a segment in a URL, a path or a template | `'/ping/5f1c2a7e-9b3d'` | `'/ping/***'` |
 * | a word for a credential, and any string after it | `auth=('shop', 'open {sesame}')` | `auth=('***', '***')` |
 * | such a word, and a string before it that is no path, URL or statement | `'swordfish' === password` | `'***' === password` |
 */
import { SECRET_MASK } from '../../../model/secret-forms.ts';

const LONG_RUN = /[A-Za-z\d+/=]{20,}/g;
/** A long name in the code has fewer digits. */
const LEAST_DIGITS_OF_KEY = 3;
const STRING = /(["'`])((?:\\.|(?!\1)[^\\])*)\1/g;
/** A shorter string may be the code of an error, such as `40P01`. */
const LETTERS_AND_DIGITS = /^(?=.*\d)(?=.*[a-z]).{6,}$/i;
const PATH_OR_URL = /^\/|:\/\//;
const URL_IN_LINE = /(?<=:\/\/)[^\s"'`]+/g;
/** `${order.id}` in JavaScript, and `{order_id}` in Python. */
const PLACEHOLDER = /\$\{[^}]*\}|\{[a-z_][\w.]*\}/i;
/** Matches a placeholder (group 1), or else one segment of a URL, a path or a template. */
const SEGMENT = new RegExp(`(${PLACEHOLDER.source})|(?:(?!${PLACEHOLDER.source})[^/?&=#:;@.])+`, 'gi');
/** A random key may happen to have only digits, or only letters. */
const LONG_SEGMENT = /^(\d{10,}|(?=.*[a-z])(?=.*[A-Z])[A-Za-z]{20,})$/;
const STATEMENT = /^\s*(select|insert|update|delete|with|alter|create)\s/i;
/** Hooks call the id of each order a `key`, and a hold an `authorization`, so those two words do not count by themselves. */
const CREDENTIAL_WORD =
  /passw(?:or)?d|passphrase|secret|token|credential|hmac|(?:api|access|private|signing)[_-]?key|(?<![a-z])(?:pwd|pass|pin|auth|login)(?![a-z])|basic_?auth/i;
const CONSTANT_OF_KEY = /(?<![A-Za-z])KEY\b/;
const CONTINUES = /(?:[=(:]|\?\?|\|\||\bor)\s*$/;

const namesCredential = (line: string): boolean => CREDENTIAL_WORD.test(line) || CONSTANT_OF_KEY.test(line);

const looksLikeKey = (run: string): boolean =>
  /[a-z]/i.test(run) && run.replace(/\D/g, '').length >= LEAST_DIGITS_OF_KEY;

const withoutSecretSegments = (text: string): string =>
  text.replace(SEGMENT, (segment, placeholder?: string) => {
    const mayBeSecret = LETTERS_AND_DIGITS.test(segment) || LONG_SEGMENT.test(segment);
    return mayBeSecret && placeholder === undefined ? SECRET_MASK : segment;
  });

/** True for the name of a field, as in `{ 'x-token': … }` and `env['TOKEN']`. */
const isNameOfField = (before: string, after: string): boolean =>
  (/(^|[{,])\s*$/.test(before) && after.startsWith(':')) || (/[\w\])]\[$/.test(before) && after.startsWith(']'));

/** `earlier` is the code that this code continues. A string of several words, such as a statement, may have strings inside it. */
function withoutSecretStrings(code: string, earlier: string): string {
  return code.replace(STRING, (_, quote: string, text: string, at: number) => {
    const [before, after] = [code.slice(0, at), code.slice(at + text.length + 2)];
    const isBeforeName = namesCredential(after) && !PATH_OR_URL.test(text) && !STATEMENT.test(text);
    const isOfCredential = (namesCredential(earlier + before) || isBeforeName) && !isNameOfField(before, after);
    const quoted = (shown: string): string => `${quote}${shown}${quote}`;
    if (isOfCredential && text !== '') return quoted(SECRET_MASK);
    if (/\s/.test(text)) return quoted(withoutSecretStrings(text, ''));
    if (PATH_OR_URL.test(text) || PLACEHOLDER.test(text)) return quoted(withoutSecretSegments(text));
    /** In `'--password=swordfish'`, the name stands inside the string. */
    const hasNameInside = namesCredential(text) && /[=:]./.test(text);
    return quoted(hasNameInside || LETTERS_AND_DIGITS.test(text) ? SECRET_MASK : text);
  });
}

/** `lineBefore` may have the name of a credential whose value is in this line. */
export function withoutCredentials(line: string, lineBefore = ''): string {
  return withoutSecretStrings(line, CONTINUES.test(lineBefore) ? `${lineBefore} ` : '')
    .replace(URL_IN_LINE, withoutSecretSegments)
    .replace(LONG_RUN, (run) => (looksLikeKey(run) ? SECRET_MASK : run));
}
