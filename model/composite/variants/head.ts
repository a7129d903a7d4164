/**
 * The head of the coordinator under the rules of any draft: the reference's chart with other readings of the source,
 * the bugs that can be planted, and the mitigation profile.
 */
import type { AnyStateMachine } from 'xstate';
import { type Branch, listOf } from '../../machine/redraw.ts';
import { call, observe, type RoleMachine, tell } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import { ROGUE_RECEIPTS } from '../../outputs.ts';
import {
  ABORT_REASONS,
  abortReceipt,
  type HeadContext,
  incompleteCommitReceipt,
  referenceHead,
} from '../coordinator-head.ts';
import { HEAD_ALPHABET, type HeadEvent } from '../coordinator-head-events.ts';
import type { CoordinatorRules } from '../rules.ts';

type Head = Variant<{ readonly context: HeadContext; readonly event: HeadEvent }>;

/** Positions among the entry actions of the states COLLECTING and COMMITTED: right after the order to the legs. */
const AFTER_ASK = 1;
const AFTER_DRIVE_COMMIT = 2;

/** The coordinator announces an abort that it has not written to the log. */
const DECLARE = { target: 'DECLARING' };
const receipt = (state: 'EFFECTUATED' | 'QUORUM_MET' | 'ATTEMPTED') => observe({ type: 'receipt', state });

export function headMachine(rules: CoordinatorRules, chart: AnyStateMachine = referenceHead()): RoleMachine {
  const head: Head = new Variant(chart);
  for (const add of [addReadings, addMutations, addMitigation]) add(head, rules);
  return { role: 'coordinator-head', machine: head.machine(), alphabet: HEAD_ALPHABET };
}

function addReadings({ at, when, change, branch, handle, nest, guards }: Head, rules: CoordinatorRules): void {
  // A lying coordinator writes any decision and issues any receipt at any time (AMB-05).
  when('rogue receipt is', ({ event }, { state }) => event.type === 'ROGUE.receipt' && event.state === state);
  if (rules.coordinator === 'rogue')
    handle('', {
      'ROGUE.cas_commit': { actions: [call({ operation: 'cas', value: 'COMMIT' })] },
      'ROGUE.cas_abort': { actions: [call({ operation: 'cas', value: 'ABORT' })] },
      'ROGUE.receipt': ROGUE_RECEIPTS.map((state) => ({
        guard: { type: 'rogue receipt is', params: { state } },
        actions: [observe({ type: 'receipt', state })],
      })),
    });

  // The composite handle, EH_C, is checked by the log within the CAS, by the coordinator before it, or never. Only a
  // check before the CAS is a step of its own in the trace (AMB-14, CEF-COO-06).
  const check = rules.compositeHandleCheck;
  const checked = (original: Branch, { current }: { readonly current: boolean }): Branch => ({
    ...original,
    actions: [
      ...(check === 'before_cas' ? [observe({ type: 'handle.checked', current })] : []),
      ...listOf(original.actions),
    ],
  });
  const isCurrent = guards['EH_C may be used'] as (guardArgs: unknown) => boolean;
  when('EH_C may be used', (guardArgs) => isCurrent(guardArgs) || check === 'never');
  change('CHECKING', 'always', (current, revoked) => [
    checked(current, { current: true }),
    checked(revoked, { current: false }),
  ]);
  if (check !== 'in_cas') at('COMMITTING').entry = [call({ operation: 'cas', value: 'COMMIT' })];

  // Optional children are attempted earlier than in the reference: at the start, or with the commit (AMB-10).
  if (rules.optionalWhen !== 'after_effect') at('EFFECTUATED').entry = [];
  if (rules.optionalWhen === 'any') at('COLLECTING').entry?.splice(AFTER_ASK, 0, tell('DRIVE.OPTIONAL'));
  if (rules.optionalWhen === 'after_commit')
    at('COMMITTED').entry?.splice(AFTER_DRIVE_COMMIT, 0, tell('DRIVE.OPTIONAL'));

  // If the log holds COMMIT and no child can post, the receipt says COMPENSATING in place of STALLED (AMB-08).
  if (rules.stalledState === 'COMPENSATING') at('STALLED').entry = [incompleteCommitReceipt('COMPENSATING')];

  // An abort that a child's timer has written gets the code EF-048, as in the source's pseudocode (AMB-12). The handler
  // has one branch for each reason of an abort, in the order of `ABORT_REASONS`.
  const withPublishedCode = (original: Branch, index: number): Branch =>
    ABORT_REASONS[index] === 'CHILD_TIMER_ABORT' ? { ...original, actions: [abortReceipt('EF-048')] } : original;
  if (rules.abortByChildCode === 'EF-048') change('ABORTED.receipt', 'always', (...all) => all.map(withPublishedCode));

  // The coordinator stops sending COMMIT at the first child that cannot post (AMB-09, M-36).
  const givesUp = when('the first that cannot post ends re-drive', rules.driveAll === 'false', { target: 'GIVEN_UP' });
  handle('COMMITTED', { 'FOLD.some_cannot': givesUp }, 'FOLD.all_settled');
  const GIVEN_UP = { entry: [incompleteCommitReceipt('COMPENSATING'), tell('STOP.DRIVING')], on: { CRASH: 'DOWN' } };
  nest('', { GIVEN_UP }, 'SPLIT');

  // A split counts as contained as soon as one effect is compensated (AMB-32).
  const contains = when('one compensation contains', rules.contained === 'existential', { target: 'CONTAINED' });
  handle('SPLIT', { 'FOLD.some_compensated': contains }, 'CRASH');

  // A restarted coordinator that finds the log empty collects the votes again, or waits, in place of aborting (AMB-28).
  branch('RECOVERING.reading', 'READ.EMPTY', [
    when('restart resumes', rules.restartPolicy === 'resume', { target: '#head.COLLECTING' }),
    when('restart waits', rules.restartPolicy === 'wait', { target: 'waiting' }),
  ]);
}

function addMutations({ at, when, change, branch, handle, nest }: Head, rules: CoordinatorRules): void {
  // The coordinator announces an abort without the log, in one of five situations (M-31 to M-35).
  nest('', { DECLARING: { entry: [observe({ type: 'declared', state: 'ABORTED' })], always: 'ABORTED' } }, 'ABORTED');
  const declares = (guard: string, rule: string): Branch => when(guard, rule === 'declare_aborted', DECLARE);
  branch('COMMITTING', 'CAS.unknown', declares('an unknown COMMIT is taken for failure', rules.onUnknownCommit));
  branch('ABORTING', 'CAS.refused.COMMIT', declares('a refused abort goes on', rules.onRefusedAbort));
  branch('COMMITTED', 'TIMER.redrive', declares('a transient failure aborts', rules.onTransientFailure));
  branch('DOWN', 'RESTART', declares('restart declares ABORTED', rules.onRestart));
  if (rules.onAbort === 'declare_aborted') {
    change('COLLECTING', 'FOLD.refused', (original) => ({ ...original, ...DECLARE }));
    change('COLLECTING', 'TIMER.deadline', (original) => ({ ...original, ...DECLARE }));
    change('COMMITTING', 'CAS.refused_handle', (original) => ({ ...original, ...DECLARE }));
    change('CHECKING', 'always', (current, original) => [current, { ...original, ...DECLARE }]);
    change('RECOVERING.reading', 'READ.EMPTY', (resumes, waits, original) => [
      resumes,
      waits,
      { ...original, target: '#head.DECLARING' },
    ]);
  }

  // The coordinator commits too readily: before its CAS, after the CAS was refused, or despite a vote of no.
  const early = when(
    'COMMIT is sent early',
    (guardArgs) => rules.commitSent === 'before_cas' && guardArgs.context.handle === 'current',
  );
  const anyway = when('a refused COMMIT is committed anyway', rules.onRefusedCommit === 'commit_anyway');
  branch('COLLECTING', 'FOLD.ready_to_commit', { ...early, target: 'COMMITTING', actions: [tell('DRIVE.COMMIT')] });
  branch('COMMITTING', 'CAS.refused.ABORT', { ...anyway, target: 'COMMITTED' });
  change('COLLECTING', 'FOLD.refused', (original) =>
    when('a refusal aborts', rules.onRejectedVote === 'abort', original),
  );

  // The coordinator's receipt reports a success or a containment that has not happened.
  const atCommit = when('receipt comes with COMMIT', rules.effectuatedReceipt === 'commit_recorded');
  const hidden = when('a failed compensation is hidden', rules.onFailedCompensation === 'contained');
  branch('COMMITTED.receipt', 'always', { ...atCommit, target: 'driving', actions: [receipt('EFFECTUATED')] });
  branch('SPLIT', 'FOLD.compensation_failed', { ...hidden, target: 'CONTAINED' });
  if (rules.afterContainment === 'effectuated') at('CONTAINED').entry = [receipt('EFFECTUATED')];

  // The composite does not succeed until its optional children have posted too (M-52).
  const waits = when('optional children are waited for', rules.optionalBlocks === 'yes');
  handle('COMMITTED.driving', { 'FOLD.required_effectuated': { ...waits, target: 'awaiting_optional' } });
  nest('COMMITTED', { awaiting_optional: { entry: [tell('DRIVE.OPTIONAL')] } });
}

/** Under mitigation, a quorum of the children may be enough, and some children cannot prepare. */
function addMitigation({ at, change, handle, nest }: Head, { profile }: CoordinatorRules): void {
  if (profile === 'strict') return;
  // At the deadline, the coordinator counts the votes, and commits if they are enough (AMB-11).
  const on = {
    'FOLD.enough_votes': { target: 'CHECKING' },
    'FOLD.too_few_votes': at('COLLECTING').on?.['TIMER.deadline'],
  };
  const outcomes = {
    'FOLD.quorum_met': { target: 'EFFECTUATED', actions: [receipt('QUORUM_MET')] },
    'FOLD.attempted': { target: 'EFFECTUATED', actions: [receipt('ATTEMPTED')] },
  };
  nest('', { COUNTING: { on } }, 'CHECKING');
  change('COLLECTING', 'TIMER.deadline', () => ({ target: 'COUNTING' }));
  handle('COMMITTED', outcomes, 'FOLD.all_cannot');
  // Children that cannot prepare are attempted last, once the others have answered the commit (CEF-PRE-14).
  handle('COMMITTED.driving', { 'FOLD.preparing_settled': { target: 'posting_last' } });
  nest('COMMITTED', { posting_last: { entry: [tell('DRIVE.UNPREPARED')] } });
  if (profile !== 'mitigation_nocdl') return;
  // Without a log, only the answers of all children show that none has posted, so the receipt of an abort waits for
  // them. `FOLD.ended_apart` says that one has posted all the same, which is a split (CEF-LOG-08).
  nest('ABORTED', { ending: { on: { 'FOLD.ended_apart': '#head.SPLIT', 'FOLD.all_ended': 'receipt' } } }, 'receipt');
  at('ABORTED').initial = 'ending';
  delete at('ABORTED').on?.['FOLD.all_ended'];
  change('ABORTED.receipt', 'always', (...all) =>
    all.map((original) => ({ ...original, target: '#head.ABORTED_CLOSED' })),
  );
}
