/**
 * An idempotency key makes a retry safe only under conditions: the provider may have forgotten the key, stored an error under it, or asked
 * the caller to wait. `step-effect.ts` asks here whether a past retry may have acted twice, and `commands.ts` whether a further retry is
 * safe.
 *
 * A call's `repeat` is its latest retry that was made while an earlier try may have acted, and `notBefore` is the end of its Retry-After. A
 * step's `checks` are the results of its status queries.
 */
import { isOpen, type KeyedCall } from './calls.ts';
import type { StepRecord } from './saga-record.ts';
import type { WorkflowRules } from './workflow-rules.ts';

/** Returns the time after which a call under the key acts again. */
function expiryOf(call: KeyedCall, step: StepRecord, workflow: WorkflowRules): number {
  const lifetime = step.keyLifetimeMs ?? workflow.steps.get(step.step)?.keyLifetimeMs ?? Number.POSITIVE_INFINITY;
  return call.isForgotten === true ? Number.NEGATIVE_INFINITY : call.firstAt + lifetime;
}

/** Returns whether a call that may have acted was made again after its key was forgotten, with no status query in between. */
export function isRepeatedTooLate(calls: readonly KeyedCall[], step: StepRecord, workflow: WorkflowRules): boolean {
  return calls.some((call) => {
    const { repeat } = call;
    if (repeat === undefined) return false;
    const isLate = call.isForgotten === true ? repeat.isForgotten : repeat.at > expiryOf(call, step, workflow);
    return isLate && !step.checks.some(({ at }) => at >= repeat.previousAt && at <= repeat.at);
  });
}

/** Returns why the open calls may not be retried under their keys now, or undefined if nothing speaks against that. */
export function whyRetryIsUnsafe(
  calls: readonly KeyedCall[],
  step: StepRecord,
  workflow: WorkflowRules,
  now: number,
): string | undefined {
  const open = calls.filter(isOpen);
  if (open.some((call) => now >= expiryOf(call, step, workflow)))
    return 'Its service has forgotten the key, so a repeat would act again. Ask first.';
  if (open.some(({ isSpent }) => isSpent === true))
    return 'Its service has stored an error under the key, and will only repeat that. Ask first.';
  const waitMs = (calls.at(-1)?.notBefore ?? now) - now;
  return waitMs > 0 ? `Its service has asked to wait for another ${Math.ceil(waitMs / 1000)} s.` : undefined;
}
