/**
 * The findings of a search are the sum of the summaries of all its steps: which properties were exercised, which
 * transitions were taken, and from which state each property is first violated. Millions of steps share one summary, so a
 * summary is marked once it is recorded, and the hot loop then skips it.
 */
import { indexesIn, NO_PROPERTIES } from '../../../properties/property-set.ts';
import type { TransitionId } from '../successors/transition-id.ts';
import type { StepSummaries, StepSummary, SummaryId } from './step-summaries.ts';
import type { StateNumber } from './visited-states.ts';

/** What the parts of a compound step add up to so far. Lengths are in registry steps, from the beginning of the step. */
export interface CompoundStepTotals {
  readonly length: number;
  /** By the index of a violated property, the length up to its violation. */
  readonly violations: ReadonlyMap<number, number>;
}

export const EMPTY_STEP_TOTALS: CompoundStepTotals = { length: 0, violations: new Map() };

export class StepFindings {
  /** These two sets have one bit for each property. A property is `unjudged` if some step allows both verdicts. */
  exercised = NO_PROPERTIES;
  unjudged = NO_PROPERTIES;
  readonly transitions = new Set<TransitionId>();
  /** By the index of a property: the state from which a step violates it, and the length of the path to that violation. */
  readonly violations = new Map<number, { readonly from: StateNumber; readonly length: number }>();
  readonly summaries: StepSummaries;
  /**
   * Whether the search is ordered by registry steps. A violation that it finds later may then have the shorter path, so each
   * one must be compared. In the other orders, the first violation of a property is kept, and lengths are ignored.
   */
  readonly countsLengths: boolean;
  /** This is 1 for each summary that can add nothing more. */
  private recorded = new Uint8Array(1024);

  constructor(summaries: StepSummaries, countsLengths: boolean) {
    this.summaries = summaries;
    this.countsLengths = countsLengths;
  }

  isRecorded(id: SummaryId): boolean {
    return this.recorded[id] === 1;
  }

  lengthOf(id: SummaryId): number {
    return this.countsLengths ? this.summaries.get(id).length : 0;
  }

  /** The step starts in the state `from`, whose path has the length `distance`. */
  recordSimpleStep(id: SummaryId, from: StateNumber, distance: number): void {
    const summary = this.summaries.get(id);
    const { violated, lengthToViolation } = summary;
    this.recordCoverage(summary);
    for (const property of indexesIn(violated)) this.recordViolation(property, from, distance + lengthToViolation);
    if (violated === NO_PROPERTIES || !this.countsLengths) this.markRecorded(id);
  }

  /** Adds one part to a compound step. Its violations wait in the totals until the step has ended. */
  addPart(totals: CompoundStepTotals, id: SummaryId): CompoundStepTotals {
    if (!this.countsLengths && this.isRecorded(id)) return totals;
    const summary = this.summaries.get(id);
    const length = totals.length + summary.length;
    if (!this.isRecorded(id)) this.recordCoverage(summary);
    if (summary.violated === NO_PROPERTIES) {
      this.markRecorded(id);
      return length === totals.length ? totals : { length, violations: totals.violations };
    }
    const violations = new Map(totals.violations);
    for (const property of indexesIn(summary.violated))
      if (!violations.has(property)) violations.set(property, totals.length + summary.lengthToViolation);
    return { length, violations };
  }

  recordCompoundStep({ violations }: CompoundStepTotals, from: StateNumber, distance: number): void {
    if (violations.size === 0) return;
    for (const [property, length] of violations) this.recordViolation(property, from, distance + length);
  }

  /** Whether a violation is known that no path through a state at this distance can beat. */
  hasShortestViolation(property: number, distance: number): boolean {
    const known = this.violations.get(property);
    return known !== undefined && (!this.countsLengths || known.length <= distance);
  }

  private recordViolation(property: number, from: StateNumber, length: number): void {
    if (!this.hasShortestViolation(property, length)) this.violations.set(property, { from, length });
  }

  private recordCoverage({ exercised, unjudged, transitions }: StepSummary): void {
    this.exercised |= exercised;
    this.unjudged |= unjudged;
    for (const transition of transitions) this.transitions.add(transition);
  }

  private markRecorded(id: SummaryId): void {
    if (id >= this.recorded.length) {
      const longer = new Uint8Array(Math.max(id + 1, this.recorded.length * 2));
      longer.set(this.recorded);
      this.recorded = longer;
    }
    this.recorded[id] = 1;
  }
}
