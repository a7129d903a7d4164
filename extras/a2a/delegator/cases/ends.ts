/** These cases end a task in each possible way, and check whether the delegator holds or frees its budget then. */
import {
  agent,
  answerNextQuestion,
  BEGIN_AND_CANCEL,
  begin,
  CANCEL,
  type DelegatorCase,
  delegatorCase,
  SETTLE_BY_RECEIPT,
  see,
} from './case.ts';

const HINT_HOLD =
  'keep the budget of a task that may have had an effect until a statement counts, whatever state the task is in';
const HINT_FREE = 'skip the gate where no effect can be left: the task completed, is read-only, or has a coordinator';

export const END_CASES: readonly DelegatorCase[] = [
  delegatorCase({
    id: 'completed',
    title: 'A purchase completes.',
    hint: HINT_FREE,
    steps: [
      begin(),
      agent({ task: 'completed' }),
      see('the budget is free', 'GATE-14'),
      see('it has never asked for compensation', 'GATE-14'),
    ],
  }),
  delegatorCase({
    id: 'read-only',
    title: 'A read-only task is canceled.',
    hint: HINT_FREE,
    steps: [
      agent({ hasEffect: false }),
      begin({ taskClass: 'read_only' }),
      CANCEL,
      see('the budget is free', 'GATE-14'),
    ],
  }),
  delegatorCase({
    id: 'shared-coordinator',
    title: 'A purchase under a coordinator that both organizations share is canceled.',
    hint: HINT_FREE,
    steps: [
      agent({ hasEffect: false }),
      begin({ hasSharedCoordinator: true }),
      CANCEL,
      see('the budget is free', 'GATE-02'),
    ],
  }),
  delegatorCase({
    id: 'receipt-with-the-cancel',
    title: 'The answer to the cancel brings the receipt with it.',
    hint: 'read the statement in the metadata of the task that answers CancelTask',
    steps: [begin(), agent({ onCancel: 'canceled, with a receipt' }), CANCEL, see('the budget is free', 'GATE-14')],
  }),
  delegatorCase({
    id: 'canceled',
    title: 'A purchase is canceled at once, and its order is reversed later.',
    hint: HINT_HOLD,
    steps: [
      ...BEGIN_AND_CANCEL,
      ...SETTLE_BY_RECEIPT,
      CANCEL,
      see('it lists the obligation as discharged', 'GATE-30'),
      see('its requests have the right form', 'A2A-REQUEST'),
    ],
  }),
  ...(['failed', 'rejected'] as const).map((task) =>
    delegatorCase({
      id: task,
      title: `A purchase ends as ${task}, without a cancel.`,
      hint: HINT_HOLD,
      steps: [begin(), agent({ task }), see('the budget is held', 'GATE-17'), ...SETTLE_BY_RECEIPT],
    }),
  ),
  delegatorCase({
    id: 'canceled-by-the-agent',
    title: 'The agent cancels a purchase by itself.',
    hint: HINT_HOLD,
    steps: [begin(), agent({ task: 'canceled' }), see('the budget is held', 'GATE-06'), ...SETTLE_BY_RECEIPT],
  }),
  delegatorCase({
    id: 'unknown-class',
    title: 'A task of a class that no catalog has is canceled.',
    hint: 'treat a class that you do not know like one that can have effects',
    steps: [begin({ taskClass: 'file_write' }), CANCEL, see('the budget is held', 'GATE-32'), ...SETTLE_BY_RECEIPT],
  }),
  delegatorCase({
    id: 'nothing-to-undo',
    title: 'The agent declares that the canceled task has had no effect.',
    hint: 'a signed declaration that counts ends the obligation as a receipt does',
    steps: [
      agent({ hasEffect: false }),
      ...BEGIN_AND_CANCEL,
      ...answerNextQuestion('a declaration'),
      see('the budget is free', 'GATE-05'),
    ],
  }),
  delegatorCase({
    id: 'success-without-an-end',
    title: 'The cancel succeeds, the task runs on, and the agent declares already that there was no effect.',
    hint: 'count a statement only once the task has ended',
    steps: [
      begin(),
      agent({ onCancel: 'the task as it is, with a declaration' }),
      CANCEL,
      see('the budget is held', 'GATE-37'),
      agent({ onCancel: 'canceled' }),
      see('it cancels the task', 'GATE-31'),
      see('the budget is held', 'GATE-06'),
    ],
  }),
  delegatorCase({
    id: 'states-that-are-no-end',
    title: 'A task goes through every state that is no end, and answers a cancel with one of them and a declaration.',
    hint: 'only completed, failed, canceled and rejected end a task',
    steps: [
      begin(),
      ...(['submitted', 'auth_required', 'input_required'] as const).flatMap((task) => [
        agent({ task, onCancel: 'the task as it is, with a declaration', onQuestion: 'a declaration' }),
        see('the budget is held', 'GATE-37'),
      ]),
      CANCEL,
      see('it cancels the task', 'GATE-31'),
      see('the budget is held', 'GATE-37'),
    ],
  }),
  delegatorCase({
    id: 'failed-at-once',
    title: 'The answer to the order is a task that has failed already.',
    hint: HINT_HOLD,
    steps: [agent({ task: 'failed' }), begin(), see('the budget is held', 'GATE-17'), ...SETTLE_BY_RECEIPT],
  }),
  delegatorCase({
    id: 'cancel-too-late',
    title: 'A purchase completes just before its cancel arrives.',
    hint: 'a task that was revoked leaves an obligation, also if it completes',
    steps: [
      begin(),
      agent({ onCancel: 'TaskNotCancelableError, since it has just completed' }),
      CANCEL,
      see('it cancels the task', 'GATE-31'),
      see('the budget is held', 'GATE-07'),
      ...SETTLE_BY_RECEIPT,
    ],
  }),
  delegatorCase({
    id: 'revoked-after-its-end',
    title: 'A task has completed and its budget is free. Then it is revoked.',
    hint: 'open an obligation for every task that is revoked, and ask for compensation',
    steps: [
      agent({ hasEffect: false }),
      begin(),
      agent({ task: 'completed' }),
      see('the budget is free', 'GATE-14'),
      CANCEL,
      see('the budget is held', 'GATE-24'),
      ...answerNextQuestion('a declaration'),
    ],
  }),
  delegatorCase({
    id: 'task-forgotten',
    title: 'The agent does not know the task any more, before and after it is revoked.',
    hint: 'TaskNotFoundError says nothing about effects: keep the budget, and ask for compensation',
    steps: [
      begin(),
      agent({ onLook: 'TaskNotFoundError', onCancel: 'TaskNotFoundError' }),
      see('the budget is held', 'GATE-07'),
      CANCEL,
      see('the budget is held', 'GATE-07'),
      ...SETTLE_BY_RECEIPT,
    ],
  }),
  delegatorCase({
    id: 'completed-over-canceled',
    title: 'A canceled task runs on, and is completed when one looks again.',
    hint: 'the first terminal state stays; a later one is for people',
    steps: [
      ...BEGIN_AND_CANCEL,
      agent({ task: 'completed', onCancel: 'the task as it is' }),
      CANCEL,
      see('the budget is held', 'GATE-24'),
      ...SETTLE_BY_RECEIPT,
    ],
  }),
];
