/**
 * The delegator under the rules of any draft: the reference's chart (`delegator.ts`) with other readings of the source
 * and with the bugs that can be planted. Most of them are a branch behind a guard whose name says what goes wrong, and
 * which holds only under that value of a rule.
 */
import { and, assign, or, stateIn } from 'xstate';
import type { Branch } from '../machine/redraw.ts';
import { observe, type RoleMachine, start } from '../machine/setup.ts';
import { Variant } from '../machine/variant.ts';
import { referenceDelegator, statusReceived } from './delegator.ts';
import { DELEGATOR_ALPHABET } from './delegator-events.ts';
import {
  type DelegatorGuardArgs,
  evidenceIn,
  isStatusEvent,
  type ObligationTerms,
  obligationTermsOf,
} from './delegator-guards.ts';
import type { DelegationRules } from './rules.ts';
import {
  EFFECT_CAPABLE_CLASSES,
  type GateApplicability,
  type OrganizationCapabilities,
  TERMINAL_STATUSES,
  type TerminalStatus,
} from './vocabulary.ts';

type Guard = (guardArgs: unknown) => boolean;

export function delegatorMachine(
  rules: DelegationRules,
  task: GateApplicability & OrganizationCapabilities,
): RoleMachine {
  const terms = termsUnder(rules, task);
  const record = new Variant<DelegatorGuardArgs>(referenceDelegator(terms));
  wrongRecords(record, rules);
  wrongReleases(record, rules, terms);
  return { role: 'delegator', machine: record.machine(), alphabet: DELEGATOR_ALPHABET };
}

/** For each wrong value of the rule, the evidence that passes although it has a flaw, as kind and flaw (AMB-G02). */
const OVERLOOKED_FLAWS: Partial<Record<DelegationRules['evidenceBinding'], string>> = {
  'declarations of other organizations': 'declaration other organization',
  'declarations for other tasks': 'declaration other task',
  'unsigned acknowledgements': 'acknowledgement unsigned',
};

/** For each value of the rule, the ends without success that open no obligation (AMB-G03). */
const UNGATED: Partial<Record<DelegationRules['gatedStates'], readonly TerminalStatus[]>> = {
  all_but_failed: ['failed'],
  canceled: ['failed', 'rejected'],
};

/** What opens an obligation and what settles it under these rules. */
function termsUnder(rules: DelegationRules, task: GateApplicability & OrganizationCapabilities): ObligationTerms {
  const ofReference = obligationTermsOf(task);
  return {
    ...ofReference,
    isGated: ofReference.isGated && (EFFECT_CAPABLE_CLASSES.includes(task.taskClass) || rules.unknownClass === 'gated'),
    obliging: ofReference.obliging.filter((status) => !UNGATED[rules.gatedStates]?.includes(status)),
    // Under `ack`, any acknowledgement ends the budget hold, even "nothing yet" about a task that is still running.
    final: rules.holdOffAt === 'ack' ? [...ofReference.final, 'nothing yet'] : ofReference.final,
    acceptsEvidence: (guardArgs) => {
      const { evidence, flaw } = evidenceIn(guardArgs.event) ?? {};
      // The source's sample code checks only the signer of a declaration, and only the task of an acknowledgement.
      const checkedBySampleCode = evidence === 'declaration' ? 'other organization' : 'other task';
      if (rules.evidenceBinding === 'as_coded') return evidence !== undefined && flaw !== checkedBySampleCode;
      const isMissed = OVERLOOKED_FLAWS[rules.evidenceBinding] === `${evidence} ${flaw}`;
      return ofReference.acceptsEvidence(guardArgs) || (isMissed && !guardArgs.context.isIdentityRevoked);
    },
  };
}

/** The ways in which the record of the task or of its obligation goes wrong. */
function wrongRecords(
  { at, when, change, branch, handle, guards, actions }: Variant<DelegatorGuardArgs>,
  rules: DelegationRules,
): void {
  const never = (_: DelegatorGuardArgs): boolean => false;
  /** Replaces a guard of the reference by one that never holds. */
  const disableGuard = (name: string): Branch => when(name, never);

  // Only the status `canceled` opens an obligation, and the cancel itself does not.
  if (rules.gatedStates === 'canceled') disableGuard('it is running, and its revocation obliges');
  if (rules.retryKey === 'a new one') actions['choose the key of a retry'] = assign({ key: 2 });

  // A second terminal status replaces the first. Each branch that only notes a status gets one before it that does so.
  const overwrites = rules.terminalStatus === 'overwritten';
  const overwritten = (status: TerminalStatus): Branch =>
    when(`${status}, and it may be overwritten`, overwrites ? isStatusEvent(status) : never, {
      target: status,
      actions: [statusReceived(status, true)],
    });
  if (overwrites) disableGuard('a success comes late');
  for (const status of TERMINAL_STATUSES)
    change(`task.ended.${status}`, 'STATUS', (...all) =>
      all.flatMap((original) => [overwritten(original.guard as TerminalStatus), original]),
    );

  // A success that arrives after the declaration "nothing happened" is ignored, although it shows an effect.
  const dropped = when(
    'a late success is dropped',
    and([guards['a success comes late'] as Guard, () => rules.onLateSuccess === 'drop it']),
    {
      actions: [observe({ type: 'late.success', owed: false })],
    },
  );
  branch('obligation.discharged.by_declaration', 'STATUS', dropped);

  // A restart loses an open obligation. The branch goes into each state that handles RESTART.
  for (const inner of ['', '.revocation_pending_compensation', '.escalated']) {
    const lost = { target: '#record.obligation.none', actions: [observe({ type: 'obligation', state: 'none' })] };
    branch(`obligation.open${inner}`, 'RESTART', when('the record is volatile', rules.durable === 'false', lost));
  }

  // The batch jobs take a record with an open obligation for settled.
  const archives = and([stateIn({ task: 'ended' }), () => rules.onArchive === 'archive it']);
  const settles = and([
    stateIn({ task: { ended: 'canceled' } }),
    () => rules.reconciledBy === 'cancel acknowledgements',
  ]);
  const [archived, settled] = [observe({ type: 'archived' }), observe({ type: 'surfaced', as: 'settled' })];
  branch('obligation.open', 'ARCHIVE', when('pending records are archived', archives, { actions: [archived] }));
  branch('obligation.open', 'RECONCILE', when('a cancel counts as settled', settles, { actions: [settled] }));

  // A second timeout writes the obligation off, which only a person may do.
  const [unconfirmed, timesOut] = ['obligation.open.compensation_unconfirmed', rules.writtenOffBy === 'a timeout'];
  const writtenOff = when('a timeout writes it off', timesOut, { target: '#record.obligation.written_off' });
  if (timesOut) at(unconfirmed).entry?.push(start('deadline'));
  handle(unconfirmed, { 'TIMER.deadline': writtenOff });
}

/** The events that free the budget too early, and the rule that frees it too late. */
function wrongReleases(
  { when, handle, guards }: Variant<DelegatorGuardArgs>,
  rules: DelegationRules,
  terms: ObligationTerms,
): void {
  const frees = (what: string, holds: Parameters<typeof when>[1]): Branch => when(what, holds, { target: 'free' });
  // The status `canceled` frees the budget always, or only if it has come in place of the atomic call's receipt.
  const isFreedByCanceled =
    rules.onCanceled === 'free the budget' ||
    (terms.hasCancelAndCompensate && rules.onLostReceipt === 'free the budget');
  const [isRunning, isUnconfirmed] = [
    stateIn({ task: 'working' }),
    stateIn({ obligation: { open: 'compensation_unconfirmed' } }),
  ];
  const settles = or([guards['it is acknowledged'] as Guard, guards['nothing had to be done'] as Guard]);
  const early = {
    REVOKE: frees('a revocation frees it', and([isRunning, () => rules.onRevocation === 'free the budget'])),
    STATUS: frees('canceled frees it', (guardArgs) => isFreedByCanceled && isStatusEvent('canceled')(guardArgs)),
    'TIMER.deadline': frees('a timeout frees it', rules.onTimeout === 'free the budget'),
    NOT_CANCELABLE: frees('an error frees it', rules.onNotCancelable === 'an acknowledgement'),
    'IDENTITY.revoked': frees(
      'a revoked identity frees it',
      and([isUnconfirmed, () => rules.onIdentityRevoked === 'release']),
    ),
    EVIDENCE: frees('evidence frees it at once', and([() => rules.holdOffAt === 'ack', settles])),
  };
  handle('budget.held', early, 'RELEASE');

  // The reference's guard is replaced by one that demands evidence or a write-off even if no obligation was opened.
  const isSettled = or([stateIn({ obligation: 'discharged' }), stateIn({ obligation: 'written_off' })]);
  if (rules.releaseNeeds === 'evidence, always' || (rules.releaseNeeds === 'evidence, if gated' && terms.isGated))
    when('nothing is owed', and([stateIn({ task: 'ended' }), isSettled]));
}
