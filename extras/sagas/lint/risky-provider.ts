import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Requires one call at a time to a provider that cannot be asked for a status, or that may act twice on a repeated call. */
export const riskyProvider: WorkflowRule = {
  id: 'risky-provider',
  level: 'MUST',
  clauses: ['SAGA-81'],
  check: (workflow) =>
    perStep(workflow, ({ class: of, provider }, index) => {
      if (of === 'read-only' || provider.one_at_a_time === true) return undefined;
      if (provider.status !== 'none' && provider.remembers_keys !== false) return undefined;
      const why = provider.status === 'none' ? 'cannot be asked for a status' : 'may act again on a repeated call';
      return {
        pointer: stepPointer(index, 'provider'),
        message: `${provider.name} ${why}, and several calls may be under way at once.`,
        remedy: 'Serialize its calls, and say so with "one_at_a_time": true.',
      };
    }),
};
