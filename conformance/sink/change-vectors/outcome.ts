/**
 * Observes how the child of a real sink has ended, from outside: at its provider, and in the log. `run-vectors.ts` calls this after each vector, and
 * `finality compare` looks the outcome up among those that each draft allows.
 */

import type { ChildOutcome } from '../../../properties/results/result.ts';
import type { IssuedChild } from '../../harness/simulated/issuer.ts';
import { NotJudged } from '../../io/could-not-run.ts';
import type { TestContext } from '../cases/test-context.ts';

export interface ObservedOutcome {
  readonly outcome: ChildOutcome;
  /** Whether the release of a reservation that never became a promise (the outcome `withdrawn`) would have been seen. */
  readonly seesWithdrawals: boolean;
}

export async function observeOutcome(context: TestContext, child: IssuedChild): Promise<ObservedOutcome> {
  const { service, observer } = context.trial.driver;
  const outcomeOfChild = await childOutcomeOf(context, child);
  const { value: log } = service.log.register(child.compositeId, child.compositeDigest);
  return { outcome: { child: outcomeOfChild, log }, seesWithdrawals: observer.reservationVisibility === 'at once' };
}

/** A reservation without a promise is `leaked` while it is open, and `withdrawn` once it is released. */
async function childOutcomeOf(context: TestContext, child: IssuedChild): Promise<ChildOutcome['child']> {
  const { driver } = context.trial;
  const { state } = await driver.status(child);
  const [effect, ...furtherEffects] = context.effects(child);
  if (furtherEffects.length > 0) return 'posted twice';
  if (effect !== undefined) return effect.actDigest === child.handle.actDigest ? 'posted' : 'posted another act';
  const hasExpired = driver.hasExpired(child);
  if (hasExpired && (state === 'POSTING' || state === 'CANNOT_POST'))
    throw new NotJudged("the sink's provider ended the reservation by itself before the post");
  const hasPromised = driver.hasPromised(child);
  // The provider does not show a reservation in the sink's own ledger, or one that it has ended by itself. So the sink's status is believed.
  const isHidden = hasExpired || driver.observer.reservationVisibility === 'never';
  if (isHidden && hasPromised)
    return ['RELEASED', 'REJECTED', 'NEVER_PREPARED'].includes(state) ? 'released' : 'reserved';
  if (context.isReserved(child)) return hasPromised ? 'reserved' : 'leaked';
  const reservations = [...driver.service.provider.reservations.values()];
  if (!reservations.some(({ handleId }) => handleId === child.handle.handleId)) return 'never reserved';
  return hasPromised ? 'released' : 'withdrawn';
}
