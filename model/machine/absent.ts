/** Makes a machine that does nothing. It stands in for a role that an engine expects and that a model does not have. */
import { createMachine } from 'xstate';
import type { RoleMachine } from './setup.ts';

export const placeholderMachine = (role: string): RoleMachine => ({
  role,
  machine: createMachine({ initial: 'there', states: { there: {} } }),
  alphabet: [{ type: 'nothing' }],
});
