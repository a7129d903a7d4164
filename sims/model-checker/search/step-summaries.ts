/**
 * The search does not keep the observations of a step. It keeps a summary: what the monitors have found in the step, how
 * long the step is, and which transitions it has taken. Few summaries are distinct, so the tables refer to them by id.
 */
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import { type Observer, WITHIN_TRACE } from '../observer.ts';
import { Interner } from '../state/interner.ts';
import type { PartialStep } from '../successors/partial-step.ts';

/** Summarizes a simple step, or one part of a compound step. */
export interface StepSummary
  extends Pick<PartialStep, 'exercised' | 'violated' | 'unjudged' | 'lengthToViolation' | 'transitions'> {
  /** The length in registry steps. */
  readonly length: number;
}

export type SummaryId = number;

export class StepSummaries {
  private readonly observer: Observer | undefined;
  private readonly idsOfSets = new Map<PropertySet, number>([[NO_PROPERTIES, 0]]);
  /** An `Interner` gives equal values the same id. Its function adds the integers that identify a summary to the key `ints`. */
  private readonly summaries = new Interner<StepSummary>((summary, ints) => {
    const { exercised, violated, unjudged, length, lengthToViolation, transitions } = summary;
    ints.add(this.idOfSet(exercised)).add(this.idOfSet(violated)).add(this.idOfSet(unjudged));
    return ints.add(length).add(lengthToViolation).addAll(transitions);
  });

  constructor(observer: Observer | undefined) {
    this.observer = observer;
  }

  idOf({ exercised, violated, unjudged, lengthToViolation, observations, transitions }: PartialStep): SummaryId {
    const length = this.observer?.countRegistrySteps(observations, WITHIN_TRACE) ?? 0;
    return this.summaries.idOf({ exercised, violated, unjudged, length, lengthToViolation, transitions });
  }

  get(id: SummaryId): StepSummary {
    return this.summaries.get(id);
  }

  /** A set of properties is a bigint, and a key can hold only 32-bit integers. */
  private idOfSet(set: PropertySet): number {
    if (set === NO_PROPERTIES) return 0;
    return this.idsOfSets.getOrInsertComputed(set, () => this.idsOfSets.size);
  }
}
