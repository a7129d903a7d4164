/**
 * Adds real time to the search, as in timed automata, for models with the option `time`. A state has one clock for each running timer, each message
 * that can arrive, and each open deadline. A *zone* (`zone.ts`) bounds their values. The clocks with their zone are a *timing*, which `Space` keeps
 * as one interned number in the state. Equal clocks are listed oldest first, and the oldest ends first.
 *
 * A step's `what` is the number of its timer or message, or for `late` the index of its claim. A claim's `within` is its deadline in ms, and `from`
 * its first condition.
 */
import { SystemRefused, type Time } from '../../../model/system/model.ts';
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import type { CachedClaim, PartyStates } from '../conditions.ts';
import type { Inboxes } from '../inboxes.ts';
import { type Nodes, UP } from '../nodes.ts';
import type { GenericStep } from '../steps.ts';
import { type ModelTables, Numbered, type ReactionRow } from '../tables.ts';
import { type ClockId, clockOf, kindOf, NO_CLOCK, subjectOf } from './clock.ts';
import { earliestTimes, type MinimumGap } from './earliest-times.ts';
import { constrained, delayed, includes, upperBoundOf, type Zone } from './zone.ts';

interface Timing {
  readonly clocks: readonly ClockId[];
  /** The clocks of the deadlines that were missed. They do not run again. */
  readonly missed: readonly ClockId[];
  /** One interned number for both lists, so that timings can be compared quickly. */
  readonly shape: number;
  /** The values that the clocks can have. Its variable 0 is the constant zero, and the clocks follow. */
  readonly zone: Zone;
}

/** The values at which a clock may end. */
interface Range {
  readonly least: number;
  readonly most: number;
}

/** A step of a walk, with the timings before and after it. */
export interface ClockedStep {
  readonly step: GenericStep;
  readonly row: ReactionRow | undefined;
  readonly before: number;
  readonly after: number;
}

/** Marks a clock that starts with a step, and so has no index before it. */
const NEW = -1;
/** In a key of the cache, this value in the third position marks an answer of `allows`. */
const IS_ALLOWED = -1;

export class Clocks {
  /** The indexes of the claims that have a deadline. */
  readonly deadlines: readonly number[];
  /** The property indexes of the claims with a deadline whose first condition has held in some state. */
  readonly triggeredDeadlines = new Set<number>();
  private readonly tables: ModelTables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly claims: readonly CachedClaim[];
  private readonly time: Time;
  /** The number of time units in a millisecond. It is chosen so that every bound is an integer, even with drift. */
  private readonly scale: number;
  private readonly timings = new Numbered<Timing>();
  private readonly lists = new IntLists();
  private readonly cache = new IntMap();

  constructor(tables: ModelTables, nodes: Nodes, inboxes: Inboxes, claims: readonly CachedClaim[], time: Time) {
    this.tables = tables;
    this.nodes = nodes;
    this.inboxes = inboxes;
    this.claims = claims;
    this.time = time;
    this.deadlines = claims.flatMap(({ within }, index) => (within === undefined ? [] : [index]));
    const makesDriftWhole = (scale: number): boolean => Math.round(time.drift * 1e6) % (1e6 / scale) === 0;
    this.scale = [1, 1e1, 1e2, 1e3, 1e4, 1e5].find(makesDriftWhole) ?? 1e6;
    this.timings.number('', () => ({ clocks: [], missed: [], shape: -1, zone: [0] }));
  }

  /** An estimate of the memory in use. */
  get bytes(): number {
    const { all } = this.timings;
    return all.length * (300 + 14 * (all.at(-1)?.zone.length ?? 0));
  }

  /** Says whether the timer or deadline of this step can come due. Every other step is always allowed. */
  allows(timing: number, step: GenericStep): boolean {
    const clock = endedBy(step);
    if (clock === NO_CLOCK || kindOf(clock) === 'message') return true;
    const known = this.cache.get(timing, clock, IS_ALLOWED);
    if (known !== ABSENT) return known === 1;
    const canComeDue = kindOf(clock) === 'timer' || this.canBeMissed(timing, clock);
    const isAllowed = canComeDue && this.zoneAtEndOf(timing, clock) !== undefined;
    this.cache.set(timing, clock, IS_ALLOWED, Number(isAllowed));
    return isAllowed;
  }

  /** Returns the timing after a step that has led to the state at `states[at]`. Without a step, it returns the timing of the start. */
  after(
    timing: number,
    step: GenericStep | undefined,
    row: ReactionRow | undefined,
    states: Int32Array,
    at: number,
    partyStates: PartyStates,
  ): number {
    const before = this.timings.at(timing);
    const ended = step === undefined ? NO_CLOCK : endedBy(step);
    const missed = step?.kind === 'late' ? [...before.missed, ended].sort() : before.missed;
    const clocks = this.timersAndMessages(states, at);
    for (const index of this.deadlines) {
      const { from, holds, propertyIndex: place } = this.claims[index] as CachedClaim;
      const deadline = clockOf('deadline', index);
      if (missed.includes(deadline)) continue;
      const hasArisen = before.clocks.includes(deadline) || from?.holds(partyStates);
      if (!hasArisen) continue;
      this.triggeredDeadlines.add(place);
      if (!holds.holds(partyStates)) clocks.push(deadline);
    }
    const shape = this.lists.addAll(clocks).addAll(missed).number();
    const restarted = row?.restartedTimers ?? [];
    const change = this.lists.add(ended).addAll(restarted).number();
    const known = this.cache.get(timing, shape, change);
    if (known !== ABSENT) return known;
    const carried = placesBefore(before.clocks, clocks, ended, row).map((place, index) => {
      const clock = clocks[index] as ClockId;
      return { was: place + 1, limit: this.rangeOf(clock).most, hasNoLeast: kindOf(clock) === 'message' };
    });
    const zone = delayed(this.zoneAtEndOf(timing, ended) as Zone, carried);
    const next = this.timings.number(`${shape} ${zone}`, () => ({ clocks, missed, shape, zone }));
    return this.cache.set(timing, shape, change, next);
  }

  /** Says whether all that can happen from the timing `inner` can happen from `outer`. */
  covers(outer: number, inner: number): boolean {
    const [a, b] = [this.timings.at(outer), this.timings.at(inner)];
    return a === b || (a.shape === b.shape && includes(a.zone, b.zone));
  }

  /** Whether the deadline of the claim with this index is open. */
  isOpen(timing: number, claim: number): boolean {
    return this.timings.at(timing).clocks.includes(clockOf('deadline', claim));
  }

  /** Whether something is due at once, so that no time can pass. */
  isDueAtOnce(timing: number): boolean {
    return this.timings.at(timing).clocks.some((clock) => this.rangeOf(clock).most === 0);
  }

  /** Says whether a timer can fire this often within one latency. If not, a full queue of its messages is only the backlog of a fault. */
  firesWithinOneLatency(timer: number, times: number): boolean {
    return this.rangeOf(clockOf('timer', timer)).least * times <= this.time.latency * this.scale;
  }

  /** Says whether a message of the same queue is on its way, and not just waiting for its receiver. */
  isTravelling(timing: number, message: number): boolean {
    const { messages, model } = this.tables;
    const { from, to } = messages.at(message);
    const isAlike = (other: number): boolean =>
      model.network.order === 'fifo'
        ? messages.at(other).from === from && messages.at(other).to === to
        : other === message;
    return this.timings.at(timing).clocks.some((clock) => kindOf(clock) === 'message' && isAlike(subjectOf(clock)));
  }

  /** Returns the earliest ms at which each step of a schedule can be taken. If the last step misses a deadline, its time lies just past that deadline. */
  timesOf(steps: readonly ClockedStep[]): readonly number[] {
    /** In these constraints the start is step 0, so the given steps count from 1. */
    const gaps: MinimumGap[] = [];
    let startedAt: readonly number[] = [];
    for (const [previous, { step, row, before, after }] of steps.entries()) {
      const now = previous + 1;
      const ended = endedBy(step);
      const { clocks } = this.timings.at(before);
      const starts = clocks.map((_, place) => startedAt[place] ?? 0);
      gaps.push({ later: now, earlier: previous, gap: 0 });
      /** No clock runs past its upper bound, and the one that ends has reached its lower bound. */
      for (const [place, clock] of clocks.entries())
        gaps.push({ later: starts[place] as number, earlier: now, gap: -this.rangeOf(clock).most });
      if (clocks.includes(ended)) {
        const beyond = step.kind === 'late' && now === steps.length ? 1 : 0;
        const start = starts[clocks.indexOf(ended)] as number;
        gaps.push({ later: now, earlier: start, gap: this.rangeOf(ended).least + beyond });
      }
      startedAt = placesBefore(clocks, this.timings.at(after).clocks, ended, row).map((place) => starts[place] ?? now);
    }
    return [...earliestTimes(steps.length + 1, gaps).subarray(1)].map((time) => time / this.scale);
  }

  private canBeMissed(timing: number, deadline: ClockId): boolean {
    const { clocks, zone } = this.timings.at(timing);
    return clocks.includes(deadline) && upperBoundOf(zone, 1 + clocks.indexOf(deadline)) > this.rangeOf(deadline).least;
  }

  /** Returns the part of a zone in which a step can end this clock. No step comes after a deadline without the step that misses it. */
  private zoneAtEndOf(timing: number, ended: ClockId): Zone | undefined {
    const { clocks, zone: whole } = this.timings.at(timing);
    let zone = clocks.includes(ended)
      ? constrained(whole, 0, 1 + clocks.indexOf(ended), -this.rangeOf(ended).least)
      : whole;
    for (const [place, clock] of clocks.entries())
      if (kindOf(clock) === 'deadline') zone &&= constrained(zone, 1 + place, 0, this.rangeOf(clock).least);
    return zone;
  }

  /** Returns the clocks of the running timers, and of the messages that can arrive. On a FIFO link, the first message decides that for all. */
  private timersAndMessages(states: Int32Array, at: number): ClockId[] {
    const { nodes, tables } = this;
    const clocks: ClockId[] = [];
    for (let party = 0; party < tables.parties.length; party++) {
      const { state, status, side, timers } = nodes.at(party, states[at + party] as number);
      const inbox = this.inboxes.at(party, states[at + tables.parties.length + party] as number);
      for (const timer of timers) clocks.push(clockOf('timer', timer));
      let lastSender = -1;
      let canArrive = false;
      for (const message of status === UP ? inbox.messages : []) {
        const { from, event } = tables.messages.at(message);
        if (from !== lastSender || tables.model.network.order !== 'fifo')
          canArrive = nodes.at(from, states[at + from] as number).side === side && !tables.defers(party, state, event);
        lastSender = from;
        if (canArrive) clocks.push(clockOf('message', message));
      }
    }
    return clocks;
  }

  private rangeOf(clock: ClockId): Range {
    const { scale, time } = this;
    switch (kindOf(clock)) {
      case 'message':
        return { least: 0, most: this.exact(time.latency) * scale };
      case 'deadline':
        return { least: this.exact(this.claims[subjectOf(clock)]?.within as number) * scale, most: Infinity };
      case 'timer': {
        const ms = this.exact(this.tables.timers.at(subjectOf(clock)).ms);
        const drift = Math.round(time.drift * scale);
        return { least: ms * (scale - drift), most: ms * (scale + drift) };
      }
    }
  }

  /** A zone adds a few bounds up, and the sum must still be an exact integer. */
  private exact(ms: number): number {
    if (Number.isSafeInteger(ms * this.scale * 8)) return ms;
    throw new SystemRefused(`${ms} ms are too long to be exact under this drift: give it fewer digits`);
  }
}

function endedBy({ kind, what, interruptedStep: base }: GenericStep): ClockId {
  if (base !== undefined) return endedBy(base);
  if (kind === 'deliver' || kind === 'lose') return clockOf('message', what);
  if (kind === 'timer') return clockOf('timer', what);
  return kind === 'late' ? clockOf('deadline', what) : NO_CLOCK;
}

/** Returns, for each clock after a step, its index before the step, or `NEW`. */
function placesBefore(
  before: readonly ClockId[],
  after: readonly ClockId[],
  ended: ClockId,
  row: ReactionRow | undefined,
): readonly number[] {
  const endedPlace = before.indexOf(ended);
  const isRestarted = (clock: ClockId): boolean =>
    kindOf(clock) === 'timer' && !!row?.restartedTimers.includes(subjectOf(clock));
  const unclaimed = before.map((clock, place) => (place === endedPlace || isRestarted(clock) ? NO_CLOCK : clock));
  return after.map((clock) => {
    const place = unclaimed.indexOf(clock);
    if (place < 0) return NEW;
    unclaimed[place] = NO_CLOCK;
    return place;
  });
}
