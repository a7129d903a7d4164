/**
 * Removes messages that no machine will react to any more. A link never forgets, so most remembered messages do not
 * matter, for example a vote to a leg that has moved on. Removing them changes no later step, so states that differ
 * only in such messages are equal (a bisimulation). This is exact, and tests compare it with a search that keeps every
 * message.
 */

import type { EventObject } from '../../../model/machine/setup.ts';
import type { MachineTable } from '../../../model/machine/table.ts';
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { isEdited } from '../assembly.ts';
import type { GlobalState, LocalState } from '../state/state.ts';
import type { Reactions } from '../successors/reactions.ts';

export class DeadMessages {
  private readonly reactions: Reactions;
  private readonly leg: Futures;
  /** For searches in which no coordinator can crash any more, so a leg never starts again. */
  private readonly legForGood: Futures;
  private readonly child: Futures;
  private readonly crashes: number;
  private readonly mostCrashes: number;
  /** The messages that stay, by receivers and messages. */
  private readonly aliveToLeg = new IntMap();
  private readonly aliveToChild = new IntMap();

  constructor(reactions: Reactions) {
    const { assembly, leg, child } = reactions;
    this.reactions = reactions;
    const budgets = Object.entries(assembly.budgets);
    const headCrash = assembly.spontaneous.find(({ at, effect }) => at === 'head' && effect === 'crash');
    /** An edited head may tell its legs CRASH at any time. */
    this.crashes = isEdited(assembly, 'head') ? -1 : budgets.findIndex(([name]) => name === headCrash?.budget);
    this.mostCrashes = budgets[this.crashes]?.[1] ?? 0;
    const isCrash = ({ type }: EventObject) => type === 'CRASH';
    this.leg = new Futures(
      leg,
      () => true,
      () => '',
    );
    this.legForGood = new Futures(
      leg,
      (event) => !isCrash(event),
      () => '',
    );
    const never = new Set([
      'STOP',
      'REVOKED',
      'IMPATIENT',
      'UNDO',
      'COMPENSATE.unverified',
      'EFFECT.changed',
      'OPERATOR',
    ]);
    for (const { at, event } of assembly.spontaneous)
      if (at === 'child' && event !== undefined) never.delete(event.type);
    for (const type of assembly.addedMessages ?? []) never.delete(type);
    if (assembly.operator !== undefined) never.delete('OPERATOR');
    if (isEdited(assembly, 'leg') || isEdited(assembly, 'operator')) never.clear();
    this.child = new Futures(
      child,
      ({ type }) => !never.has(type),
      (event) => String(assembly.observer?.delivered(event) ?? ''),
    );
  }

  /** The tuple without messages that do not matter any more. */
  forget(tuple: LocalState, { used }: GlobalState): LocalState {
    const mayCrash = this.crashes < 0 || (used[this.crashes] as number) < this.mostCrashes;
    const toLeg = this.toLeg(tuple, mayCrash);
    const toChild = this.toChild(tuple);
    if (toLeg === tuple.toLeg && toChild === tuple.toChild) return tuple;
    const { kind, legs, child, timers, pending, down, revoked, memory } = tuple;
    return { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory };
  }

  private toLeg({ kind, legs, toLeg }: LocalState, mayCrash: boolean): number {
    /** There are at most two heads, and a table has far fewer than 2 ** 16 states. */
    const states = (legs[0] as number) | ((legs[1] ?? 0) << 16);
    const known = this.aliveToLeg.get(kind * 2 + Number(mayCrash), states, toLeg);
    if (known !== ABSENT) return known;
    const { reactions } = this;
    const futures = mayCrash ? this.leg : this.legForGood;
    const listening = legs.filter((_, head) => reactions.servedBy(head) === reactions.compositeOf(kind));
    const bits = this.alive(toLeg, (bit) =>
      reactions.heardByLeg(bit).flatMap((event) => residual(listening.map((leg) => futures.residual(leg, event)))),
    );
    for (const bit of reactions.toLeg.numbersOf(toLeg & ~bits))
      for (const leg of listening) futures.noteDropped(leg, reactions.heardByLeg(bit));
    return this.aliveToLeg.set(kind * 2 + Number(mayCrash), states, toLeg, bits);
  }

  private toChild({ kind, child, toChild }: LocalState): number {
    const known = this.aliveToChild.get(kind, child, toChild);
    if (known !== ABSENT) return known;
    const bits = this.alive(toChild, (bit) =>
      this.reactions.heardByChild(bit, kind).flatMap((event) => residual([this.child.residual(child, event)])),
    );
    for (const bit of this.reactions.toChild.numbersOf(toChild & ~bits))
      this.child.noteDropped(child, this.reactions.arrivalsOf(bit, kind));
    return this.aliveToChild.set(kind, child, toChild, bits);
  }

  /** `residuals`: what each event that can deliver this kind of message can still cause; empty if nothing. */
  private alive(bits: number, residuals: (bit: number) => readonly string[]): number {
    /** A message that is used up cannot stand in for another one with the same effect. */
    const keepsEqualOnes = this.reactions.assembly.delivery === 'once';
    const can = new Set<string>();
    let kept = 0;
    for (let bit = 0; bit < 31; bit++) {
      if ((bits & (1 << bit)) === 0) continue;
      const more = residuals(bit).filter((each) => keepsEqualOnes || !can.has(each));
      if (more.length === 0) continue;
      for (const each of more) can.add(each);
      kept |= 1 << bit;
    }
    return kept;
  }
}

const residual = (each: readonly string[]): readonly string[] =>
  each.every((one) => one === '') ? [] : [each.join('|')];

/** What an event can still cause in a machine from a given state on, over all possible continuations. */
class Futures {
  private readonly table: MachineTable;
  private readonly possible: readonly number[];
  private readonly letters: (event: number) => string;
  private readonly closures = new Map<number, readonly number[]>();
  private readonly residuals = new Map<number, string>();
  private readonly noted = new Set<number>();

  /** `letters`: observations on delivery, besides those of the machine. */
  constructor(table: MachineTable, mayHappen: (event: EventObject) => boolean, letters: (event: number) => string) {
    this.table = table;
    this.letters = letters;
    this.possible = table.events.flatMap((event, number) => (mayHappen(event) ? [number] : []));
  }

  /** The event's column over all states that can still be reached; empty if all of them ignore it. */
  residual(state: number, event: number): string {
    const { table } = this;
    const key = state * table.events.length + event;
    const known = this.residuals.get(key);
    if (known !== undefined) return known;
    const { letters } = this;
    const column = this.closure(state).map((reachable) => {
      const row = table.row(reachable, event);
      return table.ignored[row] === 1 ? '' : `${reachable}>${table.next[row]} ${JSON.stringify(table.outputs[row])}`;
    });
    const made = column.every((each) => each === '') ? '' : `${column.join()} ${letters(event)}`;
    this.residuals.set(key, made);
    return made;
  }

  /** A message that stayed would come up in every state from this one on. A report must not say that it never came. */
  noteDropped(state: number, events: readonly number[]): void {
    for (const event of events) {
      const key = state * this.table.events.length + event;
      if (this.noted.has(key)) continue;
      this.noted.add(key);
      for (const reachable of this.closure(state)) this.table.noteDropped(reachable, event);
    }
  }

  private closure(state: number): readonly number[] {
    const known = this.closures.get(state);
    if (known !== undefined) return known;
    const found = new Set([state]);
    for (const each of found) {
      for (const event of this.possible) found.add(this.table.next[this.table.row(each, event)] as number);
    }
    const closure = [...found];
    this.closures.set(state, closure);
    return closure;
  }
}
