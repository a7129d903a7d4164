/**
 * Starts, kills and restarts the instances during one run. A worker or a server is started again as soon as it has ended, and a
 * script by its driver. The supervisor also runs the
 * *helpers*: the commands of the file that are not under test, such as `setup`, `recover` or a `list`.
 */

import { withoutTracers } from '../../../conformance/harness/clock/threads.ts';
import { nearHorizonOf } from '../../../conformance/harness/effects-file/horizon.ts';
import { MINUTE, SECOND } from '../../../conformance/harness/effects-file/lengths.ts';
import { hasPort } from '../../../conformance/harness/effects-file/spec.ts';
import { CouldNotRun } from '../../../conformance/io/could-not-run.ts';
import { signalIgnoringErrors } from '../../../conformance/io/launch/tree.ts';
import type { PlaceholderLookup } from '../../../conformance/io/values.ts';
import { firstJobCallIn } from '../history/jobs.ts';
import type { Instance } from '../sandbox/instance.ts';
import { Program, type ProgramHandlers } from '../sandbox/program.ts';
import { launchOptionsOf, type Variables } from './launch.ts';
import { becomesReady, lastOutputOf, whyNotReady } from './readiness.ts';
import type { RunParts } from './run-parts.ts';
import { waitUntilOnlyPolling } from './short-waits.ts';

/** The facts that decide whether a process is to blame for ending by itself. */
interface ExitCircumstances {
  readonly hasWorked: boolean;
  /** The latest step of the clock went past a timer while the process was running. */
  readonly hadTimerSkipped: boolean;
}

interface LaunchOptions extends Pick<ProgramHandlers, 'linger'> {
  /** True if the command does not run on the program's simulated machine, so that no power cut hits it. */
  readonly isObserver?: boolean;
  /** The command runs on the host of this instance. */
  readonly instance?: Instance | undefined;
}

/** In real time, a system is left alone for so many times `limits.settleMs` before the first request. */
const SETTLES_OF_ROUTINE = 3;

/** A service that exits at its start may need another one that is still starting. */
const backoffAfter = (crashes: number): number => Math.min(MINUTE, SECOND * 4 ** (crashes - 1));

export class Supervisor {
  /** Counts the restarts of all instances together. */
  restarts = 0;
  /** The client sets this function. It resolves when the front (the instance that the client drives) takes requests after a start. */
  connectClient: () => Promise<void> = async () => {};
  private readonly run: RunParts;
  private readonly watched = new Set<Program>();
  private readonly crashes = new Map<Instance, number>();
  /** The services of a system are being started for the first time. One may well exit because another is not up yet. */
  private isOpeningSystem = false;
  /** For each start of a system's server, whether it has come to take requests. */
  private readonly readiness = new Map<Program, Promise<boolean>>();
  /** Each is called at the next start of any instance. */
  private readonly startWaiters: (() => void)[] = [];
  /** The start of the front to which the client has connected last. */
  private connectedProgram: Program | undefined;
  /** Resolves when the latest start of the front responds. */
  private ready: Promise<void> | undefined;

  constructor(run: RunParts) {
    this.run = run;
  }

  /** Starts the instance, or starts it again. `linger` is awaited if it exits and leaves child processes running. */
  start(instance: Instance, values = this.run.values, linger?: ProgramHandlers['linger']): Program {
    const { deployment, log, provider } = this.run;
    const { run: command = '', env, kind, hasFaults } = instance.service;
    if (instance.program !== undefined && !this.isOpeningSystem) {
      this.restarts++;
      instance.incarnation++;
      log.noteAbout(instance, 'is started again', 'restart');
      provider.endOutages({ alsoOfWorker: instance.isWorker });
    }
    const program = this.launch(command, env, values, { linger, instance, isObserver: !hasFaults });
    instance.program = program;
    if (kind !== 'script') {
      deployment.longRunning.set(program, instance.title);
      this.restartAtItsEnd(instance, program);
    }
    for (const waiter of this.startWaiters.splice(0)) waiter();
    return program;
  }

  /** Starts any command. */
  launch(
    command: string,
    variables: Variables,
    values: PlaceholderLookup,
    { linger, instance, isObserver = false }: LaunchOptions = {},
  ): Program {
    const { deployment, scheduler, watchdog } = this.run;
    watchdog.throwIfHalted();
    const machine = isObserver ? undefined : deployment.machine;
    const flooded = () => {
      deployment.isContaminated = true;
      watchdog.halt(new CouldNotRun('target', 'the program printed more than 64 MiB, and was ended'));
    };
    const launch = {
      ...launchOptionsOf(this.run, command, variables, values, instance),
      ...(isObserver && { isObserver }),
    };
    const program = new Program(launch, { linger, flooded, killed: machine && (() => machine.afterKill()) });
    /** A waiter learns of the command's end only once its leftovers are cleaned up, and no time may pass in between. */
    void program.process.exited.then(() =>
      scheduler.withClockHeld(() => Promise.race([program.exited, program.lingering])),
    );
    deployment.programs.push(program);
    deployment.followers?.add(program.process.child.pid);
    machine?.add(program);
    return program;
  }

  /**
   * Runs a helper, which must succeed within `timesTheLimit` times `limits.runMs`. Returns what it prints. With `at`, it
   * has the host, the folder and the variables of that service.
   */
  async runHelper(
    name: string,
    command: string,
    values = this.run.values,
    timesTheLimit = 1,
    at?: string,
  ): Promise<string> {
    const { watchdog, deployment } = this.run;
    watchdog.startTimeLimit(`"${name}"`, false, timesTheLimit);
    const instance = at === undefined ? undefined : this.replicaOf(at);
    const program = this.launch(command, instance?.service.env ?? {}, values, { instance });
    deployment.untestedPrograms.push(program);
    program.process.child.stdin?.end();
    const { code, text } = await watchdog.until(program.exited);
    if (code !== 0) throw new CouldNotRun('adapter', `"${name}" ${text}: ${program.lastOutput}`);
    return program.process.output.stdout;
  }

  /** Kills the instances: by default, all that may get faults. */
  async kill(instances = this.run.deployment.instances.filter(({ service }) => service.hasFaults)): Promise<void> {
    for (const instance of instances)
      if (instance.isRunning) this.run.log.noteCrash('is killed', 'was killed', instance);
    await Promise.all(instances.flatMap(({ program, commands }) => [program, ...commands]).map((each) => each?.kill()));
  }

  /** Stops every process of these instances, as a busy machine may. Returns a function that lets them go on. */
  pause(instances: readonly Instance[]): () => void {
    const pids = withoutTracers(instances.flatMap((instance) => instance.pids));
    for (const pid of pids) signalIgnoringErrors(pid, 'SIGSTOP');
    return () => {
      for (const pid of pids) signalIgnoringErrors(pid, 'SIGCONT');
    };
  }

  /**
   * The replica of a service, by default the first service, that gets the next call. After each fault that is another one, and in a race
   * one that is free. So a retry or a rival meets another process than the first try did, and replicas add no schedules.
   */
  replicaOf(service?: string): Instance {
    const { deployment, faults } = this.run;
    const replicas = deployment.replicasOf(service);
    const turn = faults.injectedCount % replicas.length;
    const inTurn = [...replicas.slice(turn), ...replicas.slice(0, turn)];
    const free = faults.injectedCount === 0 ? undefined : inTurn.find(({ hasOpenCall }) => !hasOpenCall);
    return free ?? inTurn[0] ?? deployment.front;
  }

  /** Like `replicaOf`, and waits for its start. An outage is a fault of its own, so a call is refused only after `limits.runMs`. */
  async reach(service: string): Promise<Instance> {
    const { scheduler, spec, signal } = this.run;
    const replica = this.replicaOf(service);
    const isUp = replica.isRunning && replica.readyProgram === replica.program;
    if (!isUp && !signal.aborted) await Promise.race([this.awaitUp(replica), scheduler.after(spec.limits.runMs)]);
    return replica;
  }

  /** Starts the `sandbox` of each provider that has one. Its mock passes the calls on to that server. */
  async startSandboxes(): Promise<void> {
    const { deployment, spec, scheduler, until, values } = this.run;
    for (const { name, sandbox } of spec.services) {
      if (sandbox === undefined) continue;
      const { network, port } = deployment.site.topology.hostOf(name);
      const withPort: PlaceholderLookup = (placeholder) => (placeholder === 'port' ? port : values(placeholder));
      const program = this.launch(sandbox, {}, withPort, { isObserver: true });
      deployment.untestedPrograms.push(program);
      const isListening = async () => (await network.connect(port).catch(() => undefined))?.destroy() !== undefined;
      if (!(await until(program.process.ready(isListening, spec.limits.runMs))))
        throw new CouldNotRun('adapter', `the service ${name} did not listen on {port}: ${program.lastOutput}`);
      deployment.upstreams.set(name, () => scheduler.withClockHeld(() => network.connect(port)));
    }
  }

  /**
   * Starts the services of a system, unless an earlier run has left them. Workers and further replicas may need the tables that a
   * server makes when it starts, so they come second, unless a server exits and may need them. Then all are left alone, and
   * show their routine.
   */
  async startServices(): Promise<void> {
    const { deployment, watchdog } = this.run;
    const lasting = deployment.instances.filter(
      ({ service }) => service.kind !== 'script' && service.run !== undefined,
    );
    for (const instance of lasting)
      if (instance.program !== undefined) this.restartAtItsEnd(instance, instance.program);
    const missing = lasting.filter(({ program }) => program === undefined);
    if (missing.length === 0) return;
    const isFirstServer = (each: Instance) => !each.isWorker && deployment.replicasOf(each.service.name)[0] === each;
    watchdog.stopTimeLimit();
    this.isOpeningSystem = true;
    deployment.isStarting = true;
    const firstServers = missing.filter(isFirstServer);
    const exits = firstServers.map((instance) => this.start(instance).exited);
    await Promise.race([Promise.all(firstServers.map((instance) => this.awaitUp(instance))), ...exits]);
    for (const instance of missing.filter((each) => !isFirstServer(each))) this.start(instance);
    await Promise.all(missing.map((instance) => this.awaitUp(instance)));
    await this.observeIdleProgram();
    await Promise.all(missing.map((instance) => this.awaitUp(instance)));
    this.isOpeningSystem = false;
    this.crashes.clear();
    deployment.isStarting = false;
    await deployment.saveStoreContents();
  }

  /** Resolves when all services are up. */
  async ensureRunning(): Promise<void> {
    const { deployment, spec, scheduler, time, until } = this.run;
    await time?.downtime;
    const started = deployment.instances.filter(({ service, program }) => service.kind !== 'script' && program);
    await Promise.all(started.map((instance) => this.awaitUp(instance)));
    /** An HTTP server that the harness has started is known to be ready by now. */
    const needsConnecting = spec.kind === 'mcp' || spec.server?.url !== undefined;
    const { program } = deployment.front;
    if (needsConnecting && (this.ready === undefined || this.connectedProgram !== program)) {
      this.connectedProgram = program;
      this.ready = until(scheduler.withClockHeld(this.connectClient));
    }
    await this.ready;
  }

  /** Waits until the program has settled, and starts it again as often as it ends meanwhile. */
  async awaitIdle(): Promise<void> {
    await this.ensureRunning();
    for (let restarts = -1; restarts < this.restarts;) {
      restarts = this.restarts;
      await waitUntilOnlyPolling(this.run);
      await this.ensureRunning();
    }
  }

  /** Resolves when the instance is running, and takes requests if it has a port. One that never does ends the run. */
  private async awaitUp(instance: Instance): Promise<void> {
    const { watchdog, until, spec, deployment } = this.run;
    const isOverStdio = spec.kind === 'mcp' && instance === deployment.front && !hasPort(spec.server);
    for (;;) {
      watchdog.throwIfHalted();
      const { program } = instance;
      if (program?.isRunning !== true) {
        await until(new Promise<void>((resolve) => this.startWaiters.push(resolve)));
        continue;
      }
      if (instance.isWorker || isOverStdio || instance.readyProgram === program) return;
      const readiness = this.readiness.get(program) ?? becomesReady(this.run, instance, program);
      this.readiness.set(program, readiness);
      if (await until(readiness)) instance.readyProgram = program;
      else if (program.isRunning) watchdog.halt(new CouldNotRun('target', whyNotReady(instance, program)));
    }
  }

  /**
   * Lets the services run without a request, to learn their *routine*: the polls and heartbeats that they send by themselves. They first get the
   * time to finish their start.
   */
  private async observeIdleProgram(): Promise<void> {
    const { spec, scheduler } = this.run;
    const { settleMs } = spec.limits;
    await scheduler.advance({ mostMs: settleMs });
    await this.learnRoutine(scheduler.isVirtual ? nearHorizonOf(spec) : SETTLES_OF_ROUTINE * settleMs);
  }

  private async learnRoutine(mostMs: number): Promise<void> {
    const { scheduler, polls, watchdog } = this.run;
    await polls.learningRoutine(mostMs, () => scheduler.advance({ mostMs, grain: 'coarse', shown: 'before news' }));
    watchdog.throwIfHalted();
  }

  private restartAtItsEnd(instance: Instance, program: Program): void {
    if (this.watched.has(program)) return;
    this.watched.add(program);
    const { until, time, events, now, scheduler, watchdog, deployment } = this.run;
    const [firstEvent, startedAt, offsetAtStart] = [events.length, now(), deployment.offset];
    /** No time passes until it is running again, unless a fault keeps it down. */
    const restartWhenGone = async () => {
      await scheduler.withClockHeld(() => program.exited);
      await time?.downtime;
      watchdog.throwIfHalted();
      const hasWorked = now() - startedAt >= MINUTE || firstJobCallIn(events, firstEvent) !== undefined;
      /** No step is made between two starts, so an earlier skip would excuse a crash at every start for ever. */
      const hadTimerSkipped = scheduler.hasJustSkippedTimer && deployment.offset > offsetAtStart;
      if (!program.isKilled) this.noteExitWithoutKill(instance, program, { hasWorked, hadTimerSkipped });
      watchdog.throwIfHalted();
      if (this.isOpeningSystem) await scheduler.hold({ mostMs: backoffAfter(this.crashes.get(instance) ?? 1) });
      watchdog.throwIfHalted();
      this.start(instance);
    };
    /** `until` rejects when the run is over, and nothing is restarted then. */
    until(program.process.exited)
      .then(restartWhenGone)
      .catch(() => {});
  }

  /** A worker may crash on a fault. One that keeps crashing, or that crashes beside a server without any fault, ends the run. */
  private noteExitWithoutKill(
    instance: Instance,
    ended: Program,
    { hasWorked, hadTimerSkipped }: ExitCircumstances,
  ): void {
    const { spec, isFaultless, log, watchdog, deployment } = this.run;
    /** Many workers exit with 0 after some jobs or minutes, and leave their next start to a supervisor. */
    const hasExitedAfterWork = ended.exit?.code === 0 && hasWorked;
    /** A process may also have a watchdog of its own, which takes a long step of the clock for a hang and ends the process. */
    const isBlameless = hasExitedAfterWork || hadTimerSkipped;
    /** The report warns of each dead process that is still in `longRunning`. */
    if (isBlameless) deployment.longRunning.delete(ended);
    else this.crashes.set(instance, (this.crashes.get(instance) ?? 0) + 1);
    const hasRestartsLeft = (this.crashes.get(instance) ?? 0) <= spec.limits.restarts;
    if (this.isOpeningSystem) {
      deployment.longRunning.delete(ended);
      const why = `${instance.name} did not start: it ${ended.exit?.text}. ${lastOutputOf(ended)}`;
      if (!hasRestartsLeft) watchdog.halt(new CouldNotRun('target', why));
      return;
    }
    const isWithoutCause = isFaultless && spec.server !== undefined;
    const isTolerated = isBlameless || (hasRestartsLeft && !isWithoutCause);
    const how = `${ended.exit?.text}: ${ended.lastOutput}`;
    if (hasExitedAfterWork) log.noteAbout(instance, 'ends with 0');
    else if (isTolerated) log.noteCrash(how, how, instance);
    else watchdog.halt(new CouldNotRun('target', `${instance.title} ${how}`));
  }
}
