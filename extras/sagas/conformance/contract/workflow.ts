/**
 * The zod schema of the workflow that an orchestrator gets with `saga.start`. It has only the fields that decide what the orchestrator must do; a
 * document has more. The texts in `describe` are published as part of the contract.
 */
import * as z from 'zod';
import type { WorkflowDocument } from '../../../../model/saga/workflow-document.ts';

const name = z.string().min(1).max(128);
const ms = z.int().min(1);
const object = z.looseObject;

export const A_YEAR_MS = 365 * 86_400_000;

const serviceTraitsSchema = object({
  name: name.describe(
    'The name of the service. It remembers keys across all its steps and all sagas. Two steps may have the same service and the same `operation`.',
  ),
  remembers_keys: z
    .boolean()
    .describe(
      'Whether a POST that is repeated under the same key has no second effect. Keys of inverses are always remembered.',
    ),
  forgets_keys_after_ms: ms
    .optional()
    .describe(
      'When this time has passed since your first POST under a key, of the step or of its inverse, the service may forget the key. A retry then acts again.',
    ),
  status: z
    .enum(['final', 'provisional', 'none'])
    .describe(
      'Whether the "not found" of the service is `final` or `provisional`. With `none`, it cannot be asked for the state of a step.',
    ),
});

const retriesSchema = object({
  attempts: z
    .int()
    .min(1)
    .describe(
      'How many POSTs a step has in all, whatever their responses (SAGA-53). Its inverse has the same number again. GETs do not count, and after a restart you may count anew.',
    ),
  backoff_ms: ms.describe(
    'The pause between two POSTs of a step, or of its inverse. Wait at least half of it, unless you were restarted in between (SAGA-53). Never wait longer than 100 times this value or 5 seconds, whichever is more, unless `Retry-After` asks for it. That holds between GETs too.',
  ),
});

export const stepSchema = object({
  step: name.describe('The name of the step.'),
  class: name.describe(
    'The effect of a `tentative` step may expire. A `read-only` step is POSTed like any other, but has no effect. It needs no inverse and no GET, may always be repeated, and has failed once its tries are used up. Other classes change nothing.',
  ),
  after: z
    .array(name)
    .describe(
      'The steps that must have taken effect before this one. It *builds on* them, and on all that they build on. The order of the lists means nothing.',
    ),
  when: name
    .optional()
    .describe(
      'Unless this field of `input` is `true`, the step is skipped: never called, and never undone. A step after it still builds on what the skipped one builds on (CONTRACT-ORDER).',
    ),
  provider: serviceTraitsSchema.describe('The service that carries out the step.'),
  compensation: object({ deadline_ms: ms })
    .optional()
    .describe(
      'If it is absent, nothing undoes the step. Its `deadline_ms` is how long the step can be undone. Count it from your first POST of the step, and send no try of the inverse after that.',
    ),
  retries: retriesSchema.describe('How the step and its inverse are repeated.'),
});
export type ContractStep = z.infer<typeof stepSchema>;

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

export const isSkipped = ({ when }: ContractStep, input: Readonly<Record<string, unknown>>): boolean =>
  when !== undefined && input[when] !== true;

/** Returns the names of the steps that a step builds on, directly or through others. */
export function transitiveDependencies({ steps }: Pick<Workflow, 'steps'>, { after }: ContractStep): readonly string[] {
  const found = new Set(after);
  for (const each of found)
    for (const before of steps.find(({ step }) => step === each)?.after ?? []) found.add(before);
  return [...found];
}

/** Fills in every field that the contract promises and a user's document may lack. By default a service neither remembers keys nor can be asked. */
export const withContractDefaults = (document: WorkflowDocument): Workflow =>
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
