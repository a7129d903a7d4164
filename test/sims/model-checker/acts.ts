/** Small acts for explorations: nothing in them but children. */
import { type Act, actSchema } from '../../../sims/composite/act.ts';

export function actOf(required: number, optional = 0): Act {
  const children = Array.from({ length: required + optional }, (_, index) => ({
    child: `child ${index + 1}`,
    ttlMs: 1000,
    required: index < required,
    verification: 'ok',
  }));
  const joinRule = optional > 0 ? 'ALL_THEN_OPTIONAL' : 'ALL_REQUIRED';
  return actSchema.parse({ compositeId: 'C', joinRule, children, deadlineMs: 1000, compositeHandle: 'current' });
}

/** Two children that write ABORT at the same time: under M-20 the later one posts. Steps by what happens. */
export const TWO_WRITES: readonly string[] = [
  'the coordinator starts',
  'deliver PREPARE{act:accepted,presented:bound,verification:ok} to child 1',
  'deliver PREPARE{act:accepted,presented:bound,verification:ok} to child 2',
  'read of child 1 reaches the log',
  'read of child 2 reaches the log',
  'child 1 loses its patience',
  'child 2 loses its patience',
  'CAS ABORT of child 1 reaches the log',
  'CAS ABORT of child 2 reaches the log',
];
