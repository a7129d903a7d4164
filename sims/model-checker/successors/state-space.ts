/**
 * The steps of an assembly as rows of integers. The effect of a step depends on the whole (heads, log, budgets) and on
 * the one child that it is about, so each pair is computed only once, from the machines' tables.
 */

import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { NO_PROPERTIES, type PropertySet } from '../../../properties/property-set.ts';
import type { Assembly } from '../assembly.ts';
import { DeadMessages } from '../reductions/dead-messages.ts';
import type { Facts } from '../state/facts.ts';
import {
  type GlobalState,
  type HeadState,
  Interner,
  keyOfGlobalState,
  keyOfLocalState,
  type LocalState,
} from '../state/state.ts';
import { grown } from '../state/state-store.ts';
import { isIgnored, type Step, Stimuli } from './actions.ts';
import type { PartialStep } from './partial-step.ts';
import { Reactions } from './reactions.ts';

/** Number of fields per entry of a row. */
export const STRIDE = 5;
/** A condition: positive if the fact must hold, negative if it must not, 0 if there is none. */
export const WHEN = 0;
export const WHOLE = 1;
/** The child's tuple afterwards; meaningless for a step that is not about a child. */
export const TUPLE = 2;
/** What remains of a head's reaction once every leg has carried out its order; 0: nothing. */
export const ORDERS = 3;
export const EFFECT = 4;

/** The observer's result for a step or a part of one; equal results have the same number. */
export interface Effect {
  readonly name: string;
  readonly exercised: PropertySet;
  readonly violated: PropertySet;
  readonly unjudged: PropertySet;
  /** Registry steps of the whole part, and up to the end of the first violation. */
  readonly length: number;
  readonly violatedAt: number;
  /** Rows of the machines' tables that were used, as in `At`. */
  readonly took: readonly number[];
}

/** Reductions of the state space; each is exact. */
export interface Reductions {
  readonly deadMessages: boolean;
}

/** From `afterItem`: the order is not for this child. */
export const NOT_ADDRESSED = 0;

export const PLAIN: Reductions = { deadMessages: false };

export class StateSpace {
  readonly assembly: Assembly;
  readonly reactions: Reactions;
  readonly stimuli: Stimuli;
  readonly facts: Facts;
  readonly effects: Interner<Effect>;
  readonly initialWhole: number;
  /** One per child. */
  readonly initialTuples: readonly number[];
  /** Per whole: one number for the states of all heads together. */
  readonly heads: number[] = [];
  /** Per whole: one bit per head that handles some fold, so that facts must be computed after a step. */
  readonly listens: number[] = [];
  /** Per tuple: one number for everything that facts depend on. */
  readonly carries: number[] = [];
  /** Whole, tuple and effect after an item, from the place that `afterItem` returns. */
  itemResults = new Int32Array(1024);

  private readonly wholes: Interner<GlobalState>;
  private readonly tuples: Interner<LocalState>;
  private readonly headStates = new Interner<string>((key) => key);
  private readonly classes = new Interner<string>((key) => key);
  /** Per head and tuple: the classes that a child and its leg belong to. */
  private readonly classesFor: readonly number[][];
  private itemsEnd = NOT_ADDRESSED + 1;
  private readonly itemStarts = new IntMap();
  /** Per state of the heads, head and facts: the event of `foldOf` + 1, or 0. */
  private readonly foldEvents = new IntMap();
  private readonly names = new Interner<string>((name) => name);
  private readonly sets = new Map<PropertySet, number>();
  private readonly settledRows: (readonly number[])[] = [];
  private readonly settledPlaces = new IntMap();
  private readonly programs = new Interner<readonly number[]>((items, ints) => ints.addAll(items));
  private readonly dead: DeadMessages | undefined;
  private readonly folds: readonly { readonly bit: number; readonly event: number }[];

  constructor(assembly: Assembly, reductions: Reductions = PLAIN) {
    this.assembly = assembly;
    this.reactions = new Reactions(assembly);
    this.dead = reductions.deadMessages ? new DeadMessages(this.reactions) : undefined;
    this.stimuli = new Stimuli(this.reactions);
    this.facts = this.reactions.facts;
    this.folds = assembly.folds.map(({ fact, event }) => ({
      bit: 1 << this.facts.number(fact),
      event: this.reactions.head.event(event),
    }));
    this.effects = new Interner<Effect>(({ name, exercised, violated, unjudged, length, violatedAt, took }, ints) => {
      ints.add(this.numberOfSet(exercised)).add(this.numberOfSet(violated)).add(this.numberOfSet(unjudged));
      return ints.add(length).add(violatedAt).addAll(took).add(this.names.number(name));
    });
    this.classesFor = Array.from({ length: assembly.heads }, () => []);
    this.wholes = new Interner(keyOfGlobalState, (whole, number) => this.noteWhole(whole, number));
    this.tuples = new Interner(keyOfLocalState, (tuple, number) => this.noteTuple(tuple, number));
    this.programs.number([]);
    this.initialWhole = this.wholes.number({
      heads: Array.from({ length: assembly.heads }, () => ({
        state: 0,
        timers: 0,
        pending: 0,
        down: false,
        started: false,
      })),
      composites: Array.from({ length: assembly.composites ?? 1 }, () => ({
        log: 0,
        revoked: false,
        memory: assembly.observer?.initial ?? 0,
      })),
      operator: 0,
      strays: [],
      used: Object.keys(assembly.budgets).map(() => 0),
      logDown: false,
    });
    const legs = Array.from({ length: assembly.heads }, () => 0);
    const idle = {
      legs,
      toChild: 0,
      toLeg: 0,
      timers: 0,
      pending: 0,
      down: false,
      revoked: false,
      memory: 0,
    };
    this.initialTuples = this.reactions.kindsOf.map((kind) =>
      this.tuples.number({ kind, child: this.reactions.kinds[kind]?.start ?? 0, ...idle }),
    );
  }

  get initial(): Int32Array {
    return Int32Array.from([this.initialWhole, ...this.initialTuples]);
  }

  /** Whether a run could end in this state with nothing owed. `among`: the properties that count; absent: all. */
  isClosed(state: Int32Array, among = ~NO_PROPERTIES): boolean {
    return this.wholeOf(state[0] as number).composites.every(({ memory }) => {
      const end = this.assembly.observer?.ended(memory, { A7: true, up: true });
      return end === undefined || ((end.violated | end.unjudged) & among) === NO_PROPERTIES;
    });
  }

  get wholeCount(): number {
    return this.wholes.all.length;
  }

  get tupleCount(): number {
    return this.tuples.all.length;
  }

  wholeOf(number: number): GlobalState {
    return this.wholes.value(number);
  }

  tupleOf(number: number): LocalState {
    return this.tuples.value(number);
  }

  numberOf(whole: GlobalState): number {
    return this.wholes.number(whole);
  }

  /** One bit per fact that holds over the tuples `state[1..]`, from the view of one head. */
  factsOf(state: Int32Array, head = 0): number {
    return this.facts.over(state, this.classesFor[head] as readonly number[]);
  }

  /** The facts per composite. Pass `into` to avoid a new array in the hot loop. */
  factsPerComposite(state: Int32Array, into: Int32Array = new Int32Array(this.reactions.composites)): Int32Array {
    for (let composite = 0; composite < into.length; composite++) into[composite] = this.factsOf(state, composite);
    return into;
  }

  /** All steps about one child. `search-rows.ts` keeps them. */
  childRow(whole: number, tuple: number): readonly number[] {
    return this.rowOf(this.stimuli.ofChild(this.start(whole, tuple)));
  }

  /** All steps that are not about a child. */
  wholeRow(whole: number): readonly number[] {
    return this.rowOf(this.stimuli.ofWhole(this.start(whole)));
  }

  /** Items of a program: orders to legs, or observations as `-1 - letter`. */
  itemsOf(program: number): readonly number[] {
    return this.programs.value(program);
  }

  /**
   * Applies one item of a program to one child: an order that its leg carries out, or (once, without a child) an
   * observation that had to wait for it. Returns a place in `itemResults`.
   */
  afterItem(item: number, whole: number, tuple: number): number {
    const known = this.itemStarts.get(item, whole, tuple);
    return known === ABSENT ? this.itemStarts.set(item, whole, tuple, this.carryOut(item, whole, tuple)) : known;
  }

  private carryOut(item: number, whole: number, tuple: number): number {
    const { reactions, itemsEnd: start } = this;
    if (item >= 0 && !reactions.isFor(item, this.tuples.value(tuple).kind)) return NOT_ADDRESSED;
    const at = reactions.carriesOut(this.start(whole, tuple), item);
    this.itemsEnd += 3;
    if (this.itemsEnd > this.itemResults.length) this.itemResults = grown(this.itemResults, this.itemsEnd);
    this.itemResults[start] = this.wholes.number(at.whole);
    this.itemResults[start + 1] = this.tupleAfter(at);
    this.itemResults[start + 2] = this.effectOf('', at);
    return start;
  }

  /**
   * A head's reaction to the first fold that holds and that it handles. Entries are as in a row, one per outcome of its
   * log access, if it makes one. Undefined if no fold moves the head.
   */
  settle(whole: number, facts: number, head: number): readonly number[] | undefined {
    const event = this.foldOf(whole, facts, head);
    if (event === undefined) return undefined;
    const known = this.settledPlaces.get(whole, event, head);
    if (known !== ABSENT) return this.settledRows[known];
    const made = this.rowOf([{ name: '', results: this.reactions.folds(this.start(whole), head, event) }]);
    this.settledPlaces.set(whole, event, head, this.settledRows.push(made) - 1);
    return made;
  }

  /** The event of the first fold that holds and that a head handles. */
  foldOf(whole: number, facts: number, head: number): number | undefined {
    const heads = this.heads[whole] as number;
    let known = this.foldEvents.get(heads, head, facts);
    if (known === ABSENT)
      known = this.foldEvents.set(heads, head, facts, (this.firstFold(whole, facts, head) ?? -1) + 1);
    return known === 0 ? undefined : known - 1;
  }

  private firstFold(whole: number, facts: number, head: number): number | undefined {
    const { head: table } = this.reactions;
    const { state, down } = this.wholes.value(whole).heads[head] as HeadState;
    if (down) return undefined;
    for (const { bit, event } of this.folds) {
      if ((facts & bit) !== 0 && !isIgnored(table, state, event)) return event;
    }
    return undefined;
  }

  describeWhole(number: number): string {
    const { heads, composites, used } = this.wholes.value(number);
    const { head, log: logTable, assembly } = this.reactions;
    const budgets = Object.keys(assembly.budgets).map((name, index) => `${name} ${used[index]}`);
    return [
      ...heads.map(({ state }) => head.keys[state]),
      ...composites.map(({ log }) => logTable.keys[log]),
      ...budgets,
    ].join(' | ');
  }

  private start(whole: number, tuple = this.initialTuples[0] as number): PartialStep {
    return this.reactions.start(this.wholes.value(whole), this.tuples.value(tuple));
  }

  private rowOf(steps: readonly Step[]): readonly number[] {
    const entries: number[] = [];
    for (const { name, results } of steps)
      for (const at of results) {
        const program = at.program.length === 0 ? 0 : this.programs.number(at.program);
        entries.push(at.when, this.wholes.number(at.whole), this.tupleAfter(at), program, this.effectOf(name, at));
      }
    return entries;
  }

  /** Number of the tuple after a step, without messages that do not matter any more. */
  tupleAfter({ whole, tuple }: PartialStep): number {
    return this.tuples.number(this.dead === undefined ? tuple : this.dead.forget(tuple, whole));
  }

  private effectOf(name: string, { exercised, violated, unjudged, violatedAt, said, took }: PartialStep): number {
    const length = this.assembly.observer?.length(said, false) ?? 0;
    return this.effects.number({ name, exercised, violated, unjudged, length, violatedAt, took });
  }

  private numberOfSet(set: PropertySet): number {
    if (set === NO_PROPERTIES) return 0;
    const known = this.sets.get(set);
    if (known === undefined) this.sets.set(set, this.sets.size + 1);
    return known ?? this.sets.size;
  }

  private noteWhole({ heads }: GlobalState, number: number): void {
    const { head } = this.reactions;
    this.heads[number] = this.headStates.number(
      heads.map(({ state, down }) => (down ? `${state} down` : state)).join(),
    );
    this.listens[number] = heads.reduce(
      (bits, { state }, which) =>
        this.folds.some(({ event }) => head.ignored[head.row(state, event)] === 0) ? bits | (1 << which) : bits,
      0,
    );
  }

  private noteTuple({ legs, child, kind }: LocalState, number: number): void {
    const { reactions, facts } = this;
    const group = reactions.kinds[kind]?.group ?? 'preparing';
    const composite = reactions.compositeOf(kind);
    const childTags = reactions.child.tags[child];
    const classes = legs.map((leg, which) => {
      const legTags = reactions.leg.tags[leg];
      const counts = reactions.servedBy(which) === composite;
      const found = facts.classesOf(
        (tag) => legTags?.has(tag) === true || childTags?.has(tag) === true,
        counts ? group : undefined,
      );
      (this.classesFor[which] as number[])[number] = found;
      return found;
    });
    this.carries[number] = this.classes.number(classes.join());
  }
}

/** Whether the condition of an entry holds, given the facts of each composite. */
export function holds(when: number, facts: Int32Array): boolean {
  const condition = Math.abs(when) - 1;
  const holding = facts[condition >> 5] as number;
  return ((holding >> (condition & 31)) & 1) === (when > 0 ? 1 : 0);
}
