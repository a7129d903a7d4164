/**
 * Gives the orders of interrupted calls their amounts and funds from the table of the histories (`../histories/dimensions.ts`). So a fault also meets an order of
 * 1, or one that takes all funds. An attempt has the same size in every run, whatever the seed, so that its name is enough to repeat it.
 *
 * Most attempts keep ample funds, since scarce funds can hide a second debit by refusing it. A concurrent call always has ample funds, which its rivals need.
 */
import { hash } from 'node:crypto';
import type { OrderSize } from '../histories/draw.ts';
import { type Charge, newAccount } from '../money/accounts.ts';
import { hasInvariant } from '../setup/setup.ts';
import { fundsTakingHook } from '../trial/competitor.ts';
import type { HooksTrial } from '../trial/trial.ts';
import type { Interruption } from './table.ts';

/** One of so many attempts with a fault has scarce funds. */
const ATTEMPTS_FOR_EACH_SCARCE = 4;

const chargeOf = ({ funds, amount }: OrderSize): Charge => ({ account: newAccount(funds), amount });

/** A service may have limits, which a refusal during a fault must not be taken for. So each size is first tried without any. */
async function isAccepted({ driver, canReserve, money }: HooksTrial, size: OrderSize): Promise<boolean> {
  const order = driver.newOrder(chargeOf(size));
  const { outcome } = driver.advancePhase(await driver.call(fundsTakingHook(driver), order));
  if (canReserve) await driver.untilDone('release', order);
  else if (outcome !== 'done' && outcome !== 'refused') money.markUnpredictable(order);
  await money.compareAfterCalls();
  return outcome === 'done';
}

export class OrderSizes {
  private readonly ample: readonly OrderSize[];
  private readonly scarce: readonly OrderSize[];

  private constructor(accepted: readonly OrderSize[]) {
    const { ample = [], scarce = [] } = Object.groupBy(accepted, ({ isScarce }) => (isScarce ? 'scarce' : 'ample'));
    this.ample = ample;
    this.scarce = scarce;
  }

  /** Call this after a first payment. Orders keep their usual size without a ledger, at a sandbox, and at a simulated provider, which tells them apart by amount. */
  static async acceptedBy(trial: HooksTrial): Promise<OrderSizes> {
    const { driver, findings, setup } = trial;
    const { accounts, hasProviderRecords } = driver;
    if (accounts === undefined || hasProviderRecords || findings.callsOtherMachine) return new OrderSizes([]);
    const { drawOrderSizes } = await import('../histories/draw.ts');
    const sizes = await drawOrderSizes(trial.caseId, {
      usualFunds: accounts.scale.funds,
      hasFunds: accounts.showsFreeFunds === true,
      hasSmallAccounts: !hasInvariant(setup.books),
    });
    const accepted: OrderSize[] = [];
    for (const size of sizes) if (await isAccepted(trial, size)) accepted.push(size);
    return new OrderSizes(accepted);
  }

  /** Returns a new account and an amount for the order of this attempt, or undefined for the usual ones. A top-up needs the room that those leave. */
  chargeFor(attemptName: string, row: Interruption): Charge | undefined {
    const digest = hash('sha256', attemptName, 'buffer');
    const isScarce = row.kind !== 'concurrent call' && digest.readUInt8(0) % ATTEMPTS_FOR_EACH_SCARCE === 0;
    const sizes = isScarce && this.scarce.length > 0 ? this.scarce : this.ample;
    const size = row.topsUp === true ? undefined : sizes[digest.readUInt8(1) % sizes.length];
    return size && chargeOf(size);
  }
}
