/**
 * An assembly is the input of the model checker. It describes a system as data: the machines of the parties, how a
 * message becomes an event at its receiver, and which events and faults may happen by themselves. `sims/systems/` builds
 * the assemblies of composites and delegated tasks, and `successors/` computes their steps.
 */
import type { CalledRoles } from '../../model/composite/called-roles.ts';
import { placeholderMachine } from '../../model/machine/absent.ts';
import type { ChartOrTable } from '../../model/machine/complete-table.ts';
import type { EventObject } from '../../model/machine/setup.ts';
import type { Verification } from '../../model/names.ts';
import type { ChildGroup, CompositeMessage, LogAccess, LogReply } from '../../model/outputs.ts';
import type { Property } from '../../properties/property.ts';
import type { Observer } from './observer.ts';

/** The five machines of an assembly. A coordinator is one head, plus one leg for each child. */
export type MachineRole = 'head' | 'leg' | 'child' | 'log' | 'operator';

export interface Assembly {
  /** Each role is given as an XState machine, or as its finished table of transitions. */
  readonly head: ChartOrTable;
  readonly leg: ChartOrTable;
  readonly child: ChartOrTable;
  readonly log: ChartOrTable;
  readonly operator?: ChartOrTable;
  /** Further parties that a user's draft file adds, and which the head and the children call. Only a proof has them, and adds their crashes itself. */
  readonly calledRoles?: CalledRoles;
  /** The monitors, which check every step. Without them, only the facts of states can be checked. */
  readonly observer?: Observer;

  readonly children: number;
  /** The kind of each child. By default all children are alike. */
  readonly kinds?: readonly ChildKind[];
  /** The number of coordinators. Two coordinators either compete for one composite, or have one composite each. */
  readonly heads: 1 | 2;
  /** The default is 1. Two composites have the same children at the same sinks, and each has its own coordinator. */
  readonly composites?: 1 | 2;
  /** The names that traces use for the second coordinator, and for a child and its leg if they are two parties. */
  readonly partyNames?: { readonly second?: string; readonly child?: string; readonly leg?: string };
  /**
   * The names of all timers. An armed timer may fire at any moment. A leg shares the set of armed timers with its child,
   * so a leg may have timers only if there is one head, and only under names that the child does not use.
   */
  readonly timers: readonly string[];
  /**
   * The machines that a draft has edited. The model checker skips some events that the built-in machines are known to
   * ignore, such as the crash of a head that has finished. An edited machine gets those events too.
   */
  readonly edited?: readonly MachineRole[];
  /** A verdict may depend on which leg carries out an order first. The children are then not interchangeable. */
  readonly sequenceOfLegsMatters?: boolean;

  readonly facts: readonly Fact[];
  /** After every step, a head gets the first of these events whose fact holds and that it handles, until none is left. */
  readonly triggers: readonly { readonly fact: string; readonly event: EventObject }[];
  /** Returns the groups of children whose legs receive this order from their head. */
  readonly recipientsOf: (order: string) => readonly ChildGroup[];

  /** The global state remembers which of these were ever sent. That changes no step, and lets a proof tell more states apart. */
  readonly remembered?: readonly RememberedMessageType[];

  readonly spontaneous: readonly SpontaneousEvent[];
  /** How often each kind of fault may happen on one path, at all parties together. */
  readonly budgets: Readonly<Record<string, number>>;
  /** The event that a head gets first when it restarts after the composite's handle was revoked. */
  readonly revocation?: EventObject;

  /** Two messages with the same key count as the same message. */
  readonly messageKey: (message: CompositeMessage, to: 'child' | 'leg') => string;
  /** Whether a message or an access to the log arrives as this event only through a fault. */
  readonly isFaultyArrival?: (event: EventObject) => boolean;
  /** Returns the events that a message may arrive as at a child. The search tries each of them. */
  readonly eventsAtChild: (message: CompositeMessage, kind: ChildKind, isRevoked: boolean) => readonly EventObject[];
  readonly eventsAtLeg: (message: CompositeMessage) => readonly EventObject[];
  /**
   * By default a message stays in the network, and may arrive any number of times. With `once`, a delivery consumes the
   * message, even if the receiver ignores it or is down. That is the harder case for liveness.
   */
  readonly delivery?: 'once';
  /**
   * The budget that a lost message uses. Without it a message is never lost, but it may be delayed for ever. That makes
   * a difference only to liveness, where a delayed message must arrive in the end and a lost one must be sent again.
   */
  readonly loss?: string;
  /** The types of the messages that a draft adds. They may reach a child, even if a fault has the same name. */
  readonly addedMessages?: readonly string[];
  /** Models a faulty sink, which applies a decision for one composite to its pending act of the other composite too. */
  readonly sinkMisappliesDecisions?: boolean;

  /**
   * How many steps an access to the log takes.
   * - `atomic`: the access is answered in the step that requests it. An access that follows an answer is a new step.
   * - `late`: the request is one step, and the effect with its answer is another, as in a simulated run.
   * - `split`: request, effect and answer are three steps, and a request survives a crash of its caller.
   */
  readonly logAccess: 'atomic' | 'late' | 'split';
  /** Returns the events that an access may arrive as at the log's machine. The search tries each of them. */
  readonly eventsAtLog: (access: LogAccess, caller: LogCaller, isRevoked: boolean) => readonly LogEvent[];
  /** Returns how an access may end. The search tries each outcome. */
  readonly outcomes: (caller: LogCaller, access: LogAccess) => readonly AccessOutcome[];
  /** Returns the reply that the caller's machine gets if no answer arrives. */
  readonly timeoutReply: (access: LogAccess) => LogReply;
  /** Whether two composites share one register of the log, as they do if they have the same id (the ambiguity AMB-22). */
  readonly sharedRegister?: boolean;

  /** Bounds a search that would be too large (`reductions/busy-children.ts`). */
  readonly busyChildren?: BusyChildrenBound;
}

/** A head gives its legs an order of this type, or a child sends all children a message of this type. */
export interface RememberedMessageType {
  readonly by: 'head' | 'child';
  readonly type: string;
}

/**
 * This bound limits how many children may be in the middle of some work at once. A child *rests* directly after any order, wherever a
 * fault-free execution (one of the `faultFreeSchedules`) then changes what the head sees of the child, and at the end of that execution. Otherwise
 * the child is *busy*.
 */
export interface BusyChildrenBound {
  /** No state is expanded in which more children are busy. */
  readonly most: number;
  /** Each function describes one fault-free execution. It gives every action a delay, by the action's name, and the earliest action is taken. */
  readonly faultFreeSchedules: readonly ((action: string) => number)[];
}

/** The properties of a child that never change. Children of the same kind are interchangeable. */
export interface ChildKind {
  /** The child is `preparing` (required, and able to prepare), `unprepared` (required, but post-only) or `optional`. */
  readonly group: ChildGroup;
  /** The result of verifying the child's handle. */
  readonly verification: Verification;
  /** The composite that the child belongs to. The default is 0. */
  readonly composite?: 0 | 1;
  /** The child's sink. It is given only where it matters, since children at different sinks are not interchangeable. */
  readonly sink?: number;
  /** The state of the child's machine in which the child begins. The default is 0. */
  readonly start?: number;
}

/** A fact is a named condition on all children together, such as "every child has voted yes". It holds if all of its counts do. */
export interface Fact {
  readonly name: string;
  readonly counts: readonly TaggedChildCount[];
}

/** A count holds if between `from` and `to` children have one of the tags, on their own state or on their leg's. */
export interface TaggedChildCount {
  readonly tags: readonly string[];
  readonly from: number;
  readonly to: number;
  /** The groups whose children are counted. By default all children are. */
  readonly over?: readonly ChildGroup[];
}

/** An event that no party sends, such as a crash. It may happen whenever the machine that gets it does not ignore it. */
export interface SpontaneousEvent {
  readonly name: string;
  /** The machine to which it happens. */
  readonly at: MachineRole;
  /** The event that the machine gets, if it gets one. */
  readonly event?: EventObject;
  /** Replaces `event` once the composite's handle is revoked. */
  readonly eventOnceRevoked?: EventObject;
  /** Restricts the event to this head and its legs. */
  readonly head?: 0 | 1;
  /** Restricts the event to the children of these groups. */
  readonly of?: readonly ChildGroup[];
  /** The name of a fact that must hold. */
  readonly when?: string;
  /** The name of the budget that each occurrence uses. An event with a budget is a fault. */
  readonly budget?: string;
  /**
   * What happens besides the machine's reaction (`successors/faults.ts`).
   * - `start`: the head cannot get this event again.
   * - `crash`, `restart`: the party loses its timers, and gets no event in between.
   * - `revoke handle`: the child's handle is revoked.
   * - `revoke composite`: the composite's handle is revoked, and all of its heads get the event.
   * - `log down`, `log up`: no party reaches the log in between.
   * - `log crash`: the log crashes and restarts at once.
   * - `stop`: the monitors observe a legal stop of the child.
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

/** A machine that can access the log. */
export type LogCaller = 'head' | 'child' | 'operator';

/** An event of the log's machine, which may depend on a fact. */
export interface LogEvent {
  readonly event: EventObject;
  /** The name of a fact that must hold. */
  readonly when?: string;
  /** The name of a fact that must not hold. */
  readonly unless?: string;
}

/**
 * How an access to the log ends.
 * - `unreachable`: the access has no effect, and the caller gets no answer.
 * - `reply lost`: the access takes effect, and the caller gets no answer.
 * - `reply to a change lost`: as `reply lost`, but only for an access that changes the register.
 * - `refused without value`: the log refuses a write, and does not say which value it holds.
 */
export type AccessOutcome =
  'answered' | 'unreachable' | 'reply lost' | 'reply to a change lost' | 'refused without value';

/** One act under one draft and within bounds. It gives an assembly for any choice of properties to check. */
export interface ModelWithinBounds {
  /** The act and its bounds. They go into the id of a failure, so that failures of different searches differ. */
  readonly setting: object;
  /** The form of the setting in a failure file, if that differs. */
  readonly stored?: object;
  readonly assembly: (properties: readonly Property[]) => Assembly;
  /** Returns the name of the child with this index. */
  readonly nameOf: (child: number) => string;
  /**
   * A check of liveness follows only the runs in which all children but this one stay in their initial states, as they
   * do if their messages are lost. Such a check can find a violation, and cannot exclude one.
   */
  readonly onlyActingChild?: number;
}

export const isMachineEditedByDraft = ({ edited }: Pick<Assembly, 'edited'>, role: MachineRole): boolean =>
  edited?.includes(role) === true;

/** Whether a head may crash even in a state that has no handler for a crash. */
export const mayHeadCrashInAnyState = (assembly: Pick<Assembly, 'edited'>): boolean =>
  isMachineEditedByDraft(assembly, 'head') || isMachineEditedByDraft(assembly, 'leg');

/** Returns the fields of an assembly that has one head and no log. The log is then an empty machine. */
export const assemblyFieldsWithoutLog = (): Pick<
  Assembly,
  'heads' | 'log' | 'logAccess' | 'eventsAtLog' | 'timeoutReply' | 'outcomes'
> => ({
  heads: 1,
  log: placeholderMachine('no log'),
  logAccess: 'atomic',
  eventsAtLog: () => [],
  timeoutReply: () => 'READ.unknown',
  outcomes: () => ['answered'],
});
