/**
 * The state space of a model: its first state, and the successors of any state. A state is an integer vector with, in this order: a node for each
 * party, an inbox for each party, how often each limited fault has happened, the partitions, the clock zone under the option `time`, and the
 * monitors' memory.
 *
 * `expand` appends successors to the parallel buffers `states`, `steps` and `results`. Set `successorCount` to 0 first, and copy what you keep, since the next
 * use overwrites them. A parameter `at` is the offset of a successor in `states`. This is the search's inner loop, so add no allocation or closure.
 */
import type { JointVerdict } from '../../properties/compiled/joint-verdicts.ts';
import { NO_PROPERTIES, type PropertySet, propertySet } from '../../properties/property-set.ts';
import { grownIntArray } from '../model-checker/state/int-arrays.ts';
import type { CompiledModel } from './compiled.ts';
import { type CachedClaim, Conditions, type PartyStates } from './conditions.ts';
import { EMPTY, type Inbox, Inboxes, KEEPS_INBOX } from './inboxes.ts';
import { Monitors } from './monitors.ts';
import { type Move, type MoveListing, type MoveOutcome, Moves } from './moves.ts';
import { BY_ITSELF, BY_MESSAGE, missedDeadlineText, NO_TRACE_LINE } from './narration.ts';
import { Nodes, STOPPED, UP } from './nodes.ts';
import type { GenericStep } from './steps.ts';
import { Symmetry } from './symmetry.ts';
import { CALL, type ModelTables, type Op, type ReactionRow, SEND, START, WRITE_LINE } from './tables.ts';
import { Clocks } from './time/clocks.ts';

export interface SpaceOptions {
  /**
   * If true, every loss, repeat and partition is a step of its own, which the option `timely` needs. Without that option, delay alone reaches the
   * same states of the parties.
   */
  readonly isExact: boolean;
  readonly symmetry: boolean;
  /** Replaces the capacity of the model's network. */
  readonly capacity?: number | undefined;
}

/** Returns the options under which a saved schedule was found. */
export const spaceOptionsOfSaved = ({ isExact, capacity }: Readonly<Record<string, unknown>>): SpaceOptions => ({
  isExact: isExact === true,
  symmetry: false,
  capacity: Number.isInteger(capacity) ? Number(capacity) : undefined,
});

/** What a step leads to. `CUT` means that the step is possible, but leaves `within` or exceeds the capacity of the network. */
export const [CHANGED, SAME, CUT] = [0, 1, 2];

/** Receives each trace line, sent message and reaction of a step. A search has no listener, and so skips the narration. */
export interface StepListener {
  line(line: number, effect: JointVerdict | undefined): void;
  sent(message: number): void;
  took?(row: ReactionRow): void;
}

/** Lets a search do without the successors that it does not need. */
export interface StepFilter {
  leavesOut(state: Int32Array, move: Move, outcome: MoveOutcome): boolean;
  leavesOutAll(listing: MoveListing): boolean;
}

export class Space {
  readonly compiled: CompiledModel;
  readonly isExact: boolean;
  /** True if a message may be lost without a step: it just never arrives. */
  readonly losesWithoutStep: boolean;
  readonly width: number;
  readonly nodes: Nodes;
  readonly inboxes: Inboxes;
  readonly moves: Moves;
  readonly conditions: Conditions;
  readonly symmetry: Symmetry | undefined;
  /** The number of successors that `expand` has added. The four buffers below have an entry for each. */
  successorCount = 0;
  states: Int32Array;
  readonly steps: GenericStep[] = [];
  readonly results: number[] = [];
  readonly violated: PropertySet[] = [];
  /** The monitors' properties that some step so far has exercised, or left undecided. */
  exercised = NO_PROPERTIES;
  unjudged = NO_PROPERTIES;
  /** The number of steps that were cut for lack of room in the network. */
  capacityCuts = 0;
  /** The number of messages that a lossy network has dropped for lack of room. */
  dropped = 0;
  /** Under `time`, a timer that fires faster than its messages can arrive, so that one of them found no room. A larger capacity is then needed. */
  timerOutrunningNetwork: GenericStep | undefined;
  /** While this is set, neither `within` nor the capacity cuts a step. */
  ignoresBounds = false;
  readonly capacity: number;
  readonly clocks: Clocks | undefined;
  /** The index of the clock zone in a state, or -1. */
  readonly zoneIndex: number;
  listener: StepListener | undefined;

  private readonly tables: ModelTables;
  private readonly monitors: Monitors;
  private readonly parties: number;
  /** For each fault, the index of its count in a state, or -1 if the fault has no limit. */
  private readonly budgets: readonly number[];
  /** The index in a state of twice the number of partitions so far, plus 1 while one lasts. It is -1 if partitions are no steps. */
  private readonly splits: number;
  private readonly memory: number;
  private readonly partitions: readonly number[];
  /** True if equal messages are counted, up to the capacity of the network. */
  readonly countsEqualMessages: boolean;
  private readonly effects = new Set<JointVerdict>();
  /** For each successor, whether `within` has cut it. */
  private readonly isOutside: boolean[] = [];
  private readonly now: PartyStates;
  private readonly next: PartyStates;
  /** This field and the next three describe the step that is being taken. `isWaiting` means that the step finds no room in the network. */
  private source: Int32Array;
  private isWaiting = false;
  private hasFoundQueueFull = false;
  private broken = NO_PROPERTIES;

  constructor(
    compiled: CompiledModel,
    { isExact: isAsked, symmetry, capacity = compiled.model.network.capacity }: SpaceOptions,
  ) {
    const { tables, model, monitorSetup: judging } = compiled;
    const { order, loses, repeats, timely, partitions } = model.network;
    const { time } = model;
    const isExact = isAsked || timely || time !== undefined;
    const isSet = order === 'none' && repeats && (loses || !isExact) && time === undefined;
    this.capacity = capacity;
    this.compiled = compiled;
    this.tables = tables;
    this.isExact = isExact;
    this.losesWithoutStep = loses && order === 'none' && !isExact;
    this.countsEqualMessages = !isSet;
    this.parties = model.parties.length;
    this.nodes = new Nodes(tables);
    this.inboxes = new Inboxes(tables, isSet, capacity);
    this.monitors = new Monitors(tables, judging);
    let width = 2 * this.parties;
    this.budgets = model.faults.map(({ times }) => (times === undefined ? -1 : width++));
    this.splits = isExact && partitions > 0 ? width++ : -1;
    this.zoneIndex = time === undefined ? -1 : width++;
    this.memory = width;
    this.width = width + this.monitors.width;
    const isSymmetric = symmetry && model.symmetric.length > 0 && time === undefined;
    const children = this.monitors.width > 0 ? width + 1 : -1;
    const reduction = isSymmetric ? new Symmetry(tables, this.nodes, this.inboxes, children) : undefined;
    this.symmetry = reduction;
    const splits = this.splits < 0 ? [] : compiled.partitions();
    /** A renaming may put the first party on the other side, so then both orders of the sides are needed. */
    const isMoved = isSymmetric && model.symmetric.flat().some((each) => each.parties.includes(tables.idOf(0)));
    this.partitions = isMoved
      ? [...splits, ...splits.map((apart) => apart ^ (-1 >>> (32 - tables.actors.length)))]
      : splits;
    this.conditions = new Conditions(
      tables,
      judging.properties.length,
      reduction?.checks.testCondition.bind(reduction.checks),
    );
    this.moves = new Moves(tables, this.nodes, this.inboxes, this.conditions, isExact);
    this.clocks = time && new Clocks(tables, this.nodes, this.inboxes, this.conditions.claims, time);
    this.states = new Int32Array(this.width * 64);
    this.source = new Int32Array(this.width);
    this.now = new Int32Array(this.parties);
    this.next = new Int32Array(this.parties);
  }

  /** True if the capacity has cut a step or dropped a message. */
  get hasHitCapacity(): boolean {
    return this.capacityCuts + this.dropped > 0;
  }

  /** Returns the first state, and what the monitors find violated in it. */
  start(): { readonly state: Int32Array; readonly violated: PropertySet } {
    this.successorCount = 0;
    const at = this.beginSuccessor(new Int32Array(this.width));
    for (const said of this.compiled.monitorSetup.prologue) this.writeLine(at, this.tables.lineNumberOf(said));
    for (let party = 0; party < this.tables.actors.length; party++)
      this.apply(at, party, this.moves.call(party, this.states[at + party] as number, START), BY_ITSELF);
    this.advance(at, undefined, undefined);
    return { state: this.states.slice(at, at + this.width), violated: this.broken };
  }

  /** Returns the party states of a global state. The default buffer is overwritten by the next call. */
  partyStatesOf(states: Int32Array, at = 0, into = this.next): PartyStates {
    const { partyStates } = this.nodes;
    for (let party = 0; party < into.length; party++)
      into[party] = (partyStates[party] as number[])[states[at + party] as number] as number;
    return into;
  }

  /** Returns the invariants that are false in a successor which `within` has cut. */
  violatedOutside(successor: number): readonly CachedClaim[] {
    if (this.isOutside[successor] !== true) return [];
    return this.conditions.violatedOutside(this.partyStatesOf(this.states, successor * this.width));
  }

  inboxOf(state: Int32Array, party: number): Inbox {
    return this.inboxes.at(party, state[this.parties + party] as number);
  }

  /** Returns what the monitors would conclude if a run ended in this state. */
  verdictIfRunEnds(state: Int32Array): JointVerdict | undefined {
    const line = this.compiled.endOfRunLine(this.partyStatesOf(state));
    return line === undefined ? undefined : this.monitors.step(state.slice(), this.memory, line);
  }

  /** Returns the messages that a step sends, the reactions in it, and whether it waits for room. It overwrites the buffers. */
  effectsOf(
    state: Int32Array,
    step: GenericStep,
  ): { readonly sent: readonly number[]; readonly rows: readonly ReactionRow[]; readonly isBlocked: boolean } {
    const [sent, rows]: [number[], ReactionRow[]] = [[], []];
    this.listener = { line: () => {}, sent: (message) => void sent.push(message), took: (row) => void rows.push(row) };
    this.successorCount = 0;
    this.expand(state, step);
    this.listener = undefined;
    return { sent, rows, isBlocked: this.isWaiting };
  }

  /** Appends the successors of a state, or only that of the step `only`. Under `timely`, timers fire only if nothing else is about to happen. */
  expand(state: Int32Array, only?: GenericStep, filter?: StepFilter): void {
    const { timely, partitions } = this.tables.model.network;
    this.partyStatesOf(state, 0, this.now);
    const isUrgent = this.expandParties(state, only, filter, timely ? 'others' : 'all');
    if (timely && !isUrgent) this.expandParties(state, only, filter, 'timers');
    if (this.clocks !== undefined) this.expandDeadlines(state, only, this.clocks);
    if (this.splits < 0) return;
    const splits = state[this.splits] as number;
    for (const apart of (splits & 1) === 1 ? [0] : splits >> 1 < partitions ? this.partitions : []) {
      const step = this.moves.steps.of('partition', apart, -1);
      if (only !== undefined && step !== only) continue;
      const at = this.beginSuccessor(state);
      for (let party = 0; party < this.parties; party++)
        this.states[at + party] = this.nodes.changed(party, state[party] as number, { side: (apart >>> party) & 1 });
      this.states[at + this.splits] = splits + 1;
      this.listener?.line(this.compiled.narration.partition(apart), undefined);
      this.finishSuccessor(at, step);
    }
  }

  private expandDeadlines(state: Int32Array, only: GenericStep | undefined, clocks: Clocks): void {
    for (const index of clocks.deadlines) {
      const step = this.moves.steps.of('late', index, -1);
      if ((only !== undefined && step !== only) || !clocks.allows(state[this.zoneIndex] as number, step)) continue;
      const at = this.beginSuccessor(state);
      const claim = this.conditions.claims[index] as CachedClaim;
      this.broken = propertySet([claim.propertyIndex]);
      this.listener?.line(this.compiled.narration.violation(claim, this.now, missedDeadlineText(claim)), undefined);
      this.finishSuccessor(at, step);
    }
  }

  /** Appends the successors by the parties' moves. Returns whether a message can arrive or an event is about to happen. */
  private expandParties(
    state: Int32Array,
    only: GenericStep | undefined,
    filter: StepFilter | undefined,
    which: 'all' | 'others' | 'timers',
  ): boolean {
    const { nodes, moves, parties } = this;
    const isSplit = this.splits >= 0 && ((state[this.splits] as number) & 1) === 1;
    let isUrgent = false;
    for (let party = 0; party < parties; party++) {
      const node = state[party] as number;
      const listing = moves.list(party, node, state[parties + party] as number);
      const { moves: listed, count } = listing;
      if (count === 0 || filter?.leavesOutAll(listing) === true) continue;
      for (let index = 0; index < count; index++) {
        const move = listed[index] as Move;
        const { step, from, fault, when } = move;
        if (which !== 'all' && (step.kind === 'timer' && step.isStart !== true) !== (which === 'timers')) continue;
        if (isSplit && from >= 0 && nodes.at(from, state[from] as number).side !== nodes.at(party, node).side) continue;
        if (this.isSpent(state, fault) || (when !== undefined && !when.holds(this.now))) continue;
        if (this.clocks?.allows(state[this.zoneIndex] as number, step) === false) continue;
        if (move.outcome === undefined) move.outcome = move.compute();
        const { outcome } = move;
        if (outcome === null) continue;
        isUrgent ||= !step.isFault && step.kind !== 'restart' && step.ends === undefined;
        if ((only === undefined || step === only) && filter?.leavesOut(state, move, outcome) !== true)
          this.take(state, move);
        if (outcome.before === undefined) continue;
        for (const torn of moves.withCrashInside(move, outcome))
          if (!this.isSpent(state, torn.fault) && (only === undefined || torn.step === only)) this.take(state, torn);
      }
    }
    return isUrgent;
  }

  private isSpent(state: Int32Array, fault: number): boolean {
    const budget = fault < 0 ? -1 : (this.budgets[fault] as number);
    return budget >= 0 && state[budget] === this.tables.model.faults[fault]?.times;
  }

  private take(state: Int32Array, { step, fault, outcome, by, message, change }: Move): void {
    const at = this.beginSuccessor(state);
    const inbox = this.parties + step.party;
    if (change !== KEEPS_INBOX) this.states[at + inbox] = this.inboxes.after(state[inbox] as number, message, change);
    if (fault >= 0 && this.nodes.at(step.party, (outcome as MoveOutcome).node).status === STOPPED)
      this.states[at + inbox] = EMPTY;
    const budget = fault < 0 ? -1 : (this.budgets[fault] as number);
    if (budget >= 0) (this.states[at + budget] as number)++;
    const { kind, what } = step.interruptedStep ?? step;
    if (kind === 'repeat' || kind === 'lose')
      this.listener?.line(this.compiled.narration.networkFault(what, kind === 'lose' ? 'lost' : 'repeated'), undefined);
    this.apply(at, step.party, outcome as MoveOutcome, by);
    this.finishSuccessor(at, step, outcome?.row);
  }

  /** Sets the clock zone of a successor. */
  private advance(at: number, step: GenericStep | undefined, row: ReactionRow | undefined): void {
    const { clocks, states, zoneIndex: zone } = this;
    if (clocks === undefined) return;
    if (this.hasFoundQueueFull && step?.kind === 'timer' && clocks.firesWithinOneLatency(step.what, this.capacity))
      this.timerOutrunningNetwork ??= step;
    states[at + zone] = clocks.after(
      states[at + zone] as number,
      step,
      row,
      states,
      at,
      this.partyStatesOf(states, at),
    );
  }

  /** Begins a successor as a copy of the state, and returns its offset. */
  private beginSuccessor(state: Int32Array): number {
    const { width } = this;
    const at = this.successorCount * width;
    if (at + width > this.states.length) this.states = grownIntArray(this.states, at + width);
    const { states } = this;
    for (let slot = 0; slot < width; slot++) states[at + slot] = state[slot] as number;
    this.source = state;
    this.isWaiting = this.hasFoundQueueFull = false;
    this.broken = NO_PROPERTIES;
    return at;
  }

  private finishSuccessor(at: number, step: GenericStep, row?: ReactionRow): void {
    this.advance(at, step, row);
    const { states, source, width, successorCount: count } = this;
    let same = 0;
    while (same < width && states[at + same] === source[same]) same++;
    if (this.isWaiting) this.capacityCuts++;
    const within = this.ignoresBounds ? undefined : this.conditions.within;
    const isCut = this.isWaiting || (same < width && within?.holds(this.partyStatesOf(states, at)) === false);
    if (within !== undefined) this.isOutside[count] = isCut && !this.isWaiting;
    this.steps[count] = step;
    this.results[count] = isCut ? CUT : same === width ? SAME : CHANGED;
    if (this.monitors.width > 0 || this.zoneIndex >= 0) this.violated[count] = isCut ? NO_PROPERTIES : this.broken;
    this.successorCount = count + 1;
  }

  private apply(at: number, party: number, { row, node, ops, equalTimers }: MoveOutcome, by: number): void {
    const { states, nodes } = this;
    states[at + party] = node;
    if (equalTimers >= this.capacity && !this.ignoresBounds) this.isWaiting = true;
    if (this.listener !== undefined && row !== undefined && !this.tables.isObserver(party)) {
      this.listener.took?.(row);
      this.writeLine(at, this.compiled.narration.step(row, by, this.partyStatesOf(states, at)));
    }
    for (let index = 0; index < ops.length; index++) {
      const op = ops[index] as Op;
      if (op.kind === WRITE_LINE) this.writeLine(at, op.what);
      else if (op.kind === SEND || op.kind === CALL) {
        const { to, event } = this.tables.messages.at(op.what);
        const receiver = states[at + to] as number;
        const { status } = nodes.at(to, receiver);
        if (op.kind === SEND) this.send(at, to, status, op.what);
        else if (status === UP) this.apply(at, to, this.moves.call(to, receiver, event), BY_MESSAGE);
      } else states[at + party] = nodes.withTimer(states[at + party] as number, op);
    }
  }

  /** The capacity counts what was in flight before the step, so that one step may send any number of messages. */
  private send(at: number, to: number, status: number, message: number): void {
    const { inboxes, states } = this;
    this.listener?.sent(message);
    if (status === STOPPED) return;
    const field = this.parties + to;
    const inbox = states[at + field] as number;
    const isLimited = this.countsEqualMessages && !this.ignoresBounds;
    if (!isLimited || !inboxes.isFull(this.source[field] as number, message) || !inboxes.isFull(inbox, message)) {
      states[at + field] = inboxes.withMessage(inbox, message);
      return;
    }
    const { order, loses } = this.tables.model.network;
    if (order === 'fifo' || !loses) this.isWaiting = true;
    else this.dropped++;
    this.hasFoundQueueFull ||= this.clocks?.isTravelling(this.source[this.zoneIndex] as number, message) === true;
  }

  private writeLine(at: number, line: number): void {
    if (line === NO_TRACE_LINE) return;
    const effect = this.monitors.step(this.states, at + this.memory, line);
    this.listener?.line(line, effect);
    if (effect === undefined) return;
    if (effect.violated.length > 0) this.broken |= effect.sets.violated;
    if (effect.exercised.length + effect.unjudged.length === 0 || this.effects.has(effect)) return;
    this.effects.add(effect);
    this.exercised |= effect.sets.exercised;
    this.unjudged |= effect.sets.unjudged;
  }
}
