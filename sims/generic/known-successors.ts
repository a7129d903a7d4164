/**
 * Speeds up the breadth-first search by recognizing, without building it, a successor that the search already has. If party 2 has just moved, an
 * independent step of party 1 leads to a state that was already reached in the other order. Such a step is only counted, so the states, their order
 * and the counts of steps must equal those of the plain search. This is hot code.
 *
 * The search calls `beginAt` before it expands a state. `Space.expand` then calls `leavesOutAll` for each party that has moves, and `leavesOut` for
 * each possible move. A *call* is a message that its receiver takes within the same step.
 */
import { KEEPS_INBOX } from './inboxes.ts';
import type { Move, MoveListing, MoveOutcome } from './moves.ts';
import type { Space, StepFilter } from './space.ts';
import { type Op, SEND } from './tables.ts';

export class KnownSuccessors implements StepFilter {
  /** Count the steps that were left out because they change nothing, and because they lead to a state that was found earlier. The search resets both. */
  idle = 0;
  foundEarlier = 0;
  private readonly space: Space;
  private readonly parties: number;
  /** True if the steps of different parties lead to the same state in either order, and never disable each other. */
  private readonly commutes: boolean;
  private parent: Int32Array;
  /** The party whose step has led from `parent` to the state that is being expanded. The value 0 also means that nothing can be skipped by this rule. */
  private mover = 0;

  constructor(space: Space) {
    const { conditions, compiled } = space;
    const readsWholeState =
      conditions.within !== undefined || conditions.when.some(Boolean) || compiled.monitors.width > 0;
    this.space = space;
    this.parties = compiled.model.parties.length;
    this.commutes = !space.countsEqualMessages && !space.isExact && space.symmetry === undefined && !readsWholeState;
    this.parent = new Int32Array(space.width);
  }

  /** Must be called before a state is expanded. `parentOf` returns the state from which the search has first reached it. */
  beginAt(state: Int32Array, parentOf: () => Int32Array): void {
    if (!this.commutes) return;
    const parent = parentOf();
    let mover = 0;
    while (mover < this.parties && state[mover] === parent[mover]) mover++;
    this.parent = parent;
    this.mover = mover === this.parties || this.space.moves.hasCalls ? 0 : mover;
  }

  /** Skips all moves of a party at once, if `leavesOut` would plainly skip each. */
  leavesOutAll(listing: MoveListing): boolean {
    const { party, inbox, count } = listing;
    if (party >= this.mover || this.space.moves.hasCalls) return false;
    if (this.parent[this.parties + party] !== inbox || !this.space.moves.alwaysChangesNode(listing)) return false;
    this.foundEarlier += count;
    return true;
  }

  /** Says whether the search can skip this move. An outcome with `equalTimers` starts a timer beside equal ones, which the capacity may cut. */
  leavesOut(state: Int32Array, move: Move, outcome: MoveOutcome): boolean {
    const { party } = move.step;
    if (outcome.equalTimers > 0) return false;
    if (outcome.node === state[party]) {
      const isIdle = move.change === KEEPS_INBOX && move.fault < 0 && this.sendsNothingNew(state, outcome.ops);
      if (isIdle) this.idle++;
      return isIdle;
    }
    /**
     * The parent's successors were found party by party. So the state after this move alone was expanded before the current one, and the mover's step
     * from there has already led to the same successor.
     */
    const isFoundEarlier = party < this.mover && !this.space.moves.hasCalls && this.wasPossibleInParent(state, move);
    if (isFoundEarlier) this.foundEarlier++;
    return isFoundEarlier;
  }

  private wasPossibleInParent(state: Int32Array, { step: { party }, message }: Move): boolean {
    const inboxBefore = this.parent[this.parties + party] as number;
    if (message < 0 || inboxBefore === state[this.parties + party]) return true;
    return this.space.inboxes.at(party, inboxBefore).messages.includes(message);
  }

  private sendsNothingNew(state: Int32Array, ops: readonly Op[]): boolean {
    const { inboxes, countsEqualMessages: isBounded, compiled } = this.space;
    for (let index = 0; index < ops.length; index++) {
      const { kind, what } = ops[index] as Op;
      if (kind !== SEND || isBounded) return false;
      const inbox = state[this.parties + compiled.tables.messages.at(what).to] as number;
      if (inboxes.withMessage(inbox, what) !== inbox) return false;
    }
    return true;
  }
}
