/**
 * Decides at the start of a run whether the target's power can be cut. That needs a target that can be killed, and the supervisor, a C program that intercepts
 * its writes and syncs. The result is a `PowerLossSetup`, which all trials share, or the reason why there is none.
 */
import { type Remark, remark } from '../../../properties/results/remarks/index.ts';
import { NotJudged } from '../../io/could-not-run.ts';
import { Disk } from '../../io/power/disk.ts';
import { supervisorProgram } from '../../io/power/supervisor-program.ts';
import type { TargetBase } from '../process/targets/target.ts';
import { MISSING_SYNC_TEXT, type PowerCoverage } from './coverage.ts';
import type { PowerLossSetup } from './supply.ts';

/** Why this target's power cannot be cut on any machine, or null if it can. */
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

interface WhyNot {
  readonly whyNot: string;
  /** True if the cause is this machine, so the target could have power cuts on another one. */
  readonly isOfMachine: boolean;
}

/** Returns the warning that the power was not cut. A developer's machine may lack what CI has, so outside CI it is only a line under "Not tested". */
export function powerNotCutRemark(why: string): Remark {
  const warning = remark('power-not-cut', `${MISSING_SYNC_TEXT}, since the supervisor cannot run: ${why}`);
  const isInCi = !['', '0', 'false'].includes(process.env.CI ?? '');
  return isInCi ? { ...warning, text: `the suite could not test ${warning.text}` } : { ...warning, kind: 'not tested' };
}

function supervisedPower(whyNot: string | null, coverage: PowerCoverage): PowerLossSetup | WhyNot {
  const supervisor = whyNot === null ? supervisorProgram() : { whyNot };
  if ('whyNot' in supervisor) return { ...supervisor, isOfMachine: whyNot === null };
  return { program: supervisor.path, coverage, culprits: new Set() };
}

/** For `--power-loss`. Returns undefined if the power cannot be cut. The coverage then says why, and the suite runs with plain kills. */
export function powerLossFor(target: TargetBase, coverage: PowerCoverage): PowerLossSetup | undefined {
  const powerLoss = supervisedPower(whyNotFor(target), coverage);
  if (!('whyNot' in powerLoss)) return powerLoss;
  coverage.noteWhyNot(`--power-loss cannot run: ${powerLoss.whyNot}`);
  return undefined;
}

const OF_SERVER = 'a server that outlives its cases must be supervised from its start: run with --power-loss';

/** Like `powerLossFor`, for the one case that cuts the power even without `--power-loss`. */
export function defaultPowerLossFor(target: TargetBase, coverage: PowerCoverage): PowerLossSetup | WhyNot {
  const powerLoss = supervisedPower(whyNotFor(target) ?? (target.server === undefined ? null : OF_SERVER), coverage);
  return 'whyNot' in powerLoss ? powerLoss : { ...powerLoss, isDefault: true };
}
