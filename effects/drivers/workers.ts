/**
 * Supervises the file's `worker` during one run: starts its instances, restarts one that ends, and knows which calls are
 * theirs.
 */
import type { Socket } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { signal } from '../../io/launch/tree.ts';
import { nearHorizonOf } from '../file/horizon.ts';
import { MINUTE } from '../file/lengths.ts';
import { callsIn, SECOND_WORKER, WORKER, type WorkerName } from '../history/events.ts';
import { firstJobCallIn } from '../history/jobs.ts';
import { CAN_TELL_CALLERS, hasConnection } from '../sandbox/callers.ts';
import type { Program } from '../sandbox/program.ts';
import type { RunParts } from './run-parts.ts';

export class Workers {
  /** This run has started the second instance, and not an earlier one. */
  private hasStartedSecond = false;
  private readonly context: RunParts;
  private readonly supervised = new Set<Program>();
  private crashes = 0;

  constructor(context: RunParts) {
    this.context = context;
  }

  /**
   * Starts the worker, unless an earlier run has left one. No job exists yet, so what it sends at first is its routine. Under the
   * clock it is left alone for a whole horizon, so that its slow timers are known too.
   */
  async ensureRunning(): Promise<void> {
    const { spec, deployment, scheduler, polls, watchdog } = this.context;
    if (spec.worker === undefined) return;
    const running = deployment.workers.get(WORKER);
    if (running !== undefined) return this.supervise(WORKER, running);
    this.start(WORKER);
    watchdog.watch('the start of the worker', false, 2);
    const mostMs = scheduler.isVirtual ? nearHorizonOf(spec) : spec.limits.settleMs;
    const { firstSkipAt } = scheduler;
    await polls.learningRoutine(() => scheduler.advance({ mostMs, grain: 'coarse', shown: 'before news' }));
    watchdog.throwIfHalted();
    /** A timer that was late before the first job has done no harm. */
    scheduler.firstSkipAt = firstSkipAt;
  }

  /** The second instance has sent nothing yet, although the first one has shown that a worker does so without a job. */
  get isSecondStarting(): boolean {
    const { deployment, events } = this.context;
    const hasSent = callsIn(events).some(({ worker }) => worker === SECOND_WORKER);
    return this.hasStartedSecond && !hasSent && deployment.routine.size > 0;
  }

  /** Does nothing unless the file allows several instances. */
  startSecond(): void {
    const { spec, deployment, log } = this.context;
    if ((spec.workers ?? 1) < 2 || deployment.workers.has(SECOND_WORKER)) return;
    log.note(SECOND_WORKER, 'is started');
    this.hasStartedSecond = true;
    this.start(SECOND_WORKER);
  }

  /** The instance that has opened this connection to the harness; undefined if another process has. */
  ownerOf(socket: Socket | null): WorkerName | undefined {
    const { workers, callers } = this.context.deployment;
    if (socket === null || workers.size === 0 || !CAN_TELL_CALLERS) return undefined;
    if (!callers.has(socket)) {
      const { remotePort = 0, localPort = 0 } = socket;
      const owner = [...workers].find(([, { process }]) => hasConnection(process.tree(), remotePort, localPort));
      callers.set(socket, owner?.[0]);
    }
    return callers.get(socket);
  }

  /** Without a name, it kills every instance. */
  async kill(only?: WorkerName): Promise<void> {
    const { deployment, log } = this.context;
    const named = [...deployment.workers].filter(([name]) => only === undefined || name === only);
    const running = named.filter(([, { isKilled, process }]) => !isKilled && process.exit === undefined);
    for (const [name] of running) log.noteCrash('is killed', 'was killed', name);
    await Promise.all(running.map(([, program]) => program.kill()));
  }

  /** Stops every process of the worker, as a busy machine may. Returns a function that lets them go on. */
  pause(): () => void {
    const pids = this.instances.flatMap(({ process }) => process.tree());
    for (const pid of pids) signal(pid, 'SIGSTOP');
    return () => {
      for (const pid of pids) signal(pid, 'SIGCONT');
    };
  }

  private get instances(): readonly Program[] {
    return [...this.context.deployment.workers.values()];
  }

  private start(name: WorkerName): void {
    const { spec, deployment, processes, values } = this.context;
    const program = processes.start(spec.worker ?? '', spec.server?.env ?? {}, values);
    deployment.workers.set(name, program);
    deployment.lasting.set(program, 'worker');
    this.supervise(name, program);
  }

  /** Restarts this instance when it ends, for as long as the run lasts. */
  private supervise(name: WorkerName, program: Program): void {
    if (this.supervised.has(program)) return;
    this.supervised.add(program);
    const { until, time, events, now, scheduler } = this.context;
    const [firstEvent, startedAt] = [events.length, now()];
    /**
     * Many workers exit with 0 after some jobs or minutes, and leave their next start to a supervisor. Such a *retirement* is
     * no crash.
     */
    const hasRetired = () =>
      !program.isKilled &&
      program.exit?.code === 0 &&
      (now() - startedAt >= MINUTE || firstJobCallIn(events, firstEvent) !== undefined);
    /** No time passes until the worker is running again, unless a fault keeps it down. */
    const restartWhenGone = async () => {
      await scheduler.holding(() => program.exited);
      await time?.downtime;
      this.restart(name, program, hasRetired());
    };
    /** It rejects when the run is over, and nothing is restarted then. */
    until(program.process.exited)
      .then(restartWhenGone)
      .catch(() => {});
  }

  /**
   * A worker may crash on a fault. One that keeps crashing, or that crashes beside a server without any fault, cannot be
   * tested.
   */
  private restart(name: WorkerName, ended: Program, hasRetired: boolean): void {
    const { spec, isFaultless, log, processes, provider, watchdog, scheduler, deployment } = this.context;
    watchdog.throwIfHalted();
    /** The report warns of each dead process that is still in `lasting`. So one that is not to blame is taken out. */
    if (hasRetired) {
      deployment.lasting.delete(ended);
      log.note(name, 'ends with 0');
    } else if (!ended.isKilled) {
      const how = `${ended.exit?.text}: ${ended.said}`;
      /** The worker may have a watchdog of its own, which takes a long step of the clock for a hang and ends the process. */
      const isDueToClock = scheduler.hasJustSkipped;
      if (isDueToClock) deployment.lasting.delete(ended);
      else this.crashes++;
      const isWithoutCause = isFaultless && spec.server !== undefined;
      const isTolerated = isDueToClock || (this.crashes <= spec.limits.restarts && !isWithoutCause);
      if (!isTolerated) {
        watchdog.halt(new CouldNotRun('target', `the ${name} ${how}`));
        return;
      }
      log.noteCrash(how, how, name);
    }
    processes.incarnation++;
    log.noteRestart(name);
    provider.endOutages({ alsoOfWorker: true });
    this.start(name);
  }
}
