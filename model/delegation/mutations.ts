/**
 * The bugs that can be planted in the gate's machines, as data. In a row, `change` gives a rule its wrong value, and
 * `caughtBy` names the properties that must then fail:
 *
 * - GATE-LEAK: no budget is free while an effect of its canceled task is neither reversed nor written off.
 * - GATE-RELEASE, GATE-WRITEOFF: only evidence or a write-off frees the budget, and only a person writes off.
 * - GATE-BIND, GATE-MIX: evidence counts only with the organization's signature, and only for its own task.
 * - GATE-ONCE, GATE-DOUBLE: no effect is made twice, and none is reversed twice.
 * - GATE-APPROVAL: a call that needs approval is made only after exactly that call was approved.
 * - GATE-DURA, GATE-SURF: an open obligation survives a restart, and is shown as pending to the batch jobs.
 * - GATE-FINAL, GATE-LATE: the first terminal status stays, and a success after it opens an obligation.
 * - GATE-CLOSE: every obligation ends, and the budget is freed.
 */
import { type ClauseId, withRegisteredText } from '../registry/index.ts';
import type { DelegationPropertyName } from './property-names.ts';
import type { DelegationRules, DelegationSwitches } from './rules.ts';

/** The names of the example tasks in `examples/a2a`. */
export type Example = 'purchase' | 'price-list' | 'report-upload' | 'transfers' | 'hotel';

export interface DelegationMutation {
  readonly id: string;
  readonly title: string;
  /** The rule's clauses, as in the registry row. */
  readonly clauses: readonly string[];
  readonly change: Partial<DelegationRules>;
  /**
   * Switches that the mutation needs besides its rule, if the reference never reaches the situation with its own
   * switches.
   */
  readonly setting?: Partial<DelegationSwitches>;
  /** Task class that the mutation needs, if the example has another one. */
  readonly taskClass?: string;
  /** The example task that shows the mutation. The default is `purchase`. */
  readonly example?: Example;
  /**
   * All of these must fail. If the list is empty, the delegator copes with the change, and a failure would be a false
   * alarm.
   */
  readonly caughtBy: readonly DelegationPropertyName[];
}

/** A mutation that `model/registry/` lists. It takes its title from there, and its clauses unless it has its own. */
type RegisteredMutation = Omit<DelegationMutation, 'id' | 'title' | 'clauses'> & {
  readonly id: `M-${string}`;
  readonly clauses?: readonly ClauseId[];
};

const REGISTERED: readonly RegisteredMutation[] = [
  // The status `canceled` frees the budget.
  {
    id: 'M-62',
    change: { onCanceled: 'free the budget' },
    caughtBy: ['GATE-LEAK'],
  },
  // A timeout frees the budget.
  {
    id: 'M-63',
    change: { onTimeout: 'free the budget' },
    caughtBy: ['GATE-LEAK'],
  },
  // A declaration that another organization has signed is accepted.
  {
    id: 'M-64',
    change: { evidenceBinding: 'declarations of other organizations' },
    caughtBy: ['GATE-LEAK', 'GATE-BIND'],
  },
  // A declaration about another task is accepted.
  {
    id: 'M-65',
    /** The registry names only an ambiguity, and no clause. */
    clauses: ['GATE-05', 'GATE-36'],
    change: { evidenceBinding: 'declarations for other tasks' },
    caughtBy: ['GATE-LEAK', 'GATE-MIX'],
  },
  // An acknowledgement without a signature is accepted.
  {
    id: 'M-66',
    /** The registry names only an ambiguity, and no clause. */
    clauses: ['GATE-05', 'GATE-35'],
    change: { evidenceBinding: 'unsigned acknowledgements' },
    caughtBy: ['GATE-LEAK', 'GATE-BIND'],
  },
  // An acknowledgement frees the budget although the task is still running.
  {
    id: 'M-67',
    /** The registry names only an ambiguity, and no clause. */
    clauses: ['GATE-16', 'GATE-37'],
    change: { holdOffAt: 'ack' },
    caughtBy: ['GATE-LEAK'],
  },
  // A restart of the delegator loses an open obligation.
  {
    id: 'M-68',
    change: { durable: 'false' },
    caughtBy: ['GATE-DURA', 'GATE-LEAK'],
  },
  // The delegator repeats its request to compensate under a new idempotency key.
  {
    id: 'M-69',
    change: { retryKey: 'a new one' },
    caughtBy: ['GATE-DOUBLE'],
  },
  // The organization reverses again when a request is repeated under the same key.
  {
    id: 'M-70',
    change: { onRepeat: 'reverse again' },
    caughtBy: ['GATE-DOUBLE'],
  },
  // A failed task opens no obligation.
  {
    id: 'M-71',
    change: { gatedStates: 'all_but_failed' },
    caughtBy: ['GATE-LEAK'],
  },
  // The error "not cancelable" is taken for an acknowledgement.
  {
    id: 'M-72',
    change: { onNotCancelable: 'an acknowledgement' },
    caughtBy: ['GATE-LEAK'],
  },
  // The revocation of the organization's identity frees the budget.
  {
    id: 'M-73',
    change: { onIdentityRevoked: 'release' },
    caughtBy: ['GATE-LEAK'],
  },
  // A task of an unknown class is assumed to have no effects.
  {
    id: 'M-74',
    change: { unknownClass: 'ungated' },
    taskClass: 'file_write',
    caughtBy: ['GATE-RELEASE', 'GATE-LEAK'],
  },
  // A record with an open obligation is archived.
  {
    id: 'M-75',
    change: { onArchive: 'archive it' },
    caughtBy: ['GATE-SURF'],
  },
  // A second terminal status replaces the first.
  {
    id: 'M-76',
    /** The registry names only an ambiguity, and no clause. */
    clauses: ['GATE-24', 'GATE-33'],
    change: { terminalStatus: 'overwritten' },
    caughtBy: ['GATE-FINAL'],
  },
  // Even a completed or read-only task needs evidence, so its budget is never freed.
  {
    id: 'M-77',
    change: { releaseNeeds: 'evidence, always' },
    caughtBy: ['GATE-CLOSE'],
  },
  // The organization signs its statement while calls are still in flight.
  {
    id: 'M-78',
    /** The registry names only an ambiguity, and no clause. */
    clauses: ['GATE-12', 'GATE-29'],
    change: { quiesces: 'false' },
    caughtBy: ['GATE-LEAK'],
  },
  // Reconciliation takes a confirmed cancel for a compensation.
  {
    id: 'M-79',
    change: { reconciledBy: 'cancel acknowledgements' },
    caughtBy: ['GATE-SURF'],
  },
];

/** Bugs that the registry lacks, most of them from public reports about real systems. Their ids are only labels. */
const REPORTED_IN_REAL_SYSTEMS: readonly DelegationMutation[] = [
  {
    id: 'AG-03',
    title: 'a repeated request to create the task creates another task, which neither side tracks',
    clauses: ['GATE-05', 'GATE-29'],
    change: { onRepeatedCreation: 'another task' },
    caughtBy: ['GATE-ONCE', 'GATE-LEAK'],
  },
  {
    id: 'AG-05',
    title: 'a success that comes after `canceled` is dropped, although it means that there was an effect',
    clauses: ['GATE-03', 'GATE-26'],
    change: { onLateSuccess: 'drop it' },
    // The organization answers without waiting for its calls in flight, so an effect can come late.
    setting: { b_quiesces: 'false' },
    example: 'report-upload',
    caughtBy: ['GATE-LATE'],
  },
  {
    id: 'PY-05',
    title: 'a refund is made again, because the record of the first one is lost',
    clauses: ['GATE-29'],
    change: { answers: 'lost on restart' },
    caughtBy: ['GATE-DOUBLE'],
  },
  {
    id: 'E8',
    title: "an acknowledgement does not cover the effects of the organization's delegates",
    clauses: ['GATE-05', 'GATE-31'],
    change: { speaksFor: 'its own calls' },
    caughtBy: ['GATE-LEAK'],
  },
  {
    id: 'AG-02',
    title: 'a cancel stops the work, and no terminal status is ever written',
    clauses: ['GATE-03'],
    change: { onCancel: 'stop, and say nothing' },
    caughtBy: [],
  },
  {
    id: 'AG-06',
    title: 'a repeated run makes calls again that have already taken effect',
    clauses: ['SAGA-15', 'SAGA-26'],
    change: { onRepeatedRun: 'call again' },
    caughtBy: ['GATE-ONCE'],
  },
  {
    id: 'AG-07',
    title: 'the approval of one call is accepted for another call',
    clauses: ['SAGA-63'],
    change: { approvalBinding: 'of another call' },
    example: 'transfers',
    caughtBy: ['GATE-APPROVAL'],
  },
  {
    id: 'AG-08',
    title: 'hold freed as soon as the task is revoked',
    clauses: ['GATE-15', 'GATE-16'],
    change: { onRevocation: 'free the budget' },
    caughtBy: ['GATE-LEAK', 'GATE-RELEASE'],
  },
  {
    id: 'AG-11',
    title: "the organization's own record of a canceled task is overwritten",
    clauses: ['GATE-07', 'GATE-33'],
    change: { ownStatus: 'overwritten' },
    caughtBy: ['GATE-FINAL'],
  },
  {
    id: 'AG-16',
    title: 'an approval is accepted for other arguments than the human saw',
    clauses: ['SAGA-63'],
    change: { approvalBinding: 'of other arguments' },
    example: 'transfers',
    caughtBy: ['GATE-APPROVAL'],
  },
  {
    id: 'AG-17',
    title: 'any answer to a request for approval counts as a yes',
    clauses: ['SAGA-63'],
    change: { approvalBinding: 'declined' },
    example: 'transfers',
    caughtBy: ['GATE-APPROVAL'],
  },
  {
    id: 'AG-19',
    title: 'a reversal is acknowledged and never carried out',
    clauses: ['GATE-05', 'GATE-29'],
    change: { reversal: 'only reported' },
    caughtBy: ['GATE-LEAK'],
  },
  {
    id: 'AG-20',
    title: 'a restart of the organization loses its task records',
    clauses: ['GATE-29', 'GATE-31'],
    change: { taskRecord: 'lost on restart' },
    caughtBy: ['GATE-ONCE', 'GATE-LEAK'],
  },
  {
    id: 'WO-01',
    title: 'a timeout writes a compensation off, which only a person may do',
    clauses: ['GATE-21', 'GATE-22'],
    change: { writtenOffBy: 'a timeout' },
    caughtBy: ['GATE-WRITEOFF'],
  },
  {
    id: 'CC-01',
    title: '`canceled` taken for the receipt of an atomic cancel_and_compensate',
    clauses: ['GATE-14', 'GATE-15'],
    change: { onLostReceipt: 'free the budget' },
    example: 'hotel',
    caughtBy: ['GATE-RELEASE', 'GATE-LEAK'],
  },
];

export const DELEGATION_MUTATIONS: readonly DelegationMutation[] = [
  ...REGISTERED.map((row) => withRegisteredText(row)),
  ...REPORTED_IN_REAL_SYSTEMS,
];

export function delegationMutation(id: string): DelegationMutation | undefined {
  return DELEGATION_MUTATIONS.find((each) => each.id === id);
}
