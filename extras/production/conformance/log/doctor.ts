/**
 * Implements `finality doctor` for a decision log: it starts the log, makes one decision, and shows every setting that durability depends on. Each `note(name,
 * isOk, whatWasSeen, fix, …)` prints the result of one step.
 */

import { randomUUID } from 'node:crypto';
import type { RecordCheckupStep } from '../../../../conformance/harness/runner/doctor.ts';
import { ERROR_CODES } from '../../../../conformance/kit/contract/errors.ts';
import { COORDINATOR } from './cases/context.ts';
import type { LogTrial } from './trial.ts';

export async function logDoctor(trial: LogTrial, note: RecordCheckupStep): Promise<void> {
  const { log, logId } = await trial.start();
  note('initialize', true, `${log.name} ${log.version}, logId ${logId}`);
  /** The id is random, since a log that outlives this command may have the registers of an earlier one. */
  const register = trial.newRegister({ compositeId: `doctor.${randomUUID()}` });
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
  const errors = new Set(trial.errors);
  const { response } = await trial.ask('log.settings', {});
  if (response?.kind === 'error' && response.code !== ERROR_CODES.methodNotFound)
    note(
      'log.settings',
      false,
      response.message,
      'let it read the settings: without them durability is not judged',
      true,
    );
  for (const { name, value, risk, unread, remedy } of response?.kind === 'answered' ? response.result.settings : []) {
    const wrong = risk ?? unread;
    note(name, wrong === undefined, wrong === undefined ? value : `${value}: ${wrong}`, remedy ?? null, true);
  }
  for (const error of errors) note('errors', false, error, 'look for the cause in the log of the store');
}
