/**
 * A step is *compound* if its action has follow-ups or may make a trigger due. The step table caches how each step begins. This table caches
 * the later parts: what a follow-up does to one child, and how a head reacts to a trigger. Each part is computed once for the global and local
 * state that it reads. An `IntMap` maps three integers to one, and gives `ABSENT` for a key that it lacks.
 */
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { grownIntArray } from '../state/int-arrays.ts';
import type { FollowUp } from '../successors/follow-ups.ts';
import type { Guard } from '../successors/guard.ts';
import type { StateSpace } from '../successors/state-space.ts';
import type { DueTrigger } from '../successors/triggers.ts';
import type { StepSummaries, SummaryId } from './step-summaries.ts';

/** One result of a head's reaction to a trigger. There are several if the reaction accesses the log. */
export interface TriggerReaction {
  readonly guard: Guard;
  readonly globalId: number;
  readonly followUps: readonly FollowUp[];
  readonly summary: SummaryId;
}

/** The result of a follow-up is an offset into a typed array, where three integers describe it. */
export type FollowUpResult = number;
const GLOBAL_ID = 0;
const LOCAL_ID = 1;
const SUMMARY = 2;
const RESULT_SIZE = 3;

/** The follow-up is not for this child. No real result has this offset. */
export const NOT_A_RECIPIENT: FollowUpResult = 0;

export class CompoundTable {
  private readonly space: StateSpace;
  private readonly summaries: StepSummaries;
  private readonly resultOffsets = new IntMap();
  private results = new Int32Array(1024);
  private used = NOT_A_RECIPIENT + 1;
  private readonly reactionIndexes = new IntMap();
  private readonly reactions: (readonly TriggerReaction[])[] = [];

  constructor(space: StateSpace, summaries: StepSummaries) {
    this.space = space;
    this.summaries = summaries;
  }

  /** Applies a follow-up to a child. The next three methods read the result. */
  resultOf(followUp: FollowUp, globalId: number, localId: number): FollowUpResult {
    const known = this.resultOffsets.get(followUp.id, globalId, localId);
    if (known !== ABSENT) return known;
    return this.resultOffsets.set(followUp.id, globalId, localId, this.appendResult(followUp, globalId, localId));
  }

  globalIdOf(result: FollowUpResult): number {
    return this.results[result + GLOBAL_ID] as number;
  }

  localIdOf(result: FollowUpResult): number {
    return this.results[result + LOCAL_ID] as number;
  }

  summaryOf(result: FollowUpResult): SummaryId {
    return this.results[result + SUMMARY] as SummaryId;
  }

  /** Returns each possible result of the head's reaction to a trigger that is due. */
  reactionsTo(due: DueTrigger, globalId: number): readonly TriggerReaction[] {
    let index = this.reactionIndexes.get(globalId, due.event, due.head);
    if (index === ABSENT) {
      index = this.reactions.push(this.computeReactions(due, globalId)) - 1;
      this.reactionIndexes.set(globalId, due.event, due.head, index);
    }
    return this.reactions[index] as readonly TriggerReaction[];
  }

  private appendResult(followUp: FollowUp, globalId: number, localId: number): FollowUpResult {
    const { space, used: result } = this;
    const step = space.afterFollowUp(followUp, globalId, localId);
    if (step === undefined) return NOT_A_RECIPIENT;
    this.used += RESULT_SIZE;
    if (this.used > this.results.length) this.results = grownIntArray(this.results, this.used);
    this.results[result + GLOBAL_ID] = space.globalIdAfter(step);
    this.results[result + LOCAL_ID] = space.localIdAfter(step);
    this.results[result + SUMMARY] = this.summaries.idOf(step);
    return result;
  }

  private computeReactions(due: DueTrigger, globalId: number): readonly TriggerReaction[] {
    const { space, summaries } = this;
    return space.afterTrigger(due, globalId).map((step) => ({
      guard: step.guard,
      globalId: space.globalIdAfter(step),
      followUps: step.followUps,
      summary: summaries.idOf(step),
    }));
  }
}
