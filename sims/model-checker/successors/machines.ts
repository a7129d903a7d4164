/**
 * `Machines` is an assembly in compiled form: each machine as a table, and the numberings that states refer to. All code
 * that computes steps shares one instance. The tables and the numberings grow as the search meets new states.
 */
import type { EventObject } from '../../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../../model/machine/table.ts';
import type { ChildGroup, CompositeMessage, Output } from '../../../model/outputs.ts';
import type { Assembly, ChildKind } from '../assembly.ts';
import { Channel } from '../state/channel.ts';
import { Facts } from '../state/facts.ts';
import { Interner } from '../state/interner.ts';
import { type GlobalState, keyOfPendingAccess, type LocalState, type PendingAccess } from '../state/state.ts';
import { type TimerSet, withoutTimer, withTimer } from '../state/timers.ts';
import { FollowUps } from './follow-ups.ts';
import { MessageTypes } from './message-types.ts';
import { beginStep, type PartialStep } from './partial-step.ts';

/** A child is of this kind unless the assembly says otherwise: it is required, can prepare, and has a valid handle. */
const DEFAULT_KIND: ChildKind = { group: 'preparing', verification: 'ok' };
/** No real access is in the stage `reply` without a reply. This one is interned first, to reserve the id `NO_ACCESS`. */
const PLACEHOLDER_ACCESS: PendingAccess = { access: { operation: 'read' }, stage: 'reply', composite: 0 };

export class Machines {
  readonly assembly: Assembly;
  readonly compositeCount: number;
  readonly head: MachineTable;
  readonly leg: MachineTable;
  readonly child: MachineTable;
  readonly log: MachineTable;
  readonly operator: MachineTable | undefined;
  /** The distinct kinds of children. `LocalState.kind` is an index in this list. */
  readonly kinds: readonly ChildKind[];
  /** For each child, the index of its kind. */
  readonly kindOfChild: readonly number[];
  readonly facts: Facts;
  /** A channel numbers the messages of one direction, so that a set of them fits into one integer. */
  readonly toChild: Channel;
  readonly toLeg: Channel;
  readonly messageTypes = new MessageTypes();
  readonly followUps = new FollowUps();
  readonly pendingAccesses = new Interner<PendingAccess>(keyOfPendingAccess);
  /** These cache `eventsAtChild` by message and kind, for a valid and for a revoked handle. */
  private readonly eventsIfValid = new Map<CompositeMessage, (readonly EventObject[])[]>();
  private readonly eventsIfRevoked = new Map<CompositeMessage, (readonly EventObject[])[]>();

  constructor(assembly: Assembly) {
    this.assembly = assembly;
    this.compositeCount = assembly.composites ?? 1;
    this.head = new MachineTable(assembly.head);
    this.leg = new MachineTable(assembly.leg);
    this.child = new MachineTable(assembly.child);
    this.log = new MachineTable(assembly.log);
    this.operator = assembly.operator === undefined ? undefined : new MachineTable(assembly.operator);

    const children = assembly.kinds ?? Array.from({ length: assembly.children }, () => DEFAULT_KIND);
    const kinds = new Interner<ChildKind>((kind) => JSON.stringify(kind));
    this.kindOfChild = children.map((kind) => kinds.idOf(kind));
    this.kinds = kinds.values;
    const groupsOfOneComposite = children.filter(({ composite = 0 }) => composite === 0).map(({ group }) => group);
    this.facts = new Facts(assembly.facts, groupsOfOneComposite);

    this.toChild = new Channel((message) => assembly.messageKey(message, 'child'));
    this.toLeg = new Channel((message) => assembly.messageKey(message, 'leg'));
    this.pendingAccesses.idOf(PLACEHOLDER_ACCESS);
  }

  /** Begins a step in the composite of the child whose local state this is. */
  beginStep(global: GlobalState, local: LocalState): PartialStep {
    return beginStep(global, local, this.compositeOfKind(local.kind));
  }

  compositeOfKind(kind: number): number {
    return this.kinds[kind]?.composite ?? 0;
  }

  compositeOfHead(head: number): number {
    return this.compositeCount === 1 ? 0 : head;
  }

  groupOf({ kind }: LocalState): ChildGroup {
    return (this.kinds[kind] ?? DEFAULT_KIND).group;
  }

  /** Returns the events that a message may arrive as at a child. Equal arguments give the same objects. */
  eventsAtChild(message: CompositeMessage, kind: number, isRevoked: boolean): readonly EventObject[] {
    const byKind = (isRevoked ? this.eventsIfRevoked : this.eventsIfValid).getOrInsertComputed(message, () => []);
    byKind[kind] ??= this.assembly.eventsAtChild(message, this.kinds[kind] as ChildKind, isRevoked);
    return byKind[kind];
  }

  /** Returns the running timers after one output of a machine. Only `arm`, which starts a timer, and `disarm` change them. */
  timersAfter(timers: TimerSet, output: Output): TimerSet {
    if (output.type !== 'arm' && output.type !== 'disarm') return timers;
    const timer = this.assembly.timers.indexOf(output.timer);
    if (timer < 0) throw new MachineRefused(`there is no timer "${output.timer}"`);
    return output.type === 'arm' ? withTimer(timers, timer) : withoutTimer(timers, timer);
  }
}

/** Whether a machine ignores an event in a state. The table also notes that the event has come up there. */
export const isIgnored = (table: MachineTable, state: number, event: number): boolean =>
  table.ignored[table.receive(state, event)] === 1;
