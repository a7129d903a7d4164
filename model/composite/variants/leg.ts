/** A leg of the coordinator under the rules of any draft. */
import type { AnyStateMachine } from 'xstate';
import type { RoleMachine } from '../../machine/setup.ts';
import { Variant } from '../../machine/variant.ts';
import type { ChildState } from '../../names.ts';
import * as reference from '../coordinator-leg.ts';
import type { CoordinatorRules } from '../rules.ts';

interface Heard {
  readonly event: reference.LegEvent;
}

const reports =
  (applies: boolean, ...states: readonly ChildState[]) =>
  ({ event }: Heard): boolean =>
    applies && event.type === 'REPORT' && states.includes(event.state);

export function legMachine(rules: CoordinatorRules, chart: AnyStateMachine = reference.referenceLeg()): RoleMachine {
  const { ask, attempt, attemptAgain, childIs, compensateAgain, issue, tellChild } = reference;
  const leg = new Variant<Heard>(chart);
  const { when, branch, handle, nest } = leg;

  /** CEF-PRE-14: under mitigation, a child that cannot prepare is attempted once the others have settled. */
  if (rules.profile !== 'strict') handle('', { 'DRIVE.UNPREPARED': '.POSTING_LAST' });
  const REPORT = [childIs('EFFECTUATED', 'EFFECTUATED'), childIs('REJECTED', 'CANNOT')];
  const POSTING_LAST = { entry: [...attempt], on: { RESEND: { actions: [...attemptAgain] }, REPORT } };
  nest('', { POSTING_LAST }, 'COMPENSATING');
  /** CEF-COO-24: one without a promise has ended. One that never prepared still may, until it burns its handle (AMB-06). */
  const hasEnded = reports(rules.profile !== 'strict', 'REJECTED', 'RELEASED');
  branch('COMMITTING', 'REPORT', when('child will not post', hasEnded, { target: 'CANNOT' }), 2);

  /** CEF-LOG-08: without a log, an operator may post by hand what is then aborted. */
  const hasPosted = reports(rules.profile === 'mitigation_nocdl', 'EFFECTUATED');
  const tags = ['ended', 'ended effectuated', 'effectuated'];
  branch('ABORTING', 'REPORT', when('child posted against ABORT', hasPosted, { target: 'POSTED_AGAINST_ABORT' }));
  nest('', { POSTED_AGAINST_ABORT: { tags, on: { 'DRIVE.COMPENSATE': 'COMPENSATING' } } }, 'ATTEMPTING');

  /** AMB-05 */
  if (rules.coordinator === 'rogue')
    handle('', {
      'ROGUE.ask': { actions: [...ask] },
      'ROGUE.commit': { actions: tellChild('COMMIT', false) },
      'ROGUE.abort': { actions: tellChild('ABORT', false) },
    });

  const presumes = reports(rules.onNeverPrepared === 'presume_effectuated', 'NEVER_PREPARED');
  const presumed = when('NEVER_PREPARED is taken for the effect', presumes, { target: 'EFFECTUATED' });
  branch('COMMITTING', 'REPORT', presumed, 2);

  /** M-36: the coordinator stops driving this child. */
  handle('COMMITTING', { 'STOP.DRIVING': 'GIVEN_UP' });
  nest('', { GIVEN_UP: {} }, 'EFFECTUATED');

  /** M-59: C'' is issued while C' is unresolved. */
  const again = when('an unresolved compensation is issued again', rules.reissue === 'anytime', { target: 'second' });
  branch('COMPENSATING.first', 'RESEND', again);
  nest('COMPENSATING', { second: { entry: [...issue(2)], on: { RESEND: { actions: compensateAgain(2) } } } });
  return { role: 'coordinator-leg', machine: leg.machine(), alphabet: reference.LEG_ALPHABET };
}
