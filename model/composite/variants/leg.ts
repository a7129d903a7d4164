/**
 * A leg of the coordinator under the rules of any draft: the reference's chart with the mitigation profile, the lies of
 * a rogue coordinator, and the bugs that can be planted.
 */
import type { AnyStateMachine } from 'xstate';
import type { RoleMachine } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import type { ChildState } from '../../names.ts';
import {
  askAgainToPostUnprepared,
  askToPostUnprepared,
  branchIfChildReports,
  compensateAgain,
  issueCompensation,
  LEG_ALPHABET,
  type LegEvent,
  referenceLeg,
  sendDecisionToChild,
  sendPrepareToChild,
} from '../coordinator-leg.ts';
import type { CoordinatorRules } from '../rules.ts';

interface LegGuardArgs {
  readonly event: LegEvent;
}

/** The reference's COMMITTING handles two reports: the child has posted, or it cannot. Added branches follow these. */
const AFTER_REFERENCE_REPORTS = 2;

/** A guard that holds if the rules make it apply, and the child reports one of these states. */
const reports =
  (applies: boolean, ...states: readonly ChildState[]) =>
  ({ event }: LegGuardArgs): boolean =>
    applies && event.type === 'REPORT' && states.includes(event.state);

export function legMachine(rules: CoordinatorRules, chart: AnyStateMachine = referenceLeg()): RoleMachine {
  const leg = new Variant<LegGuardArgs>(chart);
  const { when, branch, handle, nest } = leg;

  // Under mitigation, a child that cannot prepare is asked to post once the others have answered (CEF-PRE-14).
  if (rules.profile !== 'strict') handle('', { 'DRIVE.UNPREPARED': '.POSTING_LAST' });
  const REPORT = [branchIfChildReports('EFFECTUATED', 'EFFECTUATED'), branchIfChildReports('REJECTED', 'CANNOT')];
  const POSTING_LAST = {
    entry: [...askToPostUnprepared],
    on: { RESEND: { actions: [...askAgainToPostUnprepared] }, REPORT },
  };
  nest('', { POSTING_LAST }, 'COMPENSATING');
  // A quorum may commit without some child. If that child has rejected or released, it will never post (CEF-COO-24).
  // NEVER_PREPARED is no such final answer, since a delayed prepare may still reach the child (AMB-06).
  const hasEnded = reports(rules.profile !== 'strict', 'REJECTED', 'RELEASED');
  branch('COMMITTING', 'REPORT', when('child will not post', hasEnded, { target: 'CANNOT' }), AFTER_REFERENCE_REPORTS);

  // Without a log, an operator may have posted a child by hand before the abort (CEF-LOG-08). The leg's tags then say
  // that the child has answered the abort, and that it has an effect to compensate.
  const hasPosted = reports(rules.profile === 'mitigation_nocdl', 'EFFECTUATED');
  const tags = ['ended', 'ended effectuated', 'effectuated'];
  branch('ABORTING', 'REPORT', when('child posted against ABORT', hasPosted, { target: 'POSTED_AGAINST_ABORT' }));
  nest('', { POSTED_AGAINST_ABORT: { tags, on: { 'DRIVE.COMPENSATE': 'COMPENSATING' } } }, 'ATTEMPTING');

  // A lying coordinator sends any message at any time, but cannot attach the log's signed answer (AMB-05).
  if (rules.coordinator === 'rogue')
    handle('', {
      'ROGUE.ask': { actions: [...sendPrepareToChild] },
      'ROGUE.commit': { actions: sendDecisionToChild('COMMIT', { evidence: false }) },
      'ROGUE.abort': { actions: sendDecisionToChild('ABORT', { evidence: false }) },
    });

  // A bug: the coordinator assumes that a child which does not know the act has posted it and forgotten it.
  const presumes = reports(rules.onNeverPrepared === 'presume_effectuated', 'NEVER_PREPARED');
  const presumed = when('NEVER_PREPARED is taken for the effect', presumes, { target: 'EFFECTUATED' });
  branch('COMMITTING', 'REPORT', presumed, AFTER_REFERENCE_REPORTS);

  // A bug: the head has given up, so the leg stops sending COMMIT (M-36).
  handle('COMMITTING', { 'STOP.DRIVING': 'GIVEN_UP' });
  nest('', { GIVEN_UP: {} }, 'EFFECTUATED');

  // A bug: the leg issues a second compensation while the first is unanswered (M-59).
  const again = when('an unresolved compensation is issued again', rules.reissue === 'anytime', { target: 'second' });
  branch('COMPENSATING.first', 'RESEND', again);
  nest('COMPENSATING', {
    second: { entry: [...issueCompensation(2)], on: { RESEND: { actions: compensateAgain(2) } } },
  });
  return { role: 'coordinator-leg', machine: leg.machine(), alphabet: LEG_ALPHABET };
}
