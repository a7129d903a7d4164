/** One of the jobs of a search: a site, and the deployment that its last run has left there. */
import { misspeltName } from '../../../../model/nearest-name.ts';
import { Machine } from '../../../power/machine.ts';
import type { Control, Cut } from '../../../power/supply.ts';
import { reportBlindSpots } from '../check/blind-spots.ts';
import type { Followers } from '../clock/followers.ts';
import type { Database } from '../database/database.ts';
import { Redis } from '../database/redis.ts';
import { Deployment } from '../drivers/deployment.ts';
import type { Driver } from '../drivers/driver.ts';
import { driverFor } from '../drivers/index.ts';
import { RunContext } from '../drivers/run-context.ts';
import type { RunOptions } from '../drivers/run-options.ts';
import { reportBatches } from '../provider/batches.ts';
import { reportIdleNames } from '../reader/idle-names.ts';
import type { Site } from '../sandbox/site.ts';
import type { Run } from './run.ts';
import { summaryOf } from './summary.ts';

/** What one run is to play. */
export type Part = {
  readonly root: Run | undefined;
  /** With `--power-loss`: a failure is played again with less loss. */
  readonly control?: Control;
} & Pick<
  RunOptions,
  | 'schedule'
  | 'action'
  | 'beside'
  | 'isHurried'
  | 'grain'
  | 'traced'
  | 'pollingTransactions'
  | 'earlyActions'
  | 'isOutageLong'
>;

export interface JobOptions extends Pick<RunOptions, 'spec' | 'here' | 'watcher'> {
  readonly site: Site;
  /** A deployment outlives its run. */
  readonly isKeeping: boolean;
  readonly signal: AbortSignal | undefined;
  /** In place of the driver that the file's form asks for. */
  readonly open?: ((context: RunContext) => Driver) | undefined;
  /** With `--power-loss`, if it can run: the path of the supervisor. */
  readonly supervisor: string | undefined;
  newDatabase(): Database | undefined;
  /** Those of the job's clock, unless it runs without one. */
  followers(): Followers | undefined;
}

export class Job {
  /** Its last run has carried an action out, in a process that has run without a break. */
  hasSucceeded = false;
  /** The power cuts of its last run. */
  cuts: readonly Cut[] = [];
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
    const { site, spec, newDatabase, supervisor } = this.options;
    await this.clear();
    const followers = this.options.followers();
    followers?.clock.reset();
    this.deployment = new Deployment(
      site,
      newDatabase(),
      spec.redis && new Redis(followers?.clock.environment),
      followers,
    );
    if (supervisor !== undefined) this.deployment.machine = new Machine(this.deployment.dir, supervisor, part.control);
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
    const { spec, here, watcher, signal, isKeeping, open = driverFor } = this.options;
    const isEnded = () => signal?.aborted === true;
    if (isEnded()) return undefined;
    const context = new RunContext({ ...part, spec, here, watcher, deployment });
    const halt = () => context.halt();
    let isKept = false;
    signal?.addEventListener('abort', halt);
    try {
      if (context.isFaultless) lookUpFile(context);
      const recording = await context.run(open(context));
      if (context.isFaultless) reportBatches(spec, context.provider.things, context.lookups);
      const hasVerdict = context.watchdog.problem === undefined;
      const history = context.history(recording, hasVerdict && (await context.database?.hasPrepared()) === true);
      this.hasSucceeded = recording.isDone === true && context.incarnation === 1;
      isKept = isKeeping && !context.signal.aborted && hasVerdict;
      const run = isEnded() ? undefined : summaryOf(context, recording, history);
      if (run === undefined || deployment.machine === undefined) return run;
      /** Or else the worker would be started again. */
      context.watchdog.halt();
      this.cuts = deployment.machine.cuts;
      return { ...run, power: await deployment.machine.end() };
    } finally {
      signal?.removeEventListener('abort', halt);
      context.end();
      if (!isKept) await this.clear();
    }
  }
}

/** The names that need no call to be missed. Each effect at a service is missed until a call is for it. */
function lookUpFile({ spec, lookups }: RunContext): void {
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
