/** Lengths of time: as a file writes them, as a report says them, and those that the search tries. All are in ms. */
const UNITS = { day: 86_400_000, hour: 3_600_000, minute: 60_000, second: 1_000 } as const;
export const { day: DAY, hour: HOUR, minute: MINUTE, second: SECOND } = UNITS;

/** How small the steps of the clock are. `coarse` ones are fast, but make timers late. So a failure is confirmed in `exact` ones. */
export type Grain = 'coarse' | 'medium' | 'fine' | 'exact';

export const LENGTH = /^[1-9]\d{0,6}[smhd]$/;
export const LONGEST = 400 * DAY;

export const msOf = (length: string): number =>
  Number.parseInt(length, 10) * (Object.entries(UNITS).find(([name]) => name[0] === length.at(-1))?.[1] ?? 0);

/** "91 seconds", "16 minutes", "24 hours 1 minute". */
export function lengthText(ms: number): string {
  const count = (n: number, unit: string) => (n < 1 ? '' : `${Math.floor(n)} ${unit}${n < 2 ? '' : 's'}`);
  if (ms < 5 * MINUTE) return count(Math.max(1, Math.round(ms / SECOND)), 'second');
  const minutes = Math.round(ms / MINUTE);
  if (minutes < 120) return count(minutes, 'minute');
  if (minutes < 48 * 60) return `${count(minutes / 60, 'hour')} ${count(minutes % 60, 'minute')}`.trim();
  return `${count(minutes / 60 / 24, 'day')} ${count((minutes / 60) % 24, 'hour')}`.trim();
}

const range = (from: number, to: number): readonly number[] => Array.from({ length: to - from }, (_, n) => from + n);

/** Each is a little more than a round length: a jump of just a program's timeout would fail only now and then. */
export const JUMPS: readonly number[] = [
  ...[1, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240].map((n) => (n + 1) * SECOND),
  ...range(6, 120).flatMap((n) => (n % 5 === 0 ? [] : n * MINUTE)),
  ...range(2, 48).map((n) => n * HOUR + MINUTE),
  ...range(2, LONGEST / DAY).map((n) => n * DAY + HOUR),
];

/** While time passes, the jobs run after so much of it, and at its end. They cost most of a run, so all stops are only for a failure. */
export const FEW_STOPS: readonly number[] = [6 * MINUTE, 61 * MINUTE];
export const STOPS: readonly number[] = [
  61 * SECOND,
  ...[6, 16, 31, 61, 361, 1_441].map((n) => n * MINUTE),
  ...[3, 7, 14, 31].map((n) => n * DAY + HOUR),
];
