/**
 * Wakes sleeping threads after a jump of the clock. Node cannot signal a single thread, so a helper process (`library/waker.c`) sends the signals. The two must
 * agree on the format of a request: three 32-bit integers for each thread.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';
import { tracerOf } from './threads.ts';

export interface ThreadId {
  readonly pid: number;
  readonly tid: number;
}

type SleepOf = (tid: number) => { readonly isLaunched: boolean } | undefined;

export class Waker {
  private readonly library: string;
  private readonly sleepOf: SleepOf;
  private child: ChildProcess | undefined;
  /** Each entry resolves one call of `wake` that the helper has not yet acknowledged, the oldest first. */
  private readonly waiting: (() => void)[] = [];

  constructor(library: string, sleepOf: SleepOf) {
    this.library = library;
    this.sleepOf = sleepOf;
  }

  /** Resolves when the signals have been sent. */
  wake(threads: readonly ThreadId[]): Promise<void> {
    this.child ??= this.start();
    const { stdin, stdout } = this.child;
    /** Three zeros end a request. The process answers each request with one byte. */
    const numbers = Int32Array.from([...threads.flatMap((thread) => this.addressOf(thread)), 0, 0, 0]);
    (stdout as Socket).ref();
    stdin?.write(new Uint8Array(numbers.buffer));
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** The process ends when its input does. */
  close(): void {
    this.child?.stdin?.end();
  }

  /** A `struct request`. There is none for a thread that has left its wait, since a launched program must never get the signal. */
  private addressOf({ pid, tid }: ThreadId): readonly number[] {
    const sleep = this.sleepOf(tid);
    if (sleep === undefined) return [];
    if (!sleep.isLaunched) return [pid, tid, 0];
    const launcher = tracerOf(tid);
    return launcher === undefined ? [] : [pid, tid, launcher];
  }

  /** The shell never runs: with FINALITY_WAKER set, a constructor of the library takes over the process. */
  private start(): ChildProcess {
    const env = { LD_PRELOAD: this.library, FINALITY_WAKER: '1' };
    const child = spawn('/bin/sh', ['-c', ':'], { env, stdio: ['pipe', 'pipe', 'ignore'], detached: true });
    const answer = (count: number) => {
      for (const resolve of this.waiting.splice(0, count)) resolve();
      /** The pipe keeps the harness running only while a request is open. */
      if (this.waiting.length === 0) (child.stdout as Socket).unref();
    };
    const forget = () => {
      this.child = undefined;
      answer(Infinity);
    };
    child.stdout.on('data', ({ length }: Buffer) => answer(length));
    (child.stdin as Socket).on('error', () => {}).unref();
    child.on('error', forget).on('close', forget).unref();
    return child;
  }
}
