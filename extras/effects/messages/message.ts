/** A *message* is whatever an instance sends through the harness: a call, a statement, a publication, some bytes at a port, or a write to SQLite. */

import type { Effect } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent } from '../../../conformance/harness/events/events.ts';
import type { CallFault, MessageFault } from '../../../conformance/harness/search/faults.ts';
import type { Wait } from '../clock/time.ts';
import type { Instance } from '../sandbox/instance.ts';

/** What a race needs to know of a message that has not been let through yet. */
export interface Arrival {
  readonly caller: Instance;
  /** As the ids of fault points have it. */
  readonly place: string;
  /** As a report has it. */
  readonly label: string;
  readonly isWrite: boolean;
  /** A broker hands it to its caller, which begins a job. */
  readonly isDelivery?: boolean;
  /** Whether its caller has closed the connection. */
  isGone(): boolean;
  /** Its thread waits inside a write lock, which any query or other request may need. So it is held only for a prompt rival. */
  readonly holdsLock?: true;
}

export interface Message extends Arrival {
  readonly callee: string;
  /** It is a request to a provider or to another service. */
  readonly isCall?: boolean;
  /** A rival may meet it. */
  readonly mayBeHeld: boolean;
  /** The ways in which time may pass at it. */
  readonly waits?: readonly Wait[];
  /** The effect that it is for, which may leave faults out. */
  readonly effect?: Effect | undefined;
  /** Asked once it is no longer held, since a rival may have changed what it means. Undefined drops it. */
  admit(wait: Wait | undefined): Admitted | undefined;
}

export interface Admitted {
  /** Those that can happen to it. The user may have excluded some. */
  readonly faults: readonly MessageFault[];
  /** No schedule could name it, so it is no fault point. */
  readonly isSpared?: boolean;
  /** What the protocol adds to its event. Without facts it is not recorded. */
  readonly facts?: Partial<CallEvent>;
  /** The event has the fault by now, and the transport completes it. */
  open(event: CallEvent): Transport | Promise<Transport>;
}

/** The steps of which all faults are made, in one protocol. */
export interface Transport {
  /** Lets the message take effect, or declines it. A reply that is `prompt` may go to the caller as it comes. */
  carryOut(how: CallFault['effect'], reply: 'prompt' | 'held' | 'lost'): unknown;
  /** With `none`, it closes the connection. */
  answer(what: CallFault['reply']): unknown;
  /** Resolves when the caller hangs up. */
  closed?(): Promise<void>;
}
