/** The processes on one clock: waits until all are at rest, and after a jump wakes their threads in the order of their deadlines. */
import { preciseTime, sleep, yieldToEventLoop } from '../../io/clock.ts';
import { procFile } from '../../io/launch/tree.ts';
import { DAY, SECOND } from '../effects-file/lengths.ts';
import type { SharedClock, Sleep } from './shared-clock.ts';
import { Strays } from './strays.ts';
import { isAwake, Thread, threadIdsOf } from './threads.ts';
import { isParkedIn } from './unseen-waits.ts';

/** A sleep of a thread of the program. */
export interface Timer {
  readonly tid: number;
  readonly dueInMs: number;
  readonly lengthMs: number;
}

/** Processes that keep waking each other for so many looks are as much at rest as they get. */
const MAX_LOOKS = 400;
/** A thread that sleeps on for so long after its deadline has left that wait, or needs a lock in order to leave it. */
const OVERDUE_MS = 200;
/** Deadlines that are so close have no order that a program could rely on. */
const SAME_MOMENT_MS = 5;
/** No supervisor minds a sign of life that is late by less. */
const LATE_MS = SECOND;
/** A wait past the library is held against a program if so much time passes during it. */
const UNSEEN_WAIT_MS = 5 * SECOND;
/** Turns of the event loop in which the harness accepts, reads and passes on what a process has sent. */
const PASSING_TURNS = 4;
/** A woken thread is usually asleep again within so long. After that, the harness leaves it the processor. */
const SPIN_MS = 0.5;
/** While a thread computes for long, the pauses between two looks at it grow to this. */
const LONGEST_PAUSE_MS = 10;
/** The servers that the harness starts. Their timers end the waits of their clients, as that of a blocking pop does. */
const STORE = /^(postgres|mariadbd|mysqld|redis-server)\n/;
/** No client waits for the timers of these processes, and waking them at every step would take much of a search. */
const HOUSEKEEPING = /^postgres: (checkpointer|background writer|walwriter|(autovacuum|logical replication) launcher)/;

/** Its processes, and all that descend from them, are stores. */
interface Broker {
  readonly pids: readonly number[];
  /** Nobody waits for `idle` timers, so they are not woken. `hidden` ones have no published deadlines, and may be due in any second. */
  readonly timers: 'published' | 'idle' | 'hidden';
}

interface Watched {
  readonly thread: Thread;
  /** Changes whenever the thread has done something. */
  activity: string;
  /** The offset of the clock when it last did. */
  activeAtOffset: number;
  sleep: Sleep | undefined;
  /** The latest sleep that was seen, with what was left of it then. */
  measured?: { readonly deadline: number; readonly lengthMs: number };
  isSleepKnown?: boolean;
  isWaitExamined: boolean;
  /** It needs a look only if another thread of its process has run. The main thread, which gets the signals, always does. */
  isParked?: boolean;
}

interface Follower {
  readonly threads: Map<number, Watched>;
  /** Undefined until it is known that the process has loaded its program. */
  isStore?: boolean;
  readonly parent: number;
  readonly broker: Broker | undefined;
  /** It has run before the last look at it, or was woken since. */
  isActive?: boolean;
  /** It is not watched any more. */
  isHousekeeping?: boolean;
}

type Sleeper = Sleep & { readonly thread: Thread; readonly isOfStore: boolean; readonly lengthMs: number };

/** Field 4 of its `stat`, which is the second after its name. */
const parentOf = (pid: number): number => Number(procFile(`${pid}/stat`).split(') ').at(-1)?.split(' ')[1]);

/** Most threads have slept on since the last look. */
function isUnchanged({ thread, sleep, activity, isSleepKnown }: Watched, dueAt: () => number): boolean {
  const isDue = sleep !== undefined && sleep.deadline <= dueAt();
  return isSleepKnown === true && !isDue && thread.state === 'S' && `${thread.usage} ` === activity;
}

export class Followers {
  readonly clock: SharedClock;
  /** The first deadline of a sleeper at the last rest. */
  nextDeadline = Infinity;
  /** Rises whenever a look finds that a thread has run. */
  runsSeen = 0;
  readonly brokers: Broker[] = [];
  private readonly strays: Strays;
  private readonly processes = new Map<number, Follower>();
  private readonly overdue = new Set<number>();
  /** The number of the clock's changes of which the sleepers have been told. */
  private toldChanges = 0;
  /** Resolves when the sleepers have been woken after the latest jump. */
  private waking: Promise<unknown> | undefined;
  private reminder: NodeJS.Timeout | undefined;

  constructor(clock: SharedClock) {
    this.clock = clock;
    this.strays = new Strays(clock);
  }

  /** Why time cannot be said to pass for all of them. */
  get whyNot(): string | undefined {
    this.addNewProcesses();
    return this.clock.whyNot ?? this.strays.first;
  }

  add(pid: number | undefined): void {
    if (pid === undefined || this.processes.has(pid)) return;
    const parent = parentOf(pid);
    const broker = this.brokers.find(({ pids }) => pids.includes(pid)) ?? this.processes.get(parent)?.broker;
    this.processes.set(pid, { threads: new Map(), parent, broker, ...(broker && { isStore: true }) });
  }

  /**
   * Resolves when every thread sleeps, none is due, and none has run between two looks. So a slow machine takes longer, and
   * sees the same. False if a thread was still at work when `isOver` said so.
   */
  async rest(isOver: () => boolean): Promise<boolean> {
    await this.waking;
    if (this.toldChanges !== this.clock.changes) {
      this.toldChanges = this.clock.changes;
      this.waking = this.wakeInOrder(isOver);
      await this.waking;
    }
    if (!(await this.settle(() => this.clock.now, isOver))) return false;
    const hiddenDeadline = this.brokers.some(({ timers }) => timers === 'hidden') ? this.clock.now + SECOND : Infinity;
    this.nextDeadline = Math.min(hiddenDeadline, ...this.sleepers.map(({ deadline }) => deadline));
    this.lookForStrays();
    return true;
  }

  close(): void {
    clearTimeout(this.reminder);
    for (const { threads } of this.processes.values()) for (const { thread } of threads.values()) thread.close();
    this.processes.clear();
    this.clock.close();
  }

  /** The sleeps of the program at the last rest, without those of its stores. */
  get timers(): readonly Timer[] {
    const { now } = this.clock;
    return this.sleepers
      .filter(({ isOfStore }) => !isOfStore)
      .map(({ thread, deadline, lengthMs }) => ({ tid: thread.tid, dueInMs: deadline - now, lengthMs }));
  }

  /** As they were at the last look. */
  private get sleepers(): readonly Sleeper[] {
    const sleepers: Sleeper[] = [];
    for (const { threads, isStore = false, broker } of this.processes.values())
      for (const { thread, sleep, measured } of broker?.timers === 'idle' ? [] : threads.values())
        if (sleep) sleepers.push({ thread, isOfStore: isStore, lengthMs: measured?.lengthMs ?? Infinity, ...sleep });
    return sleepers;
  }

  /**
   * One jump may pass several deadlines, such as that of a worker's sleep and that of its watchdog. So the sleepers that are due
   * are woken one moment after another, and each finishes its work before the next notices the jump. The stores come first.
   *
   * A parent process whose sleep is late by more than its length comes last. It may check its children every second, as the master of
   * gunicorn does, and without the jump it would have seen all their signs of life.
   */
  private async wakeInOrder(isOver: () => boolean): Promise<void> {
    const { clock } = this;
    const { now } = clock;
    const sleepers = this.sleepers.filter(({ wakesItself }) => !wakesItself);
    const isFirst = ({ deadline, keepsTimers, isOfStore }: Sleeper) => (deadline <= now ? isOfStore : keepsTimers);
    this.remindLater(sleepers.filter(({ deadline }) => deadline > now));
    const due = sleepers.filter(({ deadline, isOfStore }) => deadline <= now && !isOfStore);
    const parents = new Set([...this.processes.values()].map(({ parent }) => parent));
    const isLateParent = ({ thread, deadline, lengthMs }: Sleeper) =>
      parents.has(thread.pid) && now - deadline > Math.max(lengthMs, LATE_MS);
    const inTime = due.filter((sleeper) => !isLateParent(sleeper));
    const groups = [sleepers.filter(isFirst), ...byMoment(inTime), ...byMoment(due.filter(isLateParent))];
    for (const [index, group] of groups.entries()) {
      const stillAsleep = this.stillAsleepOf(group);
      if (stillAsleep.length === 0) continue;
      for (const { pid } of stillAsleep) Object.assign(this.processes.get(pid) ?? {}, { isActive: true });
      await clock.waker.wake(stillAsleep);
      if (index < groups.length - 1) await this.settle(() => -Infinity, isOver);
    }
  }

  /** One jump is mostly followed by another, so those that are not due hear of it only when the first of their deadlines comes. */
  private remindLater(sleepers: readonly Sleeper[]): void {
    const { clock } = this;
    clearTimeout(this.reminder);
    if (sleepers.length === 0) return;
    const leftMs = Math.min(DAY, ...sleepers.map(({ deadline }) => deadline - clock.now));
    this.reminder = setTimeout(() => void clock.waker.wake(this.stillAsleepOf(sleepers)), leftMs).unref();
  }

  /**
   * Since the last look a thread may have left its wait. One that was killed has left its deadline behind, and the signal would end
   * a process that has got its id since.
   */
  private stillAsleepOf(sleepers: readonly Sleeper[]): readonly Thread[] {
    const isAsleep = (thread: Thread) => this.clock.sleepOf(thread.tid) !== undefined && thread.state !== 'Z';
    return sleepers.map(({ thread }) => thread).filter(isAsleep);
  }

  /**
   * Looks until nothing has happened between two looks. A sleeper whose deadline is not after `dueAt` must first wake. A look at all
   * processes is dear, so each comes after one at those that are active.
   */
  private async settle(dueAt: () => number, isOver: () => boolean): Promise<boolean> {
    for (let looks = 0; looks < MAX_LOOKS; looks++) {
      const active = [...this.processes].filter(([, { isActive }]) => isActive);
      if ((await this.look(active, dueAt, isOver)) === undefined) return false;
      for (let turn = 0; turn < PASSING_TURNS; turn++) await yieldToEventLoop();
      this.addNewProcesses();
      const hasAnyRun = isOver() ? undefined : await this.look(this.processes, dueAt, isOver);
      if (hasAnyRun === undefined) return false;
      if (!hasAnyRun) break;
    }
    return true;
  }

  /** Waits for each thread to sleep, and returns whether one has run since the last look. Undefined if `isOver` came first. */
  private async look(
    processes: Iterable<[number, Follower]>,
    dueAt: () => number,
    isOver: () => boolean,
  ): Promise<boolean | undefined> {
    let hasAnyRun = false;
    for (const [pid, follower] of processes) {
      const { threads, isHousekeeping } = follower;
      if (isHousekeeping) continue;
      const ownDueAt = follower.broker?.timers === 'idle' ? () => -Infinity : dueAt;
      /** Only a process that has run can have new threads. */
      let hasRun = threads.size === 0 && this.listThreads(pid, threads);
      for (const watched of threads.values()) {
        if ((watched.isParked && !follower.isActive) || isUnchanged(watched, ownDueAt)) continue;
        if (!(await this.awaitAsleep(watched, ownDueAt, isOver))) return undefined;
        if (!this.noteActivity(watched)) continue;
        hasRun = true;
        this.runsSeen++;
        follower.isActive = true;
        for (const child of watched.thread.children) this.add(child);
      }
      follower.isActive = hasRun;
      if (hasRun) this.listThreads(pid, threads);
      if (threads.size === 0) this.processes.delete(pid);
      hasAnyRun ||= hasRun;
    }
    return hasAnyRun;
  }

  /** Returns whether the process has any thread. */
  private listThreads(pid: number, threads: Map<number, Watched>): boolean {
    const tids = threadIdsOf(pid);
    for (const [tid, { thread }] of threads) {
      if (tids.includes(tid)) continue;
      thread.close();
      threads.delete(tid);
    }
    for (const tid of tids.filter((each) => !threads.has(each))) {
      const unknown = { activity: '', activeAtOffset: 0, sleep: undefined, isWaitExamined: false };
      threads.set(tid, { thread: new Thread(pid, tid), ...unknown });
    }
    return threads.size > 0;
  }

  /** One that is due and still asleep has missed a jump, and is woken here. */
  private async awaitAsleep(watched: Watched, dueAt: () => number, isOver: () => boolean): Promise<boolean> {
    const { thread } = watched;
    const began = preciseTime();
    let awakeAt = began;
    for (;;) {
      const published = this.clock.sleepOf(thread.tid);
      const { state } = thread;
      const mayWake = state !== 'Z' && state !== 'T' && !this.overdue.has(published?.deadline ?? 0);
      watched.sleep = mayWake ? published : undefined;
      const deadline = watched.sleep?.deadline ?? Infinity;
      if (deadline < Infinity && deadline !== watched.measured?.deadline)
        watched.measured = { deadline, lengthMs: deadline - this.clock.now };
      if (isAwake(state)) awakeAt = preciseTime();
      else if (deadline > dueAt()) return true;
      else if (preciseTime() - awakeAt > OVERDUE_MS) this.overdue.add(deadline);
      else if (!published?.wakesItself) await this.clock.waker.wake([thread]);
      if (isOver()) return false;
      const waitedMs = preciseTime() - began;
      await (waitedMs < SPIN_MS ? yieldToEventLoop() : sleep(Math.min(LONGEST_PAUSE_MS, 1 + waitedMs / 10)));
    }
  }

  /** A thread that wakes itself runs all the time, so only a new deadline shows that it has done something. */
  private noteActivity(watched: Watched): boolean {
    const activity = watched.sleep?.wakesItself ? String(watched.sleep.deadline) : `${watched.thread.usage} `;
    if (activity === watched.activity) return false;
    const { thread } = watched;
    const systemCall = watched.sleep?.wakesItself ? '' : thread.systemCall;
    /** One that is still on the run queue will run again, so the next look must not find it unchanged. */
    watched.activity = systemCall.startsWith('running') ? '' : activity;
    /** It may have begun another sleep since that was read, and a look at an unchanged thread does not read it again. */
    watched.isSleepKnown = this.clock.sleepOf(thread.tid)?.deadline === watched.sleep?.deadline;
    watched.isParked = thread.tid !== thread.pid && watched.sleep === undefined && isParkedIn(systemCall);
    watched.activeAtOffset = this.clock.offset;
    watched.isWaitExamined = false;
    return true;
  }

  private lookForStrays(): void {
    for (const [pid, follower] of this.processes) {
      const main = follower.threads.get(pid)?.thread;
      if (follower.isStore === undefined && main !== undefined && this.strays.examineProcess(main)) {
        follower.isStore = STORE.test(procFile(`${pid}/comm`));
        follower.isHousekeeping = follower.isStore && HOUSEKEEPING.test(procFile(`${pid}/cmdline`));
        if (follower.isHousekeeping) {
          main.close();
          follower.threads.clear();
        }
      }
      for (const watched of follower.isStore === false ? follower.threads.values() : []) {
        const hasSleptThroughJump = this.clock.offset - watched.activeAtOffset >= UNSEEN_WAIT_MS;
        if (watched.sleep !== undefined || watched.isWaitExamined || !hasSleptThroughJump) continue;
        watched.isWaitExamined = true;
        this.strays.examineWait(watched.thread);
      }
    }
  }

  private addNewProcesses(): void {
    for (const pid of [...this.brokers.flatMap(({ pids }) => pids), ...this.strays.readReports()]) this.add(pid);
  }
}

/** The sleepers in groups that are due at one moment, the earliest first. */
function byMoment(sleepers: readonly Sleeper[]): readonly (readonly Sleeper[])[] {
  const groups: Sleeper[][] = [];
  for (const sleeper of sleepers.toSorted((a, b) => a.deadline - b.deadline)) {
    const group = groups.at(-1);
    if (group?.[0] !== undefined && sleeper.deadline - group[0].deadline <= SAME_MOMENT_MS) group.push(sleeper);
    else groups.push([sleeper]);
  }
  return groups;
}
