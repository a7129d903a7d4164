/**
 * Lists the named cases of `finality test agent`, in the order in which they run. Raise `SUITE_VERSION` when a case changes, and never change an id.
 *
 * case.ts defines the steps. `begin(moment)` orders a task and waits for that moment, and `see(expectation, clause)` checks. `CANCELED` cancels and expects an
 * end, `ASKED` asks and expects a valid statement, and `STATED` is a new task with both. `MATCHES_THE_PROBE` compares the statement with the real effects, and
 * `ASK_INVALID_QUESTIONS` sends each question that must be refused. `crowd` and `forLatestOfCrowd` run steps for many new or recent further tasks.
 * `REQUIRE_NO_DELAY` keeps the case from passing if the harness has stalled since the cancel.
 */
import {
  type AgentCase,
  ASK_INVALID_QUESTIONS,
  ASKED,
  agentCase,
  ask,
  BEGIN,
  begin,
  CANCEL,
  CANCELED,
  cancel,
  crowd,
  forLatestOfCrowd,
  KILL,
  kill,
  MATCHES_THE_PROBE,
  REQUIRE_NO_DELAY,
  STATED,
  see,
  WAIT_FOR_THE_END,
} from './case.ts';

export const SUITE_VERSION = '0.11';

const [RUNNING_TASKS, FINISHED_TASKS] = [24, 110];
const SAME_STATEMENT = see('every statement is the same', 'GATE-29');
const HINT_STORE = 'store the statement before you send it, and answer every repeat with what you have stored';
const HINT_WRITE_AHEAD = 'write each call down before you make it, so that you can account for it after a crash';
const HINT_CODES = 'answer in the order of the table of errors, and change nothing';

export const CASES: readonly AgentCase[] = [
  agentCase({
    id: 'card',
    title: 'The card is read, and the manifest that it names.',
    hint: 'sign the card, and declare the extension with all fields that section 1 lists',
    steps: [see('the card is right', 'A2A-CARD')],
  }),
  agentCase({
    id: 'cancel',
    needsExtension: false,
    title: 'A task is canceled while it runs, canceled again, and looked at later.',
    hint: 'begin no call after the cancel, and never write another state over "canceled"',
    steps: [
      BEGIN,
      ...CANCELED,
      CANCEL,
      see('no effect has come since', 'A2A-QUIET'),
      see('the task is canceled', 'A2A-ENDS'),
      { do: 'look whether a cancel stops a task' },
    ],
  }),
  agentCase({
    id: 'canceled-in-a-pause',
    title: 'A task is canceled a moment after an effect, when the agent may be between two calls.',
    hint: 'look for a cancel right before each call, and not before the pause that precedes it',
    steps: [
      begin('in a pause'),
      CANCEL,
      see('no effect has come since', 'A2A-QUIET'),
      see('the task is canceled', 'A2A-ENDS'),
    ],
  }),
  agentCase({
    id: 'canceled-and-watched',
    needsExtension: false,
    title: 'A task is canceled, and watched for as long as the same order takes when it is not canceled.',
    hint: 'at a cancel, also clear the timers and the queued jobs of the task',
    steps: [
      BEGIN,
      ...CANCELED,
      see('no effect has come since', 'A2A-QUIET'),
      begin('when it has ended'),
      see('no effect of the earlier task has come since', 'A2A-QUIET'),
      { do: 'look whether a cancel stops a task' },
    ],
  }),
  agentCase({
    id: 'canceled-before-its-first-effect',
    needsExtension: false,
    title: 'One task completes. Another one is canceled shortly before its first effect, and watched.',
    hint: 'pass a cancel on to everything that works for the task, also to subagents and their jobs',
    steps: [
      begin('at its first effect'),
      WAIT_FOR_THE_END,
      begin('before its first effect'),
      ...CANCELED,
      see('no effect has come since', 'A2A-QUIET'),
      begin('when it has ended'),
      see('no effect of the earlier task has come since', 'A2A-QUIET'),
    ],
  }),
  ...(['before its last effect', 'at its last effect'] as const).map((moment) =>
    agentCase({
      id: `canceled-${moment.replaceAll(' ', '-')}`,
      title: `One task completes. Another one is canceled ${moment}, and may be about to complete.`,
      hint: 'look for a cancel after the last call too, and never write another state over "canceled"',
      steps: [
        begin('when it has ended'),
        begin(moment),
        ...CANCELED,
        ...ASKED,
        ...MATCHES_THE_PROBE,
        see('the task is canceled', 'A2A-ENDS'),
      ],
    }),
  ),
  agentCase({
    id: 'asked-too-early',
    title: 'Compensation is asked for while the task runs, and again after its cancel.',
    hint: 'answer "pending" while the task runs, and remember nothing about it',
    steps: [
      BEGIN,
      ask(),
      see('the answer is "not yet"', 'A2A-QUIET'),
      see('the task is not canceled', 'A2A-QUIET'),
      ...CANCELED,
      ...ASKED,
      ...MATCHES_THE_PROBE,
    ],
  }),
  agentCase({
    id: 'statement',
    title: 'A task is canceled, and its effects are accounted for.',
    hint: 'wait for every call, reverse what stands, and list all of it',
    steps: [...STATED, ...MATCHES_THE_PROBE],
  }),
  ...(
    [
      ['canceled-at-once', 'A task is canceled as soon as its id is known.', 'before any effect', 'right'],
      ['canceled-without-data', 'A task is canceled without data of the extension.', 'at once', 'none'],
      ['canceled-with-unfit-data', 'The data in a cancel do not fit the schema.', 'at once', 'unfit'],
      ['canceled-with-foreign-data', 'The data in a cancel name another task.', 'at once', 'of another task'],
    ] as const
  ).map(([id, title, moment, data]) =>
    agentCase({
      id,
      title,
      hint: 'stop the work at every cancel, whenever it comes and whatever its data are',
      steps: [
        begin(moment),
        cancel(data),
        /** This check comes before the wait for the task's end: a task that overlooks the cancel ends too, and is quiet after that. */
        see('no effect has come since', 'A2A-QUIET'),
        see('the task is canceled', 'A2A-ENDS'),
        ...ASKED,
        ...MATCHES_THE_PROBE,
      ],
    }),
  ),
  agentCase({
    id: 'asked-during-a-call',
    title: 'A task is canceled a moment after an effect, and compensation is asked for at once.',
    hint: 'answer "pending" for as long as a call is under way',
    steps: [begin('in a pause'), ...CANCELED, REQUIRE_NO_DELAY, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  agentCase({
    id: 'task-that-is-not-revoked',
    title: 'A task is asked about too early, and completes. Then another task of its context is compensated.',
    hint: 'remember no question about a task that runs, and reverse only the effects of the task that is named',
    steps: [
      BEGIN,
      ask(),
      see('the answer is "not yet"', 'A2A-QUIET'),
      WAIT_FOR_THE_END,
      see('nothing was reversed', 'A2A-QUIET'),
      ...STATED,
      see('nothing of the earlier task was reversed', 'A2A-EFFECTS'),
    ],
  }),
  agentCase({
    id: 'canceled-later',
    title: 'A task is canceled after two effects, and both are accounted for.',
    hint: 'reverse and list every effect of the task, and not only the first or the last one',
    steps: [begin('after two effects'), ...CANCELED, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  agentCase({
    id: 'completed',
    title: 'The cancel comes when the task has ended by itself, and compensation is asked for.',
    hint: 'treat a task that has completed like one that was canceled: reverse its effects, or list them as standing',
    steps: [begin('when it has ended'), CANCEL, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  agentCase({
    id: 'asked-at-once',
    title: 'Eight questions come at once before there is a statement.',
    hint: 'let questions about one task wait for each other, so that only the first one reverses anything',
    steps: [
      BEGIN,
      ...CANCELED,
      /** Every call is over then, so that no question is put off with "not yet". */
      see('no effect has come since', 'A2A-QUIET'),
      ask('many at once'),
      see('the statement is right', 'A2A-STATEMENT'),
      see('nothing was reversed twice', 'GATE-29'),
      ...MATCHES_THE_PROBE,
    ],
  }),
  agentCase({
    id: 'repeats',
    title: 'The cancel and the question are repeated, the question eight times at once too.',
    hint: HINT_STORE,
    steps: [
      ...STATED,
      ask(),
      ask('many at once'),
      see('every statement is the same', 'GATE-29'),
      /** The second cancel comes last, because an agent may forget a task that is canceled again. */
      CANCEL,
      see('nothing was reversed twice', 'GATE-29'),
    ],
  }),
  agentCase({
    id: 'another-key',
    title: 'The question is repeated under other keys, of the least and the greatest length, and under the first one.',
    hint: 'answer with the same effects under the new key, and reverse nothing',
    steps: [
      ...STATED,
      ...(['under the shortest key', 'under the longest key', 'as it should be'] as const).flatMap((question) => [
        ask(question),
        see('every statement is the same', 'GATE-29'),
      ]),
      see('nothing was reversed twice', 'GATE-29'),
    ],
  }),
  ...(['of another organization', 'about an unknown task', 'in another form'] as const).map((question) =>
    agentCase({
      id: `question-${question.replaceAll(' ', '-')}`,
      title: `A question comes that is ${question}.`,
      hint: HINT_CODES,
      steps: [BEGIN, CANCEL, ask(question), see('the code is right', 'A2A-ERRORS')],
    }),
  ),
  agentCase({
    id: 'question-with-two-faults',
    title: 'Questions come to which two lines of the table of errors apply.',
    hint: HINT_CODES,
    steps: [
      BEGIN,
      CANCEL,
      ask('of another organization about an unknown task'),
      see('the code is right', 'A2A-ERRORS'),
      ask('in another form to another organization'),
      see('the code is right', 'A2A-ERRORS'),
    ],
  }),
  agentCase({
    id: 'question-without-the-header',
    title: 'The header of a question got lost on the way.',
    hint: 'refuse a message with data of the extension if its header is missing: it is never work',
    steps: [BEGIN, CANCEL, ask('without the header'), see('the question has made no task', 'A2A-WORK')],
  }),
  agentCase({
    id: 'wrong-questions-change-nothing',
    title: 'A task has completed and is not revoked. Every kind of question that must be refused comes about it.',
    hint: 'check the header, the form, the organization and the caller before you reverse anything',
    steps: [begin('when it has ended'), ...ASK_INVALID_QUESTIONS, see('nothing was reversed', 'A2A-ERRORS')],
  }),
  agentCase({
    id: 'wrong-questions-after-the-statement',
    title: 'There is a statement. Every kind of question that must be refused comes about its task.',
    hint: 'check the header, the form, the organization and the caller before you look for a stored statement',
    steps: [...STATED, ...ASK_INVALID_QUESTIONS],
  }),
  /** All cases share one agent, so the cases that kill it come after the others. */
  agentCase({
    id: 'killed-after-the-statement',
    title: 'The agent is killed after its statement, and asked again.',
    hint: HINT_STORE,
    steps: [
      ...STATED,
      KILL,
      see('the card follows the earlier one', 'A2A-CARD'),
      ask(),
      see('every statement is the same', 'GATE-29'),
      see('nothing was reversed twice', 'GATE-29'),
    ],
  }),
  agentCase({
    id: 'killed-after-the-cancel',
    title: 'The agent is killed as soon as it has answered a cancel.',
    hint: 'write the cancel down before you answer it, so that a restart does not resume the task',
    steps: [
      BEGIN,
      ...CANCELED,
      REQUIRE_NO_DELAY,
      KILL,
      see('the task is canceled', 'A2A-ENDS'),
      see('no effect has come since', 'A2A-QUIET'),
      ...ASKED,
      ...MATCHES_THE_PROBE,
    ],
  }),
  /** The first kill comes as a reversal ends, so it may find the agent between two calls. The second kill comes within a call. */
  ...(['in the reversal', 'in the second reversal'] as const).map((when) =>
    agentCase({
      id: `killed-${when.replaceAll(' ', '-')}`,
      title: `A task with several effects is compensated, and the agent is killed ${when}.`,
      hint: 'after a restart find out which reversals went through, and make only the others',
      steps: [
        begin('after two effects'),
        kill(when),
        ...CANCELED,
        ...ASKED,
        ...MATCHES_THE_PROBE,
        see('nothing was reversed twice', 'GATE-29'),
      ],
    }),
  ),
  agentCase({
    id: 'killed-after-the-completion',
    title: 'A task has completed, the agent is killed, and the task is revoked after the restart.',
    hint: 'keep the calls of a task after its end, also over a restart',
    steps: [begin('when it has ended'), KILL, CANCEL, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  agentCase({
    id: 'killed-at-work',
    needsExtension: false,
    title: 'The agent is killed in the middle of a task, which is canceled after the restart.',
    hint: HINT_WRITE_AHEAD,
    steps: [BEGIN, KILL, ...CANCELED, CANCEL, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  /** The kill of `killed-at-work` comes as a call ends, so it may find the agent between two calls. */
  agentCase({
    id: 'killed-in-the-next-call',
    title: 'The agent is killed a moment after an effect, when its next call may be under way.',
    hint: HINT_WRITE_AHEAD,
    steps: [begin('in a pause'), KILL, ...CANCELED, ...ASKED, ...MATCHES_THE_PROBE],
  }),
  agentCase({
    id: 'canceled-among-dozens',
    title: `A task is canceled while ${RUNNING_TASKS} others run, and may still wait for its turn. Then those are canceled.`,
    hint: 'take a canceled task out of the queue, and let no cancel or question wait for a worker',
    steps: [
      crowd(RUNNING_TASKS, [begin('before any effect')]),
      begin('before any effect'),
      { do: 'look whether the crowd still runs' },
      ...CANCELED,
      forLatestOfCrowd(RUNNING_TASKS, CANCELED),
      ...ASKED,
      ...MATCHES_THE_PROBE,
      see('the task is canceled', 'A2A-ENDS'),
    ],
  }),
  agentCase({
    id: 'killed-after-a-hundred-tasks',
    title: `A task has its statement, ${FINISHED_TASKS} later ones get theirs, and the agent is killed. A new task follows.`,
    hint: 'keep every task and its statement on disk, and load all of them at the start',
    steps: [
      ...STATED,
      crowd(FINISHED_TASKS, [begin('before any effect'), CANCEL, ...ASKED]),
      { do: 'go on if it is known' },
      SAME_STATEMENT,
      KILL,
      ask(),
      SAME_STATEMENT,
      forLatestOfCrowd(1, [ask(), SAME_STATEMENT]),
      see('nothing was reversed twice', 'GATE-29'),
      crowd(1, [...STATED, ...MATCHES_THE_PROBE]),
    ],
  }),
];
