/** What the simulated services of a saga need of the trial around them. `SagaTrial` implements it. */
import type { Reason } from '../../../properties/results/reasons/index.ts';

export interface SagaRunContext {
  now(): number;
  /** True if the orchestrator runs on the harness's virtual clock. */
  readonly hasVirtualClock: boolean;
  readonly cannotCrash: string | null;
  /** True if the search may choose a further kill. */
  readonly mayKill: boolean;
  readonly timeoutFactor: number;
  /** How long a call that was sent in time may take to arrive, in ms. */
  readonly graceMs: number;
  /** While this is true, no fault is injected. */
  readonly areFaultsSuspended: boolean;
  /** The number of kills so far. Code compares it before and after a wait, to notice a kill. */
  readonly killCount: number;
  /** The keys that the services remember, over all sagas of the trial, each with the saga that has used it. */
  readonly keys: Map<string, { readonly id: string; readonly at: number; readonly saga: string }>;
  kill(): void;
  /** Kills the orchestrator during a pause of this length. */
  killInPause(ms: number): void;
  /** Reports that the orchestrator has broken a rule that no monitor checks. */
  reportViolation(clause: string, saw: string, reason?: Reason, saga?: string): void;
  /** True once a call has come after its service had forgotten the key. */
  sawCallAfterKeyExpiry: boolean;
}
