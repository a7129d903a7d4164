/**
 * Validates an agent's statement, a compact JWS, as a delegator must: size, header, key, signature, canonical JSON, schema and subject, in that order. A
 * statement that passes *counts*. Otherwise the result says why not, with a reason code for the report.
 */

import { createPublicKey, verify } from 'node:crypto';
import {
  type ExtensionParams,
  STATEMENT_LIMIT,
  STATEMENT_TYPE,
  type Statement,
  statementSchema,
} from '../../../model/delegation/extension.ts';
import { canonicalJson } from '../../../model/json/canonical-json.ts';
import { parseJsonOrUndefined } from '../../../model/lenient.ts';

/** What the statement must be about. */ import {
  type Reason,
  reason,
} from '../../../properties/results/reasons/index.ts';

export interface QuestionSubject {
  readonly organization: string;
  readonly taskId: string;
  readonly key: string;
}

export type Read =
  | { readonly counts: true; readonly payload: string; readonly statement: Statement }
  | { readonly counts: false; readonly why: string; readonly reason: Reason | undefined };

const invalid = (why: string, because?: Reason): Read => ({ counts: false, why, reason: because });
const WITHDRAWN = reason('agent/signed-with-a-withdrawn-key', {});

/** The second argument is the extension's `params` from the newest card. */
export function readStatement(jws: string, { keys, revoked = [] }: ExtensionParams, subject: QuestionSubject): Read {
  if (jws.length > STATEMENT_LIMIT) return invalid(`a statement of ${jws.length} characters`);
  const [, head = '', body = '', signature = ''] = /^([\w-]+)\.([\w-]+)\.([\w-]+)$/.exec(jws) ?? [];
  if (head === '') return invalid('a statement that is no compact JWS');
  const header = jsonOf(head);
  const { alg, kid, typ } = Object(header) as Readonly<Record<string, unknown>>;
  if (alg !== 'EdDSA' || typ !== STATEMENT_TYPE || typeof kid !== 'string' || Object.keys(Object(header)).length !== 3)
    return invalid(`a statement with the header ${textOf(head).slice(0, 200)}`);
  const key = keys.find((each) => each.kid === kid);
  if (key === undefined)
    return invalid(`a statement signed with the key ${kid}, which the card does not list`, WITHDRAWN);
  if (revoked.includes(kid))
    return invalid(`a statement signed with the key ${kid}, which the card calls revoked`, WITHDRAWN);
  if (!isSigned(`${head}.${body}`, signature, key))
    return invalid(`a statement whose signature is not that of ${kid}`, WITHDRAWN);
  const payload = textOf(body);
  const value = jsonOf(body);
  if (!isCanonical(value, payload))
    return invalid('a statement that is not written as RFC 8785 demands', reason('agent/not-canonical', {}));
  const read = statementSchema.safeParse(value);
  if (!read.success) {
    const [issue] = read.error.issues;
    return invalid(
      `a statement that is not that of the schema at "${issue?.path.join('.')}": ${issue?.message}`,
      reason('agent/statement-against-the-schema', {}),
    );
  }
  const statement = read.data;
  for (const name of ['organization', 'taskId', 'key'] as const)
    if (statement[name] !== subject[name])
      return invalid(
        `a statement with the ${name} ${statement[name]}`,
        reason('agent/statement-names-another', { member: name }),
      );
  const references = 'effects' in statement ? statement.effects.map(({ reference }) => reference) : [];
  const twice = references.find((each, index) => references.indexOf(each) !== index);
  return twice === undefined ? { counts: true, payload, statement } : invalid(`a statement that lists ${twice} twice`);
}

function isSigned(text: string, signature: string, { kty, crv, x }: ExtensionParams['keys'][number]): boolean {
  try {
    const key = createPublicKey({ key: { kty, crv, x }, format: 'jwk' });
    return verify(null, Buffer.from(text), key, Buffer.from(signature, 'base64url'));
  } catch {
    return false;
  }
}

function isCanonical(value: unknown, text: string): boolean {
  try {
    return canonicalJson(value) === text;
  } catch {
    return false;
  }
}

const textOf = (part: string): string => Buffer.from(part, 'base64url').toString('utf8');

const jsonOf = (part: string): unknown => parseJsonOrUndefined(textOf(part));
