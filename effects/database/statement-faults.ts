/** One statement on its way through the harness: it is recorded, may be held for a race or a delay, and gets the fault that is due. */
import type { Socket } from 'node:net';
import { preciseTime } from '../../io/clock.ts';
import { WAITS } from '../clock/time.ts';
import type { STORES } from '../file/flow-schema.ts';
import { allowed, routeOf } from '../file/spec.ts';
import { type CallEvent, PROGRAM, type StatementResponse } from '../history/events.ts';
import { removesItem } from '../history/jobs.ts';
import { parsePoint } from '../history/points.ts';
import { hasChangedRows } from '../history/statements.ts';
import { countedEffectsOf, wordsOfQuery } from '../history/writers.ts';
import type { Statement } from './engine.ts';
import type { Host, Named } from './host.ts';
import { faultsAt, isDurable, type StatementFault } from './statements.ts';

export interface Passing {
  readonly host: Host;
  readonly member: (typeof STORES)[number];
  /** Statements get only the faults that can make a difference. */
  readonly isPruned: boolean;
  readonly statement: Statement;
  /** The socket to the program. */
  readonly near: Socket;
  hangUp(): void;
}

/** A statement's event before it is known what becomes of it. */
export function statementEvent(
  { host, member, near }: Pick<Passing, 'host' | 'member' | 'near'>,
  { label, kind, tables }: Pick<Named, 'label' | 'kind' | 'tables'>,
  isInTransaction: boolean,
): CallEvent {
  return {
    type: 'call',
    from: PROGRAM,
    to: member,
    label,
    isStatement: true,
    access: { kind, tables, connection: near.remotePort, isInTransaction },
    worker: host.workers.ownerOf(near),
    incarnation: host.incarnation,
    phase: host.phase,
    sentAt: preciseTime(),
    fault: null,
    outcome: 'ok',
    reply: '',
    effect: null,
    verb: null,
    subject: '',
    key: null,
    changes: [],
    isReplay: false,
  };
}

/** Returns its event, unless it is not recorded. */
export async function passStatement(
  passing: Passing,
  nameIt: (host: Host) => Named | Promise<Named>,
): Promise<CallEvent | undefined> {
  const { host, member, statement, near } = passing;
  const isIgnored = host.spec[member]?.ignore?.some((part) => statement.text.includes(part)) === true;
  if (host.isTrying && isIgnored) host.lookups.find([member]);
  const isRecorded = host.isTrying || host.phase !== undefined || host.isRecordingStatements;
  const mayBeRoutine = host.polls.isLearningRoutine && host.workers.ownerOf(near) !== undefined;
  if (isIgnored || !(isRecorded || mayBeRoutine)) return void (await statement.send(true));

  const asSent = { incarnation: host.incarnation, phase: host.phase, sentAt: preciseTime() };
  const named = await host.scheduler.holding(() => nameIt(host));
  const event = { ...statementEvent(passing, named, statement.isInTransaction), ...asSent };
  if (isRecorded) await recordAndSend(passing, named, event);
  else noteResponse(event, await statement.send(true));
  /** A worker may find its first job in the rows of the setup, and that work is no routine. */
  if (mayBeRoutine && !hasChangedRows(event)) {
    host.polls.learnRoutine(named.transaction ?? named.call);
    Object.assign(event, { isRoutine: true });
  }
  return isRecorded && event.fault !== 'serialization-failure' ? event : undefined;
}

async function recordAndSend(passing: Passing, named: Named, event: CallEvent): Promise<void> {
  const { host, member, statement, near, hangUp } = passing;
  const { call: place, label, kind, commit } = named;
  const { worker, incarnation } = event;
  const isGone = () => !near.readable;
  const isWatched = host.isTrying || event.phase !== undefined;
  if (host.isTrying && kind !== 'upkeep') host.lookups.find([member]);
  const isRoutine = worker !== undefined && isWorkerRoutine(host, named);
  const isPoint = !noticePoll(host, named) && !isRoutine && kind !== 'upkeep';

  if (isPoint) await host.meet({ place, label, isWrite: kind !== 'read', worker, isGone });
  const waits = isDurable(kind, statement.isInTransaction) ? WAITS : (['a slow request'] as const);
  const wait = isPoint && isWatched ? host.time?.at(place, waits) : undefined;
  if (wait === 'a slow request') await host.time?.hold(label, isGone);

  const faults = faultsFor(passing, named, worker !== undefined);
  const fault = (isPoint && !near.destroyed ? host.faultAt(place, faults) : undefined) ?? null;
  const exposure = isPoint ? host.exposureAt(place, faults) : { point: undefined, isExcluded: faults.length === 0 };
  host.record(
    Object.assign(event, { fault, exposure, outcome: fault === null ? 'ok' : 'unknown' }, isRoutine && { isRoutine }),
  );
  if (fault !== null) host.disturbed(0);
  if (fault === 'serialization-failure') return void (await statement.conflict?.(kind === 'commit'));

  if (fault !== 'kill-before' && fault !== 'request-lost') {
    const mayMeetBeforeCommit = commit !== undefined && fault === null && !statement.isInTransaction && !isRoutine;
    const beforeCommit = mayMeetBeforeCommit
      ? () => host.meet({ place: commit.call, label: commit.label, isWrite: true, worker, isGone })
      : undefined;
    if (wait === 'a slow reply') near.cork();
    const response = await statement.send(fault === null && wait !== 'downtime', beforeCommit);
    event.doneAt = preciseTime();
    noteResponse(event, response);
    if (wait === 'a slow reply') await host.time?.hold(`the reply to ${label}`, isGone).finally(() => near.uncork());
  }
  event.endedAt = preciseTime();
  if (wait === 'downtime') await host.time?.crash(hangUp, worker);
  const isKill = fault === 'kill-after' || fault === 'kill-before';
  if (isKill && host.incarnation === incarnation) await host.killCaller(worker);
  if (fault !== null) hangUp();
}

function noteResponse(event: CallEvent, response: StatementResponse): void {
  const isLost = event.fault !== null;
  const server = event.to === 'redis' ? 'Redis' : 'the database';
  event.response = isLost ? { ...response, kind: 'lost' } : response;
  event.reply = isLost ? `${server} had answered ${response.text}` : response.text;
}

/** Tells the run of a statement that an idle program might repeat. Returns whether it is the commit of a known poll. */
function noticePoll({ polls }: Host, { call, commit, transaction }: Named): boolean {
  if (transaction !== undefined) {
    polls.noticeCommit(transaction);
    return polls.isKnownPoll(transaction);
  }
  polls.noticeCall(call);
  if (commit !== undefined) polls.noticeCall(commit.call);
  return false;
}

/** A stored failure may name a statement of the worker's routine, which then stays a fault point. */
function isWorkerRoutine({ polls, schedule, root }: Host, { call, transaction }: Named): boolean {
  const isStored = schedule.some(
    ({ at }) => parsePoint(at).place === call && !root?.points.some(({ id }) => id === at),
  );
  return polls.isRoutine(transaction ?? call) && !(isStored && schedule.length === 1);
}

function faultsFor(passing: Passing, named: Named, isOfWorker: boolean): readonly StatementFault[] {
  const { host, statement, isPruned } = passing;
  /** A stored failure may name a fault that pruning leaves out. */
  const isScheduled = (name: StatementFault) =>
    host.schedule.some(({ at, fault }) => fault === name && parsePoint(at).place === named.call);
  const faults = [
    ...faultsAt(named.kind, statement.isInTransaction, isPruned),
    ...faultsAt(named.kind, statement.isInTransaction, false).filter(isScheduled),
    ...(isOfWorker && isDurable(named.kind, statement.isInTransaction) ? faultsBeforeJobWrite(passing, named) : []),
  ];
  return allowed([...new Set(faults)], host.spec);
}

/**
 * The statement that takes a job is the worker's routine, and gets no kill after it. So a worker is also killed before its writes,
 * and loses them on the way, which for the last one is a lost acknowledgement. In Redis most commands of a worker are the
 * bookkeeping of its library, so only those get these faults that write a counted record or remove a job.
 */
function faultsBeforeJobWrite({ host, member }: Passing, named: Named): readonly StatementFault[] {
  const queries = countedEffectsOf(host.spec).map((effect) => routeOf(effect, 'list')?.run);
  const recordWords = wordsOfQuery(queries.join(' '));
  const writesRecord = named.tables.some((key) => recordWords.has(key.replace(/:.*/, '').toLowerCase()));
  if (member === 'database' || writesRecord) return ['kill-before', 'request-lost'];
  return removesItem(named) ? ['request-lost'] : [];
}
