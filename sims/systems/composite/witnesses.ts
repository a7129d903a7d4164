/**
 * A *witness* is a notable situation, such as a child that loses the race at the log. A campaign that meets none proves little. This file
 * lists the witnesses, and counts them from the campaign's total for each observation id, at no cost per run. An id stands for an *abstract
 * observation*, which lacks its time and names.
 */
import type { CompositeState } from '../../../model/names.ts';
import type { AbstractObservation } from '../../../properties/compiled/abstract-observation.ts';
import type { WitnessCount } from '../../../properties/results/result.ts';
import type { CompiledDraft } from '../../composite/compiled-draft.ts';
import type { Counters } from '../../run/counters.ts';

interface Witness {
  readonly id: string;
  readonly about: string;
  /** Selects the abstract observations that show the situation. No observation shows a restart on COMMIT, so the simulator counts that itself. */
  readonly counts: ((observation: AbstractObservation) => boolean) | 'restarts on COMMIT';
}

/** These three build a test of abstract observations. This one selects a reply to a compare-and-swap by this role. */
const casAnswered =
  (role: AbstractObservation['role'], outcome: string, value?: string) =>
  ({ role: from, body }: AbstractObservation) =>
    from === role &&
    body.type === 'log.answered' &&
    body.operation === 'cas' &&
    body.outcome === outcome &&
    (value === undefined || body.value === value);
const fault =
  (name: string) =>
  ({ body }: AbstractObservation) =>
    body.type === 'fault' && body.fault === name;
const rejected =
  (code: string) =>
  ({ body }: AbstractObservation) =>
    body.type === 'rejected' && body.code === code;

/** A composite ends as QUORUM_MET if enough children of a quorum have posted, and as ATTEMPTED under the join rule BEST_EFFORT. */
const SUCCESSFUL_ENDS: readonly CompositeState[] = ['EFFECTUATED', 'QUORUM_MET', 'ATTEMPTED'];

export const WITNESSES: readonly Witness[] = [
  {
    id: 'effectuated',
    about: 'receipt EFFECTUATED, QUORUM_MET or ATTEMPTED',
    counts: ({ body }) => body.type === 'receipt' && SUCCESSFUL_ENDS.includes(body.state),
  },
  {
    id: 'aborted',
    about: 'receipt ABORTED',
    counts: ({ body }) => body.type === 'receipt' && body.state === 'ABORTED',
  },
  { id: 'hold entered', about: 'a child entered HOLD', counts: ({ body }) => body.type === 'held' },
  {
    id: 'timer on a promise',
    about: 'a reservation timer fired',
    counts: ({ role, body }) => role === 'child' && body.type === 'timer.fired' && body.timer === 'reservation',
  },
  { id: 'child won', about: 'a child won the CAS of ABORT', counts: casAnswered('child', 'won') },
  {
    id: 'child lost to COMMIT',
    about: "a child's CAS was refused with COMMIT",
    counts: casAnswered('child', 'refused', 'COMMIT'),
  },
  {
    id: 'child lost to ABORT',
    about: "a child's CAS was refused with ABORT",
    counts: casAnswered('child', 'refused', 'ABORT'),
  },
  {
    id: 'coordinator lost to ABORT',
    about: "the coordinator's CAS was refused with ABORT",
    counts: casAnswered('coordinator', 'refused', 'ABORT'),
  },
  {
    id: 'coordinator found COMMIT',
    about: "the coordinator's CAS was refused with COMMIT",
    counts: casAnswered('coordinator', 'refused', 'COMMIT'),
  },
  {
    id: 'coordinator in doubt',
    about: "the outcome of the coordinator's CAS was unknown",
    counts: casAnswered('coordinator', 'unknown'),
  },
  { id: 'child in doubt', about: "the outcome of a child's CAS was unknown", counts: casAnswered('child', 'unknown') },
  {
    id: 'refused without value',
    about: 'a CAS was refused without the value',
    counts: ({ body }) => body.type === 'log.answered' && body.outcome === 'refused_no_value',
  },
  {
    id: 'reply lost after the write',
    about: 'a CAS took effect and its reply was lost',
    counts: fault('reply lost after the write'),
  },
  { id: 'log outage', about: 'a party lost the log for a while', counts: ({ body }) => body.type === 'log.down' },
  {
    id: 'coordinator crashed',
    about: 'the coordinator crashed',
    counts: ({ role, body }) => role === 'coordinator' && body.type === 'crashed',
  },
  {
    id: 'child crashed',
    about: 'a sink crashed',
    counts: ({ role, body }) => role === 'child' && body.type === 'crashed',
  },
  { id: 'restart on COMMIT', about: 'the coordinator restarted with COMMIT recorded', counts: 'restarts on COMMIT' },
  { id: 'late prepare refused', about: 'a first prepare found the log decided', counts: rejected('LATE_PREPARE') },
  {
    id: 'tombstone',
    about: 'a decision burned a handle that never prepared',
    counts: ({ body }) => body.type === 'tombstone',
  },
  {
    id: 'repeated prepare',
    about: 'a promise was answered again',
    counts: ({ body }) => body.type === 'prepared' && body.repeat === true,
  },
  { id: 'act refused', about: 'a sink refused the act', counts: rejected('ACT_REFUSED') },
  { id: 'consume store down', about: 'a prepare failed closed with EF-081', counts: rejected('EF-081') },
  { id: 'message lost', about: 'a message was lost', counts: fault('message lost') },
  { id: 'message repeated', about: 'a message arrived twice', counts: fault('message repeated') },
  {
    id: 'party cut off',
    about: 'a party was partitioned from the others',
    counts: fault('cut off from the other parties'),
  },
];

export function countWitnesses(compiled: CompiledDraft, counters: Counters): readonly WitnessCount[] {
  return WITNESSES.map(({ id, about, counts }) => {
    if (counts === 'restarts on COMMIT') return { id, about, count: counters.restartsOnCommit };
    const count = compiled.abstractObservations.reduce(
      (sum, observation, index) => (counts(observation) ? sum + (counters.timesObserved[index] ?? 0) : sum),
      0,
    );
    return { id, about, count };
  });
}
