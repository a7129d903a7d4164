/** Plays schedules against the program of an effects file, each by a job that is free. */
import { mkdtempSync, realpathSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { killStrays } from '../../../../io/launch/process.ts';
import type { FaultSchedule } from '../../../search/faults.ts';
import { Followers } from '../clock/followers.ts';
import { SharedClock } from '../clock/shared-clock.ts';
import { Database } from '../database/database.ts';
import { DatabaseServer } from '../database/server.ts';
import type { Watcher } from '../drivers/run-options.ts';
import type { Spec } from '../file/spec.ts';
import { parsePoint } from '../history/points.ts';
import { removeFolder, startJanitor } from '../sandbox/janitor.ts';
import { Site } from '../sandbox/site.ts';
import { Job, type JobOptions, type Part } from './job.ts';
import { Jumps } from './jumps.ts';
import { withMissingSync } from './missing-sync.ts';
import { playOutlastingRetries } from './outages.ts';
import { isReused, Reuse } from './reuse.ts';
import { playRoot } from './root.ts';
import type { Run } from './run.ts';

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
  readonly supervisor?: JobOptions['supervisor'];
}

function outsiderOf({ database, server, services, allow = [] }: Spec): string | undefined {
  const sandbox = services.find(({ upstream, run }) => upstream !== undefined && run === undefined);
  const outsider =
    (database?.server && 'your own database server') ??
    (server?.url && 'a server that is running already') ??
    (sandbox && `the upstream of ${sandbox.name}`) ??
    (allow.length > 0 ? `the server at ${allow[0]} ("allow")` : undefined);
  return outsider && `${outsider} does not follow the clock: only what the harness starts does`;
}

export class EffectsPlayer {
  private readonly options: PlayerOptions;
  private readonly folder = realpathSync(mkdtempSync(join(tmpdir(), 'finality-')));
  private readonly dismissJanitor = startJanitor(this.folder);
  private readonly sites: Site[] = [];
  private readonly free: Job[] = [];
  /** The jobs that were set up during the run without faults, and have not played yet. */
  private spare: Promise<Job>[] | undefined;
  /** Under a clock each job has a server of its own. */
  private readonly databases: DatabaseServer[] = [];
  private readonly clocks: Followers[] = [];
  private readonly culprits = new Set<string>();
  private readonly jumps = new Jumps();
  /** Why the clock of the file cannot be had, as far as that is known without playing. */
  private unclocked: string | undefined;
  private readonly reuse: Reuse | undefined;

  constructor(options: PlayerOptions) {
    const { spec, mayReuse = false } = options;
    this.options = options;
    this.unclocked = spec.clock && outsiderOf(spec);
    this.reuse = mayReuse && isReused(spec) ? new Reuse(spec) : undefined;
    /** For a process that ends before its search does. */
    process.once('exit', this.removeAll);
  }

  /** Undefined if the search was ended first. Once a process is seen to ignore the clock, all is played without one. */
  readonly play = async (
    schedule: FaultSchedule,
    root: Run | undefined,
    isRepeat = false,
    traced?: string,
  ): Promise<Run | undefined> => {
    const { spec, jobs = 1 } = this.options;
    const play = (part: Part) =>
      this.jumps.play(part.schedule, (timed, grain) =>
        this.playPart({ ...part, schedule: timed, grain, traced }, isRepeat || grain !== 'coarse'),
      );
    const action = spec.actions.find(({ name }) => name === parsePoint(schedule[0]?.at ?? '').scope) ?? spec.actions[0];
    this.unclocked ??= root?.unclocked;
    const unclocked = this.whyUnclocked();
    const run = await (root === undefined && schedule.length === 0
      ? playRoot(spec, jobs, play)
      : playOutlastingRetries({ schedule, root, action }, spec, play));
    if (unclocked !== undefined) return run && { ...run, unclocked };
    return this.whyUnclocked() === undefined ? run : this.play(schedule, root, isRepeat, traced);
  };

  async takeServerChanges(): Promise<readonly string[]> {
    return (await this.databases[0]?.takeChanges()) ?? [];
  }

  async close(): Promise<void> {
    await Promise.allSettled(this.spare ?? []);
    await Promise.all(this.free.map((job) => job.clear()));
    await Promise.all(this.databases.map((server) => server.close()));
    for (const followers of this.clocks) followers.close();
    await Promise.all(this.sites.map((site) => site.close()));
    process.removeListener('exit', this.removeAll);
    this.removeAll();
  }

  private whyUnclocked(): string | undefined {
    return this.unclocked ?? this.clocks.find(({ whyNot }) => whyNot !== undefined)?.whyNot;
  }

  private async playPart(part: Part, isRepeat: boolean): Promise<Run | undefined> {
    if (this.options.signal?.aborted === true) return undefined;
    const job = this.free.pop() ?? (await (this.spare?.shift() ?? this.job()));
    this.spare ??= this.startSpareJobs();
    try {
      const lackedRights = this.databases[0]?.lacksRights;
      const run = await ((part.root && this.reuse?.play(job, part, part.root, isRepeat)) ?? job.playFresh(part));
      const last = lackedRights === this.databases[0]?.lacksRights ? run : await job.playFresh(part);
      return last && (await withMissingSync(last, job, part, this.culprits));
    } finally {
      this.free.push(job);
    }
  }

  /** The run without faults mostly waits, so the sites and database servers of a search's other jobs are started meanwhile. */
  private startSpareJobs(): Promise<Job>[] {
    const { jobs = 1, mayReuse: isSearch = false } = this.options;
    const spare = Array.from({ length: isSearch ? jobs - this.sites.length : 0 }, () => this.job(true));
    /** An error is reported by the schedule that gets the job. */
    void Promise.allSettled(spare);
    return spare;
  }

  private async job(startsDatabase = false): Promise<Job> {
    const { spec, here, watcher, signal, open, supervisor, isContained, isPruned = true } = this.options;
    const site = new Site(spec, this.folder);
    this.sites.push(site);
    await site.open(isContained);
    const isKeeping = this.reuse !== undefined;
    const own =
      spec.clock === undefined || this.whyUnclocked() ? undefined : new Followers(new SharedClock(this.folder));
    if (own !== undefined) this.clocks.push(own);
    const followers = () => {
      if (this.whyUnclocked() === undefined) return own;
      own?.clock.reset();
      return undefined;
    };
    if (spec.database !== undefined && (own !== undefined || this.databases.length === 0))
      this.databases.push(new DatabaseServer(spec.database, this.folder, followers()?.clock.environment));
    const server = this.databases.at(-1);
    if (startsDatabase) await server?.account().catch(() => {});
    const newDatabase = () => server && new Database(server, { isPruned, isKeeping });
    return new Job({ spec, here, watcher, signal, open, supervisor, site, isKeeping, newDatabase, followers });
  }

  private readonly removeAll = (): void => {
    killStrays(this.folder);
    removeFolder(this.folder);
    this.dismissJanitor();
  };
}
