/**
 * Registry steps: the unit of length everywhere. One step is one party's reaction to one stimulus. The decisions list
 * what counts: prepared, rejected, vote received, local declaration, receipt, CannotPost, decision sent (and received),
 * a log access together with its consequence, crash, restart, operator act, revocation, log fault. A read counts
 * separately only if a CAS follows later. Prepare requests, started timers and deliveries without effect do not count.
 */
import { childOf, type Observation } from '../model/observation.ts';
import { opensDelegationStep, reachedBy } from './delegation/steps.ts';
import { calledBy, opensSagaStep } from './saga/words.ts';

/** Indexes into `trace` of one observation per registry step, in order. */
export function registrySteps(trace: readonly Observation[]): readonly number[] {
  const steps: number[] = [];
  /** Per composite and party: index of a read of EMPTY that was not followed by a CAS yet. */
  const emptyReads = new Map<string, number>();
  /** Per composite, child and value: indexes of decisions that were sent and have not been received. */
  const sent = new Map<string, readonly number[]>();
  /** Per party: index of the log answer that it is reacting to, so that the consequence is counted as the same step. */
  let handling: { readonly key: string; readonly counted: boolean; readonly restart?: true } | undefined;
  for (const [index, observation] of trace.entries()) {
    const key = `${observation.composite}\n${observation.party}`;
    const sameHandling: typeof handling = handling?.key === key ? handling : undefined;
    if (opensDelegationStep(observation, trace[index - 1]) || opensSagaStep(observation)) steps.push(index);
    switch (observation.type) {
      case 'log.invoked': {
        const read = emptyReads.get(key);
        if (observation.operation === 'cas' && read !== undefined) steps.push(read);
        emptyReads.delete(key);
        handling = undefined;
        break;
      }
      case 'log.answered': {
        const isCas = observation.operation === 'cas';
        if (isCas) steps.push(index);
        else if (observation.value === 'EMPTY') emptyReads.set(key, index);
        handling = { key, counted: isCas };
        break;
      }
      case 'prepared':
      case 'rejected':
        if (observation.type === 'rejected' || observation.repeat !== true) {
          emptyReads.delete(key);
          if (sameHandling?.counted !== true) steps.push(index);
          handling = { key, counted: true };
        }
        break;
      case 'held':
      case 'posted':
      case 'posting':
      case 'released':
      case 'dropped':
      case 'tombstone':
        if (sameHandling?.counted !== true) steps.push(index);
        handling = { key, counted: true };
        break;
      /** Part of the restart that it follows (M-34: 3), but a separate step after a log access (M-31: 7). */
      case 'declared':
        if (sameHandling?.restart !== true) steps.push(index);
        break;
      case 'restarted':
        steps.push(index);
        handling = { key, counted: true, restart: true };
        break;
      /**
       * A coordinator tells all children at once, but a message that has not arrived yet might as well be sent later.
       * So it counts only if it is received, or ends the schedule.
       */
      case 'decision.sent': {
        const about = `${observation.composite}\n${childOf(observation)}\n${observation.value}`;
        sent.set(about, [...(sent.get(about) ?? []), index]);
        if (index === trace.length - 1) steps.push(index);
        handling = undefined;
        break;
      }
      case 'decision.received': {
        const [first, ...rest] = sent.get(`${key}\n${observation.value}`) ?? [];
        sent.set(`${key}\n${observation.value}`, rest);
        if (first !== undefined) steps.push(first);
        handling = undefined;
        break;
      }
      case 'stepped':
        if (observation.isDetail !== true && observation.role !== 'engine') steps.push(index);
        break;
      case 'moved':
      case 'vote.received':
      case 'receipt':
      case 'cannot.post':
      case 'crashed':
      case 'log.down':
      case 'effect.changed':
      case 'compensation.issued':
      case 'compensation.answered':
        steps.push(index);
        handling = undefined;
        break;
      /** An operator's act on a sink or handle; the sink's reaction is part of this step. */
      case 'operator.act':
      case 'revoked': {
        steps.push(index);
        const child = childOf(observation);
        handling = child === undefined ? undefined : { key: `${observation.composite}\n${child}`, counted: true };
        break;
      }
      /** Nothing was issued for an undo through a consumed or unverified handle, so the undo itself is a step. */
      case 'compensation.posted':
        if (observation.through !== 'fresh') steps.push(index);
        break;
      case 'certificate.accepted':
      case 'timer.fired':
        handling = undefined;
        break;
      case 'composite.issued':
      case 'prepare.sent':
      case 'reserved':
      case 'log.effective':
        /** The log forgets its value without a restart (M-42). */
        if (observation.value === 'EMPTY' && trace[index - 1]?.role !== 'log') steps.push(index);
        break;
      case 'prepare.received':
      case 'prepare.failed':
      case 'stopped':
      case 'handle.checked':
      case 'undo.refused':
      case 'bound.passed':
      case 'timer.armed':
      case 'hold.left':
      case 'child.receipt':
      case 'alert':
      case 'log.up':
      case 'fault':
      case 'run.ended':
        break;
    }
  }
  return [...new Set(steps)].sort((a, b) => a - b);
}

/**
 * A step as an arrow between parties. `to` is null if no other party is reached, or if the message may have been lost.
 */
export function arrowOf(observation: Observation): { readonly from: string; readonly to: string | null } {
  const { party } = observation;
  const child = childOf(observation) ?? null;
  const ofTask = reachedBy(observation);
  const reached = ofTask === undefined ? calledBy(observation) : ofTask;
  if (reached !== undefined) return { from: party, to: reached };
  switch (observation.type) {
    case 'log.answered':
    case 'log.invoked':
      return { from: party, to: 'log' };
    case 'vote.received':
    case 'compensation.answered':
      return { from: child ?? party, to: 'coordinator' };
    case 'decision.received':
    case 'prepare.received':
      return { from: 'coordinator', to: party };
    case 'message.received':
      return { from: observation.role === 'child' ? 'coordinator' : (child ?? party), to: party };
    case 'stepped':
      return observation.from === undefined ? { from: party, to: null } : { from: observation.from, to: party };
    case 'decision.sent':
    case 'compensation.issued':
    case 'operator.act':
      return { from: party === 'engine' ? 'operator' : party, to: child };
    default:
      return { from: party === 'engine' ? (child ?? 'coordinator') : party, to: null };
  }
}
