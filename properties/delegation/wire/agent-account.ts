/** What an agent has said about one task, and what the task has really done, as a delegator with a probe sees it. */
import { TERMINAL_STATUSES } from '../../../model/delegation/words.ts';
import type { Observation, ObservationOf, ObservationType } from '../../../model/observation.ts';

type Effects = ObservationOf<'effects.seen'>['effects'];

export interface AgentAccount {
  readonly isRevoked: boolean;
  /** A right question has come, and the task was not seen running afterwards: it may have had ended by then. */
  readonly isAsked: boolean;
  /** It was asked while it ran, and the agent has not been restarted since. */
  readonly wasAskedEarly: boolean;
  /** The first terminal state in any answer, and the first one in an answer to GetTask, which may lag. */
  readonly end: string | null;
  readonly shownEnd: string | null;
  readonly statement: Pick<ObservationOf<'evidence.sent'>, 'effects' | 'payload'> | null;
  /** References of all that the task had done when no further effect was allowed; null before that moment. */
  readonly done: readonly string[] | null;
  /** The reference of an effect that has been reversed. */
  readonly reversed: string | null;
}

export const NO_TASK: AgentAccount = {
  isRevoked: false,
  isAsked: false,
  wasAskedEarly: false,
  end: null,
  shownEnd: null,
  statement: null,
  done: null,
  reversed: null,
};

export const AGENT_TYPES: readonly ObservationType[] = [
  'cancel.sent',
  'compensation.requested',
  'call.answered',
  'status.seen',
  'evidence.sent',
  'effects.seen',
  'wait.expired',
  'restarted',
];

export const isEnd = (state: string): boolean => TERMINAL_STATUSES.some((end) => end === state);

export function agentAfter(before: AgentAccount, observation: Observation): AgentAccount {
  switch (observation.type) {
    case 'cancel.sent':
      return { ...before, isRevoked: true };
    case 'compensation.requested':
      return { ...before, isAsked: true };
    case 'restarted':
      return { ...before, wasAskedEarly: false };
    case 'status.seen': {
      const { state, call } = observation;
      if (state === 'unknown') return before;
      if (!isEnd(state)) return { ...before, isAsked: false, wasAskedEarly: before.wasAskedEarly || before.isAsked };
      return { ...before, end: before.end ?? state, shownEnd: before.shownEnd ?? (call === 'look' ? state : null) };
    }
    case 'evidence.sent': {
      const { effects, payload } = observation;
      return { ...before, statement: before.statement ?? { effects, payload } };
    }
    case 'effects.seen': {
      const { effects, moment } = observation;
      const isLimit = moment === 'statement' || (moment === 'calls over' && before.done === null);
      return {
        ...before,
        done: isLimit ? effects.map(({ reference }) => reference) : before.done,
        reversed: effects.find(({ reversals }) => reversals > 0)?.reference ?? null,
      };
    }
    default:
      return before;
  }
}

/** An effect that came too late. One that the statement lists was under way, and a fee may follow a cancel. */
export function lateEffect(
  { done, statement }: AgentAccount,
  { effects, moment }: Pick<ObservationOf<'effects.seen'>, 'effects' | 'moment'>,
) {
  const isAfterStatement = statement !== null && moment !== 'statement';
  const known = new Set([...(done ?? []), ...(statement?.effects ?? []).map(({ reference }) => reference)]);
  const isLate = ({ reference, fee }: Effects[number]) => !known.has(reference) && (fee !== true || isAfterStatement);
  return done === null || moment === 'statement' ? undefined : effects.find(isLate);
}

/** An effect that the statement omits, or says something else about. */
export function misstatedEffect({ statement }: AgentAccount, effects: Effects) {
  const outcomes = new Map((statement?.effects ?? []).map(({ reference, outcome }) => [reference, outcome]));
  return effects
    .map((effect) => ({ ...effect, stated: outcomes.get(effect.reference) }))
    .find(({ standing, stated }) => stated !== 'unknown' && stated !== (standing ? 'standing' : 'reversed'));
}
