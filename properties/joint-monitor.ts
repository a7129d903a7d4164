/**
 * All monitors of a draft as one. Their states are numbered as tuples, and one look-up per observation steps all of
 * them. Most observations move few monitors, and runs share few tuples (some thousands over a million runs), so this
 * costs a fraction of stepping thirty tables. `compiled-monitor.ts` still computes each transition once.
 *
 * A violated monitor is frozen in the tuple: its property is not judged further in this composite.
 */

import {
  type CompiledMonitor,
  EXERCISED,
  type Letter,
  nextChild,
  nextWhole,
  standingOf,
  UNJUDGED,
  VIOLATED,
} from './compiled-monitor.ts';
import { CHILD_PLACE, EFFECT, HEARD, LETTER, WHOLE_PLACE } from './heard-words.ts';
import { isInScope } from './property.ts';
import { NO_PROPERTIES, type PropertySet, propertySet } from './property-set.ts';

/** Replaces a monitor's state after a violation. */
const FROZEN = -1;

/** The results of a transition besides its next states, as indexes of monitors. */
export interface Effect {
  readonly exercised: readonly number[];
  readonly unjudged: readonly number[];
  readonly violated: readonly number[];
  /** The same as sets. */
  readonly sets: Readonly<Record<'exercised' | 'unjudged' | 'violated', PropertySet>>;
}

const NO_EFFECT: Effect = {
  exercised: [],
  unjudged: [],
  violated: [],
  sets: { exercised: NO_PROPERTIES, unjudged: NO_PROPERTIES, violated: NO_PROPERTIES },
};

/** Limits of the fields that share a word. Both are checked, and far larger than needed. */
const CHILD_BITS = 12;
const CHILDREN = 1 << CHILD_BITS;
export const MAX_LETTERS = 4096;

/** A transition is four adjacent words: whole + 1 (0 in a free slot), letter and child, next whole, effect and next child. */
const SLOT = 4;

/** Words for the transitions that were taken last: few enough to stay in the processor's cache, unlike the table. */
const RECENT = SLOT << 13;

/** When more transitions are kept, all are dropped; acts with many children rarely meet one twice. */
const MOST_TRANSITIONS = 1 << 21;

/** Tuples of one width, numbered in the order in which they were met. */
class Tuples {
  /** The tuple that `load` fills and `index` numbers. */
  readonly current: Int32Array;
  size = 0;
  private data: Int32Array;
  /** Open addressing: the number of a tuple + 1, or 0. */
  private slots = new Int32Array(256);

  constructor(width: number) {
    this.current = new Int32Array(width);
    this.data = new Int32Array(width * 128);
    this.index();
  }

  load(number: number): Int32Array {
    const { current, data } = this;
    for (let k = 0; k < current.length; k++) current[k] = data[number * current.length + k] as number;
    return current;
  }

  at(number: number, place: number): number {
    return this.data[number * this.current.length + place] as number;
  }

  index(): number {
    const slot = this.slotOf(this.current, 0);
    if (this.slots[slot] !== 0) return (this.slots[slot] as number) - 1;
    this.data.set(this.current, this.size * this.current.length);
    this.slots[slot] = ++this.size;
    if (this.size * 2 === this.slots.length) this.grow();
    return this.size - 1;
  }

  /** The slot of the tuple that begins at `from`, or the free slot for it. */
  private slotOf(words: Int32Array, from: number): number {
    const { data, slots } = this;
    const width = this.current.length;
    let hash = 0;
    for (let k = 0; k < width; k++) hash = Math.imul(hash ^ (words[from + k] as number), 0x9e3779b1) ^ (hash >>> 13);
    for (let slot = hash ^ (hash >>> 16); ; slot++) {
      slot &= slots.length - 1;
      if (slots[slot] === 0) return slot;
      const at = ((slots[slot] as number) - 1) * width;
      let same = 0;
      while (same < width && data[at + same] === words[from + same]) same++;
      if (same === width) return slot;
    }
  }

  private grow(): void {
    const data = new Int32Array(this.data.length * 2);
    data.set(this.data);
    this.data = data;
    this.slots = new Int32Array(this.slots.length * 2);
    for (let each = 0; each < this.size; each++) this.slots[this.slotOf(data, each * this.current.length)] = each + 1;
  }
}

/** A small integer has 30 bits. Monitors that share a bit count as one monitor with both memories. */
const bitOf = (monitor: number): number => 1 << (monitor % 30);

function hashOf(first: number, second: number): number {
  const hash = Math.imul(first, 0x9e3779b1) ^ Math.imul(second, 0x85ebca6b);
  return hash ^ (hash >>> 15);
}

/** The slot of a transition, or the free slot for it. */
function slotIn(table: Int32Array, first: number, second: number): number {
  const mask = table.length - SLOT;
  let at = hashOf(first, second) & mask;
  while (table[at] !== 0 && (table[at] !== first || table[at + 1] !== second)) at = (at + SLOT) & mask;
  return at;
}

export class JointMonitor {
  readonly monitors: readonly CompiledMonitor[];
  private wholes: Tuples;
  private children: Tuples;
  /** By their numbers. */
  readonly effects: Effect[] = [NO_EFFECT];
  /** Per effect: 1 if it violates something, else 0. */
  readonly violating: number[] = [0];
  private readonly effectByKey = new Map<string, number>([['', 0]]);
  private table = new Int32Array(SLOT << 10);
  private readonly recent = new Int32Array(RECENT);
  private count = 0;
  /** Per letter, for each monitor that looks at it: its index, its own number for the letter, and 1 if the child is in its scope. */
  private readonly observers: (Int32Array | undefined)[] = [];

  /** Set by `step`: the tuples after the transition, and the number of its effect, which is 0 if there is none. */
  whole = 0;
  child = 0;
  private effectNumber = 0;

  constructor(monitors: readonly CompiledMonitor[]) {
    this.monitors = monitors;
    this.wholes = new Tuples(monitors.length);
    this.children = new Tuples(monitors.length);
  }

  /**
   * Tuple 0 is the initial one, for the whole and for a child. Call this only between runs, because it invalidates all
   * other tuples.
   */
  trim(): void {
    if (this.count >= MOST_TRANSITIONS) this.forget();
  }

  /** Drops every tuple and transition, but keeps the monitors' own tables and the letters. */
  forget(): void {
    this.wholes = new Tuples(this.monitors.length);
    this.children = new Tuples(this.monitors.length);
    this.table.fill(0);
    this.recent.fill(0);
    this.count = 0;
  }

  /**
   * Steps all monitors. `letter` is the caller's number for `source`. `child` is the tuple of the child that the
   * observation is about, or the initial one if there is none.
   */
  step(whole: number, child: number, letter: number, source: Letter): void {
    const second = (letter << CHILD_BITS) | child;
    const { recent } = this;
    const at = hashOf(whole + 1, second) & (RECENT - SLOT);
    if (recent[at] !== whole + 1 || recent[at + 1] !== second) this.recall(at, whole, child, letter, source);
    const rest = recent[at + 3] as number;
    this.whole = recent[at + 2] as number;
    this.child = rest & (CHILDREN - 1);
    this.effectNumber = rest >>> CHILD_BITS;
  }

  /**
   * Steps over the first `count` observations of a run, and writes the number of each one's effect into it. `tuples` has
   * room for the tuples of all wholes and children; its place 0 stands for no child.
   */
  hearAll(heard: Int32Array, count: number, tuples: Int32Array, letters: readonly Letter[]): void {
    const { recent } = this;
    for (let from = 0; from < HEARD * count; from += HEARD) {
      const letter = heard[from + LETTER] as number;
      const wholePlace = heard[from + WHOLE_PLACE] as number;
      const childPlace = heard[from + CHILD_PLACE] as number;
      const whole = tuples[wholePlace] as number;
      const child = tuples[childPlace] as number;
      const second = (letter << CHILD_BITS) | child;
      const at = hashOf(whole + 1, second) & (RECENT - SLOT);
      if (recent[at] !== whole + 1 || recent[at + 1] !== second)
        this.recall(at, whole, child, letter, letters[letter] as Letter);
      const rest = recent[at + 3] as number;
      tuples[wholePlace] = recent[at + 2] as number;
      tuples[childPlace] = rest & (CHILDREN - 1);
      tuples[0] = 0;
      heard[from + EFFECT] = rest >>> CHILD_BITS;
    }
  }

  /** The states of one monitor in these tuples. It must not have been violated. */
  statesOf(index: number, whole: number, child: number): readonly [whole: unknown, child: unknown] {
    const monitor = this.monitors[index] as CompiledMonitor;
    return monitor.statesOf(this.wholes.load(whole)[index] as number, this.children.load(child)[index] as number);
  }

  /** The monitors whose states differ between two tuples, as `bitOf` each. */
  differingIn(tuple: number, other: number, ofChild: boolean): number {
    const tuples = ofChild ? this.children : this.wholes;
    let bits = 0;
    for (let index = 0; index < this.monitors.length; index++)
      if (tuples.at(tuple, index) !== tuples.at(other, index)) bits |= bitOf(index);
    return bits;
  }

  /** The monitors that are not frozen in this tuple of the whole, as `bitOf` each. */
  unviolatedIn(whole: number): number {
    let bits = 0;
    for (let index = 0; index < this.monitors.length; index++)
      if (this.wholes.at(whole, index) !== FROZEN) bits |= bitOf(index);
    return bits;
  }

  /** Of the last step. */
  get effect(): Effect {
    return this.effects[this.effectNumber] as Effect;
  }

  /** Copies a transition to a slot of `recent`. */
  private recall(to: number, whole: number, child: number, letter: number, source: Letter): void {
    let from = slotIn(this.table, whole + 1, (letter << CHILD_BITS) | child);
    if (this.table[from] === 0) from = this.fill(whole, child, letter, source);
    for (let word = 0; word < SLOT; word++) this.recent[to + word] = this.table[from + word] as number;
  }

  /** Computes a transition, and returns its slot. */
  private fill(whole: number, child: number, letter: number, source: Letter): number {
    const wholeTuple = this.wholes.load(whole);
    const childTuple = this.children.load(child);
    const observers = this.observersOf(letter, source);
    let [isWholeMoved, isChildMoved] = [false, false];
    /** Two characters for each monitor with a flag: its index, and the flags. */
    let flagged = '';
    for (let k = 0; k < observers.length; k += 3) {
      const index = observers[k] as number;
      if (wholeTuple[index] === FROZEN) continue;
      const hasState = observers[k + 2] === 1;
      const before = hasState ? (childTuple[index] as number) : 0;
      const monitor = this.monitors[index] as CompiledMonitor;
      const row = monitor.step(wholeTuple[index] as number, before, observers[k + 1] as number, source);
      const after = (row & VIOLATED) === 0 ? nextWhole(row) : FROZEN;
      isWholeMoved ||= after !== wholeTuple[index];
      wholeTuple[index] = after;
      if (hasState && source.about !== 'composite' && nextChild(row) !== before) {
        isChildMoved = true;
        childTuple[index] = nextChild(row);
      }
      const flags = row & (EXERCISED | UNJUDGED | VIOLATED);
      if (flags !== 0) flagged += String.fromCharCode(index, flags);
    }
    const childAfter = isChildMoved ? this.children.index() : child;
    if (childAfter >= CHILDREN) throw new RangeError('more child tuples than a key has room for');
    if (++this.count * 2 * SLOT > this.table.length) this.grow();
    const { table } = this;
    const second = (letter << CHILD_BITS) | child;
    const at = slotIn(table, whole + 1, second);
    table[at] = whole + 1;
    table[at + 1] = second;
    table[at + 2] = isWholeMoved ? this.wholes.index() : whole;
    table[at + 3] = ((this.effectByKey.get(flagged) ?? this.addEffect(flagged)) << CHILD_BITS) | childAfter;
    return at;
  }

  private observersOf(letter: number, source: Letter): Int32Array {
    const known = this.observers[letter];
    if (known !== undefined) return known;
    if (letter >= MAX_LETTERS) throw new RangeError('more letters than a key has room for');
    const triples = this.monitors.flatMap((monitor, index) => {
      const own = monitor.addLetter(source);
      return own < 0 ? [] : [index, own, Number(isInScope(monitor.property, standingOf(source.about)))];
    });
    const observers = Int32Array.from(triples);
    this.observers[letter] = observers;
    return observers;
  }

  private addEffect(flagged: string): number {
    const pairs = Array.from({ length: flagged.length / 2 }, (_, pair) => pair * 2);
    const having = (flag: number) =>
      pairs.filter((at) => (flagged.charCodeAt(at + 1) & flag) !== 0).map((at) => flagged.charCodeAt(at));
    const index = this.effects.length;
    if (index >= 2 ** (32 - CHILD_BITS)) throw new RangeError('more effects than a transition has room for');
    const [exercised, unjudged, violated] = [having(EXERCISED), having(UNJUDGED), having(VIOLATED)];
    const sets = {
      exercised: propertySet(exercised),
      unjudged: propertySet(unjudged),
      violated: propertySet(violated),
    };
    this.effects.push({ exercised, unjudged, violated, sets });
    this.violating.push(Number(violated.length > 0));
    this.effectByKey.set(flagged, index);
    return index;
  }

  private grow(): void {
    const { table } = this;
    this.table = new Int32Array(table.length * 2);
    for (let from = 0; from < table.length; from += SLOT) {
      if (table[from] === 0) continue;
      const at = slotIn(this.table, table[from] as number, table[from + 1] as number);
      for (let word = 0; word < SLOT; word++) this.table[at + word] = table[from + word] as number;
    }
  }
}
