/**
 * Which observations each machine may put into the trace. The properties believe the trace, so a machine that a draft
 * file has edited must not be able to invent a vote or a certificate. `machine/allowed-observations.ts` removes what this table
 * does not allow. The log's answers, timers, crashes, stops and revocations are reported by the engine.
 *
 * - `acts` are what the machine does itself, and it may report them in any step.
 * - `facts` are about the outside, and each has a test of whether the event that caused the step confirms it. A message
 *   that the draft file has added (`isAddedMessage`) passes, since the engine cannot know what it means. `causedByInjectedEvent`
 *   accepts only the named events, and only if they come from the engine.
 */
import { type AllowedObservations, causedByInjectedEvent } from '../machine/allowed-observations.ts';
import { LOG_REPLIES } from '../outputs.ts';
import type { MachineKind } from './machines.ts';

const COORDINATOR: AllowedObservations = {
  acts: ['prepare.sent', 'decision.sent', 'declared', 'receipt', 'handle.checked', 'compensation.issued'],
  facts: { 'vote.received': ({ event, isAddedMessage }, { vote }) => isAddedMessage || event.type === `VOTE.${vote}` },
};

export const ALLOWED_OBSERVATIONS: Readonly<Record<MachineKind, AllowedObservations>> = {
  head: COORDINATOR,
  leg: COORDINATOR,
  child: {
    acts: [
      'reserved',
      'prepared',
      'prepare.failed',
      'rejected',
      'tombstone',
      'held',
      'hold.left',
      'posting',
      'released',
      'cannot.post',
      'child.receipt',
      'compensation.posted',
      'compensation.answered',
      'undo.refused',
    ],
    facts: {
      'certificate.accepted': ({ event, isAddedMessage }, { value }) =>
        isAddedMessage || (event.type === 'DECISION' && event.evidence === true && event.value === value),
      'decision.received': ({ isAddedMessage }) => isAddedMessage,
      'effect.changed': causedByInjectedEvent('EFFECT.changed'),
    },
  },
  log: { acts: ['log.effective'], facts: {} },
  /** An operator who was asked to intervene may read the log first. */
  operator: { acts: [], facts: { 'operator.act': causedByInjectedEvent('INTERVENE', ...LOG_REPLIES) } },
};
