/**
 * The loop of all cases that interrupt a call. It watches two usual calls to find their pause points. Then, for each row of `table.ts`
 * and each point, it makes a new order, interrupts its call there, and lets the case take the order to an end. A row is tried only
 * at the kinds of points in its `at`, so a case must select rows for every kind.
 */
import { preciseTime } from '../../io/clock.ts';
import type { Hooks } from '../../kit/sink/hooks.ts';
import { chosenPoints } from '../pause-points/chosen-points.ts';
import { type PausePoints, POINT_KINDS, type PointKind, type Step } from '../pause-points/pause-points.ts';
import { type Call, kitHookOf, type Order } from '../record/history.ts';
import { mayBeLockedOut, TIMEOUT_MS } from '../record/retries.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { type Attempt, type CallHandling, checked, interrupt, type PausePlace } from './interrupt.ts';
import { applicable, canHappenAt, type Interruption } from './table.ts';

/** A call of one hook, with the state in which the call finds its order. */
export interface Situation extends CallHandling {
  readonly hook: keyof Hooks;
  /** Makes a new order, and brings it into that state. */
  ready(): Promise<Order>;
  /** Takes the orders of an attempt to an end, and checks what the attempt has left. */
  conclude(attempt: Attempt): Promise<unknown>;
}

/** The steps that a usual call takes at one kind of pause points. */
interface Found {
  readonly source: PausePoints;
  readonly steps: readonly (Step & PausePlace)[];
}

/** A test runner gives a case five minutes, and one wait for the locks of a dead client may take a minute and a half. */
const MOST_RECOVERY_MS = 150_000;
const SLOW_RECOVERY =
  'some faults and kills in the store, since it keeps the locks of a lost connection for long: shorten their lease for the test, as by transactionLifetimeLimitSeconds in MongoDB';

/** A case with a slow service must still end within the limit of its test, or within its share of the option `timeout`. */
const IN_SERVICE = { mostMs: 150_000, shareOfTimeout: 0.1 } as const;
const SLOW_SERVICE =
  'some races and faults inside your service, for which the time of a case was too short: start a faster build of the service, or give a longer `timeout`';

export class Interrupter {
  private readonly trial: HooksTrial;
  private readonly situation: Situation;
  private found: readonly Found[] = [];

  private constructor(trial: HooksTrial, situation: Situation) {
    this.trial = trial;
    this.situation = situation;
  }

  /** Finds the pause points of these kinds. */
  static async of(
    trial: HooksTrial,
    situation: Situation,
    kinds = POINT_KINDS as readonly PointKind[],
  ): Promise<Interrupter> {
    const interrupter = new Interrupter(trial, situation);
    await interrupter.findPoints(await trial.pausePoints.among(kinds));
    return interrupter;
  }

  /** The same pause points, for rows whose calls are handled in another way. */
  handledAs(handling: CallHandling): Interrupter {
    const interrupter = new Interrupter(this.trial, { ...this.situation, ...handling });
    interrupter.found = this.found;
    return interrupter;
  }

  /** Each row is tried at no more than `most` points, since each attempt uses up an order. Returns the number of attempts. */
  async tryEach(
    rows: readonly Interruption[],
    most: number,
    kinds: readonly PointKind[] = POINT_KINDS,
  ): Promise<number> {
    const { trial, situation } = this;
    const retried = new Map<Interruption, PausePlace[]>();
    let attempts = 0;
    for (const row of applicable(rows, trial, situation.hook)) {
      const places = row.afterRetryOf ? (retried.get(row.afterRetryOf) ?? []) : await this.placesFor(row, most, kinds);
      retried.set(row, []);
      for (const place of places) {
        if (row.rivals === undefined && trial.time.lockedOutMs > MOST_RECOVERY_MS) {
          trial.findings.gaps.add(SLOW_RECOVERY);
          break;
        }
        if (place.source.isInService === true && !trial.time.hasTimeLeft(IN_SERVICE)) {
          trial.findings.gaps.add(SLOW_SERVICE);
          continue;
        }
        const began = preciseTime();
        const attempt = await interrupt(trial, await this.newCall(), place, row, situation);
        if (attempt.pause?.wasRetried?.() === true) retried.get(row)?.push(place);
        if (attempt.pause === undefined) trial.findings.gaps.add(notAlwaysReached(place));
        await situation.conclude(attempt);
        const ms = preciseTime() - began;
        if (ms > TIMEOUT_MS && mayBeLockedOut(trial.driver.history, began)) trial.time.lockedOutMs += ms;
        attempts++;
      }
    }
    return attempts;
  }

  private async newCall(): Promise<Call> {
    return [kitHookOf(this.situation.hook), await this.situation.ready()];
  }

  /** A step counts only if both calls take it. That leaves out the work of a first call, and most of a background job's. */
  private async findPoints(sources: readonly PausePoints[]): Promise<void> {
    const first = await this.usualCall(sources);
    const second = await this.usualCall(sources);
    const usualMs = Math.min(first.ms, second.ms);
    const all = sources.map((source, index): Found => {
      const labelsOfFirst = first.steps[index]?.map(({ label }) => label) ?? [];
      const common =
        second.steps[index]?.filter(({ label }) => label === undefined || labelsOfFirst.includes(label)) ?? [];
      const steps = common.map(({ label, isWrite, continuesWrite }, position) => {
        const nth = common.slice(0, position + 1).filter((each) => each.label === label).length;
        return { isWrite, continuesWrite, source, point: { nth, label, usualMs } };
      });
      return { source, steps };
    });
    this.found = all.filter(({ steps }) => steps.length > 0);
  }

  private async usualCall(
    sources: readonly PausePoints[],
  ): Promise<{ ms: number; steps: readonly (readonly Step[])[] }> {
    const { trial, situation } = this;
    const call = await this.newCall();
    const usual = { ms: 0, steps: [] as readonly (readonly Step[])[] };
    const attempts: Attempt[] = [];
    await checked(trial, situation, [call], async () => {
      const began = preciseTime();
      const open = trial.driver.call(...call);
      const [called, ...steps] = await Promise.all([open, ...sources.map((source) => source.stepsOf(open))]);
      Object.assign(usual, { ms: (called.endedAt ?? began) - began, steps });
      attempts.push({ called, plannedRivals: [], rivals: [], lastWriter: call });
      return [called];
    });
    for (const attempt of attempts) await situation.conclude(attempt);
    return usual;
  }

  private async placesFor(
    row: Interruption,
    most: number,
    kinds: readonly PointKind[],
  ): Promise<readonly PausePlace[]> {
    const { trial, situation } = this;
    const candidates = this.found
      .map(({ source, steps }) => ({ source, steps: steps.filter(({ isWrite }) => isWrite || !row.before) }))
      .filter(({ steps }) => steps.length > 0);
    const best = await trial.pausePoints.bestFor(
      row.kind,
      candidates.map(({ source }) => source.kind),
    );
    const fitting = candidates.filter(
      ({ source }) => best.includes(source.kind) && kinds.includes(source.kind) && canHappenAt(row, source),
    );
    if (row.before === 'the first write') return fitting[0]?.steps.slice(0, 1) ?? [];
    const mostOfEach = Math.ceil(most / fitting.length);
    return fitting.flatMap(({ source, steps }) => {
      if (steps.length > mostOfEach && source.kind !== 'moment') trial.findings.gaps.add(tooManySteps(situation.hook));
      return chosenPoints(steps, mostOfEach).flatMap((number) => steps[number - 1] ?? []);
    });
  }
}

const tooManySteps = (hook: keyof Hooks): string =>
  `what happens at some of the changes that ${hook.toLowerCase()} makes in its books, since a case interrupts only a sample of so many statements, writes or requests`;

function notAlwaysReached({ source, point: { label } }: PausePlace): string {
  return `some races and faults at ${label === undefined ? `a ${source.kind}` : `"${label}"`}, which not every call reaches. Switch off the caches and the jobs that make calls differ`;
}
