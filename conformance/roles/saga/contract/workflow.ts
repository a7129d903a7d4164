/** The members of a workflow document that decide what an orchestrator must do. A document has more. */
import * as z from 'zod';

const name = z.string().min(1).max(128);
const ms = z.int().min(1);
const object = z.looseObject;

export const serviceTraitsSchema = object({
  name,
  remembers_keys: z.boolean().describe('A call that is repeated under the same key has no second effect.'),
  status: z.enum(['final', 'provisional', 'none']).describe('What "not found" means; none: it cannot be asked.'),
});

export const stepSchema = object({
  step: name,
  class: name,
  after: z.array(name).describe('The steps that this one builds on.'),
  provider: serviceTraitsSchema,
  compensation: object({ deadline_ms: ms }).optional().describe('Absent: nothing undoes the step.'),
  retries: object({ attempts: z.int().min(1), backoff_ms: ms }),
});
export type Step = z.infer<typeof stepSchema>;

export const workflowSchema = object({
  workflow: name,
  deadline_ms: ms,
  after_failed_inverse: z.literal('stop'),
  steps: z.array(stepSchema).min(1).max(64),
});
export type Workflow = z.infer<typeof workflowSchema>;
