/**
 * This file re-exports the results of the main commands, which the engines produce and `reports/` prints. A result has no timestamps,
 * durations, hosts or worker ids, so that results can be compared byte for byte. Those are stored in a file beside the run's record.
 */

export * from './campaign-result.ts';
export * from './change-vectors-result.ts';
export * from './comparison-result.ts';
export * from './conformance-result.ts';
export * from './failure.ts';
export * from './lint-result.ts';
export * from './main-result.ts';
export * from './mutation-result.ts';
export * from './proof-result.ts';
export * from './replay-result.ts';
export * from './verification-result.ts';

/** A search over faults is reported as one test case for each number of faults. These are their ids, from 0 faults. */
export const LEVEL_IDS: readonly string[] = ['no-faults', 'single-faults', 'pairs', 'triples'];
