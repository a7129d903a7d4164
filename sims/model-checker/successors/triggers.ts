/**
 * A head learns about its children only through triggers: when a fact such as "every child has voted yes" holds, the head
 * gets that fact's event. This file says which facts hold in a state vector, and which event is due at a head. The search
 * asks after almost every step, so what the answers need is computed once, when a global or local state is first seen.
 */
import { ABSENT, IntMap } from '../../../properties/int-tables.ts';
import { type FactSet, hasFact, type TestSet } from '../state/facts.ts';
import { Interner } from '../state/interner.ts';
import type { GlobalState, HeadState, LocalState } from '../state/state.ts';
import { globalIdIn, type StateVector } from '../state/state-vector.ts';
import { isIgnored, type Machines } from './machines.ts';

export interface Trigger {
  /** The index of the fact in `Assembly.facts`. */
  readonly fact: number;
  /** The event of the head's table. */
  readonly event: number;
}

/** A trigger whose fact holds, at a head that handles its event. */
export interface DueTrigger {
  readonly head: number;
  readonly event: number;
}

/** If the heads get more triggers than this within one step, the draft has an endless loop. */
export const MAX_TRIGGERS_PER_STEP = 64;

export class Triggers {
  /** A head gets the first of these that is due. */
  readonly inOrder: readonly Trigger[];
  private readonly machines: Machines;

  /** Triggers read only the machine state of each head, and whether it is down. Heads that agree in these have one id. */
  private readonly headsAsRead = new Interner<readonly HeadState[]>((heads, ints) => {
    for (const { state, down } of heads) ints.add(state).add(Number(down));
    return ints;
  });
  private readonly headsIdByGlobal: number[] = [];
  /** For each head, by global state: whether the head's machine handles the event of any trigger. */
  private readonly isListening: readonly boolean[][];

  /**
   * For each head, by local state: the tests that the child passes, together with its leg at that head. A *test* is the part of a fact that is
   * about one child, such as "has the tag voted", and a `TestSet` has one bit for each.
   */
  private readonly passedTests: readonly TestSet[][];
  /** Local states that pass the same tests at all heads have one id. */
  private readonly testResults = new Interner<readonly TestSet[]>((sets, ints) => ints.addAll(sets));
  private readonly testResultsIdByLocal: number[] = [];

  /** These cache `firstDue`: the map gives an index in the list. */
  private readonly answerIndexes = new IntMap();
  private readonly answers: (DueTrigger | undefined)[] = [];

  constructor(machines: Machines) {
    const { assembly } = machines;
    this.machines = machines;
    this.inOrder = assembly.triggers.map(({ fact, event }) => ({
      fact: machines.facts.indexOf(fact),
      event: machines.head.event(event),
    }));
    this.isListening = Array.from({ length: assembly.heads }, () => []);
    this.passedTests = Array.from({ length: assembly.heads }, () => []);
  }

  /** `StateSpace` calls this once for each new global state, when it gives the state its id. */
  addGlobal({ heads }: GlobalState, id: number): void {
    const table = this.machines.head;
    this.headsIdByGlobal[id] = this.headsAsRead.idOf(heads);
    for (const [head, { state }] of heads.entries()) {
      const handlesSome = this.inOrder.some(({ event }) => table.ignored[table.row(state, event)] === 0);
      (this.isListening[head] as boolean[])[id] = handlesSome;
    }
  }

  /** `StateSpace` calls this once for each new local state. A *tag* is a label on a state of a machine. */
  addLocal(local: LocalState, id: number): void {
    const { machines } = this;
    const childTags = machines.child.tags[local.child];
    const passedByHead = local.legs.map((legState, head) => {
      const legTags = machines.leg.tags[legState];
      const hasTag = (tag: string) => legTags?.has(tag) === true || childTags?.has(tag) === true;
      const belongsToHead = machines.compositeOfHead(head) === machines.compositeOfKind(local.kind);
      return machines.facts.testsPassedBy(hasTag, belongsToHead ? machines.groupOf(local) : undefined);
    });
    for (const [head, passed] of passedByHead.entries()) (this.passedTests[head] as TestSet[])[id] = passed;
    this.testResultsIdByLocal[id] = this.testResults.idOf(passedByHead);
  }

  /** Returns the facts that hold for the children of one head and their legs at that head. */
  factsIn(state: StateVector, head = 0): FactSet {
    return this.machines.facts.holdingIn(state, this.passedTests[head] as readonly TestSet[]);
  }

  /** Returns the facts of each composite, as its first head sees them. A hot loop passes `into`, to save the allocation. */
  factsByComposite(state: StateVector, into: Int32Array = new Int32Array(this.machines.compositeCount)): Int32Array {
    for (let composite = 0; composite < into.length; composite++) into[composite] = this.factsIn(state, composite);
    return into;
  }

  /** Returns the trigger that is due at the first head that has one. Without one the state is at rest, and the step ends. */
  dueIn(state: StateVector): DueTrigger | undefined {
    const globalId = globalIdIn(state);
    const { isListening } = this;
    for (let head = 0; head < isListening.length; head++) {
      if ((isListening[head] as boolean[])[globalId] !== true) continue;
      const due = this.dueAt(globalId, head, this.factsIn(state, head));
      if (due !== undefined) return due;
    }
    return undefined;
  }

  /** Returns the trigger that is due at one head, given the facts that hold for it. */
  dueAt(globalId: number, head: number, facts: FactSet): DueTrigger | undefined {
    const headsId = this.headsIdByGlobal[globalId] as number;
    let index = this.answerIndexes.get(headsId, head, facts);
    if (index === ABSENT) {
      index = this.answers.push(this.firstDue(headsId, head, facts)) - 1;
      this.answerIndexes.set(headsId, head, facts, index);
    }
    return this.answers[index];
  }

  /** Whether any head handles the event of a trigger in this global state. */
  isAnyHeadListening(globalId: number): boolean {
    return this.isListening.some((byGlobal) => byGlobal[globalId]);
  }

  /** Whether no trigger can tell these two global states apart. */
  areGlobalsAlike(a: number, b: number): boolean {
    return this.headsIdByGlobal[a] === this.headsIdByGlobal[b];
  }

  /** Whether no fact can tell these two local states apart. */
  areLocalsAlike(a: number, b: number): boolean {
    return this.testResultsIdByLocal[a] === this.testResultsIdByLocal[b];
  }

  private firstDue(headsId: number, head: number, facts: FactSet): DueTrigger | undefined {
    const { state, down } = this.headsAsRead.get(headsId)[head] as HeadState;
    if (down) return undefined;
    const table = this.machines.head;
    const trigger = this.inOrder.find(({ fact, event }) => hasFact(facts, fact) && !isIgnored(table, state, event));
    return trigger === undefined ? undefined : { head, event: trigger.event };
  }
}
