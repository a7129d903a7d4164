/** What the two machines of a delegated task may observe, and how the engine names the cause of a step that ends a hold. */
import { type Cause, injected, type Observable } from '../machine/attested.ts';
import { eventKey } from '../machine/setup.ts';
import type { ObservationBody } from '../observation.ts';
import type { Output } from '../outputs.ts';
import type { DelegatorEvent } from './delegator-events.ts';
import { evidenceIn } from './delegator-guards.ts';
import { OPEN_OBLIGATIONS, REPEATS } from './words.ts';

export const WRITE_OFFS = ['WRITE_OFF', 'WRITE_OFF.unasked'] as const;
const isWriteOff = injected(...WRITE_OFFS);

function bringsStatus({ event, isAddedMessage }: Cause, status: string): boolean {
  if (event.type === 'CANCELED_AND_COMPENSATED') return status === 'canceled';
  return isAddedMessage || (event.type === 'STATUS' && event.status === status);
}

export const BY_DELEGATOR: Observable = {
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
    'identity.revoked': injected('IDENTITY.revoked'),
    restarted: injected('RESTART'),
    'cancel.refused': ({ event, isAddedMessage }) => isAddedMessage || event.type === 'NOT_CANCELABLE',
    'status.received': (cause, { status }) => bringsStatus(cause, status),
    'late.success': (cause) => bringsStatus(cause, 'completed'),
    'evidence.received': ({ event, isAddedMessage }, { evidence, says, flaw }) => {
      const came = evidenceIn(event as DelegatorEvent);
      return isAddedMessage || (came?.evidence === evidence && came.says === says && came.flaw === flaw);
    },
  },
};

export const BY_ORGANIZATION: Observable = {
  acts: ['task.created', 'task.forgotten', 'task.status', 'cancel.refused', 'evidence.sent', 'run.repeated'],
  facts: {
    restarted: injected('RESTART'),
    /** The organization knows by itself that an approval has expired. */
    'approval.received': ({ event }, { flaw }) =>
      event.type === 'APPROVAL' && (flaw === event.flaw || flaw === 'expired'),
    'delegates.answered': injected('DELEGATES.reverse'),
    'effect.reversed': ({ event }, { by }) => by !== 'delegates' || event.type === 'DELEGATES.reverse',
  },
};

/** Whether the delegator frees the budget or closes the obligation. */
const endsTheHold = (observation: ObservationBody): boolean =>
  observation.type === 'budget.released' ||
  (observation.type === 'obligation' && !OPEN_OBLIGATIONS.includes(observation.state));

const observed = (observation: ObservationBody): Output => ({ type: 'observe', observation });

/**
 * The outputs of a step of an edited delegator, with its cause wherever the trace would not show it. A trace has no marks between
 * steps, so GATE-TIMEOUT would otherwise blame an earlier timer, or miss the present one.
 */
export function withCause(cause: Cause, outputs: readonly Output[]): readonly Output[] {
  const end = outputs.findIndex((output) => output.type === 'observe' && endsTheHold(output.observation));
  if (end < 0) return outputs;
  const before = outputs
    .slice(0, end)
    .flatMap((output) => (output.type === 'observe' ? [output.observation.type] : []));
  const [, timer] = /^TIMER\.(.*)/.exec(cause.event.type) ?? [];
  if (timer !== undefined) {
    if (before.length === 0 && !REPEATS.includes(timer)) return outputs;
    return outputs.toSpliced(end, 0, observed({ type: 'stepped', step: 'timer', text: `acts on its timer ${timer}` }));
  }
  if (before.some((type) => type === 'cancel.sent' || type in BY_DELEGATOR.facts)) return outputs;
  if (isWriteOff(cause)) return [observed({ type: 'writeoff.decided' }), ...outputs];
  return [observed({ type: 'stepped', step: 'message', text: `hears ${eventKey(cause.event)}` }), ...outputs];
}
