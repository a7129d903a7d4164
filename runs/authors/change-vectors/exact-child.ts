/**
 * Applies one step of a script to a situation, exactly as the child's table says. `permitted-child.ts` adds what the contract permits besides.
 *
 * A child's outputs are `arm` and `disarm` for a timer, `call` for an access to the log, `send` for a message, and `observe` for a report to the monitors.
 */

import type { ChildEvent } from '../../../model/composite/child-events.ts';
import type { EventObject } from '../../../model/machine/setup.ts';
import { type Decision, VERIFICATION_BY_PRESENTED_HANDLE } from '../../../model/names.ts';
import type { ObservationBody } from '../../../model/observation.ts';
import type { LogAccess, LogReply, Output } from '../../../model/outputs.ts';
import type { VectorStep } from '../../../properties/results/result.ts';
import { type ChildMachine, missingMessageOf, TTL_MS } from './child-machine.ts';
import { type ChildSituation, hasOpenPromise, withTimer } from './situation.ts';

/** Every step but `advance`. */
export type InstantStep = Exclude<VectorStep, { readonly do: 'advance' }>;

/** These timers only split a prepare or a post into parts, so that other engines can crash the child in between. They fire at once. */
const INSTANT_TIMERS = ['reserve', 'post', 'record'];

/** This timer stands for a provider that ends reservations by itself. That is no act of the child, so it never runs here. */
const TIMER_OF_PROVIDER = 'provider';

/** A child may ask an absent log again and again without a pause. After so many rounds, its access stays open until the next step. */
const MOST_ROUNDS = 24;

/** A script's message only tells the decision. It does not carry the log's signed answer as `evidence`. */
export const decisionEvent = (value: Decision): ChildEvent => ({ type: 'DECISION', value, evidence: false });

/** Is called with every event that the child gets, and with the state in which the child gets it. */
export type OnEvent = (state: number, event: EventObject) => void;

export class ExactChild {
  readonly machine: ChildMachine;
  /** The same child without `onEvent`. */
  readonly unwatched: ExactChild;
  private readonly onEvent: OnEvent | undefined;

  constructor(machine: ChildMachine, onEvent?: OnEvent) {
    this.machine = machine;
    this.onEvent = onEvent;
    this.unwatched = onEvent === undefined ? this : new ExactChild(machine);
  }

  afterStep(before: ChildSituation, step: InstantStep): ChildSituation {
    const after = this.afterOwnWork(this.withStep(before, step));
    /** The model has no provider to refuse a post. Its event STOP makes a child unable to post. */
    const isStopped = after.fault === 'post refused' && hasOpenPromise(after);
    return isStopped ? this.afterEvent(after, { type: 'STOP' }) : after;
  }

  afterEvent(before: ChildSituation, event: EventObject): ChildSituation {
    return this.afterOwnWork(this.afterReaction(before, event));
  }

  afterTimer(before: ChildSituation, name: string): ChildSituation {
    return this.afterEvent(this.withTimerStopped(before, name), { type: `TIMER.${name}` });
  }

  private withStep(before: ChildSituation, step: InstantStep): ChildSituation {
    switch (step.do) {
      case 'prepare': {
        const isRefused = before.fault === 'reservation refused' && !before.hasPromised;
        return this.afterEvent(isRefused ? { ...before, fault: null } : before, prepareEvent(before, isRefused));
      }
      case 'tell':
        return this.afterEvent(before, decisionEvent(step.value));
      case 'decide':
        return withDecision(before, step.value);
      case 'crash': {
        const crashed = this.afterReaction(withoutUnpromisedReservation(before), { type: 'CRASH' });
        const down = Object.keys(crashed.timers).reduce((each, name) => this.withTimerStopped(each, name), crashed);
        return this.afterEvent({ ...down, logAccess: null }, { type: 'RESTART' });
      }
      case 'log away':
      case 'log back':
        return { ...before, isLogAway: step.do === 'log away' };
      case 'revoke':
        return this.afterEvent({ ...before, isRevoked: true }, { type: 'REVOKED' });
      case 'stage another act':
        return this.afterEvent({ ...before, hasAnotherActStaged: true }, { type: 'EFFECT.changed' });
      case 'fault':
        return { ...before, fault: step.fault };
    }
  }

  /** The log replies to each access, and the instant timers fire, until the child waits for something else. */
  private afterOwnWork(before: ChildSituation): ChildSituation {
    let now = before;
    for (let round = 0; round < MOST_ROUNDS; round++) {
      const { logAccess, timers } = now;
      const instant = INSTANT_TIMERS.find((name) => timers[name]?.isRunning);
      if (logAccess !== null) {
        const { reply, after } = accessLog({ ...now, logAccess: null }, logAccess);
        now = this.afterReaction(after, { type: reply });
      } else if (instant !== undefined) {
        now = this.afterReaction(this.withTimerStopped(now, instant), { type: `TIMER.${instant}` });
      } else break;
    }
    return now;
  }

  private afterReaction(before: ChildSituation, event: EventObject): ChildSituation {
    this.onEvent?.(before.state, event);
    const { next, outputs } = this.machine.reaction(before.state, event);
    return outputs.reduce((now, output) => this.withOutput(now, output), { ...before, state: next });
  }

  private withOutput(before: ChildSituation, output: Output): ChildSituation {
    switch (output.type) {
      case 'arm': {
        const { timer: name, mode } = output;
        if (name === TIMER_OF_PROVIDER) return before;
        const resumedMs = mode === 'resume' ? before.timers[name]?.dueInMs : undefined;
        /** The contract asks for a retry at least once per TTL. */
        const lengthMs = name === 'retry' ? TTL_MS : (this.machine.timerLengths.get(name) ?? 0);
        const dueInMs = resumedMs ?? lengthMs;
        return withTimer(before, name, { isRunning: true, dueInMs });
      }
      case 'disarm':
        return this.withTimerStopped(before, output.timer);
      case 'call':
        return { ...before, logAccess: output.access };
      case 'send':
        return { ...before, missingMessage: before.missingMessage ?? missingMessageOf(output) ?? null };
      case 'observe':
        return withObservation(before, output.observation);
      default:
        return before;
    }
  }

  private withTimerStopped(before: ChildSituation, name: string): ChildSituation {
    const { [name]: timer, ...others } = before.timers;
    if (timer === undefined) return before;
    const keepsDeadline = this.machine.resumedTimers.has(name);
    return keepsDeadline ? withTimer(before, name, { ...timer, isRunning: false }) : { ...before, timers: others };
  }
}

/** A prepare is `bound` if it presents the right handle for the staged act. */
function prepareEvent({ isRevoked, hasAnotherActStaged }: ChildSituation, isRefused: boolean): ChildEvent {
  const presented = isRevoked ? 'revoked handle' : hasAnotherActStaged ? 'other effect' : 'bound';
  const act = isRefused ? 'refused' : 'accepted';
  return { type: 'PREPARE', verification: VERIFICATION_BY_PRESENTED_HANDLE[presented], act, presented };
}

/** The first write to the log wins. */
const withDecision = (before: ChildSituation, value: Decision): ChildSituation =>
  before.log === 'EMPTY' ? { ...before, log: value } : before;

const withoutUnpromisedReservation = (before: ChildSituation): ChildSituation =>
  before.hasPromised ? before : { ...before, isReserved: false };

function accessLog(
  before: ChildSituation,
  access: LogAccess,
): { readonly reply: LogReply; readonly after: ChildSituation } {
  if (access.operation === 'read')
    return { reply: before.isLogAway ? 'READ.unknown' : `READ.${before.log}`, after: before };
  if (before.isLogAway) return { reply: 'CAS.unknown', after: before };
  const withoutFault = { ...before, fault: null };
  switch (before.fault) {
    case 'COMMIT before the write':
      return accessLog(withDecision(withoutFault, 'COMMIT'), access);
    case 'ABORT before the write':
      return accessLog(withDecision(withoutFault, 'ABORT'), access);
    case 'write lost':
      return { reply: 'CAS.unknown', after: withoutFault };
    case 'reply to the write lost':
      return { reply: 'CAS.unknown', after: withDecision(withoutFault, access.value) };
    default:
      if (before.log === 'EMPTY') return { reply: 'CAS.won', after: withDecision(before, access.value) };
      return { reply: `CAS.refused.${before.log}`, after: before };
  }
}

const givenUp = (before: ChildSituation): ChildSituation => ({
  ...before,
  hasGivenUp: true,
  fault: before.fault === 'post refused' ? null : before.fault,
});

function withObservation(before: ChildSituation, observation: ObservationBody): ChildSituation {
  switch (observation.type) {
    case 'reserved': {
      const reserved = { ...before, hasEverReserved: true, isReserved: true };
      const isAbortWrittenFirst = before.fault === 'ABORT before the reservation';
      return isAbortWrittenFirst ? withDecision({ ...reserved, fault: null }, 'ABORT') : reserved;
    }
    case 'prepared':
      return { ...before, hasPromised: true };
    case 'rejected':
    case 'prepare.failed':
      return withoutUnpromisedReservation(before);
    // A promised reservation has ended without a post.
    case 'dropped':
      return { ...before, isReserved: false };
    case 'cannot.post':
      return givenUp(before);
    case 'posted': {
      if (before.fault === 'post refused') return givenUp(before);
      const hasPostedAnotherAct = observation.changed === true;
      return { ...before, isReserved: false, posts: Math.min(2, before.posts + 1), hasPostedAnotherAct };
    }
    default:
      return before;
  }
}
