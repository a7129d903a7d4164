/**
 * Holds the virtual clock and the event queue of one simulated run, and draws its delays, losses and duplicates. `simulator.ts` owns it. Each draw is
 * made at a *choice point*, which has its own recorded list of choices. Saved runs replay those lists, so do not add, remove or reorder a call of
 * `pick`. `time` is the model's option that bounds latency and drift. A scenario lacks `whereEnabled` only if an old release has stored it.
 *
 * With `whereEnabled`, a model's faults happen when they are enabled, and not at times that are drawn in advance. The weight `mishap` is that of
 * those faults. A weight is a chance out of `TOTAL_WEIGHT`.
 */
import type { ModelNetwork, Time } from '../../model/system/model.ts';
import { type Choices, TOTAL_WEIGHT } from '../run/choices.ts';
import { EventQueue } from '../run/clock/event-queue.ts';
import { Counters } from '../run/counters.ts';
import { NETWORK_FAULTS } from './faults.ts';
import type { GenericFaults, GenericScenario } from './scenario.ts';

/** How long a message takes, in ms. */
const LATENCY = 10;

export class RunClock {
  readonly queue = new EventQueue(LATENCY);
  readonly usualLatency: number = LATENCY;
  now = 0;
  /** The number of steps that parties have taken. */
  stepsTaken = 0;
  choices: Choices = { pick: () => 0 };
  private readonly scenario: GenericScenario;
  private readonly time: Time | undefined;
  private counters = new Counters(0);
  /** How far the clock has jumped ahead of the queue's time, in ms. */
  private skipped = 0;
  /** The longest wait that `drawsClockJump` has seen in this run, in ms. */
  longest = 0;

  constructor(scenario: GenericScenario, time: Time | undefined) {
    this.time = time;
    this.scenario = scenario;
  }

  reset(choices: Choices, counters: Counters): void {
    this.choices = choices;
    this.counters = counters;
    this.queue.clear();
    this.now = 0;
    this.stepsTaken = 0;
    this.skipped = 0;
    this.longest = 0;
  }

  /** Faults happen only in the first quarter of a run's steps, so that a correct system can reach its end. */
  get isInFaultWindow(): boolean {
    return !this.scenario.whereEnabled || this.stepsTaken * 4 < this.scenario.maximumEvents;
  }

  /** Queues an entry `after` ms from now. `kind`, `a` and `b` are the caller's, and `cause` is the index of the trace line that has caused the entry. */
  push(after: number, kind: number, a: number, b: number, cause: number): void {
    this.queue.push(this.now - this.skipped + after, kind, a, b, cause);
  }

  /** Advances the clock to the next entry, and returns its slot in the queue, or -1 if the queue is empty. */
  pop(): number {
    const slot = this.queue.pop();
    if (slot >= 0) this.now = this.queue.time + this.skipped;
    return slot;
  }

  /** Draws whether a fault happens. The highest choices mean a fault, so that shrinking, which lowers choices, removes faults. */
  drawsFault(choicePoint: number, fault: keyof GenericFaults): boolean {
    const weight = this.scenario.faults[fault];
    const isDrawn =
      weight > 0 && this.isInFaultWindow && this.choices.pick(choicePoint, TOTAL_WEIGHT) >= TOTAL_WEIGHT - weight;
    if (isDrawn && fault !== 'mishap') this.counters.countInjection(NETWORK_FAULTS.indexOf(fault));
    return isDrawn;
  }

  /**
   * Draws whether everything else is so slow that a timer or event comes first, however long it waits. The caller then queues it without its wait,
   * and `waitUntil` jumps the clock when it comes, so nothing happens before its time.
   */
  drawsClockJump(choicePoint: number, wait: number): boolean {
    this.longest = Math.max(this.longest, wait);
    return this.scenario.whereEnabled === true && this.time === undefined && this.drawsFault(choicePoint, 'delay');
  }

  waitUntil(due: number): void {
    this.skipped += Math.max(0, due - this.now);
    this.now = Math.max(due, this.now);
  }

  /** Draws an extra delay in ms, which is usually 0. */
  drawExtraDelay(choicePoint: number): number {
    const { delays } = this.scenario;
    return this.drawsFault(choicePoint, 'delay')
      ? (delays[this.choices.pick(choicePoint, delays.length)] as number)
      : 0;
  }

  /** Returns how long a message takes. Without `time`, `usual` decides that. */
  latency(choicePoint: number, usual: () => number): number {
    return this.time === undefined ? usual() : this.between(choicePoint, 0, this.time.latency);
  }

  /** Returns how long each copy of a message takes. The list is empty if the message is lost. */
  drawTransitTimes(choicePoint: number, { loses, repeats, order }: ModelNetwork): readonly number[] {
    if (loses && this.drawsFault(choicePoint, 'loss')) return [];
    const transitOf = (copy: number): number =>
      this.latency(choicePoint, () => this.usualLatency * copy + this.drawExtraDelay(choicePoint));
    const transits = [transitOf(1)];
    const areCopiesUnbounded = this.time !== undefined && order === 'none';
    while (
      repeats &&
      (transits.length === 1 || this.scenario.whereEnabled) &&
      this.drawsFault(choicePoint, 'duplication')
    )
      transits.push(areCopiesUnbounded ? this.drawArbitraryWait(choicePoint) : transitOf(transits.length + 1));
    return transits;
  }

  /** Returns how long a timer of `ms` really takes, given the drift of clocks. */
  drawTimerLength(choicePoint: number, ms: number): number {
    const off = Math.floor((ms * Math.round((this.time?.drift ?? 0) * 1e6)) / 1e6);
    return off === 0 ? ms : this.between(choicePoint, ms - off, ms + off);
  }

  /** Under `time`, draws a wait for what may come at any moment, on the scale of the latency or of the timers. */
  drawArbitraryWait(choicePoint: number): number {
    const unit = this.choices.pick(choicePoint, 2) === 0 ? (this.time?.latency ?? 0) : this.longest;
    return this.between(choicePoint, 0, Math.max(2, unit * (1 + this.choices.pick(choicePoint, 2))));
  }

  /** Draws the middle, the least, the most, or any sixteenth between them, since most failures lie at one of the ends. */
  private between(choicePoint: number, least: number, most: number): number {
    const sixteenths = [8, 0, 16][this.choices.pick(choicePoint, 4)] ?? this.choices.pick(choicePoint, 17);
    return least + Math.round(((most - least) * sixteenths) / 16);
  }

  /** Draws how long a crash or a partition lasts: one of the scenario's delays or, as often, a multiple of the longest timer or delay. */
  drawOutageLength(choicePoint: number): number {
    const { delays } = this.scenario;
    const drawn = this.choices.pick(choicePoint, delays.length * 2);
    return delays[drawn] ?? (drawn - delays.length + 1) * Math.max(this.longest, ...delays);
  }
}
