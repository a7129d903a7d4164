/**
 * A step is computed once and then looked up, so its result must not depend on the clock or on chance. Reading them does no
 * harm in itself, as when a step logs the time. So a computation that reads one is tried again with many other readings.
 */

export type AmbientSource = 'the clock' | 'Math.random()';

export interface Watched<Value> {
  readonly value: Value;
  readonly read: readonly AmbientSource[];
}

/** What a trial makes of a true reading. */
type Distortion = (source: AmbientSource, reading: number) => number;

/** From a millisecond to thirty years, each a quarter longer than the one before. */
const SPANS: number[] = [];
for (let span = 1; span < 1e12; span = Math.ceil(span * 1.25)) SPANS.push(span);

const HOUR = 3_600_000;
const HOURS_IN_A_WEEK = 7 * 24;
/** About 63 years in ms, which is beyond the longest of the `SPANS`. */
const FAR_FUTURE = 2e12 + 1;
const ALMOST_ONE = 1 - Number.EPSILON;
/** So many evenly spread values between 0 and 1 are tried as the result of `Math.random()`. */
const CHANCES = 256;

const shifted =
  (ms: number): Distortion =>
  (source, reading) =>
    source === 'the clock' ? reading + ms : reading;

const fixed =
  (only: AmbientSource, value: number): Distortion =>
  (source, reading) =>
    source === only ? value : reading;

/** The extremes come first, since a quick trial has only those. */
const DISTORTIONS: Readonly<Record<AmbientSource, readonly Distortion[]>> = {
  'the clock': [
    fixed('the clock', 0),
    shifted(FAR_FUTURE),
    ...SPANS.flatMap((span) => [shifted(span), shifted(-span)]),
    ...Array.from({ length: HOURS_IN_A_WEEK }, (_, hours) => shifted(hours * HOUR)),
  ],
  'Math.random()': [0, ALMOST_ONE, ...Array.from({ length: CHANCES }, (_, index) => (index + 0.5) / CHANCES)].map(
    (value) => fixed('Math.random()', value),
  ),
};
/** The number of extremes at the beginning of each of those lists. */
const EXTREMES = 2;

/** The results of `askingNow`, so that no constructor is wrapped twice. */
const dates = new WeakMap<DateConstructor, DateConstructor>();

/** `new Date()` and `Date()` read the clock without calling `Date.now`. This version of `Date` does call it. */
function askingNow(real: DateConstructor): DateConstructor {
  const known = dates.get(real);
  if (known !== undefined) return known;
  const asking = new Proxy(real, {
    construct: (target, given, newTarget) =>
      Reflect.construct(target, given.length > 0 ? given : [target.now()], newTarget),
    apply: (target) => new target(target.now()).toString(),
  });
  dates.set(real, asking).set(asking, asking);
  return asking;
}

/** The distortion of the computation that is being watched or tried. It is undefined outside such a computation. */
let current: Distortion | undefined;

/** Whether an engine is computing a step, or testing a condition. */
export const isInStep = (): boolean => current !== undefined;

const standIn =
  (source: AmbientSource, real: () => number): (() => number) =>
  () =>
    current === undefined ? real() : current(source, real());

/** Two of the stand-ins, while they are installed. */
let installed: { readonly now: () => number; readonly random: () => number } | undefined;

/** The monotonic clocks of Node.js. */
function installInProcess(): () => void {
  const { uptime, hrtime } = process;
  const ms = standIn('the clock', () => Number(hrtime.bigint()) / 1e6);
  const bigint = (): bigint => (current === undefined ? hrtime.bigint() : BigInt(Math.round(ms() * 1e6)));
  const secondsAndRest = (since: readonly [number, number] = [0, 0]): [number, number] => {
    const passed = bigint() - BigInt(since[0]) * 1_000_000_000n - BigInt(since[1]);
    return [Number(passed / 1_000_000_000n), Number(passed % 1_000_000_000n)];
  };
  process.uptime = () => standIn('the clock', () => uptime() * 1e3)() / 1e3;
  process.hrtime = Object.assign(secondsAndRest, { bigint });
  return () => {
    process.uptime = uptime;
    process.hrtime = hrtime;
  };
}

/**
 * Replaces the clock and chance by stand-ins, and returns the function that puts them back. A user's file is loaded with the
 * stand-ins, since it may keep one, as in `const clock = { now: Date.now }`.
 */
export function installStandIns(): () => void {
  if (Date.now === installed?.now && Math.random === installed.random) return () => {};
  const outer = installed;
  const timing: Pick<typeof performance, 'now'> = Object.getPrototypeOf(performance);
  const real = { date: Date, now: Date.now, sinceStart: timing.now, random: Math.random };
  Date.now = standIn('the clock', real.now);
  timing.now = standIn('the clock', () => real.sinceStart.call(performance));
  Math.random = standIn('Math.random()', real.random);
  globalThis.Date = askingNow(real.date);
  const restoreProcess = installInProcess();
  installed = { now: Date.now, random: Math.random };
  return () => {
    installed = outer;
    restoreProcess();
    globalThis.Date = real.date;
    Math.random = real.random;
    timing.now = real.sinceStart;
    Date.now = real.now;
  };
}

function distorted<Value>(distortion: Distortion, compute: () => Value): Value {
  const outer = current;
  const restore = installStandIns();
  current = distortion;
  try {
    return compute();
  } finally {
    current = outer;
    restore();
  }
}

export function watchingAmbient<Value>(compute: () => Value): Watched<Value> {
  const read: AmbientSource[] = [];
  const value = distorted((source, reading) => {
    if (!read.includes(source)) read.push(source);
    return reading;
  }, compute);
  return { value, read };
}

/**
 * Why a computation that has read these sources is refused, or undefined if `isSame` holds with all other readings.
 * `isQuick`: only the extremes are tried.
 */
export function ambientProblem(
  read: readonly AmbientSource[],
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
  const source = read.find((each) => DISTORTIONS[each].slice(0, isQuick ? EXTREMES : undefined).some(differsWith));
  return source && dependsOn(source);
}

export function dependsOn(source: AmbientSource): string {
  const remedy = source === 'the clock' ? 'use a timer' : 'make each outcome an event of its own';
  return `it is not deterministic, since its result depends on ${source}: ${remedy}`;
}
