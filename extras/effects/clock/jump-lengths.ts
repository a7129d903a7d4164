/** How far the virtual clock may jump in a test, and where it stops on the way. All durations are in ms, and each list is ascending. */
import { DAY, HOUR, LONGEST_DURATION_MS, MINUTE, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';

const range = (from: number, to: number): readonly number[] => Array.from({ length: to - from }, (_, n) => from + n);

/**
 * The jumps that the search tries. None is a round duration, such as 30 seconds or 15 minutes, because programs have such timeouts,
 * and a jump of exactly a timeout would fail only now and then.
 */
export const JUMP_LENGTHS_MS: readonly number[] = [
  ...[1, 5, 10, 15, 20, 30, 45, 60, 90, 120, 180, 240].map((n) => (n + 1) * SECOND),
  ...range(6, 120).flatMap((n) => (n % 5 === 0 ? [] : n * MINUTE)),
  ...range(2, 48).map((n) => n * HOUR + MINUTE),
  ...range(2, LONGEST_DURATION_MS / DAY).map((n) => n * DAY + HOUR),
];

/**
 * The program's scheduled jobs run at these offsets from the start of a jump, and at its end. Jobs take most of the time of a run, so a run in
 * coarse steps has `COARSE_JOB_OFFSETS_MS`, and only a run in finer ones has all `JOB_OFFSETS_MS`.
 */
export const COARSE_JOB_OFFSETS_MS: readonly number[] = [6 * MINUTE, 61 * MINUTE];
export const JOB_OFFSETS_MS: readonly number[] = [
  61 * SECOND,
  ...[6, 16, 31, 61, 361, 1_441].map((n) => n * MINUTE),
  ...[3, 7, 14, 31].map((n) => n * DAY + HOUR),
];
