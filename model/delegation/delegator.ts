/**
 * The delegator's record of one delegated task, as three parallel regions. `task` is the last A2A status that it has
 * received. `obligation` is the second lifecycle (GATE-24), which lasts longer than the task. `budget` is the held
 * money, with everything that can free it in one place.
 *
 * Everything is durable (GATE-20). A restart only sets the timers again.
 */
import { type AnyStateMachine, assign, enqueueActions, setup } from 'xstate';
import { disarm, OUTPUT_ACTIONS, observe, resume, start } from '../machine/setup.ts';
import type { CompositeTimerName } from '../names.ts';
import type { DelegatorEvent } from './delegator-events.ts';
import { type DelegatorContext, delegatorGuards, evidenceIn, type ObligationTerms } from './delegator-guards.ts';
import { send } from './messages.ts';
import { type ObligationState, TERMINAL_STATUSES, type TerminalStatus } from './vocabulary.ts';

/** Reports that a status has arrived. `recorded` is false if the record keeps an earlier status instead. */
export const statusReceived = (status: TerminalStatus, recorded: boolean) =>
  observe({ type: 'status.received', status, recorded });
const becomes = (state: ObligationState) => observe({ type: 'obligation', state });

/** The state of a task that has ended. It reports any other status that arrives, and keeps the recorded one. */
const reportsLaterStatuses = (recordedStatus: TerminalStatus) => ({
  on: {
    STATUS: TERMINAL_STATUSES.filter((status) => status !== recordedStatus).map((status) => ({
      guard: status,
      actions: [statusReceived(status, false)],
    })),
  },
});

/** GATE-20: an open obligation survives a restart, and its timers keep their deadlines. */
const resumesTimers = (...timers: readonly CompositeTimerName[]) => ({ actions: timers.map(resume) });

/** GATE-21: a human or an oversight authority decides this. */
const writeOff = {
  target: '#record.obligation.written_off',
  actions: [observe({ type: 'writeoff.decided' })],
} as const;

/** The branches that discharge the obligation. The action `say what came` reports the evidence in the trace. */
const settled = [
  { guard: 'it is acknowledged', target: 'discharged.by_acknowledgement', actions: ['say what came'] },
  { guard: 'nothing had to be done', target: 'discharged.by_declaration', actions: ['say what came'] },
] as const;

export function referenceDelegator(terms: ObligationTerms): AnyStateMachine {
  return setup({
    types: { context: {} as DelegatorContext, events: {} as DelegatorEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'note the revocation': assign({ hasRevoked: true }),
      'note that no signature counts any more': assign({ isIdentityRevoked: true }),
      /** A retry has the key of the first request (GATE-28). A planted bug replaces this action. */
      'choose the key of a retry': assign({ key: 1 }),
      cancel: enqueueActions(({ context: { key }, enqueue }) => {
        enqueue(send(terms.hasCancelAndCompensate ? { type: 'CANCEL_AND_COMPENSATE', key } : { type: 'CANCEL' }));
      }),
      /**
       * The atomic call already asks for compensation, so no separate request is sent until the task has ended without
       * a receipt (AMB-G05).
       */
      'ask for compensation': enqueueActions(({ context: { key }, event, check, enqueue }) => {
        const hasEnded = event.type === 'STATUS' || check('the task has ended');
        if (terms.hasCancelAndCompensate && !hasEnded) return;
        enqueue(observe({ type: 'compensation.requested', key }));
        enqueue(send({ type: 'COMPENSATE', key }));
      }),
      'cancel again': enqueueActions(({ context, enqueue }) => {
        if (context.hasRevoked) enqueue('cancel');
      }),
      /** The requests for the status use the same timer, so that timer stops only after the task has ended. */
      'stop asking': enqueueActions(({ check, enqueue }) => {
        if (check('the task has ended')) enqueue(disarm('retry'));
      }),
      'say what came': enqueueActions(({ context, event, enqueue }) => {
        const received = evidenceIn(event);
        if (received === undefined) return;
        const { evidence, says, flaw } = received;
        const accepted = terms.acceptsEvidence({ context, event });
        enqueue(
          observe({ type: 'evidence.received', evidence, says, ...(flaw === undefined ? {} : { flaw }), accepted }),
        );
      }),
    },
    guards: delegatorGuards(terms),
  }).createMachine({
    id: 'record',
    type: 'parallel',
    context: { hasRevoked: false, key: 1, isIdentityRevoked: false },
    states: {
      task: {
        initial: 'unsent',
        on: {
          RESTART: { actions: [observe({ type: 'restarted' })] },
          'IDENTITY.revoked': {
            actions: [observe({ type: 'identity.revoked' }), 'note that no signature counts any more'],
          },
        },
        states: {
          unsent: { on: { DELEGATE: { target: 'working', actions: [send({ type: 'DELEGATE' })] } } },
          /** Messages may be lost, so all are repeated: creating, canceling and asking are idempotent. */
          working: {
            entry: [start('retry')],
            on: {
              STATUS: TERMINAL_STATUSES.map((status) => ({
                guard: status,
                target: `ended.${status}` as const,
                actions: [statusReceived(status, true)],
              })),
              CANCELED_AND_COMPENSATED: { target: 'ended.canceled', actions: [statusReceived('canceled', true)] },
              'TIMER.retry': {
                actions: [send({ type: 'DELEGATE' }), 'cancel again', send({ type: 'GET' }), start('retry')],
              },
              RESTART: { actions: [observe({ type: 'restarted' }), resume('retry')] },
            },
          },
          /** GATE-24, AMB-G04: the first terminal status is final. It does not end the obligation. */
          ended: {
            initial: 'completed',
            states: {
              completed: reportsLaterStatuses('completed'),
              failed: reportsLaterStatuses('failed'),
              canceled: reportsLaterStatuses('canceled'),
              rejected: reportsLaterStatuses('rejected'),
            },
          },
        },
      },
      obligation: {
        initial: 'none',
        states: {
          none: {
            on: {
              EVIDENCE: { guard: 'the budget is held', actions: ['say what came'] },
              CANCELED_AND_COMPENSATED: { guard: 'the budget is held', actions: ['say what came'] },
              REVOKE: [
                {
                  guard: 'it is running, and its revocation obliges',
                  target: 'open',
                  actions: [observe({ type: 'cancel.sent' }), 'note the revocation', 'cancel'],
                },
                {
                  guard: 'it is running and not revoked',
                  actions: [observe({ type: 'cancel.sent' }), 'note the revocation', 'cancel'],
                },
              ],
              STATUS: { guard: 'its end obliges', target: 'open' },
              ARCHIVE: { guard: 'the task has ended', actions: [observe({ type: 'archived' })] },
              /** `surfaced` reports that the record is shown to reconciliation, as settled or as pending. */
              RECONCILE: { guard: 'the task has ended', actions: [observe({ type: 'surfaced', as: 'settled' })] },
            },
          },
          /** GATE-16..22: compensation is still due. Only evidence or a write-off ends this. */
          open: {
            initial: 'revocation_pending_compensation',
            entry: ['ask for compensation', start('retry')],
            exit: [disarm('deadline')],
            on: {
              CANCELED_AND_COMPENSATED: settled,
              EVIDENCE: [
                ...settled,
                { guard: 'something is left', target: '.escalated', actions: ['say what came'] },
                { actions: ['say what came'] },
              ],
              STATUS: { guard: 'a success comes late', actions: [observe({ type: 'late.success', owed: true })] },
              /** GATE-07: this error says nothing about compensation. */
              NOT_CANCELABLE: { actions: [observe({ type: 'cancel.refused' })] },
              'TIMER.retry': { actions: ['choose the key of a retry', 'ask for compensation', start('retry')] },
              'IDENTITY.revoked': '.escalated',
              RESTART: resumesTimers('retry'),
              ARCHIVE: {
                guard: 'the task has ended',
                actions: [observe({ type: 'surfaced', as: 'pending', insteadOf: 'archived' })],
              },
              RECONCILE: { guard: 'the task has ended', actions: [observe({ type: 'surfaced', as: 'pending' })] },
            },
            states: {
              revocation_pending_compensation: {
                entry: [becomes('revocation_pending_compensation'), start('deadline')],
                always: { guard: 'no signature counts any more', target: 'escalated' },
                on: { 'TIMER.deadline': 'compensation_unconfirmed', RESTART: resumesTimers('retry', 'deadline') },
              },
              /** GATE-20, 22: without an answer, the task counts as not compensated. */
              compensation_unconfirmed: {
                entry: [
                  becomes('compensation_unconfirmed'),
                  observe({ type: 'alert', code: 'COMPENSATION_UNCONFIRMED' }),
                ],
                on: { 'WRITE_OFF.unasked': writeOff },
              },
              /** AMB-G06, AMB-G07: no more evidence is expected, so a human decides. */
              escalated: {
                entry: [
                  becomes('escalated'),
                  observe({ type: 'alert', code: 'COMPENSATION_ESCALATED' }),
                  'stop asking',
                ],
                on: {
                  EVIDENCE: { actions: ['say what came'] },
                  'TIMER.retry': {},
                  'IDENTITY.revoked': {},
                  RESTART: resumesTimers(),
                  WRITE_OFF: writeOff,
                },
              },
            },
          },
          discharged: {
            initial: 'by_acknowledgement',
            entry: ['stop asking'],
            on: {
              ARCHIVE: { guard: 'the task has ended', actions: [observe({ type: 'archived' })] },
              RECONCILE: { guard: 'the task has ended', actions: [observe({ type: 'surfaced', as: 'settled' })] },
            },
            states: {
              by_acknowledgement: { entry: [becomes('discharged_by_acknowledgement')] },
              /** A late success contradicts the declaration, and asking again would bring the same answer. */
              by_declaration: {
                entry: [becomes('discharged_by_declaration')],
                on: {
                  STATUS: {
                    guard: 'a success comes late',
                    target: '#record.obligation.open.escalated',
                    actions: [observe({ type: 'late.success', owed: true })],
                  },
                },
              },
            },
          },
          written_off: {
            entry: [becomes('written_off'), 'stop asking'],
            on: { EVIDENCE: { guard: 'the budget is held', actions: ['say what came'] } },
          },
        },
      },
      budget: {
        initial: 'held',
        states: {
          held: {
            on: { RELEASE: { guard: 'the task has ended', actions: [observe({ type: 'release.refused' })] } },
            /** The gate's rule. No cancel, error or timeout frees the budget. */
            always: { guard: 'nothing is owed', target: 'free' },
          },
          free: { entry: [observe({ type: 'budget.released' }), 'stop asking'] },
        },
      },
    },
  });
}
