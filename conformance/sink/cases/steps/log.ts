/** What the decision log holds, and how it responds. */
import type { Decision } from '../../../../model/names.ts';
import { type Calls, clear, lasting, times, wasInjected } from './faults.ts';
import type { Step } from './step-runner.ts';

export const DECISIONS = ['COMMIT', 'ABORT'] as const;
export const oppositeOf = (value: Decision): Decision => (value === 'COMMIT' ? 'ABORT' : 'COMMIT');

export const METHODS = ['log.read', 'log.cas'] as const;

/** The coordinator writes the decision, unless the log has one, and tells nobody. Null leaves the log empty. */
export function write(value: Decision | null): Step {
  return ({ trial, child }) => value === null || trial.driver.decide(child, value);
}

export const unreachable = (calls?: Calls): Step => lasting(METHODS, 'unreachable', calls);

/** Every read gets this result instead of what the log holds. */
export const respondsWith = (result: object, calls?: Calls): Step =>
  lasting('log.read', { kind: 'says', result }, calls);

/** The next reads about the child's composite get EMPTY, whatever was decided. */
export const seemsEmpty: Step = times(5, 'log.read', { kind: 'says', result: { value: 'EMPTY' } }, 'this composite');

/** Clears all faults at the log. */
export const recovers: Step = clear(...METHODS);

/** From here on, `wasAsked` tells whether the sink has read or written. */
export const watched: Step = lasting(METHODS, 'plain');
export const wasAsked = wasInjected(...METHODS);
