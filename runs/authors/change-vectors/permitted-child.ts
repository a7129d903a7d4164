/**
 * Lists what the adapter contract (docs/adapter.md) permits a sink besides what a draft's table says. A table is one implementation, and the contract allows
 * many. `possibilities.ts` follows every situation that these functions return. Each permission holds for any draft.
 * A sink may also defer its posts and releases. That needs no code here, because outcomes are taken only after the hour that the contract allows for it.
 */

import type { EventObject } from '../../../model/machine/setup.ts';
import type { LogAccess } from '../../../model/outputs.ts';
import { decisionEvent, type ExactChild, type InstantStep } from './exact-child.ts';
import { type ChildSituation, hasOpenPromise, runningTimers } from './situation.ts';

/** Whether the child's whole reaction to the event is to begin such an access to the log. */
function onlyBegins(
  child: ExactChild,
  now: ChildSituation,
  event: EventObject,
  operation: LogAccess['operation'],
): boolean {
  const { outputs } = child.machine.reaction(now.state, event);
  return outputs.length > 0 && outputs.every((each) => each.type === 'call' && each.access.operation === operation);
}

/** The situations in which a sink may be right after the step. The first is that of the table. */
export function permittedAfterStep(
  child: ExactChild,
  before: ChildSituation,
  step: InstantStep,
): readonly ChildSituation[] {
  const exact = child.afterStep(before, step);
  return [exact, ...otherReactions(child, before, step, exact)].map((after) => {
    const isToldToAbort = step.do === 'tell' && step.value === 'ABORT';
    const mayAbortEarly = hasOpenPromise(after) && (after.mayAbortEarly || isToldToAbort || after.isLogAway);
    return { ...after, mayAbortEarly };
  });
}

function otherReactions(
  child: ExactChild,
  before: ChildSituation,
  step: InstantStep,
  exact: ChildSituation,
): readonly ChildSituation[] {
  switch (step.do) {
    /** A sink may read the log before it reserves as well, and then reserves nothing for a prepare that fails. */
    case 'prepare': {
      const failsAnyway = !exact.hasPromised && !exact.isReserved && (before.log !== 'EMPTY' || before.isLogAway);
      return failsAnyway ? [{ ...exact, hasEverReserved: before.hasEverReserved }] : [];
    }
    /** A sink that polls the log may ignore a message that is only a hint to read the log. */
    case 'tell':
      return hasOpenPromise(before) && onlyBegins(child, before, decisionEvent(step.value), 'read') ? [before] : [];
    /** A sink need not try to write ABORT when its handle is revoked. */
    case 'revoke':
      return onlyBegins(child, before, { type: 'REVOKED' }, 'cas') ? [{ ...before, isRevoked: true }] : [];
    /** A sink may remember across a crash that it is in HOLD, and go on with its retries. */
    case 'crash': {
      const keepsPromise = hasOpenPromise(exact) && exact.log === before.log;
      return child.machine.isInHold(before.state) && keepsPromise ? [before] : [];
    }
    default:
      return [];
  }
}

/** The situations that a sink may bring about by itself, at any moment. */
export function permittedAtAnyTime(child: ExactChild, now: ChildSituation): readonly ChildSituation[] {
  /** A sink chooses how often it retries in HOLD, and how long a HOLD may last. */
  const dueTimers = runningTimers(now).filter(({ name, dueInMs }) => name === 'retry' || dueInMs === 0);
  return [
    ...dueTimers.map(({ name }) => child.afterTimer(now, name)),
    ...afterPoll(child, now),
    /** The event IMPATIENT lets a child write ABORT before its timer fires. It has an effect only in a draft that allows that. */
    ...(now.mayAbortEarly && hasOpenPromise(now) ? [child.afterEvent(now, { type: 'IMPATIENT' })] : []),
  ];
}

/** A poll that finds a decision is as good as the message with that decision. A poll that finds the log empty changes nothing. */
function afterPoll(child: ExactChild, now: ChildSituation): readonly ChildSituation[] {
  if (!hasOpenPromise(now)) return [];
  const event = decisionEvent(now.log === 'EMPTY' ? 'COMMIT' : now.log);
  const hasEffect = now.isLogAway ? onlyBegins(child, now, event, 'read') : now.log !== 'EMPTY';
  return hasEffect ? [child.unwatched.afterEvent(now, event)] : [];
}
