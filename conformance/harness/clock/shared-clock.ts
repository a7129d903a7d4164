/**
 * The harness's side of `library/clock.h`: the file through which the processes of one program and its stores share a clock.
 *
 * A thread that begins a timed wait *publishes* its deadline in that file. The constants below must match `struct shared` in that header.
 */
import { spawnSync } from 'node:child_process';
import { chmodSync, fstatSync, ftruncateSync, mkdtempSync, readSync, writeSync } from 'node:fs';
import { join } from 'node:path';
import { closeHarnessFile, openHarnessFile } from '../../io/harness-files.ts';
import { provideLauncher, provideLibrary } from './compiled.ts';
import { Waker } from './waker.ts';

/** The offsets of the fields of `struct shared`, in words of eight bytes. `TURN` says which of the two `OFFSETS` is in use. */
const [TURN, OFFSETS, JUMP_COUNT, JUMPS] = [0, 1, 3, 4];
const MAX_JUMPS = 2 ** 16;
const DEADLINES = JUMPS + 2 * MAX_JUMPS;
/** Linux keeps thread ids below this number, and each id has a word for its deadline. */
const MAX_THREADS = 2 ** 22;
const WORDS = DEADLINES + MAX_THREADS;

/** The flags in the lowest bits of a deadline. */
const [WAKES_ITSELF, KEEPS_TIMERS, IS_LAUNCHED] = [1, 2, 4];

/** A timed wait of one thread. */
export interface Sleep {
  /** When the wait ends, on the scale of `SharedClock.now`. */
  readonly deadline: number;
  /** The thread cannot be woken by a signal, and reads the clock every few ms instead. */
  readonly wakesItself: boolean;
  /** The thread looks after the kernel's timers, and must hear of every jump. */
  readonly keepsTimers: boolean;
  /** True if the launcher traces the thread, and so is the one that ends this wait. */
  readonly isLaunched: boolean;
}

const nanoseconds = (ms: number): bigint => BigInt(ms) * 1_000_000n;

export class SharedClock {
  /** How far the virtual clock is ahead of the machine's, in ms. */
  offset = 0;
  readonly path: string;
  readonly environment: { readonly LD_PRELOAD: string; readonly FINALITY_CLOCK: string };
  /** Why the virtual clock cannot be used on this machine. Undefined if it can. */
  readonly whyNot: string | undefined;
  /** The path of the launcher, where the library looks for it. */
  readonly launcher: string;
  /** Why there is no launcher at that path. */
  readonly whyNoLauncher: string | undefined;
  readonly waker: Waker;
  /** This count rises with every `advance` and every `reset`. */
  changes = 0;
  /** Each is called by `advance`, before any process is woken. `reset` calls none. */
  readonly jumpListeners: ((ms: number) => void)[] = [];
  private readonly file: number;
  /** The descriptor of the `.starts` file, to which the library and the launcher append their reports. */
  private readonly starts: number;
  private readonly buffer = Buffer.alloc(2 ** 16);
  private unread = '';
  /** The index, 0 or 1, of the offset that processes read. `publish` writes the other one, and then switches. */
  private turn = 0;
  private jumps = 0;
  /** A wait that nobody awaits may outlive the clock, and must not use its descriptors, which other files may have got by then. */
  private isClosed = false;

  /** A database server may run as another user. `parent` cannot be listed, so the random name keeps all others out. */
  constructor(parent: string) {
    const folder = mkdtempSync(join(parent, 'clock-'));
    this.path = join(folder, 'time');
    this.environment = { LD_PRELOAD: join(folder, 'clock.so'), FINALITY_CLOCK: this.path };
    [this.file, this.starts] = [openHarnessFile(this.path), openHarnessFile(`${this.path}.starts`)];
    ftruncateSync(this.file, 8 * WORDS);
    chmodSync(folder, 0o711);
    for (const path of [this.path, `${this.path}.starts`]) chmodSync(path, 0o666);
    this.waker = new Waker(this.environment.LD_PRELOAD, (tid) => this.sleepOf(tid));
    this.whyNot = provideLibrary(this.environment.LD_PRELOAD) ?? this.whyNotLoaded();
    this.launcher = join(folder, 'clock-launcher');
    this.whyNoLauncher = this.whyNot ?? provideLauncher(this.launcher, `${this.path}.vdso`);
  }

  /** The time that the monotonic clock of the program's processes shows, in ms. */
  get now(): number {
    return Number(process.hrtime.bigint()) / 1e6 + this.offset;
  }

  advance(ms: number): void {
    if (this.isClosed) return;
    this.offset += Math.ceil(ms);
    /** `library/file-times.h` reads the count into 16 bits, so it stops at `MAX_JUMPS - 1`. Each further jump overwrites the latest row. */
    this.jumps = Math.min(this.jumps + 1, MAX_JUMPS - 1);
    this.write(JUMPS + 2 * (this.jumps - 1), this.stampOfFiles(), nanoseconds(this.offset));
    this.publish();
    for (const listener of this.jumpListeners) listener(ms);
  }

  /** Sets the clock back between two runs of the program, so that the rows of the database's setup have the same age in each. */
  reset(): void {
    [this.offset, this.jumps] = [0, 0];
    this.publish();
  }

  /** Returns the thread's timed wait, or undefined if the thread is in none. */
  sleepOf(thread: number): Sleep | undefined {
    if (this.isClosed) return undefined;
    readSync(this.file, this.buffer, 0, 8, 8 * (DEADLINES + thread));
    const [deadline, flags] = [Number(this.buffer.readBigInt64LE()) / 1e6, this.buffer.readUInt8()];
    if (deadline === 0) return undefined;
    const has = (flag: number): boolean => (flags & flag) !== 0;
    return { deadline, wakesItself: has(WAKES_ITSELF), keepsTimers: has(KEEPS_TIMERS), isLaunched: has(IS_LAUNCHED) };
  }

  /** The lines that `library/starts.c` and `launcher/reports.c` have written since the last call. */
  takeNewReports(): readonly string[] {
    if (this.isClosed) return [];
    for (let size = 1; size > 0; this.unread += this.buffer.toString('utf8', 0, size))
      size = readSync(this.starts, this.buffer);
    const lines = this.unread.split('\n');
    this.unread = lines.pop() ?? '';
    return lines;
  }

  close(): void {
    if (this.isClosed) return;
    this.isClosed = true;
    this.waker.close();
    for (const file of [this.file, this.starts]) closeHarnessFile(file);
  }

  private whyNotLoaded(): string | undefined {
    chmodSync(this.environment.LD_PRELOAD, 0o755);
    spawnSync('/bin/sh', ['-c', ':'], { env: this.environment });
    if (this.takeNewReports().length > 0) return undefined;
    return '/bin/sh did not load the clock: TMPDIR must allow programs, and have no space or colon in its path';
  }

  /**
   * The time with which the kernel would stamp a file now. That can be several ticks behind the machine's time, so it is read from
   * a file: one that is written later has no earlier stamp. Since Linux 6.13, a write that follows a `stat` within one tick gets
   * an exact stamp. So after the second write here, no file that was written earlier has the same.
   */
  private stampOfFiles(): bigint {
    const touch = (): bigint => {
      this.write(TURN, BigInt(this.turn));
      return fstatSync(this.file, { bigint: true }).mtimeNs;
    };
    touch();
    return touch();
  }

  /** `TURN` is written last, so that no process reads an offset that is half written. */
  private publish(): void {
    this.changes++;
    this.turn = 1 - this.turn;
    this.write(JUMP_COUNT, BigInt(this.jumps));
    this.write(OFFSETS + this.turn, nanoseconds(this.offset));
    this.write(TURN, BigInt(this.turn));
  }

  private write(index: number, ...words: readonly bigint[]): void {
    if (this.isClosed) return;
    writeSync(this.file, BigInt64Array.from(words), 0, 8 * words.length, 8 * index);
  }
}
