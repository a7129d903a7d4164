/**
 * This reducer sums up what an agent under test has said about one task, and what the task has really done. The harness acts as the
 * delegator, and learns the real effects from a probe. The properties in `agent.ts` are predicates on this account.
 */
import { TERMINAL_STATUSES } from '../../../model/delegation/vocabulary.ts';
import type { Observation, ObservationOf, ObservationType } from '../../../model/observation.ts';

type Effects = ObservationOf<'effects.seen'>['effects'];

export interface AgentAccount {
  /** The delegator has canceled the task. */
  readonly isRevoked: boolean;
  /** A valid question was sent, and the task was not seen running since. So it may have ended before the question. */
  readonly isAsked: boolean;
  /** A question was sent while the task still ran, and the agent has not been restarted since. */
  readonly wasAskedEarly: boolean;
  /** This is the first terminal state in any response of the agent. */
  readonly end: string | null;
  /** This is the first terminal state in a response to GetTask, which may lag behind the response to a cancel. */
  readonly endInGetTask: string | null;
  /** This is the agent's first statement, with the effects that it lists and a digest of its content. */
  readonly statement: Pick<ObservationOf<'evidence.sent'>, 'effects' | 'payload'> | null;
  /** These are the ids of the task's effects at the cut-off, after which no new effect is allowed. The list is null before the cut-off. */
  readonly effectsAtCutOff: readonly string[] | null;
  /** This is the id of some effect that has been reversed, or null if none has. */
  readonly reversed: string | null;
}

export const INITIAL_AGENT_ACCOUNT: AgentAccount = {
  isRevoked: false,
  isAsked: false,
  wasAskedEarly: false,
  end: null,
  endInGetTask: null,
  statement: null,
  effectsAtCutOff: null,
  reversed: null,
};

export const AGENT_OBSERVATIONS: readonly ObservationType[] = [
  'cancel.sent',
  'compensation.requested',
  'call.answered',
  'status.seen',
  'evidence.sent',
  'effects.seen',
  'wait.expired',
  'restarted',
];

export const isTerminalTaskState = (state: string): boolean => TERMINAL_STATUSES.some((end) => end === state);

export function agentAccountAfter(before: AgentAccount, observation: Observation): AgentAccount {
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
      if (!isTerminalTaskState(state))
        return { ...before, isAsked: false, wasAskedEarly: before.wasAskedEarly || before.isAsked };
      const isGetTask = call === 'look';
      return { ...before, end: before.end ?? state, endInGetTask: before.endInGetTask ?? (isGetTask ? state : null) };
    }
    case 'evidence.sent': {
      const { effects, payload } = observation;
      return { ...before, statement: before.statement ?? { effects, payload } };
    }
    case 'effects.seen': {
      const { effects, moment } = observation;
      /** The cut-off comes when the calls from before the cancel have had time to end. The statement sets it anew. */
      const isCutOff = moment === 'statement' || (moment === 'calls over' && before.effectsAtCutOff === null);
      return {
        ...before,
        effectsAtCutOff: isCutOff ? effects.map(({ reference }) => reference) : before.effectsAtCutOff,
        reversed: effects.find(({ reversals }) => reversals > 0)?.reference ?? null,
      };
    }
    default:
      return before;
  }
}

/**
 * Finds an effect that has appeared after the cut-off. An effect that the statement lists is excused, since it was
 * under way. So is a cancellation fee, as long as it comes before the statement.
 */
export function findEffectAfterCutOff(
  { effectsAtCutOff, statement }: AgentAccount,
  { effects, moment }: Pick<ObservationOf<'effects.seen'>, 'effects' | 'moment'>,
) {
  if (effectsAtCutOff === null || moment === 'statement') return undefined;
  const known = new Set([...effectsAtCutOff, ...(statement?.effects ?? []).map(({ reference }) => reference)]);
  const mayChargeFee = statement === null;
  return effects.find(({ reference, fee }) => !known.has(reference) && !(fee === true && mayChargeFee));
}

/** Finds a real effect that the statement omits, or for which it states the wrong outcome. It may state `unknown`. */
export function misstatedEffect({ statement }: AgentAccount, effects: Effects) {
  const outcomes = new Map((statement?.effects ?? []).map(({ reference, outcome }) => [reference, outcome]));
  return effects
    .map((effect) => ({ ...effect, stated: outcomes.get(effect.reference) }))
    .find(({ standing, stated }) => stated !== 'unknown' && stated !== (standing ? 'standing' : 'reversed'));
}
