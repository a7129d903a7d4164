/**
 * Mutants in which one child blocks or disturbs another: by a shared lock, a shared queue, or replies that get mixed up. `wrapOutgoingCall` wraps the sink's
 * calls of one method of the log or the provider. `turns.inTurn(child, work)` runs work under the lock of a child.
 */

import { mutant, wrap } from '../../harness/mutant.ts';
import { Refusal } from '../../harness/process/targets/in-process.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import { retryableError } from '../../kit/sink/answers.ts';
import { fieldsOf, isReadBeforePromise, type Sink, type SinkMutants, wrapOutgoingCall } from './interceptors.ts';

const NO_ANSWER = new Refusal({ code: ERROR_CODES.noReply, message: 'no answer', data: { kind: 'indefinite' } });

/** Makes all children share one lock. */
export const useOneLockForAll = ({ turns }: Sink): void =>
  wrap(turns, 'inTurn', (inTurn, _, work) => inTurn({ compositeId: 'all', childId: 'all' }, work));

/** A call that failed stays first in the queue, and no other is tried before it succeeds. */
const inOneQueue = (method: string) => (sink: Sink) => {
  let head: string | undefined;
  wrapOutgoingCall(sink, method, async (send, params) => {
    head ??= params.idempotencyKey;
    if (head !== params.idempotencyKey) return { accepted: false, final: false };
    const answer = await send(params);
    if (answer.accepted === true) head = undefined;
    return answer;
  });
};

/** A read of the log whose caller still waits. */
interface OpenRead {
  readonly compositeId: unknown;
  resolve(answer: unknown): void;
  reject(why: unknown): void;
}

/**
 * Gives replies of the log to the wrong read. Suppose that the reads A and B are sent in this order.
 *
 * - Without `timeoutMs`, every reply goes to the oldest open read. If B's reply comes first, A gets it.
 * - With `timeoutMs`, a reply in time goes to its own read. If A has timed out, its late reply goes to B.
 */
const mixingUpReplies = (timeoutMs?: number) => (sink: Sink) => {
  // The set keeps the order of the reads, with the oldest first.
  const openReads = new Set<OpenRead>();
  /** The id by which the log names each composite's register in its replies. */
  const registerIds = new Map<unknown, unknown>();

  function timeOut(read: OpenRead): void {
    if (openReads.delete(read)) read.reject(NO_ANSWER);
  }

  /** Chooses the read that gets the reply to `sender`. That read is no longer open then. */
  function takeReceiver(sender: OpenRead): OpenRead | undefined {
    const [oldest] = openReads;
    const getsOwnReply = timeoutMs !== undefined && openReads.has(sender);
    const receiver = getsOwnReply ? sender : oldest;
    if (receiver !== undefined) openReads.delete(receiver);
    return receiver;
  }

  /** A misdelivered reply gets the register id that its receiver expects, or the sink would notice the mistake. */
  function deliver(sender: OpenRead, answer: object): void {
    const { registerId } = fieldsOf(answer);
    if (!registerIds.has(sender.compositeId)) registerIds.set(sender.compositeId, registerId);
    const receiver = takeReceiver(sender);
    if (receiver === undefined) return;
    if (receiver.compositeId === sender.compositeId) receiver.resolve(answer);
    else receiver.resolve({ ...answer, registerId: registerIds.get(receiver.compositeId) ?? registerId });
  }

  wrapOutgoingCall(sink, 'log.read', (send, params) => {
    return new Promise((resolve, reject) => {
      const read = { compositeId: params.compositeId, resolve, reject };
      openReads.add(read);
      const timer = timeoutMs === undefined ? undefined : setTimeout(() => timeOut(read), timeoutMs);
      send(params).then(
        (answer) => {
          clearTimeout(timer);
          deliver(read, answer);
        },
        (why) => {
          clearTimeout(timer);
          takeReceiver(read)?.reject(why);
        },
      );
    });
  });
};

export const CONCURRENCY = {
  locksAllComposites: mutant('Has one lock for all composites, and claims concurrency.', useOneLockForAll),
  locksByChildId: mutant('Has one lock for the children of one name in all composites.', ({ turns }) =>
    wrap(turns, 'inTurn', (inTurn, { childId }, work) => inTurn({ compositeId: 'all', childId }, work)),
  ),
  refusesOthersWhileOneIsInHold: mutant('Refuses every prepare while a child is in HOLD.', ({ prepare, journal }) =>
    wrap(prepare, 'admit', async (admit, request, code) => {
      if (journal.all().every(({ state }) => state !== 'HOLD')) return admit(request, code);
      throw retryableError('NOT_NOW', 'another composite is in HOLD', { isDefinite: true });
    }),
  ),
  readsOneLogAtATime: mutant('Lets a prepare wait for the previous read of the log.', ({ log }) => {
    let last: Promise<unknown> = Promise.resolve();
    wrap(log, 'read', (read, register) => {
      const reading = isReadBeforePromise(register) ? last.then(() => read(register)) : read(register);
      last = reading;
      return reading;
    });
  }),
  hasThreeWorkers: mutant('Serves three messages at once, and the others wait.', (sink) => {
    const waiting: (() => void)[] = [];
    let calls = 0;
    wrap(sink, 'handle', async (handle, method, params) => {
      if (!['sink.prepare', 'sink.commit', 'sink.abort'].includes(method)) return handle(method, params);
      if (++calls > 3) await new Promise<void>((resolve) => waiting.push(resolve));
      return handle(method, params).finally(() => {
        calls--;
        waiting.shift()?.();
      });
    });
  }),
  postsInOneQueue: mutant('Lets a failing post block all others.', inOneQueue('world.post')),
  releasesInOneQueue: mutant('Lets a failing release block all others.', inOneQueue('world.release')),
  givesRepliesToTheOldestCall: mutant("Matches the log's replies to its reads by order.", mixingUpReplies()),
  givesLateRepliesToOpenCalls: mutant('Gives a late reply of the log to another read.', mixingUpReplies(1000)),
} satisfies SinkMutants;
