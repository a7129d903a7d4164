/**
 * Registry steps of a delegation, in words and as arrows. One step is one party's reaction to one stimulus. Each
 * reaction begins with an observation of the stimulus, so counting these observations counts the steps.
 */
import { REPEATS } from '../../model/delegation/words.ts';
import type { Observation, ObservationOf, ObservationType } from '../../model/observation.ts';

const OPENINGS: ReadonlySet<ObservationType> = new Set([
  'cancel.sent',
  'cancel.refused',
  'task.status',
  'status.received',
  'effect.committed',
  'effect.reversed',
  'run.repeated',
  'approval.received',
  'delegates.answered',
  'evidence.sent',
  'evidence.received',
  'identity.revoked',
  'release.refused',
  'surfaced',
  'archived',
]);

/**
 * `before`: the observation before it. An answer directly after a reversal, or after a cancel with a receipt, belongs
 * to the same step.
 */
export function opensDelegationStep(observation: Observation, before?: Observation): boolean {
  if (
    before?.type === 'effect.reversed' &&
    before.party === observation.party &&
    observation.type !== 'effect.reversed'
  )
    return false;
  if (before?.type === 'task.status' && observation.type === 'evidence.sent') return false;
  if (OPENINGS.has(observation.type)) return true;
  if (observation.type === 'obligation') return observation.state === 'written_off';
  if (observation.role !== 'delegator' && observation.role !== 'organization') return false;
  /** Repeated requests are not counted, like repeated prepares. */
  return (
    observation.type === 'restarted' || (observation.type === 'timer.fired' && !REPEATS.includes(observation.timer))
  );
}

const SAYS = {
  reversed: 'everything reversed',
  partial: 'reversed in part',
  refused: 'reversal refused',
  nothing: 'no compensation required',
  'nothing yet': 'nothing outstanding so far',
} as const;

const through = ({ by }: { readonly by?: 'delegates' | undefined }): string =>
  by === undefined ? '' : ' through its delegates';

const CALLS = {
  order: 'order',
  list: 'search for the task',
  look: 'look at the task',
  cancel: 'cancel',
  question: 'question',
  'cancel of a new task': 'cancel of the new task',
} as const;

const EFFECTS_SHOWN = 4;

/** The latest effects, since a late one is most often the point. */
function effectsWords(effects: ObservationOf<'effects.seen'>['effects']): string {
  const each = effects.slice(-EFFECTS_SHOWN).map(({ reference, standing, reversals }) => {
    const times = reversals > 1 ? ` ${reversals} times` : '';
    return `${reference} ${standing ? 'standing' : `reversed${times}`}`;
  });
  const earlier = effects.length > EFFECTS_SHOWN ? [`${effects.length - EFFECTS_SHOWN} earlier effects`] : [];
  return effects.length === 0 ? 'no effect of the task' : [...earlier, ...each].join(', ');
}

/** One observation of the gate in words; undefined for other observations. */
export function delegationWords(observation: Observation): string | undefined {
  switch (observation.type) {
    case 'task.created':
      return 'begins the task';
    case 'task.forgotten':
      return 'has LOST its record of the task';
    case 'cancel.sent':
      return 'CANCELS the task';
    case 'cancel.refused':
      return observation.role === 'delegator' ? 'learns that the task is not cancelable' : 'answers: not cancelable';
    case 'task.status':
      return `ends the task: ${observation.status}`;
    case 'late.success':
      return observation.owed ? 'keeps an obligation for the late success' : 'drops the late success';
    case 'effect.committed':
      return `COMMITS an effect${through(observation)}`;
    case 'effect.reversed':
      return `REVERSES ${observation.count === 1 ? 'an effect' : `${observation.count} effects`}${through(observation)}`;
    case 'delegates.answered':
      return `is answered by its own delegates: ${SAYS[observation.says]}`;
    case 'run.repeated':
      return observation.calls === 'recorded'
        ? 'repeats its run, and takes the recorded results'
        : 'repeats its run, and MAKES its calls again';
    case 'approval.received':
      return `${observation.accepted ? 'ACCEPTS' : 'refuses'} an approval${observation.flaw === undefined ? '' : ` (${observation.flaw})`}`;
    case 'compensation.requested':
      return `asks for compensation under key ${observation.key}`;
    case 'evidence.sent':
      return `${observation.repeat === true ? 'repeats' : 'signs'}: ${SAYS[observation.says]} (key ${observation.key})`;
    case 'evidence.received': {
      const { evidence, says, flaw, accepted } = observation;
      const what = `${evidence} "${SAYS[says]}"${flaw === undefined ? '' : `, ${flaw}`}`;
      return `${accepted ? 'ACCEPTS' : 'refuses'} ${what}`;
    }
    case 'writeoff.decided':
      return 'learns from a person that the compensation is written off';
    case 'budget.released':
      return 'FREES the budget';
    case 'release.refused':
      return 'refuses to free the budget';
    case 'identity.revoked':
      return 'sees the identity of the organization revoked';
    case 'surfaced':
      return `shows the record to reconciliation as ${observation.as}`;
    case 'archived':
      return 'ARCHIVES the record';
    case 'cancel.received':
      return `sends the cancel${observation.key === undefined ? '' : ` under key ${observation.key}`}`;
    case 'call.answered':
      return `answers the ${CALLS[observation.call]} with ${observation.detail ?? observation.outcome}`;
    case 'card.sent':
      return `serves a card ${observation.detail ?? `that says: ${observation.says}`}`;
    case 'evidence.confirmed':
      return `has shown a card that makes its statement count: ${SAYS[observation.says]}`;
    case 'budget.held':
      return 'holds the budget again';
    case 'record.listed': {
      const { obligation, lacksReferences } = observation;
      if (obligation === undefined) return 'does not list the delegation';
      return `lists the obligation as ${obligation}${lacksReferences ? ', without all references of the receipt' : ''}`;
    }
    case 'delegator.idle':
      return 'has done all that is due';
    case 'wait.expired':
      return `has had its time, and this has not come: ${observation.for}`;
    case 'status.seen':
      return observation.state === 'unknown' ? 'does not know the task' : `says that the task is ${observation.state}`;
    case 'effects.seen':
      return `has ${effectsWords(observation.effects)}`;
    default:
      return undefined;
  }
}

/**
 * The side that a step of the gate reaches. Undefined for observations that do not belong to the gate, null if no other
 * party is reached.
 */
export function reachedBy(observation: Observation): 'organization' | 'delegator' | null | undefined {
  switch (observation.type) {
    case 'cancel.sent':
    case 'cancel.received':
    case 'compensation.requested':
      return 'organization';
    case 'call.answered':
    case 'card.sent':
    case 'status.seen':
    case 'task.status':
    case 'evidence.sent':
    case 'cancel.refused':
      return observation.role === 'delegator' ? null : 'delegator';
    default:
      return opensDelegationStep(observation) ? null : undefined;
  }
}
