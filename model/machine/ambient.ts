/**
 * Detects whether a user's guard, action or condition depends on the clock or on `Math.random()`, which are here called the *sources*. The
 * engines compute a step once and then look it up, so its result must not depend on either.
 *
 * `watchingClockAndRandom` runs a computation, and reports which sources it has read. A read may be harmless, as when a step
 * logs the time. So `clockOrRandomProblem` repeats the computation with many false readings, and looks for a different
 * result. Both replace globals such as `Date` while they run, so the computation must be synchronous.
 */

export type ClockOrRandom = 'the clock' | 'Math.random()';

export interface Watched<Value> {
  readonly value: Value;
  readonly read: readonly ClockOrRandom[];
}

/** Turns the true reading of a source into the value that the computation gets. */
type Distortion = (source: ClockOrRandom, reading: number) => number;

/** The clock is shifted by each of these ms. They go from 1 ms to 30 years, each a quarter longer than the last. */
const CLOCK_SHIFTS: number[] = [];
for (let span = 1; span < 1e12; span = Math.ceil(span * 1.25)) CLOCK_SHIFTS.push(span);

const HOUR = 3_600_000;
const HOURS_IN_A_WEEK = 7 * 24;
/** About 63 years in ms, which is beyond the longest of the `CLOCK_SHIFTS`. */
const FAR_FUTURE = 2e12 + 1;
const ALMOST_ONE = 1 - Number.EPSILON;
/** So many evenly spread values between 0 and 1 are tried as the result of `Math.random()`. */
const RANDOM_VALUES_TRIED = 256;

const shifted =
  (ms: number): Distortion =>
  (source, reading) =>
    source === 'the clock' ? reading + ms : reading;

const fixed =
  (only: ClockOrRandom, value: number): Distortion =>
  (source, reading) =>
    source === only ? value : reading;

/** The false readings to try for each source. The extremes come first, since a quick test tries only those. */
const DISTORTIONS: Readonly<Record<ClockOrRandom, readonly Distortion[]>> = {
  'the clock': [
    fixed('the clock', 0),
    shifted(FAR_FUTURE),
    ...CLOCK_SHIFTS.flatMap((span) => [shifted(span), shifted(-span)]),
    ...Array.from({ length: HOURS_IN_A_WEEK }, (_, hours) => shifted(hours * HOUR)),
  ],
  'Math.random()': [
    0,
    ALMOST_ONE,
    ...Array.from({ length: RANDOM_VALUES_TRIED }, (_, index) => (index + 0.5) / RANDOM_VALUES_TRIED),
  ].map((value) => fixed('Math.random()', value)),
};
/** The number of extremes at the beginning of each of those lists. */
const EXTREME_COUNT = 2;

/** The results of `dateThatCallsNow`, so that no constructor is wrapped twice. */
const wrappedDates = new WeakMap<DateConstructor, DateConstructor>();

/** `new Date()` and `Date()` read the clock without calling `Date.now`. This version of `Date` does call it. */
function dateThatCallsNow(real: DateConstructor): DateConstructor {
  const known = wrappedDates.get(real);
  if (known !== undefined) return known;
  const asking = new Proxy(real, {
    construct: (target, given, newTarget) =>
      Reflect.construct(target, given.length > 0 ? given : [target.now()], newTarget),
    apply: (target) => new target(target.now()).toString(),
  });
  wrappedDates.set(real, asking).set(asking, asking);
  return asking;
}

/** The distortion of the computation that is being watched or tried. It is undefined outside such a computation. */
let activeDistortion: Distortion | undefined;

/** Whether an engine is computing a step, or testing a condition. */
export const isComputingStep = (): boolean => activeDistortion !== undefined;

/** Wraps the real function of a source, so that its result goes through the active distortion if there is one. */
const standIn =
  (source: ClockOrRandom, real: () => number): (() => number) =>
  () =>
    activeDistortion === undefined ? real() : activeDistortion(source, real());

/** The replacements of `Date.now` and `Math.random` while they are installed, so that they are not wrapped twice. */
let installed: { readonly now: () => number; readonly random: () => number } | undefined;

/** Replaces `process.uptime` and `process.hrtime`, and returns the function that restores them. */
function installInProcess(): () => void {
  const { uptime, hrtime } = process;
  const ms = standIn('the clock', () => Number(hrtime.bigint()) / 1e6);
  const bigint = (): bigint => (activeDistortion === undefined ? hrtime.bigint() : BigInt(Math.round(ms() * 1e6)));
  const secondsAndNanoseconds = (since: readonly [number, number] = [0, 0]): [number, number] => {
    const passed = bigint() - BigInt(since[0]) * 1_000_000_000n - BigInt(since[1]);
    return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
  };
  process.uptime = () => standIn('the clock', () => uptime() * 1e3)() / 1e3;
  process.hrtime = Object.assign(secondsAndNanoseconds, { bigint });
  return () => {
    process.uptime = uptime;
    process.hrtime = hrtime;
  };
}

/**
 * Replaces the clocks and `Math.random` by stand-ins, and returns the function that puts them back. A user's file is
 * loaded with the stand-ins, since it may keep one, as in `const clock = { now: Date.now }`.
 */
export function wrapClockAndRandom(): () => void {
  if (Date.now === installed?.now && Math.random === installed.random) return () => {};
  const outer = installed;
  const performancePrototype: Pick<typeof performance, 'now'> = Object.getPrototypeOf(performance);
  const real = { date: Date, now: Date.now, sinceStart: performancePrototype.now, random: Math.random };
  Date.now = standIn('the clock', real.now);
  performancePrototype.now = standIn('the clock', () => real.sinceStart.call(performance));
  Math.random = standIn('Math.random()', real.random);
  globalThis.Date = dateThatCallsNow(real.date);
  const restoreProcess = installInProcess();
  installed = { now: Date.now, random: Math.random };
  return () => {
    installed = outer;
    restoreProcess();
    globalThis.Date = real.date;
    Math.random = real.random;
    performancePrototype.now = real.sinceStart;
    Date.now = real.now;
  };
}

function distorted<Value>(distortion: Distortion, compute: () => Value): Value {
  const outer = activeDistortion;
  const restore = wrapClockAndRandom();
  activeDistortion = distortion;
  try {
    return compute();
  } finally {
    activeDistortion = outer;
    restore();
  }
}

export function watchingClockAndRandom<Value>(compute: () => Value): Watched<Value> {
  const read: ClockOrRandom[] = [];
  const value = distorted((source, reading) => {
    if (!read.includes(source)) read.push(source);
    return reading;
  }, compute);
  return { value, read };
}

/**
 * Explains why a computation that has `read` these sources is refused, or returns undefined. `isSame` repeats the
 * computation, and must be true under every false reading. With `isQuick`, only the extremes are tried.
 */
export function clockOrRandomProblem(
  read: readonly ClockOrRandom[],
  isSame: () => boolean,
  isQuick = false,
): string | undefined {
  const differsWith = (distortion: Distortion): boolean => {
    try {
      return !distorted(distortion, isSame);
    } catch {
      return true;
    }
  };
  const source = read.find((each) => DISTORTIONS[each].slice(0, isQuick ? EXTREME_COUNT : undefined).some(differsWith));
  return source && nondeterminismText(source);
}

export function nondeterminismText(source: ClockOrRandom): string {
  const remedy = source === 'the clock' ? 'use a timer' : 'make each outcome an event of its own';
  return `it is not deterministic, since its result depends on ${source}: ${remedy}`;
}
