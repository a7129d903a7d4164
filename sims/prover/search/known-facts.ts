/**
 * The search asks very often what one child shows about the facts, so this class caches the answers of `ViewStates` as sets of facts with
 * one bit for each. It also lists the folds to which the heads of a global state could react.
 */
import { Memo } from '../../../properties/int-tables.ts';
import type { Moves } from '../views/moves.ts';
import type { GlobalMove, Move, View } from '../views/view.ts';
import { FIRST_HEAD } from '../views/view-states.ts';

type FactSet = number;
const setOf = (fact: number): FactSet => 1 << fact;

/** One child alone makes the `refuted` facts false, and the `established` facts true. */
interface Evidence {
  readonly refuted: FactSet;
  readonly established: FactSet;
}

/** This is a fold that a head handles in some global state, whether or not the fold can hold there. */
export interface HandledFold {
  readonly moves: readonly GlobalMove[];
  /** Whether a child may have this local state when the head takes the fold. It must neither refute it, nor establish an earlier fold. */
  readonly admits: (local: number) => boolean;
  /** Whether these views of the global state supply every child that the fold needs. */
  readonly isPossibleAmong: (views: readonly View[]) => boolean;
}

export class KnownFacts {
  private readonly moves: Moves;
  /** The key is a local state and a head. A `Memo` takes three integers, so the third is 0. */
  private readonly evidence = new Memo<Evidence>();

  constructor(moves: Moves) {
    this.moves = moves;
  }

  /** Whether a move can happen beside a child with this local state. It cannot if the child refutes the fact which the move requires. */
  allows({ requiredFact }: Move, local: number): boolean {
    return requiredFact === undefined || (this.evidenceOf(local, FIRST_HEAD).refuted & setOf(requiredFact)) === 0;
  }

  /** Returns the folds that the heads handle in the global state of this view. */
  handledFoldsIn(view: View): readonly HandledFold[] {
    const { moves } = this;
    const { states, problem } = moves;
    // If the shared state remembers a child's message, its sender must exist. Each element tests a local state for one such sender.
    const senders = states.sendersIn(view.shared);
    return states.heads.get(view.heads).flatMap((_, head) => {
      let handledFacts: FactSet = 0;
      return moves.folds.flatMap(({ fact }, fold) => {
        const reactions = moves.ofFold(view, head, fold);
        if (reactions.length === 0) return [];
        const earlierFacts = handledFacts;
        handledFacts |= setOf(fact);
        const admits = (local: number): boolean => {
          const { refuted, established } = this.evidenceOf(local, head);
          return (refuted & setOf(fact)) === 0 && (established & earlierFacts) === 0;
        };
        const isPossibleAmong = (views: readonly View[]): boolean =>
          (problem.conditions[fact]?.some ?? []).every((pattern) =>
            views.some(({ local }) => admits(local) && states.matches(local, pattern, head)),
          ) && senders.every((isSender) => views.some(({ local }) => admits(local) && isSender(local)));
        return [{ moves: reactions, admits, isPossibleAmong }];
      });
    });
  }

  private evidenceOf(local: number, head: number): Evidence {
    return this.evidence.of(local, head, 0, () => {
      const { states, problem } = this.moves;
      let refuted: FactSet = 0;
      let established: FactSet = 0;
      for (const fact of problem.conditions.keys()) {
        if (states.childRefutesFact(local, fact, head)) refuted |= setOf(fact);
        if (states.childEstablishesFact(local, fact, head)) established |= setOf(fact);
      }
      return { refuted, established };
    });
  }
}
