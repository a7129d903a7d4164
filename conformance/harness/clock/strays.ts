/** Finds a process that does not follow the clock: by its program, by its environment, or by a wait that the library does not see. */
import { existsSync, readlinkSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { attempt, procFile } from '../../io/launch/tree.ts';
import { isLoader, whyDeaf } from './executables.ts';
import type { SharedClock } from './shared-clock.ts';
import type { Thread } from './threads.ts';
import { timedCallOf } from './unseen-waits.ts';

const programOf = (pid: number): string | undefined => attempt(() => readlinkSync(`/proc/${pid}/exe`));

/** When the process began, in ticks since the machine did: field 22 of its `stat`, counted from field 3, which follows its name. */
const startTickOf = (pid: number): number => Number(procFile(`${pid}/stat`).split(') ').at(-1)?.split(' ')[22 - 3]);

export class Strays {
  /** What is wrong with the first that was found. */
  first: string | undefined;
  private readonly clock: SharedClock;
  private readonly examinedPrograms = new Set<string>();
  /** The directions of sockets that have a timeout, such as `read socket:[8812]`. */
  private readonly socketTimeouts = new Set<string>();

  constructor(clock: SharedClock) {
    this.clock = clock;
  }

  /**
   * Reads what the library has reported since the last call, and returns the processes that have started. A report is a line with
   * tabs between its fields, in one of three forms:
   *
   *   4711                                       this process has loaded the library, or was forked
   *   4711     1  /work  /bin:/usr/bin  python3  it is about to start python3, in this folder and with this PATH;
   *                                              1 says that the new environment keeps the clock
   *   timeout  read socket:[8812]  1             reads of this socket have a timeout now (1), or have none (0)
   */
  readReports(): readonly number[] {
    return this.clock.newStarts().flatMap((line) => {
      const [pidOrTimeout = '', ...fields] = line.split('\t');
      if (pidOrTimeout === 'timeout') {
        this.noteSocketTimeout(fields);
        return [];
      }
      this.examineStart(fields);
      const pid = Number(pidOrTimeout);
      return this.mayBelongToOthers(pid) ? [] : pid;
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
    const maps = procFile(`${pid}/maps`);
    if (maps !== '') return !this.hasClockIn(maps);
    /** The maps of another user's process cannot be read. If that process is older than the harness, the harness has not started it. */
    return startTickOf(pid) < startTickOf(process.pid);
  }

  /** `maps` has one character for each byte, and the path may have letters of several bytes. */
  private hasClockIn(maps: string): boolean {
    return maps.includes(Buffer.from(this.clock.path).toString('latin1'));
  }

  /** Returns false if the main thread has run meanwhile (each reading of `usage` is new), since it may then be loading a program. */
  examineProcess(main: Thread): boolean {
    const { pid, usage } = main;
    const [maps, program] = [procFile(`${pid}/maps`), programOf(pid)];
    if (program === undefined || maps === '' || main.state !== 'S' || usage !== main.usage) return false;
    this.examineProgram(program, this.hasClockIn(maps));
    return true;
  }

  /** Takes a thread that has published no deadline, and has slept through a long jump. */
  examineWait(thread: Thread): void {
    const { usage } = thread;
    const [call, program] = [timedCallOf(thread, this.socketTimeouts), programOf(thread.pid)];
    const isStillThere = usage === thread.usage && this.clock.sleepOf(thread.tid) === undefined;
    if (call === undefined || program === undefined || isLoader(program) || !isStillThere) return;
    this.found(
      program,
      `it waits with a timeout in the system call ${call}, past the functions that the clock replaces`,
    );
  }

  /** A loader is excused: it only helps to load the program, and does none of the work whose timing is tested. */
  private examineProgram(path: string, hasClock: boolean): void {
    if (isLoader(path) || (hasClock && this.examinedPrograms.has(path))) return;
    this.examinedPrograms.add(path);
    const why = whyDeaf(path) ?? (hasClock ? undefined : 'it was started without LD_PRELOAD or FINALITY_CLOCK');
    if (why !== undefined) this.found(path, why);
  }

  private found(program: string, why: string): void {
    this.first ??= `${basename(program)} does not follow the clock: ${why}`;
  }
}
