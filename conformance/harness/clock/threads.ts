/**
 * Reads the state of threads from /proc, so that `Followers` can tell when a program is idle. A search does this many thousand times, so a `Thread` keeps its
 * files open until it is closed.
 */
import { closeSync, openSync, readdirSync, readSync } from 'node:fs';
import { readProcFile, undefinedIfThrows } from '../../io/launch/tree.ts';

const buffer = Buffer.alloc(1_024);

export const threadIdsOf = (pid: number): readonly number[] =>
  (undefinedIfThrows(() => readdirSync(`/proc/${pid}/task`)) ?? []).map(Number);

/**
 * When the process began, in ticks since the machine did, or NaN if it is gone. That is field 22 of its `stat`, counted from field 3, which follows its name.
 */
export const startTickOf = (pid: number): number =>
  Number(readProcFile(`${pid}/stat`).split(') ').at(-1)?.split(' ')[22 - 3]);

/** The state follows the name of the program, which is in brackets and may have any character. */
const stateIn = (stat: string): string => (stat === '' ? 'Z' : stat.charAt(stat.lastIndexOf(')') + 2));

/** Whether a thread in this state runs, waits for a processor (R), or waits for a disk (D). */
export const isAwake = (state: string): boolean => state === 'R' || state === 'D';

/** Returns the id of the process that traces the thread by `ptrace`, if any. */
export const tracerOf = (tid: number): number | undefined =>
  Number(/^TracerPid:\s*(\d+)/m.exec(readProcFile(`${tid}/status`))?.[1]) || undefined;

/** Leaves out each process that traces another one of the list. A tracer must keep running, or the processes that it traces can neither stop nor go on. */
export function withoutTracers(pids: readonly number[]): readonly number[] {
  const tracers = new Set(pids.map(tracerOf));
  return pids.filter((pid) => !tracers.has(pid));
}

export const isComputing = (pid: number): boolean =>
  threadIdsOf(pid).some((tid) => isAwake(stateIn(readProcFile(`${pid}/task/${tid}/stat`))));

export class Thread {
  readonly pid: number;
  readonly tid: number;
  private readonly files = new Map<string, number | undefined>();
  /** A closed thread counts as gone, since another thread may have got its id. */
  private isClosed = false;

  constructor(pid: number, tid: number) {
    this.pid = pid;
    this.tid = tid;
  }

  /**
   * The letter that `ps` shows: S for asleep, T for stopped, Z also for one that is gone. A thread that waits for its tracer, which `ps`
   * shows as t, counts as running while the tracer works. If the tracer sleeps, it has left the thread stopped.
   */
  get state(): string {
    const state = stateIn(this.read('stat'));
    if (state !== 't') return state;
    const { schedulingStats: usage } = this;
    const isTracerAwake = isAwake(stateIn(readProcFile(`${tracerOf(this.tid)}/stat`)));
    const hasStayedStopped = stateIn(this.read('stat')) === 't' && usage === this.schedulingStats;
    return !isTracerAwake && hasStayedStopped ? 'T' : 'R';
  }

  /** A text that changes whenever the thread has run. Some kernels have no `schedstat`. */
  get schedulingStats(): string {
    return this.read('schedstat') || readProcFile(`${this.pid}/task/${this.tid}/status`);
  }

  /**
   * A thread that was preempted on its way to sleep shows the state S, although it will run again. The kernel lets `syscall` be read
   * only once the thread has left the run queue, and says "running" if it has woken meanwhile.
   */
  get systemCall(): string {
    return this.read('syscall');
  }

  get children(): readonly number[] {
    return (this.read('children').match(/\d+ /g) ?? []).map(Number);
  }

  close(): void {
    for (const file of this.files.values()) if (file !== undefined) closeSync(file);
    this.files.clear();
    this.isClosed = true;
  }

  private read(name: string): string {
    if (!this.files.has(name) && !this.isClosed)
      this.files.set(
        name,
        undefinedIfThrows(() => openSync(`/proc/${this.pid}/task/${this.tid}/${name}`, 'r')),
      );
    const file = this.files.get(name);
    const size = file === undefined ? 0 : (undefinedIfThrows(() => readSync(file, buffer, 0, buffer.length, 0)) ?? 0);
    return buffer.toString('latin1', 0, size);
  }
}
