/**
 * Tells reports how to print the run of a delegated task: which observations begin a step, what each is called, and
 * where its arrow points. One step is one party's reaction to one event, and begins with an observation of that event.
 */
import { RESEND_TIMER_NAMES as RETRY_TIMERS } from '../../model/delegation/vocabulary.ts';
import type { Observation, ObservationOf, ObservationType } from '../../model/observation.ts';

const STARTS_OF_STEPS: ReadonlySet<ObservationType> = new Set([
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

/** Returns whether the observation begins a step. `before` is the observation directly before it. */
export function opensDelegationStep(observation: Observation, before?: Observation): boolean {
  /** An organization reverses its effects and reports that in one step. */
  const followsOwnReversal = before?.type === 'effect.reversed' && before.party === observation.party;
  if (followsOwnReversal && observation.type !== 'effect.reversed') return false;
  /** Some organizations end the task and send their evidence in one response to the cancel. */
  if (before?.type === 'task.status' && observation.type === 'evidence.sent') return false;
  if (STARTS_OF_STEPS.has(observation.type)) return true;
  if (observation.type === 'obligation') return observation.state === 'written_off';
  if (observation.role !== 'delegator' && observation.role !== 'organization') return false;
  const isTimeout = observation.type === 'timer.fired' && !RETRY_TIMERS.includes(observation.timer);
  return isTimeout || observation.type === 'restarted';
}

/** These are the phrases for what a piece of evidence can say about the task's effects. */
const SAYS = {
  reversed: 'everything reversed',
  partial: 'reversed in part',
  refused: 'reversal refused',
  nothing: 'no compensation required',
  'nothing yet': 'nothing outstanding so far',
} as const;

/** An organization may have passed a part of the task on to other organizations, its delegates. */
const through = ({ by }: { readonly by?: 'delegates' | undefined }): string =>
  by === undefined ? '' : ' through its delegates';

/**
 * These are the phrases for the delegator's calls over A2A. `order` begins the task, `list` is ListTasks, `look` is GetTask, and `question` asks for
 * compensation. A *new task* is one that the agent has made of a question by mistake.
 */
const CALLS = {
  order: 'order',
  list: 'search for the task',
  look: 'look at the task',
  cancel: 'cancel',
  question: 'question',
  'cancel of a new task': 'cancel of the new task',
} as const;

const EFFECTS_SHOWN = 4;

/** Lists only the latest effects, since a late effect is most often the one that matters. `standing` means that an effect is still applied. */
function effectsWords(effects: ObservationOf<'effects.seen'>['effects']): string {
  const each = effects.slice(-EFFECTS_SHOWN).map(({ reference, standing, reversals }) => {
    const times = reversals > 1 ? ` ${reversals} times` : '';
    return `${reference} ${standing ? 'standing' : `reversed${times}`}`;
  });
  const earlier = effects.length > EFFECTS_SHOWN ? [`${effects.length - EFFECTS_SHOWN} earlier effects`] : [];
  return effects.length === 0 ? 'no effect of the task' : [...earlier, ...each].join(', ');
}

/**
 * Returns the phrase for an observation of a delegated task, without its party, or undefined for any other observation. Saved failures
 * contain these phrases, so copy one to `../stored-words.ts` before you reword it.
 */
export function delegationPhraseOf(observation: Observation): string | undefined {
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
    /** Reconciliation is the delegator's background job that looks for unsettled records. */
    case 'surfaced':
      return `shows the record to reconciliation as ${observation.as}`;
    case 'archived':
      return 'ARCHIVES the record';
    /** The harness sees a cancel when it arrives, and describes it as an act of the delegator that has sent it. */
    case 'cancel.received':
      return `sends the cancel${observation.key === undefined ? '' : ` under key ${observation.key}`}`;
    case 'call.answered':
      return `answers the ${CALLS[observation.call]} with ${observation.detail ?? observation.outcome}`;
    /** A card is the agent's signed self-description, with its signing keys. */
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
 * Returns the side that an observation's arrow points to. The result is null for a step without an arrow, and undefined for any other
 * observation.
 */
export function delegationArrowTarget(observation: Observation): 'organization' | 'delegator' | null | undefined {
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
