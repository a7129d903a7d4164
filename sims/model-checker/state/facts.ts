/**
 * A fact is a condition on all children together, such as "every child has voted yes". The search needs the facts of every
 * state, so this file compiles them to operations on bits.
 *
 * Each count of a fact becomes a test on a single child, such as "has the tag voted". A child is summarized as the set of
 * the tests that it passes. "All pass", "some pass" and "none passes" then follow from the AND and the OR of these sets.
 * Only a count such as "at least two of three" has to count children.
 */
import type { ChildGroup } from '../../../model/outputs.ts';
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import type { Fact, TaggedChildCount } from '../assembly.ts';
import { indexOfBit } from './int-arrays.ts';
import { FIRST_CHILD_FIELD, type StateVector } from './state-vector.ts';

/** A set of facts, with one bit for each index in `Assembly.facts`. */
export type FactSet = number;

/** A set of tests, with one bit for each test. */
export type TestSet = number;

export const hasFact = (facts: FactSet, fact: number): boolean => (facts & (1 << fact)) !== 0;

/** A child of one of the groups `over` passes the test if it has one of the tags. */
interface ChildTest {
  readonly tags: readonly string[];
  readonly over: readonly ChildGroup[] | undefined;
  /** Whether the children of other groups pass. They do where all must pass, so that they cannot spoil the AND. */
  readonly othersPass: boolean;
}

interface CompiledFact {
  readonly passedByAll: TestSet;
  readonly passedBySome: TestSet;
  readonly passedByNone: TestSet;
  readonly ranges: readonly Range[];
}

/** Between `from` and `to` children must pass the one test in `test`. */
interface Range {
  readonly test: TestSet;
  readonly from: number;
  readonly to: number;
}

const MAX_BITS = 31;

export class Facts {
  private readonly names: readonly string[];
  private readonly tests: ChildTest[] = [];
  private readonly compiled: readonly CompiledFact[];
  private readonly factsWithRanges: FactSet;
  /** This caches `holdingExceptForRanges`. An `IntMap` has a key of three integers, so the third is 0. */
  private readonly knownResults = new IntMap();

  /** `groups` has the group of each child of one composite. */
  constructor(facts: readonly Fact[], groups: readonly ChildGroup[]) {
    if (facts.length > MAX_BITS) throw new RangeError(`more than ${MAX_BITS} facts`);
    this.names = facts.map(({ name }) => name);
    this.compiled = facts.map(({ counts }) => this.compile(counts, groups));
    this.factsWithRanges = this.factsWhere(({ ranges }) => ranges.length > 0);
  }

  indexOf(name: string): number {
    const index = this.names.indexOf(name);
    if (index < 0) throw new RangeError(`no fact "${name}"`);
    return index;
  }

  /** Summarizes one child. `group` is undefined for a child of another composite, which no fact counts. */
  testsPassedBy(hasTag: (tag: string) => boolean, group: ChildGroup | undefined): TestSet {
    return this.tests.reduce((passed, { tags, over, othersPass }, index) => {
      const isCounted = group !== undefined && (over === undefined || over.includes(group));
      const passes = isCounted ? tags.some(hasTag) : othersPass;
      return passes ? passed | (1 << index) : passed;
    }, 0);
  }

  /** Returns the facts that hold in a state. `passedTests` has the summary of each local state, by its id. */
  holdingIn(state: StateVector, passedTests: readonly TestSet[]): FactSet {
    let byAll = ~0;
    let bySome = 0;
    for (let field = FIRST_CHILD_FIELD; field < state.length; field++) {
      const passed = passedTests[state[field] as number] as TestSet;
      byAll &= passed;
      bySome |= passed;
    }
    let holding = this.knownResults.get(byAll, bySome, 0);
    if (holding === ABSENT) holding = this.holdingExceptForRanges(byAll, bySome);
    for (let unchecked = holding & this.factsWithRanges; unchecked !== 0; unchecked &= unchecked - 1) {
      const lowestBit = unchecked & -unchecked;
      const { ranges } = this.compiled[indexOfBit(lowestBit)] as CompiledFact;
      for (const range of ranges) if (!isWithin(range, state, passedTests)) holding &= ~lowestBit;
    }
    return holding;
  }

  private holdingExceptForRanges(byAll: TestSet, bySome: TestSet): FactSet {
    const holding = this.factsWhere(
      ({ passedByAll, passedBySome, passedByNone }) =>
        isSubset(passedByAll, byAll) && isSubset(passedBySome, bySome) && (passedByNone & bySome) === 0,
    );
    return this.knownResults.set(byAll, bySome, 0, holding);
  }

  private factsWhere(isIncluded: (fact: CompiledFact) => boolean): FactSet {
    return this.compiled.reduce((facts, fact, index) => (isIncluded(fact) ? facts | (1 << index) : facts), 0);
  }

  /** A count holds if between `from` and `to` children of the groups `over` have one of the `tags`. */
  private compile(counts: readonly TaggedChildCount[], groups: readonly ChildGroup[]): CompiledFact {
    let [passedByAll, passedBySome, passedByNone] = [0, 0, 0];
    const ranges: Range[] = [];
    for (const { tags, from, to, over } of counts) {
      const all = over === undefined ? groups.length : groups.filter((group) => over.includes(group)).length;
      const needsAll = from === all && to === all;
      const test = 1 << this.indexOfTest({ tags, over, othersPass: needsAll });
      if (needsAll) passedByAll |= test;
      else if (from === 1 && to === all) passedBySome |= test;
      else if (from === 0 && to === 0) passedByNone |= test;
      else ranges.push({ test, from, to });
    }
    return { passedByAll, passedBySome, passedByNone, ranges };
  }

  private indexOfTest(test: ChildTest): number {
    const key = JSON.stringify(test);
    const known = this.tests.findIndex((each) => JSON.stringify(each) === key);
    if (known >= 0) return known;
    if (this.tests.length >= MAX_BITS) throw new RangeError(`more than ${MAX_BITS} sets of tags in the facts`);
    return this.tests.push(test) - 1;
  }
}

const isSubset = (part: TestSet, all: TestSet): boolean => (part & all) === part;

function isWithin({ test, from, to }: Range, state: StateVector, passedTests: readonly TestSet[]): boolean {
  let passing = 0;
  for (let field = FIRST_CHILD_FIELD; field < state.length; field++) {
    if (((passedTests[state[field] as number] as TestSet) & test) !== 0) passing++;
  }
  return passing >= from && passing <= to;
}
