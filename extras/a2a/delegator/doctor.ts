/**
 * Implements `finality doctor` for a delegator: it starts the program, begins one purchase, and checks that the purchase is listed and its budget held. Each
 * `note(name, isOk, whatWasSeen, fix)` prints the result of a step. The witness's `account` holds what the delegator last listed.
 */

import type { RecordCheckupStep } from '../../../conformance/harness/runner/doctor.ts';
import type { DelegatorTrial } from './trial.ts';

export async function delegatorDoctor(trial: DelegatorTrial, note: RecordCheckupStep): Promise<void> {
  const { delegator } = await trial.start();
  note('initialize', true, `${delegator.name} ${delegator.version}`);
  const purchase = await trial.delegations.add(1, 0);
  await trial.driver.begin(purchase, {});
  await trial.driver.list([purchase]);
  const isListed = purchase.witness.account.listed !== 'nothing';
  const isHeld = await trial.driver.isBudgetHeld(purchase);
  note(
    'delegation.begin',
    isListed && isHeld,
    isListed ? `its budget is ${isHeld ? 'held' : 'free'}` : 'delegation.list does not have the purchase',
    'hold the budget from the moment at which the task is delegated, and list it',
  );
}
