/**
 * The four claims, as plain predicates over the finished trace of one composite or one task. They are here to be read.
 *
 * The engines use monitors, which take one observation at a time, and also cover incomplete logs, composites that need only some of their children, and the
 * mitigation profiles. This file shares no code with the monitors. test/properties/four-claims.test.ts checks that both give the same verdicts.
 */
import type { Observation } from '../model/observation.ts';

type Trace = readonly Observation[];

/** Theorem 1: no required child posts while another has lost its reservation. */
export function isAtomic(trace: Trace): boolean {
  const children = requiredChildren(trace);
  const someChildPosted = children.some((child) => has(child, 'posted'));
  const someChildLostItsReservation = children.some((child) => has(before(child, 'posted'), 'dropped'));
  return !(someChildPosted && someChildLostItsReservation);
}

/** Closure: once the faults end, either all required children post, or none does and no reservation stays open. */
export function closes(trace: Trace): boolean {
  const end = trace.find((event) => event.type === 'run.ended');
  /** A run is `quiet` if only retries are under way. `assumptions` says which assumptions of closure have held, such as that the log comes back. */
  const faultsHaveEnded = end?.quiet === true && Object.values(end.assumptions).every((isMet) => isMet);
  if (!faultsHaveEnded) return true;
  const children = requiredChildren(trace);
  const allPosted = children.every((child) => has(child, 'posted'));
  const nonePosted = !children.some((child) => has(child, 'posted'));
  const prepared = children.filter((child) => has(child, 'prepared'));
  const noneIsReserved = prepared.every((child) => has(child, 'released') || has(child, 'dropped'));
  return allPosted || (nonePosted && noneIsReserved && lastValueOfLog(trace) === 'ABORT');
}

/** No release on a timeout: a child whose timer has fired gives up its reservation only after the log has answered ABORT. */
export function neverReleasesOnTimeout(trace: Trace): boolean {
  return requiredChildren(trace).every((child) => {
    if (!has(child, 'dropped')) return true;
    const whileReserved = before(since(child, 'prepared'), 'dropped');
    const logAnsweredAbort = whileReserved.some((event) => isAnswerWithDecision(event) && event.value === 'ABORT');
    return !has(whileReserved, 'timer.fired') || logAnsweredAbort;
  });
}

/** The delegation gate: a task keeps its budget until it completes uncanceled, or until a signed acknowledgment or a write-off. */
export function keepsBudget(trace: Trace): boolean {
  const task = trace.find((event) => event.type === 'task.delegated');
  const isExempt = task?.taskClass === 'read_only' || task?.hasSharedCoordinator === true;
  if (isExempt || !has(trace, 'budget.released')) return true;
  const whileHeld = before(trace, 'budget.released');
  const status = whileHeld.find((event) => event.type === 'status.received')?.status;
  const hasCompleted = status === 'completed' && !has(whileHeld, 'cancel.sent');
  /** Evidence is the agent's signed statement. It `says` that all effects are `reversed`, or that there was `nothing` to reverse, among other things. */
  const evidence = whileHeld.filter((event) => event.type === 'evidence.received');
  const signedForThisTask = evidence.filter(({ flaw }) => flaw === undefined);
  const isAcknowledged = signedForThisTask.some(
    ({ accepted, says }) => accepted && (says === 'reversed' || says === 'nothing'),
  );
  const isWrittenOff = since(whileHeld, 'writeoff.decided').some(({ state }) => state === 'written_off');
  return hasCompleted || isAcknowledged || isWrittenOff;
}

/** Returns, for each required child, the events at that child. */
function requiredChildren(trace: Trace): readonly Trace[] {
  const listed = trace.find((event) => event.type === 'composite.issued')?.children ?? [];
  return listed.filter(({ required }) => required).map(({ child }) => trace.filter(({ party }) => party === child));
}

/** Returns the value that the log has last written to its register, or last answered. Only a faulty log has a second register. */
function lastValueOfLog(trace: Trace): Observation['value'] {
  const isWrite = ({ type, register }: Observation): boolean => type === 'log.effective' && register === undefined;
  return trace.findLast((event) => isWrite(event) || isAnswerWithDecision(event))?.value;
}

/** The log has told a party the decision of this composite, directly or in a certificate. */
function isAnswerWithDecision({ type, value, foreign }: Observation): boolean {
  const isAnswer = type === 'log.answered' || type === 'certificate.accepted';
  return isAnswer && foreign !== true && (value === 'COMMIT' || value === 'ABORT');
}

function has(trace: Trace, type: Observation['type']): boolean {
  return trace.some((event) => event.type === type);
}

/** Returns the events before the first one of this type, or all events if there is none. */
function before(trace: Trace, type: Observation['type']): Trace {
  const first = trace.findIndex((event) => event.type === type);
  return first < 0 ? trace : trace.slice(0, first);
}

function since(trace: Trace, type: Observation['type']): Trace {
  return trace.slice(before(trace, type).length);
}
