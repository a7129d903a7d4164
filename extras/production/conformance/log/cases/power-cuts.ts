/**
 * Simulates a power cut at each sync that a log makes for one write, to see whether a confirmed decision survives. The case `power-cut-at-each-sync` in
 * fault-cases.ts uses it. `power.holdAtSync` stops the process at its nth sync, and the `SyncFault` says how much of the data survives the crash that follows.
 */

import { SYNC_FAULTS, type SyncFault } from '../../../../../conformance/harness/search/faults.ts';
import { NotJudged } from '../../../../../conformance/io/could-not-run.ts';
import type { Register } from '../../../../../conformance/kit/contract/decision-log.ts';
import type { LogTrial } from '../trial.ts';
import { COORDINATOR, coordinatorsAndChildren, type LogCaseContext } from './context.ts';

/** SQLite with a rollback journal makes the most syncs for one write. */
const SYNCS_OF_A_WRITE = 5;

export interface PlannedCut {
  /** Counts the syncs from the moment at which the write is sent. */
  readonly nth: number;
  readonly fault: SyncFault;
  readonly seed: string;
}

/** Plans every fault at every sync. A server takes seconds to recover, so it is cut at the first sync only. */
export const cutsOfAWrite = ({ server }: LogTrial): readonly PlannedCut[] =>
  Array.from({ length: server === undefined ? SYNCS_OF_A_WRITE : 1 }, (_, index) => index + 1).flatMap((nth) =>
    Object.entries(SYNC_FAULTS).map(([name, fault]) => ({ nth, fault, seed: `${name} ${nth}` })),
  );

/** Each cut follows a confirmed write, and interrupts a second one. If the log makes fewer syncs than planned, the cut comes after its response. */
export async function cutAtSyncs(context: LogCaseContext, cuts: readonly PlannedCut[]): Promise<void> {
  const { trial } = context;
  const { power } = trial.options;
  if (power === undefined) throw new NotJudged('it needs --power-loss');
  const registers: Register[] = [];
  const write = async (): Promise<void> => {
    const register = trial.newRegister();
    registers.push(register);
    await trial.write(COORDINATOR, register, 'COMMIT');
  };
  for (const { nth, fault, seed } of cuts) {
    await write();
    await trial.duringFault(async () => {
      const held = power.holdAtSync(trial.storeFolder, nth, fault, seed);
      const written = write();
      await Promise.race([held, written]);
      await trial.crash();
      await written;
    });
    for (const register of registers.slice(-2)) await trial.read({ name: 'child-1', role: 'child' }, register);
  }
  await context.recordFinalState(coordinatorsAndChildren(3), registers);
}
