/**
 * The *crowd*: more calls than a pool has connections are paused at their first statement in one process, and then all go on.
 *
 * For example, `reserve` opens a transaction, and takes a second connection from the pool to read its account. With ten connections and ten
 * such calls, each waits for a connection that another has. Four concurrent calls never show that, and a kill would end the deadlock unseen.
 *
 * `pauseCrowd` pauses every statement with one label. Its result counts the paused statements in `size`, and `isAtRest` says that no process computes and the
 * store works on nothing. `usualMs` is the time of a call that nothing interrupts.
 */
import { preciseTime, sleep } from '../../io/clock.ts';
import { hookFor } from '../../kit/sink/hooks.ts';
import type { Transition } from '../order/machine.ts';
import type { PausedCrowd } from '../pause-points/pause-points.ts';
import { isDefinite } from '../record/calls.ts';
import type { CallRecord, CallToMake, CompletedCall } from '../record/facts.ts';
import { endOrder } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { StepWithPlace } from './loop.ts';
import { applyEvents, orderForPath } from './transitions.ts';

/** The usual pools have 5 to 30 connections. */
const CALLS = 32;
const POLL_MS = 20;
/** The pool is used up once no call has arrived for so long, and for twice the usual time of a call. */
const FULL_MS = 100;
/** A process that polls may never be found at rest on a busy machine, and the paused calls must go on before their timeouts. */
const LONGEST_PAUSE_MS = 2_000;
/** The calls are deadlocked once none has got a definite response for so long, and for ten times the usual time of a call. */
const DEADLOCK_MS = 1_500;
/** Many pools give up sooner. So a rest of this time, and twice the usual time, is a deadlock too if it is ended by a call that fails. */
const STALL_MS = 300;

const NO_CROWD =
  'more calls at once than a pool has connections, since those calls ended before they had all reached the store';

/**
 * Resolves with true once nothing has been at work for `ms`, and with false if `isOver` says so first. Only polls count that find all at
 * rest, so a busy machine shortens no wait. A further arrival begins the wait anew.
 */
async function restsFor(crowd: PausedCrowd, ms: number, isOver: () => boolean): Promise<boolean> {
  for (let restingMs = 0; restingMs < ms;) {
    const { size } = crowd;
    await sleep(POLL_MS);
    if (await crowd.isAtRest()) restingMs += POLL_MS;
    if (crowd.size > size) restingMs = 0;
    if (isOver()) return false;
  }
  return true;
}

/** Resolves once no further call can come to the pause point, or once `haveAllCome` returns true. */
async function untilPoolIsFull(crowd: PausedCrowd, usualMs: number, haveAllCome: () => boolean): Promise<void> {
  let lastArrival = { size: 0, at: Infinity };
  await restsFor(crowd, FULL_MS + 2 * usualMs, () => {
    if (crowd.size > lastArrival.size) lastArrival = { size: crowd.size, at: preciseTime() };
    return haveAllCome() || preciseTime() > lastArrival.at + LONGEST_PAUSE_MS;
  });
}

/**
 * Fails the case, where `saw` is the message and `mayBeLate` asks for a retry with more time. The deadlock would hit all later calls too, so the program that
 * has it is then killed.
 */
async function failByDeadlock(trial: HooksTrial, [hook, order]: CallToMake, place: StepWithPlace): Promise<void> {
  const { driver, verdict } = trial;
  const called = driver.history.calls.findLast((each) => each.order === order) as CallRecord;
  driver.history.add({ type: 'call met', called, met: 'crowd' });
  const name = hookFor(hook, order.call).toLowerCase();
  const saw = `${CALLS} calls of ${name} for different accounts came to one process at once. Then none of them got a definite response, although the store had nothing to do. Expected them to end one after the other.`;
  try {
    verdict.report({ hook, code: 'hooks/never-clear', saw }, called, { mayBeLate: true });
  } finally {
    if (place.source.isInService === true) await driver.fixture.serviceControl.kill();
    else if (trial.canKill) await driver.kill();
  }
}

/** Pauses all calls at the place until the pool is used up, and resumes them together. It fails the case if they then deadlock. */
async function sendAtOnce(
  trial: HooksTrial,
  calls: readonly CallToMake[],
  place: StepWithPlace,
): Promise<readonly CompletedCall[]> {
  const { driver } = trial;
  const { label, usualMs } = place.point;
  const crowd = place.source.pauseCrowd?.(place.point) as PausedCrowd;
  const ended: CompletedCall[] = [];
  const send = async (call: CallToMake): Promise<CompletedCall> => {
    const called = await driver.call(...call);
    ended.push(called);
    return called;
  };
  const open = Promise.all(calls.map(send));
  let isSettled = false;
  const settle = (): void => {
    isSettled = true;
  };
  open.then(settle, settle);
  const haveAllCome = (): boolean => isSettled || ended.length + crowd.size >= calls.length;
  await untilPoolIsFull(crowd, usualMs, haveAllCome).finally(() => crowd.resume());
  if (ended.splice(0).length === calls.length) {
    trial.findings.gaps.add(NO_CROWD);
    return open;
  }
  driver.note('fault', `${calls.length} calls are stopped before "${label}" in one process, and then all go on`);
  const hasSucceeded = (): boolean => ended.some(({ outcome }) => isDefinite(outcome));
  const isOver = (): boolean => isSettled || hasSucceeded();
  /** A statement that waits for a lock may be part of a deadlock in the store, which the store ends by itself. */
  const hasStalled = (await restsFor(crowd, STALL_MS + 2 * usualMs, isOver)) && !crowd.waitsForLock;
  const hasHung = await restsFor(crowd, DEADLOCK_MS - STALL_MS + 8 * usualMs, isOver);
  const hasGivenUp = hasStalled && ended[0] !== undefined && !isDefinite(ended[0].outcome);
  if ((hasHung || hasGivenUp) && calls[0] !== undefined) await failByDeadlock(trial, calls[0], place);
  return open;
}

/**
 * Tries the crowd at the first of these places that is inside a transaction, or else at the first statement. Each call is then retried until
 * it is definite, and the holds of a crowd of reserves are released. Returns whether there was a crowd.
 */
export async function tryCrowd(
  trial: HooksTrial,
  { call, path }: Transition,
  places: readonly StepWithPlace[],
): Promise<boolean> {
  const { driver } = trial;
  const statements = places.filter(({ source }) => source.pauseCrowd !== undefined);
  const place = statements.find(({ inTransaction }) => inTransaction !== undefined) ?? statements[0];
  /** A call with one statement needs one connection. And without a ledger, the orders would come out of the vendor's stock. */
  if (place === undefined || statements.length === 1 || driver.accounts === undefined) return false;
  trial.attempts++;
  driver.beginTrace();
  const calls: CallToMake[] = [];
  while (calls.length < CALLS)
    calls.push([call, await applyEvents(trial, orderForPath(trial, path, { isHelper: calls.length > 0 }), path)]);
  await driver.prepare();
  const send = () => trial.calls.together(calls, () => sendAtOnce(trial, calls, place));
  for (const { order, outcome } of await driver.fixture.withCallsRoutedTo('first', send)) {
    if (call === 'reserve') await endOrder(trial, order, 'release');
    else if (!isDefinite(outcome)) await trial.calls.untilDefinite(call, order);
  }
  return true;
}
