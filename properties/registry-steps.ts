/**
 * Groups the observations of a trace into *registry steps*, the unit in which every report gives the length of a run.
 * One step is one party's reaction to one event, and may span several observations: a read of COMMIT and the post that
 * follows are one step. The unit is named after the registry, our table of mutations, which states for each how many
 * such steps its shortest counterexample has. So a change here changes the expected lengths.
 *
 * Requests to prepare, started timers and deliveries without effect are no steps. A read is a step of its own only if
 * it finds the log empty and a CAS follows.
 */
import { childOf, type Observation } from '../model/observation.ts';
import { delegationArrowTarget, opensDelegationStep } from './delegation/steps.ts';
import { opensSagaStep, sagaArrowTarget } from './saga/words.ts';

/** A party is in the middle of this step, so the party's next observation may still belong to it. */
interface OpenStep {
  /** The key names the composite and the party. */
  readonly key: string;
  /** This is false after a read, which becomes a step only through what the party does about it. */
  readonly isCounted: boolean;
  readonly isRestart?: true;
}

/** Returns, for each registry step in order, the index in `trace` of the observation that stands for that step. */
export function registrySteps(trace: readonly Observation[]): readonly number[] {
  const steps: number[] = [];
  /** For each composite and party, this has the index of a read of EMPTY that no CAS has followed yet. */
  const emptyReads = new Map<string, number>();
  /** For each composite, child and value, this has the indexes of the decisions that were sent and not yet received. */
  const sent = new Map<string, readonly number[]>();
  let openStep: OpenStep | undefined;
  for (const [index, observation] of trace.entries()) {
    const key = `${observation.composite}\n${observation.party}`;
    const ownStep: OpenStep | undefined = openStep?.key === key ? openStep : undefined;
    if (opensDelegationStep(observation, trace[index - 1]) || opensSagaStep(observation)) steps.push(index);
    switch (observation.type) {
      case 'log.invoked': {
        const read = emptyReads.get(key);
        if (observation.operation === 'cas' && read !== undefined) steps.push(read);
        emptyReads.delete(key);
        openStep = undefined;
        break;
      }
      case 'log.answered': {
        const isCas = observation.operation === 'cas';
        if (isCas) steps.push(index);
        else if (observation.value === 'EMPTY') emptyReads.set(key, index);
        openStep = { key, isCounted: isCas };
        break;
      }
      case 'prepared':
      case 'rejected':
        if (observation.type === 'rejected' || observation.repeat !== true) {
          emptyReads.delete(key);
          if (ownStep?.isCounted !== true) steps.push(index);
          openStep = { key, isCounted: true };
        }
        break;
      case 'held':
      case 'posted':
      case 'posting':
      case 'released':
      case 'dropped':
      case 'tombstone':
        if (ownStep?.isCounted !== true) steps.push(index);
        openStep = { key, isCounted: true };
        break;
      /** A coordinator declares an outcome without asking the log. After a restart, that is part of the restart. */
      case 'declared':
        if (ownStep?.isRestart !== true) steps.push(index);
        break;
      case 'restarted':
        steps.push(index);
        openStep = { key, isCounted: true, isRestart: true };
        break;
      /**
       * A coordinator tells all children at once, but a message that has not arrived yet might as well be sent later.
       * So it counts only if it is received, or ends the schedule.
       */
      case 'decision.sent': {
        const about = `${observation.composite}\n${childOf(observation)}\n${observation.value}`;
        sent.set(about, [...(sent.get(about) ?? []), index]);
        if (index === trace.length - 1) steps.push(index);
        openStep = undefined;
        break;
      }
      case 'decision.received': {
        const [first, ...rest] = sent.get(`${key}\n${observation.value}`) ?? [];
        sent.set(`${key}\n${observation.value}`, rest);
        if (first !== undefined) steps.push(first);
        openStep = undefined;
        break;
      }
      /** A user's own system marks its minor steps itself. A line of the engine is about the whole run. */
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
        openStep = undefined;
        break;
      /** The sink's reaction to an operator's act or to a revocation is a part of the same step. */
      case 'operator.act':
      case 'revoked': {
        steps.push(index);
        const child = childOf(observation);
        openStep = child === undefined ? undefined : { key: `${observation.composite}\n${child}`, isCounted: true };
        break;
      }
      /** A proper compensation, which goes `through` a `fresh` handle, was counted when it was issued. Any other was never issued. */
      case 'compensation.posted':
        if (observation.through !== 'fresh') steps.push(index);
        break;
      case 'certificate.accepted':
      case 'timer.fired':
        openStep = undefined;
        break;
      /** A faulty log forgets its value. If it has just crashed, that crash is the step. */
      case 'log.effective':
        if (observation.value === 'EMPTY' && trace[index - 1]?.role !== 'log') steps.push(index);
        break;
      default:
        break;
    }
  }
  return [...new Set(steps)].sort((a, b) => a - b);
}

/**
 * Returns the arrow by which a diagram shows a step. `to` is null if no other party is reached, or if the message may have been lost. The
 * engine that runs the parties has no column in a diagram, so its observations are drawn at the party that they are about.
 */
export function arrowOf(observation: Observation): { readonly from: string; readonly to: string | null } {
  const { party } = observation;
  const child = childOf(observation) ?? null;
  /** Both functions return undefined for an observation that is not about a delegated task, or about a saga. */
  const reachedInTask = delegationArrowTarget(observation);
  const reached = reachedInTask === undefined ? sagaArrowTarget(observation) : reachedInTask;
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
