/**
 * The power of one trial. The trial calls `supervise` for each data folder, `afterKill` or `afterCleanStop` whenever its target has
 * ended, and `end` at last. `afterKill` makes a cut, unless the disk is not on, the injector lets the power stay on, or the trial is a
 * replay without loss. There are three ways to make the kill come at a sync, whose thread is held (left stopped) until then:
 *
 * - By default, each sync is a fault point. If the injector chooses a fault there, `interruption` kills the target.
 * - `holdAtSync` replaces that default: the caller names the sync, and kills the target.
 * - `cutAfterResponse` goes before both: it holds each sync that follows a response, and the caller kills the target.
 *
 * `afterKill` returns to the default.
 */
import { Disk, type SyncPoint } from '../../io/power/disk.ts';
import type { Loss } from '../../io/power/losses.ts';
import { SYNC_FAULTS, type SyncFault } from '../search/faults.ts';
import type { Injector } from '../search/injector.ts';
import type { PowerCoverage } from './coverage.ts';
import { faultPointOfSync, KILL_FAULTS } from './faults.ts';

/** What all trials of a run share. */
export interface PowerLossSetup {
  /** The path of the supervisor. */
  readonly program: string;
  readonly coverage: PowerCoverage;
  /** The files whose loss was shown to cause a failure. */
  readonly culprits: Set<string>;
  /** The run has no `--power-loss`, and these are the cuts of its one case with `hasDefaultPowerCut`. */
  readonly isDefault?: true;
}

/** A failed case is run again with less loss, to find its cause. */
export interface ReplayControl {
  /** The only path that loses nothing. Absent: no path loses anything. */
  readonly spared?: string;
}

/** Something that the target has told another party, and that it cannot take back. */
export interface Commitment {
  /** Words for the report, such as "PREPARED was answered". */
  readonly text: string;
  /** When it was made, by `Disk.now`, which counts the supervised calls. */
  readonly at: number;
}

export interface PowerCut {
  readonly losses: readonly Loss[];
  readonly isTorn: boolean;
  /** True if the cut came while a sync was under way. */
  readonly isAtSync: boolean;
  readonly lastCommitment: Commitment | undefined;
}

/** Kills the target in the middle of whatever it does. */
type Interrupt = () => void;

/** What is decided about a cut before the processes are ended. */
interface CutPlan {
  /** Only the processes die, and the folder stays as it is. */
  readonly staysOn: boolean;
  readonly isTorn: boolean;
  readonly isAtSync: boolean;
  /** Chooses what a torn cut leaves. */
  readonly seed: string;
}

const namesOf = <Name extends string>(faults: Readonly<Record<Name, unknown>>) => Object.keys(faults) as Name[];

export class PowerSupply {
  readonly cuts: PowerCut[] = [];
  /** The trial sets this. It is asked at each sync, and returns undefined while the target must not be killed. */
  interruption: () => Interrupt | undefined = () => undefined;
  private readonly powerLoss: PowerLossSetup;
  private readonly injector: Injector<string> | undefined;
  private readonly control: ReplayControl | undefined;
  private readonly disks = new Set<Disk>();
  /** Set while a thread is held at a sync for this fault. The next `afterKill` takes it. */
  private pendingFault: { readonly fault: SyncFault; readonly seed: string } | undefined;
  /** The target's latest commitment since the last cut. */
  private lastCommitment: Commitment | undefined;

  /** Without an injector no sync is a fault point, and a kill loses all that was not synced. Only a replay has a `control`. */
  constructor(powerLoss: PowerLossSetup, injector?: Injector<string>, control?: ReplayControl) {
    this.powerLoss = powerLoss;
    this.injector = injector;
    this.control = control;
  }

  get hasLost(): boolean {
    return this.cuts.some(({ losses }) => losses.length > 0);
  }

  /** Why a cut could not roll the folder back. Undefined if every cut could. */
  get whyNotRolledBack(): string | undefined {
    return [...this.disks].find(({ use }) => use.doubt !== undefined)?.use.doubt;
  }

  /** True if the target has asked for io_uring or Linux AIO, which the supervisor refuses. */
  get wasRefusedAsyncIo(): boolean {
    return [...this.disks].some(({ use }) => use.wasRefusedQueues);
  }

  /** Takes a folder that the harness has just made, and returns it. */
  supervise(folder: string): string {
    const disk = new Disk(folder, this.powerLoss.program);
    disk.atSync = (point) => this.injectAt(point);
    this.disks.add(disk);
    return folder;
  }

  /** What the folder holds now was set up long before the trial, and is durable. It may be that of a server. */
  markDurable(folder: string): void {
    this.adoptDisk(folder)?.syncAll();
  }

  /** Kills the target, and takes all that the folder holds for durable, also what the harness itself has written there. See `Disk.startOver`. */
  async killAndMarkDurable(folder: string): Promise<{ readonly hasStaleHandles: boolean }> {
    return (await this.adoptDisk(folder)?.turnOffKeepingData()) ?? { hasStaleHandles: false };
  }

  /** Notes that the target has just told another party something that it cannot take back. `text` words that for the report. */
  noteCommitment(folder: string, text: string): void {
    this.lastCommitment = { text, at: Disk.at(folder)?.now ?? 0 };
  }

  /** Holds the thread at the `nth` sync from now on, and then resolves. It never resolves if there is no such sync. */
  holdAtSync(folder: string, nth: number, fault: SyncFault, seed: string): Promise<void> {
    const disk = this.adoptDisk(folder);
    let count = 0;
    return new Promise((resolve) => {
      if (disk === undefined) return;
      disk.atSync = ({ isWrite }) => {
        if (++count !== nth) return undefined;
        this.pendingFault = { fault, seed };
        resolve();
        return isWrite ? 'before' : fault.side;
      };
    });
  }

  /** The target will be killed once it has responded. A sync that follows its response is held, so that the cut comes first. */
  cutAfterResponse(folder: string, hasResponded: () => boolean): void {
    const disk = this.adoptDisk(folder);
    if (disk !== undefined) disk.isCutDue = hasResponded;
  }

  /** The target was killed. This ends what is left of it, and rolls its folder back. */
  async afterKill(folder: string): Promise<void> {
    const disk = this.adoptDisk(folder);
    if (disk === undefined || !disk.isOn) return;
    const { lastCommitment, control } = this;
    /** The plan comes before any await, so that the injector is asked in the same order in every replay. */
    const { staysOn, isTorn, isAtSync, seed } = this.planCut();
    /** `kill` ends the supervisors' sockets at once. It must precede the reset, which would let a waiting sync go on. */
    const killed = disk.kill();
    disk.isCutDue = undefined;
    disk.atSync = (point) => this.injectAt(point);
    await killed;
    const isReplayWithoutLoss = control !== undefined && control.spared === undefined;
    if (staysOn || isReplayWithoutLoss) return;
    const losses = await disk.cut({ ...(isTorn && { seed }), ...control });
    this.cuts.push({ losses, isTorn, isAtSync, lastCommitment });
    this.lastCommitment = undefined;
  }

  /** The target has stopped by itself, so nothing is lost. */
  async afterCleanStop(folder: string): Promise<void> {
    await this.adoptDisk(folder)?.kill();
    this.markDurable(folder);
  }

  /** Closes the disks, except `kept`, the folder of a server that outlives the trial. A replay adds nothing to the coverage. */
  async end(kept?: string): Promise<void> {
    const isReplay = this.control !== undefined;
    for (const disk of this.disks) {
      disk.atSync = undefined;
      if (disk.folder !== kept) await disk.close();
      /** Without a commitment since the last cut, the target may still have been starting, and about to sync the folder. */
      const impliedName = this.lastCommitment === undefined ? undefined : disk.use.impliedName;
      if (!isReplay) this.powerLoss.coverage.noteDisk({ ...disk.use, impliedName });
    }
    if (!isReplay) this.powerLoss.coverage.noteCuts(this.cuts);
  }

  /** Uses up `pendingFault`. A kill without one is a fault point of its own, at which the injector may choose to lose less. */
  private planCut(): CutPlan {
    const { pendingFault } = this;
    const isAtSync = pendingFault !== undefined;
    const killFault = isAtSync ? undefined : this.injector?.at('the kill', namesOf(KILL_FAULTS));
    const isTorn = killFault === 'power-cut-tears' || pendingFault?.fault.isTorn === true;
    /** This is read after the injector's choice, which may have become the last fault. */
    const seed = pendingFault?.seed ?? this.seed;
    this.pendingFault = undefined;
    return { staysOn: killFault === 'power-stays-on', isTorn, isAtSync, seed };
  }

  /** Finds the disk of a folder, which another supply may have made, and includes it in this trial's `end`. */
  private adoptDisk(folder: string): Disk | undefined {
    const disk = Disk.at(folder);
    if (disk !== undefined) this.disks.add(disk);
    return disk;
  }

  /**
   * The seed of a torn cut is the name of the fault point at which the last fault was injected. So it stays the same when a schedule
   * is replayed, or is shrunk to fewer faults.
   */
  private get seed(): string {
    const lastInjection = this.injector?.injected.at(-1);
    return lastInjection?.at ?? '';
  }

  /** Offers a sync to the injector. If that chooses a fault, this kills the target, and returns where the thread is to be held. */
  private injectAt(point: SyncPoint): SyncFault['side'] | undefined {
    const interrupt = this.injector && this.pendingFault === undefined ? this.interruption() : undefined;
    if (interrupt === undefined) return undefined;
    const name = this.injector?.at(...faultPointOfSync(point));
    if (name === undefined) return undefined;
    this.pendingFault = { fault: SYNC_FAULTS[name], seed: this.seed };
    interrupt();
    return this.pendingFault.fault.side;
  }
}
