/**
 * Turns a statement to a database or to Redis into a message for `FaultPath`: it decides whether the statement is a fault point, which faults it can
 * get, and how they look on the connection. `store.ts` calls `passStatement` for each statement.
 *
 * `currentRun.isTrying` is true while faults may be injected, and its `root` is the run without faults. The program's *routine* is what it sends while it is
 * idle, such as polls, which get no faults. The kind `upkeep` means statements such as `BEGIN` and `SET`. `statement.send(false)` passes a statement on and
 * drops its response.
 *
 * `FaultPath` may first pause the message (`mayBeHeld`, or one of the `waits` of the fault `time-passes`). It then calls `admit` for the possible faults,
 * `open` with the event, and the transport's `carryOut` and `answer`. `meet` pauses a statement while a rival runs, and `lookups.noteFound` notes that the
 * file's store is in use.
 */
import type { Socket } from 'node:net';
import { type InstalledService, routeOf } from '../../../conformance/harness/effects-file/spec.ts';
import type { CallEvent, StatementResponse } from '../../../conformance/harness/events/events.ts';
import type { Statement } from '../../../conformance/harness/stores/engine.ts';
import { preciseTime } from '../../../conformance/io/clock.ts';
import { CALL_DELAYS } from '../clock/time.ts';
import { isToRedis } from '../history/calls.ts';
import { removesItem } from '../history/jobs.ts';
import { isAtStatement, placeOnEdge } from '../history/points.ts';
import { hasChangedRows } from '../history/statements.ts';
import { notSeenLine } from '../history/unseen.ts';
import { checkedEffectsOf, wordsOfQuery } from '../history/writers.ts';
import type { InterceptedMessage, PendingMessage, Transport } from '../messages/message.ts';
import type { Instance } from '../sandbox/instance.ts';
import type { NamedStatement, StoreContext } from './context.ts';
import { faultsAtStatement, isDurable, type StatementFault } from './statement-faults.ts';

export interface RelayedStatement {
  readonly currentRun: StoreContext;
  readonly service: InstalledService;
  /** Statements get only the faults that can make a difference. */
  readonly isPruned: boolean;
  readonly statement: Statement;
  /** The socket to the program. */
  readonly near: Socket;
  hangUp(): void;
}

/** Passes a statement on, with its fault. Returns its event, or undefined if it is not recorded. */
export async function passStatement(
  relayed: RelayedStatement,
  nameStatement: (currentRun: StoreContext) => NamedStatement | Promise<NamedStatement>,
): Promise<CallEvent | undefined> {
  const { currentRun, service, statement, near } = relayed;
  const isIgnored = service.ignore?.some((part) => statement.text.includes(part)) === true;
  if (currentRun.isTrying && isIgnored) currentRun.lookups.noteFound(service.place);
  const isRecorded = currentRun.isTrying || currentRun.phase !== undefined || currentRun.isRecordingStatements;
  const mayBeRoutine = currentRun.polls.isLearningRoutine;
  if (isIgnored || !isRecorded) currentRun.outputs.unrecordedCount++;
  if (isIgnored || !(isRecorded || mayBeRoutine)) return void (await statement.send(true));

  const caller = currentRun.deployment.callerOf(near);
  const asSent = currentRun.path.eventOf({ caller, callee: service.name, label: '' });
  const plain = await currentRun.scheduler.withClockHeld(() => nameStatement(currentRun));
  const named = withCallerAndStore(plain, caller, service);
  const { label, kind, tables, databases, branch, fields, scriptCalls, states, plainWrites } = named;
  const access = {
    ...(service.kind === 'redis' && { isRedis: true as const }),
    kind,
    tables,
    databases,
    connection: near.remotePort,
    isInTransaction: statement.isInTransaction,
    ...(branch && { branch }),
    ...(plainWrites && { plainWrites }),
  };
  let event: CallEvent = { ...asSent, label, fields, scriptCalls, states, isStatement: true, access, outcome: 'ok' };
  if (currentRun.isTrying && kind !== 'upkeep') currentRun.lookups.noteFound(service.place);
  if (isRecorded) event = (await currentRun.path.pass(messageOf(relayed, named, caller, event))) ?? event;
  else noteResponse(event, await statement.send(true));
  if (mayCommit(relayed, named) && statement.hasEndedTransaction?.()) access.isInTransaction = false;
  if (mayBeRoutine) learnRoutine(currentRun, named, event);
  return isRecorded ? event : undefined;
}

/** Puts the caller and the store before each name, as in `orders>db sql(COMMIT)`. */
function withCallerAndStore(
  named: NamedStatement,
  { service: caller }: Instance,
  store: InstalledService,
): NamedStatement {
  const { call, identity = call, transaction, commit } = named;
  const withEdge = (name: string) => placeOnEdge(caller.name, store.name, name);
  return {
    ...named,
    call: withEdge(store.kind === 'redis' ? named.label : call),
    identity: withEdge(identity),
    ...(transaction && { transaction: withEdge(transaction) }),
    ...(commit && { commit: { ...commit, call: withEdge(commit.call) } }),
  };
}

const nameInRoutine = ({ transaction, identity, call }: NamedStatement): string => transaction ?? identity ?? call;

/**
 * Notes a statement that came before the first request. A service may find its first job in the rows of the setup, so a write is not taken for
 * routine at once.
 */
function learnRoutine(currentRun: StoreContext, named: NamedStatement, event: CallEvent): void {
  const name = nameInRoutine(named);
  const mayHaveWritten = named.kind === 'commit' || (named.kind === 'write' && isToRedis(event));
  if (mayHaveWritten || hasChangedRows(event)) currentRun.polls.noticeIdleWrite(name);
  else {
    currentRun.polls.learnRoutine(name);
    Object.assign(event, { isRoutine: true });
  }
}

const mayCommit = ({ statement }: RelayedStatement, named: NamedStatement): boolean =>
  named.mayCommit === true && statement.hasEndedTransaction !== undefined;

function messageOf(
  relayed: RelayedStatement,
  named: NamedStatement,
  caller: Instance,
  facts: CallEvent,
): InterceptedMessage {
  const { currentRun, service, statement, near } = relayed;
  const { call: place, label, kind, commit } = named;
  const arrival: PendingMessage = { caller, place, label, isWrite: kind !== 'read', isGone: () => !near.readable };
  const isRoutine = isOfRoutine(currentRun, named);
  /** A stored failure may name a statement that the search leaves out, such as `XA START`. */
  const isLeftOut = kind === 'upkeep' && !currentRun.schedule.some(({ at }) => isAtStatement(at, place));
  const isPoint = !isCommitOfPoll(currentRun, named) && !isRoutine && !isLeftOut;
  const isWatched = currentRun.isTrying || facts.phase !== undefined;
  const waits =
    isDurable(kind, statement.isInTransaction) || mayCommit(relayed, named)
      ? CALL_DELAYS
      : (['a slow request'] as const);
  const open = (event: CallEvent) => {
    /** One sender's routine does not make a poll of another's statement. */
    if (event.fault === null && (!isRoutine || named.transaction !== undefined)) noticeRepeat(currentRun, named);
    const mayMeetBeforeCommit =
      commit !== undefined && event.fault === null && !statement.isInTransaction && !isRoutine;
    if (mayMeetBeforeCommit && currentRun.isTrying && service.kind === 'mysql')
      currentRun.unseen.push(notSeenLine('unheld-statement', { statement: label }));
    const beforeCommit = mayMeetBeforeCommit
      ? () => currentRun.meet({ ...arrival, place: commit.call, label: commit.label, isWrite: true })
      : undefined;
    return transportOf(relayed, event, beforeCommit);
  };
  return {
    ...arrival,
    callee: service.name,
    mayBeHeld: isPoint,
    ...(isPoint && isWatched && { waits }),
    admit: () => ({
      faults: faultsFor(relayed, named, facts.isOfWorker === true, caller.isWorker),
      isSpared: !isPoint || near.destroyed,
      facts: { ...facts, ...(isRoutine && { isRoutine }) },
      open,
    }),
  };
}

function transportOf(
  { statement, near, hangUp }: RelayedStatement,
  event: CallEvent,
  beforeCommit?: () => Promise<void>,
): Transport {
  let isReplyHeld = false;
  if (event.fault !== null) event.endedAt = preciseTime();
  return {
    async carryOut(_, reply) {
      isReplyHeld = reply === 'held';
      if (isReplyHeld) near.cork();
      noteResponse(event, await statement.send(reply !== 'lost', beforeCommit));
      event.doneAt = preciseTime();
      event.endedAt = event.doneAt;
    },
    async answer(what) {
      if (event.fault === 'serialization-failure') await statement.conflict?.(event.access?.kind === 'commit');
      else if (what === 'none') hangUp();
      else if (what !== 'true') await statement.fail();
      else if (isReplyHeld) {
        event.endedAt = preciseTime();
        near.uncork();
      }
    },
  };
}

function noteResponse(event: CallEvent, response: StatementResponse): void {
  const isLost = event.fault !== null;
  const server = isToRedis(event) ? 'Redis' : 'the database';
  event.response = isLost
    ? { ...response, kind: 'lost', ...(response.kind === 'error' && { wasError: true }) }
    : response;
  event.reply = isLost ? `${server} had answered ${response.text}` : response.text;
}

const isCommitOfPoll = ({ polls }: StoreContext, { transaction }: NamedStatement): boolean =>
  transaction !== undefined && polls.isKnownPoll(transaction);

/** Tells the run of a statement that an idle program might repeat. One that has got a fault is repeated for that reason. */
function noticeRepeat({ polls }: StoreContext, { call, commit, transaction }: NamedStatement): void {
  if (transaction !== undefined) polls.noticeCommit(transaction);
  else for (const place of [call, commit?.call ?? []].flat()) polls.noticeCall(place);
}

/** A stored failure may name a statement of the worker's routine, which then stays a fault point. */
function isOfRoutine(currentRun: StoreContext, named: NamedStatement): boolean {
  const { polls, schedule, root } = currentRun;
  const isStored = schedule.some(
    ({ at }) => isAtStatement(at, named.call) && !root?.points.some(({ id }) => id === at),
  );
  return polls.isRoutine(nameInRoutine(named)) && !(isStored && schedule.length === 1);
}

function faultsFor(
  relayed: RelayedStatement,
  named: NamedStatement,
  isOfJob: boolean,
  isOfWorker: boolean,
): readonly StatementFault[] {
  const { currentRun, service, statement, isPruned } = relayed;
  const kind = mayCommit(relayed, named) ? 'commit' : named.kind;
  /** A stored failure may name a fault that pruning leaves out. */
  const isScheduled = (name: StatementFault) =>
    currentRun.schedule.some(({ at, fault }) => fault === name && isAtStatement(at, named.call));
  /** In Redis, most commands of a worker are the bookkeeping of its library. */
  const isBookkeeping = isOfWorker && service.kind === 'redis' && !writesRecord(currentRun, named);
  /** The statement that takes a job is the worker's routine, and gets no kill after it. So a worker is also killed before its writes. */
  const isKilledBefore = isOfJob && !isBookkeeping && isDurable(kind, statement.isInTransaction);
  const faults = new Set([
    ...faultsAtStatement(kind, statement.isInTransaction, isPruned),
    ...faultsAtStatement(kind, statement.isInTransaction, false).filter(isScheduled),
    ...(isKilledBefore ? (['kill-before'] as const) : []),
  ]);
  const isConflictLeftOut = statement.isXaVerb === true && !isScheduled('serialization-failure');
  if (statement.conflict === undefined || isConflictLeftOut) faults.delete('serialization-failure');
  /** Many queues lose a job whose receipt they cannot note, and no code of the user can prevent that. A report names this limit. */
  if (isBookkeeping && named.followsPop === true && !removesItem(named))
    for (const fault of ['request-lost', 'error-before'] as const) faults.delete(fault);
  return [...faults];
}

/** Whether the command writes a key that the harness reads in order to count an effect. */
function writesRecord({ spec }: StoreContext, { tables }: NamedStatement): boolean {
  const queries = checkedEffectsOf(spec).map((effect) => routeOf(effect, 'list')?.run);
  const recordWords = wordsOfQuery(queries.join(' '));
  return tables.some((key) => recordWords.has(key.replace(/:.*/, '').toLowerCase()));
}
