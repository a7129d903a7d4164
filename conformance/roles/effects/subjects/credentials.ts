/** What has been a cookie or was sent as a credential is secret wherever it turns up, whatever it looks like. */

import { leavesOf } from '../../../../io/values.ts';
import { decoded } from '../../../../model/lenient.ts';
import { HEADER_OPTION, HIDDEN, patternOf, secretsOfHeader } from '../../../../model/secret-forms.ts';
import type { RawRequest } from '../provider/request.ts';

const CREDENTIAL =
  /auth(?!or(?!i[sz]))|token|secret|pass(w|phrase|code|\d*$)|pwd|credential|jwt|[cx]srf|signature|(api|access).?key|(^|[._-])(pw|pin|otp|sid|session)$/i;
/** Any other header counts as a credential if its value could be one. */
const HARMLESS = /^(accept|content-|if-|host$|origin$|referer$|user-agent$)|version|timestamp|date$|(?<!session)-id$/i;
const UNGUESSABLE = /^(?=.*\d|.*[a-z][A-Z])\S{8,}$/;
/** Hiding these would only garble a report. */
const TELLS_NOTHING = /^(.{0,3}|true|false|null|bearer)$/is;

export class Credentials {
  private readonly known = new Set<string>();

  /** The name of an order is made up by the harness. */
  add(value: unknown): void {
    const text = String(value ?? '').replace(/^order-[\da-f]{10}[a-z]?\W?/, '');
    for (const each of [text, decoded(text)]) if (!TELLS_NOTHING.test(each)) this.known.add(each);
  }

  /** Those members of a body or a query whose names say so. */
  addFields(fields: unknown): void {
    for (const [name, value] of fields instanceof URLSearchParams ? fields : leavesOf(fields))
      if (CREDENTIAL.test(name) && !/idempoten|(type|amount|(?<!s)id)$/i.test(name)) this.add(value);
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
    this.addFields(new URLSearchParams(url.split('?')[1]));
    for (const [name, value] of Object.entries(headers)) {
      if (/idempoten/i.test(name) || `header:${name}`.toLowerCase() === key?.toLowerCase()) continue;
      if (/^cookie$/i.test(name)) this.addCookies(String(value).split(';'));
      else if (CREDENTIAL.test(name) || (!HARMLESS.test(name) && UNGUESSABLE.test(value) && !/^order-/.test(value)))
        for (const each of secretsOfHeader(`${name}: ${value}`).slice(1)) this.add(each);
    }
  }

  /** Of the program to a provider. Its other headers may be idempotency keys of any name. */
  addCall({ headers }: RawRequest): void {
    const named = Object.entries(headers).filter(([name]) => /auth|cookie|secret|(api|access).?(key|token)/.test(name));
    this.addRequest('', Object.fromEntries(named));
  }

  addCommand(command: string): void {
    this.addRequest('', Object.fromEntries(command.match(HEADER_OPTION)?.map((line) => line.split(/: *(.*)/)) ?? []));
  }

  /** For what is known now. The id that a mock has made up for a Checkout session, from the run's `nonce`, is no secret. */
  hiding(nonce: string): (text: string) => string {
    const madeUp = new RegExp(`^cs_${nonce}_\\d+$`);
    let patterns: readonly RegExp[] | undefined;
    return (text) => {
      patterns ??= [...this.known]
        .filter((each) => !madeUp.test(each))
        .sort((a, b) => b.length - a.length)
        .map(patternOf);
      return patterns.reduce((now, pattern) => now.replace(pattern, HIDDEN), text);
    };
  }
}
