/**
 * What is explored: one or two heads with a leg per child, the children and a log, all as machines; the messages
 * between a child and its legs, as a set that only grows; and events that happen by themselves, limited by budgets. Two
 * heads work on the same composite or on one each. An assembly is data; `reactions.ts` and `rows.ts` compute its steps.
 */

import { absent } from '../../model/machine/absent.ts';
import type { RoleSource } from '../../model/machine/closed-machine.ts';
import type { EventObject } from '../../model/machine/setup.ts';
import type { Verification } from '../../model/names.ts';
import type { Group, LogAccess, LogReply, Message } from '../../model/outputs.ts';
import type { Property } from '../../properties/property.ts';
import type { Observer } from './observer.ts';

/** Fixed properties of a child. Children of the same kind are interchangeable. */
export interface ChildKind {
  readonly group: Group;
  /** Verdict of the real verification of its handle. */
  readonly verification: Verification;
  /** The composite that the child belongs to; absent: the first. */
  readonly composite?: 0 | 1;
  /** The sink of the child, if that matters. */
  readonly sink?: number;
  /** The state of the children's table at which this one begins; absent: the first. */
  readonly start?: number;
}

/** Between `from` and `to` children of the given groups carry one of the tags, on themselves or on their legs. */
export interface Count {
  readonly tags: readonly string[];
  readonly from: number;
  readonly to: number;
  /** Absent: all children. */
  readonly over?: readonly Group[];
}

/** A condition on all children together: every one of the counts holds. */
export interface Fact {
  readonly name: string;
  readonly counts: readonly Count[];
}

export type MachineRole = 'head' | 'leg' | 'child' | 'log' | 'operator';

/** An event that may happen at any moment unless the machine ignores it. */
export interface Spontaneous {
  readonly name: string;
  readonly at: MachineRole;
  /** Absent if no machine receives an event. */
  readonly event?: EventObject;
  /** Replaces `event` if the composite handle was revoked. */
  readonly eventOnceRevoked?: EventObject;
  /** The event can only happen at this head. */
  readonly head?: 0 | 1;
  /** The event can only happen to children of these groups. */
  readonly of?: readonly Group[];
  /** Name of a fact that must hold. */
  readonly when?: string;
  /** Name of the budget that one such step uses. */
  readonly budget?: string;
  /**
   * `start`: a head gets it only once. `crash`: stops the party's timers and blocks every stimulus until the `restart`; machines that model their own
   * crashes need neither. `revoke handle`: revokes this child's handle. `revoke composite`: revokes EH_C; every head
   * receives the event. `log down`, `log up`: no party reaches the log in between. `log crash`: the log restarts at
   * once. `stop`: a legal stop of this child.
   */
  readonly effect?:
    | 'start'
    | 'crash'
    | 'restart'
    | 'revoke handle'
    | 'revoke composite'
    | 'log down'
    | 'log up'
    | 'log crash'
    | 'stop';
}

/**
 * How an access to the log may end without an answer. `unreachable`: it does nothing, and the caller learns nothing.
 * `reply lost`: it takes effect, if it has any, and the caller learns nothing. `reply to a change lost`: the same, only
 * if it has an effect. `refused without value`: it is too late, and the log does not say what it holds.
 */
export type Outcome = 'answered' | 'unreachable' | 'reply lost' | 'reply to a change lost' | 'refused without value';

export type Caller = 'head' | 'child' | 'operator';

/** An access as events of the log. If there are several, the one whose fact holds is used. */
export interface LogEvent {
  readonly event: EventObject;
  /** A fact that must hold, or must not hold. */
  readonly when?: string;
  readonly unless?: string;
}

export interface Assembly {
  readonly children: number;
  readonly heads: 1 | 2;
  /** With 2, each head works on its own composite, and both have the same children at the same sinks. Absent: 1. */
  readonly composites?: 1 | 2;
  /** Whether two composites share one register of the log (AMB-22). */
  readonly sharedRegister?: boolean;
  /** Whether a decision that reaches a sink also ends other pending acts there. */
  readonly endsWhateverIsPending?: boolean;
  /** The kind of each child; absent if all are alike. */
  readonly kinds?: readonly ChildKind[];
  /**
   * The parties' timers. An armed timer may fire at any moment. A leg may have timers if there is one head, and if
   * they are not named like those of its child.
   */
  readonly timers: readonly string[];
  /** The types of the messages that a draft adds. They may arrive, whatever their names mean in a composite. */
  readonly addedMessages?: readonly string[];
  /**
   * The places whose machines a draft has edited. A search leaves out steps that the built-in machines are known not to
   * feel, such as a crash of a head that has finished. At these places it takes them.
   */
  readonly edited?: readonly MachineRole[];
  /**
   * Absent: a message stays, and may arrive again and again. `once`: it arrives once, also at a party that ignores it or is
   * down, and is gone then. That is the harder case for liveness.
   */
  readonly delivery?: 'once';
  readonly head: RoleSource;
  readonly leg: RoleSource;
  readonly child: RoleSource;
  readonly log: RoleSource;
  readonly operator?: RoleSource;
  /** Conditions on the children, and on their legs of one head. */
  readonly facts: readonly Fact[];
  /** Sent to the head in this order after every step, while one of them holds and the head handles it. */
  readonly folds: readonly { readonly fact: string; readonly event: EventObject }[];
  readonly spontaneous: readonly Spontaneous[];
  /** How often each budget may be used, by all parties together. */
  readonly budgets: Readonly<Record<string, number>>;
  /**
   * Name of the budget that a lost message uses. Without it messages are never lost, only delayed, possibly for ever; if
   * every message is owed (A5), no repeats are needed.
   */
  readonly loss?: string;
  /** The groups whose legs receive an order of a head. */
  readonly toldTo: (order: string) => readonly Group[];
  /**
   * Messages of one kind count as the same message. It may arrive as one event, or as one of several that the
   * environment chooses from.
   */
  readonly kindOf: (message: Message, to: 'child' | 'leg') => string;
  readonly heardByChild: (message: Message, kind: ChildKind, revoked: boolean) => readonly EventObject[];
  readonly heardByLeg: (message: Message) => readonly EventObject[];
  /**
   * `atomic`: an access takes effect and is answered in the step that requested it; an access that follows an answer is
   * a separate step. `late`: the request is a step, its effect and the answer are another one, as in a simulated run.
   * `split`: request, effect and reply are three steps, and a request survives a crash of its caller.
   */
  readonly logAccess: 'atomic' | 'late' | 'split';
  /** An access as events of the log, and the caller's event if no answer arrives. */
  readonly asked: (access: LogAccess, caller: Caller, revoked: boolean) => readonly LogEvent[];
  readonly unknown: (access: LogAccess) => LogReply;
  readonly outcomes: (caller: Caller, access: LogAccess) => readonly Outcome[];
  /** The first event of a head that restarts after EH_C was revoked. */
  readonly revocation?: EventObject;
  /**
   * Names of parties in observations, if they are not those of a composite: the second coordinator; the child and its leg
   * if these are two parties.
   */
  readonly called?: { readonly second?: string; readonly child?: string; readonly leg?: string };
  /** Judges every step. Absent if only states are judged. */
  readonly observer?: Observer;
}

export const isEdited = ({ edited }: Pick<Assembly, 'edited'>, place: MachineRole): boolean =>
  edited?.includes(place) === true;

/** Whether a head crashes also in a state that has no handler for it. */
export const crashesAnywhere = (assembly: Pick<Assembly, 'edited'>): boolean =>
  isEdited(assembly, 'head') || isEdited(assembly, 'leg');

/** One act under one draft within bounds, which can be searched for any of its properties. */
export interface Searchable {
  /** The act and its bounds. They are a part of a failure's id, so that failures of different searches differ. */
  readonly setting: object;
  readonly assembly: (properties: readonly Property[]) => Assembly;
  /** The name of the child at a place. */
  readonly nameOf: (place: number) => string;
}

/** The members of an assembly that has one head and no log. */
export const withoutLog = (): Pick<Assembly, 'heads' | 'log' | 'logAccess' | 'asked' | 'unknown' | 'outcomes'> => ({
  heads: 1,
  log: absent('no log'),
  logAccess: 'atomic',
  asked: () => [],
  unknown: () => 'READ.unknown',
  outcomes: () => ['answered'],
});
