/** `finality doctor` for a delegator: the handshake, one purchase, and what the delegator lists about it. */

import { Transcript } from '../../process/transcript.ts';
import type { Checkup, ExamineOptions, NoteStep } from '../../runner/doctor.ts';
import { DelegatorTrial } from './trial.ts';

export function delegatorCheckup(options: ExamineOptions): Checkup {
  const { transcript = new Transcript(), ...settings } = options;
  const trial = new DelegatorTrial({ ...settings, transcript, name: 'doctor', slower: 1 });
  return {
    role: 'delegator',
    walk: (note) => walk(trial, note),
    get lastAsked() {
      return trial.lastAsked;
    },
    oddities: trial.oddities,
    end: () => trial.end(),
  };
}

async function walk(trial: DelegatorTrial, note: NoteStep): Promise<void> {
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
