/**
 * Starts and kills the commands of one run. The *target* is the program under test, which kills hit: the server, or the script.
 * A *helper* is a command of the file that is not under test, such as `setup`, `recover` or a `list`.
 */
import { CouldNotRun } from '../../io/could-not-run.ts';
import type { Values } from '../../io/values.ts';
import type { Scheduler } from '../clock/scheduler.ts';
import { type Handlers, Program } from '../sandbox/program.ts';
import type { EventLog } from './event-log.ts';
import { launchOf, type Setting, type Variables } from './launch.ts';
import type { Watchdog } from './watchdog.ts';

type Host = Setting & { readonly scheduler: Scheduler };

export class Processes {
  /**
   * Counts the starts of the program under test, and the restarts of its worker. A process that an earlier run has left counts
   * as the first.
   */
  incarnation: number;
  private readonly setting: Host;
  private readonly log: EventLog;
  private readonly watchdog: Watchdog;
  private readonly onTargetStart: () => void;

  constructor(setting: Host, log: EventLog, watchdog: Watchdog, onTargetStart: () => void) {
    this.setting = setting;
    this.log = log;
    this.watchdog = watchdog;
    this.onTargetStart = onTargetStart;
    this.incarnation = setting.deployment.target === undefined ? 0 : 1;
  }

  /** Starts the target, or starts it again. `linger` is awaited if it exits and leaves child processes running. */
  startTarget(command: string, variables: Variables = {}, linger?: Handlers['linger']): Program {
    const { deployment, spec, values } = this.setting;
    this.incarnation++;
    if (deployment.target !== undefined) this.log.noteRestart();
    this.onTargetStart();
    deployment.target = this.start(command, variables, values, linger);
    if (spec.server !== undefined) deployment.lasting.set(deployment.target, 'server');
    return deployment.target;
  }

  /** Starts any command on the program's machine, so that a power cut hits it too. */
  start(command: string, variables: Variables, values: Values, linger?: Handlers['linger']): Program {
    const { machine } = this.setting.deployment;
    const program = this.launch(launchOf(this.setting, command, variables, values), {
      linger,
      killed: machine && (() => machine.afterKill()),
    });
    machine?.add(program);
    return program;
  }

  /** A service stands for another machine, so no power cut hits it. */
  startService(command: string, values: Values): Program {
    const program = this.launch({ ...launchOf(this.setting, command, {}, values), isObserver: true }, {});
    this.setting.deployment.bystanders.push(program);
    return program;
  }

  private launch(launch: ReturnType<typeof launchOf>, handlers: Omit<Handlers, 'flooded'>): Program {
    this.watchdog.throwIfHalted();
    const { deployment, scheduler } = this.setting;
    const flooded = () => {
      deployment.isMixed = true;
      this.watchdog.halt(new CouldNotRun('target', 'the program printed more than 64 MiB, and was ended'));
    };
    const program = new Program(launch, { ...handlers, flooded });
    /** Whoever waits for a command hears of its end only once the harness has cleared up, and no time may pass in between. */
    void program.process.exited.then(() => scheduler.holding(() => Promise.race([program.exited, program.lingering])));
    deployment.programs.push(program);
    deployment.followers?.add(program.process.child.pid);
    return program;
  }

  /** Runs a helper, which must succeed within `timesTheLimit` times `limits.runMs`. Returns what it prints. */
  async runHelper(name: string, command: string, values = this.setting.values, timesTheLimit = 1): Promise<string> {
    this.watchdog.watch(`"${name}"`, false, timesTheLimit);
    const program = this.start(command, {}, values);
    this.setting.deployment.bystanders.push(program);
    program.process.child.stdin?.end();
    const { code, text } = await this.watchdog.until(program.exited);
    if (code !== 0) throw new CouldNotRun('adapter', `"${name}" ${text}: ${program.said}`);
    return program.process.output.stdout;
  }

  /** Kills the target, and every running action that is a command. */
  async kill(): Promise<void> {
    const { target, commands } = this.setting.deployment;
    const isRunning = target !== undefined && !target.isKilled && target.exit === undefined;
    if (isRunning) this.log.noteCrash('is killed', 'was killed');
    await Promise.all([target, ...commands].map((program) => program?.kill()));
  }
}
