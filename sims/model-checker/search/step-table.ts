/**
 * The step table caches the steps of the search as integers. The results of a child's actions depend only on the global
 * state and on that child's local state, and millions of states share a few thousand such pairs. So the table has one *row*
 * for each pair, and one for the global actions of each global state. A row has one *entry* for each result of an action.
 *
 * All rows lie in one typed array, because the search spends most of its time waiting for memory. Rows and entries are
 * offsets into that array. This file owns their format, and the functions below read it.
 */
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { grownIntArray } from '../state/int-arrays.ts';
import { Interner } from '../state/interner.ts';
import { type FollowUp, keyOfFollowUps } from '../successors/follow-ups.ts';
import { type Guard, NO_GUARD } from '../successors/guard.ts';
import type { PartialStep } from '../successors/partial-step.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { StepFindings } from './findings.ts';
import type { SummaryId } from './step-summaries.ts';

/** Takes the place of a local state's id in the row of the global actions, and in its entries. */
export const NO_CHILD = -1;

// A row begins with a header of three integers.
const END = 0;
const DROPPED = 1;
const DROPPED_CHANGING = 2;
const HEADER_SIZE = 3;

export const firstEntryOf = (row: number): number => row + HEADER_SIZE;
export const endOfRow = (data: Int32Array, row: number): number => data[row + END] as number;
/** Returns how many entries `dropRedundantEntries` has removed. They still count as edges. */
export const droppedSteps = (data: Int32Array, row: number): number => data[row + DROPPED] as number;
/** Returns how many of the removed entries lead to another state. */
export const droppedChangingSteps = (data: Int32Array, row: number): number => data[row + DROPPED_CHANGING] as number;

// Each entry has five integers.
const GUARD = 0;
const NEXT_GLOBAL = 1;
const NEXT_LOCAL = 2;
/** The id of a list of follow-ups, or `SIMPLE`. */
const FOLLOW_UPS = 3;
const SUMMARY = 4;
export const ENTRY_SIZE = 5;
/** The summary comes last, so the integers before it say when the step is enabled and where it leads. */
const INTS_BEFORE_SUMMARY = SUMMARY;

const SIMPLE = -1;

export const guardOf = (data: Int32Array, entry: number): Guard => data[entry + GUARD] as Guard;
export const nextGlobalOf = (data: Int32Array, entry: number): number => data[entry + NEXT_GLOBAL] as number;
export const nextLocalOf = (data: Int32Array, entry: number): number => data[entry + NEXT_LOCAL] as number;
export const summaryOf = (data: Int32Array, entry: number): SummaryId => data[entry + SUMMARY] as SummaryId;
/** An entry is simple if it has no follow-ups and cannot make a trigger due. It is then the entire step. */
export const isSimple = (data: Int32Array, entry: number): boolean => data[entry + FOLLOW_UPS] === SIMPLE;

export class StepTable {
  /** `rowOf` may replace this array by a longer one. */
  data = new Int32Array(1024);
  /** Whether the last call of `rowOf` has computed its row. */
  isLastRowNew = false;
  private used = 0;
  private readonly rows = new IntMap();
  private readonly followUpLists = new Interner<readonly FollowUp[]>(keyOfFollowUps);
  private readonly space: StateSpace;
  private readonly findings: StepFindings;

  constructor(space: StateSpace, findings: StepFindings) {
    this.space = space;
    this.findings = findings;
  }

  /** Returns the offset of the row for this pair, and computes the row if it is new. The map takes three integers, so the third is 0. */
  rowOf(globalId: number, localId: number): number {
    const row = this.rows.get(globalId, localId, 0);
    this.isLastRowNew = row === ABSENT;
    return row === ABSENT ? this.rows.set(globalId, localId, 0, this.appendRow(globalId, localId)) : row;
  }

  /** The entry must not be simple. */
  followUpsOf(entry: number): readonly FollowUp[] {
    return this.followUpLists.get(this.data[entry + FOLLOW_UPS] as number);
  }

  /**
   * Shortens the newest row, after the search has taken its steps once. More than a third of all steps change nothing, such
   * as the second delivery of a message, and others lead to the same state as an earlier entry. Once the findings of such
   * a step are recorded, taking it again gains nothing, so it is only counted.
   */
  dropRedundantEntries(row: number, globalId: number, localId: number): void {
    const { data, findings } = this;
    let end = firstEntryOf(row);
    for (let entry = end; entry < this.used; entry += ENTRY_SIZE) {
      const mayDrop =
        guardOf(data, entry) === NO_GUARD && isSimple(data, entry) && findings.isRecorded(summaryOf(data, entry));
      const isSelfLoop = nextGlobalOf(data, entry) === globalId && nextLocalOf(data, entry) === localId;
      // If lengths matter, a second step to the same state may be the shorter one.
      if (mayDrop && (isSelfLoop || (!findings.countsLengths && this.hasSameTarget(entry, firstEntryOf(row), end)))) {
        (data[row + DROPPED] as number)++;
        if (!isSelfLoop) (data[row + DROPPED_CHANGING] as number)++;
        continue;
      }
      if (end < entry) data.copyWithin(end, entry, entry + ENTRY_SIZE);
      end += ENTRY_SIZE;
    }
    data[row + END] = end;
    this.used = end;
  }

  /** Whether one of the entries from `first` up to `end` equals `entry` in everything but its summary. */
  private hasSameTarget(entry: number, first: number, end: number): boolean {
    const { data } = this;
    for (let other = first; other < end; other += ENTRY_SIZE) {
      let equalInts = 0;
      while (equalInts < INTS_BEFORE_SUMMARY && data[other + equalInts] === data[entry + equalInts]) equalInts++;
      if (equalInts === INTS_BEFORE_SUMMARY) return true;
    }
    return false;
  }

  private appendRow(globalId: number, localId: number): number {
    const { space, used: row } = this;
    const actions = localId === NO_CHILD ? space.actionsOfGlobal(globalId) : space.actionsOfChild(globalId, localId);
    this.reserve(HEADER_SIZE);
    for (const { results } of actions) for (const step of results) this.appendEntry(step, globalId, localId);
    this.data[row + END] = this.used;
    this.data[row + DROPPED] = 0;
    this.data[row + DROPPED_CHANGING] = 0;
    return row;
  }

  private appendEntry(step: PartialStep, globalId: number, localId: number): void {
    const { space } = this;
    const { triggers } = space;
    const nextGlobal = space.globalIdAfter(step);
    const nextLocal = localId === NO_CHILD ? NO_CHILD : space.localIdAfter(step);
    // No trigger is due in a stored state. So one can become due only if the step changes something that triggers read.
    const triggersSeeNoChange =
      triggers.areGlobalsAlike(globalId, nextGlobal) &&
      (localId === NO_CHILD || triggers.areLocalsAlike(localId, nextLocal));
    const isEntireStep =
      step.followUps.length === 0 && (triggersSeeNoChange || !triggers.isAnyHeadListening(nextGlobal));

    const entry = this.reserve(ENTRY_SIZE);
    const { data } = this;
    data[entry + GUARD] = step.guard;
    data[entry + NEXT_GLOBAL] = nextGlobal;
    data[entry + NEXT_LOCAL] = nextLocal;
    data[entry + FOLLOW_UPS] = isEntireStep ? SIMPLE : this.followUpLists.idOf(step.followUps);
    data[entry + SUMMARY] = this.findings.summaries.idOf(step);
  }

  /** Returns the offset of so many further integers. */
  private reserve(count: number): number {
    const offset = this.used;
    this.used += count;
    if (this.used > this.data.length) this.data = grownIntArray(this.data, this.used);
    return offset;
  }
}
