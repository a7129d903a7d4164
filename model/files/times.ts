/**
 * Converts the times in users' files to ms. Our formats use ms since 1970, or ms on a simulated clock that starts near
 * 0. Real logs also have ISO 8601 strings, and seconds, microseconds or nanoseconds since 1970. The unit of a number is
 * guessed from its size: 1700000000 is a date in this century only if it is in seconds.
 */
import { type InputProblem, type Parsed, parsed, refused } from '../input.ts';
import { isJsonObject, type JsonObject, type JsonValue } from '../json/canonical-json.ts';

/** The first of January 2000 and 2100, in ms. A number counts as a date if some unit puts it between them. */
export const FIRST_DATE = 946_684_800_000;
const LAST_DATE = 4_102_444_800_000;

const TIME_UNITS = ['seconds', 'microseconds', 'nanoseconds'] as const;
export type TimeUnit = (typeof TIME_UNITS)[number];

const IN_MS: Readonly<Record<TimeUnit, (time: number) => number>> = {
  seconds: (time) => Math.round(time * 1e3),
  microseconds: (time) => Math.round(time / 1e3),
  nanoseconds: (time) => Math.round(time / 1e6),
};

const isDate = (ms: number): boolean => ms >= FIRST_DATE && ms < LAST_DATE;
/** Returns the unit in which this number is a date. It is undefined if the number is a date in ms, or in no unit. */
export const guessTimeUnit = (time: number): TimeUnit | undefined =>
  isDate(time) ? undefined : TIME_UNITS.find((unit) => isDate(IN_MS[unit](time)));

/** Converts a date in any unit to ms. Any other number is returned as it is. */
export function dateInMs(time: number): number {
  const unit = guessTimeUnit(time);
  return unit === undefined ? time : IN_MS[unit](time);
}

const LOOKS_LIKE_ISO = /^\d{4}-\d\d-\d\d[T\d :.,+-]*(?:Z|UTC)?$/i;
const WITHOUT_ZONE = /^\d{4}-\d\d-\d\d(?:[T ][\d:.,]+)?$/i;
const SPACE_BEFORE_ZONE = / (?=Z$|[+-])/i;
const DAY_BEFORE_ZONE = /^\d{4}-\d\d-\d\d(?=[Z+-])/i;
const BELOW_NANOSECONDS = /(?<=[.,]\d{9})\d+/;
const EXAMPLE = '"2026-12-21T03:00:00Z"';

/** Databases and loggers also write `UTC` for `Z`, a space before the zone, a day without a time, and picoseconds. */
const inStandardForm = (text: string): string =>
  text
    .replace(/UTC$/i, 'Z')
    .replace(SPACE_BEFORE_ZONE, '')
    .replace(DAY_BEFORE_ZONE, '$&T00:00')
    .replace(BELOW_NANOSECONDS, '');

/** Converts an ISO 8601 time to ms. A time without a zone is ambiguous, and is refused. */
function isoTime(text: string, pointer: string): Parsed<number> {
  const shown = JSON.stringify(text.slice(0, 60));
  try {
    const ms = Temporal.Instant.from(inStandardForm(text)).epochMilliseconds;
    // Go and .NET write the year 1 for a time that was never set. As a deadline, it would have passed long ago.
    if (ms < 0) return refused(pointer, `The time ${shown} is before 1970.`, 'Leave out a time that is not set.');
    return parsed(ms);
  } catch {
    if (!WITHOUT_ZONE.test(text))
      return refused(pointer, `${shown} is not a time.`, `Write milliseconds since 1970 as a number, or ${EXAMPLE}.`);
    return refused(
      pointer,
      `The time ${shown} has no time zone, so it is ambiguous.`,
      `Add Z or an offset, as in ${EXAMPLE}, or write milliseconds since 1970.`,
    );
  }
}

/**
 * Converts the ISO times at these paths to ms. The parts of a path are separated by slashes, and a star stands for each
 * item of an array.
 */
export function withIsoTimes(document: JsonValue, paths: readonly string[]): Parsed<JsonValue> {
  const problems: InputProblem[] = [];
  const converted = (value: JsonValue, [name, ...rest]: readonly string[], pointer: string): JsonValue => {
    if (name === undefined) {
      const time = typeof value === 'string' ? isoTime(value, pointer) : parsed(value);
      if (!time.ok) problems.push(...time.problems);
      return time.ok ? time.value : value;
    }
    if (name === '*' && Array.isArray(value))
      return value.map((item, index) => converted(item, rest, `${pointer}/${index}`));
    if (!isJsonObject(value) || value[name] === undefined) return value;
    return { ...value, [name]: converted(value[name], rest, `${pointer}/${name}`) };
  };
  const value = paths.reduce((each, path) => converted(each, path.split('/'), ''), document);
  return problems.length === 0 ? parsed(value) : { ok: false, problems };
}

/** The fields that hold times in a line of a trace or a journal. */
const TIMES = ['at', 'deadline', 'reversibleUntil', 'expires'] as const;

/**
 * Converts the times of one trace or journal, line by line. If the first number is too small to be a date in any unit,
 * the clock is a simulated one, and no unit is guessed for small numbers.
 */
export class LineTimeConverter {
  /** The first unit other than ms in which a time was found, for `unitWarning`. */
  unit: TimeUnit | undefined;
  private isSimulated: boolean | undefined;

  /** The line with its times in ms; the same object if they are in ms already. */
  inMs(line: JsonObject): Parsed<JsonObject> {
    let converted = line;
    for (const name of TIMES) {
      const written = line[name];
      if (written === undefined || this.isInMs(written)) continue;
      const time = this.timeOf(written, name);
      /** Only `at` is needed on every line; the schema of the line decides about the others. */
      if (!time.ok && (name === 'at' || LOOKS_LIKE_ISO.test(String(written)))) return time;
      if (time.ok && time.value !== written) converted = { ...converted, [name]: time.value };
    }
    return parsed(converted);
  }

  private isInMs(time: JsonValue): boolean {
    if (typeof time !== 'number' || this.isSimulated === undefined) return false;
    return (this.isSimulated && time < FIRST_DATE) || (isDate(time) && Number.isInteger(time));
  }

  private timeOf(written: JsonValue, name: string): Parsed<JsonValue> {
    const time = typeof written === 'string' && /^\d{1,19}$/.test(written) ? Number(written) : written;
    if (typeof time === 'string') return isoTime(time, `/${name}`);
    if (typeof time !== 'number') return parsed(time);
    // The first number decides. If it is no date even in seconds, the largest unit, the clock is a simulated one.
    this.isSimulated ??= time < FIRST_DATE / 1e3;
    if (this.isSimulated && time < FIRST_DATE) return parsed(time);
    const unit = guessTimeUnit(time);
    if (unit === undefined) return parsed(isDate(time) ? Math.floor(time) : time);
    this.unit ??= unit;
    return parsed(IN_MS[unit](time));
  }
}

/** Whether a time is too late to be a date in ms. */
export const isBeyondDates = (ms: number): boolean => ms >= LAST_DATE;

export const unitWarning = (unit: TimeUnit): string =>
  `the times look like ${unit} since 1970 and were read as such; write milliseconds, or ISO times with a zone`;
