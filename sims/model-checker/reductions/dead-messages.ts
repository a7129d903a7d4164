/**
 * The network keeps every message that was ever sent, so many states differ only in messages that no longer matter. This
 * reduction removes a message from a local state if it is dead, which has two cases:
 * - Its receiver ignores it now and in every state that it can still reach, like a vote to a leg that has moved on.
 * - Another message that stays has exactly the same effect in all of those states.
 *
 * A dead message enables no step that the remaining messages do not enable, so the reduction loses no violation.
 */
import type { CompositeMessage } from '../../../model/outputs.ts';
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { type Assembly, isMachineEditedByDraft } from '../assembly.ts';
import { type Channel, type MessageSet, NO_MESSAGES, withoutMessages } from '../state/channel.ts';
import type { GlobalState, LocalState } from '../state/state.ts';
import type { Machines } from '../successors/machines.ts';
import { FutureReactions, NO_REACTION, type Signature } from './future-reactions.ts';

/**
 * The built-in child has these events, but only a fault, an attacker or an operator causes them. So most assemblies can rule them out. STOP is a
 * legal stop, and IMPATIENT makes a child write ABORT before its timer fires.
 */
const FAULT_EVENTS = ['STOP', 'REVOKED', 'IMPATIENT', 'UNDO', 'COMPENSATE.unverified', 'EFFECT.changed', 'OPERATOR'];

/** These are the values of an argument `isRevoked`. A child's handle is its permission to prepare. */
const VALID_HANDLE = false;
const REVOKED_HANDLE = true;

export class DeadMessages {
  private readonly machines: Machines;
  private readonly child: FutureReactions;
  /** A crash resets a leg, which then reacts to old messages again. So more messages are dead once no crash is left. */
  private readonly legWithCrashes: FutureReactions;
  private readonly legWithoutCrashes: FutureReactions;
  private readonly mayHeadCrash: (global: GlobalState) => boolean;
  /** These cache the live messages, by the states of the receivers and by the set of all messages. */
  private readonly knownLiveToLegs = new IntMap();
  private readonly knownLiveToChild = new IntMap();

  constructor(machines: Machines) {
    const { assembly, leg, child } = machines;
    this.machines = machines;
    this.mayHeadCrash = crashTestOf(assembly);
    this.legWithCrashes = new FutureReactions(leg, () => true);
    this.legWithoutCrashes = new FutureReactions(leg, ({ type }) => type !== 'CRASH');
    const impossible = impossibleChildEvents(assembly);
    this.child = new FutureReactions(
      child,
      ({ type }) => !impossible.includes(type),
      (event) => String(assembly.observer?.delivered(event) ?? ''),
    );
  }

  /** Returns the local state without its dead messages. */
  removeFrom(local: LocalState, global: GlobalState): LocalState {
    const toLeg = this.liveToLegs(local, this.mayHeadCrash(global));
    const toChild = this.liveToChild(local);
    if (toLeg === local.toLeg && toChild === local.toChild) return local;
    const { kind, legs, child, timers, pending, down, revoked, memory } = local;
    return { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory };
  }

  private liveToLegs({ kind, legs, toLeg }: LocalState, mayCrash: boolean): MessageSet {
    // The cache takes three integers as its key. There are at most two legs, and each has far fewer than 2 ** 16 states.
    const kindKey = kind * 2 + Number(mayCrash);
    const legsKey = (legs[0] as number) | ((legs[1] ?? 0) << 16);
    const known = this.knownLiveToLegs.get(kindKey, legsKey, toLeg);
    if (known !== ABSENT) return known;

    const { machines } = this;
    const future = mayCrash ? this.legWithCrashes : this.legWithoutCrashes;
    const receivers = legs.filter((_, head) => machines.compositeOfHead(head) === machines.compositeOfKind(kind));
    const eventsOf = (message: CompositeMessage) =>
      machines.assembly.eventsAtLeg(message).map((event) => machines.leg.event(event));
    const signatureAtAllLegs = (event: number): Signature => {
      const signatures = receivers.map((leg) => future.signatureOf(leg, event));
      return signatures.every((signature) => signature === NO_REACTION) ? NO_REACTION : signatures.join('|');
    };
    const live = this.liveMessages(machines.toLeg, toLeg, (message) => eventsOf(message).map(signatureAtAllLegs));
    // The table is told of each dropped event, so that a report does not claim that the search never tried it.
    for (const dead of machines.toLeg.messagesOf(withoutMessages(toLeg, live)))
      for (const leg of receivers) future.noteDropped(leg, eventsOf(dead));
    return this.knownLiveToLegs.set(kindKey, legsKey, toLeg, live);
  }

  private liveToChild({ kind, child, toChild }: LocalState): MessageSet {
    const known = this.knownLiveToChild.get(kind, child, toChild);
    if (known !== ABSENT) return known;

    const { machines } = this;
    const eventsOf = (message: CompositeMessage, isRevoked: boolean) =>
      machines.eventsAtChild(message, kind, isRevoked).map((event) => machines.child.event(event));
    // The handle may be revoked later, and then the message arrives as other events.
    const signaturesOf = (message: CompositeMessage) =>
      [...eventsOf(message, VALID_HANDLE), ...eventsOf(message, REVOKED_HANDLE)].map((event) =>
        this.child.signatureOf(child, event),
      );
    const live = this.liveMessages(machines.toChild, toChild, signaturesOf);
    for (const dead of machines.toChild.messagesOf(withoutMessages(toChild, live)))
      this.child.noteDropped(child, eventsOf(dead, VALID_HANDLE));
    return this.knownLiveToChild.set(kind, child, toChild, live);
  }

  /**
   * Keeps each message that can cause something that no earlier message can. `signaturesOf` gives one signature for each event that the
   * message may arrive as. A signature is a string that describes all future reactions to an event (`future-reactions.ts`).
   */
  private liveMessages(
    channel: Channel,
    messages: MessageSet,
    signaturesOf: (message: CompositeMessage) => readonly Signature[],
  ): MessageSet {
    // If a delivery consumes its message, then one message cannot stand in for a second one with the same effect.
    const keepsDuplicates = this.machines.assembly.delivery === 'once';
    const alreadyPossible = new Set<Signature>([NO_REACTION]);
    let live = NO_MESSAGES;
    for (const message of channel.messagesOf(messages)) {
      const signatures = signaturesOf(message);
      if (signatures.every((signature) => alreadyPossible.has(signature))) continue;
      live = channel.with(live, message);
      if (!keepsDuplicates) for (const signature of signatures) alreadyPossible.add(signature);
    }
    return live;
  }
}

/** Returns a test of whether a leg may still get the event CRASH. Only a used-up budget of crashes rules that out. */
function crashTestOf(assembly: Assembly): (global: GlobalState) => boolean {
  const crash = assembly.spontaneous.find(({ at, effect }) => at === 'head' && effect === 'crash');
  const budgets = Object.entries(assembly.budgets);
  const index = budgets.findIndex(([name]) => name === crash?.budget);
  const limit = budgets[index]?.[1];
  // An edited head may give its legs the order CRASH at any time.
  if (limit === undefined || isMachineEditedByDraft(assembly, 'head')) return () => true;
  return ({ budgetsUsed }) => (budgetsUsed[index] as number) < limit;
}

/** Returns the types of the events that a child never gets in this assembly. `spontaneous` lists the events that no party sends, such as faults. */
function impossibleChildEvents(assembly: Assembly): readonly string[] {
  // An edited leg or operator may send anything.
  if (isMachineEditedByDraft(assembly, 'leg') || isMachineEditedByDraft(assembly, 'operator')) return [];
  const possible = [
    ...assembly.spontaneous.flatMap(({ at, event }) => (at === 'child' && event !== undefined ? [event.type] : [])),
    ...(assembly.addedMessages ?? []),
    ...(assembly.operator === undefined ? [] : ['OPERATOR']),
  ];
  return FAULT_EVENTS.filter((type) => !possible.includes(type));
}
