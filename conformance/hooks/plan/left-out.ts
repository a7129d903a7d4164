/**
 * Gives the reason for each pair of a transition and a kind of interruption that the plan leaves out. The first entry that fits a pair counts. The entries
 * name their states, so that a new state of the machine has no reason until it is planned or excused here.
 */
import type { Abilities } from '../interruptions/abilities.ts';
import { possibleTransitions } from '../interruptions/transitions.ts';
import type { OrderMachineState, Transition } from '../order/machine.ts';
import type { InterruptionKind } from '../record/fault.ts';
import { canLetHoldsExpire, followsLostReply } from './plan.ts';

interface Omission {
  readonly since: 'it cannot happen' | 'another pair covers it' | 'it costs too much';
  readonly text: string;
  fits(transition: Transition, kind: InterruptionKind, abilities: Abilities): boolean;
}

const UNUSUAL_STATES: readonly OrderMachineState[] = [
  ...(['new', 'held', 'posted', 'released', 'overtaken', 'absent', 'poor', 'refused', 'expired'] as const),
  ...(['maybe held', 'maybe posted', 'reversing', 'reversal absent', 'maybe reversed', 'reversed'] as const),
];

function isOutOfReach(transition: Transition, abilities: Abilities): boolean {
  if (transition.state === 'expired') return !canLetHoldsExpire(abilities);
  const lacksReverse = transition.path.includes('reversal') && !abilities.canReverse;
  return lacksReverse || possibleTransitions(abilities, [transition]).length === 0;
}

export const LEFT_OUT: Readonly<Record<string, Omission>> = {
  'out of reach': {
    since: 'it cannot happen',
    text: 'The hooks lack the hook, or the suite needs a ledger or a clock to bring an order into the state.',
    fits: (transition, _, abilities) => isOutOfReach(transition, abilities),
  },
  'nothing to lose': {
    since: 'it cannot happen',
    text: 'No request and no statement passes a relay, so none can be lost. Only a write to a file can fail.',
    fits: (_, kind, { hasStore, sendsRequests }) =>
      !hasStore && !sendsRequests && kind !== 'concurrent call' && kind !== 'kill',
  },
  'no kills': {
    since: 'it cannot happen',
    text: 'The suite has not started the hooks.',
    fits: (_, kind, { canKill }) => kind === 'kill' && !canKill,
  },
  'lookups of a refund': {
    since: 'another pair covers it',
    text: 'The same hook looks payments up.',
    fits: ({ call, path }) => call === 'lookUp' && path.includes('reversal'),
  },
  'after a lost reply': {
    since: 'another pair covers it',
    text: 'A lost reply leaves the store as some fault at a statement does, and the retry follows in that attempt.',
    fits: (transition, kind, { sendsRequests }) =>
      followsLostReply(transition) && (kind === 'concurrent call' || !sendsRequests),
  },
  'lost requests in rare states': {
    since: 'another pair covers it',
    text: 'An error in place of the reply has no effect either.',
    fits: ({ isRare }, kind) => kind === 'lost request' && isRare,
  },
  'kills in other states': {
    since: 'it costs too much',
    text: 'Each kill costs a start. So only the first `reserve`, `post`, `release` or `reverse` of a usual order is killed, and a lookup only at a request.',
    fits: ({ state }, kind) => kind === 'kill' && UNUSUAL_STATES.includes(state),
  },
  'rivals in other states': {
    since: 'it costs too much',
    text: 'Without a `database`, only those first calls are paused for a concurrent call. Repeated calls and lookups only run several at once.',
    fits: ({ state }, kind, { hasStore }) => kind === 'concurrent call' && !hasStore && UNUSUAL_STATES.includes(state),
  },
};

/** @public The limits in the manual list these. */
export const TOO_COSTLY: Readonly<Record<string, Omission>> = Object.fromEntries(
  Object.entries(LEFT_OUT).filter(([, { since }]) => since === 'it costs too much'),
);
