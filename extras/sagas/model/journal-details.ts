/**
 * The optional fields by which a line of a saga's trace says more than the monitors need (SAGA-23, SAGA-24). `finality saga` shows them, and
 * `finality check` ignores them. Each description begins with the types of line that may have the field.
 */
import * as z from 'zod';
import type { Observation } from '../../../model/observation.ts';
import { id } from '../../../model/observation-envelope.ts';
import type { SAGA_OBSERVATIONS } from '../../../model/saga/observations.ts';

export type SagaObservationType = (typeof SAGA_OBSERVATIONS)[number]['shape']['type']['value'];
export type SagaObservation = Extract<Observation, { type: SagaObservationType }>;

const text = z.string().min(1).max(512);
const moment = z.int().min(0).describe('A time on the clock of `at`.');
export const amountSchema = z
  .string()
  .regex(/^\d{1,15}(\.\d{1,4})? [A-Z]{3}$/)
  .describe('With its currency: `129.00 EUR`.');

const details = z.object({
  businessKey: id.describe('saga.started: the identity of the business effect, such as an order number.'),
  workflow: id.describe('saga.started'),
  workflowVersion: id.describe('saga.started: a saga keeps the rules of the version that it began under.'),
  initiator: id.describe('saga.started'),
  riskTier: id.describe('saga.started'),
  owner: id.describe('saga.started: who may accept what remains. saga.escalated: the person or team that has it now.'),
  deadline: moment.describe('saga.started, step.called, inverse.called: until when it is to be over.'),
  amount: amountSchema.describe('step.called: what is at stake, with its currency: `129.00 EUR`.'),
  reversibleUntil: moment.describe('step.answered, step.resolved: after that time an inverse is of no use.'),
  key: id.describe('An answer or an entry: the idempotency key of the call that it is about.'),
  inverse: z.boolean().describe('journal.appended: the entry is about the inverse of the step.'),
  remoteId: id.describe('An answer or an entry: the identifier that the provider gave.'),
  reason: text.describe('An answer or an entry: why, in the words of the provider.'),
  authority: text.describe('residual.accepted: what allows the person to accept it.'),
  evidence: text.describe('residual.accepted: what the decision is based on.'),
});

export const JOURNAL_DETAILS = details.shape;
export type JournalDetails = Partial<z.infer<typeof details>>;
