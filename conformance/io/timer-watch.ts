/**
 * Tells whether a user's JavaScript has left a real timer running. It uses an async hook, so it sees each timer, however the code has got hold of `setTimeout`.
 * The timers themselves run unchanged.
 */
import { AsyncLocalStorage, createHook } from 'node:async_hooks';

/** True if the timer has fired for the last time, or was cleared. Node sets this private field in each of the ways to end a timer. */
export const hasTimerEnded = (timer: object): boolean => Reflect.get(timer, '_destroyed') === true;

export class TimerWatch {
  private readonly timers: object[] = [];
  private readonly isWatched = new AsyncLocalStorage<boolean>();
  private readonly hook = createHook({
    init: (_id, type, _triggerId, resource) => {
      if (type === 'Timeout' && this.isWatched.getStore() === true) this.timers.push(resource);
    },
  }).enable();

  /** The work, and all that it starts, is watched. */
  inside<Result>(work: () => Result): Result {
    return this.isWatched.run(true, work);
  }

  /** Runs work of the harness that the watched code has set off. Its timers are not counted. */
  outside<Result>(work: () => Result): Result {
    return this.isWatched.run(false, work);
  }

  get hasRunningTimer(): boolean {
    return !this.timers.every(hasTimerEnded);
  }

  close(): void {
    this.hook.disable();
    this.isWatched.disable();
  }
}
