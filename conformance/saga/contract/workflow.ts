/** The members of a workflow document that decide what an orchestrator must do. A document has more. */
import * as z from 'zod';
import type { WorkflowDocument } from '../../../model/saga/workflow-document.ts';

const name = z.string().min(1).max(128);
const ms = z.int().min(1);
const object = z.looseObject;

export const A_YEAR_MS = 365 * 86_400_000;

const serviceTraitsSchema = object({
  name,
  remembers_keys: z.boolean().describe('A call that is repeated under the same key has no second effect.'),
  forgets_keys_after_ms: ms.optional().describe('So long after the first POST under a key, a repeat may act again.'),
  status: z.enum(['final', 'provisional', 'none']).describe('What "not found" means; none: it cannot be asked.'),
});

export const stepSchema = object({
  step: name,
  class: name,
  after: z.array(name).describe('The steps that this one builds on.'),
  when: name.optional().describe('The step is skipped unless this field of the input is true.'),
  provider: serviceTraitsSchema,
  compensation: object({ deadline_ms: ms }).optional().describe('Absent: nothing undoes the step.'),
  retries: object({ attempts: z.int().min(1), backoff_ms: ms }),
});
export type Step = z.infer<typeof stepSchema>;

export const workflowSchema = object({
  workflow: name,
  deadline_ms: ms,
  after_failed_inverse: z.enum(['stop', 'go on']).describe('Only a document given with --workflow can say "go on".'),
  invariants: z
    .array(object({ never: z.strictObject({ stands: z.array(name), without: z.array(name).optional() }) }))
    .max(64)
    .optional(),
  steps: z.array(stepSchema).min(1).max(64),
});
export type Workflow = z.infer<typeof workflowSchema>;

export const isSkipped = ({ when }: Step, input: Readonly<Record<string, unknown>>): boolean =>
  when !== undefined && input[when] !== true;

/** The steps that one builds on, also through others. */
export function builtOn({ steps }: Pick<Workflow, 'steps'>, { after }: Step): readonly string[] {
  const found = new Set(after);
  for (const each of found)
    for (const before of steps.find(({ step }) => step === each)?.after ?? []) found.add(before);
  return [...found];
}

/** A user's document with every member that the contract promises. A service is trusted with no more than it is said to do. */
export const runnable = (document: WorkflowDocument): Workflow =>
  workflowSchema.parse({
    deadline_ms: A_YEAR_MS,
    after_failed_inverse: 'stop',
    ...document,
    steps: document.steps.map((each) => ({
      class: each.compensation === undefined ? 'irreversible' : 'compensatable write',
      retries: { attempts: 3, backoff_ms: 50 },
      ...each,
      provider: { remembers_keys: false, status: 'none', ...each.provider },
      ...(each.compensation && { compensation: { deadline_ms: A_YEAR_MS, ...each.compensation } }),
    })),
  });
