/**
 * The clocks of a state under `time`: one for each running timer, each message that can arrive, and each open deadline.
 * They and their zone are one number of the state. Equal clocks stand oldest first, and the oldest ends first.
 */
import { SystemRefused, type Time } from '../../../model/system/model.ts';
import { ABSENT, IntLists, IntMap } from '../../../properties/int-tables.ts';
import type { CachedClaim, Standings } from '../conditions.ts';
import type { Inboxes } from '../inboxes.ts';
import { type Nodes, UP } from '../nodes.ts';
import type { Step } from '../steps.ts';
import { Numbered, type Row, type Tables } from '../tables.ts';
import { constrained, delayed, includes, mostOf, type Zone } from './zone.ts';

/** A clock is 3 times the number of what it times, plus one of these. */
const [TIMER, MESSAGE, DEADLINE] = [0, 1, 2];

interface Clocked {
  readonly clocks: readonly number[];
  /** The clocks of the deadlines that were missed. They do not run again. */
  readonly missed: readonly number[];
  /** One number for both lists. */
  readonly kind: number;
  readonly zone: Zone;
}

/** A step of a walk: the numbers before and after it. */
export interface ClockedStep {
  readonly step: Step;
  readonly row: Row | undefined;
  readonly before: number;
  readonly after: number;
}

export class Clocks {
  /** The places among the claims of those with a deadline. */
  readonly deadlines: readonly number[];
  /** The places among the properties of the deadlines whose first condition has held. */
  readonly arisen = new Set<number>();
  private readonly tables: Tables;
  private readonly nodes: Nodes;
  private readonly inboxes: Inboxes;
  private readonly claims: readonly CachedClaim[];
  private readonly time: Time;
  /** Units in a millisecond, so that every bound is whole. */
  private readonly scale: number;
  private readonly all = new Numbered<Clocked>();
  private readonly lists = new IntLists();
  private readonly successors = new IntMap();

  constructor(tables: Tables, nodes: Nodes, inboxes: Inboxes, claims: readonly CachedClaim[], time: Time) {
    this.tables = tables;
    this.nodes = nodes;
    this.inboxes = inboxes;
    this.claims = claims;
    this.time = time;
    this.deadlines = claims.flatMap(({ within }, index) => (within === undefined ? [] : [index]));
    this.scale =
      [1, 1e1, 1e2, 1e3, 1e4, 1e5].find((scale) => Math.round(time.drift * 1e6) % (1e6 / scale) === 0) ?? 1e6;
    this.all.number('', () => ({ clocks: [], missed: [], kind: -1, zone: [0] }));
  }

  /** Roughly. */
  get bytes(): number {
    return this.all.all.length * (300 + 14 * (this.all.all.at(-1)?.zone.length ?? 0));
  }

  /** Whether the time for this step can come. */
  allows(number: number, step: Step): boolean {
    const clock = endedBy(step);
    if (clock === -1 || clock % 3 === MESSAGE) return true;
    const known = this.successors.get(number, clock, -1);
    if (known !== ABSENT) return known === 1;
    const { clocks, zone } = this.all.at(number);
    const isInTime =
      clock % 3 === DEADLINE &&
      !(clocks.includes(clock) && mostOf(zone, 1 + clocks.indexOf(clock)) > this.rangeOf(clock)[0]);
    return this.successors.set(number, clock, -1, Number(!isInTime && this.moment(number, clock) !== undefined)) === 1;
  }

  /** The number after a step that has led to the nodes from `states[at]` on. No step: the start. */
  after(
    number: number,
    step: Step | undefined,
    row: Row | undefined,
    states: Int32Array,
    at: number,
    standings: Standings,
  ): number {
    const before = this.all.at(number);
    const ended = step === undefined ? -1 : endedBy(step);
    const missed = step?.kind === 'late' ? [...before.missed, ended].sort() : before.missed;
    const clocks = this.running(states, at);
    for (const index of this.deadlines) {
      const { from, holds, place } = this.claims[index] as CachedClaim;
      const clock = 3 * index + DEADLINE;
      if (missed.includes(clock) || !(before.clocks.includes(clock) || from?.holds(standings))) continue;
      this.arisen.add(place);
      if (!holds.holds(standings)) clocks.push(clock);
    }
    const kind = this.lists.addAll(clocks).addAll(missed).number();
    const change = this.lists
      .add(ended)
      .addAll(row?.restarts ?? [])
      .number();
    const known = this.successors.get(number, kind, change);
    if (known !== ABSENT) return known;
    const carried = carriedOver(before.clocks, clocks, ended, row).map((was, index) => {
      const clock = clocks[index] as number;
      return { was: was + 1, limit: this.rangeOf(clock)[1], hasNoLeast: clock % 3 === MESSAGE };
    });
    const zone = delayed(this.moment(number, ended) as Zone, carried);
    return this.successors.set(
      number,
      kind,
      change,
      this.all.number(`${kind} ${zone}`, () => ({ clocks, missed, kind, zone })),
    );
  }

  /** Whether all that can happen from the second can happen from the first. */
  covers(outer: number, inner: number): boolean {
    const [a, b] = [this.all.at(outer), this.all.at(inner)];
    return a === b || (a.kind === b.kind && includes(a.zone, b.zone));
  }

  /** Whether the deadline of the claim with this index is open. */
  isOpen(number: number, claim: number): boolean {
    return this.all.at(number).clocks.includes(3 * claim + DEADLINE);
  }

  /** Whether something is due at once, so that no time can pass. */
  isInstant(number: number): boolean {
    return this.all.at(number).clocks.some((clock) => this.rangeOf(clock)[1] === 0);
  }

  /** Whether a timer can fire so often within one latency. If not, a crowd of its messages is only the backlog of a fault. */
  outruns(timer: number, times: number): boolean {
    return this.rangeOf(3 * timer + TIMER)[0] * times <= this.time.latency * this.scale;
  }

  /** Whether a message like this one is on its way, and not just waiting. */
  isTravelling(number: number, message: number): boolean {
    const { messages, model } = this.tables;
    const { from, to } = messages.at(message);
    const isAlike = (other: number): boolean =>
      model.network.order === 'fifo'
        ? messages.at(other).from === from && messages.at(other).to === to
        : other === message;
    return this.all.at(number).clocks.some((clock) => clock % 3 === MESSAGE && isAlike((clock - MESSAGE) / 3));
  }

  /** The earliest ms at which these steps from the start can be taken. A deadline that the last one misses has passed. */
  timesOf(steps: readonly ClockedStep[]): readonly number[] {
    /** Step `later` is at least `gap` after step `earlier`; the start is step 0. */
    const gaps: (readonly [later: number, earlier: number, gap: number])[] = [];
    let since: readonly number[] = [];
    for (const [index, { step, row, before, after }] of steps.entries()) {
      const [now, ended, { clocks }] = [index + 1, endedBy(step), this.all.at(before)];
      const begun = clocks.map((_, place) => since[place] ?? 0);
      gaps.push(
        [now, index, 0],
        ...clocks.map((clock, place) => [begun[place] as number, now, -this.rangeOf(clock)[1]] as const),
      );
      const beyond = Number(step.kind === 'late' && now === steps.length);
      if (clocks.includes(ended))
        gaps.push([now, begun[clocks.indexOf(ended)] as number, this.rangeOf(ended)[0] + beyond]);
      since = carriedOver(clocks, this.all.at(after).clocks, ended, row).map((was) => begun[was] ?? now);
    }
    const times = new Float64Array(steps.length + 1);
    for (let [isMoved, rounds] = [true, 0]; isMoved; ) {
      isMoved = false;
      for (const [later, earlier, gap] of gaps) {
        if ((times[later] as number) >= (times[earlier] as number) + gap) continue;
        times[later] = (times[earlier] as number) + gap;
        isMoved = true;
      }
      if (++rounds > times.length + 1 || times[0] !== 0)
        throw new RangeError('no times fit the schedule that was found');
    }
    return [...times.subarray(1)].map((time) => time / this.scale);
  }

  /** The part of a zone in which a step can end this clock. No step comes after a deadline without the step that misses it. */
  private moment(number: number, ended: number): Zone | undefined {
    const { clocks, zone: whole } = this.all.at(number);
    let zone = clocks.includes(ended)
      ? constrained(whole, 0, 1 + clocks.indexOf(ended), -this.rangeOf(ended)[0])
      : whole;
    for (const [index, clock] of clocks.entries())
      if (clock % 3 === DEADLINE) zone &&= constrained(zone, 1 + index, 0, this.rangeOf(clock)[0]);
    return zone;
  }

  private running(states: Int32Array, at: number): number[] {
    const { nodes, tables } = this;
    const clocks: number[] = [];
    for (let party = 0; party < tables.parties.length; party++) {
      const { state, status, side, timers } = nodes.at(party, states[at + party] as number);
      const inbox = this.inboxes.at(party, states[at + tables.parties.length + party] as number);
      for (const timer of timers) clocks.push(3 * timer + TIMER);
      let [link, canArrive] = [-1, false];
      for (const message of status === UP ? inbox.messages : []) {
        const { from, event } = tables.messages.at(message);
        if (from !== link || tables.model.network.order !== 'fifo')
          canArrive = nodes.at(from, states[at + from] as number).side === side && !tables.defers(party, state, event);
        link = from;
        if (canArrive) clocks.push(3 * message + MESSAGE);
      }
    }
    return clocks;
  }

  /** From when to when a clock may end. */
  private rangeOf(clock: number): readonly [least: number, most: number] {
    const { scale, time } = this;
    const what = Math.floor(clock / 3);
    const ms =
      clock % 3 === TIMER
        ? this.tables.timers.at(what).ms
        : clock % 3 === MESSAGE
          ? time.latency
          : (this.claims[what]?.within as number);
    if (!Number.isSafeInteger(ms * scale * 8))
      throw new SystemRefused(`${ms} ms are too long to be exact under this drift: give it fewer digits`);
    if (clock % 3 !== TIMER) return clock % 3 === MESSAGE ? [0, ms * scale] : [ms * scale, Infinity];
    const drift = Math.round(time.drift * scale);
    return [ms * (scale - drift), ms * (scale + drift)];
  }
}

/** The clock that a step ends, or -1. */
function endedBy({ kind, what, base }: Step): number {
  if (base !== undefined) return endedBy(base);
  if (kind === 'deliver' || kind === 'lose') return 3 * what + MESSAGE;
  return kind === 'timer' ? 3 * what + TIMER : kind === 'late' ? 3 * what + DEADLINE : -1;
}

/** For each clock after a step its place before it, or -1 if it starts with the step. */
function carriedOver(
  before: readonly number[],
  after: readonly number[],
  ended: number,
  row: Row | undefined,
): readonly number[] {
  const gone = before.indexOf(ended);
  const left = before.map((clock, place) =>
    place === gone || row?.restarts.includes((clock - TIMER) / 3) ? -1 : clock,
  );
  return after.map((clock) => {
    const place = left.indexOf(clock);
    if (place >= 0) left[place] = -1;
    return place;
  });
}
