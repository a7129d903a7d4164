/**
 * Hides the credentials in lines of code that a report quotes. The run does not know such a secret by its value, since only the code has it.
 *
 * | A line has | Example | Shown as |
 * | --- | --- | --- |
 * | a long run of letters and digits | a line of a private key | `***` |
 * | a string that mixes letters and digits | `connect('shop', 'hunter2')` | `connect('shop', '***')` |
 * | a word for a credential, and any string of one word | `auth=('shop', 'swordfish')` | `auth=('***', '***')` |
 */
import { SECRET_MASK } from '../../../model/secret-forms.ts';

const LONG_RUN = /[A-Za-z\d+/=]{20,}/g;
/** A long name in the code has fewer digits. */
const LEAST_DIGITS_OF_KEY = 3;
const STRING = /(["'`])((?:\\.|(?!\1)[^\\])*)\1/g;
/** A shorter string may be the code of an error, such as `40P01`. */
const LETTERS_AND_DIGITS = /^(?=.*\d)(?=.*[a-z]).{6,}$/i;
/** A path, a URL or a template. The login in a URL is hidden in all output. */
const NO_CREDENTIAL = /^\/|:\/\/|\{.*\}|^$/;
/** A string before one of these characters is the name of a field, as in `{ 'x-token': … }` and `env['TOKEN']`. */
const ENDS_NAME = /^[:\]]/;
/** Hooks call the id of each order a `key`, and a hold an `authorization`, so those two words do not count by themselves. */
const CREDENTIAL_WORD =
  /passw(?:or)?d|passphrase|secret|token|credential|hmac|(?:api|access|private|signing)[_-]?key|(?<![a-z])(?:pwd|pass|auth|login)(?![a-z])|basic_?auth/i;
const CONSTANT_OF_KEY = /(?<![A-Za-z])KEY\b/;
const CONTINUES = /(?:[=(:]|\?\?|\|\||\bor)\s*$/;

const namesCredential = (line: string): boolean => CREDENTIAL_WORD.test(line) || CONSTANT_OF_KEY.test(line);

const looksLikeKey = (run: string): boolean =>
  /[a-z]/i.test(run) && run.replace(/\D/g, '').length >= LEAST_DIGITS_OF_KEY;

/** A string of several words, such as a statement, may have strings inside it. */
function withoutSecretStrings(code: string, isOfCredential: boolean): string {
  return code.replace(STRING, (whole, quote: string, text: string, at: number) => {
    if (/\s/.test(text)) return `${quote}${withoutSecretStrings(text, isOfCredential)}${quote}`;
    const isName = ENDS_NAME.test(code.slice(at + whole.length));
    const mayBeSecret = (isOfCredential && !isName) || LETTERS_AND_DIGITS.test(text);
    return mayBeSecret && !NO_CREDENTIAL.test(text) ? `${quote}${SECRET_MASK}${quote}` : whole;
  });
}

/** `lineBefore` may have the name of a credential whose value is in this line. */
export function withoutCredentials(line: string, lineBefore = ''): string {
  const isOfCredential = namesCredential(line) || (namesCredential(lineBefore) && CONTINUES.test(lineBefore));
  return withoutSecretStrings(line, isOfCredential).replace(LONG_RUN, (run) => (looksLikeKey(run) ? SECRET_MASK : run));
}
