/** What has been a cookie or was sent as a credential is secret wherever it turns up, whatever it looks like. */

import { leavesOf } from '../../../../io/values.ts';
import { decoded } from '../../../../model/lenient.ts';
import { HEADER_OPTION, HIDDEN, patternOf, secretsOfHeader } from '../../../../model/secret-forms.ts';
import { httpRequest, keyOf, type RawRequest } from '../provider/request.ts';

const CREDENTIAL =
  /auth(?!or(?!i[sz]))|token|secret|pass(w|phrase|code|\d*$)|pwd|credential|jwt|[cx]srf|signature|(api|access).?key|(^|[._-])(pw|pin|otp|sid|session)$/i;
/** Such a name says something about a credential, and does not hold one. The `secret_id` of a vault is the secret itself. */
const ABOUT_A_CREDENTIAL = /idempoten|(type|amount|(?<!s|secret.?)id)$/i;
/** These also name settings and business keys, so they count only with a longer value. */
const MAYBE_CREDENTIAL = /key$|(^|[._-])(sig|hmac|assertion|verifier)$/i;
/** Any other header or field counts as a credential if its value could be one. */
const HARMLESS =
  /^(accept|content-|if-|host$|origin$|referer$|connection$|trace(parent|state)$)|user-agent$|version|timestamp|date$|(?<!session|client|app)-id$/i;
const HARMLESS_FIELD = /((?<!client.?|app.?)id|ref|reference|number|date|time|timestamp)$/i;
/** A long run of letters and digits that is no word and no number, or a UUID. */
const RANDOM =
  /(?=[a-z\d]*[A-Z]|[a-zA-Z]*\d)(?=\d*[a-zA-Z])(?![A-Z]+\b|[A-Z][a-z]+\b)[a-zA-Z\d]{12}|^[\da-f]{8}-[\da-f-]{27}$/;
/** What a program sends beyond this is a document. */
const MAX_LENGTH = 4_096;
const OF_AN_ORDER = /order-[\da-f]{10}/;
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

  /** The name of an order is made up by the harness. */
  add(value: unknown): void {
    const text = String(value ?? '').replace(/^order-[\da-f]{10}[a-z]?\W?/, '');
    for (const each of spellingsOf(text)) this.known.add(each);
  }

  /** Those members of a body or a query whose names say so. */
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

  /** `key`: the place of the idempotency key, which a report has to show. */
  addRequest(url: string, headers: object, key?: string): void {
    const query = new URLSearchParams(url.split('?')[1]);
    this.addFields(query);
    this.suspectFields([...query]);
    for (const [name, value] of Object.entries(headers)) {
      if (/^cookie$/i.test(name)) this.addCookies(String(value).split(';'));
      else for (const each of secretsOfOtherHeader(name, String(value), key)) this.add(each);
    }
  }

  /** Of the program to a provider: its headers, its query and its body. */
  addCall(raw: RawRequest, key?: string): void {
    const request = httpRequest(raw);
    this.keys.add(keyOf(key, request));
    this.suspectFields(leavesOf(request.fields));
    for (const [name, value] of Object.entries(raw.headers)) {
      if (name === 'cookie') this.addCookies(String(value).split(';'));
      else for (const each of secretsOfOtherHeader(name, String(value), key)) this.suspect(each);
    }
  }

  addCommand(command: string): void {
    this.addRequest('', Object.fromEntries(command.match(HEADER_OPTION)?.map((line) => line.split(/: *(.*)/)) ?? []));
  }

  /**
   * For what is known now. What a mock has made up from the run's `nonce` is no secret if the program has only sent it back, or if
   * it is the id of a Checkout session.
   */
  hiding(nonce: string): (text: string) => string {
    const madeUp = new RegExp(`^cs_${nonce}_\\d+$`);
    let secrets: readonly string[] | undefined;
    return (text) => {
      secrets ??= [
        ...[...this.known].filter((each) => !madeUp.test(each)),
        ...[...this.suspected].filter((each) => !each.includes(nonce) && !this.keys.has(each)),
      ].sort((a, b) => b.length - a.length);
      return secrets.reduce((now, secret) => this.without(secret, now), text);
    };
  }

  private without(secret: string, text: string): string {
    /** Letters and digits have one spelling. This spares a pattern for each random value of a long search. */
    const [start = ''] = /^[a-z\d]{0,12}/i.exec(secret) ?? [];
    if (!text.includes(start)) return text;
    const pattern = this.patterns.get(secret) ?? patternOf(secret);
    this.patterns.set(secret, pattern);
    return text.replace(pattern, HIDDEN);
  }

  private suspect(text: string): void {
    if (text.length > MAX_LENGTH || OF_AN_ORDER.test(text)) return;
    for (const each of spellingsOf(text)) this.suspected.add(each);
  }

  private suspectFields(fields: readonly (readonly [name: string, value: unknown])[]): void {
    for (const [name, value] of fields) if (mayBeCredential(name, String(value))) this.suspect(String(value));
  }
}

const spellingsOf = (text: string): readonly string[] =>
  [text, decoded(text)].filter((each) => !TELLS_NOTHING.test(each));

const isNamedAsCredential = (name: string, value: string): boolean =>
  CREDENTIAL.test(name) || (MAYBE_CREDENTIAL.test(name) && value.length >= 8);

function mayBeCredential(field: string, value: string): boolean {
  if (/idempoten/i.test(field)) return false;
  if (isNamedAsCredential(field, value) && !ABOUT_A_CREDENTIAL.test(field)) return true;
  return !HARMLESS_FIELD.test(field) && !/\s|:\/\//.test(value) && RANDOM.test(value);
}

/** Of a header that is no cookie. `key`: the place of the idempotency key. */
function secretsOfOtherHeader(name: string, value: string, key: string | undefined): readonly string[] {
  if (/idempoten/i.test(name) || `header:${name}`.toLowerCase() === key?.toLowerCase()) return [];
  const isUnguessable = !HARMLESS.test(name) && UNGUESSABLE.test(value) && !value.startsWith('order-');
  const isSecret =
    CREDENTIAL.test(name) || isUnguessable || (isNamedAsCredential(name, value) && !OF_AN_ORDER.test(value));
  return isSecret ? secretsOfHeader(`${name}: ${value}`).slice(1) : [];
}
