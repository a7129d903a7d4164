/**
 * An action is one thing that can happen next, such as "ttl fires at child". This file defines actions, and the parts of
 * their names that several files need. Saved failures refer to actions by name, so a name must never change.
 */
import { type EventObject, eventKey } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import type { LogAccess } from '../../../model/outputs.ts';
import type { SpontaneousEvent } from '../assembly.ts';
import type { ObservedParty } from '../observer.ts';
import type { PendingAccess, PendingAccessId } from '../state/state.ts';
import type { Machines } from './machines.ts';
import { type MessageTypeSet, NO_MESSAGE_TYPES } from './message-types.ts';
import type { PartialStep } from './partial-step.ts';
import type { Reactions } from './reactions.ts';

export interface Action {
  readonly name: string;
  /** The action has one result for each outcome of the access to the log that it causes, and otherwise just one. */
  readonly results: readonly PartialStep[];
  /** The action uses a budget, so fairness never requires it. */
  readonly isFault: boolean;
  /** The type of the message that the action delivers. The set is empty for any other action. */
  readonly delivers: MessageTypeSet;
}

export const plainAction = (name: string, results: readonly PartialStep[], isFault = false): Action => ({
  name,
  results,
  isFault,
  delivers: NO_MESSAGE_TYPES,
});

/** `head` is the coordinator to which the event happens, if it happens to one. */
export const spontaneousAction = (
  { name, budget }: SpontaneousEvent,
  results: readonly PartialStep[],
  head = 0,
): Action => plainAction(head === 0 ? name : `${name}, second`, results, budget !== undefined);

/**
 * These words name the next step of an access in each stage. In the stage `client`, a machine at the caller is turning the access into calls of a
 * draft's own parties.
 */
const NEXT_STAGE: Readonly<Record<PendingAccess['stage'], string>> = {
  request: 'reaches the log',
  write: 'is written',
  reply: 'is answered',
  client: 'goes on at its client',
};

/** Returns the action in which the access that a party waits for takes its next step. */
export function pendingAccessAction(
  { machines, logAccesses }: Reactions,
  step: PartialStep,
  caller: { readonly party: ObservedParty; readonly name: string },
  id: PendingAccessId,
): Action {
  const pending = machines.pendingAccesses.get(id);
  const name = `${accessName(pending.access)} of ${caller.name} ${NEXT_STAGE[pending.stage]}`;
  return plainAction(name, logAccesses.advance(step, caller.party, pending));
}

export interface MachineTimer {
  readonly name: string;
  /** The timer's index in `Assembly.timers`. */
  readonly index: number;
  /** The event that the machine gets when the timer fires. */
  readonly event: number;
}

/** Returns the timers for which this machine has an event. */
export function timersOf({ assembly }: Machines, table: MachineTable): readonly MachineTimer[] {
  return assembly.timers.flatMap((name, index) => {
    const type = `TIMER.${name}`;
    return table.events.some((event) => event.type === type) ? [{ name, index, event: table.event({ type }) }] : [];
  });
}

export function headName({ compositeCount }: Machines, head: number): string {
  if (compositeCount === 1) return head === 0 ? 'the coordinator' : 'the second coordinator';
  return `the coordinator of the ${head === 0 ? 'first' : 'second'} composite`;
}

/** Whether the action with this name belongs to the second coordinator. The data of a message, in braces, does not count. */
export const isOfSecondHead = (name: string): boolean =>
  /\bsecond( coordinator| composite|$)/.test(name.replace(/\{.*\}/s, ''));

export const deliveryName = (event: EventObject, to: 'child' | 'leg'): string => `deliver ${eventKey(event)} to ${to}`;

export const timerFiresName = (timer: string, owner: string): string => `${timer} fires at ${owner}`;
export const isTimerAction = (name: string): boolean => name.includes(' fires at ');
export const isTimerActionOf = (name: string, owner: 'child' | 'leg'): boolean =>
  name.endsWith(timerFiresName('', owner));

const ORPHAN_TAKES_EFFECT = 'of a caller that is gone takes effect';
export const orphanedWriteName = (access: LogAccess): string => `${accessName(access)} ${ORPHAN_TAKES_EFFECT}`;
export const isOrphanedWriteAction = (name: string): boolean => name.endsWith(ORPHAN_TAKES_EFFECT);

const accessName = (access: LogAccess): string => (access.operation === 'read' ? 'read' : `CAS ${access.value}`);
