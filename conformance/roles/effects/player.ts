/** Plays schedules against the program of an effects file, each by a job that is free. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { killStrays } from '../../../io/launch/process.ts';
import type { FaultSchedule } from '../../search/faults.ts';
import { Database } from './database/database.ts';
import { DatabaseServer } from './database/server.ts';
import type { Spec } from './file/spec.ts';
import { Job, type JobOptions, type Part } from './job.ts';
import { isReused, Reuse } from './reuse.ts';
import { playRoot } from './root.ts';
import { removeFolder, startJanitor } from './sandbox/janitor.ts';
import { Site } from './sandbox/site.ts';
import type { Run } from './subjects/run.ts';
import type { Watcher } from './subjects/stage.ts';

export interface PlayerOptions extends Pick<JobOptions, 'open'> {
  readonly spec: Spec;
  /** The folder of the file. */
  readonly here: string;
  readonly isContained: boolean;
  /** Statements get only the faults that can make a difference. */
  readonly isPruned?: boolean;
  /** One process may serve many schedules, if the file allows it. */
  readonly mayReuse?: boolean;
  /** So many actions play their run without faults at once. */
  readonly jobs?: number;
  readonly signal?: AbortSignal | undefined;
  readonly watcher?: Watcher;
}

export class EffectsPlayer {
  private readonly options: PlayerOptions;
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  private readonly dismissJanitor = startJanitor(this.folder);
  private readonly sites: Site[] = [];
  private readonly free: Job[] = [];
  private readonly databases: DatabaseServer | undefined;
  private readonly reuse: Reuse | undefined;

  constructor(options: PlayerOptions) {
    const { spec, mayReuse = false } = options;
    this.options = options;
    this.databases = spec.database && new DatabaseServer(spec.database, this.folder);
    this.reuse = mayReuse && isReused(spec) ? new Reuse(spec) : undefined;
    /** For a process that ends before its search does. */
    process.once('exit', this.removeAll);
  }

  /** Undefined if the search was ended first. */
  readonly play = async (
    schedule: FaultSchedule,
    root: Run | undefined,
    isRepeat = false,
  ): Promise<Run | undefined> => {
    const { spec, jobs = 1 } = this.options;
    if (root === undefined && schedule.length === 0)
      return playRoot(spec, jobs, (part) => this.playPart(part, isRepeat));
    const action = spec.actions.find(({ name }) => schedule[0]?.at.startsWith(`${name}/`)) ?? spec.actions[0];
    return this.playPart({ schedule, root, action }, isRepeat);
  };

  async close(): Promise<void> {
    await Promise.all(this.free.map((job) => job.clear()));
    await this.databases?.close();
    await Promise.all(this.sites.map((site) => site.close()));
    process.removeListener('exit', this.removeAll);
    this.removeAll();
  }

  private async playPart(part: Part, isRepeat: boolean): Promise<Run | undefined> {
    if (this.options.signal?.aborted === true) return undefined;
    const job = this.free.pop() ?? (await this.job());
    try {
      const lackedRights = this.databases?.lacksRights;
      const run = await ((part.root && this.reuse?.play(job, part, part.root, isRepeat)) ?? job.playFresh(part));
      return lackedRights === this.databases?.lacksRights ? run : await job.playFresh(part);
    } finally {
      this.free.push(job);
    }
  }

  private async job(): Promise<Job> {
    const { spec, here, watcher, signal, open, isContained, isPruned = true } = this.options;
    const site = new Site(spec, this.folder);
    this.sites.push(site);
    await site.open(isContained);
    const isKeeping = this.reuse !== undefined;
    const newDatabase = () => this.databases && new Database(this.databases, { isPruned, isKeeping });
    return new Job({ spec, here, watcher, signal, open, site, isKeeping, newDatabase });
  }

  private readonly removeAll = (): void => {
    killStrays(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  };
}
