/**
 * Starts, kills and restarts the instances during one run. A server is started again when the client needs it, a worker as soon as
 * it has ended, and a script by its driver. The supervisor also runs the *helpers*: the commands of the file that are not under test,
 * such as `setup`, `recover` or a `list`.
 */
import type { AddressInfo } from 'node:net';
import { CouldNotRun } from '../../io/could-not-run.ts';
import { signal } from '../../io/launch/tree.ts';
import type { Values } from '../../io/values.ts';
import { nearHorizonOf } from '../file/horizon.ts';
import { MINUTE } from '../file/lengths.ts';
import { firstJobCallIn } from '../history/jobs.ts';
import type { Instance } from '../sandbox/instance.ts';
import { type Handlers, Program } from '../sandbox/program.ts';
import { launchOf, type Variables } from './launch.ts';
import type { RunParts } from './run-parts.ts';
import { settle } from './short-waits.ts';

export class Supervisor {
  /** Of all instances together. */
  restarts = 0;
  /** The client sets this. It resolves when the front, which has just been started, takes requests. */
  greet: () => Promise<void> = async () => {};
  private readonly run: RunParts;
  private readonly watched = new Set<Program>();
  private crashes = 0;
  /** Resolves when the latest start of the front responds, and the workers are running. */
  private ready: Promise<void> | undefined;

  constructor(run: RunParts) {
    this.run = run;
  }

  /** Starts the instance, or starts it again. `linger` is awaited if it exits and leaves child processes running. */
  start(instance: Instance, values = this.run.values, linger?: Handlers['linger']): Program {
    const { deployment, log, provider } = this.run;
    const { run: command = '', env, kind, hasFaults } = instance.service;
    if (instance.program !== undefined) {
      this.restarts++;
      instance.incarnation++;
      log.noteAbout(instance, 'is started again', 'restart');
      provider.endOutages({ alsoOfWorker: instance.isWorker });
    }
    const program = this.launch(command, env, values, { linger, isObserver: !hasFaults });
    instance.program = program;
    if (!hasFaults) deployment.bystanders.push(program);
    else if (kind !== 'script') deployment.lasting.set(program, kind);
    if (instance.isWorker) this.restartAtItsEnd(instance, program);
    return program;
  }

  /** Starts any command. Unless it `isObserver`, it runs on the program's machine, so that a power cut hits it too. */
  launch(
    command: string,
    variables: Variables,
    values: Values,
    { linger, isObserver = false }: Pick<Handlers, 'linger'> & { readonly isObserver?: boolean } = {},
  ): Program {
    const { deployment, scheduler, watchdog } = this.run;
    watchdog.throwIfHalted();
    const machine = isObserver ? undefined : deployment.machine;
    const flooded = () => {
      deployment.isMixed = true;
      watchdog.halt(new CouldNotRun('target', 'the program printed more than 64 MiB, and was ended'));
    };
    const launch = { ...launchOf(this.run, command, variables, values), ...(isObserver && { isObserver }) };
    const program = new Program(launch, { linger, flooded, killed: machine && (() => machine.afterKill()) });
    /** Whoever waits for a command hears of its end only once the harness has cleared up, and no time may pass in between. */
    void program.process.exited.then(() => scheduler.holding(() => Promise.race([program.exited, program.lingering])));
    deployment.programs.push(program);
    deployment.followers?.add(program.process.child.pid);
    machine?.add(program);
    return program;
  }

  /** Runs a helper, which must succeed within `timesTheLimit` times `limits.runMs`. Returns what it prints. */
  async runHelper(name: string, command: string, values = this.run.values, timesTheLimit = 1): Promise<string> {
    const { watchdog, deployment } = this.run;
    watchdog.watch(`"${name}"`, false, timesTheLimit);
    const program = this.launch(command, {}, values);
    deployment.bystanders.push(program);
    program.process.child.stdin?.end();
    const { code, text } = await watchdog.until(program.exited);
    if (code !== 0) throw new CouldNotRun('adapter', `"${name}" ${text}: ${program.said}`);
    return program.process.output.stdout;
  }

  /** By default it kills all that may get faults. */
  async kill(instances = this.run.deployment.instances.filter(({ service }) => service.hasFaults)): Promise<void> {
    for (const instance of instances)
      if (instance.isRunning) this.run.log.noteCrash('is killed', 'was killed', instance);
    await Promise.all(instances.flatMap(({ program, commands }) => [program, ...commands]).map((each) => each?.kill()));
  }

  /** Stops every process of these instances, as a busy machine may. Returns a function that lets them go on. */
  pause(instances: readonly Instance[]): () => void {
    const pids = instances.flatMap((instance) => instance.pids);
    for (const pid of pids) signal(pid, 'SIGSTOP');
    return () => {
      for (const pid of pids) signal(pid, 'SIGCONT');
    };
  }

  /** Starts the servers that the front calls, each on a free port. The harness passes those calls on to them. */
  async startCallees(): Promise<void> {
    const { deployment, spec, scheduler, until, values } = this.run;
    const { network } = deployment.site;
    for (const instance of deployment.instances.filter((each) => each !== deployment.front && !each.isWorker)) {
      const probe = await network.listen(0);
      const { port } = probe.address() as AddressInfo;
      await new Promise((resolve) => probe.close(resolve));
      const program = this.start(instance, (placeholder) => (placeholder === 'port' ? port : values(placeholder)));
      const isListening = async () => {
        const socket = await network.connect(port).catch(() => undefined);
        socket?.destroy();
        return socket !== undefined;
      };
      if (!(await until(program.process.ready(isListening, spec.limits.runMs))))
        throw new CouldNotRun('adapter', `the service ${instance.name} did not listen on {port}: ${program.said}`);
      deployment.upstreams.set(instance.name, () => scheduler.holding(() => network.connect(port)));
    }
  }

  /** Resolves when the front and the workers are up. Several requests may call this at once, and only the first starts them. */
  async ensureRunning(): Promise<void> {
    const { time, deployment, watchdog, spec, until } = this.run;
    const hasServer = (spec.server?.run ?? spec.server?.url) !== undefined;
    await time?.downtime;
    const { program } = deployment.front;
    /** A process that was killed or has exited must be gone entirely before the next one starts. */
    const isEnding = program?.isKilled === true || program?.process.exit?.code != null;
    if (isEnding) await program.exited;
    watchdog.throwIfHalted();
    /** Another caller may have restarted it during the wait above. */
    const isStillDown = deployment.front.program === program && program?.exit !== undefined;
    if (this.ready === undefined || isStillDown) this.ready = hasServer ? until(this.openFront()) : this.startWorkers();
    await this.ready;
  }

  /** Waits until the program has settled, and starts it again as often as it ends meanwhile. */
  async awaitIdle(): Promise<void> {
    await this.ensureRunning();
    for (let restarts = -1; restarts < this.restarts; ) {
      restarts = this.restarts;
      await settle(this.run);
      await this.ensureRunning();
    }
  }

  /** The server of an earlier run may be reused. Workers may need the tables that it makes when it starts, so they come second. */
  private async openFront(): Promise<void> {
    const { deployment, scheduler, watchdog, log } = this.run;
    const { program, service } = deployment.front;
    if (program?.exit !== undefined && !program.isKilled) log.noteCrash(`${program.exit.text}: ${program.said}`);
    watchdog.watch('the start of the server');
    const isDown = program === undefined || program.exit !== undefined;
    if (service.run !== undefined && isDown) this.start(deployment.front);
    deployment.isStarting = true;
    await scheduler.holding(this.greet);
    await this.startWorkers();
    deployment.isStarting = false;
    await deployment.keep();
  }

  /**
   * Starts those that no earlier run has left. No job exists yet, so what they send at first is their routine. Under the clock they
   * are left alone for a whole horizon, so that their slow timers are known too.
   */
  private async startWorkers(): Promise<void> {
    const { spec, deployment, scheduler, polls, watchdog } = this.run;
    for (const worker of deployment.workers)
      if (worker.program !== undefined) this.restartAtItsEnd(worker, worker.program);
    const missing = deployment.workers.filter(({ program, isSpare }) => program === undefined && !isSpare);
    if (missing.length === 0) return;
    for (const worker of missing) this.start(worker);
    watchdog.watch('the start of the worker', false, 2);
    const mostMs = scheduler.isVirtual ? nearHorizonOf(spec) : spec.limits.settleMs;
    const { firstSkipAt } = scheduler;
    await polls.learningRoutine(() => scheduler.advance({ mostMs, grain: 'coarse', shown: 'before news' }));
    watchdog.throwIfHalted();
    /** A timer that was late before the first job has done no harm. */
    scheduler.firstSkipAt = firstSkipAt;
  }

  private restartAtItsEnd(instance: Instance, program: Program): void {
    if (this.watched.has(program)) return;
    this.watched.add(program);
    const { until, time, events, now, scheduler, watchdog } = this.run;
    const [firstEvent, startedAt] = [events.length, now()];
    /** No time passes until it is running again, unless a fault keeps it down. */
    const restartWhenGone = async () => {
      await scheduler.holding(() => program.exited);
      await time?.downtime;
      watchdog.throwIfHalted();
      const hasWorked = now() - startedAt >= MINUTE || firstJobCallIn(events, firstEvent) !== undefined;
      if (!program.isKilled) this.noteOwnEnd(instance, program, hasWorked);
      watchdog.throwIfHalted();
      this.start(instance);
    };
    /** It rejects when the run is over, and nothing is restarted then. */
    until(program.process.exited)
      .then(restartWhenGone)
      .catch(() => {});
  }

  /** A worker may crash on a fault. One that keeps crashing, or that crashes beside a server without any fault, ends the run. */
  private noteOwnEnd(instance: Instance, ended: Program, hasWorked: boolean): void {
    const { spec, isFaultless, log, watchdog, scheduler, deployment } = this.run;
    /** Many workers exit with 0 after some jobs or minutes, and leave their next start to a supervisor. */
    const hasRetired = ended.exit?.code === 0 && hasWorked;
    /** It may also have a watchdog of its own, which takes a long step of the clock for a hang and ends the process. */
    const isBlameless = hasRetired || scheduler.hasJustSkipped;
    /** The report warns of each dead process that is still in `lasting`. */
    if (isBlameless) deployment.lasting.delete(ended);
    else this.crashes++;
    const isWithoutCause = isFaultless && spec.server !== undefined;
    const isTolerated = isBlameless || (this.crashes <= spec.limits.restarts && !isWithoutCause);
    const how = `${ended.exit?.text}: ${ended.said}`;
    if (hasRetired) log.noteAbout(instance, 'ends with 0');
    else if (isTolerated) log.noteCrash(how, how, instance);
    else watchdog.halt(new CouldNotRun('target', `the ${instance.name} ${how}`));
  }
}
