/** The harness's side of `library/waker.c`: tells sleeping threads that the clock has jumped. */
import { type ChildProcess, spawn } from 'node:child_process';
import type { Socket } from 'node:net';

export interface ThreadId {
  readonly pid: number;
  readonly tid: number;
}

export class Waker {
  private readonly library: string;
  private child: ChildProcess | undefined;
  /** One for each request that has no answer yet, in their order. */
  private readonly waiting: (() => void)[] = [];

  constructor(library: string) {
    this.library = library;
  }

  /** Resolves when the signals have been sent. */
  wake(threads: readonly ThreadId[]): Promise<void> {
    this.child ??= this.start();
    const { stdin, stdout } = this.child;
    /** The pair 0, 0 ends a request. The process answers each request with one byte. */
    const pairs = Int32Array.from([...threads.flatMap(({ pid, tid }) => [pid, tid]), 0, 0]);
    (stdout as Socket).ref();
    stdin?.write(new Uint8Array(pairs.buffer));
    return new Promise((resolve) => this.waiting.push(resolve));
  }

  /** The process ends when its input does. */
  close(): void {
    this.child?.stdin?.end();
  }

  /** The shell never runs: with FINALITY_WAKER set, a constructor of the library takes over the process. */
  private start(): ChildProcess {
    const env = { LD_PRELOAD: this.library, FINALITY_WAKER: '1' };
    const child = spawn('/bin/sh', ['-c', ':'], { env, stdio: ['pipe', 'pipe', 'ignore'], detached: true });
    const answer = (count: number) => {
      for (const resolve of this.waiting.splice(0, count)) resolve();
      /** It keeps the harness running only while that waits for it. */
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
