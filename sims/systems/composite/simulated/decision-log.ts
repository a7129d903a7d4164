/**
 * This file simulates a call to the decision log, from the request to the reply, with the faults of both. A caller always gets a reply. If its
 * request or the log's response is lost, that reply is "unknown", as after a timeout, and the caller cannot tell which of the two has happened.
 */
import { type ClientAnswer, refusesWriter, replyOfClient } from '../../../../model/composite/called-roles.ts';
import { replyEventFor } from '../../../../model/composite/rogue-writes.ts';
import { LOG_REPLIES, type LogReply } from '../../../../model/outputs.ts';
import { CAS_ABORT, CAS_COMMIT_GUARDED, READ, valueWrittenBy } from '../../../composite/log-accesses.ts';
import type { MachineEvent } from '../../../simulator/parties.ts';
import { observe, observeAtInstance } from './observations.ts';
import type { Composite, Instance, LogCall, Process } from './parties.ts';
import type { CompositeRun } from './run.ts';

/** A reply of the log is given by its index in `LOG_REPLIES`. A write is a compare-and-swap (CAS). */
export type LogReplyIndex = number;
const READ_UNKNOWN: LogReplyIndex = LOG_REPLIES.indexOf('READ.unknown');
const WRITE_UNKNOWN: LogReplyIndex = LOG_REPLIES.indexOf('CAS.unknown');
const WRITE_WON: LogReplyIndex = LOG_REPLIES.indexOf('CAS.won');
const WRITE_REFUSED_WITHOUT_VALUE: LogReplyIndex = LOG_REPLIES.indexOf('CAS.refused_no_value');

const EMPTY_REGISTER = 0;

/** This is what the log's machine does about an event. Only a faulty log reads first and `writes later`. */
type LogOutcome = LogReplyIndex | 'writes later' | 'no reply';

// ---- the request ----------------------------------------------------------------------------------------------------

/** An instance begins to read the log, or to write to it. It no longer waits for an earlier call. */
export function callLog(run: CompositeRun, caller: Instance, access: number): void {
  const { world } = run;
  const { party } = caller;
  observe(run, run.simulatorObservationIds.logInvoked(party.side, access), caller.composite, caller.child);
  const due = world.faultAt(party.logCallPoint);
  if (due?.fault === 'log unreachable') beginOutage(run, party, due.forMs);
  if (due?.fault === 'log down') beginOutageForAll(run, due.forMs);
  if (due?.fault === 'log gone') cutOffPermanently(run, party);
  const latency = due?.fault === 'log request delayed' ? due.delayMs : run.timing.latency;
  const call: LogCall = { caller, access, fault: due?.fault, isLie: false };
  caller.awaitedCall = call;
  world.schedule(world.now + latency, { kind: 'log request arrives', call });
}

/**
 * This function and the next two return the reply that the caller gets at this moment, if any. With `atomic` access, the effect and
 * the reply are one event, which vanishes if the caller has crashed. With `split` access, the request takes effect even then.
 */
export function requestArrives(run: CompositeRun, call: LogCall): LogReplyIndex | undefined {
  const { world } = run;
  const { caller } = call;
  const isAtomic = run.scenario.logAccess === 'atomic';
  if (isAtomic && !isAwaited(call)) return undefined;
  world.steps++;
  run.nameStep?.(`log access of ${caller.name}${isAtomic ? '' : ' takes effect'}`);
  if (!reachesLog(run, call)) return sendReply(run, call, 'no reply');
  if (call.access !== READ && caller.machine !== 'child') caller.composite.hasCoordinatorWritten = true;
  const event = eventAtLog(run, call);
  const additions = run.additions[caller.composite.index];
  if (additions?.hasLogClient === true && !isRefusedUnread(run, caller.composite, event)) {
    // A client runs at its caller, so it gets no request for which nobody waits.
    if (isAwaited(call)) additions.askLogClient(call);
    return undefined;
  }
  const outcome = stepLog(run, caller.composite, event);
  if (outcome !== 'writes later') return sendReply(run, call, outcome);
  world.schedule(world.now + run.timing.latency + latencyOfReply(run, call), { kind: 'log writes late', call });
  return undefined;
}

/** Whether the log refuses the writer or its handle. The built-in log makes these checks also if log clients keep its value. */
const isRefusedUnread = (run: CompositeRun, composite: Composite, event: MachineEvent): boolean =>
  run.compiled.programs.log
    .step(ownerOfRegister(run, composite).logState, event)
    .operations.some(({ type, argument }) => type === 'answer' && refusesWriter(LOG_REPLIES[argument]));

/** A log client has answered with this value. A decision takes effect when a client first reports it. */
export function clientAnswers(run: CompositeRun, call: LogCall, value: ClientAnswer): void {
  const { composite } = call.caller;
  const register = ownerOfRegister(run, composite);
  const write = value === 'COMMIT' ? run.events.log.primary.commit : run.events.log.primary.abort;
  const isDecision = value === 'COMMIT' || value === 'ABORT';
  const isNew = isDecision && run.compiled.programs.log.step(EMPTY_REGISTER, write).next !== register.logState;
  if (isNew) {
    register.logState = EMPTY_REGISTER;
    stepLog(run, composite, write);
  }
  const reply = replyOfClient(valueWrittenBy(call.access), value, isNew);
  sendReply(run, call, reply === undefined ? 'no reply' : LOG_REPLIES.indexOf(reply), 'split');
}

/** A faulty log (M-44) has read earlier and writes now, so other parties may have read in between. */
export function finishDelayedWrite(run: CompositeRun, call: LogCall): LogReplyIndex | undefined {
  const { writeAbort, writeCommit } = run.events.log;
  run.world.steps++;
  run.nameStep?.(`write of ${call.caller.name} at the log`);
  const outcome = stepLog(run, call.caller.composite, call.access === CAS_ABORT ? writeAbort : writeCommit);
  return sendReply(run, call, outcome);
}

export function replyArrives(run: CompositeRun, call: LogCall, reply: LogReplyIndex): LogReplyIndex | undefined {
  if (!isAwaited(call)) return undefined;
  run.world.steps++;
  run.nameStep?.(`log reply to ${call.caller.name}`);
  return reply;
}

const isAwaited = (call: LogCall): boolean => !call.caller.party.isDown && call.caller.awaitedCall === call;

function reachesLog({ world, rules }: CompositeRun, { caller, fault }: LogCall): boolean {
  /** CEF-LOG-08: in the profile without a decision log, the coordinator's own journal replaces the log, and children cannot ask it. */
  if (rules.profile === 'mitigation_nocdl' && caller.machine === 'child') return false;
  return fault !== 'log request lost' && world.now >= caller.party.logUnreachableUntil;
}

// ---- the log --------------------------------------------------------------------------------------------------------

/**
 * Some drafts let the log check a COMMIT, so the event says what such a check would find: a child has sent it, the composite's handle is revoked, or
 * too few children have promised (`commitUnproven`).
 */
function eventAtLog(run: CompositeRun, { caller, access, fault }: LogCall): MachineEvent {
  const { log } = run.events;
  const node = fault === 'log replica answers' ? log.replica : log.primary;
  if (access === READ) return node.read;
  if (access === CAS_ABORT) return node.abort;
  if (caller.machine === 'child') return log.commitByChild;
  if (access === CAS_COMMIT_GUARDED && caller.composite.isHandleRevoked) return log.commitRevoked;
  return run.haveEnoughPromised(caller.composite) ? node.commit : log.commitUnproven;
}

/** A faulty log keeps composites that have the same id in one register, which is that of the first. */
const sharesRegister = ({ scenario, rules }: CompositeRun): boolean => scenario.sameId && rules.cdlKey === 'id';

export const ownerOfRegister = (run: CompositeRun, composite: Composite): Composite =>
  sharesRegister(run) ? (run.composites[0] as Composite) : composite;

/** Gives an event to the log's machine for this composite, and records the observations of its reaction. */
export function stepLog(run: CompositeRun, composite: Composite, event: MachineEvent): LogOutcome {
  const owner = ownerOfRegister(run, composite);
  const { next, operations } = run.compiled.programs.log.step(owner.logState, event);
  owner.logState = next;
  let outcome: LogOutcome = 'no reply';
  for (const { type, argument } of operations) {
    if (type === 'answer') outcome = argument;
    else if (type === 'later') outcome = 'writes later';
    else if (type === 'observe') observeRegister(run, argument, composite);
  }
  return outcome;
}

/** If composites share a register, the others observe the same change as a foreign one. */
function observeRegister(run: CompositeRun, id: number, composite: Composite): void {
  observe(run, id, composite);
  if (!sharesRegister(run)) return;
  for (const other of run.composites) {
    if (other !== composite) observe(run, run.compiled.idAsForeignWrite(id), other);
  }
}

// ---- the reply ------------------------------------------------------------------------------------------------------

function sendReply(
  run: CompositeRun,
  call: LogCall,
  outcome: LogOutcome,
  logAccess = run.scenario.logAccess,
): LogReplyIndex | undefined {
  if (call.fault === 'log reply lost' && outcome === WRITE_WON)
    observeAtInstance(run, call.caller, run.simulatorObservationIds.replyLost);
  const reply = replyAsReceived(call, outcome);
  if (logAccess === 'atomic') return isAwaited(call) ? reply : undefined;
  run.world.schedule(run.world.now + latencyOfReply(run, call), { kind: 'log reply arrives', call, reply });
  return undefined;
}

/** A lost reply does not undo what the log has done. The caller only fails to learn of it. */
function replyAsReceived({ access, fault }: LogCall, outcome: LogOutcome): LogReplyIndex {
  const hasReplied = typeof outcome === 'number';
  if (!hasReplied || fault === 'log reply lost') return access === READ ? READ_UNKNOWN : WRITE_UNKNOWN;
  const isRefusedWrite = access !== READ && outcome !== WRITE_WON;
  return isRefusedWrite && fault === 'log refuses without value' ? WRITE_REFUSED_WITHOUT_VALUE : outcome;
}

/** Returns the reply that the caller's machine gets. It differs from the observed one only if a dishonest coordinator has made the write (`isLie`). */
export function replyToMachine({ access, isLie }: LogCall, reply: LogReplyIndex): LogReplyIndex {
  if (!isLie) return reply;
  const write = { operation: 'cas', value: access === CAS_ABORT ? 'ABORT' : 'COMMIT', isLie } as const;
  return LOG_REPLIES.indexOf(replyEventFor(write, LOG_REPLIES[reply] as LogReply));
}

const latencyOfReply = ({ world, timing }: CompositeRun, { caller }: LogCall): number =>
  world.faultAt(caller.party.logReplyPoint)?.delayMs ?? timing.latency;

// ---- outages --------------------------------------------------------------------------------------------------------

function beginOutage(run: CompositeRun, party: Process, forMs: number): void {
  const { world } = run;
  const until = world.endOfOutage(forMs);
  if (until <= party.logUnreachableUntil) return;
  if (party.logUnreachableUntil <= world.now) {
    for (const instance of party.instances) observeAtInstance(run, instance, run.simulatorObservationIds.logDown);
  }
  party.logUnreachableUntil = until;
  world.schedule(until, { kind: 'log outage ends', party });
}

function beginOutageForAll(run: CompositeRun, forMs: number): void {
  for (const party of run.parties) {
    if (party.role === 'sink' || run.coordinators.includes(party)) beginOutage(run, party, forMs);
  }
}

/** An outage ends, unless a longer one has begun meanwhile. */
export function endOutage(run: CompositeRun, party: Process): void {
  if (party.logUnreachableUntil > run.world.now) return;
  party.lastUnblockedAt = run.world.now;
  run.nameStep?.(`log reachable again for ${party.name}`);
  for (const instance of party.instances) observeAtInstance(run, instance, run.simulatorObservationIds.logUp);
}

/** This happens to at most one party. Another one must still reach the log, or no reading holds of the assumption A6, that the log answers in the end. */
function cutOffPermanently(run: CompositeRun, party: Process): void {
  if (run.isLogGone) return;
  run.isLogGone = true;
  party.logUnreachableUntil = Number.POSITIVE_INFINITY;
  for (const instance of party.instances) {
    observeAtInstance(run, instance, run.simulatorObservationIds.logDown);
    observeAtInstance(run, instance, run.simulatorObservationIds.logGone);
  }
}
