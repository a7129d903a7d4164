/** The messages between the orchestrator and the provider of a step. The network may lose, repeat and reorder them. */
import { send as sendMessage } from '../../../model/machine/setup.ts';
import type { CompositeMessage } from '../../../model/outputs.ts';
import { type IndefiniteOutcome, REVERSAL_PROOFS, type ReversalProof } from '../../../model/saga/observations.ts';

/** The idempotency keys of a step. `forward again` is the new key that a wrong orchestrator makes for a repeated call. */
export const SAGA_KEYS = ['forward', 'forward again', 'inverse'] as const;
export type SagaKey = (typeof SAGA_KEYS)[number];

/**
 * The responses to a status query. `in part` means that some sinks of a composite have posted, and the others never will. `unclear` means not found,
 * although a request may still be on its way (AMB-S02).
 */
export const STEP_STATUSES = ['committed', 'in part', 'absent', 'unclear', 'reversed'] as const;
export type StepStatus = (typeof STEP_STATUSES)[number];

/** The proofs that a reversal still lacks (AMB-X02): that a composite is `contained`, or that a remote task is `discharged`. Each is called a *closure*. */
export const MISSING_PROOF_SETS = ['nothing', 'contained', 'discharged', 'both'] as const;
export type MissingProofs = (typeof MISSING_PROOF_SETS)[number];

export const missingProofsFor = (closures: readonly ReversalProof[]): MissingProofs =>
  closures.length === REVERSAL_PROOFS.length ? 'both' : (closures[0] ?? 'nothing');
export const lacks = (lack: MissingProofs, closure: ReversalProof): boolean => lack === closure || lack === 'both';
export const without = (lack: MissingProofs, closure: ReversalProof): MissingProofs =>
  missingProofsFor(REVERSAL_PROOFS.filter((each) => each !== closure && lacks(lack, each)));

export type SagaMessage =
  | { readonly type: 'CALL'; readonly key: SagaKey }
  /** A conditional inverse names the state of its target in which it applies, and is refused in any other (SAGA-32). */
  | { readonly type: 'REVERSE'; readonly key: SagaKey; readonly isConditional: boolean }
  | { readonly type: 'STATUS' }
  /** The status query for a hold. It has its own response, because a late `STATE` says nothing about the hold now. */
  | { readonly type: 'HOLD_STATUS' }
  | { readonly type: 'HOLD_STATE'; readonly isHeld: boolean }
  /** `completed` means that a remote task has ended, which proves no effect. */
  | {
      readonly type: 'ANSWER';
      readonly outcome: 'ok' | 'failed' | 'completed' | 'in part' | IndefiniteOutcome | 'stored error';
    }
  | { readonly type: 'INVERSE'; readonly outcome: 'ok' | 'failed' | 'error' | 'throttled' }
  | { readonly type: 'STATE'; readonly is: StepStatus; readonly lacks: MissingProofs }
  /** The provider reports by itself that a closure is proved. */
  | { readonly type: 'PROVED' };

/** The cast is safe, because machines pass messages on without reading them; only the engine knows their type. */
export const send = (message: SagaMessage) => sendMessage(message as unknown as CompositeMessage);

/** Versions of the workflow: the one that a saga begins under, and one that is released meanwhile (SAGA-79). */
export const FIRST_VERSION = '1';
export const NEXT_VERSION = '2';
