/** The power of one trial: its data folders are supervised, and each kill of the target is a cut. */
import { Disk, type SyncPoint } from '../../io/power/disk.ts';
import type { Loss } from '../../io/power/losses.ts';
import { SYNC_FAULTS, type SyncFault } from '../search/faults.ts';
import type { Injector } from '../search/injector.ts';
import type { PowerCoverage } from './coverage.ts';
import { KILL_FAULTS, offerAt } from './faults.ts';

/** What all trials of a run share. */
export interface PowerLoss {
  /** The path of the supervisor. */
  readonly program: string;
  readonly coverage: PowerCoverage;
  /** The files whose loss was shown to cause a failure. */
  readonly culprits: Set<string>;
}

/** A failed case is played again with less loss, to find its cause. */
export interface Control {
  /** The only path that loses nothing. Absent: every cut is a plain kill. */
  readonly spared?: string;
}

/** Something that the target has told another party, and that it cannot take back. */
export interface Commitment {
  /** A clause: "PREPARED was answered". */
  readonly text: string;
  /** By the count of `Disk.now`. */
  readonly at: number;
}

export interface Cut {
  readonly losses: readonly Loss[];
  readonly isTorn: boolean;
  /** It came while a sync was under way. */
  readonly isAtSync: boolean;
  readonly lastCommitment: Commitment | undefined;
}

const namesOf = <Name extends string>(faults: Readonly<Record<Name, unknown>>) => Object.keys(faults) as Name[];

export class PowerSupply {
  readonly cuts: Cut[] = [];
  /** How the trial kills its target in the middle of whatever it does; undefined while it cannot. */
  interruption: () => (() => void) | undefined = () => undefined;
  private readonly run: PowerLoss;
  private readonly injector: Injector<string> | undefined;
  private readonly control: Control | undefined;
  private readonly disks = new Set<Disk>();
  /** Chosen at a sync, for the kill that follows. */
  private due: { readonly fault: SyncFault; readonly seed: string } | undefined;
  private lastCommitment: Commitment | undefined;

  /** Without an injector no sync is a fault point, and a kill loses all that was not synced. */
  constructor(run: PowerLoss, injector?: Injector<string>, control?: Control) {
    this.run = run;
    this.injector = injector;
    this.control = control;
  }

  get hasLost(): boolean {
    return this.cuts.some(({ losses }) => losses.length > 0);
  }

  /** Why a cut has rolled back nothing, if so. */
  get doubt(): string | undefined {
    return [...this.disks].find(({ use }) => use.doubt !== undefined)?.use.doubt;
  }

  get wasRefusedQueues(): boolean {
    return [...this.disks].some(({ use }) => use.wasRefusedQueues);
  }

  /** Takes a folder that the harness has just made, and returns it. */
  supervise(folder: string): string {
    const disk = new Disk(folder, this.run.program);
    disk.atSync = (point) => this.faultAt(point);
    this.disks.add(disk);
    return folder;
  }

  /** What the folder holds now was set up long before the trial, and is durable. It may be that of a server. */
  settle(folder: string): void {
    this.diskAt(folder)?.syncAll();
  }

  committed(folder: string, text: string): void {
    this.lastCommitment = { text, at: Disk.at(folder)?.now ?? 0 };
  }

  /** Holds the thread at the `nth` sync from now on, and then resolves. The caller kills the target. */
  holdAtSync(folder: string, nth: number, fault: SyncFault, seed: string): Promise<void> {
    const disk = this.diskAt(folder);
    let count = 0;
    return new Promise((resolve) => {
      if (disk === undefined) return;
      disk.atSync = ({ isWrite }) => {
        if (++count !== nth) return undefined;
        this.due = { fault, seed };
        resolve();
        return isWrite ? 'before' : fault.side;
      };
    });
  }

  /** The target will be killed once it has responded. A sync that follows its response is held, so that the cut comes first. */
  cutAfterResponse(folder: string, hasResponded: () => boolean): void {
    const disk = this.diskAt(folder);
    if (disk !== undefined) disk.isCutDue = hasResponded;
  }

  /** The target was killed. This ends what is left of it, and rolls its folder back. */
  async afterKill(folder: string): Promise<void> {
    const disk = this.diskAt(folder);
    if (disk === undefined || !disk.isOn) return;
    const { due, lastCommitment, control } = this;
    const chosen = due === undefined ? this.injector?.at('the kill', namesOf(KILL_FAULTS)) : undefined;
    const isTorn = chosen === 'power-cut-tears' || due?.fault.isTorn === true;
    const seed = due?.seed ?? this.seed;
    this.due = undefined;
    /** A sync that is still waiting for its answer must not get one. */
    const killed = disk.kill();
    disk.isCutDue = undefined;
    disk.atSync = (point) => this.faultAt(point);
    await killed;
    if (chosen === 'power-stays-on' || (control !== undefined && control.spared === undefined)) return;
    const losses = await disk.cut({ ...(isTorn && { seed }), ...control });
    this.cuts.push({ losses, isTorn, isAtSync: due !== undefined, lastCommitment });
    this.lastCommitment = undefined;
  }

  /** The target has stopped by itself, so nothing is lost. */
  async afterCleanStop(folder: string): Promise<void> {
    await this.diskAt(folder)?.kill();
    this.settle(folder);
  }

  /** `kept`: the folder of a server that outlives the trial. */
  async end(kept?: string): Promise<void> {
    for (const disk of this.disks) {
      disk.atSync = undefined;
      if (disk.folder !== kept) await disk.close();
      /** A target that has not answered yet may have been ended in the middle of its start, between two syncs. */
      const impliedName = this.lastCommitment === undefined ? undefined : disk.use.impliedName;
      if (this.control === undefined) this.run.coverage.noteDisk({ ...disk.use, impliedName });
    }
    if (this.control === undefined) this.run.coverage.noteCuts(this.cuts);
  }

  private diskAt(folder: string): Disk | undefined {
    const disk = Disk.at(folder);
    if (disk !== undefined) this.disks.add(disk);
    return disk;
  }

  /** It depends only on the last fault, so it stays the same when a schedule is replayed or shrunk. */
  private get seed(): string {
    return this.injector?.injected.at(-1)?.at ?? '';
  }

  private faultAt(point: SyncPoint): SyncFault['side'] | undefined {
    const interrupt = this.injector && this.due === undefined ? this.interruption() : undefined;
    if (interrupt === undefined) return undefined;
    const name = this.injector?.at(...offerAt(point));
    if (name === undefined) return undefined;
    this.due = { fault: SYNC_FAULTS[name], seed: this.seed };
    interrupt();
    return this.due.fault.side;
  }
}
