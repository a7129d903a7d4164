/**
 * The rules of a delegated task, one row for each decision that a draft may make differently. Both machines are built
 * from their values. The first of `values` is the reference's, `wrong` values are for planted bugs, and `published` is
 * the literal reading of the source.
 */
import type { RuleTable, SwitchesOf, ValuesOf } from '../rule.ts';
import { APPROVAL_FLAWS } from './vocabulary.ts';

export const DELEGATION_RULES = {
  /**
   * `release`: once the task has ended and nothing is owed. `ack`: at any acknowledgement, even while the task runs.
   */
  holdOffAt: {
    values: ['release', 'ack'],
    switch: { name: 'hold_off_at', ambiguity: 'AMB-G01', published: 'ack' },
    readBy: 'delegator',
    about: 'when the budget hold ends',
  },
  /**
   * `full` checks the signature, the organization, the task, the cancel and the key. `as_coded` follows the source's
   * sample code, which checks only the signer of a declaration and the task of an acknowledgement. A wrong value names
   * the evidence that is accepted by mistake.
   */
  evidenceBinding: {
    values: ['full', 'as_coded'],
    wrong: ['declarations of other organizations', 'declarations for other tasks', 'unsigned acknowledgements'],
    switch: { name: 'evidence_binding', ambiguity: 'AMB-G02', published: 'as_coded' },
    readBy: 'delegator',
    about: 'what evidence must be bound to',
  },
  /**
   * The terminal statuses that open an obligation, and so keep the budget held. `completed` never opens one, so the
   * machines are the same under `all` as under the first value.
   */
  gatedStates: {
    values: ['canceled_failed_rejected', 'canceled', 'all'],
    wrong: ['all_but_failed'],
    switch: { name: 'gated_states', ambiguity: 'AMB-G03', published: 'canceled' },
    readBy: 'delegator',
    about: 'terminal states behind the gate',
  },
  releaseNeeds: {
    values: ['no open obligation'],
    wrong: ['evidence, if gated', 'evidence, always'],
    clauses: ['GATE-38'],
    readBy: 'delegator',
    about: 'whether freeing the budget needs evidence although nothing is owed: for gated classes, or always',
  },
  durable: {
    values: ['true', 'false'],
    switch: { name: 'durable', ambiguity: 'AMB-G04', published: 'false' },
    readBy: 'delegator',
    about: 'whether the obligation survives a restart',
  },
  /**
   * Whether the gate applies to a task whose class, unlike `payment` or `read_only`, does not tell if it has effects.
   */
  unknownClass: {
    values: ['gated', 'ungated'],
    switch: { name: 'unknown_class', ambiguity: 'AMB-G05', published: 'ungated' },
    readBy: 'delegator',
    about: 'an unknown tool class',
  },
  /** Once the organization's signatures no longer count, a person takes over, or the budget is simply freed. */
  onIdentityRevoked: {
    values: ['escalate', 'release'],
    switch: { name: 'idrev_effect', ambiguity: 'AMB-G06', published: 'escalate' },
    readBy: 'delegator',
    about: 'identity revocation',
  },
  onRevocation: {
    values: ['keep the budget'],
    wrong: ['free the budget'],
    clauses: ['GATE-15'],
    readBy: 'delegator',
    about: 'whether a revocation frees the budget',
  },
  onLostReceipt: {
    values: ['ask for it'],
    wrong: ['free the budget'],
    clauses: ['GATE-14'],
    readBy: 'delegator',
    about: 'what `canceled` does if it arrives without the receipt of the atomic call, because that answer was lost',
  },
  onCanceled: {
    values: ['keep the budget'],
    wrong: ['free the budget'],
    clauses: ['GATE-06', 'GATE-15'],
    readBy: 'delegator',
    about: 'whether `canceled` frees the budget',
  },
  onTimeout: {
    values: ['keep the budget'],
    wrong: ['free the budget'],
    clauses: ['GATE-22'],
    readBy: 'delegator',
    about: 'whether a timeout frees the budget',
  },
  onNotCancelable: {
    values: ['an error'],
    wrong: ['an acknowledgement'],
    clauses: ['GATE-07'],
    readBy: 'delegator',
    about: 'how the delegator understands the error on a repeated cancel',
  },
  retryKey: {
    values: ['the same'],
    wrong: ['a new one'],
    clauses: ['GATE-28'],
    readBy: 'delegator',
    about: 'the idempotency key of a retry',
  },
  terminalStatus: {
    values: ['immutable'],
    wrong: ['overwritten'],
    clauses: ['GATE-24', 'GATE-33'],
    readBy: 'delegator',
    about: 'whether a second terminal status replaces the first',
  },
  onArchive: {
    values: ['show it'],
    wrong: ['archive it'],
    clauses: ['GATE-27'],
    readBy: 'delegator',
    about: 'what the archive job does with a pending record',
  },
  reconciledBy: {
    values: ['compensation receipts'],
    wrong: ['cancel acknowledgements'],
    clauses: ['GATE-25'],
    readBy: 'delegator',
    about: 'what counts as settled in reconciliation',
  },
  writtenOffBy: {
    values: ['a person'],
    wrong: ['a timeout'],
    clauses: ['GATE-21'],
    readBy: 'delegator',
    about: 'what ends an obligation that the organization never settles',
  },
  onLateSuccess: {
    values: ['record it'],
    wrong: ['drop it'],
    clauses: ['GATE-03', 'GATE-26'],
    readBy: 'delegator',
    about: 'what the delegator does with a success that comes after `canceled`',
  },
  /** Whether the organization, B in the source, waits for its calls in flight before it signs a statement. */
  quiesces: {
    values: ['true', 'false'],
    switch: { name: 'b_quiesces', ambiguity: 'AMB-G07', published: 'false' },
    readBy: 'organization',
    about: 'whether B quiesces before it acknowledges',
  },
  onRepeat: {
    values: ['answer as before'],
    wrong: ['reverse again'],
    clauses: ['GATE-29'],
    readBy: 'organization',
    about: 'the answer to a second request under a key that has been answered',
  },
  answers: {
    values: ['durable'],
    wrong: ['lost on restart'],
    clauses: ['GATE-29'],
    readBy: 'organization',
    about: 'whether the answers under each key survive a restart of the organization',
  },
  reversal: {
    values: ['carried out'],
    wrong: ['only reported'],
    clauses: ['GATE-05'],
    readBy: 'organization',
    about: 'whether the reported reversal is also carried out',
  },
  taskRecord: {
    values: ['durable'],
    wrong: ['lost on restart'],
    clauses: ['GATE-29', 'GATE-31'],
    readBy: 'organization',
    about: "whether the organization's task records survive a restart",
  },
  ownStatus: {
    values: ['immutable'],
    wrong: ['overwritten'],
    clauses: ['GATE-07', 'GATE-33'],
    readBy: 'organization',
    about: "whether a second end of the task replaces the first in the organization's record",
  },
  onCancel: {
    values: ['end the task'],
    wrong: ['stop, and say nothing'],
    clauses: ['GATE-03'],
    readBy: 'organization',
    about: 'whether a cancel is followed by a terminal status',
  },
  onRepeatedRun: {
    values: ['take what is recorded'],
    wrong: ['call again'],
    clauses: ['SAGA-15', 'SAGA-26'],
    readBy: 'organization',
    about: 'what happens to earlier calls if a run is repeated from a checkpoint, or the answer to a call was lost',
  },
  /** `full` accepts only a yes for exactly this call. A wrong value is the one flaw that the organization overlooks. */
  approvalBinding: {
    values: ['full'],
    wrong: APPROVAL_FLAWS,
    clauses: ['SAGA-63'],
    readBy: 'organization',
    about: 'which bindings of an approval are checked',
  },
  speaksFor: {
    values: ['all effects of the task'],
    wrong: ['its own calls'],
    clauses: ['GATE-31'],
    readBy: 'organization',
    about: "whether an acknowledgement also covers effects of the organization's delegates",
  },
  onRepeatedCreation: {
    values: ['the same task'],
    wrong: ['another task'],
    clauses: ['GATE-05', 'GATE-29'],
    readBy: 'organization',
    about: 'the answer to a repeated request to create the same task',
  },
} as const satisfies RuleTable;

export type DelegationRules = ValuesOf<typeof DELEGATION_RULES>;
export type DelegationSwitches = SwitchesOf<typeof DELEGATION_RULES>;
