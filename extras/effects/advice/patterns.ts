/**
 * Has the predicates that the patterns in `races.ts`, `sequences.ts` and `why-seen.ts` share. A request's `subject` is its order, and one with a `variation`
 * differs on purpose from the first, as by its payload.
 */
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import { stableNameOfCall } from '../history/origins.ts';
import { isDelay } from '../history/time.ts';
import { type FailureContext, isFaultedOrFailed } from './failure-context.ts';

/** Whether the second request is the first one again, with the same key and payload. */
export function isDuplicate(first: CallEvent | undefined, second: CallEvent | undefined): boolean {
  if (first === undefined || second === undefined || second.variation !== undefined) return false;
  return (['label', 'subject', 'key', 'effect', 'verb'] as const).every((field) => first[field] === second[field]);
}

/** Whether no call has failed and nothing was delayed, so that only the order of the requests can have led to the violation. */
export const hasNoFailureOrDelay = ({ events, calls }: FailureContext): boolean =>
  !events.some(isDelay) && !calls.some(isFaultedOrFailed);

/** If the finding is a duplicated effect, returns its writes that were made more than once. */
export function repeatedWrites({
  isDuplicatedEffect: isDouble,
  affectingWrites: writes,
}: FailureContext): readonly CallEvent[] {
  const isRepeated = (write: CallEvent) =>
    writes.some((other) => other !== write && stableNameOfCall(other) === stableNameOfCall(write));
  return isDouble ? writes.filter(isRepeated) : [];
}
