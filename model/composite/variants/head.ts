/** The head of the coordinator under the rules of any draft. */
import type { AnyStateMachine } from 'xstate';
import { type Branch, listOf } from '../../machine/redraw.ts';
import { call, observe, type RoleMachine, tell } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import { ROGUE_RECEIPTS } from '../../outputs.ts';
import { abortReceipt, type HeadContext, partial, REASONS, referenceHead } from '../coordinator-head.ts';
import { HEAD_ALPHABET, type HeadEvent } from '../coordinator-head-events.ts';
import type { CoordinatorRules } from '../rules.ts';

type Head = Variant<{ readonly context: HeadContext; readonly event: HeadEvent }>;

const DECLARE = { target: 'DECLARING' };
const receipt = (state: 'EFFECTUATED' | 'QUORUM_MET' | 'ATTEMPTED') => observe({ type: 'receipt', state });

export function headMachine(rules: CoordinatorRules, chart: AnyStateMachine = referenceHead()): RoleMachine {
  const head: Head = new Variant(chart);
  for (const add of [addReadings, addMutations, addMitigation]) add(head, rules);
  return { role: 'coordinator-head', machine: head.machine(), alphabet: HEAD_ALPHABET };
}

function addReadings({ at, when, change, branch, handle, nest, guards }: Head, rules: CoordinatorRules): void {
  /** AMB-05: a rogue coordinator writes and declares anything at any time. */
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

  /** AMB-14, CEF-COO-06: a check of EH_C is observable only if it is separate from the CAS. */
  const check = rules.compositeHandleCheck;
  const checked = (own: Branch, current: boolean): Branch => ({
    ...own,
    actions: [
      ...(check === 'before_cas' ? [observe({ type: 'handle.checked', current })] : []),
      ...listOf(own.actions),
    ],
  });
  const isCurrent = guards['EH_C may be used'] as (now: unknown) => boolean;
  when('EH_C may be used', (now) => isCurrent(now) || check === 'never');
  change('CHECKING', 'always', (current, revoked) => [checked(current, true), checked(revoked, false)]);
  if (check !== 'in_cas') at('COMMITTING').entry = [call({ operation: 'cas', value: 'COMMIT' })];

  /** AMB-10: when optional children are attempted. */
  if (rules.optionalWhen !== 'after_effect') at('EFFECTUATED').entry = [];
  if (rules.optionalWhen === 'any') at('COLLECTING').entry?.splice(1, 0, tell('DRIVE.OPTIONAL'));
  if (rules.optionalWhen === 'after_commit') at('COMMITTED').entry?.splice(2, 0, tell('DRIVE.OPTIONAL'));

  /** AMB-08, AMB-12: what the receipts call a stall, and an abort by a child's timer. */
  if (rules.stalledState === 'COMPENSATING') at('STALLED').entry = [partial('COMPENSATING')];
  const coded = (own: Branch, index: number): Branch =>
    REASONS[index] === 'CHILD_TIMER_ABORT' ? { ...own, actions: [abortReceipt('EF-048')] } : own;
  if (rules.abortByChildCode === 'EF-048') change('ABORTED.receipt', 'always', (...all) => all.map(coded));

  /** AMB-09, M-36: the coordinator gives up at the first child that cannot post. */
  const givesUp = when('the first that cannot post ends re-drive', rules.driveAll === 'false', { target: 'GIVEN_UP' });
  handle('COMMITTED', { 'FOLD.some_cannot': givesUp }, 'FOLD.all_settled');
  nest('', { GIVEN_UP: { entry: [partial('COMPENSATING'), tell('STOP.DRIVING')], on: { CRASH: 'DOWN' } } }, 'SPLIT');

  const contains = when('one compensation contains', rules.contained === 'existential', { target: 'CONTAINED' });
  handle('SPLIT', { 'FOLD.some_compensated': contains }, 'CRASH');
  branch('RECOVERING.reading', 'READ.EMPTY', [
    when('restart resumes', rules.restartPolicy === 'resume', { target: '#head.COLLECTING' }),
    when('restart waits', rules.restartPolicy === 'wait', { target: 'waiting' }),
  ]);
}

function addMutations({ at, when, change, branch, handle, nest }: Head, rules: CoordinatorRules): void {
  /** M-31, M-34, M-35: the coordinator declares ABORTED without asking the log. */
  nest('', { DECLARING: { entry: [observe({ type: 'declared', state: 'ABORTED' })], always: 'ABORTED' } }, 'ABORTED');
  const declares = (guard: string, rule: string): Branch => when(guard, rule === 'declare_aborted', DECLARE);
  branch('COMMITTING', 'CAS.unknown', declares('an unknown COMMIT is taken for failure', rules.onUnknownCommit));
  branch('ABORTING', 'CAS.refused.COMMIT', declares('a refused abort goes on', rules.onRefusedAbort));
  branch('COMMITTED', 'TIMER.redrive', declares('a transient failure aborts', rules.onTransientFailure));
  branch('DOWN', 'RESTART', declares('restart declares ABORTED', rules.onRestart));
  if (rules.onAbort === 'declare_aborted') {
    change('COLLECTING', 'FOLD.refused', (own) => ({ ...own, ...DECLARE }));
    change('COLLECTING', 'TIMER.deadline', (own) => ({ ...own, ...DECLARE }));
    change('COMMITTING', 'CAS.refused_handle', (own) => ({ ...own, ...DECLARE }));
    change('CHECKING', 'always', (current, own) => [current, { ...own, ...DECLARE }]);
    change('RECOVERING.reading', 'READ.EMPTY', (resumes, waits, own) => [
      resumes,
      waits,
      { ...own, target: '#head.DECLARING' },
    ]);
  }

  /** It commits too readily. */
  const early = when(
    'COMMIT is sent early',
    (now) => rules.commitSent === 'before_cas' && now.context.handle === 'current',
  );
  const anyway = when('a refused COMMIT is committed anyway', rules.onRefusedCommit === 'commit_anyway');
  branch('COLLECTING', 'FOLD.ready_to_commit', { ...early, target: 'COMMITTING', actions: [tell('DRIVE.COMMIT')] });
  branch('COMMITTING', 'CAS.refused.ABORT', { ...anyway, target: 'COMMITTED' });
  change('COLLECTING', 'FOLD.refused', (own) => when('a refusal aborts', rules.onRejectedVote === 'abort', own));

  /** Its receipts say too much. */
  const atCommit = when('receipt comes with COMMIT', rules.effectuatedReceipt === 'commit_recorded');
  const hidden = when('a failed compensation is hidden', rules.onFailedCompensation === 'contained');
  branch('COMMITTED.receipt', 'always', { ...atCommit, target: 'driving', actions: [receipt('EFFECTUATED')] });
  branch('SPLIT', 'FOLD.compensation_failed', { ...hidden, target: 'CONTAINED' });
  if (rules.afterContainment === 'effectuated') at('CONTAINED').entry = [receipt('EFFECTUATED')];

  /** M-52 */
  const waits = when('optional children are waited for', rules.optionalBlocks === 'yes');
  handle('COMMITTED.driving', { 'FOLD.required_effectuated': { ...waits, target: 'awaiting_optional' } });
  nest('COMMITTED', { awaiting_optional: { entry: [tell('DRIVE.OPTIONAL')] } });
}

function addMitigation({ at, change, handle, nest }: Head, { profile }: CoordinatorRules): void {
  if (profile === 'strict') return;
  /** AMB-11: at the deadline of a quorum, the votes so far must be enough. The outcomes have names of their own. */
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
  /** CEF-PRE-14: children that cannot prepare are attempted last. */
  handle('COMMITTED.driving', { 'FOLD.preparing_settled': { target: 'posting_last' } });
  nest('COMMITTED', { posting_last: { entry: [tell('DRIVE.UNPREPARED')] } });
  if (profile !== 'mitigation_nocdl') return;
  /** CEF-LOG-08: without a log, only the answers of all children show that none has posted. One that has is a split. */
  nest('ABORTED', { ending: { on: { 'FOLD.ended_apart': '#head.SPLIT', 'FOLD.all_ended': 'receipt' } } }, 'receipt');
  at('ABORTED').initial = 'ending';
  delete at('ABORTED').on?.['FOLD.all_ended'];
  change('ABORTED.receipt', 'always', (...all) => all.map((own) => ({ ...own, target: '#head.ABORTED_CLOSED' })));
}
