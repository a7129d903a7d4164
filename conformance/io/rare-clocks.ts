/**
 * The less common ways in which Node code reads the time or waits, such as `Temporal.Now` and `process.uptime`. For each, this file has a replacement that uses
 * a fake clock. `clock-routing.ts` installs these, beside its own for `Date`, `performance.now`, `process.hrtime` and the timers.
 */
import crypto from 'node:crypto';
import os from 'node:os';
import { fieldsOf } from './fields.ts';

type Method = (...values: unknown[]) => unknown;

/** What these functions need of a clock. */
interface Clock {
  readonly now: number;
  readonly performance: { now(): number };
  setTimeout(callback: () => void, ms: number): unknown;
  clearTimeout(timer: unknown): void;
}

/** A function of `owner`, and what takes its place on a clock. `real` is bound to the object of the call. */
type RareClock = readonly [owner: object, name: string, fakeOn: (clock: Clock, real: Method) => Method];

const instantOn = ({ now }: Clock): Temporal.Instant => Temporal.Instant.fromEpochMilliseconds(Math.floor(now));

const zonedOn = (clock: Clock, zone: unknown): Temporal.ZonedDateTime =>
  instantOn(clock).toZonedDateTimeISO((zone as Temporal.TimeZoneLike | undefined) ?? Temporal.Now.timeZoneId());

const secondsOfProcess = (clock: Clock): number => clock.performance.now() / 1000;
const SECONDS_BEFORE_PROCESS = os.uptime() - process.uptime();

/** A measure without an end lasts until now. Its second value is a mark, or options. */
function measureOn(clock: Clock, real: Method): Method {
  return (name, startOrOptions, endMark) => {
    const options = typeof startOrOptions === 'string' ? { start: startOrOptions } : fieldsOf(startOrOptions);
    const hasEnd = endMark !== undefined || 'end' in options || ('start' in options && 'duration' in options);
    return hasEnd ? real(name, startOrOptions, endMark) : real(name, { ...options, end: clock.performance.now() });
  };
}

function waitAsyncOn(clock: Clock, real: Method): Method {
  return (array, index, expected, ms) => {
    const result = real(array, index, expected, ms);
    const { async: isWaiting, value: woken } = fieldsOf(result);
    if (isWaiting !== true || !Number.isFinite(ms)) return result;
    const { promise: timedOut, resolve } = Promise.withResolvers<string>();
    const timer = clock.setTimeout(() => resolve('timed-out'), Number(ms));
    return { async: true, value: Promise.race([woken, timedOut]).finally(() => clock.clearTimeout(timer)) };
  };
}

/** Replaces the first twelve hex digits of a version 7 UUID, which are the time in ms. */
function uuidOn(clock: Clock, real: Method): Method {
  return (options) => {
    const time = Math.floor(clock.now).toString(16).padStart(12, '0');
    return `${time.slice(0, 8)}-${time.slice(8)}${String(real(options)).slice(13)}`;
  };
}

/** A format of dates shows the present time if it gets none. */
export const dateFormatOnClock =
  (clock: Clock, real: Method): Method =>
  (date = clock.now) =>
    real(date);

export const DATE_FORMAT_PROTOTYPE: object = Intl.DateTimeFormat.prototype;

/** `ofPerformance` is the object that has the methods of `performance`. */
export const rareTimeFunctions = (ofPerformance: object): readonly RareClock[] => [
  [Temporal.Now, 'instant', (clock) => () => instantOn(clock)],
  [Temporal.Now, 'zonedDateTimeISO', (clock) => (zone) => zonedOn(clock, zone)],
  [Temporal.Now, 'plainDateTimeISO', (clock) => (zone) => zonedOn(clock, zone).toPlainDateTime()],
  [Temporal.Now, 'plainDateISO', (clock) => (zone) => zonedOn(clock, zone).toPlainDate()],
  [Temporal.Now, 'plainTimeISO', (clock) => (zone) => zonedOn(clock, zone).toPlainTime()],
  [process, 'uptime', (clock) => () => secondsOfProcess(clock)],
  [os, 'uptime', (clock) => () => SECONDS_BEFORE_PROCESS + secondsOfProcess(clock)],
  [
    ofPerformance,
    'mark',
    (clock, real) => (name, options) =>
      real(name, { ...fieldsOf(options), startTime: fieldsOf(options).startTime ?? clock.performance.now() }),
  ],
  [ofPerformance, 'measure', measureOn],
  [Atomics, 'waitAsync', waitAsyncOn],
  [crypto, 'randomUUIDv7', uuidOn],
  [DATE_FORMAT_PROTOTYPE, 'formatToParts', dateFormatOnClock],
];
