/**
 * What both sides write into `metadata` under the compensation extension of A2A.
 * `docs/extras/a2a/a2a-compensation-extension.md` says what each field means, and what follows from it.
 */
import * as z from 'zod';

export const COMPENSATION_URI = 'urn:composite-finality:a2a-compensation:v1';

/** `typ` in the protected header of a signed statement. */
export const STATEMENT_TYPE = 'a2a-compensation+jws';
/** Longest statement, as a compact JWS, that a delegator has to accept. */
export const STATEMENT_LIMIT = 1_048_576;

const text = z.string().min(1).max(256);
const organization = z
  .url()
  .max(256)
  .describe('The organization that runs the agent, as `params` in the agent card names it');
const taskId = text.describe('The id that the agent gave the task');
const key = z
  .string()
  .regex(/^[A-Za-z0-9_-]{22,128}$/)
  .describe('Names the revocation: one for each task, the same in the cancel and in every request');

/** The delegator puts this into `metadata` of CancelTask. */
export const revocationSchema = z.strictObject({ type: z.literal('revoke'), organization, taskId, key });

/** The delegator puts this into `metadata` of the message of SendMessage. */
export const compensationRequestSchema = z.strictObject({ type: z.literal('compensate'), organization, taskId, key });

/** The effect is still applied (`standing`), or the agent cannot tell whether it is. */
const NOT_REVERSED = ['standing', 'unknown'] as const;
const reversed = z.strictObject({
  reference: text.describe('Under which the effect is known outside of the agent, such as the number of an order'),
  outcome: z.literal('reversed'),
  reversal: text.optional().describe('Under which the reversal is known, such as the number of a credit note'),
});
const notReversed = z.strictObject({
  reference: text,
  outcome: z.enum(NOT_REVERSED),
  reason: text.describe('For a person'),
});

/** The fields that every statement has. */
const commonFields = {
  organization,
  taskId,
  key,
  quiesced: z
    .literal(true)
    .describe('The task has ended, no call will begin, and all are over but those listed as unknown'),
  issuedAt: z.iso.datetime().describe('For people. Nothing is decided by it'),
};
const MAX_EFFECTS = 1000;

/** The payload of the JWS. */
export const statementSchema = z.discriminatedUnion('type', [
  z.strictObject({
    type: z.literal('compensated'),
    ...commonFields,
    effects: z.array(reversed).min(1).max(MAX_EFFECTS),
  }),
  z.strictObject({ type: z.literal('no_compensation_required'), ...commonFields }),
  z.strictObject({
    type: z.literal('not_compensated'),
    ...commonFields,
    effects: z
      .array(z.discriminatedUnion('outcome', [reversed, notReversed]))
      .min(1)
      .max(MAX_EFFECTS)
      .refine((effects) => effects.some(({ outcome }) => outcome !== 'reversed'), 'every effect is reversed')
      .meta({ contains: { properties: { outcome: { enum: NOT_REVERSED } } } }),
  }),
]);
export type Statement = z.infer<typeof statementSchema>;

/** Why the agent has no statement yet. Under `waiting_for_others`, its delegates have still to answer. */
const PENDING_REASONS = ['task_not_ended', 'calls_under_way', 'reversing', 'waiting_for_others'] as const;
const ERROR_CODES = ['malformed', 'other_organization', 'unknown_task'] as const;

/** The agent puts this into `metadata` of its response: a message, or the task that CancelTask returns. */
export const compensationAnswerSchema = z.discriminatedUnion('type', [
  z.object({ type: z.literal('statement'), jws: z.string().max(STATEMENT_LIMIT) }),
  z.object({
    type: z.literal('pending'),
    reason: z.enum(PENDING_REASONS),
    retryAfterMs: z.int().min(0).max(86_400_000).optional(),
  }),
  z.object({ type: z.literal('error'), code: z.enum(ERROR_CODES), detail: z.string().max(1024).optional() }),
]);
export type CompensationAnswer = z.infer<typeof compensationAnswerSchema>;

// The keys are JSON Web Keys: `kid` is the id of one, and `x` the public key in base64url.
const kid = z.string().min(1).max(128);

/** `params` of the extension in the agent card. */
export const extensionParamsSchema = z.object({
  organization,
  manifest: z.url().max(2048).describe('Where the agent serves this schema'),
  serial: z.int().min(1).describe('Rises with every change of the card'),
  keys: z
    .array(
      z.object({
        kty: z.literal('OKP'),
        crv: z.literal('Ed25519'),
        kid,
        x: z.string().regex(/^[A-Za-z0-9_-]{43}$/),
      }),
    )
    .min(1)
    .max(16)
    .describe('The keys whose signatures count now'),
  // SDKs differ in whether they sign empty values, so there are none.
  revoked: z.array(kid).min(1).max(1000).optional().describe('Keys that others may have used'),
  identityLost: z.literal(true).optional().describe('No signature of the agent counts any more'),
});
export type ExtensionParams = z.infer<typeof extensionParamsSchema>;

/** Returns the JSON Schema of all that `metadata` may hold, with a definition for each kind of object. */
export function extensionJsonSchema(): object {
  const registry = z.registry<{ id: string }>();
  const inMetadata = {
    revocation: revocationSchema,
    request: compensationRequestSchema,
    answer: compensationAnswerSchema,
  };
  for (const [id, schema] of Object.entries({
    ...inMetadata,
    statement: statementSchema,
    params: extensionParamsSchema,
  }))
    registry.add(schema, { id });
  const { schemas } = z.toJSONSchema(registry, { target: 'draft-2020-12', io: 'input' });
  return {
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    title: 'Compensation extension of A2A',
    description: `What stands in \`metadata\` under ${COMPENSATION_URI}`,
    anyOf: Object.keys(inMetadata).map((id) => ({ $ref: `#/$defs/${id}` })),
    $defs: Object.fromEntries(Object.entries(schemas).map(([id, { $schema, $id, ...schema }]) => [id, schema])),
  };
}
