/**
 * A control run repeats the calls of a failed run on new keys and accounts. A *twin* is the order of the control run that stands for an
 * order of the failed run. For example, the failed run has reserved key-3 and key-4 on one account, and has posted key-3 twice:
 *
 *     const twins = new Twins(trial);
 *     await twins.repeat(callsToRepeat(failure));   // reserves key-9 and key-10 on one new account, and posts key-9 twice
 *
 * The calls come one after the other, without any fault, and each is checked.
 */

import { type HookName, hookFor } from '../../kit/sink/hooks.ts';
import { newAccount, type TestAccount } from '../money/accounts.ts';
import { isPostOfReleasedKey } from '../record/calls.ts';
import type { HookCounterexample } from '../record/counterexample.ts';
import type { CallRecord, Order } from '../record/facts.ts';
import { findingIfItLasts } from '../trial/retried.ts';
import { expectReleased, reversalOf } from '../trial/steps.ts';
import type { HooksTrial } from '../trial/trial.ts';

/** A control run makes the same call at most this often in a row, since a further repeat shows nothing new. */
const MOST_REPEATS = 2;

/** Returns all calls for the failed order, for the other orders of its trace, and for the payments that those reverse (their `parent`). */
export function callsToRepeat({ trace, order }: Pick<HookCounterexample, 'trace' | 'order'>): readonly CallRecord[] {
  const ofTrace = trace.events.flatMap((event) => (event.type === 'call' ? event.called.order : []));
  const orders = new Set([order, ...ofTrace].flatMap((each) => [each, each?.parent]));
  const calls = trace.calls.filter((called) => orders.has(called.order));
  return calls.filter((called, index) => {
    const before = calls.slice(Math.max(0, index - MOST_REPEATS), index);
    return before.filter((each) => each.hook === called.hook && each.order === called.order).length < MOST_REPEATS;
  });
}

/** Checks the measured funds after a call, if the case measures them. */
async function expectFreeFunds(trial: HooksTrial, hook: HookName, twin: Order): Promise<void> {
  const name = hookFor(hook, twin.call);
  if (name === 'lookUp') return;
  const wrong = await findingIfItLasts(async () => trial.freeFunds?.mismatch(name));
  if (wrong === undefined) return;
  const saw = `after ${name}(${twin.name}), ${wrong.saw}`;
  trial.verdict.reportBalance({ ...wrong, hook: name, code: 'hooks/wrong-balance', saw }, twin);
}

/**
 * Repeats a *probe*, which is a post of a released key that shows whether a hold is left. The code `overtaken` blames a release that came before its
 * reserve.
 */
async function repeatProbe(trial: HooksTrial, twin: Order): Promise<void> {
  const { history } = trial.driver;
  const wasHeld = history.calls.some(({ order, phaseBefore }) => order === twin && phaseBefore === 'held');
  await expectReleased(trial, twin, wasHeld ? 'hooks/hold-left' : 'hooks/overtaken');
}

async function repeatCall(trial: HooksTrial, { hook, wasDeclined }: CallRecord, twin: Order): Promise<void> {
  /** The twin has no hold if another order has got the last funds this time. The kit would not post it then. */
  const lacksReservation = hook === 'post' && trial.canReserve && twin.parent === undefined && twin.phase === 'new';
  if (lacksReservation) return;
  if (wasDeclined) trial.driver.history.add({ type: 'declined', order: twin });
  /** A duplicate of a reserve or a post that is done may stay unclear, since the kit would not wait for it. */
  const hasEnded = twin.phase === 'posted' || twin.phase === 'released';
  const isDuplicate = hook === 'reserve' ? hasEnded || twin.phase === 'held' : hook === 'post' && hasEnded;
  await (isDuplicate ? trial.calls.once(hook, twin) : trial.calls.untilDefinite(hook, twin));
  await trial.calls.checkBooks(twin);
  await expectFreeFunds(trial, hook, twin);
}

export class Twins {
  private readonly byOriginal = new Map<Order, Order>();
  /** Orders that shared an account of the ledger get twins that share a new one. */
  private readonly accounts = new Map<TestAccount, TestAccount>();
  /** The same for accounts that are only a name in the act. */
  private readonly accountNames = new Map<unknown, unknown>();
  private readonly trial: HooksTrial;
  private readonly keepsNames: boolean;

  /** With `keepsNames`, a report calls each twin by the name of its original. */
  constructor(trial: HooksTrial, { keepsNames = false } = {}) {
    this.trial = trial;
    this.keepsNames = keepsNames;
  }

  get all(): readonly Order[] {
    return [...this.byOriginal.values()];
  }

  async repeat(calls: readonly CallRecord[]): Promise<void> {
    for (const called of calls) {
      const twin = this.of(called.order);
      await (isPostOfReleasedKey(called) ? repeatProbe(this.trial, twin) : repeatCall(this.trial, called, twin));
    }
  }

  /** Call this after the control run, since the next cases may need the funds of its holds. */
  async releaseHolds(): Promise<void> {
    for (const twin of this.all)
      if (twin.phase === 'held') await this.trial.driver.untilDone('release', twin).catch(() => {});
  }

  /**
   * Returns the twin of this order, which is made at the first use. The twin may be refused for lack of funds by the same hook as its original
   * (`mayBeRefusedAt`).
   */
  private of(original: Order): Order {
    const known = this.byOriginal.get(original);
    if (known !== undefined) return known;
    const { parent, mayBeRefusedAt } = original;
    const twin = parent === undefined ? this.onFreshAccount(original) : reversalOf(this.trial, this.of(parent));
    if (mayBeRefusedAt !== undefined)
      this.trial.driver.history.add({ type: 'may lack funds', order: twin, at: mayBeRefusedAt });
    if (this.keepsNames) this.trial.driver.history.add({ type: 'renamed', order: twin, name: original.name });
    this.byOriginal.set(original, twin);
    return twin;
  }

  /**
   * Makes a twin with the amount and the length of hold of its original, on a new account if the hooks can have one. A *charge* is an order's account and
   * amount in the ledger.
   */
  private onFreshAccount(original: Order): Order {
    const { driver, freeFunds, setup } = this.trial;
    const { act, holdMs } = original.call;
    const charge = driver.accounts?.chargeOfOrder(original);
    if (charge !== undefined) {
      const account = this.accounts.get(charge.account) ?? newAccount(charge.account.funds);
      this.accounts.set(charge.account, account);
      return driver.furtherOrder({ holdMs }, { ...charge, account });
    }
    /**
     * Hooks with a sample act, which the user has given as the act of every order, have only the account in that act, and the measured funds are those
     * of one account too.
     */
    if (freeFunds !== undefined || setup.books.sampleAct !== undefined) return driver.furtherOrder({ act, holdMs });
    const twin = driver.furtherOrder({ holdMs });
    const account = this.accountNames.get(act.account) ?? twin.call.act.account;
    this.accountNames.set(act.account, account);
    driver.history.add({ type: 'arguments', order: twin, fields: { act: { ...act, account } } });
    return twin;
  }
}
