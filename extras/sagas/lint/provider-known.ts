import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

const FIELDS = {
  commitment: 'which answer proves an effect',
  remembers_keys: 'whether a repeat is safe',
  status: 'what "not found" means',
} as const;

/** Requires three facts about the provider of each step with an effect, without which an unknown outcome cannot be settled. */
export const providerKnown: WorkflowRule = {
  id: 'provider-known',
  level: 'MUST',
  clauses: ['SAGA-38', 'SAGA-39'],
  check: (workflow) =>
    perStep(workflow, ({ class: of, provider }, index) =>
      of === 'read-only'
        ? undefined
        : (['commitment', 'remembers_keys', 'status'] as const)
            .filter((field) => provider[field] === undefined)
            .map((field) => ({
              pointer: stepPointer(index, 'provider'),
              message: `Of ${provider.name} it is not known ${FIELDS[field]}.`,
              remedy: `Find it out, and write it into "${field}".`,
            })),
    ),
};
