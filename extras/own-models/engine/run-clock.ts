/** The clock of a simulated run, its queue, and the draws that make things late. */
import type { Network, Time } from '../../../model/system/model.ts';
import { type Choices, TOTAL_WEIGHT } from '../../../sims/run/choices.ts';
import { EventQueue } from '../../../sims/run/clock/event-queue.ts';
import { Counters } from '../../../sims/run/counters.ts';
import { NETWORK_FAULTS } from './faults.ts';
import type { OpenFaults, OpenScenario } from './scenario.ts';

/** How long a message takes, in ms. */
export const LATENCY = 10;

export class RunClock {
  readonly queue = new EventQueue(LATENCY);
  now = 0;
  /** Steps that parties have taken. */
  taken = 0;
  choices: Choices = { pick: () => 0 };
  private readonly scenario: OpenScenario;
  private readonly time: Time | undefined;
  private counters = new Counters(0);
  /** How far the clock has jumped ahead of the queue. */
  private skipped = 0;
  /** Of the timers of this run. */
  private longest = 0;

  constructor(scenario: OpenScenario, time: Time | undefined) {
    this.time = time;
    this.scenario = scenario;
  }

  reset(choices: Choices, counters: Counters): void {
    this.choices = choices;
    this.counters = counters;
    this.queue.clear();
    this.now = 0;
    this.taken = 0;
    this.skipped = 0;
    this.longest = 0;
  }

  /** Faults end early enough for a correct system to come to its end. */
  get isInFaultWindow(): boolean {
    return !this.scenario.whereEnabled || this.taken * 4 < this.scenario.maximumEvents;
  }

  push(after: number, kind: number, a: number, b: number, cause: number): void {
    this.queue.push(this.now - this.skipped + after, kind, a, b, cause);
  }

  /** The slot of the next entry, or -1. */
  pop(): number {
    const slot = this.queue.pop();
    if (slot >= 0) this.now = this.queue.time + this.skipped;
    return slot;
  }

  /** Faults sit at the top of a menu, so that lowering a choice is benign. */
  strikes(site: number, fault: keyof OpenFaults): boolean {
    const weight = this.scenario.faults[fault];
    const isDrawn =
      weight > 0 && this.isInFaultWindow && this.choices.pick(site, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weight;
    if (isDrawn && fault !== 'mishap') this.counters.strike(NETWORK_FAULTS.indexOf(fault));
    return isDrawn;
  }

  /**
   * Whether everything else is so slow that a timer or event comes first, however long it waits. It is then queued
   * without its wait, and the clock jumps when it comes, so nothing happens before its time.
   */
  overtakes(site: number, wait: number): boolean {
    this.longest = Math.max(this.longest, wait);
    return this.scenario.whereEnabled === true && this.time === undefined && this.strikes(site, 'delay');
  }

  waitUntil(due: number): void {
    this.skipped += Math.max(0, due - this.now);
    this.now = Math.max(due, this.now);
  }

  late(site: number): number {
    const { delays } = this.scenario;
    return this.strikes(site, 'delay') ? (delays[this.choices.pick(site, delays.length)] as number) : 0;
  }

  /** How long a message takes; `usual` says so without `time`. */
  latency(site: number, usual: () => number): number {
    return this.time === undefined ? usual() : this.between(site, 0, this.time.latency);
  }

  /** How long each copy of a message takes. A message that is lost has none. */
  transits(site: number, { loses, repeats, order }: Network): readonly number[] {
    if (loses && this.strikes(site, 'loss')) return [];
    const transitOf = (copy: number): number => this.latency(site, () => LATENCY * copy + this.late(site));
    const transits = [transitOf(1)];
    const areCopiesUnbounded = this.time !== undefined && order === 'none';
    while (repeats && (transits.length === 1 || this.scenario.whereEnabled) && this.strikes(site, 'duplication'))
      transits.push(areCopiesUnbounded ? this.whenever(site) : transitOf(transits.length + 1));
    return transits;
  }

  /** How long a timer takes. */
  length(site: number, ms: number): number {
    const off = Math.floor((ms * Math.round((this.time?.drift ?? 0) * 1e6)) / 1e6);
    return off === 0 ? ms : this.between(site, ms - off, ms + off);
  }

  /** Under `time`, for what may come at any moment: a wait on the scale of the latency or of the timers. */
  whenever(site: number): number {
    const unit = this.choices.pick(site, 2) === 0 ? (this.time?.latency ?? 0) : this.longest;
    return this.between(site, 0, Math.max(2, unit * (1 + this.choices.pick(site, 2))));
  }

  /** Most failures lie at one of the ends. */
  private between(site: number, least: number, most: number): number {
    const sixteenths = [8, 0, 16][this.choices.pick(site, 4)] ?? this.choices.pick(site, 17);
    return least + Math.round(((most - least) * sixteenths) / 16);
  }

  /** How long a crash or a partition lasts: one of the delays or, as often, longer than several timers. */
  outage(site: number): number {
    const { delays } = this.scenario;
    const drawn = this.choices.pick(site, delays.length * 2);
    return delays[drawn] ?? (drawn - delays.length + 1) * Math.max(this.longest, ...delays);
  }
}
