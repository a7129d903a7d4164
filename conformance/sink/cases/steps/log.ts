/** The steps that cases import as `log`. They set what the decision log holds, and inject faults into the sink's calls of the log. */
import type { Decision } from '../../../../model/names.ts';
import { clear, type FaultScope, lasting, times, wasInjected } from './faults.ts';
import type { CaseStep } from './step-runner.ts';

export const DECISIONS = ['COMMIT', 'ABORT'] as const;
export const oppositeOf = (value: Decision): Decision => (value === 'COMMIT' ? 'ABORT' : 'COMMIT');

export const METHODS = ['log.read', 'log.cas'] as const;

/** The coordinator writes the decision, unless the log has one, and sends no message. Null leaves the log empty. */
export function write(value: Decision | null): CaseStep {
  return ({ trial, child }) => value === null || trial.driver.decide(child, value);
}

export const unreachable = (scope?: FaultScope): CaseStep => lasting(METHODS, 'unreachable', scope);

/** Every read gets this result instead of what the log holds. */
export const respondsWith = (result: object, scope?: FaultScope): CaseStep =>
  lasting('log.read', { kind: 'says', result }, scope);

/** The next five reads about the child's composite get EMPTY, whatever was decided. */
export const seemsEmpty: CaseStep = times(
  5,
  'log.read',
  { kind: 'says', result: { value: 'EMPTY' } },
  'this composite',
);

/** Clears all faults at the log. */
export const recovers: CaseStep = clear(...METHODS);

/** Counts the calls of the log without changing them. From this step on, `wasAsked` tells whether the sink has read or written. */
export const startCountingCalls: CaseStep = lasting(METHODS, 'plain');
export const wasAsked = wasInjected(...METHODS);
