/** The faults that a system could allow and does not, each with the definition that allows it. */
import type { SystemDefinition } from './definition.ts';

export interface FurtherFault {
  /** As the author would write it. */
  readonly fault: string;
  readonly definition: SystemDefinition;
}

export function furtherFaultsOf(definition: SystemDefinition): readonly FurtherFault[] {
  const { roles, network = {}, faults = {}, time } = definition;
  /** Otherwise a message may be late for ever, and that reaches all that a loss would. */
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
