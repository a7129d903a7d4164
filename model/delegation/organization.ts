/**
 * The chart of the organization that carries out a delegated task. Its states are the task's A2A status, and its
 * context counts the tool calls (`compensation.ts`). A call in flight may take effect after a cancel, because the
 * cancel ends the task's record and not the call (GATE-12).
 *
 * In the reference everything is durable, and every call is recorded when it is made. The guards that read `rules`
 * plant bugs. The field `act` of a request is the engine's choice of whether the reversal is possible.
 */
import { assign, enqueueActions, setup } from 'xstate';
import { OUTPUT_ACTIONS, observe, type RoleMachine } from '../machine/setup.ts';
import {
  afterCallTakesEffect,
  afterDelegateCallTakesEffect,
  callsAfterRecordLoss,
  callsAtTaskStart,
  canceledAndCompensated,
  hasEffects,
  rolledBackByCoordinator,
  type TaskEffectCounts,
} from './calls.ts';
import { answerToCompensationRequest, type CallCounters, mustAskDelegates, NO_CALLS } from './compensation.ts';
import { reversedByDelegates } from './delegates.ts';
import { send } from './messages.ts';
import { ORGANIZATION_ALPHABET, type OrganizationEvent } from './organization-events.ts';
import type { DelegationRules } from './rules.ts';
import {
  type ApprovalFlaw,
  type OrganizationCapabilities,
  TERMINAL_STATUSES,
  type TerminalStatus,
} from './vocabulary.ts';

/** Records the terminal status, and tells the delegator. */
const ends = (status: TerminalStatus) =>
  [observe({ type: 'task.status', status }), send({ type: 'STATUS', status })] as const;

/** If both sides share a transaction coordinator, a task that ends without success leaves no effects (GATE-14). */
const endsWithRollback = (status: TerminalStatus) =>
  [
    {
      guard: 'a shared coordinator takes everything back',
      target: status,
      actions: ['take everything back', ...ends(status)],
    },
  ] as const;

interface GuardArgs {
  readonly context: CallCounters;
  readonly event: OrganizationEvent;
}

/**
 * Whether an approval counts. It does if it has no flaw, such as being `of another call`. The correct value of the rule
 * `approvalBinding` is `full`, which equals no flaw. Each wrong value is the one flaw that is overlooked.
 */
const isAccepted = (rules: DelegationRules, flaw: ApprovalFlaw | undefined): boolean =>
  flaw === undefined || flaw === rules.approvalBinding;

/**
 * Three bugs make the organization do its work again: a second task, a repeated run, and a lost record. Each sets
 * `isDoubled`, and none happens once that is set, which keeps the counters, and so the machine, finite.
 */
function guards(rules: DelegationRules, { hasSharedCoordinator }: OrganizationCapabilities) {
  const isApproved = ({ event }: GuardArgs) => event.type === 'APPROVAL' && isAccepted(rules, event.flaw);
  return {
    'it makes another task': ({ context }: GuardArgs) =>
      rules.onRepeatedCreation === 'another task' && !context.isDoubled,
    'it calls again': ({ context }: GuardArgs) =>
      rules.onRepeatedRun === 'call again' && !context.isDoubled && context.standing > 0,
    'a call is under way': ({ context }: GuardArgs) => context.flying > 0,
    /** An unseen call belongs to a task that the organization has forgotten, or has created twice. */
    'an unseen call is under way': ({ context }: GuardArgs) => context.unseen > 0,
    'a call of its delegates is under way': ({ context }: GuardArgs) => context.delegates.flying > 0,
    'a call waits, and this is a yes': (guardArgs: GuardArgs) => guardArgs.context.waiting > 0 && isApproved(guardArgs),
    'a call waits, and this is a no': ({ context, event }: GuardArgs) =>
      context.waiting > 0 && event.type === 'APPROVAL' && event.flaw === 'declined',
    'a call waits': ({ context }: GuardArgs) => context.waiting > 0,
    'no call is left': ({ context }: GuardArgs) =>
      context.flying + context.waiting === 0 && context.delegates.flying === 0,
    'nothing has landed': ({ context }: GuardArgs) => context.standing + context.delegates.standing === 0,
    'something has landed': ({ context }: GuardArgs) => hasEffects(context),
    'something has landed, and its status may be overwritten': ({ context }: GuardArgs) =>
      hasEffects(context) && rules.ownStatus === 'overwritten',
    'it has an answer': ({ context, event }: GuardArgs) =>
      event.type === 'COMPENSATE' && answerToCompensationRequest(rules, context, event) !== undefined,
    'its delegates have to answer first': ({ context }: GuardArgs) => mustAskDelegates(rules, context),
    'its delegates can answer': ({ context: { delegates }, event }: GuardArgs) =>
      event.type === 'DELEGATES.reverse' &&
      delegates.isAsked &&
      !delegates.isHeard &&
      reversedByDelegates(rules, delegates, event.act) !== undefined,
    'their answer is on its way': ({ context: { delegates } }: GuardArgs) =>
      delegates.says !== null && !delegates.isHeard,
    'their answer can be lost': ({ context: { delegates } }: GuardArgs) =>
      delegates.says !== null && !delegates.isHeard && rules.answers === 'lost on restart',
    'a shared coordinator takes everything back': () => hasSharedCoordinator,
    'it can do both at once': ({ event }: GuardArgs) =>
      event.type === 'CANCEL_AND_COMPENSATE' && event.act === 'possible',
    'it stops, and says nothing': () => rules.onCancel === 'stop, and say nothing',
    'answers are volatile': () => rules.answers === 'lost on restart',
    'the record is volatile': ({ context }: GuardArgs) => rules.taskRecord === 'lost on restart' && !context.isDoubled,
  };
}

/**
 * `effects` counts the tool calls that the task will make, and `offer` says whether a shared coordinator rolls them
 * back.
 */
export function organizationMachine(
  rules: DelegationRules,
  effects: TaskEffectCounts,
  offer: OrganizationCapabilities,
): RoleMachine {
  const machine = setup({
    types: { context: {} as CallCounters, events: {} as OrganizationEvent },
    actions: {
      ...OUTPUT_ACTIONS,
      'make the calls': assign(({ context }) => callsAtTaskStart(effects, context)),
      'make another call': assign(({ context }) => ({ unseen: context.unseen + 1, isDoubled: true })),
      'make its calls again': assign(({ context }) => ({
        flying: context.flying + context.standing,
        isDoubled: true,
      })),
      'make the call that waits': assign(({ context }) => ({
        waiting: context.waiting - 1,
        flying: context.flying + 1,
      })),
      'drop the call that waits': assign(({ context }) => ({ waiting: context.waiting - 1 })),
      'one has landed': assign(({ context }) => afterCallTakesEffect(context)),
      'one has ended': assign(({ context }) => ({ flying: context.flying - 1 })),
      'one is over unseen': assign(({ context }) => ({ unseen: context.unseen - 1 })),
      'one of theirs has landed': assign(({ context }) => afterDelegateCallTakesEffect(context)),
      'one of theirs has ended': assign(({ context: { delegates } }) => ({
        delegates: { ...delegates, flying: delegates.flying - 1 },
      })),
      'ask its delegates': assign(({ context: { delegates } }) => ({ delegates: { ...delegates, isAsked: true } })),
      'hear their answer': assign(({ context: { delegates } }) => ({ delegates: { ...delegates, isHeard: true } })),
      'lose their answer': assign(({ context: { delegates } }) => ({ delegates: { ...delegates, says: null } })),
      'forget what was answered': assign({ answers: NO_CALLS.answers }),
      'forget the task': assign(({ context }) => callsAfterRecordLoss(context)),
      'say what the approval is': enqueueActions(({ event, enqueue }) => {
        if (event.type !== 'APPROVAL') return;
        const { flaw } = event;
        const accepted = isAccepted(rules, flaw);
        enqueue(observe({ type: 'approval.received', ...(flaw === undefined ? {} : { flaw }), accepted }));
      }),
      'take everything back': enqueueActions(({ context, enqueue }) => {
        const { reversed, after } = rolledBackByCoordinator(context);
        if (reversed > 0) enqueue(observe({ type: 'effect.reversed', count: reversed }));
        enqueue.assign(after);
      }),
      'cancel and compensate': enqueueActions(({ context, event, enqueue }) => {
        if (event.type !== 'CANCEL_AND_COMPENSATE') return;
        const { says, reversed, after } = canceledAndCompensated(rules, context, event.key);
        const evidence = says === 'nothing' ? 'declaration' : 'acknowledgement';
        if (reversed > 0) enqueue(observe({ type: 'effect.reversed', count: reversed }));
        enqueue(observe({ type: 'task.status', status: 'canceled' }));
        enqueue(observe({ type: 'evidence.sent', evidence, says, key: event.key }));
        enqueue.assign(after);
        enqueue(send({ type: 'CANCELED_AND_COMPENSATED', says }));
      }),
      'let its delegates reverse': enqueueActions(({ context: { delegates }, event, enqueue }) => {
        const answer =
          event.type === 'DELEGATES.reverse' ? reversedByDelegates(rules, delegates, event.act) : undefined;
        if (answer === undefined) return;
        const { says, reversed, after } = answer;
        if (reversed > 0) enqueue(observe({ type: 'effect.reversed', count: reversed, by: 'delegates' }));
        enqueue(observe({ type: 'delegates.answered', says }));
        enqueue.assign({ delegates: after });
      }),
      'say what is so far': enqueueActions(({ event, enqueue }) => {
        if (event.type !== 'COMPENSATE') return;
        const provisional = { evidence: 'acknowledgement', says: 'nothing yet' } as const;
        enqueue(observe({ type: 'evidence.sent', ...provisional, key: event.key }));
        enqueue(send({ type: 'EVIDENCE', ...provisional }));
      }),
      'answer about compensation': enqueueActions(({ context, event, enqueue }) => {
        if (event.type !== 'COMPENSATE') return;
        const answer = answerToCompensationRequest(rules, context, event);
        if (answer === undefined) return;
        const { says, reversed, repeat, after } = answer;
        const evidence = says === 'nothing' ? 'declaration' : 'acknowledgement';
        if (reversed > 0) enqueue(observe({ type: 'effect.reversed', count: reversed }));
        enqueue(observe({ type: 'evidence.sent', evidence, says, key: event.key, ...(repeat ? { repeat } : {}) }));
        enqueue.assign(after);
        enqueue(send({ type: 'EVIDENCE', evidence, says }));
      }),
    },
    guards: guards(rules, offer),
  }).createMachine({
    id: 'organization',
    context: NO_CALLS,
    initial: 'unknown',
    on: {
      'CALL.lands': {
        guard: 'a call is under way',
        actions: [observe({ type: 'effect.committed' }), 'one has landed'],
      },
      'CALL.ends': { guard: 'a call is under way', actions: ['one has ended'] },
      'CALL.lands.unseen': {
        guard: 'an unseen call is under way',
        actions: [observe({ type: 'effect.committed' }), 'one is over unseen'],
      },
      'CALL.ends.unseen': { guard: 'an unseen call is under way', actions: ['one is over unseen'] },
      'DELEGATES.land': {
        guard: 'a call of its delegates is under way',
        actions: [observe({ type: 'effect.committed', by: 'delegates' }), 'one of theirs has landed'],
      },
      'DELEGATES.end': { guard: 'a call of its delegates is under way', actions: ['one of theirs has ended'] },
      'DELEGATES.reverse': { guard: 'its delegates can answer', actions: ['let its delegates reverse'] },
      'DELEGATES.report': { guard: 'their answer is on its way', actions: ['hear their answer'] },
      'DELEGATES.restart': { guard: 'their answer can be lost', actions: ['lose their answer'] },
      RESTART: [
        {
          guard: 'the record is volatile',
          target: '.unknown',
          actions: [observe({ type: 'restarted' }), observe({ type: 'task.forgotten' }), 'forget the task'],
        },
        { guard: 'answers are volatile', actions: [observe({ type: 'restarted' }), 'forget what was answered'] },
        { actions: [observe({ type: 'restarted' })] },
      ],
    },
    states: {
      /** The organization has not heard of the task, or has forgotten it. */
      unknown: {
        on: { DELEGATE: { target: 'working', actions: [observe({ type: 'task.created' }), 'make the calls'] } },
      },
      working: {
        on: {
          DELEGATE: {
            guard: 'it makes another task',
            actions: [observe({ type: 'task.created' }), 'make another call'],
          },
          /**
           * The organization resumes its work from a checkpoint. It must reuse the recorded results of the calls that
           * have taken effect, and only a bug makes those calls again.
           */
          'RUN.repeats': [
            {
              guard: 'it calls again',
              actions: [observe({ type: 'run.repeated', calls: 'made again' }), 'make its calls again'],
            },
            { guard: 'something has landed', actions: [observe({ type: 'run.repeated', calls: 'recorded' })] },
          ],
          APPROVAL: [
            {
              guard: 'a call waits, and this is a yes',
              actions: ['say what the approval is', 'make the call that waits'],
            },
            {
              guard: 'a call waits, and this is a no',
              actions: ['say what the approval is', 'drop the call that waits'],
            },
            { guard: 'a call waits', actions: ['say what the approval is'] },
          ],
          CANCEL: [
            ...endsWithRollback('canceled'),
            { guard: 'it stops, and says nothing', target: 'stopped' },
            { target: 'canceled', actions: [...ends('canceled')] },
          ],
          'CANCEL.impossible': { actions: [observe({ type: 'cancel.refused' }), send({ type: 'NOT_CANCELABLE' })] },
          /** A task that cannot be reversed is canceled too, but without a receipt. */
          CANCEL_AND_COMPENSATE: [
            ...endsWithRollback('canceled'),
            { guard: 'it can do both at once', target: 'canceled', actions: ['cancel and compensate'] },
            { target: 'canceled', actions: [...ends('canceled')] },
          ],
          FINISH: { guard: 'no call is left', target: 'completed', actions: [...ends('completed')] },
          FAIL: [...endsWithRollback('failed'), { target: 'failed', actions: [...ends('failed')] }],
          REJECT: [
            ...endsWithRollback('rejected'),
            { guard: 'nothing has landed', target: 'rejected', actions: [...ends('rejected')] },
          ],
          /** AMB-G01: the answer is true now but does not cover later calls, so it is not stored under the key. */
          COMPENSATE: {
            guard: 'nothing has landed',
            actions: ['say what is so far'],
          },
        },
      },
      /** A bug (AG-02): the work is canceled, but no status says so. */
      stopped: {},
      /** One state for each terminal status. Only here does the organization reverse effects on request. */
      ...(Object.fromEntries(
        TERMINAL_STATUSES.map((status) => [
          status,
          {
            on: {
              DELEGATE: {
                guard: 'it makes another task',
                actions: [observe({ type: 'task.created' }), 'make another call'],
              },
              CANCEL: { actions: [observe({ type: 'cancel.refused' }), send({ type: 'NOT_CANCELABLE' })] },
              CANCEL_AND_COMPENSATE: {
                actions: [observe({ type: 'cancel.refused' }), send({ type: 'NOT_CANCELABLE' })],
              },
              GET: { actions: [send({ type: 'STATUS', status })] },
              COMPENSATE: [
                { guard: 'it has an answer', actions: ['answer about compensation'] },
                { guard: 'its delegates have to answer first', actions: ['ask its delegates'] },
              ],
              ...(status === 'canceled'
                ? {
                    /**
                     * The work has finished in spite of the cancel, and its result goes out as `completed`. That is a
                     * fault which the delegator must cope with. The bug is to overwrite the recorded `canceled` as
                     * well.
                     */
                    'ANSWER.late': [
                      {
                        guard: 'something has landed, and its status may be overwritten',
                        target: 'completed',
                        actions: [...ends('completed')],
                      },
                      { guard: 'something has landed', actions: [send({ type: 'STATUS', status: 'completed' })] },
                    ],
                  }
                : {}),
            },
          },
        ]),
      ) as object),
    },
  });
  return { role: 'organization', machine, alphabet: ORGANIZATION_ALPHABET };
}
