/**
 * Tells, without building a successor, that a breadth-first search has it already. Such a step is only counted, so the states,
 * their order and the counts of steps are those of the plain search.
 */
import { KEEPS } from './inboxes.ts';
import type { Listing, Move, Outcome } from './moves.ts';
import type { Space, StepFilter } from './space.ts';
import { type Op, SEND } from './tables.ts';

export class KnownSuccessors implements StepFilter {
  /** The steps that were left out because they change nothing, and those that lead to a state that was found earlier. */
  idle = 0;
  foundEarlier = 0;
  private readonly space: Space;
  private readonly parties: number;
  /** Whether the steps of different parties lead to the same state in either order, and never make each other impossible. */
  private readonly commutes: boolean;
  private parent: Int32Array;
  /** The party whose step has led from `parent` to the state that is being expanded. It is 0 if that is of no use. */
  private mover = 0;

  constructor(space: Space) {
    const { conditions, compiled } = space;
    const readsWholeState =
      conditions.within !== undefined || conditions.when.some(Boolean) || compiled.monitors.width > 0;
    this.space = space;
    this.parties = compiled.model.parties.length;
    this.commutes = !space.isBounded && !space.isExact && space.symmetry === undefined && !readsWholeState;
    this.parent = new Int32Array(space.width);
  }

  /** Before a state is expanded. `parentOf` gives the state from which the search has first reached it. */
  beginAt(state: Int32Array, parentOf: () => Int32Array): void {
    if (!this.commutes) return;
    const parent = parentOf();
    let mover = 0;
    while (mover < this.parties && state[mover] === parent[mover]) mover++;
    this.parent = parent;
    this.mover = mover === this.parties || this.space.moves.hasCalls ? 0 : mover;
  }

  /** The same as `leavesOut` for each of the moves, where that is plain at a glance. */
  leavesOutAll(listing: Listing): boolean {
    const { party, inbox, count } = listing;
    if (party >= this.mover || this.space.moves.hasCalls) return false;
    if (this.parent[this.parties + party] !== inbox || !this.space.moves.alwaysMovesOn(listing)) return false;
    this.foundEarlier += count;
    return true;
  }

  leavesOut(state: Int32Array, move: Move, outcome: Outcome): boolean {
    const { party } = move.step;
    if (outcome.crowd > 0) return false;
    if (outcome.node === state[party]) {
      const isIdle = move.change === KEEPS && move.fault < 0 && this.sendsNothingNew(state, outcome.ops);
      if (isIdle) this.idle++;
      return isIdle;
    }
    /**
     * The parent's successors were found party by party. So the state after this move alone came before the one that is being
     * expanded, and the mover's step from there has led to the same place.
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
    const { inboxes, isBounded, compiled } = this.space;
    for (let index = 0; index < ops.length; index++) {
      const { kind, what } = ops[index] as Op;
      if (kind !== SEND || isBounded) return false;
      const inbox = state[this.parties + compiled.tables.messages.at(what).to] as number;
      if (inboxes.withMessage(inbox, what) !== inbox) return false;
    }
    return true;
  }
}
