/**
 * Adds the bugs that can be planted in a child to its chart. Each is a branch behind a guard that holds only under the
 * wrong value of a rule, and the guard's name says what the bug is. `../mutations.ts` gives the bugs their ids.
 *
 * Two named actions come from elsewhere: `say posted` reports the effect in the trace, and `lose the reservation` notes
 * that the child has nothing left to post.
 */
import { assign } from 'xstate';
import type { Branch } from '../../machine/redraw.ts';
import { call, observe, send } from '../../machine/setup.ts';
import type { Variant } from '../../machine/variant.ts';
import { COMPENSATION_ATTEMPTS, POST, RELEASE, VERIFICATION_FAILURE_CODES } from '../child.ts';
import {
  answerCompensation,
  repeatYesVote,
  reportChildState,
  stopReservationTimers,
  voteYesAndStartTtl,
} from '../child-answers.ts';
import { type ChildGuardArgs, INITIAL_CHILD_CONTEXT, repeatsAnsweredCompensation } from '../child-guards.ts';
import type { ChildRules } from '../rules.ts';
import { isDecisionMessage, reserveAndPromise, resumeTimers } from './child-readings.ts';

type Child = Variant<ChildGuardArgs>;

/** The code of a verification that has failed because the sink cannot reach its store of used handles. */
const CONSUME_STORE_IS_DOWN = 'EF-081';

/** The last three branches of an unprepared child's PREPARE accept it: two of other readings, and the reference's. */
const BEFORE_ACCEPTING = -3;
/** The first branch of a waiting child's REVOKED tries to write ABORT. */
const AFTER_TRYING_ABORT = 1;

/** A vote of yes that starts no timer. */
const vote = [observe({ type: 'prepared' }), send({ type: 'VOTE', vote: 'PREPARED' })];

export function addMutations(child: Child, rules: ChildRules): void {
  for (const add of [wrongPromises, wrongTimers, wrongLogAnswers, brokenPromises, wrongRepeats, wrongUndoing])
    add(child, rules);
}

/** Bugs in the answer to a prepare. */
function wrongPromises({ when, branch }: Child, rules: ChildRules): void {
  // `presented` says which wrong handle the coordinator has shown. The guards that reject a handle are replaced by ones
  // that overlook the kind which the rule `accepts` names (M-01, M-05, M-06, M-11).
  for (const code of rules.accepts === 'bound' ? [] : VERIFICATION_FAILURE_CODES)
    when(
      `failed ${code}`,
      ({ event }) => event.type === 'PREPARE' && event.verification === code && event.presented !== rules.accepts,
    );
  const unreserved = when(
    'a promise without a reservation is made',
    ({ event }) =>
      event.type === 'PREPARE' &&
      event.verification === CONSUME_STORE_IS_DOWN &&
      rules.onStoreDown === 'promise_unreserved',
    { target: 'PREPARED', actions: ['lose the reservation', ...voteYesAndStartTtl] },
  );
  // `at_once` says that the provider would make the effect immediately, in place of a reservation.
  const posts = when(
    'prepare posts',
    ({ event }) => event.type === 'PREPARE' && event.act === 'at_once' && rules.onPrepare === 'post',
    { target: 'EFFECTUATED', actions: [observe({ type: 'reserved' }), 'say posted', ...vote] },
  );
  const isAccepted = ({ event }: ChildGuardArgs): boolean =>
    event.type === 'PREPARE' && event.verification === 'ok' && event.act === 'accepted';
  const isAgain = (guardArgs: ChildGuardArgs): boolean =>
    isAccepted(guardArgs) && rules.onPrepareAfterRelease === 'reserve_again';
  branch('NEVER_PREPARED', 'PREPARE', unreserved);
  branch('NEVER_PREPARED', 'PREPARE', posts, BEFORE_ACCEPTING);
  branch(
    'EFFECTUATED',
    'PREPARE',
    when('prepare has posted', rules.onPrepare === 'post', { actions: [...repeatYesVote] }),
  );
  branch('RELEASED', 'PREPARE', when('a released handle is reserved again', isAgain, reserveAndPromise(rules)));
}

/** Bugs in which a timer ends a promise without the log, or fails to ask the log. */
function wrongTimers({ when, branch }: Child, { onReservationTimer, onHoldLimit, onHoldRetry }: ChildRules): void {
  const rejected = observe({ type: 'rejected', code: 'ACT_REFUSED', handleUsable: false });
  branch('PREPARED.waiting', 'TIMER.reservation', [
    when('timer is ignored', onReservationTimer === 'ignore'),
    when('timer releases', onReservationTimer === 'release', RELEASE),
    when('timer releases under another name', onReservationTimer === 'release_called_rejected', {
      target: '#child.REJECTED',
      actions: [...stopReservationTimers, observe({ type: 'dropped' }), rejected, ...reportChildState('REJECTED')],
    }),
    when('timer posts', onReservationTimer === 'post', POST),
  ]);
  branch('PREPARED.HOLD', 'TIMER.hold_limit', [
    when('the HOLD limit posts', onHoldLimit === 'post', POST),
    when('the HOLD limit releases', onHoldLimit === 'release', RELEASE),
  ]);
  const stays = when('HOLD is never re-evaluated', onHoldRetry === 'stay', { target: 'waiting', reenter: true });
  branch('PREPARED.HOLD.waiting', 'TIMER.retry', stays);
}

/** Bugs in the reaction to the log's answers. A child asks the log both outside HOLD and within it. */
function wrongLogAnswers({ when, branch, at }: Child, { onEmptyRead, onLostCas, onUnknownCas }: ChildRules): void {
  for (const { path, wait, hold } of [
    { path: 'PREPARED', wait: 'waiting', hold: 'HOLD' },
    { path: 'PREPARED.HOLD', wait: '#child.PREPARED.waiting', hold: 'waiting' },
  ]) {
    const casing = `${path}.casing`;
    branch(`${path}.reading`, 'READ.EMPTY', [
      when('an empty log is only waited for', (guardArgs) => guardArgs.context.expired && onEmptyRead === 'wait', {
        target: wait,
      }),
      when('an empty log is held', (guardArgs) => guardArgs.context.expired && onEmptyRead === 'hold', {
        target: hold,
      }),
      when(
        'an empty log is taken for ABORT',
        (guardArgs) => guardArgs.context.expired && onEmptyRead === 'release',
        RELEASE,
      ),
    ]);
    if (onEmptyRead === 'cas_commit') at(casing).entry = [call({ operation: 'cas', value: 'COMMIT' })];
    branch(casing, 'CAS.won', when('the child wrote COMMIT', onEmptyRead === 'cas_commit', POST));
    branch(casing, 'CAS.refused.ABORT', when('a lost CAS is taken for COMMIT', onLostCas === 'post', POST));
    branch(casing, 'CAS.unknown', [
      when('an unknown CAS is taken for won', onUnknownCas === 'assume_won', RELEASE),
      when('an unknown CAS is taken for lost', onUnknownCas === 'assume_lost', POST),
    ]);
  }
}

/** Bugs in which a revocation, an operator or a crash ends a promise, or makes the child forget that it was posting. */
function brokenPromises({ when, branch, handle }: Child, rules: ChildRules): void {
  const REVOKED = when('revocation releases', rules.onRevocation === 'release', RELEASE);
  const byHand = when('operator posts', ({ event }) => event.type === 'OPERATOR' && event.act === 'post', POST);
  handle('PREPARED', { REVOKED, OPERATOR: [byHand, RELEASE] }, 'EFFECT.changed');
  branch('PREPARED.waiting', 'REVOKED', { ...REVOKED }, AFTER_TRYING_ABORT);
  const isLost = ({ context }: ChildGuardArgs): boolean => rules.reservation === 'lost_on_crash' && !context.lost;
  const actions = [observe({ type: 'dropped' }), 'lose the reservation', ...resumeTimers(rules)];
  branch('PREPARED.waiting', 'RESTART', when('a crash loses the reservation', isLost, { actions }));
  const forgotten = when('an interrupted post is forgotten', rules.onInterruptedPost === 'post_again');
  branch('POSTING.interrupted', 'RESTART', { ...forgotten, target: '#child.PREPARED', actions: resumeTimers(rules) });
}

/** Bugs in the answer to a repeated message. Most take it for a new one, and so have a second effect. */
function wrongRepeats({ when, branch, change, actions }: Child, rules: ChildRules): void {
  actions['note the second reservation'] = assign({ again: true });
  actions['forget the second reservation'] = assign({ again: false });
  actions['forget the promise'] = assign(({ context }) => ({ ...INITIAL_CHILD_CONTEXT, again: context.again }));
  const isRetry = ({ event }: ChildGuardArgs, type: string): boolean =>
    event.type === type && 'retry' in event && event.retry === true;
  const isNew = (guardArgs: ChildGuardArgs, type: string): boolean =>
    isRetry(guardArgs, type) && rules.repeats === 'taken_for_new';
  const posts = (...first: string[]): Branch => ({
    actions: [...first, observe({ type: 'posted' }), ...reportChildState('EFFECTUATED')],
  });
  const repeated = (does: string, value: ChildRules['onRepeatedCommit'], then: Branch): Branch =>
    when(
      `a repeated COMMIT ${does}`,
      (guardArgs) => isDecisionMessage(guardArgs, 'COMMIT') && rules.onRepeatedCommit === value,
      then,
    );
  const reserves = when(
    'a retry reserves again',
    (guardArgs) => isNew(guardArgs, 'PREPARE') && !guardArgs.context.again,
    {
      actions: ['note the second reservation', observe({ type: 'reserved' }), ...vote],
    },
  );
  const isSecond = (guardArgs: ChildGuardArgs): boolean =>
    isDecisionMessage(guardArgs, 'COMMIT') && isRetry(guardArgs, 'DECISION') && guardArgs.context.again;
  branch('PREPARED', 'PREPARE', reserves);
  branch('EFFECTUATED', 'DECISION', [
    repeated('posts again', 'post_again', posts()),
    when('a retry posts what was reserved again', isSecond, posts('forget the second reservation')),
    repeated('finds nothing', 'report_never_prepared', { actions: reportChildState('NEVER_PREPARED') }),
    repeated('is answered with CannotPost', 'report_cannot_post', { actions: reportChildState('CANNOT_POST') }),
  ]);
  const attempts = when('a retry is another attempt', (guardArgs) => isNew(guardArgs, 'ATTEMPT'), posts());
  branch('EFFECTUATED', 'ATTEMPT', attempts);
  for (const attempt of COMPENSATION_ATTEMPTS) {
    const isAgain = (guardArgs: ChildGuardArgs): boolean =>
      isNew(guardArgs, 'COMPENSATE') && repeatsAnsweredCompensation(attempt, 'reversed')(guardArgs);
    const posted = observe({ type: 'compensation.posted', attempt, through: 'fresh' });
    const reverses = when(`a retry of attempt ${attempt} reverses again`, isAgain, {
      actions: [posted, ...answerCompensation(attempt, 'EFFECTUATED')],
    });
    change('EFFECTUATED', 'COMPENSATE', (...all) =>
      all.flatMap((original) =>
        original.guard === `attempt ${attempt} was reversed` ? [reverses, original] : [original],
      ),
    );
  }
}

/** Bugs in which an effect is reversed without a new, verified handle. */
function wrongUndoing({ when, branch, handle }: Child, rules: ChildRules): void {
  const undo = (through: 'consumed' | 'unverified'): Branch => ({
    actions: [observe({ type: 'compensation.posted', attempt: 1, through })],
  });
  branch('EFFECTUATED', 'UNDO', when('the consumed handle undoes', rules.onUndo === 'reverse', undo('consumed')));
  // An attacker sends this request, so a correct child ignores it without an answer (CEF-CMP-04).
  const unverified = when('an unverified handle undoes', rules.compensationHandle === 'unchecked', undo('unverified'));
  handle('EFFECTUATED', { 'COMPENSATE.unverified': unverified }, 'COMPENSATE');
}
