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
  { label, kind, tables, branch }: Pick<Named, 'label' | 'kind' | 'tables' | 'branch'>,
  isInTransaction: boolean,
): CallEvent {
  return {
    type: 'call',
    from: PROGRAM,
    to: member,
    label,
    isStatement: true,
    access: { kind, tables, connection: near.remotePort, isInTransaction, ...(branch && { branch }) },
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
  if (hasChangedRows(event)) host.polls.noticeChange(named.call);
  return isRecorded ? event : undefined;
}

async function recordAndSend(passing: Passing, named: Named, event: CallEvent): Promise<void> {
  const { host, member, statement, near, hangUp } = passing;
  const { call: place, label, kind, commit } = named;
  const { worker, incarnation } = event;
  const isGone = () => !near.readable;
  const isWatched = host.isTrying || event.phase !== undefined;
  if (host.isTrying && kind !== 'upkeep') host.lookups.find([member]);
  const isRoutine = worker !== undefined && isWorkerRoutine(host, named);
  /** A stored failure may name a statement that the search leaves out, such as `XA START`. */
  const isLeftOut = kind === 'upkeep' && !host.schedule.some(({ at }) => parsePoint(at).place === place);
  const isPoint = !isCommitOfPoll(host, named) && !isRoutine && !isLeftOut;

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
  if (fault === null) noticeRepeat(host, named);
  else host.disturbed(0);
  if (fault === 'serialization-failure') return void (await statement.conflict?.(kind === 'commit'));
  if (fault === 'error-before') {
    event.endedAt = preciseTime();
    return void (await statement.fail());
  }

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
  event.response = isLost
    ? { ...response, kind: 'lost', ...(response.kind === 'error' && { wasError: true }) }
    : response;
  event.reply = isLost ? `${server} had answered ${response.text}` : response.text;
}

const isCommitOfPoll = ({ polls }: Host, { transaction }: Named): boolean =>
  transaction !== undefined && polls.isKnownPoll(transaction);

/** Tells the run of a statement that an idle program might repeat. One that has got a fault is repeated for that reason. */
function noticeRepeat({ polls }: Host, { call, commit, transaction }: Named): void {
  if (transaction !== undefined) polls.noticeCommit(transaction);
  else for (const place of [call, commit?.call ?? []].flat()) polls.noticeCall(place);
}

/** A stored failure may name a statement of the worker's routine, which then stays a fault point. */
function isWorkerRoutine({ polls, schedule, root }: Host, { call, transaction }: Named): boolean {
  const isStored = schedule.some(
    ({ at }) => parsePoint(at).place === call && !root?.points.some(({ id }) => id === at),
  );
  return polls.isRoutine(transaction ?? call) && !(isStored && schedule.length === 1);
}

function faultsFor(passing: Passing, named: Named, isOfWorker: boolean): readonly StatementFault[] {
  const { host, member, statement, isPruned } = passing;
  /** A stored failure may name a fault that pruning leaves out. */
  const isScheduled = (name: StatementFault) =>
    host.schedule.some(({ at, fault }) => fault === name && parsePoint(at).place === named.call);
  /** In Redis, most commands of a worker are the bookkeeping of its library. */
  const isBookkeeping = isOfWorker && member === 'redis' && !writesRecord(host, named);
  /** The statement that takes a job is the worker's routine, and gets no kill after it. So a worker is also killed before its writes. */
  const isKilledBefore = isOfWorker && !isBookkeeping && isDurable(named.kind, statement.isInTransaction);
  const faults = new Set([
    ...faultsAt(named.kind, statement.isInTransaction, isPruned),
    ...faultsAt(named.kind, statement.isInTransaction, false).filter(isScheduled),
    ...(isKilledBefore ? (['kill-before'] as const) : []),
  ]);
  const isConflictLeftOut = statement.isXaVerb === true && !isScheduled('serialization-failure');
  if (statement.conflict === undefined || isConflictLeftOut) faults.delete('serialization-failure');
  /** Many queues lose a job whose receipt they cannot note, and no code of the user can prevent that. A report names this limit. */
  if (isBookkeeping && named.followsPop === true && !removesItem(named))
    for (const fault of ['request-lost', 'error-before'] as const) faults.delete(fault);
  return allowed([...faults], host.spec);
}

/** Whether the command writes a key that a book or a list reads. */
function writesRecord({ spec }: Host, { tables }: Named): boolean {
  const queries = countedEffectsOf(spec).map((effect) => routeOf(effect, 'list')?.run);
  const recordWords = wordsOfQuery(queries.join(' '));
  return tables.some((key) => recordWords.has(key.replace(/:.*/, '').toLowerCase()));
}
