/** An access to the decision log, from its call to its reply, with the faults on both ways. */
import { LOG_REPLIES } from '../../model/outputs.ts';
import { CAS_ABORT, CAS_COMMIT_GUARDED, READ } from '../composite/compiled-draft.ts';
import { ANSWER, END, LATER, OBSERVE, OPERATIONS } from '../composite/machine-program.ts';
import { LOG_ACCESS, LOG_REPLY, LOG_UP, LOG_WRITE } from './entries.ts';
import * as menu from './menus.ts';
import { observe, observeAbout } from './observations.ts';
import { CHILD_SIDE, NO_CHILD } from './roster.ts';
import { NO_PARTY, type RunState } from './run-state.ts';

const READ_UNKNOWN = LOG_REPLIES.indexOf('READ.unknown');
const CAS_UNKNOWN = LOG_REPLIES.indexOf('CAS.unknown');
const CAS_WON = LOG_REPLIES.indexOf('CAS.won');
const CAS_REFUSED_NO_VALUE = LOG_REPLIES.indexOf('CAS.refused_no_value');

/** In place of a reply: the caller learns nothing at this moment. */
export const NO_REPLY_YET = -1;
/** In place of a reply: the log's chart has none. */
const SILENT = -2;

/** In the queue an access is one integer: the number of the call, the operation, and the fault or the reply. */
const packed = (call: number, operation: number, fault: number): number => (call << 9) | (operation << 7) | fault;
const callOf = (access: number): number => access >> 9;
const operationOf = (access: number): number => (access >> 7) & 3;
const faultOf = (access: number): number => access & 127;

const unknownAfter = (access: number): number => (operationOf(access) === READ ? READ_UNKNOWN : CAS_UNKNOWN);

/** An instance begins to read the log, or to write to it. */
export function callLog(run: RunState, instance: number, operation: number): void {
  const { roster } = run;
  const party = roster.partyOf(instance);
  const call = (run.logCalls[instance] as number) + 1;
  run.logCalls[instance] = call;
  run.awaitsLog[instance] = 1;
  const invoked = run.letters.logInvoked(roster.sideOf(party), operation);
  observe(run, invoked, roster.compositeOf(instance), roster.childOf(party));
  const fault = run.drawFault(run.menus.access, run.sites.log + party);
  if (fault >= menu.OUTAGE) injectOutage(run, party, fault);
  run.schedule(run.now + run.latencyUnder(fault), LOG_ACCESS, instance, packed(call, operation, fault));
}

/** An instance will not hear the reply to its last call. */
export function abandonCall(run: RunState, instance: number): void {
  run.logCalls[instance] = (run.logCalls[instance] as number) + 1;
  run.awaitsLog[instance] = 0;
}

/**
 * An access reaches the log. This function and the next two return the reply that its caller gets now, or
 * `NO_REPLY_YET`. An atomic access and its reply are one event, so it vanishes with its caller.
 */
export function accessArrives(run: RunState, instance: number, access: number): number {
  const isAtomic = run.scenario.logAccess === 'atomic';
  if (isAtomic && !isAwaited(run, instance, access)) return NO_REPLY_YET;
  run.events++;
  run.narrator?.stimulus(
    run.now,
    `log access of ${run.roster.instanceName(instance)}${isAtomic ? '' : ' takes effect'}`,
  );
  const reply = serve(run, instance, access);
  if (reply !== NO_REPLY_YET) return sendReply(run, instance, access, reply);
  run.schedule(run.now + run.timing.base + drawLatency(run, instance), LOG_WRITE, instance, access);
  return NO_REPLY_YET;
}

/** M-44: a faulty log has read first and writes now, so other parties may have read in between. */
export function delayedWrite(run: RunState, instance: number, access: number): number {
  run.events++;
  run.narrator?.stimulus(run.now, `write of ${run.roster.instanceName(instance)} at the log`);
  const event = operationOf(access) === CAS_ABORT ? run.wiring.logWriteAbort : run.wiring.logWriteCommit;
  const reply = stepLog(run, run.roster.compositeOf(instance), event);
  return sendReply(run, instance, access, underFault(run, instance, access, reply));
}

export function replyArrives(run: RunState, instance: number, access: number): number {
  if (!isAwaited(run, instance, access)) return NO_REPLY_YET;
  run.events++;
  run.narrator?.stimulus(run.now, `log reply to ${run.roster.instanceName(instance)}`);
  return faultOf(access);
}

/** The caller has its reply, and waits no longer. */
export function endCall(run: RunState, instance: number, access: number, reply: number): void {
  const { roster } = run;
  const party = roster.partyOf(instance);
  run.awaitsLog[instance] = 0;
  run.lastExcuseAt[party] = run.now;
  const answered = run.letters.logAnswered(roster.sideOf(party), operationOf(access), reply);
  observe(run, answered, roster.compositeOf(instance), roster.childOf(party));
}

/** An outage ends, unless a longer one has begun meanwhile. */
export function endOutage(run: RunState, party: number): void {
  if ((run.noLogUntil[party] as number) > run.now) return;
  run.lastExcuseAt[party] = run.now;
  run.narrator?.stimulus(run.now, `log reachable again for ${run.roster.partyName(party)}`);
  for (let composite = 0; composite < run.roster.composites; composite++)
    observeAbout(run, party, composite, run.letters.logUp);
}

/** One step of the log's machine in a composite's register. It returns the reply, `NO_REPLY_YET` or `SILENT`. */
export function stepLog(run: RunState, composite: number, event: number): number {
  const program = run.compiled.programs.log;
  const register = run.sharesRegister ? 0 : composite;
  const row = program.step(run.logs[register] as number, event);
  const { code } = program;
  run.logs[register] = code[row] as number;
  let reply = SILENT;
  for (let output = row + OPERATIONS, end = code[row + END] as number; output < end; output += 3) {
    const argument = code[output + 1] as number;
    if (code[output] === ANSWER) reply = argument;
    else if (code[output] === LATER) reply = NO_REPLY_YET;
    else if (code[output] === OBSERVE) {
      observe(run, argument, composite, NO_CHILD);
      if (run.sharesRegister) observeInOthers(run, argument, composite);
    }
  }
  return reply;
}

function observeInOthers(run: RunState, letter: number, composite: number): void {
  for (let other = 0; other < run.roster.composites; other++) {
    if (other !== composite) observe(run, run.compiled.foreign(letter), other, NO_CHILD);
  }
}

const isAwaited = (run: RunState, instance: number, access: number): boolean =>
  run.isDown[run.roster.partyOf(instance)] === 0 && run.logCalls[instance] === callOf(access);

const drawLatency = (run: RunState, instance: number): number =>
  run.latencyUnder(
    run.drawFault(run.menus.access, run.sites.log + run.roster.partyOf(instance), menu.LOG_DELAY, 'reply'),
  );

function sendReply(run: RunState, instance: number, access: number, reply: number): number {
  if (run.scenario.logAccess === 'atomic') return isAwaited(run, instance, access) ? reply : NO_REPLY_YET;
  const answered = packed(callOf(access), operationOf(access), reply);
  run.schedule(run.now + drawLatency(run, instance), LOG_REPLY, instance, answered);
  return NO_REPLY_YET;
}

/** Lets the log serve an access, unless that cannot reach it. */
function serve(run: RunState, instance: number, access: number): number {
  const { roster } = run;
  const composite = roster.compositeOf(instance);
  const party = roster.partyOf(instance);
  const isChild = roster.sideOf(party) === CHILD_SIDE;
  const fault = faultOf(access);
  const isOutOfReach = (run.hasNoLog && isChild) || (run.noLogUntil[party] as number) > run.now;
  if (isOutOfReach || fault === menu.UNREACHABLE_ONCE || fault === menu.LOST_REPLY_NOT_APPLIED)
    return unknownAfter(access);
  if (operationOf(access) !== READ && !isChild) run.coordinatorReachedLog[composite] = 1;
  const reply = stepLog(run, composite, logEventOf(run, composite, access, isChild));
  return reply === NO_REPLY_YET ? reply : underFault(run, instance, access, reply);
}

function logEventOf(run: RunState, composite: number, access: number, isByChild: boolean): number {
  const { wiring } = run;
  const operation = operationOf(access);
  const node = faultOf(access) === menu.REPLICA ? 1 : 0;
  if (operation === READ) return wiring.logRead[node] as number;
  if (operation === CAS_ABORT) return wiring.logAbort[node] as number;
  if (isByChild) return wiring.logCommitByParticipant;
  if (operation === CAS_COMMIT_GUARDED && run.isHandleRevoked[composite] === 1) return wiring.logCommitRevoked;
  return run.haveEnoughPromised(composite) ? (wiring.logCommit[node] as number) : wiring.logCommitUnproven;
}

/** What a fault on the way back leaves of a reply. A caller without a reply gives up, and learns nothing. */
function underFault(run: RunState, instance: number, access: number, reply: number): number {
  const fault = faultOf(access);
  if (fault === menu.LOST_REPLY_APPLIED && reply === CAS_WON)
    observeAbout(run, run.roster.partyOf(instance), run.roster.compositeOf(instance), run.letters.replyLost);
  if (fault === menu.LOST_REPLY_APPLIED || reply === SILENT) return unknownAfter(access);
  const isRefusedWrite = operationOf(access) !== READ && reply !== CAS_WON;
  return fault === menu.REFUSED_NO_VALUE && isRefusedWrite ? CAS_REFUSED_NO_VALUE : reply;
}

function injectOutage(run: RunState, caller: number, fault: number): void {
  if (fault < menu.OUTAGE_FOR_ALL) beginOutage(run, caller, fault - menu.OUTAGE);
  else if (fault < menu.UNREACHABLE_ONCE) {
    const parties = run.roster.children + run.roster.coordinators;
    for (let party = 0; party < parties; party++) beginOutage(run, party, fault - menu.OUTAGE_FOR_ALL);
  } else if (fault === menu.GONE) cutOffForGood(run, caller);
}

function beginOutage(run: RunState, party: number, length: number): void {
  const until = run.endOfOutage(length);
  const untilBefore = run.noLogUntil[party] as number;
  if (until <= untilBefore) return;
  run.noLogUntil[party] = until;
  if (untilBefore <= run.now) {
    for (let composite = 0; composite < run.roster.composites; composite++)
      observeAbout(run, party, composite, run.letters.logDown);
  }
  run.schedule(until, LOG_UP, party, 0);
}

/** This happens to at most one party. Another one must still reach the log, or no reading of A6 holds. */
function cutOffForGood(run: RunState, party: number): void {
  if (run.partyWithoutLog !== NO_PARTY) return;
  run.partyWithoutLog = party;
  run.noLogUntil[party] = Number.POSITIVE_INFINITY;
  for (let composite = 0; composite < run.roster.composites; composite++) {
    observeAbout(run, party, composite, run.letters.logDown);
    observeAbout(run, party, composite, run.letters.logGone);
  }
}
