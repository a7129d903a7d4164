/**
 * Explains the failure of a generated history. Control runs replay smaller and smaller histories (`../histories/shrink.ts`), and the report shows the smallest
 * one that still fails. If that history has a wait, many orders or concurrent lookups, a last control run without them shows whether they are the cause.
 */
import { isDeepStrictEqual } from 'node:util';
import { scheduleId } from '../../harness/search/saved.ts';
import type { History } from '../histories/history.ts';
import { hasWait, ofAccount, shrink, WITHOUT_CAUSE } from '../histories/shrink.ts';
import { circumstancesOfPlainCalls, hasKilledService } from '../record/circumstances.ts';
import type { HookCounterexample, HookFailure } from '../record/counterexample.ts';
import { eventsShowing } from '../record/shown-events.ts';
import { orderOfEvent } from '../record/trace.ts';
import type { ControlResult } from '../trial/run.ts';
import type { HooksTrial, OpenHistory } from '../trial/trial.ts';

type Cause = keyof typeof WITHOUT_CAUSE;

/** Returns the failure with only the events of its account, for a history that could not be shrunk. */
function withOneAccount(failure: HookFailure): HookFailure {
  const { order, trace, violation } = failure;
  const isOfAccount = (other = order): boolean =>
    other === order || (other?.account !== undefined && other.account === order?.account);
  const ofOneAccount = { ...trace, events: trace.events.filter((event) => isOfAccount(orderOfEvent(event))) };
  const last = trace.events[failure.events.at(-1) ?? -1];
  const seenAt = last?.type === 'response' && last.called.order === order ? last.called : undefined;
  return { ...failure, trace: ofOneAccount, events: eventsShowing(ofOneAccount, violation.hook, seenAt) };
}

/** The next cases may need the funds of the holds that a failed replay has left. */
async function replay(trial: HooksTrial, open: OpenHistory, history: History): Promise<ControlResult> {
  const { driver } = trial;
  const ordersBefore = driver.history.orders.length;
  const result = await trial.controlRun(() => {
    trial.money.trustsPromptness = true;
    return open.replay(history);
  });
  const left = driver.accounts === undefined ? driver.history.orders.slice(ordersBefore) : [];
  for (const order of left) if (order.phase === 'held') await driver.untilDone('release', order).catch(() => {});
  return result;
}

/** Returns the first of these causes without which the history passes, or else the first that it has at all. */
async function causeOf(
  trial: HooksTrial,
  open: OpenHistory,
  history: History,
): Promise<{ after: Cause; control?: 'passed' } | undefined> {
  const causes = (['many orders', 'concurrent lookups', 'wait'] as const).filter(
    (cause) => !isDeepStrictEqual(WITHOUT_CAUSE[cause](history), history),
  );
  for (const after of causes)
    if ((await replay(trial, open, WITHOUT_CAUSE[after](history))).hasPassed) return { after, control: 'passed' };
  return causes[0] && { after: causes[0] };
}

export async function explainByShrinking(
  trial: HooksTrial,
  found: HookFailure,
  open: OpenHistory,
): Promise<HookFailure> {
  const { hook, code, isOfInvariant } = found.violation;
  const name = found.order && open.nameOf(found.order);
  const account = name && open.history.orders[name]?.account;
  if (name === undefined || account === undefined) return found;
  const failures = new Map<History, HookCounterexample>();
  async function fails(history: History): Promise<boolean> {
    if (isOfInvariant || (hasWait(history) && !open.mayWaitAgain)) return false;
    const [again] = (await replay(trial, open, history)).counterexamples;
    if (again?.violation.hook !== hook || again.violation.code !== code) return false;
    failures.set(history, again);
    return true;
  }
  const whole = ofAccount(open.history, account);
  const smallest = await shrink(whole, name, fails);
  const shown = smallest && failures.get(smallest);
  /** The search for the lines of code, and for the replicas as the cause, repeats the failure. */
  const repeat = (): Promise<boolean> => open.replay(smallest ?? whole).then(() => true);
  const { order } = shown ?? found;
  if (order !== undefined) trial.repeatsOfAttempts.set(order, repeat);
  const scenario = { history: smallest ?? whole };
  trial.savedSchedule = { id: scheduleId('hooks', { scenario, steps: [] }), scenario };
  if (smallest === undefined || shown === undefined) {
    if (!isOfInvariant && (open.mayWaitAgain || !hasWait(whole))) trial.savedSchedule = undefined;
    return withOneAccount(found);
  }

  const cause = await causeOf(trial, open, smallest);
  const killed = cause?.after === 'wait' && hasKilledService(shown.trace) && ({ killed: 'service' } as const);
  const circumstances =
    cause === undefined ? circumstancesOfPlainCalls(shown.trace, hook, order) : { ...cause, ...killed };
  /** An overdraft that needs a wait, and no expired hold, means that an open hold has stopped keeping its funds. */
  const hasStoppedHolding =
    cause?.after === 'wait' &&
    cause.control === 'passed' &&
    hook === 'reserve' &&
    shown.violation.moved === 'more than the funds';
  const violation = hasStoppedHolding
    ? ({ ...shown.violation, code: 'hooks/hold-ends-early', moved: undefined } as const)
    : shown.violation;
  return { ...found, ...shown, violation, circumstances };
}
