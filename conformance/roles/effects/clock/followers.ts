/** The processes on one clock, as /proc shows them: whether each follows it, and when all have come to rest. */
import { closeSync, existsSync, openSync, readdirSync, readlinkSync, readSync } from 'node:fs';
import { basename, resolve } from 'node:path';
import { preciseTime, sleep } from '../../../../io/clock.ts';
import { attempt, procFile } from '../../../../io/launch/tree.ts';
import { isLoader, whyDeaf } from './executables.ts';
import type { SharedClock } from './shared-clock.ts';

/** Processes that keep waking each other for so many looks are as much at rest as they get. */
const MAX_LOOKS = 400;
/** A thread that sleeps on for so long after its deadline has left that wait, or needs a lock in order to leave it. */
const OVERDUE_MS = 200;

const buffer = Buffer.alloc(1_024);

/** Faster than `procFile`, for the thousands of small reads of one run. */
function lineOf(path: string): string {
  const file = attempt(() => openSync(`/proc/${path}`, 'r'));
  if (file === undefined) return '';
  const size = attempt(() => readSync(file, buffer)) ?? 0;
  closeSync(file);
  return buffer.toString('latin1', 0, size);
}

const threadsOf = (pid: number): readonly string[] =>
  existsSync(`/proc/${pid}`)
    ? (attempt(() => readdirSync(`/proc/${pid}/task`)) ?? []).map((id) => `${pid}/task/${id}`)
    : [];
const stateOf = (thread: string): string => /.*\) (.)/s.exec(lineOf(`${thread}/stat`))?.[1] ?? 'Z';
const isAwake = (thread: string): boolean => 'RD'.includes(stateOf(thread));

export const isComputing = (pid: number): boolean => threadsOf(pid).some(isAwake);

export class Followers {
  readonly clock: SharedClock;
  /** The first deadline of a sleeper at the last rest. */
  nextDeadline = Infinity;
  private stray: string | undefined;
  /** Each with whether it is known to have the clock. */
  private readonly pids = new Map<number, boolean>();
  private readonly examined = new Set<string>();
  private readonly overdue = new Set<number>();

  constructor(clock: SharedClock) {
    this.clock = clock;
  }

  /** Why time cannot be said to pass for all of them. */
  get whyNot(): string | undefined {
    this.readStarts();
    return this.clock.whyNot ?? this.stray;
  }

  add(pid: number | undefined): void {
    if (pid !== undefined && !this.pids.has(pid)) this.pids.set(pid, false);
  }

  /**
   * Resolves when every thread sleeps, none is due, and none has run between two looks. So a slow machine takes longer, and
   * sees the same. False if a thread was still at work when `isOver` said so.
   */
  async rest(isOver: () => boolean): Promise<boolean> {
    let before = new Map<string, number | string>();
    for (let looks = 0; looks < MAX_LOOKS; looks++) {
      const marks = isOver() ? undefined : await this.look(before, isOver);
      if (marks === undefined) return false;
      if (looks > 0 && marks.size === before.size && [...marks].every(([id, mark]) => before.get(id) === mark)) break;
      before = marks;
      await sleep(1);
    }
    this.nextDeadline = Math.min(...[...before.values()].filter((mark) => typeof mark === 'number'));
    for (const [pid, isKnown] of this.pids) if (!isKnown) this.examine(pid);
    return true;
  }

  /** Waits for each thread to sleep. Its mark is then its deadline, or else how much it has run. */
  private async look(before: ReadonlyMap<string, unknown>, isOver: () => boolean) {
    const marks = new Map<string, number | string>();
    this.readStarts();
    for (const pid of this.pids.keys()) {
      const threads = threadsOf(pid);
      if (threads.length === 0) this.pids.delete(pid);
      for (const thread of threads) {
        for (let since = preciseTime(); ; await sleep(1)) {
          if (isOver()) return undefined;
          const deadline = this.deadlineOf(thread) ?? Infinity;
          if (isAwake(thread)) since = preciseTime();
          else if (deadline > this.clock.now) break;
          else if (preciseTime() - since > OVERDUE_MS || stateOf(thread) === 'Z') this.overdue.add(deadline);
        }
        marks.set(thread, this.deadlineOf(thread) ?? (lineOf(`${thread}/schedstat`) || procFile(`${thread}/status`)));
        if (marks.get(thread) !== before.get(thread))
          for (const child of lineOf(`${thread}/children`).match(/\d+ /g) ?? []) this.add(Number(child));
      }
    }
    return marks;
  }

  private deadlineOf(thread: string): number | undefined {
    const deadline = this.clock.deadlineOf(Number(basename(thread)));
    return this.overdue.has(deadline ?? 0) ? undefined : deadline;
  }

  /** One that has run meanwhile may be in the middle of loading a program. */
  private examine(pid: number): void {
    const ran = lineOf(`${pid}/schedstat`);
    const [maps, path] = [procFile(`${pid}/maps`), attempt(() => readlinkSync(`/proc/${pid}/exe`))];
    if (path === undefined || maps === '' || stateOf(`${pid}`) !== 'S' || ran !== lineOf(`${pid}/schedstat`)) return;
    this.pids.set(pid, true);
    this.judge(path, maps.includes(this.clock.path));
  }

  private readStarts(): void {
    for (const line of this.clock.newStarts()) {
      const [pid, isKept, folder = '', folders = '', name] = line.split('\t');
      this.add(Number(pid));
      const path =
        name &&
        folders
          .split(':')
          .map((each) => resolve(folder, each, name))
          .find(existsSync);
      if (path) this.judge(path, isKept === '1');
    }
  }

  private judge(path: string, hasClock: boolean): void {
    if (isLoader(path) || (hasClock && this.examined.has(path))) return;
    this.examined.add(path);
    const why = whyDeaf(path) ?? (hasClock ? undefined : 'it was started without LD_PRELOAD or FINALITY_CLOCK');
    if (why !== undefined) this.stray ??= `${basename(path)} does not follow the clock: ${why}`;
  }
}
