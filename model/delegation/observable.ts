/**
 * Which observations the two machines may put into the trace. The properties believe the trace, so a machine that a
 * draft file has edited must not be able to invent a write-off or an acknowledgement. `machine/allowed-observations.ts` removes
 * what these tables do not allow.
 *
 * - `acts` are what the machine does itself, and it may report them in any step.
 * - `facts` are about the outside, and each has a test of whether the event that caused the step confirms it. A message
 *   that the draft file has added (`isAddedMessage`) passes, since the engine cannot know what it means. `causedByInjectedEvent`
 *   accepts only the named events, and only if they come from the engine.
 */
import { type AllowedObservations, type CauseOfStep, causedByInjectedEvent } from '../machine/allowed-observations.ts';
import { eventKey } from '../machine/setup.ts';
import type { ObservationBody } from '../observation.ts';
import type { Output } from '../outputs.ts';
import type { DelegatorEvent } from './delegator-events.ts';
import { evidenceIn } from './delegator-guards.ts';
import { OPEN_OBLIGATIONS, RESEND_TIMER_NAMES } from './vocabulary.ts';

export const WRITE_OFFS = ['WRITE_OFF', 'WRITE_OFF.unasked'] as const;
const isWriteOff = causedByInjectedEvent(...WRITE_OFFS);

/** Whether the event tells the delegator that the task has this status. */
function bringsStatus({ event, isAddedMessage }: CauseOfStep, status: string): boolean {
  if (event.type === 'CANCELED_AND_COMPENSATED') return status === 'canceled';
  return isAddedMessage || (event.type === 'STATUS' && event.status === status);
}

export const ALLOWED_FOR_DELEGATOR: AllowedObservations = {
  acts: [
    'cancel.sent',
    'compensation.requested',
    'obligation',
    'budget.released',
    'release.refused',
    'surfaced',
    'archived',
  ],
  facts: {
    'writeoff.decided': isWriteOff,
    'identity.revoked': causedByInjectedEvent('IDENTITY.revoked'),
    restarted: causedByInjectedEvent('RESTART'),
    'cancel.refused': ({ event, isAddedMessage }) => isAddedMessage || event.type === 'NOT_CANCELABLE',
    'status.received': (cause, { status }) => bringsStatus(cause, status),
    'late.success': (cause) => bringsStatus(cause, 'completed'),
    'evidence.received': ({ event, isAddedMessage }, { evidence, says, flaw }) => {
      const received = evidenceIn(event as DelegatorEvent);
      return isAddedMessage || (received?.evidence === evidence && received.says === says && received.flaw === flaw);
    },
  },
};

export const ALLOWED_FOR_ORGANIZATION: AllowedObservations = {
  acts: ['task.created', 'task.forgotten', 'task.status', 'cancel.refused', 'evidence.sent', 'run.repeated'],
  facts: {
    restarted: causedByInjectedEvent('RESTART'),
    /** The organization knows by itself that an approval has expired. */
    'approval.received': ({ event }, { flaw }) =>
      event.type === 'APPROVAL' && (flaw === event.flaw || flaw === 'expired'),
    'delegates.answered': causedByInjectedEvent('DELEGATES.reverse'),
    'effect.reversed': ({ event }, { by }) => by !== 'delegates' || event.type === 'DELEGATES.reverse',
  },
};

/** Whether the delegator frees the budget or closes the obligation. */
const endsTheHold = (observation: ObservationBody): boolean =>
  observation.type === 'budget.released' ||
  (observation.type === 'obligation' && !OPEN_OBLIGATIONS.includes(observation.state));

const observationOf = (observation: ObservationBody): Output => ({ type: 'observe', observation });

/**
 * The outputs of one step of an edited delegator. If the step frees the budget or closes the obligation, and the trace
 * would not show why, an observation of the cause is added, usually as free text in a line `stepped`. The property GATE-TIMEOUT, that no
 * timeout alone frees the
 * budget, needs this: a trace has no marks between steps, so it would blame an earlier timer, or miss the present one.
 */
export function withCause(cause: CauseOfStep, outputs: readonly Output[]): readonly Output[] {
  const end = outputs.findIndex((output) => output.type === 'observe' && endsTheHold(output.observation));
  if (end < 0) return outputs;
  const observedBefore = outputs
    .slice(0, end)
    .flatMap((output) => (output.type === 'observe' ? [output.observation.type] : []));
  const [, timer] = /^TIMER\.(.*)/.exec(cause.event.type) ?? [];
  if (timer !== undefined) {
    // The engine's own line about the timer is enough if nothing follows it. But a timer that only repeats a request is
    // not taken for a timeout, so it always gets a line.
    const onlyRepeatsRequests = RESEND_TIMER_NAMES.includes(timer);
    if (observedBefore.length === 0 && !onlyRepeatsRequests) return outputs;
    return outputs.toSpliced(
      end,
      0,
      observationOf({ type: 'stepped', step: 'timer', text: `acts on its timer ${timer}` }),
    );
  }
  const hasReportedCause = observedBefore.some((type) => type === 'cancel.sent' || type in ALLOWED_FOR_DELEGATOR.facts);
  if (hasReportedCause) return outputs;
  if (isWriteOff(cause)) return [observationOf({ type: 'writeoff.decided' }), ...outputs];
  return [observationOf({ type: 'stepped', step: 'message', text: `hears ${eventKey(cause.event)}` }), ...outputs];
}
