/**
 * Facts about all children together, as bits. Counts of all, of none and of at least one follow from the bits that all
 * tuples, or some tuple, have; only other counts need counting.
 */

import type { Group } from '../../../model/outputs.ts';
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import type { Count, Fact } from '../assembly.ts';

interface Compiled {
  /** Classes that every tuple, some tuple, or no tuple must belong to. */
  readonly every: number;
  readonly some: number;
  readonly none: number;
  readonly counted: readonly { readonly mask: number; readonly from: number; readonly to: number }[];
}

/**
 * The child carries one of the tags and is in one of these groups. `outside`: children in none of the groups belong to
 * the class too.
 */
interface Class {
  readonly tags: readonly string[];
  readonly over: readonly Group[] | undefined;
  readonly outside: boolean;
}

const MOST = 31;

export class Facts {
  private readonly classes: Class[] = [];
  private readonly facts: readonly Compiled[];
  private readonly names: readonly string[];
  /** Per classes of all tuples and of some tuple: the facts that hold, if their counts do. */
  private readonly candidates = new IntMap();
  /** The facts that need counting. */
  private readonly counting: number;

  constructor(facts: readonly Fact[], groups: readonly Group[]) {
    if (facts.length > MOST) throw new RangeError(`more than ${MOST} facts`);
    this.names = facts.map(({ name }) => name);
    this.facts = facts.map(({ counts }) => this.compiled(counts, groups));
    this.counting = this.where(({ counted }) => counted.length > 0);
  }

  number(name: string): number {
    const index = this.names.indexOf(name);
    if (index < 0) throw new RangeError(`no fact "${name}"`);
    return index;
  }

  /** One bit per class that a child of this group with these tags belongs to. Undefined if the child is not counted. */
  classesOf(has: (tag: string) => boolean, group: Group | undefined): number {
    return this.classes.reduce((bits, { tags, over, outside }, index) => {
      const counted = group !== undefined && (over === undefined || over.includes(group));
      const belongs = counted ? tags.some(has) : outside;
      return belongs ? bits | (1 << index) : bits;
    }, 0);
  }

  /** One bit per fact that holds over the tuples `state[1..]`; `classes`: per tuple. */
  over(state: Int32Array, classes: readonly number[]): number {
    let and = -1;
    let or = 0;
    for (let child = 1; child < state.length; child++) {
      const bits = classes[state[child] as number] as number;
      and &= bits;
      or |= bits;
    }
    let holding = this.candidates.get(and, or, 0);
    if (holding === ABSENT) holding = this.addCandidates(and, or);
    for (let rest = holding & this.counting; rest !== 0; rest &= rest - 1) {
      const bit = rest & -rest;
      for (const count of (this.facts[31 - Math.clz32(bit)] as Compiled).counted)
        if (!isWithin(count, state, classes)) holding &= ~bit;
    }
    return holding;
  }

  private addCandidates(and: number, or: number): number {
    const holding = this.where(
      ({ every, some, none }) => (and & every) === every && (or & some) === some && (or & none) === 0,
    );
    return this.candidates.set(and, or, 0, holding);
  }

  private where(holds: (fact: Compiled) => boolean): number {
    return this.facts.reduce((bits, fact, index) => (holds(fact) ? bits | (1 << index) : bits), 0);
  }

  private compiled(counts: readonly Count[], groups: readonly Group[]): Compiled {
    let [every, some, none] = [0, 0, 0];
    const counted: Compiled['counted'][number][] = [];
    for (const { tags, from, to, over } of counts) {
      const all = over === undefined ? groups.length : groups.filter((group) => over.includes(group)).length;
      const bit = (outside: boolean) => 1 << this.classOf({ tags, over, outside });
      if (from === all && to === all) every |= bit(true);
      else if (from === 1 && to === all) some |= bit(false);
      else if (from === 0 && to === 0) none |= bit(false);
      else counted.push({ mask: bit(false), from, to });
    }
    return { every, some, none, counted };
  }

  private classOf(wanted: Class): number {
    const key = JSON.stringify(wanted);
    const known = this.classes.findIndex((each) => JSON.stringify(each) === key);
    if (known >= 0) return known;
    if (this.classes.length >= MOST) throw new RangeError(`more than ${MOST} sets of tags in the facts`);
    return this.classes.push(wanted) - 1;
  }
}

function isWithin(
  { mask, from, to }: Compiled['counted'][number],
  state: Int32Array,
  classes: readonly number[],
): boolean {
  let carrying = 0;
  for (let child = 1; child < state.length; child++) {
    if (((classes[state[child] as number] as number) & mask) !== 0) carrying++;
  }
  return carrying >= from && carrying <= to;
}
