/** `finality doctor` for a delegator: the handshake, one purchase, and what the delegator lists about it. */

import type { NoteStep } from '../../runner/doctor.ts';
import type { DelegatorTrial } from './trial.ts';

export async function delegatorDoctor(trial: DelegatorTrial, note: NoteStep): Promise<void> {
  const { delegator } = await trial.start();
  note('initialize', true, `${delegator.name} ${delegator.version}`);
  await trial.begin({});
  const [listed, isHeld] = [await trial.listed(), await trial.holds()];
  note(
    'delegation.begin',
    listed !== undefined && isHeld,
    listed === undefined ? 'delegation.list does not have the purchase' : `its budget is ${isHeld ? 'held' : 'free'}`,
    'hold the budget from the moment at which the task is delegated, and list it',
  );
}
