/**
 * The two general schemes by which a mock signs its webhooks: a plain HMAC of the body, and Standard Webhooks. A preset brings its own `SignatureScheme`.
 * `secretOf` chooses the secret, which the program must get too in order to verify the signature.
 */
import { createHmac, hash } from 'node:crypto';
import { stringifyKeepingLongIntegers } from '../../io/exact-json.ts';
import type { Signing } from '../effects-file/provider-schema.ts';
import type { Spec } from '../effects-file/spec.ts';

export interface SignedWebhook {
  /** The body. The signature holds only if the body is serialised by `stringifyKeepingLongIntegers`. */
  readonly json: unknown;
  readonly headers: Readonly<Record<string, string>>;
}

export interface SignatureScheme {
  /** A secret of the right form, for a program that is given none. */
  readonly testSecret: string;
  /** Signs one event. `time` is in seconds since 1970, and `signing` has the options from the effects file. */
  sign(json: unknown, secret: string, time: number, signing: Signing): SignedWebhook;
}

export const hmac = (key: string | Buffer, text: string, encoding: 'hex' | 'base64'): string =>
  createHmac('sha256', key).update(text).digest(encoding);

/** Returns a short digest of an event, which is the same for every delivery of that event. */
export const digestOf = (json: unknown): string => hash('sha256', stringifyKeepingLongIntegers(json)).slice(0, 24);

export const TEST_WEBHOOK_SECRET = `whsec_${Buffer.from('made up for this test run').toString('base64')}`;

export const PLAIN_HMAC: SignatureScheme = {
  testSecret: TEST_WEBHOOK_SECRET,
  sign: (json, secret, _, { header = 'Signature', prefix = '', encoding = 'hex' }) => ({
    json,
    headers: { [header]: `${prefix}${hmac(secret, stringifyKeepingLongIntegers(json), encoding)}` },
  }),
};

/** The scheme of the specification Standard Webhooks 1.0.0. */
export const STANDARD_WEBHOOKS: SignatureScheme = {
  testSecret: TEST_WEBHOOK_SECRET,
  sign(json, secret, time) {
    const [id, key] = [`msg_${digestOf(json)}`, Buffer.from(secret.replace(/^whsec_/, ''), 'base64')];
    const signature = `v1,${hmac(key, `${id}.${time}.${stringifyKeepingLongIntegers(json)}`, 'base64')}`;
    return { json, headers: { 'webhook-id': id, 'webhook-timestamp': String(time), 'webhook-signature': signature } };
  },
};

export const secretVariableOf = ({ secret }: Signing): string | undefined => /^env:(.+)/.exec(secret ?? '')?.[1];

/**
 * Returns the signing secret. For `env:NAME`, that is the value which the file gives the program in this variable. Without a value, the scheme's made-up secret
 * is used.
 */
export function secretOf(
  { server, env, passEnv }: Spec,
  signing: Signing,
  { testSecret: madeUp }: SignatureScheme,
): string {
  const name = secretVariableOf(signing);
  if (name === undefined) return signing.secret ?? madeUp;
  return server?.env?.[name] ?? env?.[name] ?? (passEnv?.includes(name) ? process.env[name] : undefined) ?? madeUp;
}
