/**
 * Theorem 1, NoSplit and closure without a count of children, for proofs. A ghost remembers whether some required child
 * has posted, and each is a statement about the ghost and one child. If it is true of every child, its monitor holds.
 */
import type { Group } from '../../model/outputs.ts';
import { isByHand, type KnownLog, knownLog } from '../evidence.ts';
import { type CompositePropertyId, defineProperty } from '../property.ts';
import { cannotPost, TALLY_TYPES } from '../tally.ts';
import { type ChildFacts, childAfter, isPromised, NEW_CHILD } from './promise.ts';
import { T1 } from './t1.ts';

/** The monitors that need no count of children, so that a proof runs them as they are. Those of a group remember similar things. */
export const UNCOUNTED: readonly (readonly CompositePropertyId[])[] = [
  ['I1', 'I2', 'I3', 'I4', 'NO-TIMEOUT-RELEASE', 'DUP', 'BIND', 'CUR', 'LIFE', 'HOLD', 'CODES', 'OPS', 'FENCE'],
  ['I1w', 'I2w', 'A2', 'A3', 'WIN', 'LIN'],
  ['A1'],
  ['DURA'],
];

export interface GhostWhole {
  readonly log: KnownLog;
  /** The log has held a decision, if only for a while. */
  readonly wasDecided: boolean;
  readonly posted: boolean;
  /** A child was split off at some moment, if only within a step. */
  readonly split: boolean;
  /** Something that only a child can do was observed of no child. */
  readonly unclear: boolean;
  /** An operator has acted by hand where that is allowed. Nothing is claimed from then on, so the ghost stands still. */
  readonly byHand: boolean;
}

export interface GhostChild {
  readonly facts: ChildFacts;
  readonly hasPromised: boolean;
  readonly hasLost: boolean;
  /** It was stopped by force, against A4. */
  readonly stopped: boolean;
}

const isSplit = ({ posted, log }: GhostWhole, { facts, stopped }: GhostChild): boolean =>
  posted && (log !== 'COMMIT' || (cannotPost(facts) && !stopped));

export const GHOST = defineProperty<GhostWhole, GhostChild>({
  ...T1,
  id: 'ghost',
  observes: [...TALLY_TYPES, 'stopped', 'operator.act'],
  monitor: ({ witness, readings: { profile } }) => ({
    whole: { log: 'UNSEEN', wasDecided: false, posted: false, split: false, unclear: false, byHand: false },
    child: { facts: NEW_CHILD, hasPromised: false, hasLost: false, stopped: false },
    step(before, own, observation, standing) {
      if (before.byHand || isByHand(observation, profile)) return { whole: { ...before, byHand: true }, child: own };
      const facts = childAfter(own.facts, observation, witness);
      const child = {
        facts,
        hasPromised: own.hasPromised || isPromised(facts),
        hasLost: own.hasLost || facts.end === 'lost',
        stopped: own.stopped || observation.type === 'stopped',
      };
      const known = knownLog(before.log, observation, witness);
      const isDecided = known === 'COMMIT' || known === 'ABORT';
      const whole: GhostWhole = {
        ...before,
        log: isDecided ? known : 'EMPTY',
        wasDecided: before.wasDecided || isDecided,
        posted: before.posted || facts.end === 'posted',
        unclear: before.unclear || (standing === 'none' && facts.end !== 'fresh'),
      };
      return { whole: { ...whole, split: before.split || isSplit(before, own) || isSplit(whole, child) }, child };
    },
  }),
});

/** From now on the children must close the composite without the coordinator (A7). */
export const isStarted = ({ wasDecided }: GhostWhole, { hasPromised }: GhostChild, group: Group): boolean =>
  wasDecided || (hasPromised && group !== 'optional');

/** Theorem 1 and NoSplit say nothing until a child has posted. */
export const hasPosted = ({ posted }: GhostWhole): boolean => posted;

export const OF_EVERY_CHILD = {
  T1: ({ posted, unclear }, { hasLost }) => !unclear && !(posted && hasLost),
  NoSplit: (whole, child) => !whole.unclear && !whole.split && !isSplit(whole, child),
  /** For the end of a run, if every required child has to post. */
  T2: ({ log, posted, unclear, byHand }, { facts }, group) => {
    if (unclear || byHand || log === 'EMPTY') return false;
    if (group === 'optional') return true;
    return log === 'COMMIT' ? facts.end === 'posted' || facts.end === 'read only' : !posted && !isPromised(facts);
  },
} as const satisfies Record<string, (whole: GhostWhole, child: GhostChild, group: Group) => boolean>;
