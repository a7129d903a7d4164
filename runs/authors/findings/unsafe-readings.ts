/**
 * The readings of the specification that violate a property, each with the faults that it takes, and with a draft that
 * repairs it. `runs/review/` says which of them are defects of the text, and which are only pitfalls for implementers.
 */

import type { PropertyId } from '../../../properties/property.ts';
import type { CompositeBounds } from '../../../sims/systems/composite/model-checked/bounds.ts';

export interface UnsafeReading {
  /** The ambiguous passage that can be read in this way. */
  readonly ambiguity: `AMB-${string}`;
  /** The name of the draft that takes this reading. */
  readonly draft: string;
  /** The faults that are needed to show the violation. */
  readonly bounds: Partial<CompositeBounds>;
  /** The number of children. The default is 2. */
  readonly children?: number;
  /** Each violated property, with the number of steps in its shortest counterexample. */
  readonly falls: Partial<Readonly<Record<PropertyId, number>>>;
  /** The lengths that the registry states. They were not measured by this model checker, so they are a cross-check. */
  readonly registry: string;
  /** Why the lengths in `falls` differ from those of the registry, if they do. The generated docs print this text. */
  readonly difference?: string;
  /** The draft in which none of these properties fails within the same bounds. */
  readonly repaired: string;
}

const lost = { lostReplies: 'of writes' } as const;

export const UNSAFE_READINGS: readonly UnsafeReading[] = [
  // A child acts on the coordinator's message, without reading the log itself.
  {
    ambiguity: 'AMB-01',
    draft: 'reference+decision_trust=relay',
    bounds: {},
    falls: { I1: 7, I2: 5 },
    registry: 'I1 7, I2 4',
    difference: 'the receipt ABORTED comes in the handling of the answer that ABORT won, and counts',
    repaired: 'reference',
  },
  // With that same trust, a lying coordinator can make one child post and another release.
  {
    ambiguity: 'AMB-01',
    draft: 'reference+decision_trust=relay+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { T1: 6 },
    registry: 'T1 6',
    repaired: 'reference+coordinator=rogue',
  },
  // A child whose write of ABORT is refused posts, although the log may hold ABORT.
  {
    ambiguity: 'AMB-03',
    draft: 'reference+M-20',
    bounds: lost,
    falls: { I1: 4, T1: 6 },
    registry: 'I1 4, T1 6',
    repaired: 'reference',
  },
  // A child accepts a prepare after the decision, without asking the log.
  {
    ambiguity: 'AMB-04',
    draft: 'reference+late_prepare=accept+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { I3: 3 },
    registry: 'I3 3',
    repaired: 'reference+coordinator=rogue',
  },
  // A child asks the log before it reserves, so the decision can fall between the two steps.
  {
    ambiguity: 'AMB-04',
    draft: 'reference+late_prepare=read_then_reserve+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { I3: 3 },
    registry: 'I3 4',
    difference: 'the read that found the log empty is part of the prepare that it belongs to',
    repaired: 'reference+coordinator=rogue',
  },
  // The log accepts COMMIT from a lying coordinator, although a child has not prepared.
  {
    ambiguity: 'AMB-05',
    draft: 'reference+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { NoSplit: 4 },
    registry: 'Split 4, T1 never',
    repaired: 'reference+coordinator=rogue+commit_guard=log_checks_votes',
  },
  // After one child cannot post, the coordinator does not send the decision to the remaining children again.
  {
    ambiguity: 'AMB-09',
    draft: 'reference+drive_all=false',
    bounds: { stops: 1 },
    falls: { RCPT: 7 },
    registry: 'RCPT 7',
    repaired: 'reference',
  },
  // The composite's authorization is checked before COMMIT is written, and is revoked in between.
  {
    ambiguity: 'AMB-14',
    draft: 'reference+ehc_check=before_cas',
    bounds: { revocations: 1, logAccess: 'split' },
    falls: { CUR: 5 },
    registry: 'CUR 3',
    difference: 'the registry starts where every vote is in: two promises are before that',
    repaired: 'reference',
  },
  // A child reports that it cannot post, and posts later all the same.
  {
    ambiguity: 'AMB-17',
    draft: 'reference+cannotpost=unfenced',
    bounds: { stops: 1 },
    falls: { FENCE: 8 },
    registry: 'FENCE 9',
    difference: 'the child that said that it cannot post is the one that posts',
    repaired: 'reference',
  },
  // A child writes COMMIT into an empty log.
  {
    ambiguity: 'AMB-21',
    draft: 'reference+M-23',
    bounds: {},
    falls: { NoSplit: 4 },
    registry: 'Split 4, T1 never',
    repaired: 'reference',
  },
  // The log keeps a decision under the id alone, so two composites with one id share a decision.
  {
    ambiguity: 'AMB-22',
    draft: 'reference+cdl_key=id',
    bounds: { composites: 2 },
    falls: { EXTRA: 7, BIND: 7 },
    registry: 'EXTRA 5',
    difference: 'the registry leaves out that the coordinator hears the two votes before it writes COMMIT',
    repaired: 'reference',
  },
  // The log deletes an old decision, so the composite can be decided again.
  {
    ambiguity: 'AMB-23',
    draft: 'reference+log_gc=forget',
    bounds: { ...lost, logCollections: 1 },
    falls: { A1: 2, T1: 9 },
    registry: 'A1 4, T1 9',
    difference: 'an ABORT that no party has read yet is forgotten too',
    repaired: 'reference+log_gc=tombstone',
  },
  // A provider voids a promised reservation by itself after some time.
  {
    ambiguity: 'AMB-25',
    draft: 'reference+provider_autovoid=at_time',
    bounds: {},
    falls: { I2: 2, T1: 7 },
    registry: 'T1 8',
    difference: 'the child that posts reads COMMIT by its own timer and need not be told',
    repaired: 'reference',
  },
  // One compensation is enough to report that the damage is contained, although two children have posted.
  {
    ambiguity: 'AMB-32',
    draft: 'reference+contained=existential',
    bounds: { stops: 1 },
    children: 3,
    falls: { COVER: 15 },
    registry: 'COVER 3 after the split',
    difference: 'eleven steps to the split and its receipt, and both compensations are issued in one handling',
    repaired: 'reference',
  },
  // A second compensation is issued while the first is still unanswered.
  {
    ambiguity: 'AMB-33',
    draft: 'reference+reissue=anytime',
    bounds: { stops: 1 },
    falls: { DUP: 11 },
    registry: 'DUP 4 after the split',
    difference: 'eight steps to the split and its receipt, and the second issue alone is a double',
    repaired: 'reference',
  },
];
