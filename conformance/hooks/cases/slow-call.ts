/**
 * Minutes pass while a call is held at a relay, and concurrent calls follow. That finds a lock whose lease expires under its holder,
 * and a poll whose timeout is taken for a refusal. Hooks may give up: only a false definite response or a wrong balance fails.
 */
import { CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';
import type { HookName, Outcome } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import { RIVALS_OF_SLOW_CALL, SLOW_CALL } from '../interruptions/table.ts';
import { IN_STORES, type PointKind } from '../pause-points/pause-points.ts';
import type { Call, CompletedCall, Order } from '../record/history.ts';
import { fundsTakingHook } from '../trial/competitor.ts';
import { callUnchecked, endOrder, heldOrder, newOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { clockOrWhyNot } from './time.ts';

export const WITHOUT_SLOW_CALL = 'minutes that pass during a call, in which a lease or a poll may run out';
export const CHECK_SLOW_CALLS_YOURSELF = 'check that each write under a lease is fenced, and that a timeout throws';

const HOOKS_STOPPED =
  'the hooks gave no definite response any more, as happens after a jump if their clock disagrees with that of a server';
const STOPPED_EARLY = `some slow calls, since the hooks stop working if their clock disagrees with a server's: ${CHECK_SLOW_CALLS_YOURSELF}`;

const AT_RELAYS: readonly PointKind[] = ['request', 'reply', ...IN_STORES];
const MOST_POINTS = 6;

/** Ends the case without blame. A jump may outlast a login or the tolerance of a signature, or leave a lease that is longer still. */
class HooksHaveStopped extends Error {}

/**
 * Shows whether the hooks still work while their clock disagrees with that of a server. An order on an account of its own is reserved
 * before each jump and posted after it, since a job whose clock is far ahead may end all reservations during the jump.
 * No response is judged.
 */
class ControlOrders {
  private readonly trial: HooksTrial;
  private reserved: Order | undefined;

  constructor(trial: HooksTrial) {
    this.trial = trial;
  }

  async reserveNext(): Promise<void> {
    const { trial } = this;
    if (trial.driver.fixture.clock?.isSkewed !== true && !trial.driver.hasProviderRecords) return;
    const order = trial.driver.newOrder({});
    if (trial.canReserve) await this.expectDone('reserve', order);
    this.reserved = order;
  }

  async postReserved(): Promise<void> {
    const order = this.reserved;
    this.reserved = undefined;
    if (order !== undefined) await this.expectDone('post', order);
  }

  private async expectDone(hook: HookName, order: Order): Promise<void> {
    const call = (): Promise<Outcome> => callUnchecked(this.trial, hook, order);
    const outcome = await this.trial.driver.offRecord(call).catch((error: unknown) => {
      if (error instanceof CouldNotRun) return 'unknown';
      throw error;
    });
    this.trial.money.forget(order);
    if (outcome !== 'done') throw new HooksHaveStopped();
  }
}

/**
 * A call that takes the funds and runs out of time may cancel its order and refuse. That refusal is true if the balance has not
 * moved and the key stays refused. So the call is repeated, and a refusal of a key that has been accepted by then fails as usual.
 */
async function allowTrueRefusal(
  trial: HooksTrial,
  { hook, order }: CompletedCall,
  all: readonly CompletedCall[],
): Promise<void> {
  if (hook !== fundsTakingHook(trial.driver)) return;
  order.mayBeRefusedAt = hook;
  if (all.some((each) => each.order === order && each.outcome === 'refused')) await callUnchecked(trial, hook, order);
}

/** The responses are checked only once it is known that the jump has not merely made the clocks disagree. */
async function conclude(trial: HooksTrial, { called, rivals, row }: Attempt, controls: ControlOrders): Promise<void> {
  const responses = [called, ...rivals];
  if (row?.delayMs !== undefined) {
    await controls.postReserved();
    await controls.reserveNext();
    await allowTrueRefusal(trial, called, responses);
  }
  await trial.calls.together(
    responses.map(({ hook, order }): Call => [hook, order]),
    async () => responses,
  );
  const lastHook = called.hook === 'post' ? 'post' : 'release';
  for (const order of new Set(responses.map((each) => each.order))) {
    if ((await callUnchecked(trial, lastHook, order)) === 'unknown') throw new HooksHaveStopped();
    await endOrder(trial, order, lastHook);
  }
}

/** `onJudged` is called for each call during which minutes have passed, once its responses are checked. */
async function delayCallsOf(trial: HooksTrial, hook: HookName, onJudged: () => void): Promise<void> {
  const controls = new ControlOrders(trial);
  const interrupter = await Interrupter.of(
    trial,
    {
      hook,
      checks: 'no call',
      ready: () => (hook === 'reserve' ? newOrder(trial) : heldOrder(trial)),
      async conclude(attempt) {
        await conclude(trial, attempt, controls);
        if (attempt.row?.delayMs !== undefined && attempt.pause !== undefined) onJudged();
      },
    },
    AT_RELAYS,
  );
  /** The same concurrent calls come first without the minutes, so that a plain race is not blamed on a lease. */
  await interrupter.tryEach(RIVALS_OF_SLOW_CALL, MOST_POINTS);
  await controls.reserveNext();
  await interrupter.tryEach(SLOW_CALL, MOST_POINTS);
  await controls.postReserved();
}

export async function slowCalls(trial: HooksTrial): Promise<void> {
  if (trial.findings.callsOtherMachine)
    throw new NotApplicable('not with `yesSandbox`, and not for hooks that call another machine');
  if (trial.driver.fixture.ledger?.pastOrders === 0)
    throw new NotApplicable('`ledger.pastOrders` is 0, which asks for few payments');
  const clock = await clockOrWhyNot(trial);
  if (typeof clock === 'string') throw new NotApplicable(`no time can be skipped, since ${clock}`);
  const hooks: readonly HookName[] = trial.canReserve ? ['post', 'reserve', 'release'] : ['post'];
  let judgedCalls = 0;
  try {
    for (const hook of hooks) await delayCallsOf(trial, hook, () => judgedCalls++);
  } catch (error) {
    if (!(error instanceof HooksHaveStopped)) throw error;
    trial.money.stopComparing();
    trial.driver.accounts?.forgetFailure();
    if (judgedCalls === 0) throw new NotApplicable(`no delayed call could be judged: ${HOOKS_STOPPED}`);
    trial.findings.gaps.add(STOPPED_EARLY);
  }
  if (judgedCalls === 0) throw new NotApplicable('the calls send nothing through a relay');
}
