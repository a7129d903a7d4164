/** One call that is held at one pause point, and meets one row of the table there. */

import { catchUp } from '../../io/clock.ts';
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import type { Pause, PausePoints, Point } from '../pause-points/pause-points.ts';
import type { Call, CompletedCall, Order } from '../record/history.ts';
import { withNames } from '../record/narration.ts';
import { endOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { CONNECTION_CUT, type Interruption } from './table.ts';

export interface PausePlace {
  readonly source: PausePoints;
  readonly point: Point;
}

/** How a case wants the calls of an attempt to be made and checked. */
export interface CallHandling {
  /** Whose responses are checked against the books. The default is `all calls`. The case deals with the other responses itself. */
  readonly checks?: 'all calls' | 'the paused call' | 'no call';
  /** Makes a further order of the same account, which is ready for a call of this hook. */
  otherOrder?(hook: HookName): Promise<Order>;
  onPause?(): void;
  onRivalResponse?(rival: CompletedCall): Promise<void>;
}

export interface Attempt {
  readonly called: CompletedCall;
  /** The concurrent calls. They were not made if the call has ended before its pause point. */
  readonly plannedRivals: readonly Call[];
  readonly rivals: readonly CompletedCall[];
  /** The call that has written last, and so could overwrite the others. */
  readonly lastWriter: Call;
  /** Absent, like `pause`, if nothing has interrupted the call. */
  readonly row?: Interruption;
  readonly pause?: Pause;
}

/** `send` makes the calls, and resolves with their responses in the same order. */
export async function checked(
  trial: HooksTrial,
  { checks = 'all calls' }: CallHandling,
  calls: readonly Call[],
  send: () => Promise<readonly CompletedCall[]>,
): Promise<void> {
  await trial.driver.prepare();
  if (checks === 'no call') return void (await send());
  const count = checks === 'all calls' ? calls.length : 1;
  await trial.calls.together(calls.slice(0, count), async () => (await send()).slice(0, count));
}

async function rivalsOf(
  trial: HooksTrial,
  [hook, order]: Call,
  row: Interruption,
  handling: CallHandling,
): Promise<readonly Call[]> {
  const usualOtherOrder = async (next: HookName): Promise<Order> => {
    const other = trial.driver.newOrder({ act: order.call.act });
    if (next !== 'reserve' && trial.canReserve) await trial.calls.untilDefinite('reserve', other);
    return other;
  };
  const { otherOrder = usualOtherOrder } = handling;
  /** With a ledger, the order gets its act only now. */
  await trial.driver.prepare();
  return row.rivals?.({ trial, hook, order, forOtherOrder: async (next) => [next, await otherOrder(next)] }) ?? [];
}

/** The paused call goes on once its rivals have ended, or wait for it. */
async function race(
  { driver }: HooksTrial,
  open: Promise<CompletedCall>,
  pause: Pause,
  planned: readonly Call[],
  { areRivalsSequential = false }: Interruption,
  handling: CallHandling,
): Promise<Pick<Attempt, 'rivals' | 'lastWriter'>> {
  const ask = async (rival: Call): Promise<CompletedCall> => {
    const answered = await driver.call(...rival);
    await handling.onRivalResponse?.(answered);
    return answered;
  };
  const callSequentially = async (): Promise<readonly CompletedCall[]> => {
    const answered: CompletedCall[] = [];
    for (const rival of planned) answered.push(await ask(rival));
    return answered;
  };
  let haveRivalsEnded = false;
  const racing = (areRivalsSequential ? callSequentially() : Promise.all(planned.map(ask))).finally(() => {
    haveRivalsEnded = true;
  });
  const resumed = pause.untilOthersWait(() => haveRivalsEnded).finally(() => pause.resume());
  const [rivals, called] = await Promise.all([racing, open, resumed]);
  const last = rivals.reduce((latest, each) => ((each.endedAt ?? 0) > (latest.endedAt ?? 0) ? each : latest), called);
  return { rivals, lastWriter: [last.hook, last.order] };
}

/** The clocks jump while the last call of this order is held. */
async function delay({ driver }: HooksTrial, order: Order, ms: number): Promise<void> {
  const held = driver.history.calls.findLast((called) => called.order === order);
  if (held !== undefined) held.wasDelayed = true;
  driver.fixture.beforeFault();
  await driver.fixture.clock?.jump(ms);
}

async function kill({ driver }: HooksTrial, pause: Pause): Promise<void> {
  /** The call must have left before the kill, and the `close` of a function must have begun before its driver sees the cut. */
  await catchUp();
  await driver
    .kill()
    .then(catchUp)
    .finally(() => pause.resume({ fault: CONNECTION_CUT.fault, faultOfRetries: CONNECTION_CUT.fault }));
}

export async function interrupt(
  trial: HooksTrial,
  call: Call,
  { source, point }: PausePlace,
  row: Interruption,
  handling: CallHandling,
): Promise<Attempt> {
  const { driver } = trial;
  const [hook, order] = call;
  const plannedRivals = await rivalsOf(trial, call, row, handling);

  function announce(pause: Pause): void {
    const text = `${hookFor(hook, order.call).toLowerCase()}(${order.name}) ${pause.text}, and ${row.text}`;
    driver.note('fault', text);
    for (const [, each] of [call, ...plannedRivals]) each.pauseText = withNames(driver.history, text);
  }

  async function applyRow(pause: Pause, open: Promise<CompletedCall>): Promise<Partial<Attempt>> {
    /** The provider's server reports a fault together with its request. */
    const isReportedByProvider = source.kind === 'request' && row.fault !== undefined;
    if (isReportedByProvider) driver.fixture.beforeFault();
    else announce(pause);
    if (row.delayMs !== undefined) await delay(trial, order, row.delayMs);
    if (plannedRivals.length > 0) {
      const resume = (): void => {
        if (source.kind !== 'moment') driver.note('fault', 'the call that was stopped goes on');
        pause.resume();
      };
      const raced = await race(trial, open, { ...pause, resume }, plannedRivals, row, handling);
      driver.accounts?.suspect(...raced.lastWriter);
      return raced;
    }
    driver.noteLostConnection();
    if (row.fault === undefined) await kill(trial, pause);
    else pause.resume(row);
    if (!isReportedByProvider) {
      driver.accounts?.suspect(hook, order);
      Object.assign(await open, { storeFault: row.fault });
    }
    if (row.needsRestart === true) await driver.kill();
    return {};
  }

  let attempt: Attempt | undefined;
  await checked(trial, handling, [call, ...plannedRivals], async () => {
    const open = driver.call(hook, order);
    /** A moment of time does not wait for the call, whose failure is awaited only below. */
    open.catch(() => {});
    const pause = await source.pause(point, open);
    if (pause !== undefined) handling.onPause?.();
    const outcome = pause && { row, pause, ...(await applyRow(pause, open)) };
    attempt = { called: await open, plannedRivals, rivals: [], lastWriter: call, ...outcome };
    return [attempt.called, ...attempt.rivals];
  });
  return attempt as Attempt;
}

/** Takes the orders that were made for the rivals of an attempt to an end. */
export async function endOtherOrders(trial: HooksTrial, { called, plannedRivals }: Attempt): Promise<void> {
  for (const [hook, order] of plannedRivals)
    if (order !== called.order) await endOrder(trial, order, hook === 'post' ? 'post' : 'release');
}
