/**
 * Prepares a user's protocol for `finality explore`, in which a person steps through it by hand. Its faults may happen any number of times there, but
 * only once each in the check of liveness.
 */

import * as z from 'zod';
import { propertySet } from '../../../properties/property-set.ts';
import type { ExplorerInput } from '../../../sims/model-checker/explorer/explorable.ts';
import { StateSpace } from '../../../sims/model-checker/successors/state-space.ts';
import { PROTOCOL_FAIRNESS, participantName, protocolAssembly, searchableProtocol } from './assembly.ts';
import type { ProtocolSystem } from './system.ts';

export const protocolSettingSchema = z.strictObject({ participants: z.int().min(1).max(8) });

export function protocolExplorable(system: ProtocolSystem, participants: number): ExplorerInput {
  const { protocol } = system.sent;
  const space = new StateSpace(protocolAssembly(protocol, participants, system.properties), { deadMessages: true });
  const mishaps = new Set(protocol.mishaps.map(({ name }) => name));
  return {
    system,
    subject: system.nameOf({ participants }),
    setting: { participants },
    closureOf: () => ({
      searchable: searchableProtocol(protocol, participants, 'each once'),
      fairness: PROTOCOL_FAIRNESS,
    }),
    context: {
      space,
      nameOf: participantName,
      required: propertySet([...system.properties.keys()]),
      isUnbudgetedFault: ({ name }) => mishaps.has(name),
    },
  };
}
