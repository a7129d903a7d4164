/**
 * The processes on one clock. The caller moves the clock, and then awaits `rest`, which wakes the sleepers and polls all threads until none runs. Each poll
 * reads /proc, and stores what it has seen in the `WatchedThread`s for the getters here.
 */
import { nonNegativeDelay, yieldToEventLoop } from '../../io/clock.ts';
import { readProcFile } from '../../io/launch/tree.ts';
import { DAY, SECOND } from '../effects-file/lengths.ts';
import { OffClockDetector } from './off-clock-detector.ts';
import type { SharedClock } from './shared-clock.ts';
import { startTickOf, Thread, threadIdsOf } from './threads.ts';
import { armedTimersOf } from './unseen-waits.ts';
import { type Sleeper, wakeOrder } from './wake-order.ts';
import { type DueUntil, NOTHING_IS_DUE, WatchedThread } from './watched-thread.ts';

/** A timed wait of one of the program's threads. */
export interface ThreadTimer {
  readonly tid: number;
  readonly dueInMs: number;
  readonly lengthMs: number;
}

/** Processes that keep waking each other for this many rounds of polls count as being at rest. */
const MAX_ROUNDS = 400;
/** Turns of the event loop in which the harness accepts, reads and passes on what a process has sent. */
const PASSING_TURNS = 4;
/** The timers of a process are examined once the clock has jumped by this much, and again whenever the sum of the jumps has grown fourfold. */
const FIRST_LOOK_AT_TIMERS_MS = 5 * SECOND;
/** The servers that the harness starts. Their timers end the waits of their clients, as that of a blocking pop does. */
const STORE = /^(postgres|mariadbd|mysqld|redis-server)\n/;
/** No client waits for the timers of these processes, and waking them after every jump would take much of a search. */
const HOUSEKEEPING =
  /^postgres: (checkpointer|background writer|wal(writer|sender|receiver)|startup|(autovacuum|logical replication) launcher)/;

/** A message broker that the harness has started. Its processes, and all that descend from them, are stores. */
interface Broker {
  readonly pids: readonly number[];
  /** Nobody waits for `idle` timers, so they are not woken. `hidden` ones have no published deadlines, and may be due in any second. */
  readonly timers: 'published' | 'idle' | 'hidden';
}

interface Follower {
  /** The process's threads, by thread id. */
  readonly threads: Map<number, WatchedThread>;
  /** With its id, this identifies the process. Once a process has ended, Linux gives its id to another one. */
  readonly startTick: number;
  readonly parent: number;
  readonly broker: Broker | undefined;
  /** Undefined until it is known that the process has loaded its program. A `housekeeping` process is not polled. */
  role: 'program' | 'store' | 'housekeeping' | undefined;
  /**
   * True if its last poll found that it had run, or if the harness has woken it since. An active process is polled first in each
   * round, and only in an active process are the parked threads polled.
   */
  isActive: boolean;
  /** The clock's offset when the process was added. Its timers are examined next when the offset has grown by `timersDueAfterMs` from there. */
  readonly firstOffset: number;
  timersDueAfterMs: number;
}

/** The outcome of a poll: whether any thread has run since the poll before. */
type Poll = 'ran' | 'quiet' | 'given up';

/** Field 4 of the process's `stat`, which is the second after its name. */
const parentOf = (pid: number): number => Number(readProcFile(`${pid}/stat`).split(') ').at(-1)?.split(' ')[1]);

/** The id may belong to a process of somebody else by now, which the signal that wakes a thread would kill. */
const hasEnded = (pid: number, { startTick }: Follower): boolean => startTickOf(pid) !== startTick;

export class Followers {
  readonly clock: SharedClock;
  /** The earliest deadline of any sleeping thread, as the last `rest` has found it. */
  nextDeadline = Infinity;
  /** This count rises whenever a poll finds that a thread has run. */
  runsSeen = 0;
  /** The caller adds each broker that it starts. */
  readonly brokers: Broker[] = [];
  private readonly offClock: OffClockDetector;
  private readonly processes = new Map<number, Follower>();
  /** Deadlines that have passed without their thread waking. The `WatchedThread`s fill this set, and ignore what is in it. */
  private readonly overdueDeadlines = new Set<number>();
  /** The value of `clock.changes` when the sleepers were last woken. */
  private announcedChanges = 0;
  /** Resolves when the sleepers have been woken after the latest jump. */
  private waking: Promise<unknown> | undefined;
  private reminder: NodeJS.Timeout | undefined;

  constructor(clock: SharedClock) {
    this.clock = clock;
    this.offClock = new OffClockDetector(clock);
  }

  /** Why the virtual clock does not work for these processes, if so. It first reads the reports of new processes, and adds them. */
  get whyNot(): string | undefined {
    this.addNewProcesses();
    return this.clock.whyNot ?? this.offClock.first;
  }

  add(pid: number | undefined): void {
    if (pid === undefined) return;
    const known = this.processes.get(pid);
    if (known !== undefined && !hasEnded(pid, known)) return;
    this.forget(pid);
    const parent = parentOf(pid);
    const broker = this.brokers.find(({ pids }) => pids.includes(pid)) ?? this.processes.get(parent)?.broker;
    const role = broker === undefined ? undefined : 'store';
    const timers = { firstOffset: this.clock.offset, timersDueAfterMs: FIRST_LOOK_AT_TIMERS_MS };
    this.processes.set(pid, {
      threads: new Map(),
      startTick: startTickOf(pid),
      parent,
      broker,
      role,
      isActive: false,
      ...timers,
    });
  }

  /**
   * Resolves when every thread sleeps, none is due, and none has run between two polls. So a slow machine takes longer, but gets the same result. It also
   * resolves with true after `MAX_ROUNDS`, and with false if `shouldGiveUp` says so first.
   */
  async rest(shouldGiveUp: () => boolean): Promise<boolean> {
    /** Calls may overlap. If another one is still waking the sleepers, a poll from this one would upset their order. */
    await this.waking;
    if (this.announcedChanges !== this.clock.changes) {
      this.announcedChanges = this.clock.changes;
      this.waking = this.wakeInOrder(shouldGiveUp);
      await this.waking;
    }
    if (!(await this.pollUntilQuiet(() => this.clock.now, shouldGiveUp))) return false;
    const hiddenDeadline = this.brokers.some(({ timers }) => timers === 'hidden') ? this.clock.now + SECOND : Infinity;
    this.nextDeadline = Math.min(hiddenDeadline, ...this.sleepers.map(({ deadline }) => deadline));
    for (const [pid, follower] of this.processes) {
      if (follower.role === undefined) this.classify(pid, follower);
      if (follower.role !== 'program') continue;
      this.examineSuspectWaits(follower);
      this.examineTimersIfDue(pid, follower);
    }
    return true;
  }

  close(): void {
    clearTimeout(this.reminder);
    for (const pid of this.processes.keys()) this.forget(pid);
    this.clock.close();
  }

  /** The processes of the program, without those of its stores. */
  get programIds(): readonly number[] {
    this.addNewProcesses();
    for (const [pid, follower] of this.processes) if (hasEnded(pid, follower)) this.forget(pid);
    /** A store starts a process for each connection, which may have no role yet. */
    const isOfProgram = (pid: number, { role }: Follower): boolean =>
      role === undefined ? !STORE.test(readProcFile(`${pid}/comm`)) : role === 'program';
    return [...this.processes].filter((each) => isOfProgram(...each)).map(([pid]) => pid);
  }

  /** The sleeps of the program at the last rest, without those of its stores. */
  get timers(): readonly ThreadTimer[] {
    const { now } = this.clock;
    return this.sleepers
      .filter(({ isOfStore }) => !isOfStore)
      .map(({ thread, deadline, lengthMs }) => ({ tid: thread.tid, dueInMs: deadline - now, lengthMs }));
  }

  /** The threads that were in a timed wait at the last poll. */
  private get sleepers(): readonly Sleeper[] {
    const sleepers: Sleeper[] = [];
    for (const { threads, role, broker } of this.processes.values()) {
      if (broker?.timers === 'idle') continue;
      for (const { thread, sleep, sleepLengthMs } of threads.values())
        if (sleep) sleepers.push({ thread, isOfStore: role === 'store', lengthMs: sleepLengthMs, ...sleep });
    }
    return sleepers;
  }

  /**
   * `wakeOrder` divides the sleepers into groups, and each group is woken when the one before it has come to rest. Meanwhile nothing
   * counts as due, or a poll would wake the later groups too.
   */
  private async wakeInOrder(shouldGiveUp: () => boolean): Promise<void> {
    const { clock } = this;
    const { now } = clock;
    const sleepers = this.sleepers.filter(({ wakesItself }) => !wakesItself);
    this.remindLater(sleepers.filter(({ deadline }) => deadline > now));
    const groups = wakeOrder(sleepers, now, new Set([...this.processes.values()].map(({ parent }) => parent)));
    for (const [index, group] of groups.entries()) {
      const stillAsleep = this.stillAsleepOf(group);
      if (stillAsleep.length === 0) continue;
      for (const { pid } of stillAsleep) {
        const follower = this.processes.get(pid);
        if (follower !== undefined) follower.isActive = true;
      }
      await clock.waker.wake(stillAsleep);
      if (index < groups.length - 1) await this.pollUntilQuiet(NOTHING_IS_DUE, shouldGiveUp);
    }
  }

  /** Another jump usually follows, so the sleepers that are not due are woken only when the first of their deadlines comes in real time. */
  private remindLater(sleepers: readonly Sleeper[]): void {
    const { clock } = this;
    clearTimeout(this.reminder);
    if (sleepers.length === 0) return;
    const leftMs = Math.min(DAY, ...sleepers.map(({ deadline }) => deadline - clock.now));
    this.reminder = setTimeout(
      () => void clock.waker.wake(this.stillAsleepOf(sleepers)),
      nonNegativeDelay(leftMs),
    ).unref();
  }

  /**
   * Since the last poll a thread may have left its wait. One that was killed has left its deadline behind, and the signal would end
   * a process that has got its id since.
   */
  private stillAsleepOf(sleepers: readonly Sleeper[]): readonly Thread[] {
    const isAsleep = (thread: Thread) => this.clock.sleepOf(thread.tid) !== undefined && thread.state !== 'Z';
    return sleepers.map(({ thread }) => thread).filter(isAsleep);
  }

  /** A poll of all processes is expensive, so each round first waits for the active ones. Returns false if it has given up. */
  private async pollUntilQuiet(dueUntil: DueUntil, shouldGiveUp: () => boolean): Promise<boolean> {
    for (let round = 0; round < MAX_ROUNDS; round++) {
      const active = [...this.processes].filter(([, { isActive }]) => isActive);
      if ((await this.poll(active, dueUntil, shouldGiveUp)) === 'given up') return false;
      for (let turn = 0; turn < PASSING_TURNS; turn++) await yieldToEventLoop();
      this.addNewProcesses();
      if (shouldGiveUp()) return false;
      const outcome = await this.poll(this.processes, dueUntil, shouldGiveUp);
      if (outcome !== 'ran') return outcome === 'quiet';
    }
    return true;
  }

  /** Waits for each thread to sleep. It also adds new threads and processes, and forgets those that have ended. */
  private async poll(
    processes: Iterable<[number, Follower]>,
    dueUntil: DueUntil,
    shouldGiveUp: () => boolean,
  ): Promise<Poll> {
    let hasAnyRun = false;
    for (const [pid, follower] of processes) {
      const { threads, role, broker } = follower;
      if (role === 'housekeeping') continue;
      const ownDueUntil = broker?.timers === 'idle' ? NOTHING_IS_DUE : dueUntil;
      const isNew = threads.size === 0;
      if (isNew) this.updateThreads(pid, follower);
      let hasRun = isNew && threads.size > 0;
      for (const watched of threads.values()) {
        /** Only an active process can have woken a parked thread. If it does so later in this poll, the next poll sees that. */
        if ((watched.isParked && !follower.isActive) || watched.hasSleptOn(ownDueUntil)) continue;
        if (!(await watched.awaitAsleep(ownDueUntil, shouldGiveUp))) return 'given up';
        if (!watched.noteActivity()) continue;
        hasRun = true;
        this.runsSeen++;
        /** This thread may have woken a parked one, so the rest of this loop must not skip those. */
        follower.isActive = true;
        for (const child of watched.thread.children) this.add(child);
      }
      /** A process in which no thread has run stops being active. */
      follower.isActive = hasRun;
      /** Only a process that has run can have new threads. */
      if (hasRun) this.updateThreads(pid, follower);
      if (threads.size === 0 && this.processes.get(pid) === follower) this.forget(pid);
      hasAnyRun ||= hasRun;
    }
    return hasAnyRun ? 'ran' : 'quiet';
  }

  private forget(pid: number): void {
    for (const { thread } of this.processes.get(pid)?.threads.values() ?? []) thread.close();
    this.processes.delete(pid);
  }

  private updateThreads(pid: number, follower: Follower): void {
    const { threads } = follower;
    const listed = threadIdsOf(pid);
    const hasNewThread = listed.some((tid) => !threads.has(tid));
    const tids = hasNewThread && hasEnded(pid, follower) ? [] : listed;
    for (const [tid, { thread }] of threads) {
      if (tids.includes(tid)) continue;
      thread.close();
      threads.delete(tid);
    }
    for (const tid of tids.filter((each) => !threads.has(each)))
      threads.set(tid, new WatchedThread(new Thread(pid, tid), this.clock, this.overdueDeadlines));
  }

  /** Sets the role of a process, as soon as `offClock` could examine its program. */
  private classify(pid: number, follower: Follower): void {
    const main = follower.threads.get(pid)?.thread;
    if (main === undefined || !this.offClock.examineProcess(main)) return;
    if (!STORE.test(readProcFile(`${pid}/comm`))) follower.role = 'program';
    else if (!HOUSEKEEPING.test(readProcFile(`${pid}/cmdline`))) follower.role = 'store';
    else {
      follower.role = 'housekeeping';
      main.close();
      follower.threads.clear();
    }
  }

  /** A wait is suspect if it has lasted through a long jump without a published deadline: it may have a timeout in real time. */
  private examineSuspectWaits({ threads }: Follower): void {
    for (const watched of threads.values()) if (watched.takeSuspectWait()) this.offClock.examineWait(watched.thread);
  }

  private examineTimersIfDue(pid: number, follower: Follower): void {
    const jumpedMs = this.clock.offset - follower.firstOffset;
    if (jumpedMs < follower.timersDueAfterMs) return;
    follower.timersDueAfterMs = 4 * jumpedMs;
    const armed = armedTimersOf(pid);
    this.addNewProcesses();
    this.offClock.examineTimers(pid, armed);
  }

  private addNewProcesses(): void {
    for (const pid of [...this.brokers.flatMap(({ pids }) => pids), ...this.offClock.readReports()]) this.add(pid);
  }
}
