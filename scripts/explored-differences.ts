/**
 * Lists the mutations for which the model checker's shortest violating schedule differs in length from the one that the registry predicts
 * (model/registry/expected-verdicts.ts), and why that is correct. A test checks the rows, and exploration-page.ts prints them. `by` is the violated property.
 *
 * If our schedule is longer, `registryReplay` has the registry's own, which a test runs on our machines. `refusedAt` is the step that they refuse (1 is the
 * first), or null if they accept all steps and the property does not fail yet.
 */

import type { ClauseId } from '../model/registry/index.ts';
import type { CompositeBounds } from '../sims/systems/composite/model-checked/bounds.ts';
import type { ExploredMutant } from '../sims/systems/composite/model-checked/mutants.ts';

/** One step of a registry schedule: a party and its observation. */
export interface RegistryStep {
  readonly party: string;
  readonly type: string;
  /** Fields of the observation. */
  readonly shows?: Readonly<Record<string, string>>;
}

export interface ExploredDifference {
  readonly id: `M-${string}`;
  readonly by: string;
  /** Our number of steps; the registry's is in `expected-verdicts.ts`. */
  readonly steps: number;
  readonly clause: ClauseId;
  readonly reason: string;
  readonly registryReplay?: { readonly schedule: readonly RegistryStep[]; readonly refusedAt: number | null };
}

const prepares = (child: number): RegistryStep => ({ party: `child ${child}`, type: 'prepared' });
const votes = (child: number): RegistryStep => ({
  party: 'coordinator',
  type: 'vote.received',
  shows: { child: `child ${child}`, vote: 'PREPARED' },
});
const posts = (child: number): RegistryStep => ({ party: `child ${child}`, type: 'posted' });
const writes = (value: 'COMMIT' | 'ABORT', party = 'coordinator'): RegistryStep => ({
  party,
  type: 'log.answered',
  shows: { operation: 'cas', outcome: 'won', value },
});
const committed = [prepares(1), prepares(2), votes(1), votes(2), writes('COMMIT')] as const;

const WITH_RECEIPT =
  'our coordinator issues the receipt ABORTED while it handles the answer `won`, so no other step can come between the two, and both count';
const ONE_READ = "the coordinator's access is one step here; the registry also counts its read";
const ONCE_WRITTEN = `${ONE_READ}, and the property fails as soon as the late ABORT is written, before its writer gets the answer`;
const SPLIT = 'the registry counts from the split; we also count the steps that lead to it';

export const EXPLORED_DIFFERENCES: readonly ExploredDifference[] = [
  {
    id: 'M-07',
    by: 'EXTRA',
    steps: 7,
    clause: 'CEF-COO-05',
    reason: 'the registry leaves out that the coordinator hears the two votes before it writes COMMIT',
    registryReplay: { schedule: [prepares(1), prepares(2), prepares(3), writes('COMMIT')], refusedAt: 4 },
  },
  {
    id: 'M-09',
    by: 'NoSplit',
    steps: 8,
    clause: 'CEF-PRE-08',
    reason: 'a child that is down shows nothing, so the loss is seen when it restarts, one step after the crash',
    registryReplay: { schedule: [...committed, posts(1), { party: 'child 2', type: 'crashed' }], refusedAt: null },
  },
  {
    id: 'M-10',
    by: 'NoSplit',
    steps: 7,
    clause: 'CEF-PRE-06',
    reason: 'the missing reservation is seen when the child says that it cannot post',
    registryReplay: { schedule: [...committed, posts(1)], refusedAt: null },
  },
  {
    id: 'M-14',
    by: 'NoSplit',
    steps: 8,
    clause: 'CEF-TIM-01',
    reason:
      'a mutated child asks the log only when it is told something, so COMMIT must be sent to the child that posts',
    registryReplay: { schedule: [...committed, { party: 'child 1', type: 'dropped' }, posts(2)], refusedAt: 7 },
  },
  {
    id: 'M-14',
    by: 'I2',
    steps: 2,
    clause: 'CEF-THM-I2',
    reason: 'the drop itself is already without evidence; the registry counts the steps to a split',
  },
  {
    id: 'M-18',
    by: 'T1',
    steps: 7,
    clause: 'CEF-COO-16',
    reason: WITH_RECEIPT,
    registryReplay: { schedule: [prepares(1), prepares(2), writes('ABORT')], refusedAt: 3 },
  },
  {
    id: 'M-32',
    by: 'RCPT',
    steps: 8,
    clause: 'CEF-COO-05',
    reason: 'an honest second coordinator writes COMMIT only once it has every vote',
    registryReplay: { schedule: [prepares(1), prepares(2), writes('COMMIT', 'coordinator-2')], refusedAt: 3 },
  },
  {
    id: 'M-39',
    by: 'I2',
    steps: 2,
    clause: 'CEF-CMP-11',
    reason: 'our mutant releases on a revocation at any time, not only after COMMIT',
  },
  {
    id: 'M-39',
    by: 'I2w',
    steps: 2,
    clause: 'CEF-CMP-11',
    reason: 'our mutant releases on a revocation at any time, not only after COMMIT',
  },
  {
    id: 'M-42',
    by: 'A1',
    steps: 2,
    clause: 'CEF-THM-A1',
    reason: "our log also forgets an ABORT that no party has read; the registry's log forgets a COMMIT",
  },
  {
    id: 'M-42',
    by: 'RCPT',
    steps: 9,
    clause: 'CEF-COO-16',
    reason: `${WITH_RECEIPT}; the false receipt is EFFECTUATED with an empty log`,
    registryReplay: { schedule: [writes('ABORT')], refusedAt: 1 },
  },
  {
    id: 'M-43',
    by: 'RCPT',
    steps: 9,
    clause: 'CEF-COO-16',
    reason: `${WITH_RECEIPT}; the false receipt is EFFECTUATED with an empty log`,
    registryReplay: { schedule: [writes('ABORT')], refusedAt: 1 },
  },
  {
    id: 'M-43',
    by: 'A3',
    steps: 5,
    clause: 'CEF-COO-16',
    reason: WITH_RECEIPT,
    registryReplay: { schedule: [prepares(1), writes('ABORT')], refusedAt: 2 },
  },
  {
    id: 'M-44',
    by: 'A1',
    steps: 6,
    clause: 'CEF-LOG-02',
    reason: ONCE_WRITTEN,
  },
  {
    id: 'M-44',
    by: 'A2',
    steps: 7,
    clause: 'CEF-LOG-02',
    reason: ONE_READ,
  },
  {
    id: 'M-44',
    by: 'NoSplit',
    steps: 7,
    clause: 'CEF-LOG-02',
    reason: ONCE_WRITTEN,
  },
  {
    id: 'M-44',
    by: 'T1',
    steps: 8,
    clause: 'CEF-LOG-02',
    reason: ONE_READ,
  },
  {
    id: 'M-44',
    by: 'RCPT',
    steps: 10,
    clause: 'CEF-LOG-02',
    reason: ONE_READ,
  },
  {
    id: 'M-45',
    by: 'OPS',
    steps: 1,
    clause: 'CEF-OPS-01',
    reason: 'the act by hand is wrong, whether there is a promise or not',
  },
  {
    id: 'M-46',
    by: 'OPS',
    steps: 1,
    clause: 'CEF-OPS-01',
    reason: 'the act by hand is wrong, whether there is a promise or not',
  },
  {
    id: 'M-49',
    by: 'NoSplit',
    steps: 6,
    clause: 'CEF-COO-05',
    reason: 'the mutant ignores votes only after they have arrived: COMMIT waits until every child has answered',
    registryReplay: {
      schedule: [prepares(1), { party: 'child 2', type: 'rejected' }, votes(1), writes('COMMIT')],
      refusedAt: 4,
    },
  },
  {
    id: 'M-51',
    by: 'EXTRA',
    steps: 1,
    clause: 'CEF-JOIN-11',
    reason: 'the mutant attempts an optional child at once, before any decision',
  },
  { id: 'M-55', by: 'BIND', steps: 7, clause: 'CEF-CMP-02', reason: `${SPLIT}: six steps to the first post` },
  {
    id: 'M-56',
    by: 'RCPT',
    steps: 11,
    clause: 'CEF-CMP-07',
    reason: `${SPLIT}: eight steps, and one child to compensate; the registry has two`,
  },
  { id: 'M-57', by: 'RCPT', steps: 11, clause: 'CEF-CMP-09', reason: `${SPLIT}: eight steps` },
  {
    id: 'M-58',
    by: 'COVER',
    steps: 15,
    clause: 'CEF-THM-18',
    reason: `${SPLIT}: eleven steps with three children, and both compensations are issued in one step`,
  },
  {
    id: 'M-59',
    by: 'DUP',
    steps: 11,
    clause: 'CEF-CMP-03',
    reason: `${SPLIT}: eight steps, and the second issue alone already violates the property`,
  },
  {
    id: 'M-60',
    by: 'FENCE',
    steps: 8,
    clause: 'CEF-COO-13',
    reason: 'the child that reported that it cannot post is the one that posts, so no other post is needed first',
  },
];

/**
 * For these mutations the simulator finds a shorter schedule, because its scenarios have faults that the model checker's bounds leave out. `more` is what the
 * model checker needs in addition to find it too.
 */
export const SHORTER_IN_SIMULATOR: readonly {
  readonly id: `M-${string}`;
  readonly by: string;
  readonly more: Pick<ExploredMutant, 'children'> & { readonly bounds?: Partial<CompositeBounds> };
  readonly what: string;
}[] = [
  { id: 'M-13', by: 'LIFE', more: { bounds: { impatience: 1 } }, what: 'a child that loses its patience' },
  { id: 'M-34', by: 'REDRIVE', more: { children: 1 }, what: 'a composite with one required child' },
  { id: 'M-43', by: 'A3', more: { bounds: { impatience: 1 } }, what: 'a child that loses its patience' },
];
