/**
 * One rule says whether a job that was given up has *vanished*, for databases, Redis, brokers and the data folder alike:
 * 1. The harness has seen a plain delete or acknowledgement of the job, at a store without a trigger or a route for dead letters.
 * 2. The job has left no other record.
 *
 * Whatever the harness cannot read, such as a script of Redis, counts as a record.
 *
 * A call's `sort` is `call` if it goes to another service, and `publish`, `deliver` or `ack` at a broker. It `isRoutine` if the program also sends it while
 * idle. The harness cannot read the servers under the file's `allow`. Of a write's verbs, `clears` removes all items, and `changes` adds none.
 */
import { formOf, isRead, type Spec } from '../../../conformance/harness/effects-file/spec.ts';
import {
  type CallEvent,
  CLIENT,
  callsIn,
  isUnclear,
  type PlainWrite,
} from '../../../conformance/harness/events/events.ts';
import { isCallByProgram } from '../history/calls.ts';
import { type ClientOperation, type RunHistory, requestsOf } from '../history/history.ts';
import { hasFoundNothing, hasWritten } from '../history/statements.ts';
import { timeOf } from '../history/time.ts';

/** What one kind of store shows of the job: whether the job was removed from it, and whether it keeps a record of the job. */
interface JobStatus {
  readonly isRemoved: boolean;
  readonly hasRecord: boolean;
}

/** Whether the call is the job's, and not the request's. */
type IsOfJob = (call: CallEvent) => boolean;

export function jobLeftNoRecord(operation: ClientOperation, spec: Spec, history: RunHistory): boolean {
  const [request] = requestsOf(operation, history);
  const calls = callsIn(history.events).filter((call) => request === undefined || timeOf(call) >= timeOf(request));
  /** A statement does not say for which order it is. */
  const hasOtherOrder =
    (formOf(spec) === 'actions' && history.orders.length > 1) ||
    calls.some(({ from, subject }) => from === CLIENT && subject !== operation.order);
  if (hasOtherOrder || (spec.allow ?? []).length > 0) return false;

  const own = calls.filter(isCallByProgram);
  const firstError = own.find((call) => call.fault !== null && isUnclear(call));
  const followsError = (call: CallEvent) => firstError !== undefined && timeOf(call) > timeOf(firstError);
  const isOfJob: IsOfJob = (call) => call.isOfWorker === true || followsError(call);
  const { hasRemovedOrder = false, hasOtherWrites = false } = history.folder ?? {};
  const writes = own.filter((call) => hasWritten(call, history.events));
  const statuses: readonly JobStatus[] = [
    statusInStores(writes, isOfJob),
    statusAtBrokers(own),
    { isRemoved: hasRemovedOrder, hasRecord: hasOtherWrites },
  ];
  /** Another service may have got the job, or a provider may have been asked to alert a person. */
  const mayPassJobOn = (call: CallEvent) =>
    call.sort === 'call'
      ? isOfJob(call)
      : call.sort === undefined && !call.isStatement && !isRead(call.verb) && followsError(call);
  const isPassedOn = own.some((call) => call.outcome === 'ok' && mayPassJobOn(call));
  return statuses.some(({ isRemoved }) => isRemoved) && !statuses.some(({ hasRecord }) => hasRecord) && !isPassedOn;
}

interface Write extends PlainWrite {
  readonly call: CallEvent;
}

const isRemoval = ({ verb }: PlainWrite): boolean => verb === 'removes' || verb === 'clears';

/**
 * Returns the plain writes of a statement, which are those that the harness understands, such as a simple INSERT. Each has a collection (a table or a key) that
 * names its store too. A poll that has found nothing has none.
 */
function plainWritesOf(call: CallEvent): readonly Write[] {
  const { plainWrites = [], databases = [] } = call.access ?? {};
  if (plainWrites.some(isRemoval) && hasFoundNothing(call)) return [];
  return plainWrites.map(({ collection, verb }) => ({
    call,
    verb,
    collection: `${call.to} ${databases} ${collection}`,
  }));
}

/** Whether these writes to one collection end with a removal, and have removed all that they have added. */
function leaveNothing(writes: readonly Write[]): boolean {
  let items = 0;
  for (const { verb, call } of writes) {
    const count = call.response?.rowCount ?? 1;
    if (verb === 'clears') items = 0;
    else if (verb === 'removes') items = Math.max(0, items - count);
    else if (verb !== 'changes') items += count;
  }
  return items === 0 && writes.slice(-1).some(isRemoval);
}

/** Looks for the job in databases and Redis. A worker's claim on the job, or a count of tries, is no record if it was removed with the job. */
function statusInStores(statements: readonly CallEvent[], isOfJob: IsOfJob): JobStatus {
  const writes = statements.flatMap(plainWritesOf);
  const isEmptied = ({ collection }: Write) => leaveNothing(writes.filter((each) => each.collection === collection));
  const isQueueing = (write: Write) => write.verb === 'adds' && !isOfJob(write.call);
  /** What the request has removed by itself, such as its lock, was not the job. */
  const isRemovedByJob = ({ collection }: Write) =>
    writes.some((each) => each.collection === collection && isRemoval(each) && isOfJob(each.call));
  const hasUnreadableWrite = statements.some((call) => isOfJob(call) && call.access?.plainWrites === undefined);
  return {
    isRemoved: writes.some((write) => isQueueing(write) && isRemovedByJob(write) && isEmptied(write)),
    hasRecord:
      hasUnreadableWrite || writes.some((write) => isOfJob(write.call) && !isRemoval(write) && !isEmptied(write)),
  };
}

/** A message is gone if it was delivered, and its last delivery was acknowledged. A rejected one may be routed on by the broker's policy. */
function statusAtBrokers(calls: readonly CallEvent[]): JobStatus {
  const messages = calls.filter(({ isRoutine, fault }) => isRoutine !== true && fault !== 'request-lost');
  const [publications, deliveries, receipts] = (['publish', 'deliver', 'ack'] as const).map((wanted) =>
    messages.filter(({ sort }) => sort === wanted),
  ) as [CallEvent[], CallEvent[], CallEvent[]];
  const acknowledgements = receipts.filter(
    ({ label, hasDeadLetterRoute }) => /^ack\b/.test(label) && !hasDeadLetterRoute,
  );
  const isFollowedBy = (later: readonly CallEvent[]) => (call: CallEvent) =>
    later.some((each) => timeOf(each) > timeOf(call));
  const isAcknowledged = (delivery: CallEvent) =>
    isFollowedBy(acknowledgements.filter(({ from }) => from === delivery.from))(delivery);
  const isDrained =
    acknowledgements.length >= publications.length &&
    publications.every(isFollowedBy(deliveries)) &&
    deliveries.every(isAcknowledged);
  return { isRemoved: acknowledgements.length > 0, hasRecord: !isDrained };
}
