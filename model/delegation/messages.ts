/** The messages between the two sides of a delegation. The network may lose, repeat and reorder them. */
import { send as sendMessage } from '../machine/setup.ts';
import type { CompositeMessage } from '../outputs.ts';
import type { StatedOutcome, TerminalStatus } from './vocabulary.ts';

export type DelegationMessage =
  /** `message/send`: the task is created. */
  | { readonly type: 'DELEGATE' }
  /** `tasks/cancel`. */
  | { readonly type: 'CANCEL' }
  /** `tasks/get`. */
  | { readonly type: 'GET' }
  /** The request to compensate is a separate message, under an idempotency key (GATE-08, GATE-28). */
  | { readonly type: 'COMPENSATE'; readonly key: 1 | 2 }
  /** GATE-14: cancel and compensation in one call, if the organization offers it. */
  | { readonly type: 'CANCEL_AND_COMPENSATE'; readonly key: 1 | 2 }
  | { readonly type: 'STATUS'; readonly status: TerminalStatus }
  /** The answer to the atomic call: `canceled`, and the receipt. */
  | { readonly type: 'CANCELED_AND_COMPENSATED'; readonly says: 'reversed' | 'nothing' }
  /** The error for a cancel of a task that has ended (GATE-07) or cannot be canceled. */
  | { readonly type: 'NOT_CANCELABLE' }
  /** The signed statement that answers COMPENSATE. It is a `declaration` if it says that there were no effects. */
  | {
      readonly type: 'EVIDENCE';
      readonly evidence: 'acknowledgement' | 'declaration';
      readonly says: StatedOutcome;
    };

/** The cast is safe, because machines pass messages on without reading them; only the engine knows their type. */
export const send = (message: DelegationMessage) => sendMessage(message as unknown as CompositeMessage);
