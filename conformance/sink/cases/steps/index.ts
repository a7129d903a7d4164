/** The steps of a case, in groups. */
export * as must from './checks.ts';
export * as fault from './faults.ts';
export * as log from './log.ts';
export * as is from './openings.ts';
export * as sink from './process.ts';
export * as send from './requests.ts';
export * as time from './time.ts';
