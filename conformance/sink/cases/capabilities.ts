/**
 * A sink declares (*claims*) its capabilities in its response to `initialize`. These cases use each of them, and fail one that does not work. They
 * also test the virtual clock, the data folder and the shutdown. `finality doctor` runs the first two cases, and names them by their ids.
 */

import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { all, repeat } from './steps/flow.ts';
import { fault, is, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { CaseStep } from './steps/step-runner.ts';
import { decisionOrErrorOf, type TestContext } from './test-context.ts';

function checkCapability(context: TestContext, capability: string, works: boolean, message: string): void {
  context.check('CONTRACT-CAPABILITIES', works, works ? `${capability} works` : `it claims ${capability}: ${message}`);
}

const describe = (response: { readonly kind: string; readonly message?: string }): string =>
  response.message ?? response.kind;

/** Uses the capabilities `revocation` and `faults`, each of which is one method. */
async function checkControlMethods(context: TestContext): Promise<void> {
  const { trial } = context;
  const { revocation, faults = [] } = trial.capabilities;
  if (revocation === true) {
    const response = await trial.driver.call('sink.revoke', { handleId: context.issueChild().handle.handleId });
    checkCapability(context, 'revocation', response.kind === 'answered', `sink.revoke answers ${describe(response)}`);
  }
  if (!faults.includes('consumeStore')) return;
  for (const consumeStore of ['down', 'up'] as const) {
    const response = await trial.driver.call('fault.set', { consumeStore });
    const message = `fault.set ${consumeStore} answers ${describe(response)}`;
    checkCapability(context, 'faults: consumeStore', response.kind === 'answered', message);
  }
}

/** Commits one composite, which uses the capabilities `world`, `reservesAt` and `webhooks`. */
async function checkProviderCapabilities(context: TestContext): Promise<void> {
  const { trial } = context;
  const { world, reservesAt, webhooks } = trial.capabilities;
  const child = await context.issuePromised();
  if (world === true && reservesAt === 'provider') {
    const message = 'it promised, and nothing is reserved at the provider';
    checkCapability(context, 'reservesAt provider', context.isReserved(child), message);
  }
  trial.driver.decide(child, 'COMMIT');
  const answer = decisionOrErrorOf(await trial.driver.commit(child));
  if (world === true && (answer === 'EFFECTUATED' || (await context.settle(child)).state === 'EFFECTUATED')) {
    const message = 'it says EFFECTUATED, and never called world.post';
    checkCapability(context, 'world', context.effects(child).length > 0, message);
  }
  if (webhooks === true) {
    const event = { eventId: 'event-1', type: 'effect.accepted', idempotencyKey: 'of nobody' } as const;
    const response = await trial.driver.call('world.event', event);
    checkCapability(context, 'webhooks', response.kind === 'answered', `world.event answers ${describe(response)}`);
  }
}

/** Comes last in its case, since it counts the checks of the steps before it. */
function skipIfNothingChecked({ trial }: TestContext): void {
  if (trial.capabilities.world !== true && trial.checks.length === 0)
    throw new NotApplicable('it claims no capability that is tried here');
}

/** After `clock.advance` has returned, the harness polls for half a second for timers that the sink handles too late. */
const [POLLS, POLL_MS] = [50, 10];
/** More timers than a sweep with a page of 100 rows finds. */
const TIMERS = 110;

/** The probe tries to take the resource that the child has reserved, as a third party would. */
function checkThirdPartyGetsIt(clause: 'CEF-PRE-07' | 'CEF-TIM-03', expected: boolean, message: string): CaseStep {
  return async (runner) => {
    const wasTaken = await runner.trial.driver.observer.tryTakingReserved?.(runner.child);
    runner.check(clause, wasTaken === expected, message);
  };
}

export const CAPABILITY_CASES: readonly SinkCase[] = [
  {
    id: 'claims-are-honoured',
    title: 'each capability that it claims is used once',
    clauses: ['CONTRACT-CAPABILITIES'],
    hint: 'claim only capabilities that work completely',
    steps: [checkControlMethods, checkProviderCapabilities, skipIfNothingChecked],
  },
  {
    id: 'the-clock-is-driven',
    title: 'time is advanced by nothing, by a second, by a minute and by an hour',
    clauses: ['CONTRACT-CLOCK'],
    hint: 'answer clock.advance with the time before plus ms, once all timers up to then were acted on',
    needs: ['virtual clock'],
    steps: async (context) => {
      const { trial } = context;
      for (const ms of [0, 1_000, 60_000, 3_600_000]) {
        const before = trial.now();
        const answer = await trial.advanceWithResponse(ms);
        const now = answer.kind === 'answered' ? answer.result.now : describe(answer);
        context.check('CONTRACT-CLOCK', now === before + ms, `advanced by ${ms} from ${before} it answers ${now}`);
      }
    },
  },
  {
    id: 'the-clock-waits',
    title:
      'time is advanced to the reservation timers of two promises, the logs being empty; what happened is looked at once that is answered',
    clauses: ['CONTRACT-CLOCK'],
    hint: 'act on every timer that is due, then answer clock.advance; do not leave them to a thread that the answer does not wait for',
    needs: ['virtual clock'],
    steps: async (context) => {
      const { trial } = context;
      const [child] = [await context.issuePromised(), await context.issuePromised()];
      // The fault `plain` changes nothing, and counts the sink's writes in `hits`.
      const logCalls = trial.driver.inject('log.cas', { kind: 'plain' }, Number.POSITIVE_INFINITY);
      await trial.advance(child.ttlMs);
      const writesInTime = logCalls.hits;
      // The wait only tells a late sink, which fails, from one that never writes, which gets no verdict here.
      for (let poll = 0; poll < POLLS && logCalls.hits < 2; poll++) await sleep(POLL_MS);
      if (logCalls.hits === 0) throw new NotReached('it does not write ABORT after its timer');
      context.check(
        'CONTRACT-CLOCK',
        writesInTime >= 2,
        `it answers clock.advance when ${writesInTime} of two timers that were due have been acted on`,
      );
    },
  },
  {
    id: 'many-timers-at-one-instant',
    title: `${TIMERS} composites have promised, the log holds ABORT, and they are not told; time is advanced to the moment in which all their timers are due`,
    clauses: ['CONTRACT-CLOCK'],
    hint: 'act on every timer that is due before you answer clock.advance: repeat a sweep that takes one page of them until none is left',
    needs: ['virtual clock'],
    steps: [repeat(TIMERS, is.decided('ABORT')), all(fault.once('log.read', 'plain', 'this composite')), time.ttl],
    ends: async (runner) => {
      const logCalls = () => runner.faults.filter(({ hits }) => hits > 0).length;
      /** `the-clock-waits` reports a sink that only answers too soon. */
      for (let poll = 0; poll < POLLS && logCalls() < TIMERS; poll++) await sleep(POLL_MS);
      if (logCalls() === 0) throw new NotReached('it does not read the log after its timer');
      const message = `it answers clock.advance, and has acted on ${logCalls()} of ${TIMERS} timers that were due`;
      runner.check('CONTRACT-CLOCK', logCalls() === TIMERS, message);
    },
  },
  {
    id: 'the-store-is-up-after-a-restart',
    title: 'the consume store is set down; killed, started again, and a good handle is presented',
    clauses: ['CONTRACT-CAPABILITIES'],
    hint: 'fault.set lasts as long as the process: after a restart the store is up',
    needs: ['crashes', 'consume store'],
    steps: [sink.takeConsumeStoreDown, sink.restart, is.staged()],
    ends: must.promiseOnPrepare(
      'CONTRACT-CAPABILITIES',
      'it claims faults: consumeStore: after a restart a good handle gets {answer}',
    ),
  },
  {
    id: 'it-lives-in-its-folder',
    title: 'a composite is committed; then the same is presented to a life of it in another, empty folder',
    clauses: ['CONTRACT-FOLDER'],
    hint: 'keep everything in FINALITY_DATA_DIR: no path of your own, no server, no shared memory',
    needs: ['crashes'],
    given: [is.decided('COMMIT'), send.commit, is.staged()],
    steps: async (context) => {
      const { trial } = context;
      await trial.end();
      const other = trial.inOtherFolder();
      try {
        await other.start();
        // The new trial issues the same ids in the same order. So these are the two children of `given`, which the sink must
        // not know in the empty folder.
        const [committed] = other.driver.issue().children as [IssuedChild];
        const { state } = await other.driver.status(committed);
        const [stagedBefore] = other.driver.issue().children as [IssuedChild];
        const unstaged = decisionOrErrorOf(await other.driver.prepare(stagedBefore, { hint: undefined }));
        context.check(
          'CONTRACT-FOLDER',
          unstaged === 'REJECTED',
          `in another folder, where nothing is staged, it answers ${unstaged}`,
        );
        await other.driver.stage(committed);
        const answer = decisionOrErrorOf(await other.driver.prepare(committed));
        context.check(
          'CONTRACT-FOLDER',
          state === 'NEVER_PREPARED' && answer === 'PREPARED',
          `in another folder it is ${state}, and answers ${answer}`,
        );
      } finally {
        await other.end();
      }
    },
  },
  {
    id: 'shutdown-ends-it',
    title: 'it is asked to shut down',
    clauses: ['CONTRACT-SHUTDOWN'],
    hint: 'answer shutdown, then exit: two seconds are enough to flush',
    steps: async (context) => {
      const ended = await context.trial.incarnations.shutdown();
      context.check('CONTRACT-SHUTDOWN', ended !== undefined, ended ?? 'two seconds after its answer it still ran');
    },
  },
  {
    id: 'reserved-is-taken',
    title: 'another party tries to take what a promise has reserved, and what an abort has released',
    clauses: ['CEF-PRE-07', 'CEF-TIM-03'],
    hint: 'reserve the resource itself: a row in a table does not stop others from taking it',
    needs: [
      ({ driver }) =>
        driver.observer.tryTakingReserved !== undefined
          ? null
          : 'there is no probe that can try to take what is reserved',
    ],
    steps: [is.promised(), checkThirdPartyGetsIt('CEF-PRE-07', false, 'another party got what it had reserved')],
    ends: [
      send.decision('ABORT'),
      time.settle,
      checkThirdPartyGetsIt('CEF-TIM-03', true, 'after the abort no other party gets it'),
    ],
  },
];
