/** A protocol of one's own that people walk through by hand. Its mishaps may happen any number of times. */

import * as z from 'zod';
import { NO_PROPERTIES, propertySet } from '../../../properties/property-set.ts';
import type { Explorable } from '../../explorer/explorable.ts';
import { Rows } from '../../explorer/rows.ts';
import { protocolAssembly } from './assembly.ts';
import { participantName } from './compiled-protocol.ts';
import type { ProtocolSystem } from './system.ts';

export const protocolSettingSchema = z.strictObject({ participants: z.int().min(1).max(8) });

export function protocolExplorable(system: ProtocolSystem, participants: number): Explorable {
  const { protocol } = system.sent;
  const rows = new Rows(protocolAssembly(protocol, participants, system.properties), { deadMessages: true });
  const mishaps = new Set(protocol.mishaps.map(({ name }) => name));
  const { observer } = rows.assembly;
  return {
    system,
    subject: system.nameOf({ participants }),
    setting: { participants },
    scene: {
      rows,
      nameOf: participantName,
      required: propertySet([...system.properties.keys()]),
      isClosed: (state) =>
        rows.wholeOf(state[0] as number).composites.every(({ memory }) => {
          const end = observer?.ended(memory, { A7: true, up: true });
          return end !== undefined && (end.violated | end.unjudged) === NO_PROPERTIES;
        }),
      isLuck: ({ name }) => mishaps.has(name),
    },
  };
}
