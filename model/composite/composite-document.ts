/**
 * The schema and the reader of a composite document, which the source calls the composite CAD: one file that lists the
 * children with their acts, sinks and handles. The reader checks the format only (CEF-DIG-03, CEF-DIG-04, CEF-DIG-05).
 * Errors in a well-formed document, such as a wrong digest or a claim that cannot be kept, are found by lint, which
 * names the clause.
 */
import * as z from 'zod';
import { readDocument, readerFromSchema } from '../files/document.ts';
import { withIsoTimes } from '../files/times.ts';
import { LIMITS, type Parsed } from '../input.ts';
import type { JsonObject, JsonValue } from '../json/canonical-json.ts';
import type { VerificationKey } from '../json/signature.ts';
import {
  compositeHandleSchema,
  executionHandleSchema,
  generationSchema,
  idSchema,
  instantSchema,
} from './handle-format.ts';
import { type JoinRule, joinRuleSchema, parseJoinRule } from './join-rule.ts';

/** Milliseconds, at least one. */
const durationSchema = z.int().min(1);

/** CEF-COD-07: any well-formed name is accepted, because the registries of classes and sink types are open. */
const registeredName = z.string().refine((name) => /^[A-Z][A-Z0-9_]{0,63}$/.test(name), {
  error: 'a registered name has 1 to 64 capital letters, digits and underscores',
  params: { remedy: 'Write it as the registry does, for example FINANCIAL or SETTLEMENT.' },
});

const actSchema = z.custom<JsonObject>((act) => typeof act === 'object' && act !== null && !Array.isArray(act), {
  error: 'the act of a child is a JSON object',
  params: { remedy: 'Write the complete act here, as the sink would make it effective.' },
});

const sinkSchema = z
  .strictObject({
    sink_id: idSchema,
    sink_type: registeredName,
    /** What kind of consequence the act has, such as FINANCIAL or PHYSICAL. */
    consequence_class: registeredName,
    /** True when the sink cannot reserve without posting (CEF-PRE-12). */
    no_prepare: z.boolean(),
    /**
     * The provider voids a reservation by itself after so many ms, whatever the log says (AMB-25). Absent: it never
     * does.
     */
    provider_expiry_ms: durationSchema.optional(),
    /** JSON pointers into the act to values that the sink cannot observe and therefore cannot verify (CEF-PRE-18). */
    hidden_fields: z.array(z.string().max(256)).max(64).readonly().optional(),
  })
  .readonly();

const childSchema = z
  .strictObject({
    child_id: idSchema,
    required: z.boolean(),
    /** The child's act, with all its arguments. */
    cad: actSchema,
    sink: sinkSchema,
    /** The child's reservation timer, ms. */
    ttl_ms: durationSchema,
    handle: executionHandleSchema.optional(),
  })
  .readonly();

/** Public keys only: documents are passed on, so they must not contain an HS256 secret or a private key. */
const keySchema = z
  .strictObject({
    kty: z.literal('OKP'),
    crv: z.literal('Ed25519'),
    alg: z.literal('Ed25519'),
    kid: idSchema,
    /** The key belongs to the PED, the authority that signs handles. */
    use: z.literal('ped'),
    /** The public key in base64url, as a JSON Web Key has it. */
    x: z.string(),
  })
  .readonly();

/** How many parties besides the children may have access to the log, such as coordinators. */
const MAX_OTHER_PARTIES = 8;

/** Properties of the Composite Decision Log, as the deployment states them (CEF-LOG-01, 04, 05, 07, 12, 13, 15). */
const logSchema = z
  .strictObject({
    log_id: idSchema,
    /** A recorded decision survives restarts of the log. */
    durable: z.boolean(),
    linearizable: z.boolean(),
    /** Written by compare-and-swap from empty only. */
    write_once: z.boolean(),
    replicated_by_consensus: z.boolean(),
    writers_authenticated: z.boolean(),
    /** The log records the writer of every CAS, including refused ones. */
    writers_recorded: z.boolean(),
    /** Ids of the coordinator and the children that can read the log and try to write. */
    access: z
      .array(idSchema)
      .max(LIMITS.children + MAX_OTHER_PARTIES)
      .readonly(),
  })
  .readonly();

const claimSchema = z
  .strictObject({
    /** Strict claims that no split can happen. Mitigation claims only that a split is compensated. */
    profile: z.enum(['ef-composite-strict', 'ef-composite-mitigation']),
    text: z.string().optional(),
    /** Safety: all or nothing. Closure: every composite ends. CEF-PRF-14. */
    provides: z
      .array(z.enum(['safety', 'closure']))
      .max(2)
      .readonly()
      .optional(),
    /** The two moments between which some effects may exist without the others (CEF-PRF-08). */
    escape_window: z.string().min(1).max(1024).optional(),
    /** The longest acceptable HOLD, and the contact for an escalation (CEF-HLD-08, CEF-BND-05). */
    maximum_hold: z
      .strictObject({ ms: durationSchema, escalation: z.string().min(1).max(1024) })
      .readonly()
      .optional(),
  })
  .readonly();

const documentSchema = z
  .strictObject({
    format: z.literal('composite-finality/composite'),
    version: z.literal(1),
    /** The id of the composite. */
    candidate_act_id: idSchema,
    /**
     * The composite's digest as the document states it. It is compared with the computed one, never trusted (AMB-30).
     */
    composite_act_digest: idSchema,
    consequence_class: z.literal('COMPOSITE'),
    coordinator: z.strictObject({ coordinator_id: idSchema, sink_type: z.literal('COMPOSITE') }).readonly(),
    children: z.array(childSchema).max(LIMITS.children).readonly(),
    join_rule: joinRuleSchema,
    /** ms since the epoch. Lint has no clock, so it also verifies handles at this moment. */
    issued_at: instantSchema,
    expires_at: instantSchema,
    /** For each child, the generation that its handle must have to count as current. Without an entry it is 0. */
    generations: z.record(idSchema, generationSchema).readonly(),
    /** How long the coordinator waits for all PREPARED answers, ms. */
    deadline_ms: durationSchema,
    claim: claimSchema,
    /** Absent if the document does not say which log decides. */
    log: logSchema.optional(),
    /** Id of the composite that this act compensates (CEF-CMP-15). Absent if it compensates none. */
    parent: idSchema.optional(),
    composite_handle: compositeHandleSchema.optional(),
    keys: z.array(keySchema).readonly(),
  })
  .readonly();

export type CompositeDocument = z.infer<typeof documentSchema>;
export type CompositeChild = CompositeDocument['children'][number];

/** The fields that may be written as ISO times. They become numbers, which is the form that handles sign. */
const TIME_PATHS = ['issued_at', 'expires_at', 'composite_handle/expiresAt', 'children/*/handle/expiresAt'];

function compositeOf(value: JsonValue): Parsed<CompositeDocument> {
  const timed = withIsoTimes(value, TIME_PATHS);
  return timed.ok ? readerFromSchema(documentSchema)(timed.value) : timed;
}

/** Refuses unknown fields, missing fields and wrong types, each with its pointer. */
export function readCompositeDocument(bytes: Uint8Array): Parsed<CompositeDocument> {
  // `kind` matches the end of the field `format`, and `namesLines` adds the line in the file to each problem.
  return readDocument(bytes, { name: 'composite document', kind: /^composite$/, read: compositeOf, namesLines: true });
}

/** Parses the document's join rule. The schema has already checked the text, so the fallback is never used. */
export function joinRuleOf(document: CompositeDocument): JoinRule {
  return parseJoinRule(document.join_rule) ?? { kind: 'ALL_REQUIRED' };
}

/** The keys of a document in the form that verification needs. */
export function signatureKeys(document: CompositeDocument): readonly VerificationKey[] {
  return document.keys;
}
