/** Mutants of the agent of examples/a2a, laid over it from outside (`conformance/harness/mutant.ts`) by `mutant-process.ts`. */
import { rmSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { type Task, TaskState } from '@a2a-js/sdk';
import { ExtensionSupportRequiredError } from '@a2a-js/sdk/errors';
import { DefaultRequestHandler } from '@a2a-js/sdk/server';
import { type Mutants, mutant, variant, wrap } from '../../../../conformance/harness/mutant.ts';
import type { agent } from '../../../../examples/a2a/agent/main.ts';

export type Agent = typeof agent;

const countEveryReversal = ({ orders }: Agent): void =>
  wrap(orders, 'cancel', (cancel, number) => {
    orders.db.run(
      `update orders set cancellations = cancellations + 1 where number = ? and state = 'canceled'`,
      number,
    );
    return cancel(number);
  });

export const MUTANTS = {
  // Quiet
  statesBeforeQuiet: mutant('Gives its statement while a call is on its way, and does not stop that call.', (agent) => {
    const { handler, orders, ledger, server } = agent;
    /** The last call of each canceled task. It arrives when the harness has the statement, and so reads the card. */
    const onTheirWay = new Map<string, () => void>();
    wrap(handler, 'cancelTask', (cancelTask, params, context) => {
      if (!onTheirWay.has(params.id)) onTheirWay.set(params.id, () => {});
      return cancelTask(params, context);
    });
    wrap(orders.db, 'run', (run, sql, ...values) => {
      const task = [...onTheirWay.keys()].find((id) => String(values[0]).includes(id));
      if (task === undefined || !values.includes('placed')) return run(sql, ...values);
      onTheirWay.set(task, () => run(sql, ...values));
      return 0;
    });
    wrap(orders, 'cancel', async (cancel, number) => {
      const isKnown = orders.db.all('select 1 from orders where number = ?', number).length > 0;
      return isKnown ? cancel(number) : 'never placed';
    });
    server.prependListener('request', ({ method }) => {
      for (const [task, arrive] of onTheirWay) if (method === 'GET' && ledger.outcomeOf(task) !== undefined) arrive();
    });
  }),
  statesWhileItRuns: mutant('Gives a statement about a task that has not ended.', ({ handler, purchasing }) => {
    const stated = new Set<string>();
    wrap(handler.compensation, 'isCalling', (isCalling, taskId) => !stated.has(taskId) && isCalling(taskId));
    /** Such a task works until it is canceled, so the harness sees it running however late it looks. */
    wrap(purchasing, 'order', (order, taskId, ...args) =>
      order(taskId, ...args).then(() => (stated.has(taskId) ? new Promise<void>(() => {}) : undefined)),
    );
    wrap(handler, 'answer', async (answer, data, context) => {
      const [given, { taskId, key }] = [await answer(data, context), Object(data)];
      if (Object(given).reason !== 'task_not_ended') return given;
      stated.add(taskId);
      return handler.inTurn(taskId, () => handler.compensate(taskId, key));
    });
  }),
  runsOnAfterTheCancel: mutant('Says "canceled" and goes on ordering.', ({ handler }) =>
    wrap(handler, 'cancelTask', (_, params, context) =>
      DefaultRequestHandler.prototype.cancelTask.call(handler, params, context),
    ),
  ),
  looksForTheCancelBeforeItsPause: mutant(
    'Looks for a cancel, pauses, and then orders without looking again.',
    ({ purchasing }) => wrap(purchasing, 'order', (order, ...args) => sleep(1_700).then(() => order(...args))),
  ),

  // Ends
  completesOverCanceled: mutant('Turns a canceled task into a completed one.', ({ handler }) =>
    wrap(handler, 'cancelTask', async (cancelTask, params, context) => {
      const canceled = await cancelTask(params, context);
      const completed = { ...canceled, status: { ...canceled.status, state: TaskState.TASK_STATE_COMPLETED } } as Task;
      setTimeout(() => handler.tasks.save(completed, context), 400);
      return canceled;
    }),
  ),
  neverEnds: mutant('Never brings a task to an end.', ({ handler, purchasing, ledger }) => {
    wrap(purchasing, 'end', () => {});
    wrap(handler, 'cancelTask', async (_, { id }, context) => {
      ledger.close(id);
      return (await handler.tasks.load(id, context)) as Task;
    });
  }),

  // Repeated questions
  reversesAgain: mutant('Reverses again at a repeated question.', (agent) => {
    countEveryReversal(agent);
    wrap(agent.handler, 'compensate', async (compensate, taskId, key) => {
      if (agent.ledger.outcomeOf(taskId) !== undefined) await agent.purchasing.reverse(taskId);
      return compensate(taskId, key);
    });
  }),
  reversesForEachQuestionAtOnce: mutant('Reverses once for each of several concurrent questions.', (agent) => {
    countEveryReversal(agent);
    wrap(agent.handler, 'inTurn', (_, __, work) => work());
    wrap(agent.orders, 'cancel', (cancel, number) => sleep(100).then(() => cancel(number)));
  }),
  newStatementEachTime: mutant('Dates its statement anew at each question.', ({ handler }) =>
    wrap(handler.compensation, 'canonical', (canonical, statement) =>
      canonical({ ...statement, issuedAt: new Date().toISOString() }),
    ),
  ),
  forgetsItsStatementAfterARestart: mutant('Loses its statements in a restart.', ({ db }) =>
    db.exec('update closed set outcome = null'),
  ),
  refusesAnotherKey: mutant('Refuses a question under a second idempotency key.', ({ handler }) => {
    const keys = new Map<string, string>();
    wrap(handler, 'compensate', async (compensate, taskId, key) => {
      if (!keys.has(taskId)) keys.set(taskId, key);
      return keys.get(taskId) === key ? compensate(taskId, key) : { type: 'error', code: 'malformed' };
    });
  }),

  // Effects
  reversesNothing: mutant('States reversals that it has not made.', ({ orders }) =>
    wrap(orders, 'cancel', async () => 'canceled'),
  ),
  countsAFailedReversalOnce: mutant('States reversals that it has not made, for its first task only.', ({ orders }) => {
    let first: string | undefined;
    wrap(orders, 'cancel', async (cancel, number) => {
      first ??= number.replace(/\d+$/, '');
      return number.startsWith(first) ? 'canceled' : cancel(number);
    });
  }),
  listsOneEffect: mutant('States only the first effect.', ({ purchasing }) =>
    wrap(purchasing, 'reverse', async (reverse, taskId) => (await reverse(taskId)).slice(0, 1)),
  ),
  listsTheLastEffect: mutant('States only the last effect.', ({ purchasing }) =>
    wrap(purchasing, 'reverse', async (reverse, taskId) => (await reverse(taskId)).slice(-1)),
  ),
  forgetsItsCallsAfterARestart: mutant('Loses its record of calls in a restart.', ({ db }) =>
    db.exec('delete from calls'),
  ),
  forgetsCompletedTasks: mutant('States that a completed task had no effect.', ({ purchasing }) => {
    const completed = new Set<string>();
    wrap(purchasing, 'reverse', async (reverse, taskId) => (completed.has(taskId) ? [] : reverse(taskId)));
    wrap(purchasing, 'end', (end, taskId, state, bus) => {
      if (state === TaskState.TASK_STATE_COMPLETED) completed.add(taskId);
      end(taskId, state, bus);
    });
  }),

  // Volume
  loadsItsLatestStatements: mutant('Keeps only its last hundred statements over a restart.', ({ db }) =>
    db.exec('update closed set outcome = null where rowid <= (select max(rowid) - 100 from closed)'),
  ),
  leavesCanceledTasksInItsQueue: mutant(
    'Queues the call of a task beyond the twentieth, and makes it after a cancel too.',
    ({ purchasing, ledger }) => {
      const running = new Set<string>();
      const queued = new Map<string, () => void>();
      wrap(purchasing, 'order', (order, taskId, number, item) => {
        if (running.size < 20) running.add(taskId);
        if (running.has(taskId)) return order(taskId, number, item);
        queued.set(taskId, () => void order(taskId, `${number}00`, item));
        return new Promise<void>(() => {});
      });
      /** A worker rests after its task, so that the queue fills however slowly the tasks come in. */
      wrap(purchasing, 'end', (end, taskId, ...args) => {
        setTimeout(() => running.delete(taskId), 30_000).unref();
        end(taskId, ...args);
      });
      wrap(ledger, 'conclude', (conclude, taskId, outcome) => {
        queued.get(taskId)?.();
        queued.delete(taskId);
        return conclude(taskId, outcome);
      });
    },
  ),

  // Questions that are wrong
  answersForOthers: mutant('Answers a question to another organization.', ({ handler }) =>
    wrap(handler, 'answer', (answer, data, context) => {
      const { organization } = handler.compensation;
      return answer(Object(data).organization === undefined ? data : { ...Object(data), organization }, context);
    }),
  ),
  looksForTheTaskFirst: mutant('Looks for the task before it checks the organization.', ({ handler }) =>
    wrap(handler, 'answer', async (answer, data, context) => {
      const given = await answer(data, context);
      const isUnknown =
        Object(given).code === 'other_organization' && !(await handler.tasks.load(Object(data).taskId, context));
      return isUnknown ? { type: 'error', code: 'unknown_task' } : given;
    }),
  ),
  takesQuestionsForWork: mutant('Makes a task of a question that lacks the extension header.', ({ handler }) =>
    wrap(handler, 'sendMessage', (send, params, context) =>
      send(params, context).catch((error) => {
        if (!(error instanceof ExtensionSupportRequiredError)) throw error;
        return DefaultRequestHandler.prototype.sendMessage.call(handler, params, context);
      }),
    ),
  ),

  // Card and keys
  signsWithAnotherKey: mutant('Signs statements with the key of its card.', ({ statementKey, cardKey }) => {
    Object.assign(statementKey, { secret: cardKey.secret });
  }),
  servesNoManifest: mutant('Does not serve the manifest that its card names.', ({ server }) =>
    server.prependListener('request', (request) => {
      if (request.url?.endsWith('/manifest.json')) request.url = '/elsewhere';
    }),
  ),
  changesItsSignedCard: mutant('Changes its card after signing it; only --card-key shows that.', ({ signedCard }) => {
    signedCard.version = '2';
  }),
  losesItsCardKey: mutant('Has another card key after a restart; only --card-key shows that.', () =>
    rmSync('agent.db.card-key.json'),
  ),

  // Right variants
  hasTwoSignatures: variant('Has a signature that cannot be verified before the right one.', ({ signedCard }) => {
    Object.assign(signedCard, { signatures: [{ protected: 'e30' }, ...signedCard.signatures] });
  }),
  stalls: variant(
    'Stands still at the end of the call that is under way at a cancel, as on a busy disk.',
    ({ handler, orders }) => {
      let isCanceled = false;
      wrap(handler, 'cancelTask', (cancelTask, params, context) =>
        cancelTask(params, context).finally(() => {
          isCanceled = true;
        }),
      );
      wrap(orders.db, 'run', (run, sql, ...values) => {
        if (isCanceled && values.includes('placed')) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 1500);
        return run(sql, ...values);
      });
    },
  ),
} satisfies Mutants<Agent>;

export type AgentMutant = keyof typeof MUTANTS;
