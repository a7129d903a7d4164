/**
 * The interface through which the prover runs the roles that a draft file adds, such as the acceptors of a replicated
 * log. A role is *called* if each message to or from it arrives within the step that sends the message, like a function
 * call.
 *
 * The states of all such roles together are one number, `roles`, which is 0 at the start. A method that takes a step
 * returns every result that the step can have.
 */
import { MachineRefused } from '../machine/machine-refused.ts';
import type { CompositeMessage, LogAccess, LogReply } from '../outputs.ts';

/** The draft does something that a proof cannot follow. */
export class ProofRefused extends MachineRefused {
  constructor(what: string) {
    super(`the prover does not take ${what}`);
  }
}

/** One way in which a chain of calls can end. `roles` is the state of all roles afterwards. */
export interface RoleStep {
  readonly roles: number;
  /** A party that was down has missed one of the calls, which is a fault. */
  readonly missesCall: boolean;
}

/**
 * One result of a step of a log client, which is the role that carries out a read or write of the log for a party. A
 * client lives for only one such access, so its state is a separate number, `client`.
 */
export interface ClientStep extends RoleStep {
  readonly client: number;
  /** The value that the client reports to its caller. It is undefined while the access goes on. */
  readonly answer: ClientAnswer | undefined;
}

export const CLIENT_ANSWERS = ['EMPTY', 'COMMIT', 'ABORT', 'unknown'] as const;
export type ClientAnswer = (typeof CLIENT_ANSWERS)[number];

/** Whether the log has refused a writer or its handle. The built-in log makes these checks before a log client gets the access. */
export const refusesWriter = (reply: string | undefined): boolean =>
  reply === 'CAS.refused_handle' || reply === 'CAS.refused_no_value';

/**
 * Returns the reply that a client's answer stands for, or undefined if the answer says nothing about the access. `written` is undefined for a read. A
 * write has won if its client is the first to report its value (`isNew`).
 */
export function replyOfClient(written: string | undefined, answer: ClientAnswer, isNew: boolean): LogReply | undefined {
  if (answer === 'unknown') return undefined;
  if (written === undefined) return `READ.${answer}`;
  if (answer === 'EMPTY') return undefined;
  return isNew && written === answer ? 'CAS.won' : `CAS.refused.${answer}`;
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
  send(roles: number, to: string, message: CompositeMessage): readonly RoleStep[];
  /** A party starts a read or write of the log, which a new log client carries out. */
  beginAccess(roles: number, access: LogAccess): readonly ClientStep[];
  /** The log client takes one of the events that need no message, which its role lists as `spontaneous`. */
  continueAccess(roles: number, client: number): readonly ClientStep[];
  /** Lists what can happen in this state without a message. */
  eventsIn(roles: number): readonly RoleEvent[];
  /** Describes the state of each party for a report. */
  describe(roles: number): readonly string[];
}
