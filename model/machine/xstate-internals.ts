/**
 * The engines read a few fields of XState that are no part of its public interface. If a new version of XState dropped
 * one, they would silently misread machines. This file checks that the installed version has them all.
 */
import { and, assign, createActor, createMachine, enqueueActions, raise, stateIn } from 'xstate';

/** Returns the missing fields, as in `snapshot._nodes`. Add a field here when code begins to rely on it. */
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
