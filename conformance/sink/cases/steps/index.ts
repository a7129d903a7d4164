/** Exports the steps in groups, under the names that make a case read as a sentence, such as `is.promised(), send.commit, must.post(…)`. */
export * as must from './checks.ts';
export * as fault from './faults.ts';
export * as log from './log.ts';
export * as is from './openings.ts';
export * as sink from './process.ts';
export * as send from './requests.ts';
export * as time from './time.ts';
