/** Parses durations as an effects file writes them (`90s`, `7d`), and words them for a report. The code has all durations in ms. */
const UNITS = { day: 86_400_000, hour: 3_600_000, minute: 60_000, second: 1_000 } as const;
export const { day: DAY, hour: HOUR, minute: MINUTE, second: SECOND } = UNITS;

/** How small the steps of the virtual clock are, from large to small. Large steps are fast, but make timers late. So a failure is confirmed in `exact` ones. */
export type ClockStepSize = 'coarse' | 'medium' | 'fine' | 'exact';

export const DURATION_PATTERN = /^[1-9]\d{0,6}[smhd]$/;
export const LONGEST_DURATION_MS = 400 * DAY;

export const msOf = (length: string): number =>
  Number.parseInt(length, 10) * (Object.entries(UNITS).find(([name]) => name[0] === length.at(-1))?.[1] ?? 0);

/** Words a duration, such as "91 seconds", "16 minutes" or "24 hours 1 minute". */
export function durationAsText(ms: number): string {
  const count = (n: number, unit: string) => (n < 1 ? '' : `${Math.floor(n)} ${unit}${n < 2 ? '' : 's'}`);
  if (ms < 5 * MINUTE) return count(Math.max(1, Math.round(ms / SECOND)), 'second');
  const minutes = Math.round(ms / MINUTE);
  if (minutes < 120) return count(minutes, 'minute');
  if (minutes < 48 * 60) return `${count(minutes / 60, 'hour')} ${count(minutes % 60, 'minute')}`.trim();
  return `${count(minutes / 60 / 24, 'day')} ${count((minutes / 60) % 24, 'hour')}`.trim();
}
