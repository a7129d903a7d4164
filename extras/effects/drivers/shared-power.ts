/**
 * Simulates power loss for `--power-loss`, for several programs that share one data folder. A *cut* of the power drops the writes that were not
 * synced, which `Disk` tracks. A kill counts as a cut if it leaves none of the programs running. `sync-points.ts` sets `atSync`, by which the
 * schedule can cut the power at a sync.
 */

import { PowerCoverage } from '../../../conformance/harness/power/coverage.ts';
import type { Commitment, PowerCut, ReplayControl } from '../../../conformance/harness/power/supply.ts';
import { SYNC_FAULTS, type SyncFaultName } from '../../../conformance/harness/search/faults.ts';
import { Disk, type SyncPoint } from '../../../conformance/io/power/disk.ts';

export interface Powered {
  /** True if the program has not ended, and was not killed. */
  readonly isRunning: boolean;
  kill(): Promise<void>;
}

/** A fault that is due at a sync. */
export interface DueCut {
  readonly fault: SyncFaultName;
  readonly seed: string;
}

export class SimulatedMachine {
  readonly cuts: PowerCut[] = [];
  /** Asked at each sync. If it gives a fault, every program is killed. */
  atSync: (point: SyncPoint) => DueCut | undefined = () => undefined;
  private readonly disk: Disk;
  private readonly control: ReplayControl | undefined;
  private readonly programs: Powered[] = [];
  private due: DueCut | undefined;
  private cutting: Promise<void> | undefined;
  private lastCommitment: Commitment | undefined;

  /**
   * `folder` was just made by the harness. `supervisor` is the path of the program that traces the writes (`supervisorProgram()`). With a `control`, the run
   * tests which lost write has caused a failure: its cuts keep the writes that `spared` selects, or without that are plain kills.
   */
  constructor(folder: string, supervisor: string, control?: ReplayControl) {
    this.control = control;
    this.disk = new Disk(folder, supervisor);
    this.disk.atSync = (point) => {
      /** Another thread may come to its sync while the first is being killed. */
      if (this.due !== undefined) return 'before';
      this.due = this.atSync(point);
      if (this.due === undefined) return undefined;
      for (const program of this.programs) void program.kill();
      return SYNC_FAULTS[this.due.fault].side;
    };
  }

  private get isIdle(): boolean {
    return !this.programs.some(({ isRunning }) => isRunning);
  }

  add(program: Powered): void {
    this.programs.push(program);
  }

  /** Makes all that the folder holds durable, as if it had been set up long ago. */
  syncAllFiles(): void {
    this.disk.syncAll();
  }

  /**
   * Notes that a program has just told another party something, so that a report can name what a cut came after. `text` is a clause, such as "bank
   * was called".
   */
  noteOutgoingMessage(text: string): void {
    this.lastCommitment = { text, at: this.disk.now };
  }

  /** Is called after a program was killed, and cuts the power if none is left. Nothing may be started again before this has resolved. */
  afterKill(): Promise<void> {
    if (!this.isIdle && this.cutting === undefined) {
      this.due = undefined;
      return Promise.resolve();
    }
    this.cutting ??= this.cut().finally(() => {
      this.cutting = undefined;
      this.due = undefined;
    });
    return this.cutting;
  }

  /** Ends what still runs, loses nothing, and says what was tested, as `PowerCoverage.recall` takes it. */
  async end(): Promise<ReturnType<PowerCoverage['takeUnsavedTotals']>> {
    await this.cutting;
    await this.disk.close();
    const coverage = new PowerCoverage();
    coverage.noteDisk(this.disk.use);
    coverage.noteCuts(this.cuts);
    return coverage.takeUnsavedTotals();
  }

  private async cut(): Promise<void> {
    const { disk, due, control, lastCommitment } = this;
    await disk.kill();
    const isPlainKill = control !== undefined && control.spared === undefined;
    if (isPlainKill || !disk.isOn || !this.isIdle) return;
    const isTorn = due?.fault === 'power-cut-amid-sync';
    const losses = await disk.cut({ ...(isTorn && { seed: due.seed }), ...control });
    this.cuts.push({ losses, isTorn, isAtSync: due !== undefined, lastCommitment });
    this.lastCommitment = undefined;
  }
}
