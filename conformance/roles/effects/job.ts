/** One of the jobs of a search: a site, and the deployment that its last run has left there. */
import { misspeltName } from '../../../model/nearest-name.ts';
import type { Followers } from './clock/followers.ts';
import type { Database } from './database/database.ts';
import { Redis } from './database/redis.ts';
import { reportIdleNames } from './file/idle-names.ts';
import type { Site } from './sandbox/site.ts';
import { Deployment } from './subjects/deployment.ts';
import { SUBJECTS } from './subjects/index.ts';
import type { Run } from './subjects/run.ts';
import { Stage } from './subjects/stage.ts';
import type { StageOptions } from './subjects/stage-options.ts';
import type { Subject } from './subjects/subject.ts';
import { summaryOf } from './subjects/summary.ts';
import { reportBlindSpots } from './verdict/blind-spots.ts';

/** What one run is to play. */
export type Part = Pick<
  StageOptions,
  'schedule' | 'root' | 'action' | 'beside' | 'isHurried' | 'grain' | 'traced' | 'pollingTransactions'
>;

export interface JobOptions extends Pick<StageOptions, 'spec' | 'here' | 'watcher'> {
  readonly site: Site;
  /** A deployment outlives its run. */
  readonly isKeeping: boolean;
  readonly signal: AbortSignal | undefined;
  /** In place of the play of the file's subject. */
  readonly open?: Subject['open'] | undefined;
  newDatabase(): Database | undefined;
  /** Those of the job's clock, unless it runs without one. */
  followers(): Followers | undefined;
}

export class Job {
  /** Its last run has carried an action out, in a process that has run without a break. */
  hasSucceeded = false;
  private readonly options: JobOptions;
  private deployment: Deployment | undefined;

  constructor(options: JobOptions) {
    this.options = options;
  }

  get isServing(): boolean {
    return this.deployment?.isServing === true;
  }

  /** In a new process, with a new folder and database. Undefined if the search was ended first. */
  async playFresh(part: Part): Promise<Run | undefined> {
    const { site, spec, newDatabase } = this.options;
    await this.clear();
    const followers = this.options.followers();
    followers?.clock.reset();
    this.deployment = new Deployment(
      site,
      newDatabase(),
      spec.redis && new Redis(followers?.clock.environment),
      followers,
    );
    return this.play(this.deployment, part);
  }

  /** In the process of the last run. Undefined if that cannot be had, or if work of an earlier run has got into this one. */
  async playAgain(part: Part): Promise<Run | undefined> {
    const { deployment } = this;
    if (
      deployment?.isServing !== true ||
      deployment.followers !== this.options.followers() ||
      !(await deployment.restore())
    )
      return undefined;
    const run = await this.play(deployment, part);
    return deployment.isMixed ? undefined : run;
  }

  async clear(): Promise<void> {
    const { deployment } = this;
    this.deployment = undefined;
    await deployment?.end();
  }

  private async play(deployment: Deployment, part: Part): Promise<Run | undefined> {
    const { spec, here, watcher, signal, isKeeping, open = SUBJECTS[spec.kind].open } = this.options;
    const isEnded = () => signal?.aborted === true;
    if (isEnded()) return undefined;
    const stage = new Stage({ ...part, spec, here, watcher, deployment });
    const halt = () => stage.halt();
    let isKept = false;
    signal?.addEventListener('abort', halt);
    try {
      if (stage.isFaultless) lookUpFile(stage);
      const judged = await stage.play(open(stage));
      this.hasSucceeded = judged.isDone === true && stage.life === 1;
      isKept = isKeeping && !stage.signal.aborted && stage.problem === undefined;
      return isEnded() ? undefined : summaryOf(stage, judged);
    } finally {
      signal?.removeEventListener('abort', halt);
      stage.end();
      if (!isKept) await this.clear();
    }
  }
}

/** The names that need no call to be missed. Each effect at a service is missed until a call is for it. */
function lookUpFile({ spec, lookups }: Stage): void {
  reportIdleNames(spec, lookups);
  reportBlindSpots(spec, lookups);
  for (const { name } of spec.effects.filter(({ at }) => at !== undefined))
    lookups.miss(['effects', name], `no call was for ${name}`, false);
  for (const [index, name] of (spec.passEnv ?? []).entries()) {
    if (process.env[name] !== undefined) continue;
    const meant = misspeltName(name, Object.keys(process.env));
    const nearest = meant === undefined ? '' : `; the nearest is "${meant}"`;
    lookups.miss(['passEnv', index], `${name} is not set, so the program did not get it${nearest}`, false);
  }
}
