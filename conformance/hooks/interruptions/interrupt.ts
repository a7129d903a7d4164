/**
 * One *attempt*: a call is held at one pause point, meets one row of the table there, and goes on.
 *
 * For the row `rival-copy` at the statement `UPDATE accounts`, this file starts `post` and waits until the relay holds that statement. It
 * then sends the copy, which is the *rival*, and waits until the copy has ended or is blocked by a lock. It lets the first call go on, and
 * checks both responses.
 */

import { catchUp, within } from '../../io/clock.ts';
import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import { IN_STORES, type Pause, type PausePoints, type Point } from '../pause-points/pause-points.ts';
import type { Call, CompletedCall, Fault, Order } from '../record/history.ts';
import { withNames } from '../record/narration.ts';
import { endOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import { skipPolls } from './skip-polls.ts';
import { CONNECTION_CUT, type Interruption } from './table.ts';

/** A pause point, with its source: the relay or the watcher of files that can hold a call there. */
export interface PausePlace {
  readonly source: PausePoints;
  readonly point: Point;
}

/** How a case wants the calls of an attempt to be made and checked. */
export interface CallHandling {
  /** Whose responses are checked against the books. The default is `all calls`. The case deals with the other responses itself. */
  readonly checks?: 'all calls' | 'the paused call' | 'no call';
  /** Makes a further order of the same account, which is ready for a call of this hook. It replaces the usual way to make one. */
  otherOrder?(hook: HookName): Promise<Order>;
  /** Is called when the call has reached its pause point. */
  onPause?(): void;
  /** Is called as soon as a concurrent call has its response, at which time the paused call may still be held. */
  onRivalResponse?(rival: CompletedCall): Promise<void>;
}

export interface Attempt {
  /** The call that was to be held. */
  readonly called: CompletedCall;
  /** The concurrent calls. They were not made if the call has ended before its pause point. */
  readonly plannedRivals: readonly Call[];
  /** The concurrent calls that were made, with their responses. */
  readonly rivals: readonly CompletedCall[];
  /** The call that has ended last, and so could overwrite what the others wrote. */
  readonly lastWriter: Call;
  /** This field and `pause` are absent if nothing has interrupted the call. */
  readonly row?: Interruption;
  readonly pause?: Pause;
}

/** Runs `send`, which makes the calls and resolves with them in the same order. Then it checks those responses that the case wants checked. */
export async function sendAndCheck(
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

/** Returns the concurrent calls of the row, and prepares their orders. That must happen first, since the paused call may hold a lock. */
async function rivalsOf(
  trial: HooksTrial,
  [hook, order]: Call,
  row: Interruption,
  handling: CallHandling,
): Promise<readonly Call[]> {
  const usualOtherOrder = async (next: HookName): Promise<Order> => {
    const other = trial.driver.furtherOrder({ act: order.call.act });
    if (next !== 'reserve' && trial.canReserve) await trial.calls.untilDefinite('reserve', other);
    return other;
  };
  const { otherOrder = usualOtherOrder } = handling;
  /** With a ledger, the order gets its act only now. */
  await trial.driver.prepare();
  return row.rivals?.({ trial, hook, order, forOtherOrder: async (next) => [next, await otherOrder(next)] }) ?? [];
}

/** Makes the concurrent calls. The paused call goes on once they have ended, or are blocked by it. */
async function race(
  { driver }: HooksTrial,
  openCall: Promise<CompletedCall>,
  pause: Pause,
  planned: readonly Call[],
  { areRivalsSequential = false }: Interruption,
  handling: CallHandling,
): Promise<Pick<Attempt, 'rivals' | 'lastWriter'>> {
  const callRival = async (rival: Call): Promise<CompletedCall> => {
    const completed = await driver.call(...rival);
    await handling.onRivalResponse?.(completed);
    return completed;
  };
  const callSequentially = async (): Promise<readonly CompletedCall[]> => {
    const completed: CompletedCall[] = [];
    for (const rival of planned) completed.push(await callRival(rival));
    return completed;
  };
  let haveRivalsEnded = false;
  const racing = (areRivalsSequential ? callSequentially() : Promise.all(planned.map(callRival))).finally(() => {
    haveRivalsEnded = true;
  });
  const resumed = pause.untilOthersWait(() => haveRivalsEnded).finally(() => pause.resume());
  const [rivals, called] = await Promise.all([racing, openCall, resumed]);
  const last = rivals.reduce((latest, each) => ((each.endedAt ?? 0) > (latest.endedAt ?? 0) ? each : latest), called);
  return { rivals, lastWriter: [last.hook, last.order] };
}

/** A read of the ledger that takes longer is blocked by the held step. */
const LEDGER_READ_MS = 300;

/**
 * Call this while a step in a store is held. If the call is done all the same, and its money has not moved, a job has sent the step. Such a
 * job may be so fast that no balance is ever seen to lag. A commit is the end of the call's own transaction, which the hook has not awaited.
 */
async function noticeJob(
  { driver, jobs, money }: HooksTrial,
  [hook, order]: Call,
  { source, point }: PausePlace,
): Promise<void> {
  if (jobs.areKnown || !IN_STORES.includes(source.kind) || /^commit\b/i.test(point.label ?? '')) return;
  const calls = driver.history.calls.filter((called) => called.order === order && called.hook === hook);
  if (hook === 'lookUp' || !calls.every(({ outcome }) => outcome === 'done')) return;
  if ((await within(money.awaitsJob(order), LEDGER_READ_MS)) === true) jobs.areKnown = true;
}

/** The clocks jump while the last call of this order is held. */
async function delay({ driver }: HooksTrial, order: Order, source: PausePoints, ms: number): Promise<void> {
  const held = driver.history.calls.findLast((called) => called.order === order);
  if (held !== undefined) held.wasDelayed = true;
  driver.fixture.beforeFault();
  const jump = async (): Promise<void> => driver.fixture.clock?.jump(ms);
  await (source.isInService === true ? driver.provider.whileHeldInService(jump) : jump());
}

/** Kills the hooks while their call is held. The held step then never reaches its server. */
async function kill({ driver }: HooksTrial, pause: Pause): Promise<void> {
  /**
   * `catchUp` lets pending callbacks run. The call must have been sent before the kill. And hooks in this process must have begun to close
   * before their database client sees the cut.
   */
  await catchUp();
  await driver
    .kill()
    .then(catchUp)
    .finally(() => pause.resume({ fault: CONNECTION_CUT.fault, faultOfRetries: CONNECTION_CUT.fault }));
}

/** The held step gets to its store within so long, and a rival shows within so long whether it is blocked. */
const LONGEST_WAIT_MS = 2_000;

/** Kills the service while its step is held, or once the store has carried that step out. The relay then cuts the connection. */
async function killService({ driver }: HooksTrial, pause: Pause, fault: Fault): Promise<void> {
  let noteDeath = (): void => {};
  const death = new Promise<void>((resolve) => {
    noteDeath = resolve;
  });
  const readyForKill = new Promise<void>((noteReady) => {
    const beforeCut = (): Promise<void> => {
      noteReady();
      return death;
    };
    pause.resume({ fault: { ...fault, beforeCut } });
  });
  await within(readyForKill, LONGEST_WAIT_MS);
  /** The cut frees the locks of the dead service, which its next start may need. */
  await driver.killService(async () => noteDeath());
}

const UNCLEAR_TOP_UPS = 'the free funds after some top-ups, since `ledger.deposit` has failed while a call was held';

/** Adds funds to the account of the held call. The call goes on once the top-up has ended, or is blocked by it. */
async function topUp({ driver, findings }: HooksTrial, order: Order, pause: Pause): Promise<void> {
  const { topUps } = driver;
  const account = driver.accounts?.of(order)?.account;
  if (topUps === undefined || account === undefined) return pause.resume();
  let hasEnded = false;
  const adding = topUps.add(account).then((isDone) => {
    hasEnded = true;
    driver.note('fault', isDone ? `ledger.deposit adds ${topUps.amount} to the account` : 'ledger.deposit fails');
    if (!isDone) findings.gaps.add(UNCLEAR_TOP_UPS);
  });
  /** No relay sees a deposit at a direct URL, so only its time shows that it is blocked. The relays do see one through the service. */
  const othersWait = within(
    pause.untilOthersWait(() => hasEnded),
    LONGEST_WAIT_MS,
  );
  await Promise.all([within(adding, topUps.blockedAfterMs), othersWait]).finally(() => pause.resume());
  await adding;
}

/** Makes the call, and lets it meet the row at this place. If the call ends before it gets there, the attempt has no `row`. */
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

  /** Records where the call is held and what happens there, for the report. */
  function announce(pause: Pause): void {
    const text = `${hookFor(hook, order.call).toLowerCase()}(${order.name}) ${pause.text}, and ${row.text}`;
    driver.note('fault', text);
    for (const [, each] of [call, ...plannedRivals]) each.pauseText = withNames(driver.history, text);
  }

  /** Carries the row out while the call is held. `suspect` marks the call that is blamed if the balance turns out to be wrong. */
  async function applyRow(pause: Pause, openCall: Promise<CompletedCall>): Promise<Partial<Attempt>> {
    /** The provider's server reports a fault together with its request. */
    const isReportedByProvider = source.kind === 'request' && row.fault !== undefined;
    if (isReportedByProvider) driver.fixture.beforeFault();
    else announce(pause);
    if (row.delayMs !== undefined) await delay(trial, order, source, row.delayMs);
    const resume = (): void => {
      if (source.kind !== 'moment') driver.note('fault', 'the call that was stopped goes on');
      pause.resume();
    };
    if (row.topsUp === true || row.killsService === true) {
      const held = driver.history.calls.findLast((called) => called.order === order);
      if (held !== undefined) held.met = row.topsUp === true ? 'top-up' : 'killed service';
      await (row.fault === undefined
        ? topUp(trial, order, { ...pause, resume })
        : killService(trial, pause, row.fault));
      driver.accounts?.suspect(hook, order);
      return {};
    }
    if (row.kind === 'concurrent call') {
      const untilOthersWait = (haveEnded: () => boolean): Promise<void> =>
        pause.untilOthersWait(haveEnded).then(() => noticeJob(trial, call, { source, point }));
      const raced = await race(trial, openCall, { ...pause, resume, untilOthersWait }, plannedRivals, row, handling);
      driver.accounts?.suspect(...raced.lastWriter);
      return raced;
    }
    driver.noteLostConnection();
    if (row.fault === undefined) await kill(trial, pause);
    else pause.resume(row);
    const held = driver.history.calls.findLast((called) => called.order === order);
    if (row.pendingMs !== undefined && held !== undefined) await skipPolls(held, driver.fixture.clock, row.pendingMs);
    if (!isReportedByProvider) {
      driver.accounts?.suspect(hook, order);
      if (source.kind !== 'job') Object.assign(await openCall, { storeFault: row.fault });
    }
    if (row.needsRestart === true) await driver.kill();
    return {};
  }

  let attempt: Attempt | undefined;
  await sendAndCheck(trial, handling, [call, ...plannedRivals], async () => {
    const openCall = driver.call(hook, order);
    /** The call may fail before it is awaited below, which must not count as an unhandled rejection. */
    openCall.catch(() => {});
    const pause = await source.pause(point, openCall);
    if (pause !== undefined) handling.onPause?.();
    const outcome = pause && { row, pause, ...(await applyRow(pause, openCall)) };
    attempt = { called: await openCall, plannedRivals, rivals: [], lastWriter: call, ...outcome };
    return [attempt.called, ...attempt.rivals];
  });
  return attempt as Attempt;
}

/** Takes the orders that were made for the rivals of an attempt to an end. */
export async function endOtherOrders(trial: HooksTrial, { called, plannedRivals }: Attempt): Promise<void> {
  for (const [hook, order] of plannedRivals)
    if (order !== called.order) await endOrder(trial, order, hook === 'post' ? 'post' : 'release');
}
