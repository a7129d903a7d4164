/** Habits that show only while several calls are open at once, at the sink or at the log. */

import { ERROR_CODES } from '../../../contract/errors.ts';
import { type CreateTarget, Refusal, type TargetHost } from '../../../process/targets/in-process.ts';
import type { Habit, Habits } from './habits.ts';

const CALL_HABITS: readonly Habit[] = ['givesRepliesToTheOldestCall', 'givesLateRepliesToOpenCalls', 'hasThreeWorkers'];
const WORKERS = 3;
const NO_ANSWER = new Refusal({ code: ERROR_CODES.noReply, message: 'no answer', data: { kind: 'indefinite' } });
/** Calls that keep a worker busy until they are answered. */
const WORK: readonly string[] = ['sink.prepare', 'sink.commit', 'sink.abort'];

/** The sink as it is, where it has none of them. */
export function withCallHabits(create: CreateTarget, habits: Habits): CreateTarget {
  if (!CALL_HABITS.some((habit) => habits[habit])) return create;
  return async (host) => {
    const replies = new Replies(host);
    const isMixedUp = habits.givesRepliesToTheOldestCall || habits.givesLateRepliesToOpenCalls;
    const call: TargetHost['call'] = (method, params) =>
      isMixedUp && method === 'log.read'
        ? replies.read(params, habits.givesLateRepliesToOpenCalls)
        : host.call(method, params);
    const sink = await create({ ...host, call });
    const pool = new Pool(habits.hasThreeWorkers ? WORKERS : Number.POSITIVE_INFINITY);
    return {
      handle: (method, params) =>
        WORK.includes(method) ? pool.run(() => sink.handle(method, params)) : sink.handle(method, params),
      close: () => sink.close?.(),
    };
  };
}

/** It waits so long for an answer. */
const TIMEOUT_MS = 1_000;

interface OpenRead {
  readonly compositeId: string;
  resolve(answer: unknown): void;
  reject(why: unknown): void;
}

/** Reads of the log whose answers are not matched by the id of the call. */
class Replies {
  private readonly host: TargetHost;
  private readonly waiting: OpenRead[] = [];
  /** By composite: it knows them, or it would notice. */
  private readonly registers = new Map<string, unknown>();

  constructor(host: TargetHost) {
    this.host = host;
  }

  /**
   * `givesUp`: a call whose time is over waits no longer, and its answer goes to the next call. Otherwise answers go to
   * the calls in turn.
   */
  read(params: object, givesUp: boolean): Promise<unknown> {
    const { compositeId } = params as { readonly compositeId: string };
    return new Promise((resolve, reject) => {
      const own: OpenRead = { compositeId, resolve, reject };
      this.waiting.push(own);
      const timeout = givesUp ? setTimeout(() => this.takeOut(own)?.reject(NO_ANSWER), TIMEOUT_MS) : undefined;
      const receiver = () => {
        clearTimeout(timeout);
        return givesUp && this.waiting.includes(own) ? this.takeOut(own) : this.waiting.shift();
      };
      this.host.call('log.read', params).then(
        (answer) => {
          const { registerId } = Object(answer) as { readonly registerId?: unknown };
          if (!this.registers.has(compositeId)) this.registers.set(compositeId, registerId);
          const to = receiver();
          const isOwn = to?.compositeId === compositeId;
          to?.resolve(
            isOwn ? answer : { ...Object(answer), registerId: this.registers.get(to.compositeId) ?? registerId },
          );
        },
        (why) => receiver()?.reject(why),
      );
    });
  }

  private takeOut(read: OpenRead): OpenRead | undefined {
    const at = this.waiting.indexOf(read);
    return at < 0 ? undefined : this.waiting.splice(at, 1)[0];
  }
}

/** So much at once, and the rest waits. */
class Pool {
  private free: number;
  private readonly queue: (() => void)[] = [];

  constructor(workers: number) {
    this.free = workers;
  }

  async run<T>(work: () => Promise<T>): Promise<T> {
    if (this.free === 0) await new Promise<void>((resolve) => this.queue.push(resolve));
    else this.free--;
    try {
      return await work();
    } finally {
      const next = this.queue.shift();
      if (next === undefined) this.free++;
      else next();
    }
  }
}
