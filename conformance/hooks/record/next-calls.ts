/**
 * The calls with which the kit goes on after each response for a key. For example, the kit never repeats a `reserve` that was unclear, but
 * releases its key. A test compares this table with the real kit.
 *
 * Two calls in one row are alternatives, the first for COMMIT and the last for ABORT. A response that a kill or a timeout has kept
 * from the kit counts as "unknown". The network may also duplicate any call, which this table leaves out.
 */
import type { Decision } from '../../../model/names.ts';
import type { HookName, OUTCOMES, Outcome } from '../../kit/sink/hooks.ts';

type NextCalls = { readonly [Hook in HookName]: Record<(typeof OUTCOMES)[Hook][number], readonly HookName[]> };

export const NEXT_CALLS = {
  /** After "not now", the coordinator may ask again, and the kit then reserves under a new key. */
  reserve: { done: ['post', 'release'], refused: [], 'not now': [], unknown: ['release'] },
  post: { done: [], refused: [], 'not now': ['lookUp'], unknown: ['lookUp'] },
  release: { done: [], absent: [], 'not now': ['release'], unknown: ['release'] },
  lookUp: { done: [], absent: ['post'], 'not now': ['lookUp'], unknown: ['lookUp'] },
} as const satisfies NextCalls;

/** Returns the kit's next call for the key if the transaction has this decision, or undefined if the kit makes no further call. */
export function nextCall(hook: HookName, outcome: Outcome, decision: Decision): HookName | undefined {
  const byOutcome: Partial<Record<Outcome, readonly HookName[]>> = NEXT_CALLS[hook];
  const calls = byOutcome[outcome] ?? [];
  return decision === 'COMMIT' ? calls[0] : calls.at(-1);
}
