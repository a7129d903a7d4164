/**
 * The model checker's main loop: a breadth-first search of a `Space`, so the first path to a violation is a shortest one. States are numbered in the
 * order of their discovery, so `visited` is also the queue. Successors are made and inserted in batches, in reused buffers. This is hot code:
 * allocate nothing for each state or step.
 */

import { wrapClockAndRandom } from '../../model/machine/ambient.ts';
import { GrowsWithoutEnd } from '../../model/system/model.ts';
import { IntLists } from '../../properties/int-tables.ts';
import { indexesIn, NO_PROPERTIES, type PropertySet } from '../../properties/property-set.ts';
import type { SearchEndReason } from '../model-checker/search/result.ts';
import type { InterruptibleWork } from '../model-checker/slices.ts';
import { grownIntArray } from '../model-checker/state/int-arrays.ts';
import type { CachedClaim } from './conditions.ts';
import { KnownSuccessors } from './known-successors.ts';
import { CHANGED, CUT, type Space } from './space.ts';
import type { GenericStep } from './steps.ts';
import { Visited } from './visited.ts';

export interface Limits {
  readonly mostStates: number;
  readonly mostBytes: number;
}

export interface GenericSearchOptions extends Limits {
  /** Keeps every edge, which the check of liveness needs. */
  readonly keepsEdges?: boolean;
  /** The search begins at this state, and allows no further fault. */
  readonly faultFreeFrom?: Int32Array;
  /** The search begins at this state. */
  readonly from?: Int32Array;
  /** Once a property of `among` is violated, the search ends at this many states, since a wrong system may have infinitely many. */
  readonly ample?: { readonly states: number; readonly among: PropertySet };
}

/** A violation in a state, or by a step from it. */
export interface ViolationInSearch {
  readonly state: number;
  readonly step?: GenericStep;
}

/** This many successors are inserted together, so that their reads of memory overlap. */
const BATCH = 512;
/** The number of batches between two reports of progress. */
const SLICE = 256;
/** A slice ends sooner if the machines have computed this many reactions in it, since reactions take most time and memory. */
const ROWS_IN_SLICE = 4_096;
/** The rough size of each kind of object, and what the search for cycles needs for each state. */
const BYTES = { node: 1_500, inbox: 400, row: 350, move: 700, cycles: 56 };
/** Edges are numbered in 32 bits with a sign. This limit leaves room for the edges of one more slice. */
const MAX_KEPT_EDGES = 2_000_000_000;

export class GenericSearch {
  readonly space: Space;
  readonly visited: Visited;
  /** The first violation of each property, by the property's index. For a `sometimes`, it is the first state in which the condition holds. */
  readonly found = new Map<number, ViolationInSearch>();
  /** For each invariant, the first state from which a step leaves `within` and violates it. */
  readonly violatedBeyondWithin = new Map<CachedClaim, number>();
  ended: SearchEndReason = 'complete';
  edges = 0;
  changingEdges = 0;
  /** The number of steps that were left out, by `within` or by the network's capacity. */
  cuts = 0;
  /** How many of those the capacity has left out. It is set when the search ends. */
  capacityCuts = 0;
  depth = 0;
  /** The states before this one have been expanded. */
  expanded = 0;
  /** With `keepsEdges`: the edges of state `n` are those from `firstEdge[n]` to `firstEdge[n + 1]`. A target of -1 is cut. */
  firstEdge: Int32Array = new Int32Array(1024);
  targets: Int32Array = new Int32Array(1024);
  /** For each edge, the number of its step. */
  stepOfEdge: Int32Array = new Int32Array(1024);

  private readonly options: GenericSearchOptions;
  private parents: Int32Array = new Int32Array(1024);
  /**
   * Buffers of a batch. `sources` has each successor's parent. For each changed successor, `places` has its index in the batch, and `numbers` its
   * state number.
   */
  private sources: Int32Array = new Int32Array(BATCH * 2);
  private places: Int32Array = new Int32Array(BATCH * 2);
  private numbers: Int32Array = new Int32Array(BATCH * 2);
  /** Under the option `time`: numbers the states without their clock zones. `zones` has the largest zones found for each. */
  private readonly untimed = new IntLists();
  private readonly zones: (readonly number[])[] = [];
  private violated = NO_PROPERTIES;
  /** The `always` and `sometimes` claims that are not decided yet. */
  private watched: readonly CachedClaim[];
  private readonly known: KnownSuccessors | undefined;
  /** Caches the unpacked parent of the last expanded state. */
  private readonly parent: { number: number; readonly vector: Int32Array };

  constructor(space: Space, options: GenericSearchOptions) {
    this.space = space;
    this.options = options;
    this.visited = new Visited(space.width, options.keepsEdges === true);
    this.watched = space.conditions.claims.filter(({ kind }) => kind !== 'leadsTo');
    const needsEveryStep =
      options.keepsEdges === true || options.faultFreeFrom !== undefined || space.clocks !== undefined;
    this.known = needsEveryStep ? undefined : new KnownSuccessors(space);
    this.parent = { number: -1, vector: new Int32Array(space.width) };
  }

  get bytes(): number {
    const lists = [this.parents, this.firstEdge, this.targets, this.stepOfEdge];
    return lists.reduce((sum, { byteLength }) => sum + byteLength, this.visited.bytes);
  }

  /** An array that grows is held twice for a moment. Once nothing grows any more, cycles are sought in the kept edges. */
  private get peakBytes(): number {
    const { nodes, inboxes, moves, clocks, compiled } = this.space;
    const ofParties = nodes.size * BYTES.node + inboxes.size * BYTES.inbox;
    const ofReactions = compiled.tables.rows.length * BYTES.row + moves.size * BYTES.move;
    const ofArrays = this.bytes + (clocks?.bytes ?? 0);
    const ofCycles = this.options.keepsEdges === true ? this.visited.size * BYTES.cycles : 0;
    return ofParties + ofReactions + ofArrays + Math.max(ofArrays, ofCycles);
  }

  private get lacksMemory(): boolean {
    const { mostBytes, keepsEdges } = this.options;
    return this.peakBytes > mostBytes || (keepsEdges === true && this.edges > MAX_KEPT_EDGES);
  }

  /** Returns the numbers of the states from the first one to this one. */
  statesOnPathTo(state: number): readonly number[] {
    const chain = [state];
    for (let at = state; at > 0;) {
      at = this.parents[at] as number;
      chain.push(at);
    }
    return chain.reverse();
  }

  /** Runs the search, and yields its progress after each slice of work. Passing `true` to `next` interrupts it. */
  *run(): InterruptibleWork<this> {
    const { space, visited, options } = this;
    const { capacityCuts: full } = space;
    const begun = space.start();
    const first = (options.faultFreeFrom ?? options.from ?? begun.state).slice();
    for (const place of indexesIn(begun.violated)) this.recordViolation(place, { state: 0 });
    space.symmetry?.sort(first, 0);
    visited.insertAll(first, Int32Array.of(0), 1, this.numbers);
    this.checkClaims(first, 0, 0);
    const state = new Int32Array(space.width);
    const { rows } = space.compiled.tables;
    let rowsBeforeSlice = rows.length;
    for (let [batch, levelEnd] = [1, 1]; this.expanded < visited.size; batch++) {
      if (this.expanded === levelEnd) [levelEnd, this.depth] = [visited.size, this.depth + 1];
      const isBounded = this.expandSome(state, levelEnd);
      const { size } = visited;
      if (size > options.mostStates) this.ended = 'states';
      else if (this.hasViolationThatCounts && (!isBounded || size > (options.ample?.states ?? size)))
        this.ended = 'violated';
      else if (batch % SLICE === 0 || rows.length - rowsBeforeSlice >= ROWS_IN_SLICE) {
        rowsBeforeSlice = rows.length;
        const { depth, bytes } = this;
        if (this.lacksMemory) this.ended = 'memory';
        else if ((yield { states: size, waiting: size - this.expanded, depth, bytes }) === true)
          this.ended = 'interrupted';
      }
      if (this.ended !== 'complete') break;
    }
    this.capacityCuts = space.capacityCuts - full;
    return this;
  }

  get hasViolationThatCounts(): boolean {
    return (this.violated & (this.options.ample?.among ?? NO_PROPERTIES)) !== NO_PROPERTIES;
  }

  /** Expands one batch. Returns false if a system that is known to be wrong grows without end, since its violation is more useful than that error. */
  private expandSome(state: Int32Array, levelEnd: number): boolean {
    /** Each new reaction needs the substitutes for the clock and for chance. Installing them is slow, so it is done once for the batch. */
    const removeStandIns = wrapClockAndRandom();
    try {
      this.expandBatch(state, levelEnd);
      return true;
    } catch (error) {
      if (error instanceof GrowsWithoutEnd && this.hasViolationThatCounts) return false;
      throw error;
    } finally {
      removeStandIns();
    }
  }

  private makeRoom(successors: number): void {
    if (successors <= this.sources.length) return;
    this.sources = grownIntArray(this.sources, successors);
    [this.places, this.numbers] = [new Int32Array(this.sources.length), new Int32Array(this.sources.length)];
  }

  private readonly parentOfNext = (): Int32Array => {
    const { parent } = this;
    const number = this.parents[this.expanded] as number;
    if (number !== parent.number) this.visited.state(number, parent.vector);
    parent.number = number;
    return parent.vector;
  };

  /** Fills the space with the successors of the next states, and counts the steps that lead to known ones. */
  private collectBatch(state: Int32Array, levelEnd: number): void {
    const { space, visited, known } = this;
    space.successorCount = 0;
    while (space.successorCount + (known?.idle ?? 0) < BATCH && this.expanded < levelEnd) {
      const before = space.successorCount;
      visited.state(this.expanded, state);
      known?.beginAt(state, this.parentOfNext);
      space.expand(state, undefined, known);
      this.makeRoom(space.successorCount);
      for (let each = before; each < space.successorCount; each++) this.sources[each] = this.expanded;
      this.expanded++;
    }
    if (known === undefined) return;
    this.edges += known.idle + known.foundEarlier;
    this.changingEdges += known.foundEarlier;
    known.idle = known.foundEarlier = 0;
  }

  private expandBatch(state: Int32Array, levelEnd: number): void {
    const { space, visited } = this;
    const { width, symmetry, results, steps } = space;
    const isFaultFree = this.options.faultFreeFrom !== undefined;
    const firstState = this.expanded;
    this.collectBatch(state, levelEnd);
    const { successorCount: count, states } = space;
    const { sources, places, numbers } = this;
    let changed = 0;
    for (let each = 0; each < count; each++) {
      if (isFaultFree && (steps[each] as GenericStep).isFault) results[each] = CUT;
      if (results[each] === CUT) this.noteCut(each);
      if (results[each] !== CHANGED || this.isCovered(states, each * width)) continue;
      symmetry?.sort(states, each * width);
      places[changed++] = each;
    }
    symmetry?.checks.testRows();
    let next = visited.size;
    visited.insertAll(states, places, changed, numbers);
    if (visited.size > this.parents.length) this.parents = grownIntArray(this.parents, visited.size);
    for (let each = 0; each < changed; each++) {
      if (numbers[each] !== next) continue;
      this.parents[next] = sources[places[each] as number] as number;
      this.checkClaims(states, (places[each] as number) * width, next++);
    }
    for (let each = 0; each < count && space.violated.length > 0; each++) {
      const violated = space.violated[each] as PropertySet;
      if (violated === NO_PROPERTIES || results[each] === CUT) continue;
      for (const place of indexesIn(violated))
        this.recordViolation(place, { state: sources[each] as number, step: steps[each] as GenericStep });
    }
    if (this.options.keepsEdges === true) this.keepEdges(firstState);
    this.edges += count;
    this.changingEdges += changed;
  }

  private noteCut(successor: number): void {
    this.cuts++;
    for (const claim of this.space.violatedOutside(successor))
      if (!this.violatedBeyondWithin.has(claim))
        this.violatedBeyondWithin.set(claim, this.sources[successor] as number);
  }

  /** Says whether the same state was found with a zone that includes this one. Skipping such a state preserves reachability, but not cycles. */
  private isCovered(states: Int32Array, at: number): boolean {
    const { clocks, zoneIndex: zone, width } = this.space;
    if (clocks === undefined || this.options.keepsEdges === true) return false;
    for (let slot = 0; slot < width; slot++) if (slot !== zone) this.untimed.add(states[at + slot] as number);
    const [number, own] = [this.untimed.number(), states[at + zone] as number];
    const known = this.zones[number] ?? [];
    if (known.some((each) => clocks.covers(each, own))) return true;
    this.zones[number] = [own, ...known.filter((each) => !clocks.covers(own, each))];
    return false;
  }

  private keepEdges(firstState: number): void {
    const { successorCount: count, results, steps } = this.space;
    const { edges, sources, expanded } = this;
    if (edges + count > this.targets.length)
      [this.targets, this.stepOfEdge] = [
        grownIntArray(this.targets, edges + count),
        grownIntArray(this.stepOfEdge, edges + count),
      ];
    if (expanded >= this.firstEdge.length) this.firstEdge = grownIntArray(this.firstEdge, expanded + 1);
    let [each, changed] = [0, 0];
    for (let state = firstState; state < expanded; state++) {
      for (; each < count && sources[each] === state; each++) {
        const result = results[each];
        this.targets[edges + each] =
          result === CHANGED ? (this.numbers[changed++] as number) : result === CUT ? -1 : state;
        this.stepOfEdge[edges + each] = (steps[each] as GenericStep).number;
      }
      this.firstEdge[state + 1] = edges + each;
    }
  }

  private checkClaims(states: Int32Array, at: number, state: number): void {
    const { watched } = this;
    if (watched.length === 0) return;
    const partyStates = this.space.partyStatesOf(states, at);
    for (let index = 0; index < watched.length; index++) {
      const claim = watched[index] as CachedClaim;
      const isInvariant = claim.kind === 'always';
      if (claim.holds.holds(partyStates) === isInvariant) continue;
      if (isInvariant) this.recordViolation(claim.propertyIndex, { state });
      else this.found.set(claim.propertyIndex, { state });
      this.watched = this.watched.filter((each) => each !== claim);
    }
  }

  private recordViolation(place: number, violation: ViolationInSearch): void {
    if (this.found.has(place)) return;
    this.found.set(place, violation);
    this.violated |= 1n << BigInt(place);
  }
}
