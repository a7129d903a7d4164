/**
 * Each unsafe reading of the composite draft that a schedule shows, with its shortest one and the reading that repairs it.
 * `runs/review/` says which of them are defects of the text, and which only an implementer could arrive at.
 */

import type { PropertyId } from '../../properties/property.ts';
import type { CompositeBounds } from '../../sims/systems/composite/model-checked/bounds.ts';

export interface Defect {
  readonly ambiguity: `AMB-${string}`;
  readonly draft: string;
  readonly bounds: Partial<CompositeBounds>;
  /** Number of required children; 2 if absent. */
  readonly children?: number;
  /** Length of the shortest schedule for each property that fails, in registry steps. */
  readonly falls: Partial<Readonly<Record<PropertyId, number>>>;
  /** The registry's own measurement. */
  readonly registry: string;
  /** Why our number differs; absent if it does not. */
  readonly difference?: string;
  /** The draft in which none of these properties fails within the same bounds. */
  readonly repaired: string;
}

const lost = { lostReplies: 'of writes' } as const;

export const DEFECTS: readonly Defect[] = [
  {
    ambiguity: 'AMB-01',
    draft: 'reference+decision_trust=relay',
    bounds: {},
    falls: { I1: 7, I2: 5 },
    registry: 'I1 7, I2 4',
    difference: 'the receipt ABORTED comes in the handling of the answer that ABORT won, and counts',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-01',
    draft: 'reference+decision_trust=relay+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { T1: 6 },
    registry: 'T1 6',
    repaired: 'reference+coordinator=rogue',
  },
  {
    ambiguity: 'AMB-03',
    draft: 'reference+M-20',
    bounds: lost,
    falls: { I1: 4, T1: 6 },
    registry: 'I1 4, T1 6',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-04',
    draft: 'reference+late_prepare=accept+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { I3: 3 },
    registry: 'I3 3',
    repaired: 'reference+coordinator=rogue',
  },
  {
    ambiguity: 'AMB-04',
    draft: 'reference+late_prepare=read_then_reserve+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { I3: 3 },
    registry: 'I3 4',
    difference: 'the read that found the log empty is part of the prepare that it belongs to',
    repaired: 'reference+coordinator=rogue',
  },
  {
    ambiguity: 'AMB-05',
    draft: 'reference+coordinator=rogue',
    bounds: { rogueActs: 2 },
    falls: { NoSplit: 4 },
    registry: 'Split 4, T1 never',
    repaired: 'reference+coordinator=rogue+commit_guard=log_checks_votes',
  },
  {
    ambiguity: 'AMB-09',
    draft: 'reference+drive_all=false',
    bounds: { stops: 1 },
    falls: { RCPT: 7 },
    registry: 'RCPT 7',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-14',
    draft: 'reference+ehc_check=before_cas',
    bounds: { revocations: 1, logAccess: 'split' },
    falls: { CUR: 5 },
    registry: 'CUR 3',
    difference: 'the registry starts where every vote is in: two promises are before that',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-17',
    draft: 'reference+cannotpost=unfenced',
    bounds: { stops: 1 },
    falls: { FENCE: 8 },
    registry: 'FENCE 9',
    difference: 'the child that said that it cannot post is the one that posts',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-21',
    draft: 'reference+M-23',
    bounds: {},
    falls: { NoSplit: 4 },
    registry: 'Split 4, T1 never',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-22',
    draft: 'reference+cdl_key=id',
    bounds: { composites: 2 },
    falls: { EXTRA: 7, BIND: 7 },
    registry: 'EXTRA 5',
    difference: 'the registry leaves out that the coordinator hears the two votes before it writes COMMIT',
    repaired: 'reference',
  },
  {
    ambiguity: 'AMB-23',
    draft: 'reference+log_gc=forget',
    bounds: { ...lost, logCollections: 1 },
    falls: { A1: 2, T1: 9 },
    registry: 'A1 4, T1 9',
    difference: 'an ABORT that no party has read yet is forgotten too',
    repaired: 'reference+log_gc=tombstone',
  },
  {
    ambiguity: 'AMB-25',
    draft: 'reference+provider_autovoid=at_time',
    bounds: {},
    falls: { I2: 2, T1: 7 },
    registry: 'T1 8',
    difference: 'the child that posts reads COMMIT by its own timer and need not be told',
    repaired: 'reference',
  },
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
