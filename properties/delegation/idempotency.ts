/**
 * These properties make sure that a repeated request does not compensate again. GATE-DOUBLE: no effect is reversed twice. GATE-KEY: the
 * delegator keeps its idempotency key. GATE-REPEAT: the organization gives the same response under the same key.
 */
import type { StatedOutcome } from '../../model/delegation/vocabulary.ts';
import { defineProperty } from '../property.ts';

interface Counts {
  readonly committed: number;
  readonly reversed: number;
}

export const GATE_DOUBLE = defineProperty<Counts, null>({
  id: 'GATE-DOUBLE',
  rule: 'No more reversals are carried out than there were effects.',
  clauses: ['GATE-28', 'GATE-29'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'the organization is asked again after it has reversed',
  observes: ['effect.committed', 'effect.reversed', 'evidence.sent'],
  monitor: () => ({
    whole: { committed: 0, reversed: 0 },
    child: null,
    step(whole, child, observation) {
      switch (observation.type) {
        case 'effect.committed':
          return { whole: { ...whole, committed: whole.committed + 1 }, child };
        case 'effect.reversed': {
          const reversed = whole.reversed + observation.count;
          return { whole: { ...whole, reversed }, child, violated: reversed > whole.committed };
        }
        default:
          /** Evidence has the field `repeat` if the organization has answered under that key before. */
          return { whole, child, exercised: 'repeat' in observation && whole.reversed > 0 };
      }
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'effect.reversed',
});

/** The monitor's state is the key of the first request, or null before it. */
export const GATE_KEY = defineProperty<number | null, null>({
  id: 'GATE-KEY',
  rule: 'Every request for the same compensation carries the same idempotency key.',
  clauses: ['GATE-28'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'compensation is asked for again',
  observes: ['compensation.requested'],
  monitor: () => ({
    whole: null,
    child: null,
    step(whole, child, observation) {
      if (observation.type !== 'compensation.requested') return { whole, child };
      const { key } = observation;
      return { whole: whole ?? key, child, exercised: whole !== null, violated: whole !== null && whole !== key };
    },
  }),
  counterpart: (_violating, earlier) => earlier.type === 'compensation.requested',
});

/** The monitor's state has, for each key, what the first answer under it `says`. */
export const GATE_REPEAT = defineProperty<Readonly<Record<string, StatedOutcome>>, null>({
  id: 'GATE-REPEAT',
  rule: 'The organization gives the same answer each time it is asked under the same key.',
  clauses: ['GATE-29'],
  assumptions: [],
  kind: 'safety',
  scope: 'listed',
  exercisedWhen: 'it answers again under a key',
  observes: ['evidence.sent'],
  monitor: () => ({
    whole: {},
    child: null,
    step(whole, child, observation) {
      /** An answer about a running task says `nothing yet`, and does not settle the request (AMB-G01). */
      if (observation.type !== 'evidence.sent' || observation.says === 'nothing yet') return { whole, child };
      const { key, says } = observation;
      const before = whole[key];
      if (before !== undefined) return { whole, child, exercised: true, violated: before !== says };
      return { whole: { ...whole, [key]: says }, child };
    },
  }),
  counterpart: (violating, earlier) =>
    violating.type === 'evidence.sent' && earlier.type === 'evidence.sent' && violating.key === earlier.key,
});
