/**
 * Finds a process that is off the virtual clock, and so would keep the real time. `Followers` calls it as it polls. The cause may be the process's program, its
 * environment, or a wait that the library does not see. A test must not trust its skips of time once such a process is found.
 */
import { existsSync, readlinkSync } from 'node:fs';
import { basename, dirname, resolve } from 'node:path';
import { readProcFile, undefinedIfThrows } from '../../io/launch/tree.ts';
import { isContainerClient, isLoadingTool, whyLibraryCannotReach } from './executables.ts';
import type { SharedClock } from './shared-clock.ts';
import { startTickOf, type Thread, tracerOf } from './threads.ts';
import { timedCallOf } from './unseen-waits.ts';

const WITHOUT_VARIABLES = 'it was started without LD_PRELOAD or FINALITY_CLOCK';
const NOT_LAUNCHED =
  'the launcher could not start it: that needs a 64-bit program without setuid, which a process on the clock starts by execve, execvp or posix_spawn';

const programOf = (pid: number): string | undefined => undefinedIfThrows(() => readlinkSync(`/proc/${pid}/exe`));

export class OffClockDetector {
  /** Describes the first process that was found off the clock. */
  first: string | undefined;
  private readonly clock: SharedClock;
  private readonly examinedPrograms = new Set<string>();
  /** The tools of Go that the launcher has met. They keep the real time. */
  private readonly goTools = new Set<string>();
  /** The directions of sockets that have a timeout, such as `read socket:[8812]`. */
  private readonly socketTimeouts = new Set<string>();
  /** The numbers of the descriptors whose timers the library moves. A forked process inherits those, so they count for every process. */
  private readonly movedTimers = new Set<string>();

  constructor(clock: SharedClock) {
    this.clock = clock;
  }

  /**
   * Reads what the library and the launcher have reported since the last call, and returns the processes that have started. A report
   * is a line with tabs between its fields, in one of these forms:
   *
   *   4711                                       this process has got the clock, or was forked
   *   4711     1  /work  /bin:/usr/bin  python3  it is about to start python3, in this folder and with this PATH;
   *                                              1 says that the new environment keeps the clock
   *   timeout  read socket:[8812]  1             reads of this socket have a timeout now (1), or have none (0)
   *   timerfd  7                                 the library has set the timer of this descriptor
   *   loader   /usr/bin/go                       this program is a tool of Go
   *   stray    /srv/pay   it uses an alarm, …    the launcher cannot move the clock of this program, for this reason
   */
  readReports(): readonly number[] {
    return this.clock.takeNewReports().flatMap((line) => {
      const [pidOrKind = '', ...fields] = line.split('\t');
      const [program = '', why = ''] = fields;
      if (pidOrKind === 'timeout') this.noteSocketTimeout(fields);
      else if (pidOrKind === 'timerfd') this.movedTimers.add(fields[0] ?? '');
      else if (pidOrKind === 'loader') this.goTools.add(program);
      else if (pidOrKind === 'stray') this.noteOffClock(program, why);
      else {
        this.examineStart(fields);
        if (!this.mayBelongToOthers(Number(pidOrKind))) return Number(pidOrKind);
      }
      return [];
    });
  }

  private noteSocketTimeout([socket = '', isSet]: readonly string[]): void {
    if (isSet === '1') this.socketTimeouts.add(socket);
    else this.socketTimeouts.delete(socket);
  }

  /** Finds the program as `execvp` does. A report of the first form has no fields here, and so names no program. */
  private examineStart([keepsClock, folder = '', searchPath = '', name]: readonly string[]): void {
    const candidates = name ? searchPath.split(':').map((each) => resolve(folder, each, name)) : [];
    const program = candidates.find(existsSync);
    if (program !== undefined) this.examineProgram(program, keepsClock === '1');
  }

  /**
   * A program in a PID namespace of its own reports ids that belong to other processes here, and the signal that wakes a thread
   * would end those. So an id is accepted only if its process has mapped the clock. That also leaves out a process of ours which is
   * just loading a program, but that one reports again when it has the clock.
   */
  private mayBelongToOthers(pid: number): boolean {
    const maps = readProcFile(`${pid}/maps`);
    if (maps !== '') return !maps.includes(this.clock.path);
    /** The maps of another user's process cannot be read. If that process is older than the harness, the harness has not started it. */
    return startTickOf(pid) < startTickOf(process.pid);
  }

  /** Returns false if the main thread has run meanwhile (each reading of `usage` is new), since it may then be loading a program. */
  examineProcess(main: Thread): boolean {
    const { pid, schedulingStats: usage } = main;
    const [maps, program] = [readProcFile(`${pid}/maps`), programOf(pid)];
    if (program === undefined || maps === '' || main.state !== 'S' || usage !== main.schedulingStats) return false;
    /** The launcher reports each program that its descendants start. */
    const tracer = tracerOf(pid);
    const isBelowLauncher = tracer !== undefined && this.isLauncher(programOf(tracer));
    if (!isBelowLauncher) this.examineProgram(program, maps.includes(this.clock.path));
    return true;
  }

  /** Checks whether a thread waits with a timeout in real time. The thread has published no deadline, and has slept through a long jump. */
  examineWait(thread: Thread): void {
    const { schedulingStats: usage } = thread;
    const [call, program] = [timedCallOf(thread, this.socketTimeouts), programOf(thread.pid)];
    if (call === undefined || program === undefined || this.isExcused(program)) return;
    const isStillThere =
      thread.state === 'S' && this.clock.sleepOf(thread.tid) === undefined && usage === thread.schedulingStats;
    if (!isStillThere) return;
    this.noteOffClock(
      program,
      `it waits with a timeout in the system call ${call}, past the functions that the clock replaces`,
    );
  }

  /** Takes the `armedTimersOf` a process. Call `readReports` between the two, since the library reports a timer before it arms it. */
  examineTimers(pid: number, armed: readonly string[]): void {
    const program = armed.some((each) => !this.movedTimers.has(each)) ? programOf(pid) : undefined;
    if (program !== undefined && !this.isExcused(program))
      this.noteOffClock(program, 'it sets a timerfd past the functions that the clock replaces');
  }

  /** The path of the clock's folder may lead through symbolic links, so only the last two names are compared. */
  private isLauncher(path: string | undefined): boolean {
    const { launcher } = this.clock;
    return path?.endsWith(`/${basename(dirname(launcher))}/${basename(launcher)}`) === true;
  }

  /** Such a program only helps to load the one that is tested, and does none of the work whose timing matters. */
  private isExcused(path: string): boolean {
    return isLoadingTool(path) || this.goTools.has(path) || this.isLauncher(path);
  }

  /** Checks a program that the launcher does not run. `hasClock` is true if its process has the clock's variables. */
  private examineProgram(path: string, hasClock: boolean): void {
    if (this.isExcused(path) || (hasClock && this.examinedPrograms.has(path))) return;
    this.examinedPrograms.add(path);
    const why = this.whyOutOfReach(path) ?? (hasClock ? undefined : WITHOUT_VARIABLES);
    if (why !== undefined) this.noteOffClock(path, why);
  }

  private whyOutOfReach(path: string): string | undefined {
    if (isContainerClient(path)) return 'what it runs in a container keeps the real time';
    const why = whyLibraryCannotReach(path);
    return why && `${why}, and ${this.clock.whyNoLauncher ?? NOT_LAUNCHED}`;
  }

  private noteOffClock(program: string, why: string): void {
    this.first ??= `${basename(program)} does not follow the clock: ${why}`;
  }
}
