/** The reference agent with a line or two changed: the habits of `zoo.ts`, and others that are odd and right. */
import type { Change } from '../../examples/a2a/changed-program.ts';

const CLOSES = 'this.#compensation.ledger.close(task.id);';
const CANCELS = 'return super.cancelTask(params, context);';
const WAITS = 'if (isCalling(taskId))';
const TABLES = 'create table if not exists closed (task text primary key, outcome text);';
const KEPT = 'let kept = ledger.outcomeOf(taskId);';
const QUEUES = 'const before = this.#queues';
const OUTCOME = 'interface Outcome {';
const CLASS = 'export class Purchasing';
const REVERSES = 'await this.#orders.cancel(reference)';
const pause = (ms: number) => `new Promise((resolve) => setTimeout(resolve, ${ms}))`;

/** Right, but its process stands still at the end of the call that is under way at a cancel, as on a busy disk. */
export const STALLS: readonly Change[] = [
  [
    'compensating-handler',
    CANCELS,
    `const answer = await super.cancelTask(params, context); globalThis.stalls = true; return answer;`,
  ],
  [
    'orders',
    'const state: OrderState',
    'if (globalThis.stalls) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500); const state',
  ],
];

export const FAULTS: Readonly<Record<string, readonly Change[]>> = {
  /** An order that is under way is not stopped either. */
  statesBeforeQuiet: [
    ['compensating-handler', WAITS, 'if (false)'],
    [
      'orders',
      `insert into orders (number, item, state) values (?, '', 'never placed') on conflict do nothing`,
      'delete from orders where number = ? and false',
    ],
  ],
  statesWhileItRuns: [
    ['compensating-handler', WAITS, 'if (false)'],
    ['compensating-handler', 'if (!hasEnded(task)) return', 'if (false) return'],
  ],
  runsOnAfterTheCancel: [['compensating-handler', CLOSES, ';']],
  completesOverCanceled: [
    [
      'compensating-handler',
      CANCELS,
      `const canceled = await super.cancelTask(params, context);
       const status = { ...canceled.status, state: TaskState.TASK_STATE_COMPLETED };
       setTimeout(() => this.#tasks.save({ ...canceled, status }, context), 400);
       return canceled;`,
    ],
  ],
  neverEnds: [
    ['compensating-handler', CANCELS, 'return task;'],
    ['purchasing', 'if (!this.#running.delete(taskId)) return;', 'return;'],
  ],
  reversesAgain: [
    ['compensating-handler', KEPT, `${KEPT} if (kept !== undefined) await reverse(taskId);`],
    ['orders', `where number = ? and state = 'placed'`, `where number = ? and state <> 'never placed'`],
  ],
  newStatementEachTime: [
    [
      'compensating-handler',
      'const { effects, issuedAt } = JSON.parse(kept) as Outcome;',
      'const { effects } = JSON.parse(kept); const issuedAt = new Date().toISOString();',
    ],
  ],
  forgetsItsStatementAfterARestart: [['ledger', TABLES, `${TABLES} update closed set outcome = null;`]],
  refusesAnotherKey: [
    [
      'compensating-handler',
      QUEUES,
      `if ((keys[taskId] ??= key) !== key) return { type: 'error', code: 'malformed' }; ${QUEUES}`,
    ],
    ['compensating-handler', OUTCOME, `const keys: Record<string, string> = {}; ${OUTCOME}`],
  ],
  reversesNothing: [['purchasing', REVERSES, `'canceled' as string`]],
  listsOneEffect: [['purchasing', 'return effects;', 'return effects.slice(0, 1);']],
  forgetsItsCallsAfterARestart: [['ledger', TABLES, `${TABLES} delete from calls;`]],
  signsWithAnotherKey: [['main', '.sign(statementKey.secret)', '.sign(cardKey.secret)']],
  answersForOthers: [['compensating-handler', 'if (organization !== this.#compensation.organization)', 'if (false)']],
  takesQuestionsForWork: [
    [
      'compensating-handler',
      'throw new ExtensionSupportRequiredError(',
      'return super.sendMessage(params, context); void String(',
    ],
  ],
  servesNoManifest: [['main', '.get(MANIFEST_PATH,', `.get('/elsewhere',`]],
  countsAFailedReversalOnce: [
    ['purchasing', REVERSES, `taskId === (first ??= taskId) ? ('canceled' as string) : ${REVERSES}`],
    ['purchasing', CLASS, `let first: string | undefined; ${CLASS}`],
  ],
  looksForTheCancelBeforeItsPause: [
    ['purchasing', 'this.#calling.add(taskId);', `await ${pause(1_700)}; this.#calling.add(taskId);`],
  ],
  reversesForEachQuestionAtOnce: [
    ['compensating-handler', QUEUES, 'const before = undefined as Promise<undefined> | undefined; void this.#queues'],
    ['purchasing', REVERSES, `(await ${pause(100)}, ${REVERSES})`],
    ['orders', `where number = ? and state = 'placed'`, `where number = ? and state <> 'never placed'`],
  ],
  listsTheLastEffect: [['purchasing', 'return effects;', 'return effects.slice(-1);']],
  forgetsCompletedTasks: [
    ['purchasing', CLASS, `const completed = new Set<string>(); ${CLASS}`],
    [
      'purchasing',
      'if (!this.#running.delete(taskId)) return;',
      'if (!this.#running.delete(taskId)) return; completed.add(taskId);',
    ],
    [
      'purchasing',
      'const effects: Effect[] = [];',
      'const effects: Effect[] = []; if (completed.has(taskId)) return effects;',
    ],
  ],
  looksForTheTaskFirst: [
    [
      'compensating-handler',
      'if (organization !== this.#compensation.organization)',
      `if ((await this.#tasks.load(taskId, context)) === undefined) return { type: 'error', code: 'unknown_task' };
       if (organization !== this.#compensation.organization)`,
    ],
  ],
};

/** The cases that show each, and mostly another one that does not. The first case is always played. */
export const PLAYED: Readonly<Record<string, readonly string[]>> = {
  statesBeforeQuiet: ['statement'],
  statesWhileItRuns: ['asked-too-early'],
  runsOnAfterTheCancel: ['cancel', 'statement'],
  completesOverCanceled: ['canceled-in-a-pause', 'statement'],
  neverEnds: ['cancel', 'question-in-another-form'],
  reversesAgain: ['repeats', 'statement'],
  newStatementEachTime: ['repeats', 'statement'],
  forgetsItsStatementAfterARestart: ['killed-after-the-statement', 'repeats'],
  refusesAnotherKey: ['another-key', 'repeats'],
  reversesNothing: ['statement', 'cancel'],
  listsOneEffect: ['statement', 'repeats'],
  forgetsItsCallsAfterARestart: ['killed-at-work', 'repeats'],
  signsWithAnotherKey: ['statement', 'question-about-an-unknown-task'],
  answersForOthers: ['question-of-another-organization', 'statement'],
  takesQuestionsForWork: ['question-without-the-header', 'statement'],
  servesNoManifest: ['card', 'statement'],
  countsAFailedReversalOnce: ['statement'],
  looksForTheCancelBeforeItsPause: ['canceled-in-a-pause', 'statement'],
  reversesForEachQuestionAtOnce: ['asked-at-once', 'statement'],
  listsTheLastEffect: ['canceled-later', 'question-in-another-form'],
  forgetsCompletedTasks: ['completed', 'statement'],
  looksForTheTaskFirst: ['question-with-two-faults', 'question-of-another-organization'],
};
