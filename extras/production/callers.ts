/**
 * Authenticates who calls the sidecar, the log server or the coordinator, by the tokens in a file of callers such as `{"coordinator": ["TOKEN"], "service":
 * ["TOKEN"]}`. The `service` is the user's own application.
 */
import { hash } from 'node:crypto';
import { isObject } from '../../conformance/io/values.ts';

const CALLERS = ['coordinator', 'service'] as const;
export type Caller = (typeof CALLERS)[number];

/** Returns the caller for an `Authorization` header, which has the token as a bearer token, or as the password of any user. */
export type Recognise = (authorization: string | undefined) => Caller | undefined;

export interface Callers {
  readonly tokens: readonly string[];
  readonly recognise: Recognise;
}

const TOKEN = /^[!-~]{16,}$/;

/** Digests are compared, so the time of a comparison tells nothing about a token. */
const digestOf = (token: string): string => hash('sha256', token, 'base64');

/** `file` is the JSON of a file of callers, which must list those in `required`. No error quotes a token. */
export function callersIn(file: unknown, required: readonly Caller[]): Callers {
  const form = `write {${required.map((caller) => `"${caller}": ["TOKEN"]`).join(', ')}}`;
  if (!isObject(file) || !Object.keys(file).every((name) => CALLERS.some((caller) => caller === name)))
    throw new Error(form);
  const known = new Map<string, Caller>();
  const all: string[] = [];
  for (const caller of CALLERS) {
    const tokens = file[caller] ?? [];
    if (!Array.isArray(tokens) || (tokens.length === 0 && required.includes(caller)))
      throw new Error(`"${caller}" has no list of tokens: ${form}`);
    for (const token of tokens) {
      if (typeof token !== 'string' || !TOKEN.test(token))
        throw new Error(`"${caller}": a token has 16 or more printable ASCII characters, and no space`);
      if ((known.get(digestOf(token)) ?? caller) !== caller)
        throw new Error('the coordinator and the service have the same token');
      known.set(digestOf(token), caller);
      all.push(token);
    }
  }
  return { tokens: all, recognise: (authorization) => known.get(digestOf(tokenIn(authorization))) };
}

function tokenIn(authorization = ''): string {
  const [, basic, given = ''] = /^(?:bearer|(basic)) +(\S+)$/i.exec(authorization) ?? [];
  if (basic === undefined) return given;
  const login = Buffer.from(given, 'base64').toString();
  return login.slice(login.indexOf(':') + 1);
}
