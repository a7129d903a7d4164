/**
 * Every result as plain data that engines produce and `reports/` prints. Each is described once, as a schema. Its type, the
 * order of members in `--json` output and the published JSON Schema derive from that. A result has no timestamps, durations,
 * hosts or worker ids, so that results can be compared byte for byte; the envelope of a run has those.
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
