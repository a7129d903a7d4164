/** What the services of a saga need of the trial around them. */
import type { Reason } from '../../../properties/results/reasons/index.ts';

export interface Stage {
  now(): number;
  /** The orchestrator has the virtual clock. */
  readonly hasVirtualClock: boolean;
  readonly cannotCrash: string | null;
  /** The search may choose a further kill. */
  readonly mayKill: boolean;
  readonly timeoutFactor: number;
  /** How long a call that was sent in time may take to arrive, in ms. */
  readonly graceMs: number;
  /** No fault strikes meanwhile. */
  readonly isSpared: boolean;
  /** Rises with every kill. */
  readonly life: number;
  /** What services remember of keys, over all sagas of the trial, and in which saga each was used. */
  readonly keys: Map<string, { readonly id: string; readonly at: number; readonly saga: string }>;
  kill(): void;
  /** Kills it in a pause that lasts so long. */
  killInPause(ms: number): void;
  /** The orchestrator has broken a rule that no property looks at. */
  find(clause: string, saw: string, reason?: Reason, saga?: string): void;
  /** True once a call has come after its service had forgotten the key. */
  hasOutlivedKey: boolean;
}
