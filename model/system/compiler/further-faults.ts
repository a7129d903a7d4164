/** Makes variants of a system with one more fault. The engine runs them to tell an author which fault would trigger a handler that never ran. */
import { RESTART } from '../../../model/system/chart.ts';
import type { SystemDefinition } from '../../../model/system/definition.ts';
import type { UntriggeredHandler } from '../../../model/system/model.ts';

export interface FurtherFault {
  /** The fault as the author would write it. */
  readonly fault: string;
  readonly definition: SystemDefinition;
}

export function furtherFaultsOf(definition: SystemDefinition): readonly FurtherFault[] {
  const { roles, network = {}, faults = {}, time } = definition;
  /** Without deadlines or FIFO order, a message may be late for ever, which already reaches all that a loss would. */
  const hasDeadlines = time !== undefined || network.timely === true;
  const ofNetwork = [
    ...(network.loses !== true && (hasDeadlines || network.order === 'fifo') ? ['loses'] : []),
    ...(network.repeats !== true && network.redelivers !== true ? ['repeats'] : []),
  ];
  const withoutCrash = Object.keys(roles).filter((role) => (faults.crash?.[role] ?? 0) === 0);
  return [
    ...ofNetwork.map((field) => ({
      fault: `network: { ${field}: true }`,
      definition: { ...definition, network: { ...network, [field]: true } },
    })),
    ...withoutCrash.map((role) => ({
      fault: `faults: { crash: { ${role}: 1 } }`,
      definition: { ...definition, faults: { ...faults, crash: { ...faults.crash, [role]: 1 } } },
    })),
  ];
}

/** Returns the system in which the event of this handler may come at any time, and any number of times. `RESTART` comes after a crash. */
export function withEventOf(definition: SystemDefinition, { role, event }: UntriggeredHandler): SystemDefinition {
  const { roles, faults = {} } = definition;
  if (event === RESTART) return { ...definition, faults: { ...faults, crash: { ...faults.crash, [role]: Infinity } } };
  const others = (roles[role]?.faults ?? []).filter((each) => Object(each).type !== event);
  const widened = { ...roles[role], faults: [...others, { type: event }] };
  return { ...definition, roles: { ...roles, [role]: widened } } as SystemDefinition;
}
