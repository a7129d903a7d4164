/**
 * What a sink claims of itself, held to its word (the contract: a capability that is claimed and not honoured is a
 * failure).
 */

import type { IssuedChild } from '../../harness/played/issuer.ts';
import { sleep } from '../../io/clock.ts';
import { NotApplicable, NotReached } from '../../io/could-not-run.ts';
import { all, repeat } from './steps/flow.ts';
import { fault, is, must, send, sink, time } from './steps/index.ts';
import type { SinkCase } from './steps/sink-case.ts';
import type { Step } from './steps/step-runner.ts';
import { answerOf, type TestContext } from './test-context.ts';

const claims = (context: TestContext, capability: string, kept: boolean, saw: string) =>
  context.check('CONTRACT-CAPABILITIES', kept, kept ? `${capability} works` : `it claims ${capability}: ${saw}`);

async function switches(context: TestContext): Promise<void> {
  const { trial } = context;
  const { revocation, faults = [] } = trial.capabilities;
  if (revocation === true) {
    const answer = await trial.driver.call('sink.revoke', {
      handleId: `${trial.driver.issue().children[0]?.handle.handleId}`,
    });
    claims(context, 'revocation', answer.kind === 'answered', `sink.revoke answers ${said(answer)}`);
  }
  if (!faults.includes('consumeStore')) return;
  for (const consumeStore of ['down', 'up'] as const) {
    const answer = await trial.driver.call('fault.set', { consumeStore });
    claims(
      context,
      'faults: consumeStore',
      answer.kind === 'answered',
      `fault.set ${consumeStore} answers ${said(answer)}`,
    );
  }
}

const said = (answer: { readonly kind: string; readonly message?: string }): string => answer.message ?? answer.kind;

/** One composite to its effect: what stands behind `world`, `reservesAt` and `webhooks`. */
async function effects(context: TestContext): Promise<void> {
  const { trial } = context;
  const { world, reservesAt, webhooks } = trial.capabilities;
  const child = await context.issuePromised();
  if (world === true && reservesAt === 'provider')
    claims(
      context,
      'reservesAt provider',
      context.isReserved(child),
      'it promised, and nothing is reserved at the provider',
    );
  trial.driver.decide(child, 'COMMIT');
  const answer = answerOf(await trial.driver.commit(child));
  if (world === true && (answer === 'EFFECTUATED' || (await context.settle(child)).state === 'EFFECTUATED'))
    claims(context, 'world', context.effects(child).length > 0, 'it says EFFECTUATED, and never called world.post');
  if (webhooks === true) {
    const heard = await trial.driver.call('world.event', {
      eventId: 'event-1',
      type: 'effect.accepted',
      idempotencyKey: 'of nobody',
    });
    claims(context, 'webhooks', heard.kind === 'answered', `world.event answers ${said(heard)}`);
  }
  if (world !== true && trial.checks.length === 0)
    throw new NotApplicable('it claims no capability that is tried here');
}

/** How long the harness waits for a sink that has answered too soon. */
const LOOKS = 50;
const LOOK_MS = 10;
/** More than a page of a usual size takes. */
const TIMERS = 110;

/** Whether another party gets what is reserved for the child. */
function isTaken(clause: 'CEF-PRE-07' | 'CEF-TIM-03', wanted: boolean, saw: string): Step {
  return async (runner) => {
    const wasTaken = await runner.trial.driver.observer.claim?.(runner.child);
    runner.check(clause, wasTaken === wanted, saw);
  };
}

export const CAPABILITY_CASES: readonly SinkCase[] = [
  {
    id: 'claims-are-honoured',
    title: 'each capability that it claims is used once',
    clauses: ['CONTRACT-CAPABILITIES'],
    hint: 'claim only capabilities that work completely',
    steps: [switches, effects],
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
        const now = answer.kind === 'answered' ? answer.result.now : said(answer);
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
      const asked = trial.driver.inject('log.cas', { kind: 'plain' }, Number.POSITIVE_INFINITY);
      await trial.advance(child.ttlMs);
      const early = asked.hits;
      for (let look = 0; look < LOOKS && asked.hits < 2; look++) await sleep(LOOK_MS);
      if (asked.hits === 0) throw new NotReached('it does not write ABORT after its timer');
      context.check(
        'CONTRACT-CLOCK',
        early > 1,
        `it answers clock.advance when ${early} of two timers that were due have been acted on`,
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
      const asked = () => runner.faults.filter(({ hits }) => hits > 0).length;
      /** `the-clock-waits` reports a sink that only answers too soon. */
      for (let look = 0; look < LOOKS && asked() < TIMERS; look++) await sleep(LOOK_MS);
      if (asked() === 0) throw new NotReached('it does not read the log after its timer');
      const saw = `it answers clock.advance, and has acted on ${asked()} of ${TIMERS} timers that were due`;
      runner.check('CONTRACT-CLOCK', asked() === TIMERS, saw);
    },
  },
  {
    id: 'the-store-is-up-after-a-restart',
    title: 'the consume store is set down; killed, started again, and a good handle is presented',
    clauses: ['CONTRACT-CAPABILITIES'],
    hint: 'fault.set lasts as long as the process: after a restart the store is up',
    needs: ['crashes', 'consume store'],
    steps: [sink.storeDown, sink.restart, is.staged()],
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
        const [same] = other.driver.issue().children as [IssuedChild];
        const { state } = await other.driver.status(same);
        const [neverStaged] = other.driver.issue().children as [IssuedChild];
        const unstaged = answerOf(await other.driver.prepare(neverStaged, { hint: undefined }));
        context.check(
          'CONTRACT-FOLDER',
          unstaged === 'REJECTED',
          `in another folder, where nothing is staged, it answers ${unstaged}`,
        );
        await other.driver.stage(same);
        const said = answerOf(await other.driver.prepare(same));
        context.check(
          'CONTRACT-FOLDER',
          state === 'NEVER_PREPARED' && said === 'PREPARED',
          `in another folder it is ${state}, and answers ${said}`,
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
        driver.observer.claim !== undefined ? null : 'there is no probe that can try to take what is reserved',
    ],
    steps: [is.promised(), isTaken('CEF-PRE-07', false, 'another party got what it had reserved')],
    ends: [send.decision('ABORT'), time.settle, isTaken('CEF-TIM-03', true, 'after the abort no other party gets it')],
  },
];
