/**
 * This file names the points at which a run of composites asks for a fault, and defines the faults that may be due at each. The points for
 * messages and crashes belong to the world.
 */
import type { OutsideFaultClass } from '../../../composite/faults.ts';
import type { LOG_CALL_FAULT_NAMES, PREPARE_FAULT_NAMES, TimedFault } from '../plan-entries.ts';

export const FAULT_POINT_NAMES = {
  logCall: (party: string): string => `log call of ${party}`,
  logReply: (party: string): string => `log reply to ${party}`,
  timer: (party: string, timer: string): string => `timer ${timer} of ${party}`,
  prepare: (child: string): string => `prepare at ${child}`,
  post: (child: string): string => `post at ${child}`,
  /** The run asks here how much later a second composite or a second coordinator starts. */
  laterStart: 'later start',
  /** A fault from outside, such as a revocation, takes two questions: how long until the next one of its class, and then what it is. */
  waitFor: (faultClass: OutsideFaultClass): string => `wait for ${faultClass}`,
  outside: (faultClass: OutsideFaultClass): string => `outside ${faultClass}`,
} as const;

export type LogFault = Readonly<
  | { fault: (typeof LOG_CALL_FAULT_NAMES)[number] | 'log gone' }
  | { fault: 'log request delayed'; delayMs: number }
  | { fault: 'log unreachable' | 'log down'; forMs: number }
>;

export type ClockSkew = Readonly<{ fault: 'clock skew'; factor: number }>;
export type PrepareFault = Readonly<{ fault: (typeof PREPARE_FAULT_NAMES)[number] }>;
export type PostFault = Readonly<{ fault: 'post refused' }>;

/** `child` is a name, and `composite` an index. Without `composite`, the fault hits the first one. */
export type OutsideFault = Readonly<{ fault: TimedFault['fault']; child?: string | undefined; composite?: number }>;
