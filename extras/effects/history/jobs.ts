/**
 * Infers from the recorded calls where a worker (a process for background work) took each job from its queue, and where it acknowledged the job. It
 * knows no queue library, only statements. For example, `BRPOPLPUSH jobs active` takes a job, and a later `LREM active` acknowledges it.
 *
 * A call with `isRoutine` is one that the idle program also sends, such as a poll. A *start*
 * is one incarnation of a worker, from its launch to its next restart.
 */
import { type CallEvent, callsIn, type Event, isCrash } from '../../../conformance/harness/events/events.ts';
import { isCallByProgram, isRestart, isToRedis } from './calls.ts';
import { hasFoundNothing, hasWritten, onlyManagesConnection, shareTable } from './statements.ts';
import { sentAt, timeOf } from './time.ts';

/** The commands of Redis that take an item out of a list, a sorted set or a stream, and put it nowhere else. */
const REDIS_REMOVAL = /(^|; )(B?[LR]POP|B?[LZ]MPOP|B?ZPOPM(IN|AX)|SPOP|LREM|ZREM|XACK|XDEL) /;
/** A job that was popped is safe only if it is put into another collection, such as a set of the jobs under way. A script may do that. */
const REDIS_ADDITION = /(^|; )([LR]PUSH|[SXZ]ADD|EVAL|EVALSHA|FCALL) /;
const SQL_REMOVAL = /\bdelete from\b/i;

export const removesItem = ({ label }: Pick<CallEvent, 'label'>): boolean =>
  REDIS_REMOVAL.test(label) || SQL_REMOVAL.test(label);

/** Whether the worker makes this call only when it has a job. */
export const isJobCall = (call: CallEvent): boolean =>
  call.isOfWorker === true && call.isRoutine !== true && !onlyManagesConnection(call);

/**
 * Whether a call that is no statement shows real work: it makes or reads an effect (`verb`), got a fault, has the order's id in its bytes
 * (`exchange`), or goes to another service or a broker (`sort`). Any other may be a ping or a poll.
 */
export const isSignificantOutsideCall = ({ isStatement, verb, fault, exchange, sort }: CallEvent): boolean =>
  isStatement !== true && (verb !== null || fault !== null || exchange === 'order' || sort !== undefined);

export const isWorkerCrash = (event: Event): boolean =>
  event.type === 'note' && isCrash(event) && event.isOfWorker === true;

export const isWorkerRestart = (event: Event): boolean =>
  event.type === 'note' && isRestart(event) && event.isOfWorker === true;

export const hasFaultAtWorker = (events: readonly Event[]): boolean =>
  events.some(
    (event) => isWorkerCrash(event) || (event.type === 'call' && event.isOfWorker === true && event.fault !== null),
  );

/** One delivery of a job to a worker. A queue in files or behind an unseen port shows neither of its two statements. */
export interface Delivery {
  readonly taken: CallEvent | undefined;
  /** The statement that has removed the job or marked it as done. For a plain pop, it is the one that took the job. */
  readonly acknowledged: CallEvent | undefined;
  /** What the worker did with the job. */
  readonly calls: readonly CallEvent[];
}

const hasFoundItem = (call: CallEvent): boolean =>
  call.isStatement === true && !onlyManagesConnection(call) && !hasFoundNothing(call);

/** The queue is known only by the tables and keys that the rest of the program has written. */
interface Queue {
  touchesQueue(call: CallEvent): boolean;
  isSignOfJob(call: CallEvent): boolean;
}

function queueIn(events: readonly Event[]): Queue {
  const producerWrites = callsIn(events).filter(
    (call) => isCallByProgram(call) && !call.isOfWorker && hasWritten(call, events),
  );
  const isQueueSeen = producerWrites.some(({ access }) => access !== undefined && access.tables.length > 0);
  const touchesQueue = (call: CallEvent) => producerWrites.some((write) => shareTable(write, call));
  /** A slow timer of the library also sends statements that are no routine. Only a job comes from the queue, or calls a provider. */
  const isSignOfJob = (call: CallEvent) => {
    if (call.isStatement !== true) return isJobCall(call) && isSignificantOutsideCall(call);
    // A worker may ask for the length of its queue when it starts. In Redis, no read takes a job.
    if (isToRedis(call) && call.access?.kind === 'read') return false;
    return isQueueSeen ? touchesQueue(call) && (isJobCall(call) || hasFoundItem(call)) : isJobCall(call);
  };
  return { touchesQueue, isSignOfJob };
}

function firstJobCallOf(calls: readonly CallEvent[], { isSignOfJob }: Queue): CallEvent | undefined {
  const firstSignOfJob = calls.findIndex(isSignOfJob);
  return firstSignOfJob < 0 ? undefined : calls.slice(firstSignOfJob).find(isJobCall);
}

/** Returns the call with which the worker began a job, from the event with this index on. A heartbeat before the job does not count. */
export function firstJobCallIn(events: readonly Event[], firstEvent = 0): CallEvent | undefined {
  const callsOfWorker = callsIn(events.slice(firstEvent)).filter(({ isOfWorker }) => isOfWorker);
  return firstJobCallOf(callsOfWorker, queueIn(events));
}

/** Whether the worker has looked at a table that the program has written, from the event with this index on, and has found nothing. */
export function hasPolledInVain(events: readonly Event[], firstEvent: number): boolean {
  const { touchesQueue } = queueIn(events);
  const isEmptyPoll = (call: CallEvent) => call.isOfWorker === true && touchesQueue(call) && hasFoundNothing(call);
  return callsIn(events.slice(firstEvent)).some(isEmptyPoll);
}

/**
 * Returns the deliveries to all workers. A statement that a worker sent just before its end may be read after it, so a start lasts until the next
 * one begins.
 */
export function deliveriesIn(events: readonly Event[]): readonly Delivery[] {
  const calls = callsIn(events);
  const queue = queueIn(events);
  const restarts = events.filter(isWorkerRestart);
  const starts = new Map<string, CallEvent[]>();
  for (const call of calls.filter(({ isOfWorker }) => isOfWorker).toSorted((a, b) => sentAt(a) - sentAt(b))) {
    const earlierRestarts = restarts.filter(
      (restart) => restart.type === 'note' && restart.party === call.from && timeOf(restart) < sentAt(call),
    );
    const start = `${call.from} ${earlierRestarts.length}`;
    starts.set(start, [...(starts.get(start) ?? []), call]);
  }
  return [...starts.values()].flatMap((ofStart) => deliveriesOfStart(ofStart, queue, events));
}

/** The first job of a start shows which statement takes one. Each later success of that statement before more work begins another. */
function deliveriesOfStart(calls: readonly CallEvent[], queue: Queue, events: readonly Event[]): readonly Delivery[] {
  const { touchesQueue } = queue;
  const firstJobCall = firstJobCallOf(calls, queue);
  if (firstJobCall === undefined) return [];
  const polls = calls.slice(0, calls.indexOf(firstJobCall)).filter((call) => call.isRoutine && hasFoundItem(call));
  const isTakeItself = hasFoundItem(firstJobCall) && touchesQueue(firstJobCall);
  const firstTake = polls.findLast(touchesQueue) ?? polls.at(-1) ?? (isTakeItself ? firstJobCall : undefined);
  if (firstTake === undefined) return [{ taken: undefined, acknowledged: undefined, calls: calls.filter(isJobCall) }];

  const isTakeAgain = (call: CallEvent) =>
    call.isRoutine === true && call.label === firstTake.label && hasFoundItem(call);
  const takes = [firstTake, ...calls.slice(calls.indexOf(firstTake) + 1).filter(isTakeAgain)];
  return takes.flatMap((taken, index) => {
    const next = takes[index + 1];
    const work = calls.slice(calls.indexOf(taken) + 1, next && calls.indexOf(next)).filter(isJobCall);
    if (work.length === 0 && taken.isRoutine) return [];
    return { taken, acknowledged: acknowledgementOf(taken, work, events), calls: work };
  });
}

/**
 * Returns the last statement that removed something from the queue. If there is none, it returns the take itself if that removed the job and kept no
 * copy, or else the last write to the queue after the job's first effect.
 */
function acknowledgementOf(
  taken: CallEvent,
  work: readonly CallEvent[],
  events: readonly Event[],
): CallEvent | undefined {
  /** In Redis a queue has several keys, such as one for the jobs that are under way. */
  const isInQueue = (call: CallEvent) => call.to === taken.to && (isToRedis(call) || shareTable(call, taken));
  const queueWrites = work.filter((call) => isInQueue(call) && hasWritten(call, events));
  const removal = queueWrites.findLast(removesItem);
  if (removal !== undefined) return removal;

  const firstEffect = work.findIndex((call) => !call.isStatement || (hasWritten(call, events) && !isInQueue(call)));
  const followsEffect = (call: CallEvent) => firstEffect >= 0 && work.indexOf(call) > firstEffect;
  const isKeptElsewhere = queueWrites.some(
    (write) => !followsEffect(write) && (!isToRedis(write) || REDIS_ADDITION.test(write.label)),
  );
  if (removesItem(taken) && !isKeptElsewhere) return taken;
  return queueWrites.findLast(followsEffect);
}
