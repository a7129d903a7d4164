/**
 * The model that a proof is about: the explorer's own steps, taken apart so that each reads as little of a view as it can.
 * Budgets are never used up. The fixpoint and the checker both trust this file; a test holds it against the concrete search.
 */
import type { Group } from '../../model/outputs.ts';
import { Memo } from '../../properties/int-tables.ts';
import { OWED_BY_A7 } from '../model-checker/liveness/fairness.ts';
import { partyOfHead } from '../model-checker/observer.ts';
import { cached, Interner } from '../model-checker/state/interner.ts';
import {
  type GlobalState,
  type HeadState,
  keyOfGlobalState,
  keyOfHeads,
  keyOfLocalState,
  type LocalState,
} from '../model-checker/state/state.ts';
import {
  type Action,
  isOrphanedWriteAction,
  isTimerActionOf,
  plainAction,
} from '../model-checker/successors/action.ts';
import { applyEffect } from '../model-checker/successors/faults.ts';
import { type FollowUp, keyOfFollowUps } from '../model-checker/successors/follow-ups.ts';
import { negated } from '../model-checker/successors/guard.ts';
import { isIgnored, type Machines } from '../model-checker/successors/machines.ts';
import { compositeStateOf, type PartialStep, withHead } from '../model-checker/successors/partial-step.ts';
import { StateSpace } from '../model-checker/successors/state-space.ts';
import { StepOutputs } from '../model-checker/successors/step-outputs.ts';
import type { Carrier, Condition, Problem, Remembered, Situation, View } from './problem.ts';

/** The parts of a view after a step, with the messages that it has sent. Only the parts that the step reads mean something. */
export interface Move extends View {
  readonly name: string;
  /** The guard of the step. */
  readonly when: number;
  /** What the legs of all children have to carry out; 0: nothing. */
  readonly orders: number;
  /** One bit for each monitor that it violates, or cannot judge. */
  readonly broken: number;
  readonly exercised: number;
  /** It can happen after faults have ended. */
  readonly isCalm: boolean;
  /** Fairness owes this action while it stays possible. No message is owed, since it may have been lost. */
  readonly owed: 'always' | 'until started' | 'never';
  /** The firings of the timers that it starts. A timer that is started anew is not owed its firing. */
  readonly armed: readonly string[];
}

/** The heads at one moment, with every state that a child and its leg may have then. */
interface Moment {
  readonly heads: number;
  /** Each with its view, or the one from which the step began. */
  readonly children: readonly { readonly local: number; readonly view: View }[];
}

/** The model does something that views cannot follow. */
export class BeyondViews extends Error {}

export class Moves {
  readonly problem: Problem;
  readonly machines: Machines;
  readonly initial: readonly View[];
  /** In the order in which a head gets them. `fact`: the index of its condition. */
  readonly folds: readonly { readonly fact: number; readonly event: number }[];
  readonly heads = new Interner<GlobalState['heads']>(keyOfHeads);
  readonly shared = new Interner<GlobalState>(keyOfGlobalState);
  readonly locals = new Interner<LocalState>(keyOfLocalState);
  private readonly programs = new Interner<readonly FollowUp[]>(keyOfFollowUps);
  private readonly space: StateSpace;
  private readonly outputs: StepOutputs;
  private readonly first: GlobalState;
  private readonly childMoves = new Memo<readonly Move[]>();
  private readonly arrivals = new Memo<readonly Move[]>();
  private readonly wholeMoves = new Memo<readonly Move[]>();
  private readonly carried = new Memo<Move>();
  private readonly names = new Map<string, string>();

  constructor(problem: Problem) {
    const { assembly, monitors, ghost } = problem;
    const own = new StateSpace(assembly(ghost === undefined ? monitors : [...monitors, ghost]));
    this.problem = problem;
    this.machines = own.machines;
    this.space = own;
    this.outputs = new StepOutputs(own.machines);
    this.first = own.globalStateIn(own.initial);
    this.folds = own.triggers.inOrder;
    this.programs.idOf([]);
    this.initial = own.localStatesIn(own.initial).map((tuple) => this.viewOf(this.first, tuple));
  }

  /** Accesses whose callers are gone become a set. */
  viewOf({ heads, composites, operator, orphanedWrites: all, logDown }: GlobalState, tuple: LocalState): View {
    const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = tuple;
    const strays = all.length < 2 ? all : [...new Set(all)];
    return {
      heads: this.heads.idOf(heads),
      shared: this.shared.idOf({
        heads: this.first.heads,
        composites,
        operator,
        orphanedWrites: strays,
        budgetsUsed: this.first.budgetsUsed,
        logDown,
      }),
      local: this.locals.idOf({ kind, legs, child, toChild: 0, toLeg: 0, timers, pending, down, revoked, memory }),
      toChild,
      toLeg,
    };
  }

  /** The moves of a view's child and of its legs. They neither read nor change the heads. */
  ofChild({ shared, local, toChild, toLeg }: View): readonly (readonly Move[])[] {
    const { childActions } = this.space;
    const lists = [
      this.childMoves.of(shared, local, 0, () => this.movesOf(childActions.enabledIn(this.at(shared, local)), true)),
    ];
    /** Positive: the bit of a message to the child. Negative: of one to its leg. */
    const arrive = (bit: number): void => {
      const moves = this.arrivals.of(shared, local, bit, () => {
        const tuple = { ...this.locals.get(local), toChild: Math.max(0, bit), toLeg: Math.max(0, -bit) };
        const at = this.machines.beginStep(this.shared.get(shared), tuple);
        return this.movesOf(
          bit > 0 ? childActions.network.deliveriesToChild(at) : childActions.network.deliveriesToLegs(at),
          false,
        );
      });
      if (moves.length > 0) lists.push(moves);
    };
    for (let rest = toChild; rest !== 0; rest &= rest - 1) arrive(rest & -rest);
    for (let rest = toLeg; rest !== 0; rest &= rest - 1) arrive(-(rest & -rest));
    return lists;
  }

  /** The moves of the heads and of the log. A stray access that lands may have been the last of its kind, or not. */
  ofWhole({ heads, shared }: View): readonly Move[] {
    return this.wholeMoves.of(heads, shared, 0, () => {
      const at = this.at(shared, 0, heads);
      const strays = at.global.orphanedWrites;
      const again = strays.map((stray, index): Action => {
        const twice = { ...at, global: { ...at.global, orphanedWrites: strays.toSpliced(index, 0, stray) } };
        return plainAction(
          'one of several stray accesses takes effect',
          this.space.reactions.logAccesses.advanceOrphan(twice, index),
        );
      });
      const steps = [...this.space.globalActions.enabledIn(at), ...this.unfeltCrashes(at), this.ending(at)];
      const isStray = ({ name }: Action): boolean => isOrphanedWriteAction(name);
      return [
        ...this.movesOf(
          steps.filter((step) => !isStray(step)),
          true,
        ),
        ...this.movesOf([...steps.filter(isStray), ...again], false),
      ];
    });
  }

  /** What a head does on the fold with this index. Empty if it ignores the fold. */
  ofFold({ heads, shared }: View, head: number, fold: number): readonly Move[] {
    const { machines } = this;
    const event = this.folds[fold]?.event as number;
    const { state, down } = this.heads.get(heads)[head] as HeadState;
    if (down || isIgnored(machines.head, state, event)) return [];
    return this.wholeMoves.of(heads, shared, 1 + 2 * fold + head, () => {
      const name = `the coordinator gets ${machines.head.events[event]?.type}`;
      return this.movesOf(
        [plainAction(name, this.space.reactions.toTrigger(this.at(shared, 0, heads), head, event))],
        false,
      );
    });
  }

  /** One child's part in the orders of a move. The order of the children must not matter. */
  carryOut(orders: number, shared: number, local: number): Move {
    return this.carried.of(orders, shared, local, () => {
      let at = this.at(shared, local);
      for (const item of this.programs.get(orders)) {
        if (!this.space.reactions.isRecipient(item, at.local.kind)) continue;
        const before = at.global;
        at = this.space.reactions.toFollowUp(at, item);
        if (item.kind !== 'observation' && at.global !== before && at.violated === 0n)
          throw new BeyondViews('a leg that carries out an order observes something about the whole composite');
      }
      return this.moveOf(plainAction('', []), at, false);
    });
  }

  /**
   * A view that the situation may include, given all views of one whole. Any state has one whole, and each of its children has
   * a view of that whole. So a situation cannot arise if the views of no whole supply all the children that it needs.
   */
  witnessAmong(members: readonly View[], { head, none, some }: Situation): View | undefined {
    for (const { heads, children } of this.momentsOf(members)) {
      const tags = this.machines.head.tags[this.heads.get(heads)[0]?.state as number];
      if (!head.every((tag) => tags?.has(tag) === true)) continue;
      const fitting = children.filter(({ local }) => !none.some((carrier) => this.is(local, 0, carrier)));
      const supplied = some.map((carrier) => fitting.find(({ local }) => this.is(local, 0, carrier)));
      const witness = supplied.includes(undefined) ? undefined : (supplied.at(-1) ?? fitting[0]);
      if (witness !== undefined) return witness.view;
    }
    return undefined;
  }

  /**
   * The moments of one whole: at rest, and while its legs carry out the orders of a step. They do that one after the other, so
   * then some have had an order and others have not.
   */
  private momentsOf(members: readonly View[]): readonly Moment[] {
    const [first] = members;
    if (first === undefined) return [];
    const atRest: Moment = { heads: first.heads, children: members.map((view) => ({ local: view.local, view })) };
    const withinSteps = this.ofWhole(first)
      .filter(({ orders }) => orders !== 0)
      .map(({ heads, shared, orders, when }): Moment => {
        const none = when > 0 ? (this.problem.conditions[when - 1] as Condition).none : [];
        const fitting = members.filter(({ local }) => !none.some((carrier) => this.is(local, 0, carrier)));
        const stages = (view: View) => this.stagesOf(orders, shared, view.local).map((local) => ({ local, view }));
        return { heads, children: fitting.flatMap(stages) };
      });
    return [atRest, ...withinSteps];
  }

  /** A local part before the orders of a move, and after each of them. */
  private stagesOf(orders: number, shared: number, local: number): readonly number[] {
    const items = this.programs.get(orders);
    const afterFirst = (count: number): number =>
      this.carryOut(this.programs.idOf(items.slice(0, count)), shared, local).local;
    return [local, ...items.map((_, last) => afterFirst(last + 1))];
  }

  is(local: number, head: number, { over, tags, lacks }: Carrier): boolean {
    const { child, legs } = this.locals.get(local);
    const carried = [this.machines.child.tags[child], this.machines.leg.tags[legs[head] as number]];
    return (
      over.includes(this.groupOf(local)) &&
      tags.some((tag) => carried.some((own) => own?.has(tag))) !== (lacks === true)
    );
  }

  groupOf(local: number): Group {
    return this.machines.groupOf(this.locals.get(local));
  }

  remembered({ shared, local }: View): Remembered {
    const memory = this.shared.get(shared).composites[0]?.memory as number;
    const states = this.machines.assembly.observer?.statesOf?.(
      this.problem.monitors.length,
      memory,
      this.locals.get(local).memory,
    );
    if (states === undefined) throw new RangeError('the observer does not tell what it remembers');
    return [...states, this.groupOf(local)];
  }

  /** The view shows that a coordinator owes nothing any more. */
  isStarted(view: View): boolean {
    return this.problem.goal?.isStarted?.(...this.remembered(view)) ?? true;
  }

  /**
   * The view is one by which a run that never starts is followed. Every act has a required child that prepares, and in such a run that
   * child never promises. So the views of other children need no rank for it.
   */
  awaitsStart(view: View): boolean {
    return !this.isStarted(view) && this.groupOf(view.local) === 'preparing';
  }

  /** A search leaves out a crash that a built-in machine ignores, since nothing follows from it. But monitors see it. */
  private unfeltCrashes(at: PartialStep): readonly Action[] {
    const { machines } = this;
    return machines.assembly.spontaneous.flatMap((each) => {
      const { name, effect, event } = each;
      const step = (head: number): Action => {
        const crashed = applyEffect(this.space.reactions, at, each, partyOfHead(head));
        return plainAction(name, [withHead(crashed, head, { down: at.global.heads[head]?.down === true })], true);
      };
      if (effect === 'log crash') return step(0);
      if (
        effect !== 'crash' ||
        each.at !== 'head' ||
        event === undefined ||
        this.space.globalActions.happensEvenIfIgnored(each)
      )
        return [];
      return at.global.heads.flatMap(({ state, down }, head) =>
        !down && isIgnored(machines.head, state, machines.head.event(event)) ? step(head) : [],
      );
    });
  }

  /** Some monitors also judge the end of a run, which may come at any moment. */
  private ending(at: PartialStep): Action {
    const end = this.machines.assembly.observer?.ended(compositeStateOf(at).memory, { A7: true, up: true });
    return plainAction('the run ends', [{ ...at, violated: end?.violated ?? at.violated }], true);
  }

  private at(shared: number, local: number, heads?: number): PartialStep {
    const whole = this.shared.get(shared);
    return this.machines.beginStep(
      heads === undefined ? whole : { ...whole, heads: this.heads.get(heads) },
      this.locals.get(local),
    );
  }

  private movesOf(steps: readonly Action[], mayBeOwed: boolean): readonly Move[] {
    return steps.flatMap((step) => {
      const { results, isFault, name } = step;
      const isSure = results.some(({ guard }) => results.some((other) => other.guard === negated(guard)));
      /** An order may start a leg's timer anew. */
      const isOwed = mayBeOwed && isSure && !isFault && !isTimerActionOf(name, 'leg');
      return results.map((at) => this.moveOf(step, at, isOwed));
    });
  }

  private moveOf({ name, isFault }: Action, at: PartialStep, isOwed: boolean): Move {
    const { heads, shared, local, toChild, toLeg } = this.viewOf(at.global, at.local);
    return {
      heads,
      shared,
      local,
      toChild,
      toLeg,
      name: cached(this.names, name, () => name),
      when: at.guard,
      orders: at.followUps.length === 0 ? 0 : this.programs.idOf(at.followUps),
      broken: Number(at.violated) | Number(at.unjudged),
      exercised: Number(at.exercised),
      isCalm: !isFault && !(at.isUnanswered && this.problem.goal?.owesAnswers === true),
      owed: !isOwed ? 'never' : OWED_BY_A7.has(name) ? 'until started' : 'always',
      armed: this.outputs.startedTimers(at),
    };
  }
}
