/** The examples of docs/extras/a2a/a2a-compensation-extension.md are what people copy, so each of them is read here. */
import { createPrivateKey, createPublicKey, sign, verify } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { AgentCard, canonicalizeAgentCard, generateAgentCardSignature } from '@a2a-js/sdk';
import { describe, expect, it } from 'vitest';
import * as z from 'zod';
import {
  COMPENSATION_URI,
  compensationAnswerSchema,
  compensationRequestSchema,
  extensionParamsSchema,
  revocationSchema,
  STATEMENT_TYPE,
  statementSchema,
} from '../../../model/delegation/extension.ts';
import { canonicalJson } from '../../../model/json/canonical-json.ts';

const page = readFileSync(new URL('../../../docs/extras/a2a/a2a-compensation-extension.md', import.meta.url), 'utf8');
const examples = [...page.matchAll(/```json\n([\s\S]*?)```/g)].map(([, text = '']) => JSON.parse(text) as unknown);

const carried = z.object({ [COMPENSATION_URI]: z.unknown() }).transform((metadata) => metadata[COMPENSATION_URI]);
const KINDS = {
  declaration: z.object({ uri: z.literal(COMPENSATION_URI), params: extensionParamsSchema }),
  cancel: z.object({ params: z.object({ metadata: carried.pipe(revocationSchema) }) }),
  request: z.object({
    params: z.object({ message: z.object({ metadata: carried.pipe(compensationRequestSchema) }) }),
  }),
  response: z.object({
    result: z.object({ message: z.object({ metadata: carried.pipe(compensationAnswerSchema) }) }),
  }),
  answer: compensationAnswerSchema,
  card: z.looseObject({ signatures: z.tuple([z.object({ protected: z.string(), signature: z.string() })]) }),
  statement: statementSchema,
  header: z.strictObject({ alg: z.literal('EdDSA'), kid: z.string(), typ: z.literal(STATEMENT_TYPE) }),
  key: z.strictObject({ kty: z.literal('OKP'), crv: z.literal('Ed25519'), d: z.string(), x: z.string() }),
};
const kindOf = (example: unknown) =>
  Object.entries(KINDS).flatMap(([kind, schema]) => (schema.safeParse(example).success ? [kind] : []));
const only = <Schema extends z.ZodType>(schema: Schema): z.output<Schema> =>
  schema.parse(examples.find((example) => schema.safeParse(example).success));

describe('docs/extras/a2a/a2a-compensation-extension.md', () => {
  it('has an example of every message, and each fits its schema', () => {
    expect(examples.map((example) => kindOf(example).join())).toEqual([
      ...['declaration', 'cancel', 'request', 'response', 'answer', 'answer', 'header'],
      ...['statement', 'statement', 'statement', 'key', 'card', 'key'],
    ]);
  });

  it('has a signature that its own key makes, and that the key in the card verifies', () => {
    const answer = only(KINDS.response).result.message.metadata;
    const jws = answer.type === 'statement' ? answer.jws : '';
    const encoded = [only(KINDS.header), only(statementSchema)].map((part) =>
      Buffer.from(canonicalJson(part)).toString('base64url'),
    );
    const signed = Buffer.from(encoded.join('.'));
    const value = sign(null, signed, createPrivateKey({ key: only(KINDS.key), format: 'jwk' }));
    expect(jws).toBe(`${signed}.${value.toString('base64url')}`);
    const [published] = only(KINDS.declaration).params.keys;
    expect(verify(null, signed, createPublicKey({ key: published ?? {}, format: 'jwk' }), value)).toBe(true);
  });

  it('has a card that the SDK signs as it is signed there, and the text that is signed', async () => {
    const { signatures, ...card } = only(KINDS.card);
    const unsigned = AgentCard.fromJSON(card);
    const [, key] = examples.flatMap((example) => KINDS.key.safeParse(example).data ?? []);
    const header = { alg: 'EdDSA', kid: 'card-1', typ: 'JOSE' };
    const signed = await generateAgentCardSignature(
      createPrivateKey({ key: key ?? {}, format: 'jwk' }),
      header,
    )(unsigned);
    expect(signed.signatures).toMatchObject(signatures);
    expect(page).toContain(`\n${canonicalizeAgentCard(unsigned)}\n`);
    const { uri, params } = only(KINDS.declaration);
    expect(card).toMatchObject({ capabilities: { extensions: [{ uri, params }] } });
  });

  it('explains every reason and code', () => {
    const [, pending, error] = compensationAnswerSchema.options;
    for (const word of [...pending.shape.reason.options, ...error.shape.code.options])
      expect(page).toContain(`\`${word}\``);
  });
});
