/**
 * A job is one of the slots in which `runner.ts` runs schedules side by side (`--jobs`). It runs one schedule at a time. It owns a *site*, the ports at which
 * the harness listens, and a *deployment*: the program's folder, database and processes. The deployment is either made anew for a run (`runFresh`), or kept
 * from the last one (`runReused`). The *supervisor* is a helper program that watches the system calls of the tested one, for `--power-loss` and for SQLite. The
 * *fence* keeps a program whose clock has jumped from changing the user's files.
 */

import type { Followers } from '../../../conformance/harness/clock/followers.ts';
import type { PowerCut, ReplayControl } from '../../../conformance/harness/power/supply.ts';
import { scheduleText } from '../../../conformance/harness/search/faults.ts';
import { intendedNameIfTypo } from '../../../model/nearest-name.ts';
import { reportBlindSpots } from '../check/blind-spots.ts';
import { whyFenceStopsClock } from '../clock/time-source.ts';
import { Deployment, type OpenableServer } from '../drivers/deployment.ts';
import type { Driver } from '../drivers/driver.ts';
import { driverFor } from '../drivers/index.ts';
import { RunContext } from '../drivers/run-context.ts';
import type { RunOptions } from '../drivers/run-options.ts';
import { SimulatedMachine } from '../drivers/shared-power.ts';
import { SqlitePoints } from '../drivers/sqlite-points.ts';
import { hasSqliteDatabase, SqliteWatch } from '../drivers/sqlite-watch.ts';
import type { Watchdog } from '../drivers/watchdog.ts';
import { faultedPortsOf } from '../file/queries.ts';
import { reportUnusedNames } from '../file/unused-names.ts';
import { type NotSeenLine, notSeenLine } from '../history/unseen.ts';
import { reportBatches } from '../provider/batches.ts';
import { listeningPortsOf } from '../sandbox/callers.ts';
import type { Site } from '../sandbox/site.ts';
import type { RunSummary } from './run.ts';
import type { Activity } from './stalls.ts';
import { lastErrorIn, summaryOf, traceOfPass } from './summary.ts';

/** What a job needs to know for one run: its schedule, and the options that differ from run to run. */
export type RunRequest = {
  /** The run without faults, once that is known. */
  readonly root: RunSummary | undefined;
  /** With `--power-loss`, this says which unsynced writes to keep when a failure is run again with less loss. */
  readonly control?: ReplayControl;
  /** True if this one run does without the virtual clock. It then needs a new process. */
  readonly isRealTime?: boolean;
  /** True if the run only checks that a reused program still works. The deployment is then kept whatever the result, so that the check can be repeated. */
  readonly isHealthCheck?: boolean;
} & Omit<RunOptions, 'spec' | 'deployment' | 'here' | 'root' | 'watcher'>;

export interface JobOptions extends Pick<RunOptions, 'spec' | 'here' | 'watcher'> {
  readonly site: Site;
  /** The deployment is kept after a run, so that the next one may reuse it. */
  readonly isKeeping: boolean;
  readonly signal: AbortSignal | undefined;
  /** Makes a driver to use in place of the one that the file's form asks for. */
  readonly open?: ((context: RunContext) => Driver) | undefined;
  /** With `--power-loss`, if it can run: the path of the supervisor. */
  readonly supervisor: string | undefined;
  /**
   * `SqliteSupport` changes these fields during the run without faults. They say under which supervisor new processes run, and whether a run must look for a
   * database at its end.
   */
  readonly sqlite: { readonly supervisor: string | undefined; readonly looksForDatabase: boolean } | undefined;
  readonly processor: Deployment['processor'];
  /** `followers` is undefined in real time. */
  newStores(followers: Followers | undefined): readonly OpenableServer[];
  /** Sets the clock back before a new deployment, if that can be done. */
  resetClock(): void;
  /** All later runs of the search are made in real time. */
  giveUpClock(why: string): void;
  /** Returns this job's virtual clock with the processes that follow it, or undefined if the job runs in real time. */
  followers(): Followers | undefined;
}

export class Job implements Activity {
  step = 'beginning a run';
  /** The power cuts of the job's last run. */
  cuts: readonly PowerCut[] = [];
  /** Makes the trace of the last run. A run that passes stores no trace, but `reuse.ts` needs one if the order after it fails. */
  traceOfLastRun: () => RunSummary['story'] = () => [];
  lastError: string | undefined;
  private readonly options: JobOptions;
  private deployment: Deployment | undefined;
  /** The watchdog of the job's latest run. */
  private watchdog: Watchdog | undefined;

  constructor(options: JobOptions) {
    this.options = options;
  }

  get canServeAnotherRun(): boolean {
    return this.deployment?.canServeAnotherRun === true;
  }

  wasActiveAfter(time: number): boolean {
    return this.watchdog?.wasActiveAfter(time) === true;
  }

  /** Runs the schedule in a new process, with a new folder and database. Undefined if the search was ended first. */
  async runFresh(runRequest: RunRequest): Promise<RunSummary | undefined> {
    const { site, spec, newStores, supervisor, sqlite, processor } = this.options;
    await this.clear();
    this.options.resetClock();
    const followers = runRequest.isRealTime === true ? undefined : this.options.followers();
    this.deployment = new Deployment(spec, site, newStores(followers), followers, processor);
    if (supervisor !== undefined)
      this.deployment.machine = new SimulatedMachine(this.deployment.dir, supervisor, runRequest.control);
    if (sqlite?.supervisor !== undefined)
      this.deployment.sqlite = new SqliteWatch(this.deployment.dir, sqlite.supervisor);
    return this.runOnDeployment(this.deployment, runRequest);
  }

  /**
   * Runs the schedule in the process of the last run. Undefined if that process cannot be used, or if work of an earlier run has
   * got into this one.
   */
  async runReused(runRequest: RunRequest, { restores = true } = {}): Promise<RunSummary | undefined> {
    const { deployment } = this;
    const isUsable = deployment?.canServeAnotherRun === true && deployment.followers === this.options.followers();
    const isWatchedAsWanted = (deployment?.sqlite === undefined) === (this.options.sqlite?.supervisor === undefined);
    if (!isUsable || !isWatchedAsWanted) return undefined;
    this.step = 'restoring the stores after a run';
    if (restores && !(await deployment.restore())) return undefined;
    const run = await this.runOnDeployment(deployment, runRequest);
    return deployment.isContaminated ? undefined : run;
  }

  /** Ends the deployment, if there is one. */
  async clear(): Promise<void> {
    const { deployment } = this;
    this.deployment = undefined;
    this.step = 'ending a process and removing its stores';
    await deployment?.end();
  }

  private async runOnDeployment(deployment: Deployment, runRequest: RunRequest): Promise<RunSummary | undefined> {
    const { spec, here, watcher, signal, isKeeping, open = driverFor } = this.options;
    const isSearchEnded = () => signal?.aborted === true;
    if (isSearchEnded()) return undefined;
    const context = new RunContext({ ...runRequest, spec, here, watcher, deployment });
    this.watchdog = context.watchdog;
    this.step = `running the schedule "${scheduleText(runRequest.schedule)}"`;
    const halt = () => context.halt();
    const transactions = new SqlitePoints(context);
    if (deployment.sqlite !== undefined) deployment.sqlite.atStep = transactions.atStep;
    let keepsDeployment = false;
    signal?.addEventListener('abort', halt);
    try {
      if (context.isFaultless) reportWarningsOfFile(context);
      const recording = await context.run(open(context));
      if (context.isFaultless) reportBatches(spec, context.provider.resources, context.lookups);

      const hasVerdict = context.watchdog.problem === undefined;
      const hasPreparedTransaction = hasVerdict && (await deployment.hasUndecidedTransaction());
      const history = context.history(recording, hasPreparedTransaction);
      keepsDeployment = isKeeping && (runRequest.isHealthCheck === true || (!context.signal.aborted && hasVerdict));
      this.traceOfLastRun = () => traceOfPass(context, history);
      if (runRequest.isHealthCheck === true) this.lastError = lastErrorIn(context);
      if (isSearchEnded()) return undefined;

      if (context.isFaultless) context.unseen.push(...transactions.keptLocks, ...unnamedPortLinesOf(context));
      const run = { ...summaryOf(context, recording, history), ...this.sqliteIn(deployment, transactions) };
      if (deployment.machine === undefined) return run;
      /** With `--power-loss` the machine is shut down now. The run is halted first, or it would restart its worker. */
      context.watchdog.halt();
      this.cuts = deployment.machine.cuts;
      return { ...run, power: await deployment.machine.end() };
    } finally {
      signal?.removeEventListener('abort', halt);
      context.end();
      const whyNoClock = deployment.fence && whyFenceStopsClock(deployment.fence);
      if (whyNoClock !== undefined) this.options.giveUpClock(whyNoClock);
      if (!keepsDeployment) await this.clear();
    }
  }

  private sqliteIn(
    { sqlite, dir }: Deployment,
    { wasRivalUnread, exceededTransactionLimit: wereTooMany }: SqlitePoints,
  ): Pick<RunSummary, 'sqlite'> {
    if (sqlite !== undefined) return { sqlite: { isWatched: true, wasRivalUnread, wereTooMany } };
    return this.options.sqlite?.looksForDatabase === true && hasSqliteDatabase(dir)
      ? { sqlite: { isWatched: false } }
      : {};
  }
}

/** Linux hands out ports from this number on to a program that lets it choose. Such ports differ from run to run. */
const FIRST_EPHEMERAL_PORT = 32_768;

/** Returns a line for "Not seen" for each port at which a service listens and which the file does not name. Calls to it bypass the harness. */
function unnamedPortLinesOf({ deployment }: RunContext): readonly NotSeenLine[] {
  const tested = deployment.instances.filter(({ service }) => service.hasFaults);
  return tested.flatMap(({ service, pids, host }) =>
    listeningPortsOf(pids)
      .filter((port) => port !== host.port && !service.ports?.includes(port))
      .map((number) => {
        const port = number < FIRST_EPHEMERAL_PORT ? `port ${number}` : 'a further port';
        return notSeenLine('unnamed-port', { service: service.name, port });
      }),
  );
}

/** Notes the warnings that follow from the file alone. `lookups` withdraws such a warning if a run finds the name that it is about. */
function reportWarningsOfFile({ spec, lookups, site }: RunContext): void {
  reportUnusedNames(spec, lookups);
  reportBlindSpots(spec, lookups);
  /** Every effect at a provider counts as never called, until a call is for it. */
  for (const { name } of spec.effects.filter(({ at }) => at !== undefined))
    lookups.noteMissed(['effects', name], `no call was for ${name}`, false);
  for (const port of faultedPortsOf(spec, site.isContained)) {
    const text = `the program sent nothing to port ${port} while it was tested, so it got no faults there`;
    lookups.noteMissed(['allow', spec.allow?.indexOf(port) ?? 0], text, false);
  }
  for (const [index, name] of (spec.passEnv ?? []).entries()) {
    if (process.env[name] !== undefined) continue;
    const meant = intendedNameIfTypo(name, Object.keys(process.env));
    const nearest = meant === undefined ? '' : `; the nearest is "${meant}"`;
    lookups.hint(['passEnv', index], `${name} is not set, so the program did not get it${nearest}`);
  }
}
