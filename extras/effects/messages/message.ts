/**
 * A *message* is whatever an instance (a replica of one of the user's services) sends through the harness: a call, a statement, a publication, some
 * bytes at a port, or a write to SQLite. Each protocol describes its messages by these interfaces and hands them to `FaultPath.pass` in
 * `fault-path.ts`, which injects the faults.
 */

import type { EffectSpec } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { CallFault, MessageFault } from '../../../conformance/harness/search/faults.ts';
import type { DelayKind } from '../clock/time.ts';
import type { Instance } from '../sandbox/instance.ts';

/** What a race needs to know of a message that has not been let through yet. */
export interface PendingMessage {
  readonly caller: Instance;
  /** The message's name in the ids of fault points, such as `charge.do` or `sql(COMMIT)`. */
  readonly place: string;
  /** The message's name in a report, such as `POST /charges`. */
  readonly label: string;
  readonly isWrite: boolean;
  /** True if a broker hands this message to `caller`, which then begins a job. */
  readonly isDelivery?: boolean;
  /** Whether its caller has closed the connection. */
  isGone(): boolean;
  /**
   * True if the sending thread waits inside a write lock, which any query or other request may need. The message is then paused only for a rival
   * that is sent at once.
   */
  readonly holdsLock?: true;
}

export interface InterceptedMessage extends PendingMessage {
  readonly callee: string;
  /** True for a request to a provider or to another service. */
  readonly isCall?: boolean;
  /** True if the message may be paused for a rival. */
  readonly mayBeHeld: boolean;
  /** The ways in which the fault `time-passes` may delay this message, such as `a slow reply`. */
  readonly waits?: readonly DelayKind[];
  /** The effect that the message is for. The effects file may exclude some faults for that effect. */
  readonly effect?: EffectSpec | undefined;
  /**
   * Says which faults the message can get. It is called after any pause, since a rival may have changed what the message means. Undefined drops the
   * message.
   */
  admit(wait: DelayKind | undefined): FaultCandidates | undefined;
}

export interface FaultCandidates {
  /** The faults that the protocol can inject here. The user may have excluded some. */
  readonly faults: readonly MessageFault[];
  /** True if the message is no fault point, because no schedule could name it reliably, as with a poll. */
  readonly isSpared?: boolean;
  /** The fields that the protocol adds to the message's event. Without them the event is not recorded. */
  readonly facts?: Partial<CallEvent>;
  /** Returns the transport for this message. The event already has its fault, and the transport fills in the response. */
  open(event: CallEvent): Transport | Promise<Transport>;
}

/** The steps of which all faults are made, in one protocol. */
export interface Transport {
  /**
   * Lets the message take effect, or declines it, as `how` says. It is called before `answer`, unless the fault makes the message `late` or loses it. A reply
   * that is `prompt` may go to the caller as it comes.
   */
  carryOut(how: CallFault['effect'], reply: 'prompt' | 'held' | 'lost'): unknown;
  /** Gives the caller the real reply (`'true'`), a truncated one (`cut`) or an error status. With `none`, it closes the connection. */
  answer(what: CallFault['reply']): unknown;
  /** Resolves when the caller hangs up. */
  closed?(): Promise<void>;
}
