/**
 * The machine of a saga's human owner, who decides about a step that the saga cannot settle. The owner may accept what remains, or once have an
 * inverse tried again.
 */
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
