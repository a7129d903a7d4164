/**
 * The bugs that can be planted in the machines, as data. In a row, `change` gives a rule its wrong value, and `setting`
 * sets switches without which the bug cannot show. A row with `atMost` is checked in CI, where its counterexample must
 * shrink to at most so many steps.
 *
 * `model/registry/` has each mutation's title, the clauses that it violates, and the property that must catch it. The
 * bugs of digests, handles and receipts, which no machine reads, are in `binding-mutations.ts`.
 */

import { type ClauseId, expectedVerdict, withRegisteredText } from '../registry/index.ts';
import type { Mutation } from './mutation.ts';
import { REPORTED_BUGS } from './reported-bugs.ts';
import type { Rules } from './rules.ts';

/** A row takes its title and clauses from the registry, unless it has its own. */
interface MutationRule extends Pick<Mutation, 'change' | 'setting' | 'atMost'> {
  readonly id: `M-${string}`;
  readonly title?: string;
  readonly clauses?: readonly ClauseId[];
}

/** The first of the properties that the registry expects to fail. */
const caughtBy = (id: string): string => expectedVerdict(id)?.caughtBy[0].by ?? 'nothing';

export const MUTATIONS = (
  [
    // A child accepts a handle for another list of children under the same composite id.
    {
      id: 'M-01',
      change: { accepts: 'other list' },
    },
    // A child takes the coordinator's composite handle as a permission to post.
    {
      id: 'M-05',
      change: { accepts: 'composite handle' },
    },
    // A child trusts the coordinator's description of the act, although its own pending effect differs.
    {
      id: 'M-06',
      change: { accepts: 'other effect' },
    },
    // The log finds a decision by the composite's id alone, without its digest.
    {
      id: 'M-07',
      change: { cdlKey: 'id' },
    },
    // A child makes its effect when it is only asked to prepare.
    {
      id: 'M-08',
      /** The title in the registry also says what such a sink declares, which no run shows. */
      title: 'prepare has an external effect',
      change: { onPrepare: 'post' },
    },
    // A crash makes a child lose the reservation that it has promised.
    {
      id: 'M-09',
      change: { reservation: 'lost_on_crash' },
    },
    // A child promises without a reservation while its consume store is down.
    {
      id: 'M-10',
      change: { onStoreDown: 'promise_unreserved' },
    },
    // A child accepts a handle that was revoked before the prepare.
    {
      id: 'M-11',
      change: { accepts: 'revoked handle' },
    },
    // A child promises without asking the log whether the composite is already decided.
    {
      id: 'M-12',
      /** The registry's row has two changes; this is the first. */
      title: 'late prepare accepted without log check',
      change: { latePrepare: 'accept' },
      setting: { coordinator: 'rogue' },
    },
    // A child that has released reserves again on a late prepare.
    {
      id: 'M-13',
      /** The registry names only an ambiguity, and no clause. */
      clauses: ['CEF-PRE-05'],
      change: { onPrepareAfterRelease: 'reserve_again' },
    },
    // A child releases on its timer, and calls that a rejection.
    {
      id: 'M-14',
      change: { onReservationTimer: 'release_called_rejected' },
      atMost: 14,
    },
    // A repeated prepare restarts the TTL, so a lying coordinator can keep a reservation for ever.
    {
      id: 'M-15',
      change: { ttlOnReprepare: 'restart' },
      setting: { coordinator: 'rogue' },
    },
    // A sink has one lock for all composites, so a child in HOLD blocks the others.
    {
      id: 'M-16',
      change: { locks: 'per_sink' },
    },
    // A child releases on its timer without asking the log.
    {
      id: 'M-17',
      change: { onReservationTimer: 'release' },
      atMost: 4,
    },
    // A child posts on its timer without asking the log.
    {
      id: 'M-18',
      change: { onReservationTimer: 'post' },
    },
    // A child that finds the log empty after its TTL only waits, and never writes ABORT.
    {
      id: 'M-19',
      change: { onEmptyRead: 'wait' },
    },
    // A child whose write of ABORT has lost posts, even if the log holds ABORT.
    {
      id: 'M-20',
      change: { onLostCas: 'post' },
      atMost: 8,
    },
    // A child gets no reply to its write of ABORT, and releases.
    {
      id: 'M-21',
      change: { onUnknownCas: 'assume_won' },
      atMost: 6,
    },
    // A child gets no reply to its write of ABORT, and posts.
    {
      id: 'M-22',
      change: { onUnknownCas: 'assume_lost' },
    },
    // A child writes COMMIT into an empty log.
    {
      id: 'M-23',
      change: { onEmptyRead: 'cas_commit', commitWriters: 'any_participant' },
    },
    // A child posts when it has been in HOLD for too long.
    { id: 'M-24', change: { onHoldLimit: 'post' } },
    // A child releases when it has been in HOLD for too long.
    {
      id: 'M-25',
      change: { onHoldLimit: 'release' },
    },
    // A child goes to HOLD although the log has answered that it is empty.
    {
      id: 'M-26',
      change: { onEmptyRead: 'hold' },
    },
    // A child in HOLD never asks the log again.
    {
      id: 'M-27',
      change: { onHoldRetry: 'stay' },
    },
    // A child obeys the coordinator's message without reading the log.
    {
      id: 'M-28',
      change: { decisionTrust: 'relay' },
    },
    // The coordinator sends COMMIT before it has written it to the log.
    { id: 'M-29', change: { commitSent: 'before_cas' } },
    // The coordinator commits although one vote is missing.
    {
      id: 'M-30',
      change: { commitRequires: 'all_votes_but_one' },
      atMost: 10,
    },
    // The coordinator gets no reply to its write of COMMIT, and announces an abort.
    {
      id: 'M-31',
      /** The title in the registry abbreviates the coordinator. */
      title: 'CAS COMMIT reply lost, coordinator treats it as failure and aborts',
      change: { onUnknownCommit: 'declare_aborted' },
    },
    // The coordinator goes on aborting although the log has answered with COMMIT.
    {
      id: 'M-32',
      change: { onRefusedAbort: 'declare_aborted' },
    },
    // The coordinator announces an abort because a child is slow to answer the commit.
    {
      id: 'M-33',
      change: { onTransientFailure: 'declare_aborted' },
    },
    // A restarted coordinator announces an abort without reading the log.
    {
      id: 'M-34',
      change: { onRestart: 'declare_aborted' },
      atMost: 6,
    },
    // The coordinator announces an abort without writing it to the log.
    {
      id: 'M-35',
      change: { onAbort: 'declare_aborted' },
    },
    // The coordinator stops sending COMMIT to the others once one child cannot post.
    {
      id: 'M-36',
      change: { driveAll: 'false' },
    },
    // The coordinator reports success as soon as COMMIT is recorded, before the children have posted.
    {
      id: 'M-37',
      change: { effectuatedReceipt: 'commit_recorded' },
      atMost: 12,
    },
    // The coordinator commits without checking that its composite handle is still current.
    {
      id: 'M-38',
      change: { compositeHandleCheck: 'never' },
    },
    // A child releases without asking the log when its handle is revoked.
    {
      id: 'M-39',
      change: { onRevocation: 'release' },
    },
    // The log serves reads from a replica that is behind.
    {
      id: 'M-40',
      change: { log: 'stale_replica' },
    },
    // The two nodes of the log decide separately.
    {
      id: 'M-41',
      change: { log: 'two_registers' },
    },
    // The log deletes a decision that a child may still need.
    {
      id: 'M-42',
      change: { logGc: 'forget' },
    },
    // The log forgets its decision in a restart.
    {
      id: 'M-43',
      change: { log: 'volatile' },
    },
    // The log reads and then writes in place of an atomic CAS.
    {
      id: 'M-44',
      change: { log: 'read_then_write' },
    },
    // An operator releases a child directly, without the log.
    {
      id: 'M-45',
      change: { operator: 'releases' },
    },
    // An operator posts a child directly, without the log.
    { id: 'M-46', change: { operator: 'posts' } },
    // A repeated COMMIT makes a child post again.
    {
      id: 'M-47',
      change: { onRepeatedCommit: 'post_again' },
      atMost: 16,
    },
    // A child crashes between its effect and the record of it, and then posts again.
    {
      id: 'M-48',
      /** The registry names only an ambiguity, and no clause. */
      clauses: ['CEF-DIG-23'],
      change: { onInterruptedPost: 'post_again' },
      setting: { post_atomic: 'two_step' },
    },
    // The coordinator counts a vote of no as a vote of yes.
    {
      id: 'M-49',
      /** The title in the registry abbreviates the coordinator. */
      title: 'coordinator ignores a REJECTED vote',
      change: { onRejectedVote: 'ignore' },
    },
    // An optional child is attempted before the required ones have posted.
    {
      id: 'M-51',
      change: { optionalWhen: 'any' },
    },
    // The composite waits for an optional child.
    {
      id: 'M-52',
      /** The title in the registry abbreviates the composite. */
      title: 'optional failure blocks the composite',
      change: { optionalBlocks: 'yes' },
    },
    // The handle that has posted an effect can also reverse it.
    {
      id: 'M-55',
      change: { onUndo: 'reverse' },
    },
    // A split that has been compensated is reported as a success.
    {
      id: 'M-56',
      change: { afterContainment: 'effectuated' },
    },
    // A failed compensation is reported as if the split were contained.
    {
      id: 'M-57',
      change: { onFailedCompensation: 'contained' },
    },
    // A split counts as contained after one of several effects is compensated.
    {
      id: 'M-58',
      change: { contained: 'existential' },
    },
    // A second compensation is issued while the first is unanswered.
    {
      id: 'M-59',
      /** The registry names only an ambiguity, and no clause. */
      clauses: ['CEF-CMP-05'],
      change: { reissue: 'anytime' },
    },
    // A child posts after it has reported that it cannot.
    {
      id: 'M-60',
      /** The registry names only an ambiguity, and no clause. */
      clauses: ['CEF-THM-04'],
      change: { cannotPost: 'unfenced' },
    },
  ] as const satisfies readonly MutationRule[]
).map((row) => ({ ...withRegisteredText(row), caughtBy: caughtBy(row.id) }));

export type MutationId = (typeof MUTATIONS)[number]['id'];

/** Finds a mutation by its id, among those of the registry and the bugs from public reports. */
export function mutation(id: string): Mutation | undefined {
  return [...MUTATIONS, ...REPORTED_BUGS].find((candidate) => candidate.id === id);
}

/** The mutations that change a rule; with `value`, only those that change it to that value. */
export function mutationsOf(rule: keyof Rules, value?: string): readonly Mutation[] {
  return [...MUTATIONS, ...REPORTED_BUGS].filter(({ change }) => {
    const changed = (change as Partial<Rules>)[rule];
    return changed !== undefined && (value === undefined || changed === value);
  });
}
