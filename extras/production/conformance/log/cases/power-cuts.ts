/** Power cuts at the syncs of a log's writes. */

import { SYNC_FAULTS, type SyncFault } from '../../../../../conformance/harness/search/faults.ts';
import { NotJudged } from '../../../../../conformance/io/could-not-run.ts';
import type { Register } from '../../../../../conformance/kit/contract/decision-log.ts';
import type { LogTrial } from '../trial.ts';
import { COORDINATOR, type LogScene, parties } from './scene.ts';

/** SQLite with a rollback journal makes the most. */
const SYNCS_OF_A_WRITE = 5;

export interface PlannedCut {
  /** Counts the syncs from the moment at which the write is sent. */
  readonly nth: number;
  readonly fault: SyncFault;
  readonly seed: string;
}

/** Every fault at every sync. A server takes seconds to recover, so it is cut at the first sync only. */
export const cutsOfAWrite = ({ server }: LogTrial): readonly PlannedCut[] =>
  Array.from({ length: server === undefined ? SYNCS_OF_A_WRITE : 1 }, (_, index) => index + 1).flatMap((nth) =>
    Object.entries(SYNC_FAULTS).map(([name, fault]) => ({ nth, fault, seed: `${name} ${nth}` })),
  );

/** Each cut follows a write that was answered, and strikes another. A log that syncs less often is cut when it has answered. */
export async function cutAtSyncs(scene: LogScene, cuts: readonly PlannedCut[]): Promise<void> {
  const { trial } = scene;
  const { power } = trial.options;
  if (power === undefined) throw new NotJudged('it needs --power-loss');
  const registers: Register[] = [];
  const write = async (): Promise<void> => {
    const register = trial.register();
    registers.push(register);
    await trial.write(COORDINATOR, register, 'COMMIT');
  };
  for (const { nth, fault, seed } of cuts) {
    await write();
    await trial.duringTrouble(async () => {
      const held = power.holdAtSync(trial.storeFolder, nth, fault, seed);
      const written = write();
      await Promise.race([held, written]);
      await trial.crash();
      await written;
    });
    for (const register of registers.slice(-2)) await trial.read({ name: 'child-1', role: 'child' }, register);
  }
  await scene.settle(parties(3), registers);
}
