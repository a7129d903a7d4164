/** The steps of a row, grouped by who takes them. */
export * as must from './checks.ts';
export * as fault from './faults.ts';
export * as log from './log.ts';
export * as is from './openings.ts';
export * as sink from './process.ts';
export * as send from './requests.ts';
export * as time from './time.ts';
