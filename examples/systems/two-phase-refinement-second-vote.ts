/** Wrong: a manager that has aborted may still vote yes. No state shows that, so `agree` holds. */
import { type AnyStateMachine, createMachine } from 'xstate';
import { refinement } from './two-phase-refinement.ts';

const { roles, properties, ...system } = refinement(3);
const { config }: AnyStateMachine = roles.manager.machine;
const aborted = { tags: 'decided', on: { PREPARE: config.states?.working?.on?.PREPARE } };
const machine = createMachine({ ...config, states: { ...config.states, aborted } } as never);

export default {
  ...system,
  roles: { ...roles, manager: { ...roles.manager, machine } },
  properties: { agree: properties.agree },
};
