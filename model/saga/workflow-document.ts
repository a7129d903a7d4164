/**
 * A workflow document (`*.workflow.json`): the steps of a saga, what undoes each of them, who owns what, and how the saga may
 * end. The schema refuses only what cannot be read. What a reviewer would miss is optional here, so that the lint can name it
 * with its clause.
 */
import * as z from 'zod';
import { readDocument, readerFromSchema } from '../files/document.ts';
import { LIMITS, type Parsed } from '../input.ts';
import { SAGA_ENDS } from './observations.ts';
import { STEP_CLASSES } from './step-classes.ts';

const id = z.string().min(1).max(LIMITS.idLength);
const text = z.string().min(1).max(512);
const duration = z.int().min(1).max(1_000_000_000_000).describe('In ms.');

/** The seven fields of the source, for a forward action and for its compensation (SAGA-30 to SAGA-37). */
const contract = {
  operation: text.describe('The call at the provider, in its own words.'),
  business_key: text.optional().describe('The identity of the business effect, which never changes.'),
  precondition: text.optional().describe('The version or state of the target in which the call is allowed.'),
  idempotency_key: text.optional().describe('How the key is made; every repeat carries the same one.'),
  result: text
    .optional()
    .describe('Forward: the authoritative id in the answer. Compensation: the id that it needs as an input.'),
  deadline_ms: duration.optional().describe('How long the call is valid, or the compensation of use.'),
  evidence: z.array(text).max(16).optional().describe('What is kept: request, authority, result, outcome.'),
  owner: text
    .optional()
    .describe('Forward: the service that is accountable. Compensation: the team that has a failed one.'),
};

const compensation = z.strictObject({
  ...contract,
  residual: z.array(text).max(16).optional().describe('What remains after it; [] if nothing does.'),
  authorized_by: text.optional().describe('Who, or which rule, permits it (SAGA-63).'),
});

/** What an input schema does not say of a tool (SAGA-38). */
const provider = z.strictObject({
  name: id,
  commitment: text.optional().describe('What in its answers proves that the effect is there.'),
  remembers_keys: z.boolean().optional().describe('Whether the same key never has a second effect.'),
  forgets_keys_after_ms: duration
    .optional()
    .describe('In ms, from the first call under a key. A later call under it acts again. If absent: never.'),
  status: z
    .enum(['final', 'provisional', 'none'])
    .optional()
    .describe(
      'What "not found" means. final: a request that is still on its way is refused from then on. provisional: it may still arrive. none: no status can be asked for.',
    ),
  agent: id.optional().describe('The remote agent, if the step crosses an A2A boundary.'),
  composite: text
    .optional()
    .describe('What the step does at several sinks, if a coordinator carries it out as a composite.'),
  retained: z
    .array(text)
    .max(16)
    .optional()
    .describe("Of a remote agent's task: what is kept beside its state (SAGA-47)."),
  one_at_a_time: z.boolean().optional().describe('Calls wait for each other.'),
});

const step = z.strictObject({
  step: id,
  class: z.enum(STEP_CLASSES).optional(),
  after: z.array(id).max(LIMITS.stepDependencies).default([]).describe('The steps that this one builds on.'),
  when: id.optional().describe('For test saga: the step is skipped unless this field of the input is true.'),
  provider,
  record: z.record(id, text).default({}).describe('What the journal keeps of the step; its class says which fields.'),
  forward: z.strictObject(contract),
  compensation: compensation.optional(),
  retries: z.strictObject({ attempts: z.int().min(1).max(100), backoff_ms: duration }).optional(),
});

const party = z.strictObject({
  party: id,
  told_of: z
    .array(z.enum(SAGA_ENDS))
    .max(4)
    .default([])
    .describe('The ends of a saga of which this party is notified.'),
});

/**
 * A situation that must not exist when a saga has ended: every step in `stands` has an effect that is not reversed, and
 * no step in `without` has one.
 */
const invariant = z.strictObject({
  rule: text,
  never: z.strictObject({ stands: z.array(id).min(1).max(16), without: z.array(id).max(16).default([]) }),
});

export const workflowSchema = z.strictObject({
  format: z.literal('composite-finality/workflow'),
  version: z.literal(1),
  workflow: id,
  workflow_version: id.optional().describe('A saga keeps the rules of the version that it began under.'),
  coordination: z
    .enum(['orchestrated', 'events'])
    .default('orchestrated')
    .describe('events: each service reacts to the events of others.'),
  projection: text.optional().describe('With events: where the state of one whole saga can be read.'),
  // The lint demands an orchestrator for a `consequential` workflow, and does not accept coordination by events.
  risk_tier: z.enum(['ordinary', 'consequential']).optional(),
  business_key: text.optional(),
  // The person or service that starts a saga.
  initiator: text.optional(),
  owner: text.optional().describe('Who may accept what remains.'),
  deadline_ms: duration.optional(),
  parties: z.array(party).max(64).default([]),
  ends: z.partialRecord(z.enum(SAGA_ENDS), text).default({}).describe('What each end means to the business.'),
  invariants: z.array(invariant).max(64).default([]),
  after_failed_inverse: z
    .enum(['stop', 'go on'])
    .optional()
    .describe('stop: no other compensation begins until a person has decided.'),
  reviewed_by: text
    .optional()
    .describe('Who has reviewed this definition, what it says of its providers, and its migrations.'),
  separation_of_duties: z
    .boolean()
    .optional()
    .describe('Who has approved a step decides neither about its compensation nor about what remains of it.'),
  emergency: z
    .strictObject({ authority: text, valid_ms: duration.optional(), reviewed_by: text.optional() })
    .optional()
    .describe('Who may act without the usual approval, and for how long.'),
  steps: z.array(step).min(1).max(LIMITS.workflowSteps),
});

export type WorkflowDocument = z.infer<typeof workflowSchema>;
export type WorkflowStep = WorkflowDocument['steps'][number];

export function readWorkflowDocument(bytes: Uint8Array): Parsed<WorkflowDocument> {
  // `kind` matches the end of the field `format`, and `namesLines` adds the line in the file to each problem.
  return readDocument(bytes, {
    name: 'workflow document',
    kind: /^workflow$/,
    read: readerFromSchema(workflowSchema),
    namesLines: true,
  });
}
