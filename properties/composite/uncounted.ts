/**
 * Restates T1, NoSplit and T2 for `finality prove`. A proof covers any number of children, so it can look at only one
 * child at a time, and cannot run the usual monitors of these three, which count children.
 *
 * `GHOST` takes their place. It is a monitor that never fails, and only remembers a few facts about the composite and
 * about each child, as ghost variables do. `PER_CHILD_PREDICATES` states each property as a predicate on these facts. If the
 * predicate is true of every child, the property holds. If it is false, the property is merely not proved.
 */
import type { ChildGroup as KindOfChild } from '../../model/outputs.ts';
import { type CompositePropertyId, defineProperty } from '../property.ts';
import { type KnownLog, knownLogAfter } from './known-log.ts';
import { type ChildFacts, cannotPost, childFactsAfter, INITIAL_CHILD_FACTS, isPromiseStillOpen } from './promise.ts';
import { T1 } from './t1.ts';
import { TALLY_OBSERVATIONS } from './tally.ts';
import { isAllowedOperatorOverride } from './without-log.ts';

/**
 * These monitors count no children, so a proof can run them as they are. The prover searches once for each row. The monitors of a row
 * remember similar things, so running them together adds few states.
 */
export const GROUPS_OF_NON_COUNTING_PROPERTIES: readonly (readonly CompositePropertyId[])[] = [
  ['I1', 'I2', 'I3', 'I4', 'NO-TIMEOUT-RELEASE', 'DUP', 'BIND', 'CUR', 'LIFE', 'HOLD', 'CODES', 'OPS', 'FENCE'],
  ['I1w', 'I2w', 'A2', 'A3', 'WIN', 'LIN'],
  ['A1'],
  ['DURA'],
];

export interface GhostGlobalState {
  readonly log: KnownLog;
  /** The log has held a decision, if only for a while. */
  readonly wasDecided: boolean;
  readonly someChildPosted: boolean;
  /** `isSplit` was true at some observation. The prover looks only between steps, and a step has several of them. */
  readonly wasSplit: boolean;
  /** A post, a promise or the like has named no child. The ghost cannot attribute it, so nothing can be proved. */
  readonly hasUnattributedAct: boolean;
  /** There is no log, and an operator has acted by hand. T1 and NoSplit end there, so the ghost no longer changes. */
  readonly byHand: boolean;
}

export interface GhostChild {
  readonly facts: ChildFacts;
  readonly hasPromised: boolean;
  readonly hasLost: boolean;
  /** A legal stop forbids the child to post. NoSplit assumes that this does not happen (A4). */
  readonly isStopped: boolean;
}

/** Some child has posted, and either the log does not hold COMMIT, or this child cannot post. */
const isSplit = ({ someChildPosted, log }: GhostGlobalState, { facts, isStopped }: GhostChild): boolean =>
  someChildPosted && (log !== 'COMMIT' || (cannotPost(facts) && !isStopped));

/** The ghost borrows the other fields of a property from T1, above all its scope: the required children. */
export const GHOST = defineProperty<GhostGlobalState, GhostChild>({
  ...T1,
  id: 'ghost',
  observes: [...TALLY_OBSERVATIONS, 'stopped', 'operator.act'],
  monitor: ({ witness: traceSource, readings: { profile } }) => ({
    whole: {
      log: 'UNSEEN',
      wasDecided: false,
      someChildPosted: false,
      wasSplit: false,
      hasUnattributedAct: false,
      byHand: false,
    },
    child: { facts: INITIAL_CHILD_FACTS, hasPromised: false, hasLost: false, isStopped: false },
    step(before, childBefore, observation, membership) {
      if (before.byHand || isAllowedOperatorOverride(observation, profile))
        return { whole: { ...before, byHand: true }, child: childBefore };
      const facts = childFactsAfter(childBefore.facts, observation, traceSource);
      const child: GhostChild = {
        facts,
        hasPromised: childBefore.hasPromised || isPromiseStillOpen(facts),
        hasLost: childBefore.hasLost || facts.phase === 'lost',
        isStopped: childBefore.isStopped || observation.type === 'stopped',
      };
      const known = knownLogAfter(before.log, observation, traceSource);
      const isDecided = known === 'COMMIT' || known === 'ABORT';
      const whole: GhostGlobalState = {
        ...before,
        log: isDecided ? known : 'EMPTY',
        wasDecided: before.wasDecided || isDecided,
        someChildPosted: before.someChildPosted || facts.phase === 'posted',
        hasUnattributedAct: before.hasUnattributedAct || (membership === 'none' && facts.phase !== 'fresh'),
      };
      const wasSplit = before.wasSplit || isSplit(before, childBefore) || isSplit(whole, child);
      return { whole: { ...whole, wasSplit }, child };
    },
  }),
});

/**
 * Returns whether the children can close the composite without a coordinator: the log has a decision, or a required child has promised and
 * so has a timer. Until then T2 assumes that a coordinator runs (A7).
 */
export const canCloseWithoutCoordinator = (
  { wasDecided }: GhostGlobalState,
  { hasPromised }: GhostChild,
  kind: KindOfChild,
): boolean => wasDecided || (hasPromised && kind !== 'optional');

/** T1 and NoSplit are exercised only once a child has posted. */
export const hasPosted = ({ someChildPosted }: GhostGlobalState): boolean => someChildPosted;

export const PER_CHILD_PREDICATES = {
  T1: ({ someChildPosted, hasUnattributedAct }, { hasLost }) => !hasUnattributedAct && !(someChildPosted && hasLost),
  NoSplit: (whole, child) => !whole.hasUnattributedAct && !whole.wasSplit && !isSplit(whole, child),
  /** This is the goal that every run must reach, if the composite needs every required child to post. */
  T2: ({ log, someChildPosted, hasUnattributedAct, byHand }, { facts }, kind) => {
    const hasGhostLostTrack = hasUnattributedAct || byHand;
    if (hasGhostLostTrack || log === 'EMPTY') return false;
    if (kind === 'optional') return true;
    if (log === 'COMMIT') return facts.phase === 'posted' || facts.phase === 'read only';
    return !someChildPosted && !isPromiseStillOpen(facts);
  },
} as const satisfies Record<string, (whole: GhostGlobalState, child: GhostChild, kind: KindOfChild) => boolean>;
