/** Whether the power of a target can be cut at all. */
import { NotJudged } from '../../io/could-not-run.ts';
import { Disk } from '../../io/power/disk.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import type { TargetBase } from '../process/targets/target.ts';
import type { PowerCoverage } from './coverage.ts';
import type { PowerLoss } from './supply.ts';

function whyNotFor({ cannotCrash, server, runsInHarness }: TargetBase): string | null {
  if (server !== undefined) return server.cannotCrash ?? server.cannotLosePower;
  if (runsInHarness === true) return 'the target runs inside the harness: give it as a command';
  return cannotCrash;
}

/**
 * Ends the case if the file's `setup` has left a process running. A cut would kill that process, nothing would start it again, and
 * the target would be blamed for its absence.
 */
export async function refuseDaemonOfSetup(folder: string): Promise<void> {
  if (await Disk.at(folder)?.hasDaemon())
    throw new NotJudged(
      '"setup" has left a process running, which a power cut would kill for good: start it with the program',
    );
}

/** Undefined if it cannot. The coverage then says why, and the suite runs with plain kills. */
export function powerLossFor(target: TargetBase, coverage: PowerCoverage): PowerLoss | undefined {
  const whyNot = whyNotFor(target);
  const supervisor = whyNot === null ? supervisorProgram() : { whyNot };
  if ('path' in supervisor) return { program: supervisor.path, coverage, culprits: new Set() };
  coverage.noteWhyNot(`--power-loss cannot run: ${supervisor.whyNot}`);
  return undefined;
}
