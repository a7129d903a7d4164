/**
 * The mutations that the machines can express, as data: which rule changes, and to what. `model/registry/` says
 * what each breaks and what must catch it; `registry/expected-verdicts.ts` has the verdicts that we expect. Mutations
 * of documents, digests and receipts, which no machine reads, are in `binding-mutations.ts`.
 */

import { type ClauseId, expectedVerdict, withRegisteredText } from '../registry/index.ts';
import { FIELD_BEHAVIOURS } from './field-behaviours.ts';
import type { Mutation } from './mutation.ts';
import type { Rules } from './rules.ts';

/** Title and clauses are those of the registry's row; `withRegisteredText` says when a mutation has its own. */
interface MutationRule extends Pick<Mutation, 'change' | 'setting' | 'atMost'> {
  readonly id: `M-${string}`;
  readonly title?: string;
  readonly clauses?: readonly ClauseId[];
}

const caughtBy = (id: string): string => expectedVerdict(id)?.caughtBy[0].by ?? 'nothing';

export const MUTATIONS = (
  [
    {
      id: 'M-01',
      change: { accepts: 'other list' },
    },
    {
      id: 'M-05',
      change: { accepts: 'composite handle' },
    },
    {
      id: 'M-06',
      change: { accepts: 'other effect' },
    },
    {
      id: 'M-07',
      change: { cdlKey: 'id' },
    },
    {
      id: 'M-08',
      /** The registry adds in brackets what such a sink declares, which no schedule shows. */
      title: 'prepare has an external effect',
      change: { onPrepare: 'post' },
    },
    {
      id: 'M-09',
      change: { reservation: 'lost_on_crash' },
    },
    {
      id: 'M-10',
      change: { onStoreDown: 'promise_unreserved' },
    },
    {
      id: 'M-11',
      change: { accepts: 'revoked handle' },
    },
    {
      id: 'M-12',
      /** The registry's row has two changes; this is the first. */
      title: 'late prepare accepted without log check',
      change: { latePrepare: 'accept' },
      setting: { coordinator: 'rogue' },
    },
    {
      id: 'M-13',
      /** The registry names only AMB-04. */
      clauses: ['CEF-PRE-05'],
      change: { onPrepareAfterRelease: 'reserve_again' },
    },
    {
      id: 'M-14',
      change: { onReservationTimer: 'release_called_rejected' },
      atMost: 14,
    },
    {
      id: 'M-15',
      change: { ttlOnReprepare: 'restart' },
      setting: { coordinator: 'rogue' },
    },
    {
      id: 'M-16',
      change: { locks: 'per_sink' },
    },
    {
      id: 'M-17',
      change: { onReservationTimer: 'release' },
      atMost: 4,
    },
    {
      id: 'M-18',
      change: { onReservationTimer: 'post' },
    },
    {
      id: 'M-19',
      change: { onEmptyRead: 'wait' },
    },
    {
      id: 'M-20',
      change: { onLostCas: 'post' },
      atMost: 8,
    },
    {
      id: 'M-21',
      change: { onUnknownCas: 'assume_won' },
      atMost: 6,
    },
    {
      id: 'M-22',
      change: { onUnknownCas: 'assume_lost' },
    },
    {
      id: 'M-23',
      change: { onEmptyRead: 'cas_commit', commitWriters: 'any_participant' },
    },
    { id: 'M-24', change: { onHoldLimit: 'post' } },
    {
      id: 'M-25',
      change: { onHoldLimit: 'release' },
    },
    {
      id: 'M-26',
      change: { onEmptyRead: 'hold' },
    },
    {
      id: 'M-27',
      change: { onHoldRetry: 'stay' },
    },
    {
      id: 'M-28',
      change: { decisionTrust: 'relay' },
    },
    { id: 'M-29', change: { commitSent: 'before_cas' } },
    {
      id: 'M-30',
      change: { commitRequires: 'all_votes_but_one' },
      atMost: 10,
    },
    {
      id: 'M-31',
      /** The registry writes K for the coordinator. */
      title: 'CAS COMMIT reply lost, coordinator treats it as failure and aborts',
      change: { onUnknownCommit: 'declare_aborted' },
    },
    {
      id: 'M-32',
      change: { onRefusedAbort: 'declare_aborted' },
    },
    {
      id: 'M-33',
      change: { onTransientFailure: 'declare_aborted' },
    },
    {
      id: 'M-34',
      change: { onRestart: 'declare_aborted' },
      atMost: 6,
    },
    {
      id: 'M-35',
      change: { onAbort: 'declare_aborted' },
    },
    {
      id: 'M-36',
      change: { driveAll: 'false' },
    },
    {
      id: 'M-37',
      change: { effectuatedReceipt: 'commit_recorded' },
      atMost: 12,
    },
    {
      id: 'M-38',
      change: { compositeHandleCheck: 'never' },
    },
    {
      id: 'M-39',
      change: { onRevocation: 'release' },
    },
    {
      id: 'M-40',
      change: { log: 'stale_replica' },
    },
    {
      id: 'M-41',
      change: { log: 'two_registers' },
    },
    {
      id: 'M-42',
      change: { logGc: 'forget' },
    },
    {
      id: 'M-43',
      change: { log: 'volatile' },
    },
    {
      id: 'M-44',
      change: { log: 'read_then_write' },
    },
    {
      id: 'M-45',
      change: { operator: 'releases' },
    },
    { id: 'M-46', change: { operator: 'posts' } },
    {
      id: 'M-47',
      change: { onRepeatedCommit: 'post_again' },
      atMost: 16,
    },
    {
      id: 'M-48',
      /** The registry names only AMB-35. */
      clauses: ['CEF-DIG-23'],
      change: { onInterruptedPost: 'post_again' },
      setting: { post_atomic: 'two_step' },
    },
    {
      id: 'M-49',
      /** The registry writes K for the coordinator. */
      title: 'coordinator ignores a REJECTED vote',
      change: { onRejectedVote: 'ignore' },
    },
    {
      id: 'M-51',
      change: { optionalWhen: 'any' },
    },
    {
      id: 'M-52',
      /** The registry writes C for the composite. */
      title: 'optional failure blocks the composite',
      change: { optionalBlocks: 'yes' },
    },
    {
      id: 'M-55',
      change: { onUndo: 'reverse' },
    },
    {
      id: 'M-56',
      change: { afterContainment: 'effectuated' },
    },
    {
      id: 'M-57',
      change: { onFailedCompensation: 'contained' },
    },
    {
      id: 'M-58',
      change: { contained: 'existential' },
    },
    {
      id: 'M-59',
      /** The registry names only AMB-33. */
      clauses: ['CEF-CMP-05'],
      change: { reissue: 'anytime' },
    },
    {
      id: 'M-60',
      /** The registry names only AMB-17. */
      clauses: ['CEF-THM-04'],
      change: { cannotPost: 'unfenced' },
    },
  ] as const satisfies readonly MutationRule[]
).map((row) => ({ ...withRegisteredText(row), caughtBy: caughtBy(row.id) }));

export type MutationId = (typeof MUTATIONS)[number]['id'];

/** A mutation of the registry, or a wrong behaviour seen in the field. */
export function mutation(id: string): Mutation | undefined {
  return [...MUTATIONS, ...FIELD_BEHAVIOURS].find((candidate) => candidate.id === id);
}

/** The mutations that change a rule; with `value`, only those that change it to that value. */
export function mutationsOf(rule: keyof Rules, value?: string): readonly Mutation[] {
  return [...MUTATIONS, ...FIELD_BEHAVIOURS].filter(({ change }) => {
    const changed = (change as Partial<Rules>)[rule];
    return changed !== undefined && (value === undefined || changed === value);
  });
}
