/**
 * The roles that a draft file adds, as the prover sees them. A role is *called* if each message to or from it arrives within the step
 * that sends the message. The states of all such roles together are one number, `roles`, which is 0 at the start.
 */
import { MachineRefused } from '../machine/machine-refused.ts';
import type { LogValue } from '../names.ts';
import type { LogAccess, Message } from '../outputs.ts';

/** The draft does something that a proof cannot follow. */
export class ProofRefused extends MachineRefused {
  constructor(what: string) {
    super(`the prover does not take ${what}`);
  }
}

/** One way in which a chain of calls can end. */
export interface RoleStep {
  readonly roles: number;
  /** A party that was down has missed one of the calls, which is a fault. */
  readonly missesCall: boolean;
}

/** A log client belongs to one access, so its state is a number of its own. */
export interface ClientStep extends RoleStep {
  readonly client: number;
  /** Undefined if the access goes on. */
  readonly answer: LogValue | 'unknown' | undefined;
}

/** Something that may happen to a role without a message, such as a crash with its restart. */
export interface RoleEvent {
  readonly name: string;
  readonly isFault: boolean;
  readonly results: readonly RoleStep[];
}

/** Each method throws `MachineRefused` if a role does something that a proof cannot follow. */
export interface CalledRoles {
  /** A role named `logClient` takes the place of the log. */
  readonly hasLogClient: boolean;
  /** The head or a child sends a message to a role, or to one of its parties. */
  send(roles: number, to: string, message: Message): readonly RoleStep[];
  beginAccess(roles: number, access: LogAccess): readonly ClientStep[];
  /** The client takes one of its spontaneous events. */
  continueAccess(roles: number, client: number): readonly ClientStep[];
  eventsIn(roles: number): readonly RoleEvent[];
  /** The state of each party in words. */
  describe(roles: number): readonly string[];
}
