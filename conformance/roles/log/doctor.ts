/** `finality doctor` for a decision log: the handshake, one decision, and every setting that durability depends on. */

import type { NoteStep } from '../../runner/doctor.ts';
import { COORDINATOR } from './cases/scene.ts';
import type { LogTrial } from './trial.ts';

export async function logDoctor(trial: LogTrial, note: NoteStep): Promise<void> {
  const { log, logId } = await trial.start();
  note('initialize', true, `${log.name} ${log.version}, logId ${logId}`);
  const register = trial.register();
  const { answer: before } = await trial.read(COORDINATOR, register);
  note(
    'log.read',
    before === 'EMPTY',
    `a new register is read as ${before}`,
    'answer value EMPTY for a register that was never written',
    true,
  );
  const written = await trial.write(COORDINATOR, register, 'COMMIT');
  note(
    'log.cas',
    written === 'won',
    `the first write is answered ${written}`,
    'answer outcome won if the register was empty',
    true,
  );
  const late = await trial.write({ name: 'child-1', role: 'child' }, register, 'ABORT');
  note(
    'a second write',
    late === 'COMMIT',
    `it is answered ${late}`,
    'answer outcome refused, with the value that the register holds',
    true,
  );
  const { heard } = await trial.ask('log.settings', {});
  const settings = heard?.kind === 'answered' ? heard.result.settings : [];
  for (const { name, value, risk, remedy } of settings)
    note(name, risk === undefined, risk === undefined ? value : `${value}: ${risk}`, remedy ?? null, true);
  for (const error of new Set(trial.errors)) note('errors', false, error, 'look for the cause in the log of the store');
}
