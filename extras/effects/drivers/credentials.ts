/**
 * Collects the credentials that pass through the harness, so that reports can hide them wherever they turn up. There are two sets:
 * - *Known* secrets are cookies, and what the harness itself sends as a credential. They are hidden whatever they look like.
 * - *Suspected* secrets are what the program sends to a provider, if the name or the value looks like a credential. They are
 *   shown after all if they prove to be an idempotency key or an id that a mock has made up.
 */

import { httpRequest, idempotencyKeyIn, type RawRequest } from '../../../conformance/harness/mocks/request.ts';
import { leavesOf } from '../../../conformance/io/values.ts';
import { decodeUrlPart } from '../../../model/lenient.ts';
import { HEADER_OPTION, patternOfSecret, SECRET_MASK, secretsOfHeader } from '../../../model/secret-forms.ts';

/** The name of a field or header that holds a credential. "authorization" is one, and "author" is not. */
const CREDENTIAL =
  /auth(?!or(?!i[sz]))|token|secret|pass(w|phrase|code|\d*$)|pwd|credential|jwt|[cx]srf|signature|(api|access).?key|(^|[._-])(pw|pin|otp|sid|session)$/i;
/** Such a name says something about a credential, and does not hold one. The `secret_id` of a vault is the secret itself. */
const ABOUT_A_CREDENTIAL = /idempoten|(type|amount|(?<!s|secret.?)id)$/i;
/** These also name settings and business keys, so they count only with a longer value. */
const MAYBE_CREDENTIAL = /key$|(^|[._-])(sig|hmac|assertion|verifier)$/i;
/** Under these names, a value is not taken for a credential just because it looks random. */
const HARMLESS_HEADER =
  /^(accept|content-|if-|host$|origin$|referer$|connection$|trace(parent|state)$)|user-agent$|version|timestamp|date$|(?<!session|client|app)-id$/i;
const HARMLESS_FIELD = /((?<!client.?|app.?)id|ref|reference|number|date|time|timestamp)$/i;
/** A long run of letters and digits that is no word and no number, or a UUID. */
const RANDOM =
  /(?=[a-z\d]*[A-Z]|[a-zA-Z]*\d)(?=\d*[a-zA-Z])(?![A-Z]+\b|[A-Z][a-z]+\b)[a-zA-Z\d]{12}|^[\da-f]{8}-[\da-f-]{27}$/;
/** A longer value is a document, and not a credential. */
const MAX_LENGTH = 4_096;
/** The harness makes up the names of orders, so they are no secret. */
const ORDER_NAME = /order-[\da-f]{10}/;
const LEADING_ORDER_NAME = /^order-[\da-f]{10}[a-z]?\W?/;
/** After an optional scheme such as "Bearer": 8 characters with a digit or mixed case, or any 16. */
const UNGUESSABLE = /^(\w+ )?((?=\S*\d|\S*[a-z][A-Z])\S{8,}|\S{16,})$/;
/** Hiding these would only garble a report. */
const TELLS_NOTHING = /^(.{0,3}|true|false|null|bearer)$/is;

export class Credentials {
  private readonly known = new Set<string>();
  /** What the program has sent to a provider, and may be a credential. */
  private readonly suspected = new Set<string>();
  /** The idempotency keys of those calls, which a report has to show. */
  private readonly keys = new Set<string | null>();
  private readonly patterns = new Map<string, RegExp>();

  /** Adds a known secret. Of `order-1a-hunter2`, only the part after the order's name is hidden. */
  add(value: unknown): void {
    const text = String(value ?? '').replace(LEADING_ORDER_NAME, '');
    for (const each of spellingsOf(text)) this.known.add(each);
  }

  /** Adds each field of a body or a query whose name says that it is a credential. */
  addFields(fields: unknown): void {
    for (const [name, value] of fields instanceof URLSearchParams ? fields : leavesOf(fields))
      if (CREDENTIAL.test(name) && !ABOUT_A_CREDENTIAL.test(name)) this.add(value);
  }

  /** The pairs of `Cookie`, or the lines of `Set-Cookie`. A short value is hidden only together with its name. */
  addCookies(lines: readonly string[] = []): void {
    for (const line of lines) {
      const [, pair = '', value = ''] = /^\s*([^=;]*="?([^;"]+))/.exec(line) ?? [];
      this.add(TELLS_NOTHING.test(value) ? pair : value);
    }
  }

  /** Searches a request of the harness to the program. `keyPlace` says where its idempotency key is, which a report has to show. */
  addRequest(url: string, headers: object, keyPlace?: string): void {
    const query = new URLSearchParams(url.split('?')[1]);
    this.addFields(query);
    this.suspectFields([...query]);
    for (const [name, value] of Object.entries(headers)) {
      if (/^cookie$/i.test(name)) this.addCookies(String(value).split(';'));
      else for (const each of secretsOfOtherHeader(name, String(value), keyPlace)) this.add(each);
    }
  }

  /** Searches a call of the program to a provider: its headers, its query and its body. */
  addCall(raw: RawRequest, keyPlace?: string): void {
    const request = httpRequest(raw);
    this.keys.add(idempotencyKeyIn(keyPlace, request));
    this.suspectFields(leavesOf(request.fields));
    for (const [name, value] of Object.entries(raw.headers)) {
      if (name === 'cookie') this.addCookies(String(value).split(';'));
      else for (const each of secretsOfOtherHeader(name, String(value), keyPlace)) this.suspect(each);
    }
  }

  /** Searches the headers in a command, as in `curl -H 'Authorization: Bearer …'`. */
  addCommand(command: string): void {
    const headerLines = command.match(HEADER_OPTION) ?? [];
    const namesAndValues = headerLines.map((line) => line.split(/: *(.*)/));
    this.addRequest('', Object.fromEntries(namesAndValues));
  }

  /**
   * Returns a function that hides the secrets in a text. It hides those that are collected by the time of its first call. `nonce` is the random text
   * in the names and ids of the run.
   */
  secretHider(nonce: string): (text: string) => string {
    let secrets: readonly string[] | undefined;
    return (text) => {
      secrets ??= this.secretsOfRun(nonce);
      return secrets.reduce((hidden, secret) => this.without(secret, hidden), text);
    };
  }

  /**
   * The longest come first, since one secret may contain another. The ids that mocks make up contain the run's `nonce`. Such an
   * id is no secret if the program has only sent it back, nor if it is that of a Checkout session, although "session" names a
   * credential.
   */
  private secretsOfRun(nonce: string): readonly string[] {
    const checkoutSessionId = new RegExp(`^cs_${nonce}_\\d+$`);
    const known = [...this.known].filter((each) => !checkoutSessionId.test(each));
    const suspected = [...this.suspected].filter((each) => !each.includes(nonce) && !this.keys.has(each));
    return [...known, ...suspected].sort((a, b) => b.length - a.length);
  }

  private without(secret: string, text: string): string {
    /**
     * A pattern finds the secret in any encoding, and is costly to build. No encoding changes letters and digits, so those are
     * checked first.
     */
    const [start = ''] = /^[a-z\d]{0,12}/i.exec(secret) ?? [];
    if (!text.includes(start)) return text;
    const pattern = this.patterns.get(secret) ?? patternOfSecret(secret);
    this.patterns.set(secret, pattern);
    return text.replace(pattern, SECRET_MASK);
  }

  private suspect(text: string): void {
    if (text.length > MAX_LENGTH || ORDER_NAME.test(text)) return;
    for (const each of spellingsOf(text)) this.suspected.add(each);
  }

  private suspectFields(fields: readonly (readonly [name: string, value: unknown])[]): void {
    for (const [name, value] of fields) if (mayBeCredential(name, String(value))) this.suspect(String(value));
  }
}

/** The text as it was sent, and with its percent-encoding undone. */
const spellingsOf = (text: string): readonly string[] =>
  [text, decodeUrlPart(text)].filter((each) => !TELLS_NOTHING.test(each));

const isNamedAsCredential = (name: string, value: string): boolean =>
  CREDENTIAL.test(name) || (MAYBE_CREDENTIAL.test(name) && value.length >= 8);

function mayBeCredential(field: string, value: string): boolean {
  if (/idempoten/i.test(field)) return false;
  if (isNamedAsCredential(field, value) && !ABOUT_A_CREDENTIAL.test(field)) return true;
  const isProseOrUrl = /\s|:\/\//.test(value);
  return !HARMLESS_FIELD.test(field) && !isProseOrUrl && RANDOM.test(value);
}

/** The secrets in a header that is no cookie. */
function secretsOfOtherHeader(name: string, value: string, keyPlace: string | undefined): readonly string[] {
  const isIdempotencyKey = /idempoten/i.test(name) || `header:${name}`.toLowerCase() === keyPlace?.toLowerCase();
  if (isIdempotencyKey) return [];
  const isUnguessable = !HARMLESS_HEADER.test(name) && UNGUESSABLE.test(value) && !value.startsWith('order-');
  const isSecret =
    CREDENTIAL.test(name) || isUnguessable || (isNamedAsCredential(name, value) && !ORDER_NAME.test(value));
  if (!isSecret) return [];
  /** The first is the whole value. Without it, a scheme such as "Bearer" stays readable. */
  return secretsOfHeader(`${name}: ${value}`).slice(1);
}
