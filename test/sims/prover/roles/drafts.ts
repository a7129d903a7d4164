/** Drafts with messages between children and with a log made of roles, each put together from a few choices. Many are wrong. */

import { assign, createMachine } from 'xstate';
import { branchesOf, outputs } from '../../../../index.ts';
import type { Draft } from '../../../../model/composite/draft.ts';
import { draftFrom } from '../../../../runs/inputs/documents.ts';
import { type AnyStates, type Edit, edited } from '../../../drafts/edited.ts';
import { reply, send } from './sending.ts';

const at = (states: AnyStates, path: string): AnyStates =>
  path.split('.').reduce((state, name) => state.states[name], { states });

export const STATES_OF_SENDER = ['EFFECTUATED', 'RELEASED', 'REJECTED', 'PREPARED', 'PREPARED.HOLD'] as const;
export const STATES_OF_RECEIVER = ['PREPARED.waiting', 'PREPARED.HOLD'] as const;
export const REACTIONS = ['PREPARED.reading', 'PREPARED.casing', 'POST_DUE', 'RELEASE_DUE'] as const;

/** A child in the state `sender` says so, and a child in the state `receiver` then goes to the state `reaction`. */
export interface PeerChoices {
  readonly sender: (typeof STATES_OF_SENDER)[number];
  /** Otherwise the sender tells all children when it enters its state. */
  readonly isAsked: boolean;
  readonly receiver: (typeof STATES_OF_RECEIVER)[number];
  readonly reaction: (typeof REACTIONS)[number];
  readonly listener: 'child' | 'lastChild';
}

type Edits = readonly (readonly ['head' | 'child' | 'lastChild', Edit])[];

function peerEdits({ sender, isAsked, receiver, reaction, listener }: PeerChoices): Edits {
  const tells: Edit = (states) => {
    if (!isAsked) return at(states, sender).entry.push(outputs.sendTo('child', { type: 'NEWS' }));
    at(states, receiver).entry.push(outputs.sendTo('child', { type: 'ANY_NEWS' }));
    at(states, sender).on.ANY_NEWS = { actions: outputs.reply({ type: 'NEWS' }) };
    return undefined;
  };
  const listens: Edit = (states) => Object.assign(at(states, receiver).on, { NEWS: `#child.${reaction}` });
  return [
    ['child', tells],
    [listener, listens],
  ];
}

export const ORDERS = ['FORGET', 'VETO', 'TALLY'] as const;
export const PLACES_OF_ORDER = [
  'head EFFECTUATED',
  'child EFFECTUATED',
  'child RELEASED',
  'child REJECTED',
  'child PREPARED',
] as const;

export interface LogChoices {
  /** The value that replaces any other one. By default the first value stays. */
  readonly strongest?: 'ABORT' | 'COMMIT' | undefined;
  readonly crash?: 'durable' | 'volatile' | undefined;
  /** A write is offered at once; or in a later step; or it is put, in a later step, into a register that was empty. */
  readonly write: 'at once' | 'later' | 'after a look';
  /** A party sends this to the register when it enters a state. Two votes, of whomever, are a commit. */
  readonly order?:
    | { readonly type: (typeof ORDERS)[number]; readonly place: (typeof PLACES_OF_ORDER)[number] }
    | undefined;
}

/** A draft is refused if a handler is never used, so the register has only those of the choices. */
function registerOf({ strongest, write, order }: LogChoices) {
  const kept = (held: string, offered: string): string => (held === 'EMPTY' || offered === strongest ? offered : held);
  const holds = reply('HOLDS', ({ context }) => ({ value: context.value }));
  const handlers: Readonly<Record<string, AnyStates>> = {
    OFFER: {
      actions: [assign(({ context, event }: AnyStates) => ({ value: kept(context.value, event.value) })), holds],
    },
    PUT: { actions: [assign(({ event }) => ({ value: event.value })), holds] },
    FORGET: { actions: assign({ value: 'EMPTY' }) },
    VETO: { actions: assign(({ context }: AnyStates) => ({ value: kept(context.value, 'ABORT') })) },
    TALLY: {
      actions: assign(({ context }: AnyStates) => ({
        hasVote: true,
        value: context.hasVote ? kept(context.value, 'COMMIT') : context.value,
      })),
    },
  };
  const used = ['OFFER', ...(write === 'after a look' ? ['PUT'] : []), ...(order ? [order.type] : [])];
  const on = Object.fromEntries(used.map((type) => [type, handlers[type]]));
  return createMachine({ context: { value: 'EMPTY', hasVote: false }, on });
}

function clientOf({ write }: LogChoices) {
  const look = send('register', 'OFFER', () => ({ value: 'EMPTY' }));
  const answer = send('caller', 'ANSWER', ({ event }) => ({ value: event.value }));
  const remember = assign(({ event }) => ({ wanted: event.value }));
  const forget = assign({ wanted: '' });
  if (write === 'at once') {
    const offer = send('register', 'OFFER', ({ event }) => ({ value: event.value }));
    return {
      machine: createMachine({ on: { READ: { actions: look }, CAS: { actions: offer }, HOLDS: { actions: answer } } }),
    };
  }
  const written = send('register', write === 'later' ? 'OFFER' : 'PUT', ({ context }) => ({ value: context.wanted }));
  const machine = createMachine({
    context: { wanted: '' },
    on: {
      READ: { actions: look },
      CAS: { actions: [remember, look] },
      WRITE: { guard: ({ context }) => context.wanted !== '', actions: [written, forget] },
      HOLDS: {
        guard: ({ context, event }) => context.wanted === '' || event.value !== 'EMPTY',
        actions: [forget, answer],
      },
    },
  });
  return { machine, spontaneous: [{ type: 'WRITE' }] };
}

export function logOfRoles(choices: LogChoices) {
  const { crash } = choices;
  return {
    switches: { ehc_check: 'before_cas' },
    roles: {
      register: { machine: registerOf(choices), ...(crash !== 'volatile' && { durable: true }) },
      logClient: clientOf(choices),
    },
    network: { calls: ['register'] },
    ...(crash !== undefined && { faults: { crash: { register: 1 } } }),
  };
}

function orderEdits({ order }: LogChoices): Edits {
  if (order === undefined) return [];
  const [machine, state] = order.place.split(' ') as ['head' | 'child', string];
  const action = outputs.sendTo('register', { type: order.type });
  // The entry of PREPARED is also taken after a crash, so a vote goes with the first promise.
  const edit: Edit = (states) =>
    state === 'PREPARED'
      ? branchesOf(states.PREPARING, 'READ.EMPTY').map(({ actions }) => actions.push(action))
      : states[state].entry.push(action);
  return [[machine, edit]];
}

export interface Choices {
  readonly peers?: PeerChoices | undefined;
  readonly log?: LogChoices | undefined;
}

export function draftWith({ peers, log }: Choices): Draft {
  const edits = [...(peers ? peerEdits(peers) : []), ...(log ? orderEdits(log) : [])];
  const machines = [...Map.groupBy(edits, ([machine]) => machine)].map(([machine, own]): [string, Edit] => [
    machine,
    (states, chart) => {
      for (const [, edit] of own) edit(states, chart);
    },
  ]);
  return draftFrom('chosen.ts', edited(Object.fromEntries(machines), log && logOfRoles(log)));
}
