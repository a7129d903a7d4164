/**
 * Minutes pass while a call is held at a relay, and concurrent calls follow. That finds a lock whose lease expires under its holder,
 * and a poll whose timeout is taken for a refusal. Hooks may give up: only a false definite response or a wrong balance fails.
 */
import { CouldNotRun, NotApplicable } from '../../io/could-not-run.ts';
import type { HookName } from '../../kit/sink/hooks.ts';
import type { Attempt } from '../interruptions/interrupt.ts';
import { Interrupter } from '../interruptions/loop.ts';
import { RIVALS_OF_SLOW_CALL, SLOW_CALL } from '../interruptions/table.ts';
import { IN_STORES, type PointKind } from '../pause-points/pause-points.ts';
import type { Call, Order } from '../trial/history.ts';
import { answered, ended, held } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { clockOrWhyNot, tryToPay } from './time.ts';

export const WITHOUT_SLOW_CALL =
  'minutes that pass during a call, so a lock whose lease expires would pass, and so would a poll whose timeout is taken for a refusal';
export const CHECK_SLOW_CALLS_YOURSELF =
  'Check yourself that each write under a lease is fenced, and that a timeout throws';

const HOOKS_STOPPED =
  'the hooks gave no definite response any more, as happens after a jump if their clock disagrees with that of a server';
const STOPPED_EARLY = `some calls during which minutes pass: ${HOOKS_STOPPED}. ${CHECK_SLOW_CALLS_YOURSELF}`;

const AT_RELAYS: readonly PointKind[] = ['request', 'reply', ...IN_STORES];
const MOST_POINTS = 6;

/** Ends the case without blame. A jump may outlast a login or the tolerance of a signature, or leave a lease that is longer still. */
class HooksHaveStopped extends Error {}

/** Whether a new order can still be paid. No response is judged. */
function paysNewOrder(trial: HooksTrial): Promise<boolean> {
  const { driver } = trial;
  const pay = async (): Promise<boolean> => {
    const order = driver.order({});
    const outcome = await tryToPay(trial, order);
    trial.money.forget(order);
    return outcome === 'done';
  };
  return driver.aside(pay).catch((error: unknown) => {
    if (error instanceof CouldNotRun) return false;
    throw error;
  });
}

/** The responses are checked only once it is known that the jump has not merely made the clocks disagree. */
async function conclude(trial: HooksTrial, { called, rivals, row }: Attempt): Promise<void> {
  const { fixture, hasProviderRecords } = trial.driver;
  const doClocksDisagree = fixture.clock?.isSkewed === true || hasProviderRecords;
  if (row?.delayMs !== undefined && doClocksDisagree && !(await paysNewOrder(trial))) throw new HooksHaveStopped();
  const responses = [called, ...rivals];
  await trial.together(
    responses.map(({ hook, order }): Call => [hook, order]),
    async () => responses,
  );
  const lastHook = called.hook === 'post' ? 'post' : 'release';
  for (const order of new Set(responses.map((each) => each.order))) {
    if ((await answered(trial, lastHook, order)) === 'unknown') throw new HooksHaveStopped();
    await ended(trial, order, lastHook);
  }
}

/** A reserve that has run out of time may undo its work and refuse. The balance then shows whether the refusal is true. */
const refusableOrder = ({ driver }: HooksTrial): Order =>
  Object.assign(driver.order(), { mayBeRefusedAt: 'reserve' } as const);

/** `onJudged` is called for each call during which minutes have passed, once its responses are checked. */
async function delayCallsOf(trial: HooksTrial, hook: HookName, onJudged: () => void): Promise<void> {
  const interrupter = await Interrupter.of(
    trial,
    {
      hook,
      checks: 'no call',
      ready: async () => (hook === 'reserve' ? refusableOrder(trial) : held(trial)),
      async conclude(attempt) {
        await conclude(trial, attempt);
        if (attempt.row?.delayMs !== undefined && attempt.pause !== undefined) onJudged();
      },
    },
    AT_RELAYS,
  );
  /** The same concurrent calls come first without the minutes, so that a plain race is not blamed on a lease. */
  await interrupter.tryEach(RIVALS_OF_SLOW_CALL, MOST_POINTS);
  await interrupter.tryEach(SLOW_CALL, MOST_POINTS);
}

export async function slowCalls(trial: HooksTrial): Promise<void> {
  if (trial.callsOtherMachine)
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
    trial.unseen.add(STOPPED_EARLY);
  }
  if (judgedCalls === 0) throw new NotApplicable('the calls send nothing through a relay');
}
