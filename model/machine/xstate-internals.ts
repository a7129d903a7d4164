/** The engines read a few fields of XState that it does not promise. Without one of them, they would misread a machine in silence. */
import { and, assign, createActor, createMachine, enqueueActions, raise, stateIn } from 'xstate';

/** The names of those that the installed XState lacks. */
export function lackingInternals(): readonly string[] {
  const microsteps: object[] = [];
  const machine = createMachine({ initial: 'off', states: { off: { on: { GO: 'on' } }, on: {} } });
  const actor = createActor(machine, {
    inspect: (seen) => seen.type === '@xstate.microstep' && microsteps.push(seen),
  }).start();
  actor.send({ type: 'GO' });
  const fieldsByOwner: Readonly<Record<string, readonly [owner: unknown, ...fields: string[]]>> = {
    snapshot: [actor.getSnapshot(), '_nodes'],
    microstep: [microsteps[0], '_transitions'],
    system: [actor.system, '_sendInspectionEvent'],
    machine: [machine, 'getTransitionData', 'implementations'],
    'assign()': [assign({}), 'assignment', 'resolve'],
    'enqueueActions()': [enqueueActions(() => {}), 'collect'],
    'raise()': [raise({ type: 'GO' }, { delay: 1, id: 'timer' }), 'event', 'delay', 'id'],
    'and()': [and([]), 'guards', 'check'],
    'stateIn()': [stateIn('on'), 'stateValue'],
  };
  return Object.entries(fieldsByOwner).flatMap(([name, [owner, ...fields]]) =>
    fields.filter((field) => Object(owner)[field] === undefined).map((field) => `${name}.${field}`),
  );
}
