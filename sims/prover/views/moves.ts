/**
 * This file computes the moves from a view, which are the transition relation of a proof. It has no rules of its own: it hands a view to
 * the model checker's code as a state with one child, and turns each resulting step into a move. Each kind of move reads only a part of
 * the view, and is cached by that part. Both the search and the checker trust this file, and a test compares it with concrete searches.
 */

import { Memo } from '../../../properties/int-tables.ts';
import { NO_PROPERTIES } from '../../../properties/property-set.ts';
import { COORDINATOR_START_ACTIONS } from '../../model-checker/liveness/fairness.ts';
import { type MessageSet, NO_MESSAGES, withoutMessages } from '../../model-checker/state/channel.ts';
import { Interner } from '../../model-checker/state/interner.ts';
import type { HeadState } from '../../model-checker/state/state.ts';
import {
  type Action,
  isOrphanedWriteAction,
  isTimerActionOf,
  plainAction,
} from '../../model-checker/successors/action.ts';
import { type FollowUp, keyOfFollowUps } from '../../model-checker/successors/follow-ups.ts';
import { factRequiredBy, negatedGuard } from '../../model-checker/successors/guard.ts';
import { isIgnored } from '../../model-checker/successors/machines.ts';
import { outlastsFaults } from '../../model-checker/successors/outcome-faults.ts';
import type { PartialStep } from '../../model-checker/successors/partial-step.ts';
import { StateSpace } from '../../model-checker/successors/state-space.ts';
import { StepOutputs } from '../../model-checker/successors/step-outputs.ts';
import type { Problem } from '../problem.ts';
import { endOfRun, eventsAtRoles, ignoredCrashes, repeatedOrphanedWrites } from './added-actions.ts';
import { type Broadcast, type ChildMove, type GlobalMove, type Move, NO_BROADCAST, type View } from './view.ts';
import { ViewStates } from './view-states.ts';

/** The model does something that the argument for views does not cover, so nothing is proved of it. */
export class NotProvableByViews extends Error {}

/** All moves are built with the fields of both kinds, since one shape keeps the hot loops fast. */
type AnyMove = ChildMove & GlobalMove;

/** A global move reads no local state, so it is computed beside the first one. */
const ANY_LOCAL = 0;

/** Returns the set that has only the first message of a set. */
const firstMessageOf = (messages: MessageSet): MessageSet => messages & -messages;

export class Moves {
  readonly problem: Problem;
  readonly states: ViewStates;
  /** Each kind of child has one initial view. */
  readonly initialViews: readonly View[];
  /** These are the folds in the order of their priority. Each has the index of its fact, and the event that the head then gets. */
  readonly folds: readonly { readonly fact: number; readonly event: number }[];
  private readonly space: StateSpace;
  private readonly outputs: StepOutputs;
  /** The model checker calls the items of a broadcast follow-ups. The empty list has the number `NO_BROADCAST`. */
  private readonly broadcasts = new Interner<readonly FollowUp[]>(keyOfFollowUps);
  /** Millions of moves share a few names, so each name is kept once. */
  private readonly names = new Map<string, string>();
  /** A `Memo` has a key of three integers. Where two are enough, the third is 0. */
  private readonly cache = {
    ofChild: new Memo<readonly ChildMove[]>(),
    deliveriesToChild: new Memo<readonly ChildMove[]>(),
    deliveriesToLeg: new Memo<readonly ChildMove[]>(),
    ofGlobalState: new Memo<readonly GlobalMove[]>(),
    ofFold: new Memo<readonly GlobalMove[]>(),
    receptions: new Memo<ChildMove>(),
  };

  constructor(problem: Problem) {
    const { assembly, monitors, ghost } = problem;
    const space = new StateSpace(assembly(ghost === undefined ? monitors : [...monitors, ghost]));
    const initial = space.globalStateIn(space.initial);
    this.problem = problem;
    this.space = space;
    this.outputs = new StepOutputs(space.machines);
    this.states = new ViewStates(problem, space.machines, initial);
    this.folds = space.triggers.inOrder;
    this.broadcasts.idOf([]);
    this.initialViews = space.localStatesIn(space.initial).map((local) => this.states.viewOf(initial, local));
  }

  /** Returns the moves of a view's child and legs. The first list needs no message, and each further list delivers one message. */
  ofChild({ shared, local, toChild, toLeg }: View): readonly (readonly ChildMove[])[] {
    const lists = [
      this.cache.ofChild.of(shared, local, 0, () =>
        this.movesOf(this.space.childActions.enabledIn(this.beginStep(shared, local)), 'may be fair'),
      ),
    ];
    for (let rest = toChild; rest !== NO_MESSAGES; rest = withoutMessages(rest, firstMessageOf(rest))) {
      const moves = this.deliveries(shared, local, 'toChild', firstMessageOf(rest));
      if (moves.length > 0) lists.push(moves);
    }
    for (let rest = toLeg; rest !== NO_MESSAGES; rest = withoutMessages(rest, firstMessageOf(rest))) {
      const moves = this.deliveries(shared, local, 'toLeg', firstMessageOf(rest));
      if (moves.length > 0) lists.push(moves);
    }
    return lists;
  }

  /** A message of a view may have been lost, so its delivery is never fair. */
  private deliveries(
    shared: number,
    local: number,
    direction: 'toChild' | 'toLeg',
    message: MessageSet,
  ): readonly ChildMove[] {
    const cache = direction === 'toChild' ? this.cache.deliveriesToChild : this.cache.deliveriesToLeg;
    return cache.of(shared, local, message, () => {
      const { states, space } = this;
      const { network } = space.childActions;
      const withMessage = { ...states.locals.get(local) };
      withMessage[direction] = message;
      const step = space.machines.beginStep(states.shared.get(shared), withMessage);
      const actions = direction === 'toChild' ? network.deliveriesToChild(step) : network.deliveriesToLegs(step);
      return this.movesOf(actions, 'never fair');
    });
  }

  /** Returns the moves of the heads and of the log, except the heads' reactions to folds. */
  ofGlobalState({ heads, shared }: View): readonly GlobalMove[] {
    return this.cache.ofGlobalState.of(heads, shared, 0, () => {
      const { space } = this;
      const step = this.beginGlobalStep(heads, shared);
      const repeatedWrites = repeatedOrphanedWrites(space, step);
      const actions = [...space.globalActions.enabledIn(step), ...ignoredCrashes(space, step), endOfRun(space, step)];
      /** Nobody waits for a write whose caller has crashed, so it may never take effect. */
      const orphanedWrites = actions.filter(({ name }) => isOrphanedWriteAction(name));
      const others = actions.filter(({ name }) => !isOrphanedWriteAction(name));
      return [
        ...this.movesOf(others, 'may be fair'),
        ...this.movesOf([...orphanedWrites, ...repeatedWrites, ...eventsAtRoles(space, step)], 'never fair'),
      ];
    });
  }

  /** Returns what a head does if the fold with this index holds. The list is empty if the head is down or ignores the fold. */
  ofFold({ heads, shared }: View, head: number, fold: number): readonly GlobalMove[] {
    const { machines, reactions } = this.space;
    const event = this.folds[fold]?.event as number;
    const { state, down } = this.states.heads.get(heads)[head] as HeadState;
    if (down || isIgnored(machines.head, state, event)) return [];
    return this.cache.ofFold.of(heads, shared, head * this.folds.length + fold, () => {
      const name = `the coordinator gets ${machines.head.events[event]?.type}`;
      const results = reactions.reactToTrigger(this.beginGlobalStep(heads, shared), head, event);
      return this.movesOf([plainAction(name, results)], 'never fair');
    });
  }

  /**
   * Applies a broadcast to one child. A leg may not change the shared state here, because the result would then depend on the other
   * children. Only the head's own observations within a broadcast may change it, and those are the same in every view.
   */
  applyBroadcast(broadcast: Broadcast, shared: number, local: number): ChildMove {
    return this.cache.receptions.of(broadcast, shared, local, () => {
      const { reactions } = this.space;
      let step = this.beginStep(shared, local);
      for (const item of this.broadcasts.get(broadcast)) {
        if (!reactions.isRecipient(item, step.local.kind)) continue;
        const before = step.global;
        step = reactions.applyFollowUp(step, item);
        if (item.kind !== 'observation' && step.global !== before && step.violated === NO_PROPERTIES)
          throw new NotProvableByViews('a leg that carries out an order observes something about the whole composite');
      }
      return this.moveOf(plainAction('', []), step, 'none');
    });
  }

  /** Returns a child's local state before a broadcast, and after each item of that broadcast. */
  localStatesDuring(broadcast: Broadcast, shared: number, local: number): readonly number[] {
    const items = this.broadcasts.get(broadcast);
    const afterItem = (last: number): number =>
      this.applyBroadcast(this.broadcasts.idOf(items.slice(0, last + 1)), shared, local).local;
    return [local, ...items.map((_, index) => afterItem(index))];
  }

  private beginStep(shared: number, local: number): PartialStep {
    return this.space.machines.beginStep(this.states.shared.get(shared), this.states.locals.get(local));
  }

  private beginGlobalStep(heads: number, shared: number): PartialStep {
    const global = { ...this.states.shared.get(shared), heads: this.states.heads.get(heads) };
    return this.space.machines.beginStep(global, this.states.locals.get(ANY_LOCAL));
  }

  private movesOf(actions: readonly Action[], kind: 'may be fair' | 'never fair'): readonly AnyMove[] {
    return actions.flatMap((action) => {
      const fairness = kind === 'may be fair' ? fairnessOf(action) : 'none';
      return action.results.map((step) => this.moveOf(action, step, fairness));
    });
  }

  private moveOf({ name, isFault }: Action, step: PartialStep, fairness: Move['fairness']): AnyMove {
    const { heads, shared, local, toChild, toLeg } = this.states.viewOf(step.global, step.local);
    const hasFaultyOutcome = !outlastsFaults(step.outcomeFaults, this.problem.goal?.owesAnswers === true);
    return {
      name: this.names.getOrInsert(name, name),
      heads,
      shared,
      local,
      toChild,
      toLeg,
      broadcast: step.followUps.length === 0 ? NO_BROADCAST : this.broadcasts.idOf(step.followUps),
      guard: step.guard,
      requiredFact: factRequiredBy(step.guard),
      violated: Number(step.violated) | Number(step.unjudged),
      exercised: Number(step.exercised),
      isFaultFree: !isFault && !hasFaultyOutcome,
      fairness,
      restartedTimers: this.outputs.startedTimers(step),
    };
  }
}

/** An action is fair only if a single view can show that the action stays enabled. */
function fairnessOf({ name, results, isFault }: Action): Move['fairness'] {
  /** Some outcome needs no fact, or there is an outcome both for a fact and for its negation. `NO_GUARD` is its own negation. */
  const isEnabledUnderAllFacts = results.some(({ guard }) =>
    results.some((other) => other.guard === negatedGuard(guard)),
  );
  /** A leg's timer may never fire, since a broadcast can start it anew. */
  if (!isEnabledUnderAllFacts || isFault || isTimerActionOf(name, 'leg')) return 'none';
  // These are the start and the restart of a coordinator.
  return COORDINATOR_START_ACTIONS.has(name) ? 'until started' : 'weak';
}
