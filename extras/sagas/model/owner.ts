/** The human owner: sees what a saga cannot settle by itself, and decides once whether to try again or to accept it. */
import { setup } from 'xstate';
import { OUTPUT_ACTIONS, type RoleMachine } from '../../../model/machine/setup.ts';
import { order } from './orchestrator.ts';

export type OwnerEvent = { readonly type: 'ACCEPT' | 'TRY_AGAIN' };

export function ownerMachine(): RoleMachine {
  const machine = setup({
    types: { events: {} as OwnerEvent },
    actions: { ...OUTPUT_ACTIONS },
  }).createMachine({
    id: 'owner',
    initial: 'has_tried_nothing',
    on: { ACCEPT: { actions: [order('ACCEPT')] } },
    states: {
      has_tried_nothing: { on: { TRY_AGAIN: { target: 'has_tried_again', actions: [order('TRY_AGAIN')] } } },
      has_tried_again: {},
    },
  });
  return { role: 'owner', machine, alphabet: [{ type: 'ACCEPT' }, { type: 'TRY_AGAIN' }] };
}
