/** What one user of an application carries from request to request: cookies, and values that were kept from answers. */

import { createRequire } from 'node:module';
import type * as Cookies from 'tough-cookie';
import { asText, pointedAt } from '../../../../io/values.ts';
import type { Route } from '../file/spec.ts';
import type { Answer } from './client.ts';

/** A shorter value, such as a row number, may be in a request by chance. */
const TELLING_LENGTH = 6;
/** Under test a program has neither its real name nor TLS, so every cookie counts as one of this site. */
const SITE = 'https://localhost';

export function valueAt(source: string, { json, text, headers = {} }: Answer): unknown {
  if (source.startsWith('/')) return pointedAt(json, source);
  const where = source.slice(source.indexOf(':') + 1);
  if (source.startsWith('header:')) {
    const [name = '', pattern] = where.split(/ (.*)/s);
    const lines = [headers[name.toLowerCase()]].flat();
    return pattern === undefined ? lines[0] : textAt(pattern, lines.join('\n'));
  }
  return textAt(where, text);
}

function textAt(where: string, text: string): string | undefined {
  const [before = '', after = ''] = [where.slice(0, where.indexOf('*')), where.slice(where.indexOf('*') + 1)];
  const rest = text.includes(before) ? text.slice(text.indexOf(before) + before.length) : undefined;
  if (after === '') return rest?.trim().split(/\s/)[0];
  return rest?.includes(after) === true ? rest.slice(0, rest.indexOf(after)) : undefined;
}

export class Customer {
  /** The name of the customer's order. */
  readonly name: string;
  private readonly kept = new Map<string, unknown>();
  private jar: Cookies.CookieJar | undefined;
  readonly staff: Customer | undefined;

  /** The values that `staff` has kept are known to this customer too. */
  constructor(name: string, staff?: Customer) {
    this.name = name;
    this.staff = staff;
  }

  value(name: string): unknown {
    return this.kept.get(name) ?? this.staff?.value(name);
  }

  has(name: string): boolean {
    return this.kept.has(name);
  }

  get cookie(): string | undefined {
    return this.cookieAt(undefined);
  }

  /** Without a path: all that have not expired. */
  cookieAt(path: string | undefined): string | undefined {
    return this.jar?.getCookieStringSync(`${SITE}${path ?? ''}`, { allPaths: path === undefined }) || undefined;
  }

  /** Whether a call to a provider has something that only this customer has. */
  isNamedIn(text: string, other: Customer | undefined): boolean {
    const own = [...this.kept].flatMap(([name, value]) => (other?.value(name) === value ? [] : (asText(value) ?? [])));
    return [this.name, ...own].some((each) => each.length >= TELLING_LENGTH && text.includes(each));
  }

  takeCookies({ headers }: Answer): void {
    for (const line of headers?.['set-cookie'] ?? []) {
      const { Cookie, CookieJar }: typeof Cookies = createRequire(import.meta.url)('tough-cookie');
      const cookie = Cookie.parse(line, { loose: true });
      this.jar ??= new CookieJar(undefined, { prefixSecurity: 'unsafe-disabled' });
      if (cookie !== undefined) this.jar.setCookieSync(Object.assign(cookie, { domain: null }), SITE);
    }
  }

  /** Returns the names whose value the answer does not have. */
  keep({ keep = {} }: Route, answer: Answer): readonly string[] {
    return Object.entries(keep).flatMap(([name, source]) => {
      const value = valueAt(source, answer) ?? undefined;
      if (value === undefined) return [name];
      this.kept.set(name, value);
      return [];
    });
  }
}
