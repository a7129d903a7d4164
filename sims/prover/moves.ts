/**
 * The model that a proof is about: the explorer's own steps, taken apart so that each reads as little of a view as it can.
 * Budgets are never used up. The fixpoint and the checker both trust this file; a test holds it against the concrete search.
 */
import type { Group } from '../../model/outputs.ts';
import { Memo } from '../../properties/int-tables.ts';
import { BY_A7 } from '../model-checker/liveness/fair-cycles.ts';
import {
  type GlobalState,
  type HeadState,
  Interner,
  keyOfGlobalState,
  keyOfHeads,
  keyOfLocalState,
  type LocalState,
  remembered,
} from '../model-checker/state/state.ts';
import { firesAt, isIgnored, STRAY_LANDS, type Step, type Stimuli } from '../model-checker/successors/actions.ts';
import { suffers } from '../model-checker/successors/faults.ts';
import { type PartialStep, partOf, sideOfHead, withHead } from '../model-checker/successors/partial-step.ts';
import type { Reactions } from '../model-checker/successors/reactions.ts';
import { StateSpace } from '../model-checker/successors/state-space.ts';
import type { Carrier, Condition, Problem, Remembered, Situation, View } from './problem.ts';

/** The parts of a view after a step, with the messages that it has sent. Only the parts that the step reads mean something. */
export interface Move extends View {
  readonly name: string;
  /** As `WHEN` of a row. */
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
  readonly reactions: Reactions;
  readonly initial: readonly View[];
  /** In the order in which a head gets them. `fact`: the index of its condition. */
  readonly folds: readonly { readonly fact: number; readonly event: number }[];
  readonly heads = new Interner<GlobalState['heads']>(keyOfHeads);
  readonly shared = new Interner<GlobalState>(keyOfGlobalState);
  readonly locals = new Interner<LocalState>(keyOfLocalState);
  private readonly programs = new Interner<readonly number[]>((items, ints) => ints.addAll(items));
  private readonly stimuli: Stimuli;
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
    this.reactions = own.reactions;
    this.stimuli = own.stimuli;
    this.first = own.wholeOf(own.initialWhole);
    this.folds = own.assembly.folds.map(({ fact, event }) => ({
      fact: own.facts.number(fact),
      event: own.reactions.head.event(event),
    }));
    this.programs.number([]);
    this.initial = own.initialTuples.map((tuple) => this.viewOf(this.first, own.tupleOf(tuple)));
  }

  /** Accesses whose callers are gone become a set. */
  viewOf({ heads, composites, operator, strays: all, logDown }: GlobalState, tuple: LocalState): View {
    const { kind, legs, child, toChild, toLeg, timers, pending, down, revoked, memory } = tuple;
    const strays = all.length < 2 ? all : [...new Set(all)];
    return {
      heads: this.heads.number(heads),
      shared: this.shared.number({
        heads: this.first.heads,
        composites,
        operator,
        strays,
        used: this.first.used,
        logDown,
      }),
      local: this.locals.number({ kind, legs, child, toChild: 0, toLeg: 0, timers, pending, down, revoked, memory }),
      toChild,
      toLeg,
    };
  }

  /** The moves of a view's child and of its legs. They neither read nor change the heads. */
  ofChild({ shared, local, toChild, toLeg }: View): readonly (readonly Move[])[] {
    const { stimuli } = this;
    const lists = [
      this.childMoves.of(shared, local, 0, () => this.movesOf(stimuli.ofChild(this.at(shared, local)), true)),
    ];
    /** Positive: the bit of a message to the child. Negative: of one to its leg. */
    const arrive = (bit: number): void => {
      const moves = this.arrivals.of(shared, local, bit, () => {
        const tuple = { ...this.locals.value(local), toChild: Math.max(0, bit), toLeg: Math.max(0, -bit) };
        const at = this.reactions.start(this.shared.value(shared), tuple);
        return this.movesOf(bit > 0 ? stimuli.arrivalsAtChild(at) : stimuli.arrivalsAtLeg(at), false);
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
      const { strays } = at.whole;
      const again = strays.map((stray, index): Step => {
        const twice = { ...at, whole: { ...at.whole, strays: strays.toSpliced(index, 0, stray) } };
        return {
          name: 'one of several stray accesses takes effect',
          results: this.reactions.accesses.takesEffectAlone(twice, index),
        };
      });
      const steps = [...this.stimuli.ofWhole(at), ...this.unfeltCrashes(at), this.ending(at)];
      const isStray = ({ name }: Step): boolean => name.endsWith(STRAY_LANDS);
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
    const { reactions } = this;
    const event = this.folds[fold]?.event as number;
    const { state, down } = this.heads.value(heads)[head] as HeadState;
    if (down || isIgnored(reactions.head, state, event)) return [];
    return this.wholeMoves.of(heads, shared, 1 + 2 * fold + head, () => {
      const name = `the coordinator gets ${reactions.head.events[event]?.type}`;
      return this.movesOf([{ name, results: reactions.folds(this.at(shared, 0, heads), head, event) }], false);
    });
  }

  /** One child's part in the orders of a move. The order of the children must not matter. */
  carryOut(orders: number, shared: number, local: number): Move {
    return this.carried.of(orders, shared, local, () => {
      let at = this.at(shared, local);
      for (const item of this.programs.value(orders)) {
        if (item >= 0 && !this.reactions.isFor(item, at.tuple.kind)) continue;
        const before = at.whole;
        at = this.reactions.carriesOut(at, item);
        if (item >= 0 && at.whole !== before && at.violated === 0n)
          throw new BeyondViews('a leg that carries out an order observes something about the whole composite');
      }
      return this.moveOf({ name: '', results: [] }, at, false);
    });
  }

  /**
   * A view that the situation may include, given all views of one whole. Any state has one whole, and each of its children has
   * a view of that whole. So a situation cannot arise if the views of no whole supply all the children that it needs.
   */
  witnessAmong(members: readonly View[], { head, none, some }: Situation): View | undefined {
    for (const { heads, children } of this.momentsOf(members)) {
      const tags = this.reactions.head.tags[this.heads.value(heads)[0]?.state as number];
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
    const items = this.programs.value(orders);
    const afterFirst = (count: number): number =>
      this.carryOut(this.programs.number(items.slice(0, count)), shared, local).local;
    return [local, ...items.map((_, last) => afterFirst(last + 1))];
  }

  is(local: number, head: number, { over, tags, lacks }: Carrier): boolean {
    const { child, legs } = this.locals.value(local);
    const carried = [this.reactions.child.tags[child], this.reactions.leg.tags[legs[head] as number]];
    return (
      over.includes(this.groupOf(local)) &&
      tags.some((tag) => carried.some((own) => own?.has(tag))) !== (lacks === true)
    );
  }

  groupOf(local: number): Group {
    return this.reactions.groupOf(this.locals.value(local));
  }

  remembered({ shared, local }: View): Remembered {
    const memory = this.shared.value(shared).composites[0]?.memory as number;
    const states = this.reactions.assembly.observer?.statesOf?.(
      this.problem.monitors.length,
      memory,
      this.locals.value(local).memory,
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
  private unfeltCrashes(at: PartialStep): readonly Step[] {
    const { reactions } = this;
    return reactions.assembly.spontaneous.flatMap((each) => {
      const { name, effect, event } = each;
      const step = (head: number): Step => ({
        name,
        results: [
          withHead(suffers(reactions, at, sideOfHead(head), each), head, { down: at.whole.heads[head]?.down === true }),
        ],
        fault: true,
      });
      if (effect === 'log crash') return step(0);
      if (effect !== 'crash' || each.at !== 'head' || event === undefined || this.stimuli.isFeltByHead(each)) return [];
      return at.whole.heads.flatMap(({ state, down }, head) =>
        !down && isIgnored(reactions.head, state, reactions.head.event(event)) ? step(head) : [],
      );
    });
  }

  /** Some monitors also judge the end of a run, which may come at any moment. */
  private ending(at: PartialStep): Step {
    const end = this.reactions.assembly.observer?.ended(partOf(at).memory, { A7: true, up: true });
    return { name: 'the run ends', results: [{ ...at, violated: end?.violated ?? at.violated }], fault: true };
  }

  private at(shared: number, local: number, heads?: number): PartialStep {
    const whole = this.shared.value(shared);
    return this.reactions.start(
      heads === undefined ? whole : { ...whole, heads: this.heads.value(heads) },
      this.locals.value(local),
    );
  }

  private movesOf(steps: readonly Step[], mayBeOwed: boolean): readonly Move[] {
    return steps.flatMap((step) => {
      const { results, fault, name } = step;
      const isSure = results.some(({ when }) => results.some((other) => other.when + when === 0));
      /** An order may start a leg's timer anew. */
      const isOwed = mayBeOwed && isSure && fault !== true && !name.endsWith(firesAt('', 'leg'));
      return results.map((at) => this.moveOf(step, at, isOwed));
    });
  }

  private moveOf({ name, fault }: Step, at: PartialStep, isOwed: boolean): Move {
    const { heads, shared, local, toChild, toLeg } = this.viewOf(at.whole, at.tuple);
    return {
      heads,
      shared,
      local,
      toChild,
      toLeg,
      name: remembered(this.names, name, () => name),
      when: at.when,
      orders: at.program.length === 0 ? 0 : this.programs.number(at.program),
      broken: Number(at.violated) | Number(at.unjudged),
      exercised: Number(at.exercised),
      isCalm: fault !== true && !(at.isUnanswered && this.problem.goal?.owesAnswers === true),
      owed: !isOwed ? 'never' : BY_A7.has(name) ? 'until started' : 'always',
      armed: this.stimuli.armedIn(at),
    };
  }
}
