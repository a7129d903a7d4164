/**
 * One party's reaction to one stimulus, from the machines' tables: its outputs, its log access with the consequences,
 * and the observer's result. Works on wholes and tuples as values; `rows.ts` turns the results into integers.
 */

import { heardByChild } from '../../../model/composite/heard-events.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import { MachineRefused, MachineTable } from '../../../model/machine/table.ts';
import type { Group, LogAccess, LogReply, Message, Output } from '../../../model/outputs.ts';
import { NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { Assembly, ChildKind } from '../assembly.ts';
import type { Observer, Side, Speaker } from '../observer.ts';
import { Channel } from '../state/channel.ts';
import { Facts } from '../state/facts.ts';
import { type GlobalState, Interner, type LocalState } from '../state/state.ts';
import { LogAccesses } from './log-accesses.ts';
import {
  about,
  changed,
  headOf,
  type PartialStep,
  partOf,
  ROLES,
  type RoleName,
  sideOfHead,
  withHead,
  withLeg,
  withPart,
  withTuple,
  withWhole,
} from './partial-step.ts';

export class Reactions {
  readonly assembly: Assembly;
  readonly head: MachineTable;
  readonly leg: MachineTable;
  readonly child: MachineTable;
  readonly log: MachineTable;
  readonly operator: MachineTable | undefined;
  readonly facts: Facts;
  readonly kinds: readonly ChildKind[];
  /** Number of each child's kind. */
  readonly kindsOf: readonly number[];
  readonly toChild: Channel;
  readonly toLeg: Channel;
  readonly accesses: LogAccesses;
  readonly composites: number;
  private readonly heard = new Map<Message, (readonly EventObject[])[]>();
  private readonly addressees: readonly (readonly Group[])[];

  constructor(assembly: Assembly) {
    this.assembly = assembly;
    this.composites = assembly.composites ?? 1;
    this.head = new MachineTable(assembly.head);
    this.leg = new MachineTable(assembly.leg);
    this.child = new MachineTable(assembly.child);
    this.log = new MachineTable(assembly.log);
    this.operator = assembly.operator === undefined ? undefined : new MachineTable(assembly.operator);
    const all =
      assembly.kinds ??
      Array.from({ length: assembly.children }, (): ChildKind => ({ group: 'preparing', verification: 'ok' }));
    const kinds = new Interner<ChildKind>((kind) => JSON.stringify(kind));
    this.kindsOf = all.map((kind) => kinds.number(kind));
    this.kinds = kinds.all;
    this.facts = new Facts(
      assembly.facts,
      all.filter(({ composite = 0 }) => composite === 0).map(({ group }) => group),
    );
    this.toChild = new Channel((message) => assembly.kindOf(message, 'child'));
    this.toLeg = new Channel((message) => assembly.kindOf(message, 'leg'));
    this.accesses = new LogAccesses(this);
    this.addressees = this.leg.events.map(({ type }) => assembly.toldTo(type));
  }

  start(whole: GlobalState, tuple: LocalState): PartialStep {
    return {
      whole,
      tuple,
      composite: this.compositeOf(tuple.kind),
      program: [],
      when: 0,
      exercised: NO_PROPERTIES,
      violated: NO_PROPERTIES,
      unjudged: NO_PROPERTIES,
      violatedAt: 0,
      said: [],
      took: [],
      isUnanswered: false,
    };
  }

  /** The composite of children of this kind. */
  compositeOf(kind: number): number {
    return this.kinds[kind]?.composite ?? 0;
  }

  /** The composite that a head works on. */
  servedBy(head: number): number {
    return this.composites === 1 ? 0 : head;
  }

  /** Whether an item of a program (an order of a head, or a decision that a sink misapplies) is for this child. */
  isFor(item: number, kind: number): boolean {
    const orders = this.assembly.heads * this.leg.events.length;
    if (item >= orders) {
      const { sink, composite } = this.mistakenIn(item - orders);
      return this.kinds[kind]?.sink === sink && this.compositeOf(kind) !== composite;
    }
    const group = this.kinds[kind]?.group;
    const head = Math.floor(item / this.leg.events.length);
    if (group === undefined || this.compositeOf(kind) !== this.servedBy(head)) return false;
    return (this.addressees[item % this.leg.events.length] ?? []).includes(group);
  }

  private mistakenIn(item: number): { readonly event: number; readonly sink: number; readonly composite: number } {
    const events = this.child.events.length;
    const rest = Math.floor(item / events);
    return { event: item % events, sink: Math.floor(rest / this.composites), composite: rest % this.composites };
  }

  /** PY-01a: a decision for one composite also ends other pending acts at the sink. */
  mistakes(at: PartialStep, event: number): PartialStep {
    const sink = this.kinds[at.tuple.kind]?.sink;
    if (this.assembly.endsWhateverIsPending !== true || this.composites === 1 || sink === undefined) return at;
    const orders = this.assembly.heads * this.leg.events.length;
    const item = (sink * this.composites + at.composite) * this.child.events.length + event;
    return { ...at, program: [...at.program, orders + item] };
  }

  // ---- what is said ----------------------------------------------------------------------------------------------------

  say(at: PartialStep, ofChild: boolean, letter: (observer: Observer) => number): PartialStep {
    const { observer } = this.assembly;
    return observer === undefined ? at : this.hear(at, ofChild, letter(observer));
  }

  /** Records an observation for every composite. */
  sayToAll(at: PartialStep, letter: (observer: Observer) => number): PartialStep {
    let so = at;
    for (let each = 0; each < this.composites; each++) so = this.say(about(so, each), false, letter);
    return about(so, at.composite);
  }

  said(at: PartialStep, speaker: Speaker, head: number, output: Output): PartialStep {
    if (output.type !== 'observe') return at;
    const ofChild = speaker === 'leg' || speaker === 'child' || speaker === 'operator';
    return this.say(at, ofChild, (observer) => observer.said(speaker, this.seenAs(head), output.observation, ofChild));
  }

  /** Two heads on one composite are distinguished; with two composites, each has only one. */
  private seenAs(head: number): number {
    return this.composites === 1 ? head : 0;
  }

  sideSeen(side: Side): Side {
    return this.composites > 1 && side === 2 ? 0 : side;
  }

  /** Observations after an order wait until the legs have carried it out. */
  hear(at: PartialStep, ofChild: boolean, letter: number): PartialStep {
    const { observer } = this.assembly;
    if (observer === undefined || letter < 0) return at;
    if (at.program.length > 0)
      return changed(at, { program: [...at.program, -1 - (letter * this.composites + at.composite)] });
    const heardAs = ofChild ? observer.about(letter, this.groupOf(at.tuple)) : letter;
    const heard = observer.step(partOf(at).memory, ofChild ? at.tuple.memory : 0, heardAs);
    const said = [...at.said, { letter: heardAs, ofChild, composite: at.composite }];
    const told = withPart(at, { memory: heard.whole });
    return changed(ofChild && heard.child !== at.tuple.memory ? withTuple(told, { memory: heard.child }) : told, {
      exercised: at.exercised | heard.exercised,
      violated: at.violated | heard.violated,
      unjudged: at.unjudged | heard.unjudged,
      violatedAt:
        heard.violated !== NO_PROPERTIES && at.violated === NO_PROPERTIES ? observer.length(said, true) : at.violatedAt,
      said,
    });
  }

  groupOf({ kind }: LocalState): Group {
    return this.kinds[kind]?.group ?? 'preparing';
  }

  // ---- reactions -------------------------------------------------------------------------------------------------------

  legReacts(before: PartialStep, head: number, event: number): PartialStep {
    const { leg } = this;
    const row = leg.heard(before.tuple.legs[head] as number, event);
    let at = withLeg(this.takes(before, 'leg', leg, row), head, leg.next[row] as number);
    for (const output of leg.outputs[row] as readonly Output[]) {
      if (output.type === 'send') {
        at = withTuple(at, { toChild: at.tuple.toChild | this.toChild.bitOf(output.message) });
      }
      at = this.said(at, 'leg', head, output);
      const timers = this.timersAfter(at.tuple.timers, output);
      if (timers !== at.tuple.timers) at = withTuple(at, { timers });
    }
    return at;
  }

  /**
   * Carries out one item of a program: an order, at the leg of the current child, or an observation that had to wait.
   */
  carriesOut(before: PartialStep, item: number): PartialStep {
    const events = this.leg.events.length;
    if (item < 0) {
      const letter = -1 - item;
      return this.hear(about(before, letter % this.composites), false, Math.floor(letter / this.composites));
    }
    const orders = this.assembly.heads * events;
    if (item >= orders) return this.hearsByMistake(before, this.mistakenIn(item - orders).event);
    return this.legReacts(before, Math.floor(item / events), item % events);
  }

  /** A child that asks the log about it does so in a separate step. */
  private hearsByMistake(before: PartialStep, event: number): PartialStep {
    if (before.tuple.down) return before;
    const letters = this.assembly.observer?.delivered(event).slice(0, 1) ?? [];
    const told = letters.reduce((so, letter) => this.hear(so, true, letter), before);
    const [only, ...more] = this.childReacts(told, event, 'READ.unknown');
    if (only === undefined || more.length > 0) throw new RangeError('a mistaken decision has more than one outcome');
    return only;
  }

  /** Sends a head the event of a fold that holds. */
  folds(before: PartialStep, head: number, event: number): readonly PartialStep[] {
    return this.reacts(about(before, this.servedBy(head)), sideOfHead(head), event);
  }

  /** Sends a stimulus to a head, a child or the operator. `cause`: the log's reply, if that is the stimulus. */
  reacts(before: PartialStep, side: Side, event: number, cause?: LogReply): readonly PartialStep[] {
    switch (side) {
      case 1:
        return this.childReacts(before, event, cause);
      case 3:
        return this.operatorReacts(before, event, cause);
      default:
        return this.headReacts(before, side, event, cause);
    }
  }

  private childReacts(before: PartialStep, event: number, cause: LogReply | undefined): readonly PartialStep[] {
    const { child } = this;
    const row = child.heard(before.tuple.child, event);
    let at = withTuple(this.takes(before, 'child', child, row), { child: child.next[row] as number });
    let access: LogAccess | undefined;
    for (const output of child.outputs[row] as readonly Output[]) {
      if (output.type === 'send') {
        at = withTuple(at, { toLeg: at.tuple.toLeg | this.toLeg.bitOf(output.message) });
      }
      if (output.type === 'call') {
        access = onlyOne(access, output.access, child.role);
        at = this.say(at, true, (observer) => observer.invoked(1, output.access));
      }
      at = this.said(at, 'child', 0, output);
      const timers = this.timersAfter(at.tuple.timers, output);
      if (timers !== at.tuple.timers) at = withTuple(at, { timers });
    }
    return access === undefined ? [at] : this.accesses.calls(at, 1, access, cause);
  }

  private headReacts(
    before: PartialStep,
    side: Side,
    event: number,
    cause: LogReply | undefined,
  ): readonly PartialStep[] {
    const { head } = this;
    const which = headOf(side);
    const row = head.heard(before.whole.heads[which]?.state as number, event);
    let at = withHead(this.takes(before, 'head', head, row), which, { state: head.next[row] as number });
    let access: LogAccess | undefined;
    for (const output of head.outputs[row] as readonly Output[]) {
      if (output.type === 'tell') {
        const order = which * this.leg.events.length + this.leg.event({ type: output.order });
        at = changed(at, { program: [...at.program, order] });
      }
      if (output.type === 'call') {
        access = onlyOne(access, output.access, head.role);
        at = this.say(at, false, (observer) => observer.invoked(this.sideSeen(side), output.access));
      }
      at = this.said(at, 'head', which, output);
      at = withHead(at, which, { timers: this.timersAfter(at.whole.heads[which]?.timers as number, output) });
    }
    return access === undefined ? [at] : this.accesses.calls(at, side, access, cause);
  }

  /** About one child, on whose sink a wrong operator acts by hand. An order of the operator goes to legs, like a head's. */
  private operatorReacts(before: PartialStep, event: number, cause: LogReply | undefined): readonly PartialStep[] {
    const { operator } = this;
    if (operator === undefined) return [];
    const row = operator.heard(before.whole.operator, event);
    let at = withWhole(this.takes(before, 'operator', operator, row), { operator: operator.next[row] as number });
    let access: LogAccess | undefined;
    const byHand: number[] = [];
    for (const output of operator.outputs[row] as readonly Output[]) {
      if (output.type === 'send') byHand.push(this.child.event(heardByChild(output.message)));
      if (output.type === 'tell') at = { ...at, program: [...at.program, this.leg.event({ type: output.order })] };
      if (output.type === 'call') {
        access = onlyOne(access, output.access, operator.role);
        at = this.say(at, false, (observer) => observer.invoked(3, output.access));
      }
      at = this.said(at, 'operator', 0, output);
    }
    let results: readonly PartialStep[] = [at];
    for (const event of at.tuple.down ? [] : byHand)
      results = results.flatMap((each) => this.childReacts(each, event, undefined));
    const asked = access;
    return asked === undefined ? results : results.flatMap((each) => this.accesses.calls(each, 3, asked, cause));
  }

  /** Records that a row was used, unless its event is ignored. */
  takes(at: PartialStep, role: RoleName, table: MachineTable, row: number): PartialStep {
    if (table.ignored[row] === 1) return at;
    return changed(at, { took: [...at.took, row * ROLES.length + ROLES.indexOf(role)] });
  }

  private timersAfter(timers: number, output: Output): number {
    if (output.type !== 'arm' && output.type !== 'disarm') return timers;
    const number = this.assembly.timers.indexOf(output.timer);
    if (number < 0) throw new MachineRefused(`there is no timer "${output.timer}"`);
    const bit = 1 << number;
    return output.type === 'arm' ? timers | bit : timers & ~bit;
  }

  hearings(message: Message, kind: number, revoked: boolean): readonly EventObject[] {
    const known = this.heard.get(message) ?? [];
    this.heard.set(message, known);
    const key = kind * 2 + Number(revoked);
    known[key] ??= this.assembly.heardByChild(message, this.kinds[kind] as ChildKind, revoked);
    return known[key];
  }

  /** Events of the leg that can deliver a kind of message, by the number of the kind. */
  heardByLeg(number: number): readonly number[] {
    return this.assembly.heardByLeg(this.toLeg.messageOf(number)).map((event) => this.leg.event(event));
  }

  /** Events of a child that can deliver a kind of message while its handle is not revoked. */
  arrivalsOf(number: number, kind: number): readonly number[] {
    return this.hearings(this.toChild.messageOf(number), kind, false).map((event) => this.child.event(event));
  }

  /** Events of a child that can deliver a kind of message, before and after its handle was revoked. */
  heardByChild(number: number, kind: number): readonly number[] {
    const message = this.toChild.messageOf(number);
    return [false, true].flatMap((revoked) =>
      this.hearings(message, kind, revoked).map((event) => this.child.event(event)),
    );
  }
}

function onlyOne(before: LogAccess | undefined, access: LogAccess, role: string): LogAccess {
  if (before !== undefined) throw new MachineRefused(`${role}: two accesses to the log in one reaction`);
  return access;
}
