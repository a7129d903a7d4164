/**
 * The steps of one state in full: their targets and all observations, in order. Slow; used to read a path back, and by
 * callers that need more than numbers. Children keep their places.
 */

import { MachineRefused } from '../../../model/machine/table.ts';
import { Memo } from '../../../properties/int-tables.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { PartialStep } from './partial-step.ts';
import { holds, type StateSpace } from './state-space.ts';

/** One letter, and the place of the child that it is about, or null. */
export interface Spoken {
  readonly letter: number;
  readonly child: number | null;
  readonly composite: number;
}

export interface Successor {
  readonly name: string;
  /** The child that the step is about, or null. */
  readonly child: number | null;
  readonly said: readonly Spoken[];
  readonly next: Int32Array;
  /** The step uses a budget, so it never has to happen. */
  readonly fault: boolean;
  /** One bit per property of the observer that the step violates. */
  readonly violated: PropertySet;
  /** The firings of the timers that the step starts anew, also by the orders and folds that follow from it. */
  readonly armed: readonly Pick<Successor, 'name' | 'child'>[];
  /** As bits: the type of the message that it delivers, or 0, and of those that it sends. */
  readonly delivers: number;
  readonly sent: number;
  /** A fault keeps an answer of the log from its caller. */
  readonly isUnanswered: boolean;
}

interface Partial {
  readonly isUnanswered: boolean;
  readonly state: Int32Array;
  readonly armed: Successor['armed'];
  readonly sent: number;
  readonly said: readonly Spoken[];
  readonly violated: PropertySet;
}

/**
 * The effect of a step, or a part of one, at one place. Computed once for all states with the same whole and tuple
 * there.
 */
interface Part {
  readonly name: string;
  readonly fault: boolean;
  readonly armed: readonly string[];
  readonly delivers: number;
  readonly sent: number;
  readonly isUnanswered: boolean;
  readonly when: number;
  readonly whole: number;
  readonly tuple: number;
  readonly program: readonly number[];
  readonly said: readonly Spoken[];
  readonly violated: PropertySet;
}

const MOST_REACTIONS = 64;

export const successorsOf = (rows: StateSpace, state: Int32Array): readonly Successor[] =>
  new Successors(rows).of(state);

/** Caches its results, which helps if the steps of many states are needed. */
export class Successors {
  private readonly rows: StateSpace;
  private readonly steps = new Memo<readonly Part[]>();
  private readonly orders = new Memo<Part>();
  private readonly folds = new Memo<readonly Part[]>();

  constructor(rows: StateSpace) {
    this.rows = rows;
  }

  of(state: Int32Array): readonly Successor[] {
    const facts = this.rows.factsPerComposite(state);
    const found: Successor[] = [];
    const start: Partial = { state, armed: [], sent: 0, said: [], violated: NO_PROPERTIES, isUnanswered: false };
    for (let place = 0; place < state.length; place++) {
      const child = place === 0 ? null : place - 1;
      for (const part of this.stepsAt(state[0] as number, state[Math.max(1, place)] as number, place)) {
        if (part.when !== 0 && !holds(part.when, facts)) continue;
        const { name, fault, delivers } = part;
        const begun = applied(start, place, part);
        for (const { state: next, said, violated, armed, sent, isUnanswered } of this.goOn(begun, part.program, 0))
          found.push({ name, child, said, next, fault, violated, armed, delivers, sent, isUnanswered });
      }
    }
    return found;
  }

  /** `place` 0: the steps that are not about a child. */
  private stepsAt(whole: number, tuple: number, place: number): readonly Part[] {
    const { stimuli, reactions } = this.rows;
    return this.steps.of(whole, place === 0 ? 0 : tuple, place, () => {
      if (place > 1) return this.stepsAt(whole, tuple, 1).map((part) => movedTo(place, part));
      const before = reactions.start(this.rows.wholeOf(whole), this.rows.tupleOf(tuple));
      const steps = place === 0 ? stimuli.ofWhole(before) : stimuli.ofChild(before);
      return steps.flatMap(({ name, results, fault, delivers }) =>
        results.map((at) => this.partOf(at, place, name, fault === true, delivers)),
      );
    });
  }

  /** The heads' orders, then their reactions to folds. Each outcome of a log access gives a separate result. */
  private goOn(before: Partial, program: readonly number[], reactions: number): readonly Partial[] {
    let now = before;
    for (const item of program) {
      const last = item >= 0 ? now.state.length : 2;
      for (let place = 1; place < last; place++) {
        if (item >= 0 && !this.rows.reactions.isFor(item, this.rows.tupleOf(now.state[place] as number).kind)) continue;
        now = applied(now, place, this.carriedOut(item, now.state, place));
      }
    }
    const ends = this.settled(now.state);
    if (ends === undefined) return [now];
    if (reactions === MOST_REACTIONS) throw new MachineRefused('coordinator-head: it never comes to rest');
    const facts = this.rows.factsPerComposite(now.state);
    return ends
      .filter(({ when }) => when === 0 || holds(when, facts))
      .flatMap((part) => this.goOn(applied(now, 0, part), part.program, reactions + 1));
  }

  private carriedOut(item: number, state: Int32Array, place: number): Part {
    const [whole, tuple] = [state[0] as number, state[place] as number];
    const part = this.orders.of(item, whole, tuple, () => {
      const before = this.rows.reactions.start(this.rows.wholeOf(whole), this.rows.tupleOf(tuple));
      return this.partOf(this.rows.reactions.carriesOut(before, item), 1, '', false);
    });
    return place > 1 ? movedTo(place, part) : part;
  }

  /** The reaction of the first head that is not at rest. */
  private settled(state: Int32Array): readonly Part[] | undefined {
    const { rows } = this;
    const [whole, tuple] = [state[0] as number, state[1] as number];
    for (let head = 0; head < rows.assembly.heads; head++) {
      const event = rows.foldOf(whole, rows.factsOf(state, head), head);
      if (event === undefined) continue;
      return this.folds.of(head, event, whole, () => {
        const before = rows.reactions.start(rows.wholeOf(whole), rows.tupleOf(tuple));
        return rows.reactions.folds(before, head, event).map((at) => this.partOf(at, 0, '', false));
      });
    }
    return undefined;
  }

  private partOf(at: PartialStep, place: number, name: string, fault: boolean, delivers = 0): Part {
    return {
      name,
      fault,
      armed: this.rows.stimuli.armedIn(at),
      delivers,
      sent: this.rows.stimuli.traffic.sentIn(at),
      isUnanswered: at.isUnanswered,
      when: at.when,
      whole: this.rows.numberOf(at.whole),
      tuple: place === 0 ? 0 : this.rows.tupleAfter(at),
      program: at.program,
      violated: at.violated,
      said: at.said.map(({ letter, ofChild, composite }) => ({ letter, child: ofChild ? place - 1 : null, composite })),
    };
  }
}

/** The same part, about the child at another place. */
function movedTo(place: number, part: Part): Part {
  if (part.said.length === 0) return part;
  const said = part.said.map(({ letter, child, composite }) => ({
    letter,
    child: child === null ? null : place - 1,
    composite,
  }));
  return { ...part, said };
}

/** Applies a part of a step to the state. `place` 0: it is not about a child. */
function applied({ state, armed, sent, said, violated, isUnanswered }: Partial, place: number, part: Part): Partial {
  const next = state.slice();
  next[0] = part.whole;
  if (place > 0) next[place] = part.tuple;
  const child = place === 0 ? null : place - 1;
  return {
    state: next,
    armed: part.armed.length === 0 ? armed : [...armed, ...part.armed.map((name) => ({ name, child }))],
    sent: sent | part.sent,
    isUnanswered: isUnanswered || part.isUnanswered,
    said: said.length === 0 ? part.said : part.said.length === 0 ? said : [...said, ...part.said],
    violated: violated | part.violated,
  };
}
