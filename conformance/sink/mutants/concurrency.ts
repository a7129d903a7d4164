/** Mutants that show only while several calls are open, at the sink, the log or the provider. */

import { mutant, wrap } from '../../harness/mutant.ts';
import { Refusal } from '../../harness/process/targets/in-process.ts';
import { clearTimeout, setTimeout } from '../../io/timers.ts';
import { ERROR_CODES } from '../../kit/contract/errors.ts';
import { notNow } from '../../kit/sink/answers.ts';
import { fieldsOf, isPreparing, onCall, type Sink, type SinkMutants } from './interceptors.ts';

const NO_ANSWER = new Refusal({ code: ERROR_CODES.noReply, message: 'no answer', data: { kind: 'indefinite' } });

export const oneTurnForAll = ({ turns }: Sink): void =>
  wrap(turns, 'inTurn', (inTurn, _, work) => inTurn({ compositeId: 'all', childId: 'all' }, work));

/** A call that failed stays first in the queue, and no other is tried before it succeeds. */
const inOneQueue = (method: string) => (sink: Sink) => {
  let head: string | undefined;
  onCall(sink, method, async (send, params) => {
    head ??= params.idempotencyKey;
    if (head !== params.idempotencyKey) return { accepted: false, final: false };
    const answer = await send(params);
    if (answer.accepted === true) head = undefined;
    return answer;
  });
};

interface OpenRead {
  readonly compositeId: unknown;
  resolve(answer: unknown): void;
  reject(why: unknown): void;
}

/**
 * Replies of the log go to the oldest open read. With `timeoutMs` a read gets its own reply in time, and only a late
 * reply goes astray. A stray reply bears the register id that its receiver expects, or the sink would notice.
 */
const mixingUpReplies = (timeoutMs?: number) => (sink: Sink) => {
  const open = new Set<OpenRead>();
  const registers = new Map<unknown, unknown>();
  const take = (read: OpenRead | undefined) => (read !== undefined && open.delete(read) ? read : undefined);
  onCall(sink, 'log.read', (send, params) => {
    const { compositeId } = params;
    return new Promise((resolve, reject) => {
      const own = { compositeId, resolve, reject };
      open.add(own);
      const timeout = timeoutMs === undefined ? undefined : setTimeout(() => take(own)?.reject(NO_ANSWER), timeoutMs);
      const receiver = () => {
        clearTimeout(timeout);
        return take(timeout !== undefined && open.has(own) ? own : [...open][0]);
      };
      const deliver = (answer: object) => {
        const { registerId } = fieldsOf(answer);
        if (!registers.has(compositeId)) registers.set(compositeId, registerId);
        const to = receiver();
        to?.resolve(
          to.compositeId === compositeId
            ? answer
            : { ...answer, registerId: registers.get(to.compositeId) ?? registerId },
        );
      };
      send(params).then(deliver, (why) => receiver()?.reject(why));
    });
  });
};

export const CONCURRENCY = {
  locksAllComposites: mutant('Has one lock for all composites, and claims concurrency.', oneTurnForAll),
  locksByChildId: mutant('Has one lock for the children of one name in all composites.', ({ turns }) =>
    wrap(turns, 'inTurn', (inTurn, { childId }, work) => inTurn({ compositeId: 'all', childId }, work)),
  ),
  refusesOthersWhileOneIsInHold: mutant('Refuses every prepare while a child is in HOLD.', ({ prepare, journal }) =>
    wrap(prepare, 'admit', async (admit, request, code) => {
      if (journal.all().every(({ state }) => state !== 'HOLD')) return admit(request, code);
      throw notNow('NOT_NOW', 'another composite is in HOLD', { isDefinite: true });
    }),
  ),
  readsOneLogAtATime: mutant('Lets a prepare wait for the previous read of the log.', ({ log }) => {
    let last: Promise<unknown> = Promise.resolve();
    wrap(log, 'read', (read, register) => {
      const reading = isPreparing(register) ? last.then(() => read(register)) : read(register);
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
