import type { WorkflowStep } from '../../../model/saga/workflow-document.ts';
import { perStep, stepPointer, type WorkflowRule } from './rule.ts';

/** Many payment providers keep a key for one day. */
const USUAL_LIFETIME_MS = 86_400_000;

/** Returns the least time from a step's first attempt to its last. */
const spanOf = ({ retries }: WorkflowStep): number => (retries ? (retries.attempts - 1) * retries.backoff_ms : 0);

const reliesOnKeys = (step: WorkflowStep): boolean =>
  step.class !== 'read-only' && step.provider.remembers_keys !== false;

/** Requires all attempts of a step to fit into the time for which its provider remembers an idempotency key. */
export const keyLifetime: WorkflowRule = {
  id: 'key-lifetime',
  level: 'MUST',
  clauses: ['SAGA-54', 'SAGA-53'],
  check: (workflow) =>
    perStep(workflow, (step, index) => {
      const { name, forgets_keys_after_ms: lifetime } = step.provider;
      if (!reliesOnKeys(step) || lifetime === undefined || spanOf(step) < lifetime) return undefined;
      return {
        pointer: stepPointer(index, 'retries'),
        message: `The last attempt of "${step.step}" comes ${spanOf(step)} ms after the first, and ${name} forgets the key after ${lifetime} ms, so it may act twice.`,
        remedy: 'Lower "attempts" or "backoff_ms" until all attempts fit, and after that only ask for the status.',
      };
    }),
};

/** Warns if a call may be repeated, as after a crash, when its provider may have forgotten the key. */
export const keyRecovery: WorkflowRule = {
  id: 'key-recovery',
  level: 'SHOULD',
  clauses: ['SAGA-54', 'SAGA-35'],
  check: (workflow) =>
    perStep(workflow, (step, index) => {
      const { name, status, forgets_keys_after_ms: lifetime } = step.provider;
      if (!reliesOnKeys(step)) return undefined;
      if (lifetime === undefined) {
        if (spanOf(step) < USUAL_LIFETIME_MS) return undefined;
        return {
          pointer: stepPointer(index, 'provider'),
          message: `"${step.step}" is retried for ${spanOf(step)} ms, and it is not known whether ${name} remembers a key for so long. Many forget it after a day, and then act twice.`,
          remedy: 'Find it out, and write it into "forgets_keys_after_ms".',
        };
      }
      const outlives = (action: 'forward' | 'compensation', validMs = Number.POSITIVE_INFINITY) =>
        validMs <= lifetime
          ? []
          : [
              {
                pointer: stepPointer(index, action),
                message: `${action === 'forward' ? 'The call' : 'The compensation'} of "${step.step}" is still valid when ${name} has forgotten its key, after ${lifetime} ms. A recovery that repeats it then may act twice.`,
                remedy: `Set its "deadline_ms" to at most ${lifetime}.`,
              },
            ];
      /** The deadline of a compensation counts from the effect. It matters only if no status shows whether it has acted. */
      const isBlind = status === 'none' && step.compensation !== undefined;
      return [
        ...outlives('forward', step.forward.deadline_ms ?? workflow.deadline_ms),
        ...(isBlind ? outlives('compensation', step.compensation?.deadline_ms) : []),
      ];
    }),
};
